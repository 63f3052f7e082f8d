summary: Windows pod runs a HostProcess container
severity: error
default: on
since: 0.1.0
docs: |
  A HostProcess container runs directly on the Windows node with full access, like a privileged container on Linux.

  It is meant for network plugins, `kube-proxy` and storage drivers, so DaemonSets have severity `info`. Use ordinary
  containers for everything else.
links:
  - https://kubernetes.io/docs/tasks/configure-pod-container/create-hostprocess-pod/
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
peers:
  polaris: [hostProcess]
  trivy: [KSV-0103]
  kubescape: [C-0211]
  datree: [EKS_INVALID_HOSTPROCESS_VALUE]
  monokle: [PSS101]
  pss: [baseline/host-process]
  cis: ['5.2.11']

target: pod
needs: [hostProcess]
help: |
  remove `hostProcess` and the `hostNetwork` that it requires:
  securityContext:
    windowsOptions:
      hostProcess: false
topic: node-access
cases:
  daemon-set: { severity: info }
  storage-driver: { severity: warning }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: tool }
      spec:
        selector: { matchLabels: { app: tool } }
        template:
          metadata: { labels: { app: tool } }
          spec:
            hostNetwork: true
            securityContext:
              windowsOptions:
                hostProcess: true
                #            ^^^^ Deployment `tool` runs as host processes with full access to its node
                runAsUserName: NT AUTHORITY\SYSTEM
            containers:
              - name: tool
                image: registry.example/tool:1.4.2
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: kube-proxy-windows }
      spec:
        selector: { matchLabels: { app: kube-proxy } }
        template:
          metadata: { labels: { app: kube-proxy } }
          spec:
            hostNetwork: true
            containers:
              - name: kube-proxy
                image: registry.example/kube-proxy:1.34.2
                securityContext: { windowsOptions: { hostProcess: true } }
                #                                                 ^^^^ info: container `kube-proxy` runs as a host process with full access to every node
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: iis }
      spec:
        os: { name: windows }
        securityContext: { windowsOptions: { hostProcess: false, runAsUserName: ContainerUser } }
        containers:
          - name: iis
            image: registry.example/iis:2022.4
    - |
      # A Windows container with a domain account, and a Linux network plugin.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: iis }
      spec:
        selector: { matchLabels: { app: iis } }
        template:
          metadata: { labels: { app: iis } }
          spec:
            nodeSelector: { kubernetes.io/os: windows }
            containers:
              - name: iis
                image: registry.example/iis:2022.4
                securityContext: { windowsOptions: { gmsaCredentialSpecName: web, hostProcess: } }
              - name: later
                image: registry.example/iis:2022.4
                securityContext: { windowsOptions: { hostProcess: '${HOST_PROCESS}' } }
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: cni }
      spec:
        selector: { matchLabels: { app: cni } }
        template:
          metadata: { labels: { app: cni } }
          spec:
            hostNetwork: true
            containers:
              - { name: cni, image: registry.example/cni:1.4.2, securityContext: { privileged: true } }
