summary: Sandboxed runtime is bypassed or has no node selector
severity: warning
default: on
since: 0.1.0
docs: |
  A RuntimeClass only names a handler. Without `scheduling.nodeSelector`, its pods can be scheduled on nodes without
  gVisor or Kata, where they fail to start. A pod that uses the host network, a host path or privileged mode either
  bypasses the sandbox or does not start.

  The selector is not required if GKE or a DaemonSet in the file set installs the runtime.
links:
  - https://kubernetes.io/docs/concepts/containers/runtime-class/
needs: [node.k8s.io/RuntimeClass]
help: |
  select the nodes that have the runtime:
  scheduling:
    nodeSelector: { runtime: gvisor }
cases:
  scheduling: {}
  defeated: { help: "remove the field, or run the pod without the sandbox" }

examples:
  bad:
    - |
      apiVersion: node.k8s.io/v1
      kind: RuntimeClass
      metadata:
        name: gvisor
      # ^^^^ RuntimeClass `gvisor` does not select the nodes that have its runtime
      handler: runsc
    - |
      apiVersion: node.k8s.io/v1
      kind: RuntimeClass
      metadata:
        name: kata
      #       ---- sandbox defined here
      handler: kata-qemu
      scheduling: { nodeSelector: { runtime: kata } }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: untrusted }
      spec:
        runtimeClassName: kata
        hostNetwork: true
      #              ^^^^ Pod `untrusted` bypasses its sandbox with `hostNetwork`
        containers: [{ name: job, image: "registry.example/job:1.0.0" }]
  good:
    - |
      apiVersion: node.k8s.io/v1
      kind: RuntimeClass
      metadata: { name: gvisor }
      handler: runsc
      scheduling: { nodeSelector: { runtime: gvisor } }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: untrusted }
      spec:
        runtimeClassName: gvisor
        containers: [{ name: job, image: "registry.example/job:1.0.0" }]
    - |
      # No sandbox.
      apiVersion: node.k8s.io/v1
      kind: RuntimeClass
      metadata: { name: nvidia }
      handler: nvidia
