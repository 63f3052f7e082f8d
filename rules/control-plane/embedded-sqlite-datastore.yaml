summary: k3s server stores the cluster in SQLite
severity: warning
default: on
since: 0.1.0
docs: |
  Without `cluster-init` or `datastore-endpoint`, the first k3s server stores the cluster in a local SQLite file. No
  second server can join, there are no etcd snapshots, and a disk failure loses the cluster. To change this later, you
  must rebuild or stop the server to convert it.

  For an intentionally standalone edge device, suppress the finding.
links:
  - https://docs.k3s.io/datastore
help: |
  start with embedded etcd:
  cluster-init: true

examples:
  bad:
    - |
      # /etc/rancher/k3s/config.yaml
      write-kubeconfig-mode: "0644"
      #^^^^^^^^^^^^^^^^^^^^ k3s stores the cluster in a local SQLite file because `cluster-init` is not set
      disable: [traefik]
      tls-san: [k3s.example.com]
    - |
      datastore-endpoint: sqlite:///var/lib/k3s/state.db
      #                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ k3s stores the cluster in a local SQLite file because `cluster-init` is not set
  good:
    - |
      cluster-init: true
      write-kubeconfig-mode: "0600"
      disable: [traefik]
    - |
      # RKE2 always has etcd.
      write-kubeconfig-mode: "0600"
      tls-san: [rke2.example.com]
      disable: [rke2-ingress-nginx]
    - |
      # An agent has no datastore.
      server: https://k3s.example.com:6443
      token: ${TOKEN}
      node-taint: ["gpu=true:NoSchedule"]
