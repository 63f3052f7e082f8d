summary: Graceful node shutdown is disabled or invalid
severity: info
default: opt-in
since: 0.1.0
docs: |
  With `shutdownGracePeriod`, the kubelet delays a shutdown until its pods have terminated, critical pods last. Without
  it, a reboot kills databases during writes, and their pods appear to be running for minutes. The default is 0 (off).
  kops and Talos enable it.

  The kubelet does not start if the period for critical pods exceeds the total. It also rejects combining these fields
  with priority-based periods.
links:
  - https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/
help: |
  give pods time to terminate:
  shutdownGracePeriod: 90s
  shutdownGracePeriodCriticalPods: 30s
cases:
  missing: {}
  inconsistent: {}
  both: {}

examples:
  bad:
    - |
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      shutdownGracePeriod: 30s
      shutdownGracePeriodCriticalPods: 60s
      #                                ^^^ `kubelet` cannot start: critical pods get 60 s of a 30 s shutdown period
    - |
      apiVersion: kubelet.config.k8s.io/v1beta1
      #^^^^^^^^^ `kubelet` has no shutdown grace period, so a reboot kills its pods
      kind: KubeletConfiguration
      maxPods: 200
  good:
    - |
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      shutdownGracePeriod: 90s
      shutdownGracePeriodCriticalPods: 30s
    - |
      # kops enables it by default.
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: { name: prod.example.com }
      spec: { kubelet: { maxPods: 200 } }
