summary: Label, annotation key or selector is invalid
severity: error
default: on
since: 0.1.0
class: value
docs: |
  A label value has at most 63 characters: letters, digits, `-`, `_` and `.`. It must start and end with a letter or
  digit, or be empty. Label and annotation keys use the same characters, with an optional DNS subdomain and `/` in
  front. Annotation values are unrestricted.

  The API server rejects anything else. Typical causes are a version with `+`, an image with `:`, and text with spaces.
links:
  - https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#syntax-and-character-set
peers:
  kube-score: [label-values]
  kics: [1123031a-f921-4c5b-bd86-ef354ecfd37a]
  datree: [WORKLOAD_INVALID_LABELS_VALUE]

target: object
server: refuses

examples:
  bad:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: web
        labels:
          app.kubernetes.io/version: 1.4.2+build7
          #                          ^^^^^^^^^^^^ `metadata.labels.app.kubernetes.io/version` is not a valid label value
          team web: platform
        # ^^^^^^^^ `metadata.labels.team web` is not a valid key
        annotations: { example.org/a/b: "anything: goes" }
        #              ^^^^^^^^^^^^^^^ `metadata.annotations.example.org/a/b` is not a valid key
    - |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: web }
      spec:
        minAvailable: 1
        selector:
          matchExpressions: [{ key: app, operator: Equals, values: [web] }]
          #                                        ^^^^^^ `spec.selector.matchExpressions[0].operator`: not a valid selector operator
  good:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: web
        labels: { app.kubernetes.io/version: 1.4.2_build7, empty: "", upper: "A.b_C-1", later: "{{ .Values.later }}" }
        annotations: { Example.ORG/Note: "anything: goes" }
    - |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: web }
      spec:
        minAvailable: 1
        selector: { matchExpressions: [{ key: app, operator: Exists }, { key: tier, operator: In, values: [web, api] }] }
