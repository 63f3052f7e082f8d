summary: Pod shares the host PID namespace
severity: error
default: on
since: 0.1.0
docs: |
  With `hostPID`, a pod sees all processes on the node. As the same user, it can kill them, attach to them and read
  passwords from their environment in `/proc`. As root with `SYS_PTRACE`, it controls the node.

  To see processes within the same pod, use `shareProcessNamespace`. Node monitoring agents need `hostPID`, so
  DaemonSets have severity `info`. Jobs are a warning.
links:
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
  - https://kubernetes.io/docs/tasks/configure-pod-container/share-process-namespace/
peers:
  kube-linter: [host-pid]
  polaris: [hostPIDSet]
  kubesec: [HostPID]
  trivy: [KSV-0010]
  checkov: [CKV_K8S_17]
  kics: [302736f4-b16c-41b8-befe-c0baffa0bd9d]
  kubescape: [C-0038, C-0275]
  datree: [CONTAINERS_INCORRECT_HOSTPID_VALUE_TRUE]
  monokle: [PSS102, OPA-KSV010]
  pss: [baseline/host-namespaces]
  nsa: ['1.4']
  cis: [5.2.3]

target: pod
unless: [static-pod]
message: '{kind} `{name}` sees and can signal all processes of its node'
help: |
  remove `hostPID`; to share processes within the pod, set:
  hostPID: false
  shareProcessNamespace: true
topic: node-access
assert:
  properties:
    hostPID: { not: { const: true } }
cases:
  daemon-set:
    severity: info
    kinds: [apps/DaemonSet, extensions/DaemonSet, apps.kruise.io/DaemonSet]
    message: '{kind} `{name}` sees all processes of every node'
  job:
    severity: warning
    kinds: [batch/Job, batch/CronJob]
    message: '{kind} `{name}` sees and can signal all processes of the node it runs on'

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: debug }
      spec:
        selector: { matchLabels: { app: debug } }
        template:
          metadata: { labels: { app: debug } }
          spec:
            hostPID: true
            #        ^^^^ Deployment `debug` sees and can signal all processes of its node
            containers:
              - name: shell
                image: registry.example/shell:1.0.0
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: node-exporter }
      spec:
        selector: { matchLabels: { app: node-exporter } }
        template:
          metadata: { labels: { app: node-exporter } }
          spec:
            hostPID: true
            #        ^^^^ info: DaemonSet `node-exporter` sees all processes of every node
            containers:
              - name: node-exporter
                image: registry.example/node-exporter:1.10.2
    - |
      apiVersion: batch/v1
      kind: Job
      metadata: { name: bench }
      spec:
        template:
          spec:
            restartPolicy: Never
            hostPID: true
            #        ^^^^ warning: Job `bench` sees and can signal all processes of the node it runs on
            containers:
              - name: bench
                image: registry.example/bench:0.11.2
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        hostPID: false
        shareProcessNamespace: true
        containers:
          - name: app
            image: registry.example/app:1.4.2
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: 0 3 * * *
        jobTemplate:
          spec:
            template:
              spec:
                hostPID: ~
                restartPolicy: Never
                containers:
                  - name: report
                    image: registry.example/report:2.2.0
