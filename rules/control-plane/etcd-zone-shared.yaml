summary: Most etcd members are in one zone
severity: warning
default: on
since: 0.1.0
docs: |
  If a majority of members is in one zone, a zone outage breaks the quorum. All API servers then stop, including those
  in healthy zones. Give each member an instance group in a different zone.

  The rule checks kops, which pins each member's volume to a zone. If the cluster has subnets in only one zone, the
  severity is `info`.
links:
  - https://kops.sigs.k8s.io/operations/high_availability/
needs: [etcdClusters]
help: give each member's instance group a subnet in a different zone

examples:
  bad:
    - |
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: { name: prod.example.com }
      spec:
        subnets: [{ name: a, zone: eu-central-1a }, { name: b, zone: eu-central-1b }]
        etcdClusters:
          - name: main
            etcdMembers:
      #     ^^^^^^^^^^^ Cluster `prod.example.com` has 2 of 3 etcd members in zone `eu-central-1a`
              - { name: "1", instanceGroup: cp-1 }
              - { name: "2", instanceGroup: cp-2 }
              - { name: "3", instanceGroup: cp-3 }
      ---
      apiVersion: kops.k8s.io/v1alpha2
      kind: InstanceGroup
      metadata: { name: cp-1, labels: { kops.k8s.io/cluster: prod.example.com } }
      spec: { role: ControlPlane, subnets: [a] }
      ---
      apiVersion: kops.k8s.io/v1alpha2
      kind: InstanceGroup
      metadata: { name: cp-2, labels: { kops.k8s.io/cluster: prod.example.com } }
      spec: { role: ControlPlane, subnets: [a] }
      ---
      apiVersion: kops.k8s.io/v1alpha2
      kind: InstanceGroup
      metadata: { name: cp-3, labels: { kops.k8s.io/cluster: prod.example.com } }
      spec: { role: ControlPlane, subnets: [b] }
    - |
      # A region with one zone.
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: { name: prod.example.com }
      spec:
        subnets: [{ name: fsn, zone: fsn1 }]
        etcdClusters:
          - name: main
            etcdMembers:
      #     ^^^^^^^^^^^ info: Cluster `prod.example.com` has 3 of 3 etcd members in zone `fsn1`
              - { name: "1", instanceGroup: cp }
              - { name: "2", instanceGroup: cp }
              - { name: "3", instanceGroup: cp }
      ---
      apiVersion: kops.k8s.io/v1alpha2
      kind: InstanceGroup
      metadata: { name: cp }
      spec: { role: ControlPlane, minSize: 3, subnets: [fsn] }
  good:
    - |
      # For regional groups, the cloud provider picks the zone.
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: { name: prod.example.com }
      spec:
        subnets: [{ name: west, region: us-west1 }]
        etcdClusters: [{ name: main, etcdMembers: [{ name: a, instanceGroup: cp }, { name: b, instanceGroup: cp }, { name: c, instanceGroup: cp }] }]
      ---
      apiVersion: kops.k8s.io/v1alpha2
      kind: InstanceGroup
      metadata: { name: cp }
      spec: { role: ControlPlane, subnets: [west], zones: [us-west1-a, us-west1-b, us-west1-c] }
    - |
      # The groups are not in the set.
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: { name: prod.example.com }
      spec:
        subnets: [{ name: a, zone: eu-central-1a }]
        etcdClusters: [{ name: main, etcdMembers: [{ name: a, instanceGroup: x }, { name: b, instanceGroup: y }, { name: c, instanceGroup: z }] }]
