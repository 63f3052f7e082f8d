summary: Container uses bidirectional mount propagation
severity: warning
default: opt-in
since: 0.1.0
docs: |
  With `mountPropagation: Bidirectional`, a container's mounts appear on the node and in other containers with the same
  volume. They remain after the container is killed, and an attacker can use them to replace node directories. The API
  server rejects the setting in unprivileged containers (case `unprivileged`).

  To only see the node's mounts, use `HostToContainer`. Storage drivers need both directions and have severity `info`
  (case `storage-driver`).
links:
  - https://kubernetes.io/docs/concepts/storage/volumes/#mount-propagation
peers:
  monokle: [KBP115]

target: container
message: container `{name}` propagates its mounts to the node
help: |
  propagate mounts only from the node to the container:
  mountPropagation: HostToContainer
cases:
  storage-driver:
    severity: info
    when: { facts: [storage-driver] }
  unprivileged:
    message: container `{name}` must be privileged to use `Bidirectional` propagation
    when:
      self:
        not:
          required: [securityContext]
          properties: { securityContext: { required: [privileged], properties: { privileged: { const: true } } } }
assert:
  properties:
    volumeMounts:
      items:
        properties:
          mountPropagation: { not: { const: Bidirectional } }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: fuse }
      spec:
        selector: { matchLabels: { app: fuse } }
        template:
          metadata: { labels: { app: fuse } }
          spec:
            containers:
              - name: fuse
                image: registry.example/fuse:1.0.0
                securityContext: { privileged: true }
                volumeMounts:
                  - name: mounts
                    mountPath: /mnt/fuse
                    mountPropagation: Bidirectional
                    #                 ^^^^^^^^^^^^^ container `fuse` propagates its mounts to the node
              - name: helper
                image: registry.example/helper:1.0.0
                volumeMounts: [{ name: mounts, mountPath: /mnt, mountPropagation: Bidirectional }]
                #                                                                 ^^^^^^^^^^^^^ container `helper` must be privileged to use `Bidirectional` propagation
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: driver }
      spec:
        selector: { matchLabels: { app: driver } }
        template:
          metadata: { labels: { app: driver } }
          spec:
            containers:
              - name: registrar
                image: registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.14.0
              - name: driver
                image: registry.example/driver:1.0.0
                securityContext: { privileged: true }
                volumeMounts: [{ name: pods, mountPath: /var/lib/kubelet/pods, mountPropagation: Bidirectional }]
                #                                                                                ^^^^^^^^^^^^^ info: container `driver` propagates its mounts to the node
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: exporter }
      spec:
        containers:
          - name: exporter
            image: registry.example/exporter:1.0.0
            volumeMounts: [{ name: root, mountPath: /host, mountPropagation: HostToContainer }]
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.0.0
            volumeMounts: [{ name: files, mountPath: /files }, { name: more, mountPath: /more, mountPropagation: None }]
