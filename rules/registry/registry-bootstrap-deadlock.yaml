summary: Registry needs itself to start
severity: error
default: on
since: 0.1.0
docs: |
  A registry cannot start on an empty cluster if it serves its own image or that of a dependency. Cached images hide
  this until all nodes are replaced. You must then load the images manually.

  The finding shows each step of the cycle. These count as dependencies:

  - The registry's workloads, and a database or cache in the same release.
  - The CNI plugin, kube-proxy and cluster DNS.
  - Its ingress controller, load balancer and volume driver.
  - cert-manager, if its Ingress requests a certificate.
  - The operator that creates a Secret that it needs.
  - An admission webhook that must approve its pods.

  A Kyverno policy that rewrites images to the registry must exclude the registry's namespace.

  Images with `imagePullPolicy: Never` are skipped. With a Talos `ImageCacheConfig` in the file set, the severity is
  `info`.
links:
  - https://kubernetes.io/docs/concepts/containers/images/
  - https://docs.rke2.io/install/airgap
  - https://www.talos.dev/latest/talos-guides/configuration/image-cache/
help: pull the registry and its dependencies from outside, or preload the images
silences: [registry-in-cluster, bootstrap-cycle]
examples:
  bad:
    - |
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
                image: registry.infra.svc.cluster.local:5000/library/registry:3.0.0
                #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ the registry must run before `registry.infra.svc.cluster.local:5000` can serve it
                #      ------------------------------------------------------------ the registry is Deployment `infra/registry`
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: registry, namespace: infra}
      spec:
        selector: {app: registry}
      # -------- Service `infra/registry` selects these pods
        ports: [{port: 5000}]
    - text: |
        # The controller in front of the registry comes from the registry.
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: ingress-nginx-controller, namespace: ingress-nginx}
        spec:
          selector: {matchLabels: {app: nginx}}
          template:
            metadata: {labels: {app: nginx}}
            spec:
              containers:
                - name: controller
                  image: registry.example.com/mirror/ingress-nginx/controller:v1.13.0
                  #      ^^^^^^^^^^^^^^^^^^^^ the ingress controller must run before `registry.example.com` can serve it
                  args: [/nginx-ingress-controller, --ingress-class=nginx]
      files:
        registry.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata: {name: registry, namespace: infra}
          spec:
            ingressClassName: nginx
            #                 ----- Ingress `infra/registry` needs the controller
            tls: [{hosts: [registry.example.com], secretName: registry-tls}]
            rules:
              - host: registry.example.com
                #     -------------------- Ingress `infra/registry` routes this host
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
                    image: registry:3.0.0
                    #      -------------- the registry is Deployment `infra/registry`
        network.yaml: |
          apiVersion: apps/v1
          kind: DaemonSet
          metadata: {name: cilium, namespace: kube-system}
          spec:
            selector: {matchLabels: {k8s-app: cilium}}
            template:
              metadata: {labels: {k8s-app: cilium}}
              spec:
                containers:
                  - name: agent
                    image: registry.example.com/mirror/cilium/cilium:v1.18.0
                    #      -------------------- also blocks the network plugin
    - |
      # The registry's volume driver is pulled through a NodePort on localhost.
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: fast}
      provisioner: driver.longhorn.io
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: images, namespace: infra}
      spec:
        storageClassName: fast
        #                 ---- registry volume uses this class
        accessModes: [ReadWriteMany]
        resources: {requests: {storage: 100Gi}}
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
                volumeMounts: [{name: images, mountPath: /var/lib/registry}]
            volumes: [{name: images, persistentVolumeClaim: {claimName: images}}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: registry, namespace: infra}
      spec:
        type: NodePort
        selector: {app: registry}
      # -------- Service `infra/registry` selects these pods
        ports:
          - port: 5000
            nodePort: 30500
            #         ----- Service `infra/registry` has this node port
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: longhorn-manager, namespace: longhorn-system}
      spec:
        selector: {matchLabels: {app: longhorn-manager}}
        template:
          metadata: {labels: {app: longhorn-manager}}
          spec:
            containers:
              - name: manager
                image: localhost:30500/longhornio/longhorn-manager:v1.10.0
                #      ^^^^^^^^^ the storage driver must run before `localhost:30500` can serve it
    - |
      # A webhook must approve the registry's pods. The images are cached on every node.
      apiVersion: v1alpha1
      kind: ImageCacheConfig
      localEnabled: true
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: policy}
      webhooks:
        - name: pods.policy.example.com
          #     ----------------------- ValidatingWebhookConfiguration `policy` must admit the registry
          failurePolicy: Fail
          clientConfig: {service: {name: policy, namespace: policy}}
          rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
          admissionReviewVersions: [v1]
          sideEffects: None
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: policy, namespace: policy}
      spec: {selector: {app: policy}, ports: [{port: 443}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: policy, namespace: policy}
      spec:
        selector: {matchLabels: {app: policy}}
        template:
          metadata: {labels: {app: policy}}
          spec:
            containers:
              - name: policy
                image: registry.infra:5000/policy:1
                #      ^^^^^^^^^^^^^^ info: the admission webhook must run before `registry.infra:5000` can serve it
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
                image: registry:3.0.0
                #      -------------- the registry is Deployment `infra/registry`
  good:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: registry, namespace: infra}
      spec:
        selector: {matchLabels: {app: registry}}
        template:
          metadata: {labels: {app: registry}}
          spec:
            containers:
              - {name: registry, image: "docker.io/library/registry:3.0.0"}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: registry, namespace: infra}
      spec: {selector: {app: registry}, ports: [{port: 5000}]}
    - |
      # The registry does not depend on its clients: an app, a separate DNS server, a controller for another class,
      # and a driver for other volumes. Its own image is preloaded.
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: registry, namespace: infra}
      spec:
        selector: {matchLabels: {app: registry}}
        template:
          metadata: {labels: {app: registry}}
          spec:
            containers:
              - {name: registry, image: "registry.example.com/library/registry:3.0.0", imagePullPolicy: Never}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: registry, namespace: infra}
      spec: {selector: {app: registry}, ports: [{port: 5000}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: registry, namespace: infra}
      spec:
        ingressClassName: internal
        rules:
          - host: registry.example.com
            http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: registry, port: {number: 5000}}}}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: controllers, namespace: edge}
      spec:
        selector: {matchLabels: {app: controllers}}
        template:
          metadata: {labels: {app: controllers}}
          spec:
            containers:
              - {name: app, image: "registry.example.com/shop:1"}
              - {name: dns, image: "registry.example.com/coredns/coredns:v1.12.0"}
              - {name: nginx, image: "registry.example.com/ingress-nginx/controller:v1.13.0", args: [--ingress-class=public]}
              - {name: longhorn, image: "registry.example.com/longhornio/longhorn-manager:v1.10.0"}
    - |
      apiVersion: kyverno.io/v1
      kind: ClusterPolicy
      metadata: {name: use-the-mirror}
      spec:
        rules:
          - name: images
            match: {any: [{resources: {kinds: [Pod]}}]}
            exclude: {any: [{resources: {namespaces: [harbor]}}]}
            mutate:
              foreach:
                - list: request.object.spec.containers
                  patchStrategicMerge:
                    spec: {containers: [{name: "{{element.name}}", image: "harbor.example.com/{{element.image}}"}]}
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: harbor, namespace: harbor}
      spec:
        chart: {spec: {chart: harbor, version: 1.18.0, sourceRef: {kind: HelmRepository, name: harbor}}}
        values: {externalURL: "https://harbor.example.com"}
