summary: etcd does not enforce mutual TLS
severity: warning
default: opt-in
since: 0.1.0
docs: |
  etcd stores all cluster data, including Secrets, and mutual TLS is its only protection. Without `--client-cert-auth`,
  anyone who reaches port 2379 can read and write everything. Without the `--peer-` flags, anyone who reaches port 2380
  can join.

  The rule is opt-in, because an application's private etcd on localhost does not need TLS.
links:
  - https://etcd.io/docs/v3.6/op-guide/security/
help: set `--cert-file`, `--key-file`, `--trusted-ca-file`, `--client-cert-auth` and their `--peer-` forms
flags:
  - {case: server-cert, component: etcd, flag: cert-file, or: [auto-tls], unless-local: listen-client-urls,
     effect: serves clients without TLS}
  - {case: server-cert, component: etcd, flag: key-file, or: [auto-tls], unless-local: listen-client-urls,
     effect: has no key for its certificate}
  - {case: peer-cert, component: etcd, flag: peer-cert-file, or: [peer-auto-tls], unless-local: listen-peer-urls,
     effect: connects to peers without TLS}
  - {case: peer-cert, component: etcd, flag: peer-key-file, or: [peer-auto-tls], unless-local: listen-peer-urls,
     effect: has no peer key}
  - {case: client-auth, component: etcd, flag: client-cert-auth, require: true, unless-local: listen-client-urls,
     effect: does not require client certificates}
  - {case: peer-client-auth, component: etcd, flag: peer-client-cert-auth, require: true, unless-local: listen-peer-urls,
     effect: does not require peer certificates}
cases:
  server-cert: {}
  peer-cert: {}
  client-auth: {}
  peer-client-auth: {}
peers:
  trivy: [KCV-0042, KCV-0043, KCV-0045, KCV-0046]
  checkov: [CKV_K8S_116, CKV_K8S_117, CKV_K8S_119, CKV_K8S_121]
  kics:
    - '075ca296-6768-4322-aea2-ba5063b969a9'
    - '09bb9e96-8da3-4736-b89a-b36814acca60'
    - '9391103a-d8d7-4671-ac5d-606ba7ccb0ac'
    - b7d0181d-0a9b-4611-9d1c-1ad4f0b620ff
  kubescape: [C-0153, C-0154, C-0156, C-0157]
  nsa: ['5.1']
  cis: ['2.1', '2.2', '2.4', '2.5']

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: etcd, namespace: kube-system }
      spec:
        containers:
          - name: etcd
      #     ^^^^ `etcd` does not require client certificates: `--client-cert-auth` is not set
            image: registry.k8s.io/etcd:3.6.5-0
            command:
              - etcd
              - --cert-file=/pki/server.crt
              - --key-file=/pki/server.key
              - --peer-cert-file=/pki/peer.crt
              - --peer-key-file=/pki/peer.key
              - --peer-client-cert-auth=true
              - --data-dir=/var/lib/etcd
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: etcd, namespace: kube-system }
      spec:
        containers:
          - name: etcd
      #     ^^^^ `etcd` connects to peers without TLS: `--peer-cert-file` is not set
            image: quay.io/coreos/etcd:v3.6.5
            command: [etcd, --client-cert-auth, --cert-file=/pki/server.crt, --key-file=/pki/server.key]
            env:
              - name: ETCD_PEER_KEY_FILE
                value: /pki/peer.key
              - name: ETCD_PEER_CLIENT_CERT_AUTH
                value: "false"
      #                ^^^^^^^ `etcd` does not require peer certificates: `ETCD_PEER_CLIENT_CERT_AUTH` is `false`
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: etcd, namespace: kube-system }
      spec:
        containers:
          - name: etcd
            image: registry.k8s.io/etcd:3.6.5-0
            command: [etcd, --cert-file=/pki/server.crt, --key-file=/pki/server.key, --client-cert-auth=true]
            args: [--peer-cert-file=/pki/peer.crt, --peer-key-file=/pki/peer.key, --peer-client-cert-auth=true]
    - |
      # Only its own pod reaches it.
      apiVersion: v1
      kind: Pod
      metadata: { name: apisix }
      spec:
        containers:
          - name: etcd
            image: quay.io/coreos/etcd:v3.6.5
            command: [etcd, "--listen-client-urls=http://127.0.0.1:2379", "--listen-peer-urls=http://localhost:2380"]
    - |
      # An etcd client, not a server.
      apiVersion: v1
      kind: Pod
      metadata: { name: backup }
      spec:
        containers:
          - name: backup
            image: registry.k8s.io/etcd:3.6.5-0
            command: [etcdctl, snapshot, save, /backup/etcd.db]
