summary: Pod uses the host network
severity: warning
default: on
since: 0.1.0
docs: |
  With `hostNetwork`, a pod bypasses NetworkPolicies and can reach node-local services such as the kubelet and cloud
  metadata. Its ports conflict with others on the node. It also cannot resolve Services unless you set
  `dnsPolicy: ClusterFirstWithHostNet`.

  Expose the pod with a Service, or a single port with `hostPort`. DaemonSets and known network plugins and load
  balancers often need the host network and have severity `info`.
links:
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
  - https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/#pod-s-dns-policy
peers:
  kube-linter: [host-network]
  polaris: [hostNetworkSet]
  kubesec: [HostNetwork]
  trivy: [KSV-0009]
  checkov: [CKV_K8S_19]
  kics: [6b6bdfb3-c3ae-44cb-88e4-7405c1ba2c8a]
  kubescape: [C-0041]
  datree: [CONTAINERS_INCORRECT_HOSTNETWORK_VALUE_TRUE]
  monokle: [PSS102, OPA-KSV009]
  pss: [baseline/host-namespaces]
  nsa: ['1.5']
  cis: [5.2.5]

target: pod
unless: [static-pod, windows-pod]
message: "{kind} `{name}` uses the host network and bypasses NetworkPolicies"
help: |
  remove `hostNetwork` and expose the pod with a Service:
  hostNetwork: false
topic: node-access
assert:
  properties:
    hostNetwork: { not: { const: true } }
cases:
  daemon-set:
    severity: info
    kinds: [apps/DaemonSet, extensions/DaemonSet, apps.kruise.io/DaemonSet]
    message: "{kind} `{name}` uses the host network on every node"
  network-tool:
    severity: info
    when: { facts: [network-tool] }
    message: networking {kind} `{name}` uses the host network
  node-dns:
    when:
      pod: { properties: { dnsPolicy: { const: ClusterFirst } } }
    message: "{kind} `{name}` uses the host network and cannot resolve Service names"
    help: |
      remove `hostNetwork`, or keep using the cluster DNS:
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: cilium-operator, namespace: kube-system }
      spec:
        selector: { matchLabels: { app: cilium-operator } }
        template:
          metadata: { labels: { app: cilium-operator } }
          spec:
            hostNetwork: true
            #            ^^^^ info: networking Deployment `cilium-operator` uses the host network
            containers: [{ name: operator, image: 'registry.example/cilium/operator-generic:v1.18.4' }]
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: gateway }
      spec:
        selector: { matchLabels: { app: gateway } }
        template:
          metadata: { labels: { app: gateway } }
          spec:
            hostNetwork: true
            #            ^^^^ Deployment `gateway` uses the host network and bypasses NetworkPolicies
            dnsPolicy: ClusterFirstWithHostNet
            containers:
              - name: gateway
                image: registry.example/gateway:3.1.0
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: probe }
      spec:
        hostNetwork: true
        #            ^^^^ Pod `probe` uses the host network and cannot resolve Service names
        containers:
          - name: probe
            image: registry.example/probe:1.0.3
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: node-exporter }
      spec:
        selector: { matchLabels: { app: node-exporter } }
        template:
          metadata: { labels: { app: node-exporter } }
          spec:
            hostNetwork: true
            #            ^^^^ info: DaemonSet `node-exporter` uses the host network on every node
            containers:
              - name: node-exporter
                image: registry.example/node-exporter:1.10.2
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        hostNetwork: false
        containers:
          - name: app
            image: registry.example/app:1.4.2
            ports: [{ containerPort: 8080, hostPort: 80 }]
    - |
      # The kubelet starts the control plane before there is any other network.
      apiVersion: v1
      kind: Pod
      metadata:
        name: kube-apiserver
        namespace: kube-system
        labels: { component: kube-apiserver, tier: control-plane }
      spec:
        hostNetwork: true
        containers:
          - name: kube-apiserver
            image: registry.example/kube-apiserver:v1.34.2
    - |
      # Windows starts HostProcess containers on the host's network only.
      apiVersion: v1
      kind: Pod
      metadata: { name: installer }
      spec:
        os: { name: windows }
        hostNetwork: true
        securityContext:
          windowsOptions: { hostProcess: true, runAsUserName: 'NT AUTHORITY\SYSTEM' }
        containers:
          - name: installer
            image: registry.example/installer:1.2.0
