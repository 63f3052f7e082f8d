summary: Admission plugin setting is unsafe or invalid
severity: error
default: on
since: 0.1.0
docs: |
  `AlwaysAdmit` accepts every request and is deprecated. Disabling a default plugin breaks guarantees that Kubernetes
  relies on:

  - Without `ServiceAccount`, pods have no identity.
  - Without `NamespaceLifecycle`, objects can be created in a terminating namespace.
  - Without `PodSecurity`, the namespace labels are not enforced.
  - Without the webhook plugins, policy engines are not called.

  An unknown plugin name stops the API server from starting (case `unknown`). This can happen after an upgrade:
  Kubernetes 1.25 removed `PodSecurityPolicy`, and 1.30 removed `SecurityContextDeny`.
links:
  - https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/
help: remove the plugin from the list to restore the default
cases:
  always-admit: {}
  service-account: {}
  namespace-lifecycle: {}
  pod-security: {}
  other: {}
  unknown: { help: "remove the name from the list" }
peers:
  trivy: [KCV-0011, KCV-0014, KCV-0015]
  checkov: [CKV_K8S_79, CKV_K8S_82, CKV_K8S_83]
  kics: [ce30e584-b33f-4c7d-b418-a3d7027f8f60, '9587c890-0524-40c2-9ce2-663af7c2f063', '1ffe7bf7-563b-4b3d-a71d-ba6bd8d49b37']
  kubescape: [C-0122, C-0125, C-0126]
  cis: ['1.2.10', '1.2.12', '1.2.13']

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
              - --enable-admission-plugins=NodeRestriction,AlwaysAdmit
      #                                                    ^^^^^^^^^^^ `kube-apiserver` enables `AlwaysAdmit`, which admits every request
              - --disable-admission-plugins=ServiceAccount
      #                                     ^^^^^^^^^^^^^^ plugin `ServiceAccount` is disabled, so pods get no ServiceAccount
    - |
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: { name: prod.example.com }
      spec:
        kubeAPIServer:
          disableAdmissionPlugins:
            - PodSecurity
      #       ^^^^^^^^^^^ plugin `PodSecurity` is disabled, so Pod Security is not enforced
    - |
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      controlPlaneEndpoint: api.example.com:6443
      apiServer:
        extraArgs:
          - name: enable-admission-plugins
            value: NodeRestriction,PodSecurityPolicy
      #                            ^^^^^^^^^^^^^^^^^ `kube-apiserver` cannot start: `PodSecurityPolicy` was removed in Kubernetes 1.25
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command: [kube-apiserver, "--enable-admission-plugins=NodeRestrictions"]
      #                                                           ^^^^^^^^^^^^^^^^ `kube-apiserver` cannot start: plugin `NodeRestrictions` should be `NodeRestriction`
  good:
    - |
      # A plugin that still exists in this version, and a distribution's plugin.
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
            image: registry.k8s.io/kube-apiserver:v1.24.17
            command: [kube-apiserver, "--enable-admission-plugins=PodSecurityPolicy,TenantQuota,example.com/Audit"]
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command: [kube-apiserver, "--enable-admission-plugins=NodeRestriction,EventRateLimit"]
    - |
      # This plugin is off by default and is not a protection.
      apiVersion: kubeadm.k8s.io/v1beta3
      kind: ClusterConfiguration
      controlPlaneEndpoint: api.example.com:6443
      apiServer:
        extraArgs: { disable-admission-plugins: DefaultTolerationSeconds }
