summary: Two objects use the same port or address
severity: error
default: on
since: 0.1.0
concern: function
class: conflict
docs: |
  Node ports, cluster IPs, load balancer addresses and host ports are shared across namespaces.

  - The API server rejects a Service whose node port or cluster IP is taken.
  - A load balancer serves only one Service per address and port.
  - A pod stays `Pending` if its `hostPort` is taken. This is reported if both workloads target the same nodes and one
    runs on every node.

  Services in different files of one directory might be alternatives, so they are a warning.
links:
  - https://kubernetes.io/docs/concepts/services-networking/service/#avoid-nodeport-collisions
  - https://metallb.universe.tf/usage/#ip-address-sharing
help: use another port or address, or omit it to have one assigned
cases:
  node-port: {}
  cluster-ip: {}
  load-balancer-ip: {}
  host-port: {severity: warning}
examples:
  bad:
    - |
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop}
      spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, nodePort: 30080}]}
      #                                                                         ----- first used here
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: admin, namespace: ops}
      spec: {type: NodePort, selector: {app: admin}, ports: [{port: 81, protocol: TCP, nodePort: 30080}]}
      #                                                                                          ^^^^^ node port `30080` is already used by Service `web`
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: mail, namespace: mail}
      spec: {type: LoadBalancer, loadBalancerIP: 192.0.2.10, selector: {app: mail}, ports: [{port: 25}, {port: 465}]}
      #                                          ---------- first used here
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: relay, namespace: mail, annotations: {metallb.io/loadBalancerIPs: "192.0.2.11,192.0.2.10"}}
      #                                                                                  ^^^^^^^^^^^^^^^^^^^^^^^ port `465` of `192.0.2.10` is already used by Service `mail`
      spec: {type: LoadBalancer, selector: {app: relay}, ports: [{port: 465}]}
    - |
      apiVersion: v1
      kind: Service
      metadata: {name: dns, namespace: kube-system}
      spec: {clusterIP: 10.96.0.10, selector: {app: dns}, ports: [{port: 53}]}
      #                 ---------- first used here
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: dns-old, namespace: kube-system}
      spec: {clusterIP: 10.96.0.10, selector: {app: dns-old}, ports: [{port: 53}]}
      #                 ^^^^^^^^^^ address `10.96.0.10` is already used by Service `dns`
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: exporter}
      spec:
        selector: {matchLabels: {app: exporter}}
        template:
          metadata: {labels: {app: exporter}}
          spec: {hostNetwork: true, containers: [{name: exporter, image: "ghcr.io/example/exporter:1.0.0", ports: [{containerPort: 9100}]}]}
          #                                                                                                                        ---- first used here
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: gateway}
      spec:
        selector: {matchLabels: {app: gateway}}
        template:
          metadata: {labels: {app: gateway}}
          spec: {containers: [{name: gateway, image: "ghcr.io/example/gateway:1.0.0", ports: [{containerPort: 80, hostPort: 9100}]}]}
          #                                                                                                                 ^^^^ warning: host port `9100` is already used by DaemonSet `exporter`
  good:
    - |
      # Another protocol, another port of one address, no address.
      apiVersion: v1
      kind: Service
      metadata: {name: dns-tcp}
      spec: {type: LoadBalancer, loadBalancerIP: 192.0.2.10, selector: {app: dns}, ports: [{port: 53, nodePort: 30053}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: dns-udp}
      spec: {type: LoadBalancer, loadBalancerIP: 192.0.2.10, selector: {app: dns}, ports: [{port: 53, protocol: UDP, nodePort: 30053}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: mail}
      spec: {type: LoadBalancer, loadBalancerIP: 192.0.2.10, selector: {app: mail}, ports: [{port: 25}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: one}
      spec: {clusterIP: None, selector: {app: one}, ports: [{port: 80}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: two}
      spec: {clusterIP: None, selector: {app: two}, ports: [{port: 80}]}
    - |
      # For other nodes; two Deployments, which the scheduler keeps apart.
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: linux}
      spec:
        selector: {matchLabels: {app: linux}}
        template:
          metadata: {labels: {app: linux}}
          spec: {nodeSelector: {kubernetes.io/os: linux}, containers: [{name: agent, image: "ghcr.io/example/agent:1.0.0", ports: [{containerPort: 80, hostPort: 80}]}]}
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: windows}
      spec:
        selector: {matchLabels: {app: windows}}
        template:
          metadata: {labels: {app: windows}}
          spec: {nodeSelector: {kubernetes.io/os: windows}, containers: [{name: agent, image: "ghcr.io/example/agent:1.0.0", ports: [{containerPort: 80, hostPort: 80}]}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: one}
      spec: {containers: [{name: one, image: "ghcr.io/example/one:1.0.0", ports: [{containerPort: 8080, hostPort: 8080}]}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: two}
      spec: {containers: [{name: two, image: "ghcr.io/example/two:1.0.0", ports: [{containerPort: 8080, hostPort: 8080}]}]}
