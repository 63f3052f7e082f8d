summary: Annotation is probably misspelled
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  Kubernetes accepts any annotation, and controllers silently ignore misspelled ones. The redirect, size limit,
  certificate or hook then never takes effect.

  The rule reports an unknown key (case `key`) or value (case `value`) that is within two letters of a known one. It
  covers ingress-nginx, cert-manager, external-dns, Helm, Argo CD, Reloader and the Prometheus scrape annotations.
links:
  - https://kubernetes.github.io/ingress-nginx/user-guide/nginx-configuration/annotations/
  - https://cert-manager.io/docs/reference/annotations/
  - https://helm.sh/docs/topics/charts_hooks/
  - https://argo-cd.readthedocs.io/en/stable/user-guide/annotations-and-labels/

target: object
needs: [annotations]
help: use the spelling that the controller expects
cases:
  key: {}
  value: {}

examples:
  bad:
    - |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: web
        annotations:
          nginx.ingress.kubernetes.io/proxy-boddy-size: 100m
        # ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ annotation `nginx.ingress.kubernetes.io/proxy-boddy-size` looks misspelled
          cert-manager.io/clusterissuer: letsencrypt
        # ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ annotation `cert-manager.io/clusterissuer` looks misspelled
          nginx.ingress.kubernetes.io/backend-protocol: HTPS
          #                                             ^^^^ invalid value `HTPS` for `nginx.ingress.kubernetes.io/backend-protocol`
      spec: { tls: [{ hosts: [web.example.com] }], rules: [{ host: web.example.com }] }
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata:
            labels: { app: web }
            annotations: { prometheus.io/scrap: "true", prometheus.io/port: "9090" }
            #              ^^^^^^^^^^^^^^^^^^^ annotation `prometheus.io/scrap` looks misspelled
          spec:
            containers:
              - name: web
                image: registry.example/web:1.4.2
  good:
    - |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: web
        annotations:
          nginx.ingress.kubernetes.io/limit-rpm: "60"
          nginx.ingress.kubernetes.io/limit-rps: "20"
          nginx.ingress.kubernetes.io/backend-protocol: https
          nginx.ingress.kubernetes.io/something-new: "1"
          nginx.org/proxy-body-size: 1m
          cert-manager.io/cluster-issuer: letsencrypt
          argocd.argoproj.io/sync-options: Prune=false,Delete=false
          helm.sh/resource-policy: Keep
      spec: { tls: [{ hosts: [web.example.com] }], rules: [{ host: web.example.com }] }
    - |
      # Short words can be similar and still mean different things.
      apiVersion: v1
      kind: Service
      metadata:
        name: web
        annotations: { prometheus.io/host: a, prometheus.io/job: b, prometheus.io/probe: "true", prometheus.io/param_module: c }
      spec: { selector: { app: web }, ports: [{ port: 80 }] }
    - |
      # The same applies to words within a longer name.
      apiVersion: v1
      kind: Service
      metadata:
        name: web
        annotations: { helm.sh/release-time: "2026-01-05" }
      spec: { selector: { app: web }, ports: [{ port: 80 }] }
