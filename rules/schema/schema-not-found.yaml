summary: No schema found for this kind
severity: error
default: opt-in
since: 0.1.0
concern: function
docs: |
  Without a schema, seaworthy cannot check an object's fields. If the kind is a typo, the cluster rejects it with
  `no matches for kind`.

  - `near-miss` (enabled by default): a built-in API group has no such kind. This case also covers kinds that are one
    letter from a checked CRD, and versions that the CRD does not serve.
  - `built-in-schema` (warning, enabled by default): the group, version or kind is a typo of a known operator's. A
    well-formed but unknown version appears only with `--show possible`.
  - `broken` (enabled by default): the schema is invalid.
  - `unknown` (opt-in): neither Kubernetes, a CRD in the file set nor a `--schema-location` describes the kind.

  Provide the schema, or list the kind in the `ignore` parameter (`Kind`, `group/Kind` or `group/*`). `--show coverage`
  counts objects without a schema in each file.
links:
  - https://kubernetes.io/docs/reference/kubernetes-api/
peers:
  monokle: [K8S004]

target: object
cases:
  built-in-schema: { default: on, severity: warning, server: refuses }
  near-miss: { default: on, server: refuses }
  unknown: { severity: info }
  broken: { default: on, severity: warning }
params:
  ignore: []

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deploymnet
      #     ^^^^^^^^^^ Kubernetes has no `Deploymnet` in `apps/v1`; did you mean `Deployment`?
      metadata: { name: web }
      ---
      apiVersion: apps/v2
      #           ^^^^^^^ Kubernetes has no `StatefulSet` in `apps/v2`; use `apps/v1`
      kind: StatefulSet
      metadata: { name: web }
      ---
      apiVersion: v1
      #           ^^ Kubernetes has no `CronJob` in `v1`; use `batch/v1`
      kind: CronJob
      metadata: { name: report }
      ---
      apiVersion: v1alpha1
      #           ^^^^^^^^ Kubernetes has no `Pod` in `v1alpha1`; use `v1`
      kind: Pod
      metadata: { name: web }
    - |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: { name: widgets.example.org }
      spec:
        group: example.org
        scope: Namespaced
        names: { kind: Widget, plural: widgets }
        versions:
          - { name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }
          - { name: v1beta1, served: false, storage: false, schema: { openAPIV3Schema: { type: object } } }
      ---
      apiVersion: example.org/v1
      kind: Wigdet
      #     ^^^^^^ no CRD defines `Wigdet` in `example.org/v1`
      metadata: { name: web }
      ---
      apiVersion: example.org/v1beta1
      #           ^^^^^^^^^^^^^^^^^^^ no CRD defines `Widget` in `example.org/v1beta1`
      kind: Widget
      metadata: { name: web }
    - |
      # A Talos document next to Kubernetes objects.
      apiVersion: v1alpha1
      kind: RegistryMirrorConfig
      #     ^^^^^^^^^^^^^^^^^^^^ info: no schema found for `v1alpha1` RegistryMirrorConfig, so its fields are not checked
      name: docker.io
      endpoints: [{ url: "https://mirror.example" }]
    - |
      apiVersion: example.org/v1
      kind: Widget
      #     ^^^^^^ info: no schema found for `example.org/v1` Widget, so its fields are not checked
      metadata: { name: web }
      spec: { anything: goes }
    - |
      apiVersion: certmanager.io/v1
      #           ^^^^^^^^^^^^^^^^^ warning: cert-manager has no `Certificate` in `certmanager.io/v1`
      kind: Certificate
      metadata: { name: web }
  good:
    - |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: { name: widgets.example.org }
      spec:
        group: example.org
        scope: Namespaced
        names: { kind: Widget, plural: widgets }
        versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
      ---
      apiVersion: example.org/v1
      kind: Widget
      metadata: { name: web }
    - params: { ignore: [example.org/*, Gadget] }
      text: |
        apiVersion: example.org/v1
        kind: Widget
        metadata: { name: web }
        ---
        apiVersion: example.com/v1
        kind: Gadget
        metadata: { name: web }
    - |
      apiVersion: policy/v1beta1
      kind: PodSecurityPolicy
      metadata: { name: restricted }
      ---
      apiVersion: apps/v1
      kind: ${KIND}
      metadata: { name: web }
