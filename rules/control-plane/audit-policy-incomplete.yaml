summary: Audit policy omits key requests or logs Secrets
severity: info
default: opt-in
since: 0.1.0
docs: |
  The first policy rule that matches a request sets its audit level. A policy should log at least `Metadata` for reading
  Secrets, changing workloads and opening a shell in a pod. It must not log the bodies of Secret requests, because the
  log would contain the Secrets in plain text.
links:
  - https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/
target: object
kinds: [audit.k8s.io/Policy]
help: "end the policy with a catch-all rule: `level: Metadata`"
cases:
  empty: {}
  secrets: {}
  workloads: {}
  exec: {}
  secret-body: { help: "set `level: Metadata`" }
peers:
  kics: ['1828a670-5957-4bc5-9974-47da228f75e2']
  kubescape: [C-0161]
  cis: ['3.2.2']

examples:
  bad:
    - |
      apiVersion: audit.k8s.io/v1
      kind: Policy
      rules:
      #^^^^ audit `Policy` does not log changes to workloads
      #^^^^ audit `Policy` does not log commands run in pods
        - level: RequestResponse
      #          ^^^^^^^^^^^^^^^ audit `Policy` logs the contents of Secrets
          resources: [{ group: "", resources: [secrets, configmaps] }]
    - |
      apiVersion: audit.k8s.io/v1
      #^^^^^^^^^ audit `Policy` has no rules, so nothing is logged
      kind: Policy
      rules: []
  good:
    - |
      apiVersion: audit.k8s.io/v1
      kind: Policy
      rules:
        - { level: None, nonResourceURLs: ["/healthz*"] }
        - { level: RequestResponse, resources: [{ group: apps, resources: [deployments] }] }
        - level: Metadata
    - |
      apiVersion: audit.k8s.io/v1
      kind: Policy
      rules:
        - { level: Metadata, resources: [{ group: "", resources: [secrets, pods, pods/exec, pods/proxy] }] }
