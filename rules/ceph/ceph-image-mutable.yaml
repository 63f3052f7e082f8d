summary: Ceph image version is not pinned
severity: warning
default: on
since: 0.1.0
docs: |
  A tag such as `v20` or `v20.2` moves to newer releases. Nodes that pull at different times run different versions, and
  a daemon restart becomes an unplanned upgrade.

  Pin the full version or a digest. An image that comes from the chart's defaults is not reported.

  Case `unsupported` reports `allowUnsupported`, which permits Ceph versions that Rook was not tested with.
links:
  - https://rook.io/docs/rook/latest/Upgrade/ceph-upgrade/#ceph-images
  - https://rook.io/docs/rook/latest/CRDs/Cluster/ceph-cluster-crd/#ceph-container-images

target: object
kinds: [ceph.rook.io/CephCluster, helm.toolkit.fluxcd.io/HelmRelease, argoproj.io/Application]

help: |
  pin the full version:
  cephVersion:
    image: quay.io/ceph/ceph:v20.2.4
cases:
  moving-tag: {}
  unsupported: { help: "remove `allowUnsupported`" }

examples:
  bad:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        cephVersion:
          image: quay.io/ceph/ceph:v20
          #      ^^^^^^^^^^^^^^^^^^^^^ image `quay.io/ceph/ceph:v20` is not pinned, so a restart can upgrade Ceph
          allowUnsupported: true
          #                 ^^^^ Ceph cluster `rook-ceph` allows Ceph versions that Rook does not support
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: storage, namespace: rook-ceph }
      spec:
        chart: { spec: { chart: rook-ceph-cluster } }
        values:
          cephClusterSpec:
            cephVersion: { image: quay.io/ceph/ceph }
            #                     ^^^^^^^^^^^^^^^^^ image `quay.io/ceph/ceph` is not pinned, so a restart can upgrade Ceph
  good:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        cephVersion: { image: 'quay.io/ceph/ceph:v20.2.4', allowUnsupported: false }
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: second, namespace: second }
      spec: { cephVersion: { image: 'quay.io/ceph/ceph:v20.2.4-20260101' } }
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: storage, namespace: rook-ceph }
      spec:
        chart: { spec: { chart: rook-ceph-cluster } }
        values:
          cephClusterSpec: { mon: { count: 3 } }
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        cephVersion: { image: 'quay.io/ceph/ceph:v20@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef' }
