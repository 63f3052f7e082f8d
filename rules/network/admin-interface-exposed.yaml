summary: Admin interface is exposed outside the cluster
severity: warning
default: opt-in
since: 0.1.0
concern: function
docs: |
  Dashboards, workflow engines, notebooks, database consoles and model servers let their users run code. Many have no
  authentication by default, and scanners look for them.

  The rule skips protected routes: an `auth-*` Ingress annotation, a middleware or filter, `loadBalancerSourceRanges`,
  or an OAuth proxy. It also skips VirtualServices, which Istio policies can protect.

  To check more images, add the last part of their path to the `extra` parameter.
links:
  - https://microsoft.github.io/Threat-Matrix-for-Kubernetes/techniques/Exposed%20sensitive%20interfaces/
peers:
  kubescape: [C-0021]
target: workload
params: {extra: []}
help: add an authenticating proxy, or use `kubectl port-forward` instead
examples:
  bad:
    - |
      apiVersion: v1
      kind: Service
      metadata: {name: dashboard}
      spec: {type: NodePort, selector: {app: dashboard}, ports: [{port: 443}]}
      #            -------- Service `dashboard` is exposed
      #                      -------- Service `dashboard` selects the pods
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: dashboard, labels: {app: dashboard}}
      spec: {containers: [{name: dashboard, image: "docker.io/kubernetesui/kubernetes-dashboard:2.7.0"}]}
      #                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ Pod `dashboard` has an admin interface exposed through Service `dashboard`
    - params: {extra: [control-room]}
      text: |
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: {name: control}
        spec:
          rules: [{host: control.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: control, port: {number: 80}}}}]}}]
          #                                                                                                        ------- routed by Ingress `control`
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: control}
        spec: {selector: {app: control}, ports: [{port: 80}]}
        #      -------- Service `control` selects the pods
        ---
        apiVersion: v1
        kind: Pod
        metadata: {name: control, labels: {app: control}}
        spec: {containers: [{name: control, image: "ghcr.io/example/control-room:1.0.0"}]}
        #                                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ Pod `control` has an admin interface exposed through Ingress `control`
  good:
    - |
      # An authenticated route, and an internal Service.
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: grafana, annotations: {nginx.ingress.kubernetes.io/auth-url: "https://login.example.com/oauth2/auth"}}
      spec:
        rules: [{host: prometheus.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: prometheus, port: {number: 80}}}}]}}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: prometheus}
      spec: {selector: {app: prometheus}, ports: [{port: 80}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: prometheus, labels: {app: prometheus}}
      spec: {containers: [{name: prometheus, image: "quay.io/prometheus/prometheus:v3.0.0"}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: jenkins, labels: {app: jenkins}}
      spec: {containers: [{name: jenkins, image: "docker.io/jenkins/jenkins:2.500"}]}
    - |
      # An authenticating proxy.
      apiVersion: v1
      kind: Service
      metadata: {name: ollama}
      spec: {type: LoadBalancer, selector: {app: ollama}, ports: [{port: 443}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: ollama, labels: {app: ollama}}
      spec: {containers: [{name: ollama, image: "docker.io/ollama/ollama:0.5.0"}, {name: proxy, image: "quay.io/oauth2-proxy/oauth2-proxy:v7.8.0"}]}
    - |
      # A Traefik middleware and a Gateway filter authenticate requests.
      apiVersion: traefik.io/v1alpha1
      kind: IngressRoute
      metadata: {name: headlamp}
      spec:
        routes:
          - match: Host(`headlamp.example.com`)
            kind: Rule
            middlewares: [{name: login}]
            services: [{name: headlamp, port: 80}]
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: headlamp}
      spec:
        parentRefs: [{name: gateway}]
        hostnames: [head.example.com]
        rules:
          - backendRefs: [{name: headlamp, port: 80}]
            filters: [{type: ExtensionRef, extensionRef: {group: gateway.example.com, kind: Login, name: staff}}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: headlamp}
      spec: {selector: {app: headlamp}, ports: [{port: 80}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: headlamp, labels: {app: headlamp}}
      spec: {containers: [{name: headlamp, image: "ghcr.io/headlamp-k8s/headlamp:v0.30.0"}]}
