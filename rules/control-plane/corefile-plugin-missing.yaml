summary: Corefile has a missing, removed or looping plugin
severity: warning
default: on
since: 0.1.0
docs: |
  The cluster's Corefile needs these plugins:

  - `ready` and `health` answer the Deployment's probes.
  - `errors` logs why lookups fail.
  - `cache` avoids sending every lookup upstream.
  - `loop` detects a resolver that points back at the cluster.
  - `reload` applies changes without a restart.

  A `forward` to the cluster's own DNS loops until memory runs out. A removed plugin stops CoreDNS from starting.

  Only the server block for the cluster is checked. If it imports another file, missing plugins are not reported.
links:
  - https://kubernetes.io/docs/tasks/administer-cluster/dns-custom-nameservers/
  - https://coredns.io/plugins/
needs: [Corefile]
help: compare with kubeadm's default Corefile and add the missing plugins
cases:
  missing: {}
  removed: {}
  loop: {}
  kubernetes: {}

examples:
  bad:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: coredns, namespace: kube-system }
      data:
        Corefile: |
          .:53 {
          #^^^ CoreDNS runs without `errors`, `health`, `ready`, `cache`, `loop`, `reload`
              kubernetes cluster.local in-addr.arpa ip6.arpa
              forward . 10.96.0.10
              #^^^^^^ CoreDNS forwards queries to itself at `10.96.0.10`
          }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: kube-dns, namespace: kube-system }
      spec: { clusterIP: 10.96.0.10, ports: [{ port: 53, protocol: UDP }] }
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: coredns, namespace: kube-system }
      data:
        Corefile: |
          .:53 {
          #^^^ CoreDNS cannot resolve Services without the `kubernetes` plugin
              errors
              proxy . /etc/resolv.conf
              #^^^^ CoreDNS cannot start with the removed plugin `proxy`
          }
  good:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: coredns, namespace: kube-system }
      data:
        Corefile: |
          .:53 {
              errors
              health {
                  lameduck 5s
              }
              ready
              kubernetes cluster.local in-addr.arpa ip6.arpa
              forward . /etc/resolv.conf
              cache 30
              loop
              reload
          }
          # A separate zone.
          corp.example:53 {
              forward . 10.1.1.1
          }
    - |
      # The imported file is unknown.
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: coredns, namespace: kube-system }
      data:
        Corefile: |
          .:53 {
              import /etc/coredns/custom/*.override
              kubernetes cluster.local
          }
    - |
      # Not the cluster DNS.
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: coredns, namespace: public-dns }
      data: { Corefile: ".:53 { file /zones/example.com }" }
