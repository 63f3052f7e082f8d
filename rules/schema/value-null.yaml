summary: Key without a value has an unexpected effect
severity: warning
default: on
since: 0.1.0
concern: function
class: value
docs: |
  Kubernetes usually treats a null field as unset. A null often comes from an empty template value, and in some fields
  it changes behavior:

  - In `limits`, `requests` and `hard`, null means 0. A limit of 0 is unlimited, and a quota of 0 allows nothing.
  - A null selector matches nothing, or only the object's namespace. An empty selector (`{}`) matches everything.
  - A null environment variable, ConfigMap entry or selector value is an empty string. If you intend that, write `""`
    (case `text`, severity `info`).
links:
  - https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
  - https://kubernetes.io/docs/concepts/services-networking/network-policies/#behavior-of-to-and-from-selectors

target: object
cases:
  amount: {}
  selector: {}
  text: { severity: info }
help: set a value, or remove the key

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.4.2
            resources:
              limits:
                cpu:
              # ^^^ `cpu` of Pod `web` is null, which means 0
                memory: 1Gi
            env:
              - name: PIPELINE_ID
                value:
              # ^^^^^ info: `value` of Pod `web` is null, which means an empty string
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - topologyKey: kubernetes.io/hostname
                labelSelector:
              # ^^^^^^^^^^^^^ `labelSelector` of Pod `web` is null, so it selects no pods
    - |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: web }
      spec:
        podSelector: { matchLabels: { app: web } }
        ingress:
          - from:
              - podSelector: { matchLabels: { app: proxy } }
                namespaceSelector:
              # ^^^^^^^^^^^^^^^^^ `namespaceSelector` of NetworkPolicy `web` is null, so it selects only its own namespace
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: web }
      data: { currency: ~ }
      #       ^^^^^^^^ info: `currency` of ConfigMap `web` is null, which means an empty string
  good:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        creationTimestamp: null
        labels: { edge: }
        annotations:
      spec:
        strategy:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            nodeSelector: { node-role.kubernetes.io/edge: }
            securityContext:
            affinity: { podAffinity: , nodeAffinity: }
            containers:
              - name: web
                image: registry.example/web:1.4.2
                resources:
                env: [{ name: EMPTY, value: "" }]
            volumes: [{ name: cache, emptyDir: }]
      status:
    - |
      # An explicit empty selector, and nulls in a custom resource.
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: all }
      spec: { maxUnavailable: 1, selector: {} }
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: all }
      spec:
        podSelector: {}
        ingress: [{ from: [{ namespaceSelector: {} }] }]
        egress:
      ---
      apiVersion: v1
      kind: ResourceQuota
      metadata: { name: all }
      spec: { hard: }
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: web }
      data:
      ---
      apiVersion: example.org/v1
      kind: Widget
      metadata: { name: web }
      spec: { resources: { limits: { cpu: } }, env: [{ name: MODE, value: }] }
