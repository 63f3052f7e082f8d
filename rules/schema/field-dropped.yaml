summary: API server silently drops a field
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  The API server accepts some fields but does not store them, so they have no effect:

  - Fields whose feature gate is off in the target version.
  - Unknown fields below `items` and `additionalProperties` in a CRD.
  - A claim's `dataSource` that is neither a claim nor a snapshot. The volume is created empty.

  The rule assumes the default feature gates of the newest target version, or of the latest supported version. If your
  cluster enables the gate, suppress the finding.
links:
  - https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates/

target: object
server: drops

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        os: { name: linux }
        containers:
          - name: web
            image: registry.example/web:1.4.2
            lifecycle: { stopSignal: SIGUSR1 }
            #            ^^^^^^^^^^ `spec.containers[0].lifecycle.stopSignal` is dropped: feature gate `ContainerStopSignals` is disabled by default
    - |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: { name: widgets.example.org }
      spec:
        group: example.org
        scope: Namespaced
        names: { plural: widgets, singular: widget, kind: Widget, listKind: WidgetList }
        versions:
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  spec:
                    type: object
                    properties:
                      ports:
                        type: array
                        items: { type: integer, minimun: 1 }
                        #                       ^^^^^^^ `spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.ports.items.minimun` is unknown, and the API server drops it without a warning
    - |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
        dataSource: { apiGroup: example.org, kind: Backup, name: nightly }
      # ^^^^^^^^^^ `spec.dataSource` is dropped: use `dataSourceRef` for anything but a claim or a VolumeSnapshot
  good:
    - |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
        dataSourceRef: { apiGroup: example.org, kind: Backup, name: nightly }
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        initContainers:
          - { name: proxy, image: registry.example/proxy:2.1, restartPolicy: Always }
        containers:
          - name: web
            image: registry.example/web:1.4.2
            volumeMounts: [{ name: models, mountPath: /models }]
        volumes:
          - { name: models, image: { reference: registry.example/models:7 } }
      status: { phase: Running }
    - |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: web }
      spec:
        maxReplicas: 4
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
        behavior: { scaleUp: { tolerance: 50m } }
