summary: Secrets are not encrypted at rest
severity: warning
default: opt-in
since: 0.1.0
docs: |
  Without `--encryption-provider-config`, etcd stores Secrets unencrypted. Anyone with an etcd snapshot, a control-plane
  disk or a backup of either can read every password in the cluster.

  Enable encryption at rest, preferably with a key management service. Then rewrite the existing Secrets so that they
  are encrypted.
links:
  - https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/
help: set `--encryption-provider-config` to a file with an `EncryptionConfiguration`
flags:
  - {case: absent, component: kube-apiserver, flag: encryption-provider-config, or: [experimental-encryption-provider-config],
     effect: does not encrypt Secrets}
cases:
  absent: {}
peers:
  trivy: [KCV-0030]
  checkov: [CKV_K8S_104]
  kics: [cbd2db69-0b21-4c14-8a40-7710a50571a9]
  kubescape: [C-0141, C-0066]
  nsa: ['6.1']
  cis: ['1.2.27']

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
      #     ^^^^ `kube-apiserver` does not encrypt Secrets: `--encryption-provider-config` is not set
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command: [kube-apiserver, --secure-port=6443]
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: hosted-control-plane }
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            containers:
              - name: api
      #         ^^^^ `kube-apiserver` does not encrypt Secrets: `--encryption-provider-config` is not set
                image: registry.k8s.io/hyperkube:v1.18.20
                command:
                  - /bin/sh
                  - -c
                  - |
                    hyperkube apiserver \
                      --etcd-servers=https://etcd:2379
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command: [kube-apiserver, --encryption-provider-config=/etc/kubernetes/encryption.yaml]
    - |
      # The variable might add the flag.
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command: [sh, -c, exec kube-apiserver --secure-port=6443 $EXTRA_ARGS]
