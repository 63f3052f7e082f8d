summary: Kubelet eviction thresholds are incomplete or invalid
severity: warning
default: on
since: 0.1.0
docs: |
  The kubelet evicts pods before a node runs out of memory or disk. Setting `evictionHard` replaces all four default
  thresholds. If you set only `memory.available`, a full disk no longer triggers eviction. List all four, or set
  `mergeDefaultEvictionSettings: true` (Kubernetes 1.32).

  The kubelet does not start if a soft threshold has no grace period. Images are cleaned up in time only if
  `imageGCHighThresholdPercent` is below the disk usage that triggers eviction.
links:
  - https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/
help: |
  list all four thresholds, or merge yours with the defaults:
  mergeDefaultEvictionSettings: true
cases:
  partial: {}
  disabled: { help: give the signal a threshold such as `10%` }
  images: { help: lower `imageGCHighThresholdPercent` below the threshold of `imagefs.available` }
  grace-period: { help: add the signal to `evictionSoftGracePeriod` }

examples:
  bad:
    - |
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      evictionHard:
      #^^^^^^^^^^^ `evictionHard` omits `nodefs.available`, `nodefs.inodesFree`, `imagefs.available`
        memory.available: 500Mi
    - |
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      imageGCHighThresholdPercent: 95
      #                            ^^ `kubelet` evicts pods at 85% disk usage, before it deletes images at 95%
      evictionHard:
        memory.available: 0%
      #                   ^^ threshold `0%` disables eviction for `memory.available`
        nodefs.available: 10%
        nodefs.inodesFree: 5%
        imagefs.available: 15%
      evictionSoft:
        memory.available: 1Gi
      #                   ^^^ `kubelet` cannot start: soft threshold `memory.available` has no grace period
    - |
      kubelet-arg:
        - eviction-hard=memory.available<100Mi
      #   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `eviction-hard` omits `nodefs.available`, `nodefs.inodesFree`, `imagefs.available`
  good:
    - |
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      mergeDefaultEvictionSettings: true
      evictionHard: { memory.available: 500Mi }
    - |
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: { name: prod.example.com }
      spec:
        kubelet:
          evictionHard: memory.available<100Mi,nodefs.available<10%,nodefs.inodesFree<5%,imagefs.available<10%
    - |
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      evictionSoft: { memory.available: 1Gi }
      evictionSoftGracePeriod: { memory.available: 1m }
