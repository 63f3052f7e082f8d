summary: Namespace policy rejects a workload's pods
severity: error
default: on
since: 0.1.0
docs: |
  Quotas, LimitRanges and Pod Security apply to pods, not to their Deployment. The Deployment is accepted but gets no
  pods, and the error appears only in the ReplicaSet's events.

  - `quota-unset`: a quota covers a request or limit that a container does not set, and no LimitRange supplies it.
  - `quota-sum`: the pods together exceed the quota.
  - `quota-count`: there are more objects than the quota allows.
  - `limit-range`: a container or claim is outside the bounds of a LimitRange.
  - `pod-security`: a pod violates the enforced Pod Security level.

  Only objects in the checked files are counted, so real usage can be higher. Quotas with `scopes` and pod-level bounds
  are skipped.
links:
  - https://kubernetes.io/docs/concepts/policy/resource-quotas/
  - https://kubernetes.io/docs/concepts/policy/limit-range/
  - https://kubernetes.io/docs/concepts/security/pod-security-admission/

help: |
  add a LimitRange with defaults, or set the container's resources:
  resources:
    requests: { cpu: 100m, memory: 128Mi }
    limits: { memory: 256Mi }
cases:
  quota-unset: {}
  quota-sum: { help: "raise the quota, or request less" }
  quota-count: { help: "raise the quota, or move objects to another namespace" }
  limit-range: { help: "change the value or the LimitRange" }
  pod-security: { help: "fix the pod (see `seaworthy check --profile pss-restricted`), or use another namespace" }

