summary: Suppression is unused, expired or invalid
severity: warning
default: on
since: 0.1.0
docs: |
  A suppression stops working when the problem is fixed, the rule is renamed or its `until` date passes. A misspelled ID
  never works. Stale suppressions mislead readers and can hide the next real finding at that location.

  Remove the suppression or correct the ID. The rule checks `# seaworthy: ignore[…]` comments, the
  `seaworthy/ignore` annotation, and `ignore` under `overrides` in `seaworthy.yaml`.

  It skips suppressions for other linters, and for rules that did not run (for example with `--select`).
cases:
  unknown: {}
  expired: {}
  no-date: {}
  unused: {}

examples:
  bad:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: web }
      data:
        a: b # seaworthy: ignore[host-pdi] the agent reads /proc
        #                        ^^^^^^^^ unknown rule, case or group `host-pdi`
    - |
      # Object-level comments and annotations.
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: web
        # seaworthy: ignore-object[host-pid] until=2020-02-30 the agent reads /proc
      # ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ suppression has the invalid date `2020-02-30`; use the form `2030-12-31`
        annotations:
          seaworthy/ignore: host-pid until=2020-02-28 the agent reads /proc
          #                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ suppression expired after `2020-02-28`
  good:
    - |
      # Suppressions for other linters are not checked.
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: web }
      data:
        a: b # checkov:skip=CKV_K8S_17:the agent reads /proc
    - |
      # Text inside a value, and suppressions that are used.
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: web
        annotations:
          seaworthy/ignore: suppression-ineffective until=2999-12-31 the agent reads /proc
      data:
        policy.yaml: |
          hostPID: true # seaworthy: ignore[host-pdi] the agent reads /proc
