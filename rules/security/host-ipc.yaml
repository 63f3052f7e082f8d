summary: Pod shares the host IPC namespace
severity: error
default: on
since: 0.1.0
docs: |
  With `hostIPC`, a pod can access the shared memory, semaphores and message queues of the node and of other such pods.
  It could read or corrupt a database's cache.

  Very few workloads need this. For more shared memory within a pod, mount an `emptyDir` with `medium: Memory` at
  `/dev/shm`.
links:
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
  - https://kubernetes.io/docs/concepts/storage/volumes/#emptydir
peers:
  kube-linter: [host-ipc]
  polaris: [hostIPCSet]
  kubesec: [HostIPC]
  trivy: [KSV-0008]
  checkov: [CKV_K8S_18]
  kics: [cd290efd-6c82-4e9d-a698-be12ae31d536]
  kubescape: [C-0038, C-0276]
  datree: [CONTAINERS_INCORRECT_HOSTIPC_VALUE_TRUE]
  monokle: [PSS102, OPA-KSV008]
  pss: [baseline/host-namespaces]
  nsa: ['1.3']
  cis: [5.2.4]

target: pod
unless: [static-pod]
message: "{kind} `{name}` can access the shared memory of its node"
help: |
  remove `hostIPC` and mount a memory volume at `/dev/shm`:
  hostIPC: false
  volumes:
    - name: shm
      emptyDir: { medium: Memory, sizeLimit: 256Mi }
topic: node-access
assert:
  properties:
    hostIPC: { not: { const: true } }
cases:
  daemon-set:
    severity: info
    kinds: [apps/DaemonSet, extensions/DaemonSet, apps.kruise.io/DaemonSet]
    message: "{kind} `{name}` can access the shared memory of every node"

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec:
            hostIPC: true
            #        ^^^^ StatefulSet `db` can access the shared memory of its node
            containers:
              - name: db
                image: registry.example/db:16.4
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: gpu-agent }
      spec:
        selector: { matchLabels: { app: gpu-agent } }
        template:
          metadata: { labels: { app: gpu-agent } }
          spec:
            hostIPC: true
            #        ^^^^ info: DaemonSet `gpu-agent` can access the shared memory of every node
            containers:
              - name: agent
                image: registry.example/gpu-agent:4.0.1
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        hostIPC: false
        containers:
          - name: app
            image: registry.example/app:1.4.2
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: db }
      spec:
        containers:
          - name: db
            image: registry.example/db:16.4
            volumeMounts: [{ name: shm, mountPath: /dev/shm }]
        volumes:
          - name: shm
            emptyDir: { medium: Memory, sizeLimit: 256Mi }
