summary: Audit log retention is too short
severity: info
default: opt-in
since: 0.1.0
docs: |
  Incidents are often investigated weeks later. The API server rotates the audit log by size. It deletes files older
  than `--audit-log-maxage` days and keeps at most `--audit-log-maxbackup` files. With low values, one busy hour
  overwrites the previous day. Zero keeps everything.

  If you ship the log off the node immediately, lower the rule's three parameters. Case `no-log` reports an API server
  without audit settings, unless `apiserver-audit-disabled` already does.
links:
  - https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/
params:
  max-age: 30
  max-backup: 10
  max-size: 100
help: set `--audit-log-maxage=30`, `--audit-log-maxbackup=10` and `--audit-log-maxsize=100`
cases:
  max-age: {}
  max-backup: {}
  max-size: {}
  no-log: { help: "set `--audit-log-path`, `--audit-policy-file` and the retention flags" }
peers:
  trivy: [KCV-0020, KCV-0021, KCV-0022]
  checkov: [CKV_K8S_92, CKV_K8S_93, CKV_K8S_94]
  kics: [da9f3aa8-fbfb-472f-b5a1-576127944218, '768aab52-2504-4a2f-a3e3-329d5a679848', '35c0a471-f7c8-4993-aa2c-503a3c712a66']
  kubescape: [C-0131, C-0132, C-0133]
  nsa: ['8.2']
  cis: ['1.2.17', '1.2.18', '1.2.19']

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command:
              - kube-apiserver
              - --audit-log-path=/var/log/audit.log
              - --audit-log-maxage=7
      #         ^^^^^^^^^^^^^^^^^^^^ `kube-apiserver` keeps audit logs for too few days: `--audit-log-maxage` is `7`
              - --audit-log-maxbackup=10
              - --audit-log-maxsize=100
    - |
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: { name: prod.example.com }
      spec:
        kubeAPIServer:
          auditLogPath: /var/log/audit.log
          auditLogMaxBackups: 1
      #                       ^ `kube-apiserver` keeps too few old audit logs: `auditLogMaxBackups` is `1`
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
      #     ^^^^ `kube-apiserver` keeps no audit logs
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command: [kube-apiserver, --secure-port=6443]
  good:
    - |
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: { name: prod.example.com }
      spec: { kubeAPIServer: { auditLogPath: /var/log/audit.log, auditLogMaxAge: 90 } }
    - text: |
        apiVersion: v1
        kind: Pod
        metadata: { name: kube-apiserver, namespace: kube-system }
        spec:
          containers:
            - name: kube-apiserver
              image: registry.k8s.io/kube-apiserver:v1.34.2
              command: [kube-apiserver, --audit-log-maxage=7, --audit-log-maxbackup=0, --audit-log-maxsize=50]
      params: { max-age: 7, max-backup: 2, max-size: 50 }
