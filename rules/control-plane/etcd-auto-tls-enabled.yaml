summary: etcd uses self-signed certificates
severity: warning
default: on
since: 0.1.0
docs: |
  With `--auto-tls` or `--peer-auto-tls`, etcd generates a certificate at startup that peers cannot verify. An attacker
  between two members, or between etcd and the API server, can read and change all data, including Secrets.

  Use certificates from a dedicated certificate authority, as kubeadm does.
links:
  - https://etcd.io/docs/v3.6/op-guide/security/

target: component
when: { self: { properties: { program: { const: etcd } } } }
message: "`{name}` uses a self-signed certificate: `{key}` is `{value}`"
help: replace the flag with `--cert-file`, `--key-file` and `--trusted-ca-file`, or their `--peer-` forms
cases:
  client:
    assert: { properties: { settings: { properties: { auto-tls: { not: { enum: [true, 1, t, T] } } } } } }
  peer:
    assert: { properties: { settings: { properties: { peer-auto-tls: { not: { enum: [true, 1, t, T] } } } } } }
peers:
  trivy: [KCV-0044, KCV-0047]
  checkov: [CKV_K8S_118]
  kics: ['98ce8b81-7707-4734-aa39-627c6db3d84b', ae8827e2-4af9-4baa-9998-87539ae0d6f0]
  kubescape: [C-0155, C-0158]
  cis: ['2.3', '2.6']

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: etcd, namespace: kube-system }
      spec:
        containers:
          - name: etcd
            image: registry.k8s.io/etcd:3.6.5-0
            command:
              - etcd
              - --auto-tls
      #         ^^^^^^^^^^ `etcd` uses a self-signed certificate: `--auto-tls` is `true`
              - --peer-auto-tls=1
      #         ^^^^^^^^^^^^^^^^^ `etcd` uses a self-signed certificate: `--peer-auto-tls` is `1`
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: etcd }
      spec:
        serviceName: etcd
        selector: { matchLabels: { app: etcd } }
        template:
          metadata: { labels: { app: etcd } }
          spec:
            containers:
              - name: etcd
                image: quay.io/coreos/etcd:v3.6.5
                command: [/usr/local/bin/etcd]
                env:
                  - name: ETCD_PEER_AUTO_TLS
                    value: "true"
      #                    ^^^^^^ `etcd` uses a self-signed certificate: `ETCD_PEER_AUTO_TLS` is `true`
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: etcd, namespace: kube-system }
      spec:
        containers:
          - name: etcd
            image: registry.k8s.io/etcd:3.6.5-0
            command: [etcd, --cert-file=/pki/server.crt, --key-file=/pki/server.key, --auto-tls=false]
    - |
      # A flag takes precedence over its variable.
      apiVersion: v1
      kind: Pod
      metadata: { name: etcd }
      spec:
        containers:
          - name: etcd
            image: quay.io/coreos/etcd:v3.6.5
            command: [etcd, --auto-tls=false]
            env: [{ name: ETCD_AUTO_TLS, value: "true" }]
