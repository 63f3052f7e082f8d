summary: API version is newer than the cluster
severity: error
default: on
since: 0.1.0
docs: |
  The oldest target version (`--kubernetes-version` or `kubernetes:`) does not serve this API yet. On that version,
  `kubectl apply` fails with `no matches for kind`. Without a target version, the rule reports nothing.

  Alpha APIs, and new beta APIs since 1.24, must be enabled with `--runtime-config`. Managed clusters rarely allow this
  (case `off-by-default`, severity `info`).
links:
  - https://kubernetes.io/docs/reference/using-api/#api-versioning
  - https://github.com/kubernetes/enhancements/tree/master/keps/sig-architecture/3136-beta-apis-off-by-default

target: object
server: refuses
cases:
  off-by-default: { severity: info }

examples:
  bad:
    - kubernetes: "1.31"
      text: |
        apiVersion: resource.k8s.io/v1
        #           ^^^^^^^^^^^^^^^^^^ `resource.k8s.io/v1` ResourceClaim needs 1.34, not 1.31
        kind: ResourceClaim
        metadata: { name: gpu }
    - kubernetes: 1.24..1.28
      text: |
        apiVersion: admissionregistration.k8s.io/v1beta1
        #           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `admissionregistration.k8s.io/v1beta1` ValidatingAdmissionPolicy needs 1.28, not 1.24
        kind: ValidatingAdmissionPolicy
        metadata: { name: owners }
    - kubernetes: "1.35"
      text: |
        apiVersion: storage.k8s.io/v1beta1
        #           ^^^^^^^^^^^^^^^^^^^^^^ info: `storage.k8s.io/v1beta1` VolumeAttributesClass is disabled by default
        kind: VolumeAttributesClass
        metadata: { name: fast }
        driverName: ebs.csi.aws.com
  good:
    - |
      apiVersion: resource.k8s.io/v1
      kind: ResourceClaim
      metadata: { name: gpu }
    - kubernetes: "1.31"
      text: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        ---
        apiVersion: example.org/v1alpha1
        kind: Widget
        metadata: { name: web }
    - kubernetes: "1.30"
      text: |
        apiVersion: flowcontrol.apiserver.k8s.io/v1beta3
        kind: FlowSchema
        metadata: { name: web }
