summary: Manifest has no valid `apiVersion` or `kind`
severity: error
default: on
since: 0.1.0
docs: |
  If `apiVersion` or `kind` is missing or misspelled, applying the object fails with `Object 'Kind' is missing` or
  `no matches for kind`. Many tools silently skip such a file, so the rest of it is never checked.

  A document counts as a manifest if one of the two fields has a known Kubernetes value and `metadata` has `name` or
  `generateName`. Every document that a chart renders counts as one.
links:
  - https://kubernetes.io/docs/concepts/overview/working-with-objects/#required-fields

target: document
server: refuses

examples:
  bad:
    - |
      kind: StatefulSet
      #     ^^^^^^^^^^^ object with `StatefulSet` has no `apiVersion`
      metadata: { name: db }
      spec: { serviceName: db }
      ---
      apiVersion: v1
      #           ^^ object with `v1` has no `kind`
      Kind: ConfigMap
      metadata: { name: settings }
      data: { color: blue }
      ---
      apiVersion: v1
      #           ^^ object with `v1` has no `kind`
      kind:
      metadata: { name: settings }
    - |
      # Misspelled keys, and a generated name.
      api_version: apps/v1
      kind: Deployment
      #     ^^^^^^^^^^ object with `Deployment` has no `apiVersion`
      metadata: { name: web }
      ---
      kind: Job
      #     ^^^ object with `Job` has no `apiVersion`
      metadata: { generateName: migrate- }
      spec: { template: { spec: { restartPolicy: Never } } }
      ---
      apiVersion: networking.k8s.io/v1
      #           ^^^^^^^^^^^^^^^^^^^^ object with `networking.k8s.io/v1` has no `kind`
      kind: ""
      metadata: { name: web }
  good:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: settings }
      data: { color: blue }
    - |
      # Kinds and names of other programs.
      kind: pipeline
      metadata: { name: build }
      ---
      apiVersion: v2
      name: chart
      ---
      kind: Namespace
      metadata: { name: kubeflow }
      $patch: delete
