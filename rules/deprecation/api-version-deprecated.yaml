summary: API version is deprecated
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  The object still works, but a future Kubernetes release will reject it. Migrate now so that it does not block a
  cluster upgrade.

  The rule applies if the newest target version deprecates the API and the oldest already serves its replacement.
  Without a target version, it uses the latest supported version, and the replacement must exist in all maintained
  versions.

  - `no-removal-date` (info): the API has no removal date (`v1` Endpoints), or a checked CRD marks the version as
    deprecated.
  - `removed` (opt-in): the API is already removed. Use this case if you do not run `api-version-removed`.
links:
  - https://kubernetes.io/docs/reference/using-api/deprecation-guide/
  - https://kubernetes.io/docs/reference/using-api/deprecation-policy/
peers:
  kube-score: [stable-version]
  trivy: [KSV-0107]
  kics: [94b76ea5-e074-4ca2-8a03-c5a606e30645]
  datree: [K8S_DEPRECATED_APIVERSION_1.16, K8S_DEPRECATED_APIVERSION_1.17, K8S_DEPRECATED_APIVERSION_1.19, K8S_DEPRECATED_APIVERSION_1.21, K8S_DEPRECATED_APIVERSION_1.22, K8S_DEPRECATED_APIVERSION_1.23, K8S_DEPRECATED_APIVERSION_1.24]
  popeye: ['403']
  monokle: [K8S002]
  pluto: [deprecated-api]

target: object
server: warns
cases:
  no-removal-date: { severity: info }
  removed: { default: opt-in }

examples:
  bad:
    - |
      apiVersion: resource.k8s.io/v1beta1
      #           ^^^^^^^^^^^^^^^^^^^^^^^ `resource.k8s.io/v1beta1` ResourceClaim will be removed in Kubernetes 1.38
      kind: ResourceClaim
      metadata: { name: gpu }
      ---
      apiVersion: v1
      #           ^^ info: `v1` Endpoints is deprecated since Kubernetes 1.33
      kind: Endpoints
      metadata: { name: legacy-db }
      subsets: [{ addresses: [{ ip: 192.0.2.7 }], ports: [{ port: 5432 }] }]
    - kubernetes: 1.21..1.24
      text: |
        apiVersion: batch/v1beta1
        #           ^^^^^^^^^^^^^ `batch/v1beta1` CronJob will be removed in Kubernetes 1.25; use `batch/v1`
        kind: CronJob
        metadata: { name: report }
        ---
        apiVersion: policy/v1beta1
        #           ^^^^^^^^^^^^^^ `policy/v1beta1` PodSecurityPolicy will be removed in Kubernetes 1.25
        kind: PodSecurityPolicy
        metadata: { name: restricted }
    - |
      apiVersion: networking.k8s.io/v1beta1
      #           ^^^^^^^^^^^^^^^^^^^^^^^^^ `networking.k8s.io/v1beta1` Ingress was removed in Kubernetes 1.22; use version `v1`
      kind: Ingress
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
          - { name: v1beta1, served: true, storage: false, deprecated: true, schema: { openAPIV3Schema: { type: object } } }
          - name: v1alpha1
            served: true
            storage: false
            deprecated: true
            deprecationWarning: example.org/v1alpha1 Widget goes with release 3
            schema: { openAPIV3Schema: { type: object } }
      ---
      apiVersion: example.org/v1beta1
      #           ^^^^^^^^^^^^^^^^^^^ info: `example.org/v1beta1` Widget is deprecated by its CRD
      kind: Widget
      metadata: { name: a }
      ---
      apiVersion: example.org/v1alpha1
      #           ^^^^^^^^^^^^^^^^^^^^ info: `example.org/v1alpha1` Widget is deprecated by its CRD
      kind: Widget
      metadata: { name: b }
  good:
    - |
      apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata: { name: legacy-db-1, labels: { kubernetes.io/service-name: legacy-db } }
      addressType: IPv4
      endpoints: [{ addresses: [192.0.2.7] }]
    - kubernetes: 1.20..1.24
      text: |
        apiVersion: batch/v1beta1
        kind: CronJob
        metadata: { name: report }
    - |
      apiVersion: v1
      kind: Endpoints
      metadata: { name: web, uid: 7c0a6a2e-3f0e-4f86-9d0e-0f7f6a1b2c3d, resourceVersion: "812" }
      subsets: []
