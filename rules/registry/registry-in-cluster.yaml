summary: Images come from a registry in the same cluster
severity: warning
default: on
since: 0.1.0
docs: |
  Every cold start needs the registry: a new node, a cleared image cache or a restore. In a major outage, an in-cluster
  registry is also down, and all pods wait in `ImagePullBackOff`.

  Serve images from an external registry. An in-cluster mirror with a fallback is fine (Spegel, or the embedded registry
  of k3s and RKE2).

  Each registry gets one finding, which traces the host through its route and Service to the pods.

  - Images with `imagePullPolicy: Never` are skipped.
  - Images that name a pull-through cache have severity `info`.
  - Case `loopback` reports images on `localhost` with a port, which need a registry or proxy on every node. If you have
    one, set `assume-node-mirror: true`.
links:
  - https://kubernetes.io/docs/concepts/containers/images/
  - https://docs.rke2.io/install/registry_mirror
  - https://spegel.dev/docs/getting-started/
help: use an external registry, and keep this one as an optional mirror
params:
  assume-node-mirror: false
cases:
  loopback:
    help: use a registry host that every node can reach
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
                image: docker.io/library/registry:3.0.0
                #      -------------------------------- the registry is Deployment `infra/registry`
                ports: [{containerPort: 5000}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: registry, namespace: infra}
      spec:
        selector: {app: registry}
      # -------- Service `infra/registry` selects these pods
        ports: [{port: 5000}]
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: registry, namespace: infra}
      spec:
        tls: [{hosts: [registry.example.com], secretName: registry-tls}]
        rules:
          - host: registry.example.com
            #     -------------------- Ingress `infra/registry` routes this host
            http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: registry, port: {number: 5000}}}}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop, namespace: prod}
      spec:
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            containers:
              - name: shop
                image: registry.example.com/shop/web:1.4.2
                #      ^^^^^^^^^^^^^^^^^^^^ image registry `registry.example.com` runs in the same cluster
    - text: |
        # Two apps, a route of the Gateway API that takes its host from the listener, and one finding.
        apiVersion: v1
        kind: Pod
        metadata: {name: one, namespace: prod}
        spec:
          containers:
            - {name: one, image: "images.example.com/one:1"}
            #                     ^^^^^^^^^^^^^^^^^^ image registry `images.example.com` runs in the same cluster (2 images)
        ---
        apiVersion: v1
        kind: Pod
        metadata: {name: two, namespace: prod}
        spec:
          containers:
            - {name: two, image: "images.example.com/two:1"}
            #                     ------------------ also pulled from there
      files:
        gateway.yaml: |
          apiVersion: gateway.networking.k8s.io/v1
          kind: Gateway
          metadata: {name: public, namespace: edge}
          spec:
            gatewayClassName: cilium
            listeners:
              - {name: web, hostname: web.example.com, port: 443, protocol: HTTPS}
              - name: images
                hostname: images.example.com
                #         ------------------ Gateway `edge/public` routes this host
                port: 443
                protocol: HTTPS
        registry.yaml: |
          apiVersion: gateway.networking.k8s.io/v1
          kind: HTTPRoute
          metadata: {name: zot, namespace: zot}
          spec:
            parentRefs: [{name: public, namespace: edge, sectionName: images}]
            rules:
              - backendRefs:
                  - name: zot
                    #     --- HTTPRoute `zot/zot` forwards here
                    port: 5000
          ---
          apiVersion: v1
          kind: Service
          metadata: {name: zot, namespace: zot}
          spec:
            selector: {app: zot}
          # -------- Service `zot/zot` selects these pods
            ports: [{port: 5000}]
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: zot, namespace: zot}
          spec:
            selector: {matchLabels: {app: zot}}
            template:
              metadata: {labels: {app: zot}}
              spec:
                containers:
                  - name: zot
                    image: ghcr.io/project-zot/zot:v2.1.18
                    #      ------------------------------- the registry is StatefulSet `zot/zot`
    - |
      # An unrendered release whose values contain the registry's host.
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata:
        name: harbor
        #     ------ the registry is HelmRelease `harbor/harbor`
        namespace: harbor
      spec:
        chart: {spec: {chart: harbor, sourceRef: {kind: HelmRepository, name: harbor}}}
        values:
          externalURL: https://harbor.example.com
          #            -------------------------- HelmRelease `harbor/harbor` declares this address
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: shop}
      spec:
        containers:
          - name: shop
            image: harbor.example.com/library/shop:1
            #      ^^^^^^^^^^^^^^^^^^ image registry `harbor.example.com` runs in the same cluster
    - |
      # A pull-through cache has severity `info`.
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: cache, namespace: infra}
      spec:
        selector: {matchLabels: {app: cache}}
        template:
          metadata: {labels: {app: cache}}
          spec:
            containers:
              - name: registry
                image: registry:3.0.0
                #      -------------- the registry is DaemonSet `infra/cache`
                env: [{name: REGISTRY_PROXY_REMOTEURL, value: "https://registry-1.docker.io"}]
                ports:
                  - containerPort: 5000
                    hostPort: 5001
                    #         ---- DaemonSet `infra/cache` has this host port
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: shop}
      spec:
        containers:
          - name: shop
            image: localhost:5001/library/nginx:1.29
            #      ^^^^^^^^^ info: image registry `localhost:5001` runs in the same cluster
    - |
      # The same, set in its configuration file.
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: cache, namespace: infra}
      data:
        config.yml: |
          version: 0.1
          proxy: {remoteurl: "https://registry-1.docker.io"}
          storage: {filesystem: {rootdirectory: /var/lib/registry}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cache, namespace: infra}
      spec:
        selector: {matchLabels: {app: cache}}
        template:
          metadata: {labels: {app: cache}}
          spec:
            containers:
              - name: registry
                image: registry:3.0.0
                #      -------------- the registry is Deployment `infra/cache`
                volumeMounts: [{name: settings, mountPath: /etc/distribution}]
            volumes: [{name: settings, configMap: {name: cache}}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: cache, namespace: infra}
      spec:
        selector: {app: cache}
      # -------- Service `infra/cache` selects these pods
        externalIPs: [192.0.2.7]
        #             --------- Service `infra/cache` has this address
        ports: [{port: 80}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: shop}
      spec:
        containers:
          - name: shop
            image: 192.0.2.7/library/nginx:1.29
            #      ^^^^^^^^^ info: image registry `192.0.2.7` runs in the same cluster
    - |
      # The variable's value is unknown, but it is the same in both places.
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: zot, namespace: zot}
      spec:
        hostnames: ["zot.${DOMAIN}"]
        #           --------------- HTTPRoute `zot/zot` routes this host
        rules: [{backendRefs: [{name: zot, port: 5000}]}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: zot, namespace: zot}
      spec:
        selector: {app: zot}
      # -------- Service `zot/zot` selects these pods
        ports: [{port: 5000}]
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: zot, namespace: zot}
      spec:
        template:
          metadata: {labels: {app: zot}}
          spec:
            containers:
              - name: zot
                image: ghcr.io/project-zot/zot:v2.1.18
                #      ------------------------------- the registry is StatefulSet `zot/zot`
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: shop}
      spec:
        containers:
          - name: shop
            image: zot.${DOMAIN}/shop:1
            #      ^^^^^^^^^^^^^ image registry `zot.${DOMAIN}` runs in the same cluster
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: shop}
      spec:
        containers:
          - name: shop
            image: localhost:32000/shop:1
            #      ^^^^^^^^^^^^^^^ image host `localhost:32000` requires a registry on every node
    - |
      # Images in a release's values.
      apiVersion: v1
      kind: Service
      metadata: {name: zot, namespace: zot}
      spec:
        type: LoadBalancer
        selector: {app: zot}
      # -------- Service `zot/zot` selects these pods
        loadBalancerIP: 10.0.0.5
        #               -------- Service `zot/zot` has this address
        ports: [{port: 443}]
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: zot, namespace: zot}
      spec:
        template:
          metadata: {labels: {app: zot}}
          spec:
            containers:
              - name: zot
                image: ghcr.io/project-zot/zot:v2.1.18
                #      ------------------------------- the registry is StatefulSet `zot/zot`
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: shop, namespace: shop}
      spec:
        chart: {spec: {chart: shop, version: 1.4.2, sourceRef: {kind: HelmRepository, name: shop}}}
        values:
          image:
            registry: 10.0.0.5
            #         ^^^^^^^^ image registry `10.0.0.5` runs in the same cluster
            repository: shop/web
            tag: 1.4.2
  good:
    - params: {assume-node-mirror: true}
      text: |
        apiVersion: v1
        kind: Pod
        metadata: {name: shop}
        spec: {containers: [{name: shop, image: "localhost:32000/shop:1"}]}
    - |
      # Nodes redirect the port to an external registry, as in a kind cluster.
      apiVersion: v1alpha1
      kind: RegistryMirrorConfig
      name: localhost:5001
      endpoints: [{url: "https://registry.example.com"}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: shop}
      spec: {containers: [{name: shop, image: "localhost:5001/shop:1"}]}
    - |
      # An external registry with an optional in-cluster mirror.
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: spegel, namespace: kube-system}
      spec:
        selector: {matchLabels: {app: spegel}}
        template:
          metadata: {labels: {app: spegel}}
          spec:
            priorityClassName: system-node-critical
            containers:
              - {name: registry, image: "ghcr.io/spegel-org/spegel:v0.7.4", ports: [{containerPort: 5000, hostPort: 29999}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop, namespace: prod}
      spec:
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            containers:
              - {name: shop, image: "ghcr.io/example/shop:1.4.2"}
    - |
      # An unused registry, and a host that only looks similar.
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: registry, namespace: infra}
      spec:
        selector: {matchLabels: {app: registry}}
        template:
          metadata: {labels: {app: registry}}
          spec:
            containers:
              - {name: registry, image: "registry:3.0.0"}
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
        rules:
          - host: registry.example.com
            http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: registry, port: {number: 5000}}}}]}
          - host: web.example.com
            http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: shop}
      spec:
        containers:
          - {name: shop, image: "registry.example.com.evil.example/shop:1"}
          - {name: web, image: "web.example.com/shop:1"}
          - {name: port, image: "registry.example.com:8443/shop:1"}
          - {name: unknown, image: "${REGISTRY}/shop:1"}
          - {name: preloaded, image: "registry.example.com/shop:1", imagePullPolicy: Never}
          - {name: built, image: "localhost/shop:1"}
    - |
      # Another namespace's Service has the name, and a job cleans up with the same program.
      apiVersion: v1
      kind: Service
      metadata: {name: registry, namespace: other}
      spec: {selector: {app: registry}, ports: [{port: 5000, nodePort: 30500}]}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: clean, namespace: other}
      spec:
        schedule: "0 3 * * *"
        jobTemplate:
          spec:
            template:
              metadata: {labels: {app: registry}}
              spec:
                restartPolicy: OnFailure
                containers:
                  - {name: clean, image: "registry:3.0.0", args: [garbage-collect, /etc/distribution/config.yml]}
                  - {name: pull, image: "registry.other:5000/shop:1"}
