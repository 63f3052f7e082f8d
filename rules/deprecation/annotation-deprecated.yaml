summary: Annotation or node label is deprecated
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  When a field replaces an annotation, the annotation silently stops working a few releases later. For example, seccomp
  annotations have no effect since 1.27.

  Node labels also get renamed. kubeadm nodes lost `node-role.kubernetes.io/master` in 1.24, so a pod that selects it
  stays Pending. If nodes still have the old label, the severity is `info`.

  Not reported:

  - Annotations whose replacement field is also set.
  - Annotations whose replacement is missing from the oldest target version.
  - Tolerations, which are harmless when unused.
  - The class annotation for GKE's ingress controller, which requires it.
links:
  - https://kubernetes.io/docs/reference/labels-annotations-taints/
  - https://kubernetes.io/docs/concepts/services-networking/ingress/#deprecated-annotation

target: object
server: warns
cases:
  seccomp: {}
  apparmor: {}
  ingress-class: { severity: info }
  storage-class: {}
  node-label: {}
  critical-pod: {}
  other: {}

examples:
  bad:
    - |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: web
        annotations:
          kubernetes.io/ingress.class: nginx
      #   ^^^^^^^^^^^^^^^^^^^^^^^^^^^ info: `kubernetes.io/ingress.class` is deprecated since Kubernetes 1.18
      spec:
        defaultBackend: { service: { name: web, port: { number: 80 } } }
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        annotations:
          volume.beta.kubernetes.io/storage-class: fast
      #   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `volume.beta.kubernetes.io/storage-class` is deprecated since Kubernetes 1.8
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: agent }
      spec:
        template:
          metadata:
            annotations:
              scheduler.alpha.kubernetes.io/critical-pod: ""
      #       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `scheduler.alpha.kubernetes.io/critical-pod` is ignored since Kubernetes 1.16
              container.apparmor.security.beta.kubernetes.io/agent: runtime/default
      #       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `container.apparmor.security.beta.kubernetes.io/agent` is deprecated since Kubernetes 1.30
              seccomp.security.alpha.kubernetes.io/pod: runtime/default
      #       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `seccomp.security.alpha.kubernetes.io/pod` is ignored since Kubernetes 1.27
          spec:
            nodeSelector:
              beta.kubernetes.io/os: linux
      #       ^^^^^^^^^^^^^^^^^^^^^ info: node label `beta.kubernetes.io/os` is deprecated since Kubernetes 1.14
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                    - matchExpressions:
                        - { key: node-role.kubernetes.io/master, operator: Exists }
                        #        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ node label `node-role.kubernetes.io/master` was removed in Kubernetes 1.24
            topologySpreadConstraints:
              - { maxSkew: 1, topologyKey: "failure-domain.beta.kubernetes.io/zone", whenUnsatisfiable: DoNotSchedule }
              #                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ info: node label `failure-domain.beta.kubernetes.io/zone` is deprecated since Kubernetes 1.17
            containers: [{ name: agent, image: registry.example/agent:1.4.2 }]
  good:
    - |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: web, annotations: { kubernetes.io/ingress.class: gce-internal } }
      spec:
        defaultBackend: { service: { name: web, port: { number: 80 } } }
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: api }
      spec:
        ingressClassName: nginx
        defaultBackend: { service: { name: web, port: { number: 80 } } }
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        template:
          metadata:
            annotations:
              seccomp.security.alpha.kubernetes.io/pod: runtime/default
              container.apparmor.security.beta.kubernetes.io/web: runtime/default
          spec:
            securityContext: { seccompProfile: { type: RuntimeDefault } }
            tolerations: [{ key: node-role.kubernetes.io/master, effect: NoSchedule }]
            nodeSelector: { kubernetes.io/os: linux }
            affinity:
              nodeAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - { weight: 1, preference: { matchExpressions: [{ key: node-role.kubernetes.io/master, operator: Exists }] } }
                  - { weight: 1, preference: { matchExpressions: [{ key: node-role.kubernetes.io/control-plane, operator: Exists }] } }
            containers:
              - name: web
                image: registry.example/web:1.4.2
                securityContext: { appArmorProfile: { type: RuntimeDefault } }
    - kubernetes: 1.29..1.34
      text: |
        apiVersion: v1
        kind: Pod
        metadata: { name: web, annotations: { container.apparmor.security.beta.kubernetes.io/web: runtime/default } }
        spec:
          containers: [{ name: web, image: registry.example/web:1.4.2 }]
