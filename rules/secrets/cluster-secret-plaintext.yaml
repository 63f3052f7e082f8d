summary: Cluster root credentials are stored in plain text
severity: error
default: on
since: 0.1.0
concern: disclosure
docs: |
  Talos, k3s, RKE2 and kubeadm configurations and kubeconfigs can contain keys or tokens that give full control of the
  cluster. Certificate authority keys cannot be revoked, so a leak can force you to rebuild it.

  Encrypt the file with SOPS, or inject the values when you provision the node. If the file was ever pushed, treat the
  keys as compromised.
links:
  - https://www.talos.dev/latest/talos-guides/configuration/editing-machine-configuration/
  - https://docs.k3s.io/cli/token
  - https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-token/

target: document
help: encrypt the file (`sops encrypt --in-place`), and rotate keys that were pushed
cases:
  talos: {}
  kubeconfig: {}
  kubeadm: {}
  k3s: {}

examples:
  bad:
    - |
      version: v1alpha1
      machine:
        type: controlplane
        token: 2hmg0v.ghr0ap0hzvlkhl5q
        ca:
          crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJQakNC
          key: LS0tLS1CRUdJTiBFRDI1NTE5IFBSSVZBVEUgS0VZLS0tLS0K
          #    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ Talos' `machine.ca.key` and 2 more are stored in plain text
      cluster:
        secret: M0yEn8cqXt2cqVpY1nD9k3Zb7w==
    - |
      apiVersion: v1
      kind: Config
      clusters: [{ name: prod, cluster: { server: 'https://prod.example:6443' } }]
      users:
        - name: admin
          user:
            client-key-data: LS0tLS1CRUdJTiBSU0EgUFJJVkFURSBLRVktLS0tLQo=
            #                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ the kubeconfig's `client-key-data` is stored in plain text
    - |
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: InitConfiguration
      bootstrapTokens:
        - token: x7f3k9.q2w8e4r6t1y5u0i3
        #        ^^^^^^^^^^^^^^^^^^^^^^^ kubeadm's `bootstrapTokens.token` is stored in plain text
    - |
      cluster-init: true
      tls-san: [k3s.example]
      token: a-word-for-all-servers
      #      ^^^^^^^^^^^^^^^^^^^^^^ the server's `token` is stored in plain text
  good:
    - |
      # Encrypted by SOPS.
      version: v1alpha1
      machine:
        token: ENC[AES256_GCM,data:AbC,iv:x,tag:y,type:str]
        ca: { crt: LS0tLS1CRUdJTiBD, key: 'ENC[AES256_GCM,data:AbC,iv:x,tag:y,type:str]' }
      sops: { version: 3.10.2 }
    - |
      # Fetched when the file is rendered.
      version: v1alpha1
      machine:
        token: vault://infra/talos/MACHINE_TOKEN
        ca: { crt: 'vault://infra/talos/MACHINE_CA_CRT', key: 'vault://infra/talos/MACHINE_CA_KEY' }
    - |
      # A patch without a key, a placeholder, and the redacted output of `kubectl config view`.
      machine: { install: { disk: /dev/sda } }
      ---
      version: v1alpha1
      machine: { token: '${TOKEN}' }
      cluster: { token: '' }
      ---
      apiVersion: v1
      kind: Config
      users: [{ name: admin, user: { client-key-data: DATA+OMITTED, token: REDACTED } }, { name: sso, user: { exec: { command: kubelogin } } }]
      ---
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      kubernetesVersion: v1.34.2
      ---
      token: something-else
      server: https://ci.example
