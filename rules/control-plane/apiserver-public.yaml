summary: API server, SSH or NodePorts are exposed to the internet
severity: warning
default: on
since: 0.1.0
docs: |
  Scanners find an endpoint that is open to `0.0.0.0/0` within minutes. Anyone can then exploit a vulnerability in the
  API server or sshd, or use a leaked token. Most clusters need access only from an office, a VPN and CI.

  Without an address list, providers allow all addresses. This has severity `info`, because a separate firewall might
  restrict access.
links:
  - https://kops.sigs.k8s.io/cluster_spec/#api
  - https://eksctl.io/usage/vpc-cluster-access/
target: object
message: "`{key}` of `{object}` allows all addresses"
help: allow only office, VPN and CI addresses, or use a private endpoint
cases:
  kops-api:
    kinds: [kops.k8s.io/Cluster]
    message: cluster `{object}` exposes its API server to `{value}`
    assert:
      properties:
        spec:
          properties:
            kubernetesApiAccess: { items: { not: { enum: &everybody ["0.0.0.0/0", "::/0"] } } }
            api: { properties: { access: { items: { not: { enum: *everybody } } } } }
  kops-ssh:
    kinds: [kops.k8s.io/Cluster]
    message: cluster `{object}` exposes SSH on its nodes to `{value}`
    assert:
      properties:
        spec:
          properties:
            sshAccess: { items: { not: { enum: *everybody } } }
  kops-node-port:
    kinds: [kops.k8s.io/Cluster]
    message: cluster `{object}` exposes every NodePort to `{value}`
    assert:
      properties:
        spec:
          properties:
            nodePortAccess: { items: { not: { enum: *everybody } } }
  eksctl:
    kinds: [eksctl.io/ClusterConfig]
    message: cluster `{object}` exposes its API server to `{value}`
    assert:
      properties:
        vpc: { properties: { publicAccessCIDRs: { items: { not: { enum: *everybody } } } } }
  eksctl-default:
    severity: info
    kinds: [eksctl.io/ClusterConfig]
    message: cluster `{object}` has a public API endpoint without an address allowlist
    when:
      self:
        required: [vpc]
        properties:
          vpc:
            required: [clusterEndpoints]
            properties: { clusterEndpoints: { required: [publicAccess], properties: { publicAccess: { const: true } } } }
    assert: { properties: { vpc: { required: [publicAccessCIDRs] } } }
  capa:
    kinds: [controlplane.cluster.x-k8s.io/AWSManagedControlPlane]
    message: cluster `{object}` exposes its API server to `{value}`
    assert:
      properties:
        spec: { properties: { endpointAccess: { properties: { publicCIDRs: { items: { not: { enum: *everybody } } } } } } }
  gke:
    severity: info
    kinds: [container.cnrm.cloud.google.com/ContainerCluster]
    message: cluster `{object}` has no address allowlist for its API server
    when:
      self:
        properties:
          spec:
            properties:
              privateClusterConfig: { not: { required: [enablePrivateEndpoint], properties: { enablePrivateEndpoint: { const: true } } } }
    assert: { properties: { spec: { required: [masterAuthorizedNetworksConfig] } } }

examples:
  bad:
    - |
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: { name: prod.example.com }
      spec:
        kubernetesApiAccess:
          - 0.0.0.0/0
      #     ^^^^^^^^^ cluster `prod.example.com` exposes its API server to `0.0.0.0/0`
          - 203.0.113.0/24
        sshAccess: ["::/0"]
      #             ^^^^^^ cluster `prod.example.com` exposes SSH on its nodes to `::/0`
        nodePortAccess: [0.0.0.0/0]
      #                  ^^^^^^^^^ cluster `prod.example.com` exposes every NodePort to `0.0.0.0/0`
    - |
      apiVersion: eksctl.io/v1alpha5
      kind: ClusterConfig
      metadata: { name: prod, region: eu-central-1 }
      vpc:
      #^^ info: cluster `prod` has a public API endpoint without an address allowlist
        clusterEndpoints: { publicAccess: true, privateAccess: true }
  good:
    - |
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: { name: prod.example.com }
      spec: { kubernetesApiAccess: [203.0.113.0/24], sshAccess: [203.0.113.10/32] }
    - |
      apiVersion: eksctl.io/v1alpha5
      kind: ClusterConfig
      metadata: { name: prod, region: eu-central-1 }
      vpc: { clusterEndpoints: { publicAccess: true }, publicAccessCIDRs: [203.0.113.0/24] }
