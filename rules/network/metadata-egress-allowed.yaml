summary: NetworkPolicy allows access to cloud metadata
severity: info
default: opt-in
since: 0.1.0
concern: function
docs: |
  Cloud machines get their credentials from the metadata service at `169.254.169.254`. An egress rule for the whole
  internet includes this address, so pods can obtain the node's cloud permissions. Exclude it with `except`.
links:
  - https://kubernetes.io/docs/tasks/administer-cluster/securing-a-cluster/#restricting-cloud-metadata-api-access
peers:
  kubescape: [C-0052]
target: object
kinds: [networking.k8s.io/NetworkPolicy]
help: |
  exclude the metadata address:
  spec:
    egress:
      - to:
          - ipBlock:
              cidr: 0.0.0.0/0
              except: [169.254.169.254/32]
examples:
  bad:
    - |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web}
      spec:
        podSelector: {}
        egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0, except: [10.0.0.0/8]}}]}]
        #                               ^^^^^^^^^ NetworkPolicy `web` allows egress to the metadata address `169.254.169.254`
    - |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web}
      spec:
        podSelector: {}
        policyTypes: [Egress]
        egress:
          - to: [{ipBlock: {cidr: "fd00::/8"}}, {ipBlock: {cidr: 198.51.100.0/24}}]
          #                       ^^^^^^^^^^ NetworkPolicy `web` allows egress to the metadata address `fd00:ec2::254`
            ports: [{port: 1, endPort: 1024}]
  good:
    - |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web}
      spec: {podSelector: {}, egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0, except: [169.254.0.0/16]}}, {ipBlock: {cidr: 10.0.0.0/8}}]}]}
    - |
      # Another port, and an ingress rule.
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web}
      spec: {podSelector: {}, egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0}}], ports: [{port: 443}]}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: incoming}
      spec: {podSelector: {}, policyTypes: [Ingress], ingress: [{from: [{ipBlock: {cidr: 0.0.0.0/0}}]}]}
