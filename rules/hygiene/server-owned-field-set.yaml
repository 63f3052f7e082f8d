summary: Manifest sets a field that the server manages
severity: warning
default: on
since: 0.1.0
docs: |
  Output of `kubectl get -o yaml` contains fields that belong to the source cluster. Remove them before you commit it.

  - `metadata`: `uid` and `resourceVersion` fail on other clusters, and `managedFields` clutters diffs. `generation` or
    `creationTimestamp` alone has severity `info`.
  - `last-applied`, `status`: these fields clutter diffs, and the server discards `status`.
  - `owner-references`: if the owner's `uid` does not exist, the garbage collector deletes the object.
  - `cluster-ip`: a Service address from another cluster might be rejected.
  - `finalizer`: `foregroundDeletion` and `orphan` come from a deletion in progress.

  The rule skips unedited exports that have both `uid` and `resourceVersion`. It also accepts `creationTimestamp: null`
  and the status of a CRD.
links:
  - https://kubernetes.io/docs/concepts/overview/working-with-objects/#object-spec-and-status
  - https://kubernetes.io/docs/concepts/architecture/garbage-collection/
peers:
  monokle: [LNK003]

target: object
help: remove the fields that were copied from the cluster
cases:
  metadata: {}
  last-applied: { severity: info }
  status: { severity: info }
  owner-references: {}
  cluster-ip: { severity: info }
  finalizer: {}

examples:
  bad:
    - |
      apiVersion: v1
      kind: Service
      metadata:
        name: web
        creationTimestamp: "2025-01-02T03:04:05Z"
        resourceVersion: "123456"
      # ^^^^^^^^^^^^^^^ Service `web` sets the server-managed `resourceVersion`, `creationTimestamp`
        annotations:
          kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"v1"}'
        # ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ info: Service `web` contains kubectl's `last-applied-configuration`
        ownerReferences:
      # ^^^^^^^^^^^^^^^ Service `web` is garbage-collected unless its owner's `uid` exists
          - { apiVersion: apps/v1, kind: Deployment, name: web, uid: 1b4e28ba-2fa1-11d2-883f-0016d3cca427 }
        finalizers: [foregroundDeletion]
        #            ^^^^^^^^^^^^^^^^^^ Service `web` has the finalizer `foregroundDeletion` from a deletion in progress
      spec:
        clusterIP: 10.96.12.7
        #          ^^^^^^^^^^ info: Service `web` has the address `10.96.12.7` from another cluster
        clusterIPs: [10.96.12.7]
        selector: { app: web }
        ports: [{ port: 80 }]
      status:
      #^^^^^ info: Service `web` sets `status`, which the API server ignores
        loadBalancer: { ingress: [{ ip: 203.0.113.7 }] }
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: web
        generation: 1
      # ^^^^^^^^^^ info: ConfigMap `web` sets the server-managed `generation`
  good:
    - |
      # Output of a generator.
      apiVersion: v1
      kind: Service
      metadata:
        name: web
        creationTimestamp: null
        finalizers: [service.example.com/cleanup]
      spec:
        clusterIP: None
        selector: { app: web }
        ports: [{ port: 80 }]
      status:
        loadBalancer: {}
      ---
      # A user-defined value.
      apiVersion: internal.gateway.networking.k8s.io/v1alpha1
      kind: Proposal
      metadata: {name: routes}
      status: Standard
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: kube-dns, namespace: kube-system }
      spec: { clusterIP: 10.96.0.10, selector: { k8s-app: kube-dns }, ports: [{ port: 53 }] }
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: { name: webs.example.com }
      spec: {}
      status: { acceptedNames: { kind: Web, plural: webs }, conditions: [], storedVersions: [v1] }
    - |
      # An unedited export from a cluster.
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: web
        uid: 1b4e28ba-2fa1-11d2-883f-0016d3cca427
        resourceVersion: "123456"
        creationTimestamp: "2025-01-02T03:04:05Z"
      data: {}
      ---
      apiVersion: example.com/v1
      kind: Web
      metadata: { name: web, creationTimestamp: null }
      status: { phase: New }
