summary: Cluster's identity provider runs in the same cluster
severity: warning
default: on
since: 0.1.0
docs: |
  Operators must log in to fix a broken cluster. If the identity provider or its ingress runs in that cluster, login
  fails, and existing tokens soon expire.

  Run the identity provider elsewhere. Alternatively, keep a tested client certificate for emergencies and suppress the
  finding with that reason.
links:
  - https://kubernetes.io/docs/reference/access-authn-authz/authentication/#openid-connect-tokens
help: host the identity provider elsewhere, or keep a tested emergency client certificate

examples:
  bad:
    - |
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: { name: prod.example.com }
      spec:
        kubeAPIServer:
          oidcIssuerURL: https://sso.example.com/realms/ops
      #                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ identity provider `sso.example.com` runs in the cluster that it protects
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: keycloak, namespace: sso }
      spec:
        rules:
          - host: sso.example.com
      #           --------------- host served here
            http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: keycloak, port: { number: 8080 } } } }] }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: keycloak, namespace: sso }
      spec: { selector: { app: keycloak }, ports: [{ port: 8080 }] }
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: keycloak
      #       -------- identity provider defined here
        namespace: sso
      spec:
        serviceName: keycloak
        selector: { matchLabels: { app: keycloak } }
        template: { metadata: { labels: { app: keycloak } }, spec: { containers: [{ name: keycloak, image: "quay.io/keycloak/keycloak:26.3" }] } }
    - |
      apiVersion: apiserver.config.k8s.io/v1
      kind: AuthenticationConfiguration
      jwt:
        - issuer:
            url: https://dex.auth.svc.cluster.local
      #          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ identity provider `dex.auth.svc` runs in the cluster that it protects
  good:
    - |
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: { name: prod.example.com }
      spec: { kubeAPIServer: { oidcIssuerURL: "https://login.example-idp.com/ops" } }
    - |
      # The host does not match the issuer.
      apiVersion: kubeadm.k8s.io/v1beta3
      kind: ClusterConfiguration
      controlPlaneEndpoint: api.example.com:6443
      apiServer: { extraArgs: { oidc-issuer-url: "https://sso.example.com" } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: keycloak, namespace: staging }
      spec:
        selector: { matchLabels: { app: keycloak } }
        template: { metadata: { labels: { app: keycloak } }, spec: { containers: [{ name: keycloak, image: "quay.io/keycloak/keycloak:26.3" }] } }
