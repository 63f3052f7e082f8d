summary: Service selects no pods
severity: error
default: on
since: 0.1.0
concern: function
class: selector
docs: |
  A Service whose selector matches no pods refuses connections, and an Ingress in front of it returns 503. Kubernetes
  reports no error.

  - `near-miss`: a label is one letter from a pod's label.
  - `pods` (warning): no workload in the namespace has the labels.
  - `component-off` (info): the Service comes from a chart whose component might be disabled.
  - `possible`: the files have no workload in the namespace, or an operator creates pods there. Use `--show possible` to
    see these.
  - `no-selector` (opt-in): the Service has no selector, and the files define no endpoints for it.

  The rule skips `ExternalName` Services and labels that controllers add (`apps.kubernetes.io/pod-index`,
  `cnpg.io/instanceRole`, `vault-active`).
links:
  - https://kubernetes.io/docs/concepts/services-networking/service/#defining-a-service
  - https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
peers:
  kube-linter: [dangling-service]
  kube-score: [service-targets-pod]
  kics: [3ca03a61-3249-4c16-8427-6f8e47dda729]
  kubescape: [C-0293]
  popeye: ["1100"]
  monokle: [LNK001]
target: object
kinds: [core/Service]
help: select labels that the pod template has
cases:
  near-miss: {}
  pods: {severity: warning}
  component-off: {severity: info}
  possible: {severity: warning}
  no-selector:
    severity: info
    default: opt-in
    help: |
      add a selector, or define the endpoints:
      spec:
        selector: {app: web}
examples:
  bad:
    - |
      apiVersion: v1
      kind: Service
      metadata: {name: checkout, namespace: shop}
      spec:
        selector:
          app: chekout
          #    ^^^^^^^ Service `checkout` selects `app: chekout`; did you mean `checkout`?
        ports: [{port: 80}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: checkout, namespace: shop}
      spec:
        selector: {matchLabels: {app: checkout}}
        template:
          metadata: {labels: {app: checkout}}
          #                        -------- the pods of Deployment `checkout`
          spec: {containers: [{name: checkout, image: "ghcr.io/example/checkout:1.0.0"}]}
    - |
      # None of the pods has both labels.
      apiVersion: v1
      kind: Service
      metadata: {name: search, namespace: shop}
      spec:
        selector: {app: web, tier: search}
        #^^^^^^^ warning: Service `search` selects no pods in the checked files
        ports: [{port: 80}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop}
      #                --- other pods in this namespace
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
    - |
      # A chart with a disabled worker, and a Service without workloads.
      # Source: shop/templates/service.yaml
      apiVersion: v1
      kind: Service
      metadata: {name: worker}
      spec:
        selector: {app: worker}
        #^^^^^^^ info: Service `worker` selects no pods in the checked files
        ports: [{port: 80}]
      ---
      # Source: shop/templates/deployment.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      #                --- other pods in this namespace
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
    - |
      apiVersion: v1
      kind: Service
      metadata: {name: manual}
      spec: {ports: [{port: 5432}]}
      #^^^ info: Service `manual` has no selector and no endpoints in the checked files
  good:
    - |
      # A match on one of two labels, without a namespace, and on a label that the StatefulSet controller adds.
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web-0, namespace: shop}
      spec: {selector: {app: web, statefulset.kubernetes.io/pod-name: web-0}, ports: [{port: 80}]}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: web, namespace: shop}
      spec:
        serviceName: web
        selector: {matchLabels: {app: web, tier: front}}
        template:
          metadata: {labels: {app: web, tier: front}}
          spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
    - |
      # An external name, no selector, a controller's leader label, the cluster DNS, and a placeholder.
      apiVersion: v1
      kind: Service
      metadata: {name: alias}
      spec: {type: ExternalName, externalName: db.example.com, selector: {app: nothing}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: manual}
      spec: {ports: [{port: 5432}]}
      ---
      apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata: {name: manual-1, labels: {kubernetes.io/service-name: manual}}
      addressType: IPv4
      endpoints: [{addresses: [192.0.2.7]}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: leader}
      spec: {selector: {app: db, cnpg.io/instanceRole: primary}, ports: [{port: 5432}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: dns, namespace: kube-system}
      spec: {selector: {k8s-app: kube-dns}, ports: [{port: 53, protocol: UDP}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: later}
      spec: {selector: {app: "${APP}"}, ports: [{port: 80}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: db, namespace: kube-system, labels: {app: db}}
      spec: {containers: [{name: db, image: "ghcr.io/example/db:1.0.0"}]}
