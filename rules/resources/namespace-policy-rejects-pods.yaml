summary: Namespace policy rejects a workload's pods
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  Quotas, LimitRanges and Pod Security apply to pods, not to their Deployment. The Deployment is accepted but gets no
  pods, and the error appears only in the ReplicaSet's events.

  - `quota-unset`: a quota covers a request or limit that a container does not set, and no LimitRange supplies it.
  - `quota-sum`: the pods together exceed the quota.
  - `quota-count`: there are more objects than the quota allows.
  - `limit-range`: a container or claim is outside the bounds of a LimitRange.
  - `pod-security`: a pod violates the Pod Security level that the Namespace or Argo CD's `managedNamespaceMetadata`
    enforces.

  Only objects in the checked files are counted, so real usage can be higher. Quotas with `scopes` and pod-level bounds
  are skipped.
links:
  - https://kubernetes.io/docs/concepts/policy/resource-quotas/
  - https://kubernetes.io/docs/concepts/policy/limit-range/
  - https://kubernetes.io/docs/concepts/security/pod-security-admission/

needs: [core/Namespace, core/LimitRange, core/ResourceQuota, argoproj.io/Application]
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
        # ------------- required here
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
              # ^^^^^^^^^ quota `team` rejects `api`: container `api` lacks limits.memory
    - |
      # An exceeded quota, and an exceeded LimitRange bound.
      apiVersion: v1
      kind: ResourceQuota
      metadata: { name: team }
      spec:
        hard:
          requests.cpu: "4"
          #             ^^^ total requests.cpu exceeds the `4` of quota `team`, so pods are rejected
          count/deployments.apps: "1"
          #                       ^^^ quota `team` allows 1 of `count/deployments.apps`, but the files define 2
      ---
      apiVersion: v1
      kind: LimitRange
      metadata: { name: bounds }
      spec:
        limits:
          - type: Container
            max: { memory: 1Gi }
            #              --- bound set here
            maxLimitRequestRatio: { cpu: 2 }
            #                            - bound set here
          - type: PersistentVolumeClaim
            min: { storage: 1Gi }
            #               --- bound set here
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      #                 --- largest consumer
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
                  #              ^^^^^ container `web` exceeds the cpu limit-to-request ratio 2 of LimitRange `bounds`
                  #                             ^^^ container `web` is limited to `2Gi` of memory, above the maximum of LimitRange `bounds`
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 500Mi } } }
      #                                                                       ^^^^^ claim `data` requests `500Mi` of storage, below the minimum of LimitRange `bounds`
    - |
      apiVersion: v1
      kind: Namespace
      metadata: { name: shop, labels: { pod-security.kubernetes.io/enforce: restricted } }
      #                                                                     ---------- level enforced here
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: agent, namespace: shop }
      spec:
        hostNetwork: true
        #            ^^^^ `restricted` rejects `agent`: the pod uses the host network (+1)
        securityContext: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }
        containers:
          - name: agent
            image: registry.example/agent:1.0.0
            securityContext: { capabilities: { drop: [ALL] } }
          # --------------- container `agent` allows privilege escalation
    - |
      # Each Service port uses one node port.
      apiVersion: v1
      kind: ResourceQuota
      metadata: { name: ports }
      spec:
        hard:
          services.nodeports: "2"
          #                   ^^^ quota `ports` allows 2 of `services.nodeports`, but the files define 3
          count/ingresses.networking.k8s.io: "0"
          #                                  ^^^ quota `ports` allows 0 of `count/ingresses.networking.k8s.io`, but the files define 1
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
    - |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: { name: agent, namespace: argocd }
      spec:
        destination: { name: in-cluster, namespace: agent }
        syncPolicy:
          syncOptions: [CreateNamespace=true]
          managedNamespaceMetadata:
            labels: { pod-security.kubernetes.io/enforce: baseline }
            #                                             -------- level enforced here
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: agent, namespace: agent }
      spec:
        hostPID: true
        #        ^^^^ `baseline` rejects `agent`: the pod uses the host PID namespace
        containers: [{ name: agent, image: "registry.example/agent:1.0.0" }]
  good:
    - |
      # A pod that meets `restricted`, and another that meets the pre-1.22 version that its namespace pins.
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