examples:
  bad:
    - |
      apiVersion: v1
      kind: ResourceQuota
      metadata: { name: team, namespace: shop }
      spec:
        hard:
          requests.cpu: "4"
          requests.memory: 8Gi
          limits.memory: 8Gi
        # ------------- asked for here
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api, namespace: shop }
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            containers:
              - name: api
                image: registry.example/api:1.0.0
                resources: { requests: { cpu: 100m, memory: 128Mi } }
              # ^^^^^^^^^ pods of `api` are refused: container `api` says nothing of limits.memory, which quota `team` asks for
    - |
      # An exceeded quota, and an exceeded LimitRange bound.
      apiVersion: v1
      kind: ResourceQuota
      metadata: { name: team }
      spec:
        hard:
          requests.cpu: "4"
          #             ^^^ the pods here want more requests.cpu together than the `4` of quota `team`: some of them are refused
          count/deployments.apps: "1"
          #                       ^^^ quota `team` lets 1 of `count/deployments.apps` be, and there are 2: some of them are refused
      ---
      apiVersion: v1
      kind: LimitRange
      metadata: { name: bounds }
      spec:
        limits:
          - type: Container
            max: { memory: 1Gi }
            #              --- the bound
            maxLimitRequestRatio: { cpu: 2 }
            #                            - the bound
          - type: PersistentVolumeClaim
            min: { storage: 1Gi }
            #               --- the bound
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      #                 --- it wants most
      spec:
        replicas: 3
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: 'registry.example/api:1.0.0', resources: { limits: { cpu: 1200m } } }] }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            containers:
              - name: web
                image: registry.example/web:1.0.0
                resources:
                  requests: { cpu: 500m }
                  limits: { cpu: 1500m, memory: 2Gi }
                  #              ^^^^^ the limit of container `web` is `1500m` of cpu, more than 2 times its request: LimitRange `bounds` refuses it
                  #                             ^^^ container `web` is limited to `2Gi` of memory, more than the most that LimitRange `bounds` lets pass: it is refused
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 500Mi } } }
      #                                                                       ^^^^^ claim `data` requests `500Mi` of storage, less than the least that LimitRange `bounds` lets pass: it is refused
    - |
      apiVersion: v1
      kind: Namespace
      metadata: { name: shop, labels: { pod-security.kubernetes.io/enforce: restricted } }
      #                                                                     ---------- the level
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: agent, namespace: shop }
      spec:
        hostNetwork: true
        #            ^^^^ pods of `agent` are refused: the pod shares the network of its node, which the level `restricted` of their namespace forbids (and 1 more)
        securityContext: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }
        containers:
          - name: agent
            image: registry.example/agent:1.0.0
            securityContext: { capabilities: { drop: [ALL] } }
          # --------------- container `agent` may gain more rights than it started with
    - |
      # Each Service port uses one node port.
      apiVersion: v1
      kind: ResourceQuota
      metadata: { name: ports }
      spec:
        hard:
          services.nodeports: "2"
          #                   ^^^ quota `ports` lets 2 of `services.nodeports` be, and there are 3: some of them are refused
          count/ingresses.networking.k8s.io: "0"
          #                                  ^^^ quota `ports` lets 0 of `count/ingresses.networking.k8s.io` be, and there are 1: some of them are refused
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: both }
      spec: { type: NodePort, selector: { app: web }, ports: [{ name: web, port: 80 }, { name: tls, port: 443 }] }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: outside }
      spec: { type: LoadBalancer, selector: { app: web }, ports: [{ port: 80 }] }
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: web }
      spec: { defaultBackend: { service: { name: both, port: { name: web } } } }
  good:
    - |
      # A pod that meets `restricted`, and one that meets the pre-1.22 version that its namespace pins.
      apiVersion: v1
      kind: Namespace
      metadata: { name: shop, labels: { pod-security.kubernetes.io/enforce: restricted } }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: web, namespace: shop }
      spec:
        securityContext: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }
        containers:
          - name: web
            image: registry.example/web:1.0.0
            securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
      ---
      apiVersion: v1
      kind: Namespace
      metadata:
        name: old
        labels: { pod-security.kubernetes.io/enforce: restricted, pod-security.kubernetes.io/enforce-version: v1.21 }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: web, namespace: old }
      spec:
        securityContext: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }
        containers: [{ name: web, image: 'registry.example/web:1.0.0', securityContext: { allowPrivilegeEscalation: false } }]
    - |
      # A load balancer without node ports, an internal Service, and a quota key for another resource.
      apiVersion: v1
      kind: ResourceQuota
      metadata: { name: ports }
      spec: { hard: { services.nodeports: "0", count/certificates.cert-manager.io: "0" } }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: outside }
      spec: { type: LoadBalancer, allocateLoadBalancerNodePorts: false, selector: { app: web }, ports: [{ port: 80 }] }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: inside }
      spec: { selector: { app: web }, ports: [{ port: 80 }] }
      ---
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: { name: web }
      spec: { secretName: web, dnsNames: [web.example], issuerRef: { name: ca } }
    - |
      # The LimitRange supplies the values that the quota requires.
      apiVersion: v1
      kind: ResourceQuota
      metadata: { name: team, namespace: shop }
      spec: { hard: { requests.cpu: "4", requests.memory: 8Gi, limits.memory: 8Gi } }
      ---
      apiVersion: v1
      kind: LimitRange
      metadata: { name: defaults, namespace: shop }
      spec: { limits: [{ type: Container, default: { memory: 256Mi }, defaultRequest: { cpu: 100m, memory: 256Mi } }] }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api, namespace: shop }
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: 'registry.example/api:1.0.0' }] }
    - |
      # Another namespace, a scoped quota, and a level in warn mode.
      apiVersion: v1
      kind: ResourceQuota
      metadata: { name: team, namespace: blog }
      spec: { hard: { limits.memory: 8Gi } }
      ---
      apiVersion: v1
      kind: ResourceQuota
      metadata: { name: batch, namespace: shop }
      spec: { hard: { limits.memory: 8Gi, pods: "0" }, scopes: [Terminating] }
      ---
      apiVersion: v1
      kind: Namespace
      metadata: { name: shop, labels: { pod-security.kubernetes.io/warn: restricted } }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: agent, namespace: shop }
      spec:
        hostNetwork: true
        containers: [{ name: agent, image: 'registry.example/agent:1.0.0' }]
