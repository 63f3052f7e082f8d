summary: In-cluster registry mirror has no fallback
severity: warning
default: on
since: 0.1.0
docs: |
  An in-cluster mirror is safe if nodes fall back to the upstream registry. Without a fallback, a mirror outage blocks
  all pulls, often including the mirror's own image.

  These settings disable the fallback:

  - Talos: `skipFallback: true`.
  - k3s and RKE2: `disable-default-registry-endpoint: true`.
  - containerd: a `server` in `hosts.toml` that points to the mirror.
  - kops: `spec.assets.containerRegistry`.

  Air-gapped sites are not reported if the mirror is external or the images are preloaded (Talos `ImageCacheConfig`).
links:
  - https://docs.rke2.io/install/registry_mirror#default-endpoint-fallback
  - https://www.talos.dev/latest/reference/configuration/cri/registrymirrorconfig/
  - https://github.com/containerd/containerd/blob/main/docs/hosts.md
help: enable fallback to the upstream registry, or add an external mirror
examples:
  bad:
    - |
      apiVersion: v1alpha1
      kind: RegistryMirrorConfig
      name: docker.io
      endpoints:
        - url: http://127.0.0.1:30020
          #    ---------------------- only endpoint: `http://127.0.0.1:30020`
      skipFallback: true
      #             ^^^^ the in-cluster mirror for `docker.io` has no fallback
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: mirror, namespace: infra}
      spec:
        type: NodePort
        selector: {app: mirror}
      # -------- Service `infra/mirror` selects these pods
        ports:
          - port: 5000
            nodePort: 30020
            #         ----- Service `infra/mirror` has this node port
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: mirror, namespace: infra}
      spec:
        selector: {matchLabels: {app: mirror}}
        template:
          metadata: {labels: {app: mirror}}
          spec:
            containers:
              - name: zot
                image: ghcr.io/project-zot/zot:v2.1.18
                #      ------------------------------- the registry is Deployment `infra/mirror`
    - text: |
        # k3s: one switch for all mirrors, and the mirror's own image comes from it.
        mirrors:
          docker.io:
            endpoint: ["http://localhost:5001"]
            #          ----------------------- only endpoint: `http://localhost:5001`
      path: registries.yaml
      files:
        config.yaml: |
          cluster-init: true
          disable-default-registry-endpoint: true
          #                                  ^^^^ the in-cluster mirror for `docker.io` has no fallback, even for its own image
        mirror.yaml: |
          apiVersion: apps/v1
          kind: DaemonSet
          metadata: {name: mirror, namespace: infra}
          spec:
            selector: {matchLabels: {app: mirror}}
            template:
              metadata: {labels: {app: mirror}}
              spec:
                containers:
                  - name: registry
                    image: registry:3.0.0
                    #      -------------- the registry is DaemonSet `infra/mirror`
                    env: [{name: REGISTRY_PROXY_REMOTEURL, value: "https://registry-1.docker.io"}]
                    ports:
                      - containerPort: 5000
                        hostPort: 5001
                        #         ---- DaemonSet `infra/mirror` has this host port
    - |
      # Nodes share images only with each other.
      embedded-registry: true
      #                  ---- embedded registry enabled here
      disable-default-registry-endpoint: true
      #                                  ^^^^ images from `docker.io` can be pulled only from other nodes
      ---
      mirrors:
        docker.io:
        registry.k8s.io:
    - |
      # The fallback server is the mirror itself.
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: hosts}
      data:
        hosts.toml: |
          server = "http://localhost:5001"
          #^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ the in-cluster mirror `http://localhost:5001` has no fallback
          [host."http://localhost:5001"]
          #----------------------------- only endpoint: `http://localhost:5001`
            capabilities = ["pull", "resolve"]
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: spegel, namespace: infra}
      spec:
        selector: {matchLabels: {app: spegel}}
        template:
          metadata: {labels: {app: spegel}}
          spec:
            containers:
              - name: registry
                image: ghcr.io/spegel-org/spegel:v0.7.4
                #      -------------------------------- the registry is DaemonSet `infra/spegel`
                ports:
                  - containerPort: 5000
                    hostPort: 5001
                    #         ---- DaemonSet `infra/spegel` has this host port
  good:
    - |
      apiVersion: v1alpha1
      kind: RegistryMirrorConfig
      name: docker.io
      endpoints: [{url: "http://127.0.0.1:30020"}]
      skipFallback: false
    - |
      # An external mirror for an air-gapped site.
      apiVersion: v1alpha1
      kind: RegistryMirrorConfig
      name: docker.io
      endpoints: [{url: "https://mirror.example.com"}]
      skipFallback: true
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: spegel, namespace: infra}
      spec:
        selector: {matchLabels: {app: spegel}}
        template:
          metadata: {labels: {app: spegel}}
          spec: {containers: [{name: registry, image: "ghcr.io/spegel-org/spegel:v0.7.4", ports: [{containerPort: 5000, hostPort: 5001}]}]}
      ---
      # One of two mirrors is elsewhere.
      apiVersion: v1alpha1
      kind: RegistryMirrorConfig
      name: ghcr.io
      endpoints: [{url: "http://localhost:5001"}, {url: "https://mirror.example.com"}]
      skipFallback: true
      ---
      # Without `server`, nodes fall back to the upstream registry.
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: hosts}
      data:
        hosts.toml: |
          [host."http://localhost:5001"]
            capabilities = ["pull", "resolve"]
    - |
      # The images are on the nodes before they start.
      apiVersion: v1alpha1
      kind: ImageCacheConfig
      localEnabled: true
      ---
      apiVersion: v1alpha1
      kind: RegistryMirrorConfig
      name: docker.io
      endpoints: [{url: "http://localhost:5001"}]
      skipFallback: true
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: spegel, namespace: infra}
      spec:
        selector: {matchLabels: {app: spegel}}
        template:
          metadata: {labels: {app: spegel}}
          spec: {containers: [{name: registry, image: "ghcr.io/spegel-org/spegel:v0.7.4", ports: [{containerPort: 5000, hostPort: 5001}]}]}
