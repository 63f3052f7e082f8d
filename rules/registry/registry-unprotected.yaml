summary: Registry lacks TLS, authentication or verification
severity: warning
default: on
since: 0.1.0
docs: |
  Nodes run whatever the registry returns. Without TLS, authentication and certificate verification, an attacker on the
  network can replace production images.

  - `no-tls`: a route, `LoadBalancer` or `NodePort` exposes a registry without TLS. The rule cannot see TLS from a
    service mesh or an external load balancer.
  - `no-auth`: CNCF Distribution or zot is exposed, and neither it nor its route requires authentication.
  - `unverified`: nodes skip certificate verification or use an `http://` mirror. Mirrors on `127.0.0.1` are accepted.

  Registries whose configuration is not in the file set are skipped.
links:
  - https://distribution.github.io/distribution/about/insecure/
  - https://docs.k3s.io/installation/private-registry
  - https://github.com/containerd/containerd/blob/main/docs/hosts.md
help: enable TLS with a trusted certificate, and require authentication
cases:
  no-tls: {help: terminate TLS with a certificate that the nodes trust}
  no-auth: {help: "configure `htpasswd` or tokens (Distribution), or `http.auth` and `accessControl` (zot)"}
  unverified: {help: "install the registry's CA certificate on the nodes and enable verification"}
silences: [registry-mirror-insecure]
examples:
  bad:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: registries, namespace: kube-system}
      data:
        registries.yaml: |
          mirrors:
            registry.example.com: {endpoint: ["http://10.0.0.5:5000"]}
            #                                 ^^^^^^^^^^^^^^^^^^^^^^ nodes pull from `http://10.0.0.5:5000` without TLS
          configs:
            registry.example.com: {tls: {insecure_skip_verify: true}}
            #                                                  ^^^^ nodes do not verify the certificate of `registry.example.com`
    - |
      # Talos, and a standalone k3s file.
      apiVersion: v1alpha1
      kind: RegistryTLSConfig
      name: registry.example.com
      insecureSkipVerify: true
      #                   ^^^^ nodes do not verify the certificate of `registry.example.com`
      ---
      mirrors:
        docker.io:
          endpoint:
            - http://mirror.example.com:5000
      #       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ nodes pull from `http://mirror.example.com:5000` without TLS
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: containerd}
      data:
        hosts.toml: |
          server = "https://registry.example.com"
          [host."https://mirror.example.com"]
            skip_verify = true
      #     ^^^^^^^^^^^^^^^^^^ nodes do not verify the certificate of `https://mirror.example.com`
    - |
      # Anyone can push, over plain HTTP.
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: registry, namespace: infra}
      spec:
        rules:
          - host: registry.example.com
            #     ^^^^^^^^^^^^^^^^^^^^ `registry.example.com` exposes a registry without TLS
            #     -------------------- exposed by Ingress `infra/registry`
            http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: registry, port: {number: 5000}}}}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: registry, namespace: infra}
      spec:
        selector: {app: registry}
      # -------- Service `infra/registry` selects these pods
        ports: [{port: 5000}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: registry, namespace: infra}
      spec:
        selector: {matchLabels: {app: registry}}
        template:
          metadata: {labels: {app: registry}}
          spec:
            containers:
              - name: registry
            #   ^^^^ registry `registry` accepts pushes without authentication
                image: registry:3.0.0
                #      -------------- the registry is Deployment `infra/registry`
    - |
      # A password, but no encryption, on every node's address.
      apiVersion: v1
      kind: Service
      metadata: {name: registry, namespace: infra}
      spec:
        type: NodePort
        #     ^^^^^^^^ Service `infra/registry` exposes a registry without TLS
        selector: {app: registry}
      # -------- Service `infra/registry` selects these pods
        ports: [{port: 5000}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: registry, namespace: infra}
      spec:
        selector: {matchLabels: {app: registry}}
        template:
          metadata: {labels: {app: registry}}
          spec:
            containers:
              - name: registry
                image: registry:3.0.0
                #      -------------- the registry is Deployment `infra/registry`
                env: [{name: REGISTRY_AUTH_HTPASSWD_PATH, value: /auth/htpasswd}]
  good:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: registries, namespace: kube-system}
      data:
        registries.yaml: |
          mirrors:
            registry.example.com: {endpoint: ["https://registry.example.com"]}
            docker.io: {endpoint: ["http://127.0.0.1:30020", "http://localhost:5000"]}
          configs:
            registry.example.com: {tls: {ca_file: /etc/ssl/certs/corp-ca.pem}}
    - |
      # TLS with a password, an internal registry, and a read-only cache.
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: registry, namespace: infra}
      spec:
        tls: [{hosts: ["*.example.com"], secretName: wildcard}]
        rules:
          - host: registry.example.com
            http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: registry, port: {number: 5000}}}}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: registry, namespace: infra}
      spec: {selector: {app: registry}, ports: [{port: 5000}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: registry, namespace: infra}
      spec:
        selector: {matchLabels: {app: registry}}
        template:
          metadata: {labels: {app: registry}}
          spec:
            containers:
              - {name: registry, image: "registry:3.0.0", env: [{name: REGISTRY_AUTH, value: htpasswd}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: inside, namespace: infra}
      spec: {selector: {app: inside}, ports: [{port: 5000}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: inside, namespace: infra}
      spec:
        selector: {matchLabels: {app: inside}}
        template:
          metadata: {labels: {app: inside}}
          spec: {containers: [{name: registry, image: "registry:3.0.0"}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: cache, namespace: infra}
      spec: {type: LoadBalancer, selector: {app: cache}, ports: [{port: 5000}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cache, namespace: infra}
      spec:
        selector: {matchLabels: {app: cache}}
        template:
          metadata: {labels: {app: cache}}
          spec: {containers: [{name: registry, image: "registry:3.0.0", env: [{name: REGISTRY_PROXY_REMOTEURL, value: "https://registry-1.docker.io"}]}]}
    - |
      # Authentication at the Ingress, and unknown configuration.
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: registry
        annotations: {nginx.ingress.kubernetes.io/auth-type: basic, nginx.ingress.kubernetes.io/auth-secret: users}
      spec:
        tls: [{secretName: registry}]
        rules:
          - host: registry.example.com
            http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: registry, port: {number: 5000}}}}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: registry}
      spec: {selector: {app: registry}, ports: [{port: 5000}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: registry}
      spec:
        selector: {matchLabels: {app: registry}}
        template:
          metadata: {labels: {app: registry}}
          spec: {containers: [{name: registry, image: "registry:3.0.0"}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: unknown}
      spec: {type: LoadBalancer, selector: {app: unknown}, ports: [{port: 5000}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: unknown}
      spec:
        selector: {matchLabels: {app: unknown}}
        template:
          metadata: {labels: {app: unknown}}
          spec:
            containers: [{name: registry, image: "registry:3.0.0", volumeMounts: [{name: settings, mountPath: /etc/distribution}]}]
            volumes: [{name: settings, secret: {secretName: settings}}]
