summary: API version is no longer served
severity: error
default: on
since: 0.1.0
docs: |
  Kubernetes removes beta APIs a few releases after their replacement. `kubectl apply` then fails with
  `no matches for kind`. A Helm release with such an object needs `helm mapkubeapis` before you can upgrade or delete
  it.

  The rule uses the newest target version (`--kubernetes-version` or `kubernetes:`), by default the latest supported
  version. It also covers operators such as cert-manager, Flux and Traefik. It skips APIs that a CRD serves.

  - `version-unknown` (warning): no target version is set and a maintained release still serves the API. This case also
    applies to operators, unless the repository installs a release without the API.
  - `before-upgrade` (warning): the repository pins an older release of the operator. There is no fix, because that
    release might not serve the new API.
  - `capabilities-guard` (opt-in): a rendered chart uses an old PodDisruptionBudget or APIService version. Without a
    cluster, Helm's `.Capabilities` lacks `policy/v1/PodDisruptionBudget` and `apiregistration.k8s.io/v1`. Render with
    your cluster's `--kube-version` and `--api-versions`.
links:
  - https://kubernetes.io/docs/reference/using-api/deprecation-guide/
  - https://kubernetes.io/docs/reference/using-api/deprecation-policy/
  - https://helm.sh/docs/topics/kubernetes_apis/
peers:
  kube-linter: [no-extensions-v1beta]
  kube-score: [stable-version]
  trivy: [KSV-0107]
  kics: [94b76ea5-e074-4ca2-8a03-c5a606e30645]
  datree: [K8S_DEPRECATED_APIVERSION_1.16, K8S_DEPRECATED_APIVERSION_1.17, K8S_REMOVED_APIVERSION_1.22, K8S_REMOVED_APIVERSION_1.23, K8S_REMOVED_APIVERSION_1.24, K8S_REMOVED_APIVERSION_1.25, K8S_REMOVED_APIVERSION_1.26, K8S_REMOVED_APIVERSION_1.27]
  popeye: ['403']
  monokle: [K8S003]
  pluto: [removed-api]
silences: [api-version-deprecated]

target: object
server: refuses
cases:
  version-unknown: { severity: warning, server: refuses }
  before-upgrade: { severity: warning, server: refuses }
  capabilities-guard: { default: opt-in }

examples:
  bad:
    - |
      apiVersion: policy/v1beta1
      #           ^^^^^^^^^^^^^^ `policy/v1beta1` PodDisruptionBudget was removed in Kubernetes 1.25; use `policy/v1`
      kind: PodDisruptionBudget
      metadata: { name: web }
      spec:
        minAvailable: 1
        selector: { matchLabels: { app: web } }
      ---
      apiVersion: policy/v1beta1
      #           ^^^^^^^^^^^^^^ `policy/v1beta1` PodSecurityPolicy was removed in Kubernetes 1.25
      kind: PodSecurityPolicy
      metadata: { name: restricted }
      spec: { privileged: false }
    - |
      apiVersion: v1
      kind: List
      items:
        - apiVersion: extensions/v1beta1
          #           ^^^^^^^^^^^^^^^^^^ `extensions/v1beta1` Ingress was removed in Kubernetes 1.22; use `networking.k8s.io/v1`
          kind: Ingress
          metadata: { name: web }
          spec:
            backend: { serviceName: web, servicePort: 80 }
        - { apiVersion: "apps/v1beta2", kind: Deployment, metadata: { name: web } }
        #               ^^^^^^^^^^^^^^ `apps/v1beta2` Deployment was removed in Kubernetes 1.16; use `apps/v1`
    - kubernetes: 1.24..1.26
      text: |
        apiVersion: autoscaling/v2beta2
        #           ^^^^^^^^^^^^^^^^^^^ `autoscaling/v2beta2` HorizontalPodAutoscaler was removed in Kubernetes 1.26
        kind: HorizontalPodAutoscaler
        metadata: { name: web }
        spec:
          maxReplicas: 3
          scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
    - kubernetes: 1.34..1.35
      text: |
        apiVersion: certificates.k8s.io/v1alpha1
        #           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `certificates.k8s.io/v1alpha1` PodCertificateRequest was removed in Kubernetes 1.35
        kind: PodCertificateRequest
        metadata: { name: web }
    - |
      # Source: web/templates/cronjob.yaml
      apiVersion: batch/v1beta1
      #           ^^^^^^^^^^^^^ `batch/v1beta1` CronJob was removed in Kubernetes 1.25; use `batch/v1`
      kind: CronJob
      metadata: { name: web }
      ---
      # Source: web/templates/pdb.yaml
      apiVersion: policy/v1beta1
      #           ^^^^^^^^^^^^^^ `policy/v1beta1` PodDisruptionBudget was removed in Kubernetes 1.25; use `policy/v1`
      kind: PodDisruptionBudget
      metadata: { name: web }
    - |
      apiVersion: cert-manager.io/v1alpha2
      #           ^^^^^^^^^^^^^^^^^^^^^^^^ warning: `cert-manager.io/v1alpha2` Certificate was removed in cert-manager 1.6; use version `v1`
      kind: Certificate
      metadata: { name: web }
      spec: { secretName: web-tls, dnsNames: [web.example], issuerRef: { name: ca } }
      ---
      apiVersion: storage.k8s.io/v1beta1
      #           ^^^^^^^^^^^^^^^^^^^^^^ warning: `storage.k8s.io/v1beta1` VolumeAttributesClass was removed in Kubernetes 1.37
      kind: VolumeAttributesClass
      metadata: { name: fast }
      driverName: ebs.csi.aws.com
      parameters: { iops: "8000" }
  good:
    - |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: web }
      spec:
        minAvailable: 1
        selector: { matchLabels: { app: web } }
    - kubernetes: "1.24"
      text: |
        apiVersion: policy/v1beta1
        kind: PodDisruptionBudget
        metadata: { name: web }
        spec:
          minAvailable: 1
          selector: { matchLabels: { app: web } }
    - |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: { name: externalsecrets.external-secrets.io }
      spec:
        group: external-secrets.io
        scope: Namespaced
        names: { kind: ExternalSecret, plural: externalsecrets }
        versions:
          - name: v1beta1
            served: true
            storage: true
            schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } }
      ---
      apiVersion: external-secrets.io/v1beta1
      kind: ExternalSecret
      metadata: { name: web }
      spec: { secretStoreRef: { name: vault } }
    - |
      apiVersion: ${API_VERSION}
      kind: PodDisruptionBudget
      metadata: { name: web }
    - |
      # Source: web/templates/cronjob.yaml
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: web }
