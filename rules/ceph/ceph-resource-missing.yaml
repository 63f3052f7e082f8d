summary: Ceph daemons have no resource requests
severity: warning
default: on
since: 0.1.0
docs: |
  Daemons without requests are killed first when their node runs out of memory. Without a priority class, any
  higher-priority pod can preempt them. OSDs also size their cache from their memory settings.

  Set resources for monitors, managers and OSDs. For OSDs, you can set them per device class or device set. A LimitRange
  supplies requests, and Rook's chart supplies both requests and priorities.

  - `too-little`: memory is below Rook's minimum of 1Gi for monitors, 512Mi for managers or 2Gi for OSDs.
  - `prepare-limit`: the job that prepares disks should have no memory limit.
  - `tight` (info): an OSD has less than 4Gi.
  - `other-daemon` (info): a metadata server or gateway has no requests.
links:
  - https://rook.io/docs/rook/latest/CRDs/Cluster/ceph-cluster-crd/#cluster-wide-resources-configuration-settings
  - https://docs.ceph.com/en/latest/start/hardware-recommendations/

target: object
kinds: [ceph.rook.io/*, helm.toolkit.fluxcd.io/HelmRelease, argoproj.io/Application]
help: |
  set resources for the daemons:
  spec:
    resources:
      mon: { requests: { cpu: 500m, memory: 1Gi }, limits: { memory: 2Gi } }
      mgr: { requests: { cpu: 500m, memory: 512Mi }, limits: { memory: 1Gi } }
      osd: { requests: { cpu: "1", memory: 4Gi }, limits: { memory: 5Gi } }
cases:
  resources: {}
  too-little: {}
  tight: { severity: info }
  prepare-limit: { help: "remove the memory limit" }
  priority:
    help: |
      set priority classes:
      spec:
        priorityClassNames: { mon: system-node-critical, osd: system-node-critical, mgr: system-cluster-critical }
  other-daemon: { severity: info }

examples:
  bad:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        resources:
      # ^^^^^^^^^ Ceph cluster `rook-ceph` has no resource requests for mgr, osd
          mon: { limits: { memory: 512Mi } }
          #                        ^^^^^ CephCluster `rook-ceph` gives mon `512Mi`, less than Rook's minimum of 1024Mi
          prepareosd: { limits: { memory: 400Mi } }
          #                               ^^^^^ CephCluster `rook-ceph` limits the memory of `prepareosd`, which might be killed
        priorityClassNames:
      # ^^^^^^^^^^^^^^^^^^ Ceph cluster `rook-ceph` has no priority class for mgr, osd
          mon: system-node-critical
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: storage, namespace: rook-ceph }
      spec:
        chart: { spec: { chart: rook-ceph-cluster } }
        values:
          cephClusterSpec:
            resources:
              osd: { limits: { memory: 3Gi } }
              #                        ^^^ info: HelmRelease `storage` gives osd `3Gi`, less than the recommended 4096Mi
          cephObjectStores:
            - name: s3
              spec:
                gateway: { instances: 2 }
              # ^^^^^^^ info: `gateway` of `s3` has no resource requests
  good:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        priorityClassNames: { mon: system-node-critical, osd: system-node-critical, mgr: system-cluster-critical }
        resources:
          mon: { requests: { cpu: 500m, memory: 1Gi }, limits: { memory: 2Gi } }
          mgr: { requests: { cpu: 500m, memory: 512Mi }, limits: { memory: 1Gi } }
          osd: { requests: { cpu: "1", memory: 4Gi }, limits: { memory: 5Gi } }
    - |
      # Resources per device class with one priority for all, and a namespace with default requests.
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        priorityClassNames: { all: system-node-critical }
        resources: { mon: { limits: { memory: 2Gi } }, mgr: { limits: { memory: 1Gi } }, osd-nvme: { limits: { memory: 5Gi } } }
      ---
      apiVersion: v1
      kind: LimitRange
      metadata: { name: defaults, namespace: second }
      spec: { limits: [{ type: Container, default: { memory: 4Gi } }] }
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: second, namespace: second }
      spec: { priorityClassNames: { all: system-node-critical } }
