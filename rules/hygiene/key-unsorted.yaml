summary: Keys are not sorted
severity: info
default: opt-in
since: 0.1.0
reads: written
docs: |
  A consistent key order makes manifests easier to compare. The rule expects `apiVersion`, `kind`, `metadata` and
  `spec`, then alphabetical order. It reports the first misplaced key of each mapping.

  Set `alphabetical: true` to sort all keys alphabetically. Set `shallow: true` to check only top-level keys.
peers:
  kube-linter: [sorted-keys]
target: object
params: {alphabetical: false, shallow: false}
help: move the key to its sorted position
examples:
  bad:
    - |
      kind: ConfigMap
      apiVersion: v1
      #^^^^^^^^^ key `apiVersion` should come before `kind`
      metadata:
        name: web
        labels: {tier: front, app: web}
      # ^^^^^^ key `labels` should come before `name`
      #                       ^^^ key `app` should come before `tier`
      data: {}
    - params: {alphabetical: true, shallow: true}
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: web, labels: {}}
        data: {}
        #^^^ key `data` should come before `metadata`
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: {labels: {app: web}, name: web}
      spec:
        containers: [{image: "ghcr.io/example/web:1.0.0", name: web}]
    - params: {alphabetical: true}
      text: |
        apiVersion: v1
        data: {a: "1", b: "2"}
        kind: ConfigMap
        metadata: {name: web}
