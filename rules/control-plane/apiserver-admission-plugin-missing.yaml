summary: Hardening admission plugin is not enabled
severity: info
default: opt-in
since: 0.1.0
docs: |
  Some admission plugins are off by default. `NodeRestriction` stops a kubelet from changing other nodes and their pods.
  kubeadm enables it, but other installers might not.

  List the plugins that you need in the `required` parameter, for example:

  - `AlwaysPullImages` if tenants with private images share nodes.
  - `EventRateLimit` against event floods. Case `event-rate-limit` reports an admission configuration file without it.
  - `DenyServiceExternalIPs` against Services that hijack an address.

  The rule is opt-in, because virtual and test clusters have no kubelets to restrict.
links:
  - https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/
params:
  required: [NodeRestriction]
help: add the plugin to `--enable-admission-plugins`
cases:
  event-rate-limit: { default: opt-in, help: "configure `EventRateLimit`, and add it to `--enable-admission-plugins`" }
peers:
  trivy: [KCV-0003, KCV-0010, KCV-0012, KCV-0013, KCV-0016]
  checkov: [CKV_K8S_78, CKV_K8S_80, CKV_K8S_81, CKV_K8S_84, CKV_K8S_85]
  kics:
    - e0099af2-fe17-411f-9991-0de28fe15f3c
    - a77f4d07-c6e0-4a48-8b35-0eeb51576f4f
    - '6a68bebe-c021-492e-8ddb-55b0567fb768'
    - afa36afb-39fe-4d94-b9b6-afb236f7a03d
    - '33fc6923-6553-4fe6-9d3a-4efa51eb874b'
    - '14abda69-8e91-4acb-9931-76e2bee90284'
  kubescape: [C-0121, C-0123, C-0124, C-0127, C-0068, C-0115, C-0283, C-0289]
  cis: ['1.2.3', '1.2.9', '1.2.11', '1.2.14', '5.5.1']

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
              - --enable-admission-plugins=EventRateLimit
      #         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `kube-apiserver` does not enable the admission plugin `NodeRestriction`
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
      #     ^^^^ `kube-apiserver` does not enable the admission plugin `NodeRestriction`
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command: [kube-apiserver, --secure-port=6443]
    - text: |
        apiVersion: kops.k8s.io/v1alpha2
        kind: Cluster
        metadata: { name: prod.example.com }
        spec:
          kubeAPIServer:
            enableAdmissionPlugins: [NodeRestriction]
        #   ^^^^^^^^^^^^^^^^^^^^^^ `kube-apiserver` does not enable the admission plugin `AlwaysPullImages`
      params: { required: [AlwaysPullImages] }
    - |
      apiVersion: apiserver.config.k8s.io/v1
      kind: AdmissionConfiguration
      plugins:
      #^^^^^^ `AdmissionConfiguration` does not configure `EventRateLimit`
        - { name: PodSecurity, path: pod-security.yaml }
  good:
    - |
      apiVersion: apiserver.config.k8s.io/v1
      kind: AdmissionConfiguration
      plugins: [{ name: EventRateLimit, path: limits.yaml }]
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command: [kube-apiserver, --enable-admission-plugins=NodeRestriction]
    - |
      # Rancher adds its own plugins.
      apiVersion: provisioning.cattle.io/v1
      kind: Cluster
      metadata: { name: prod }
      spec: { rkeConfig: { machineGlobalConfig: { kube-apiserver-arg: [audit-log-maxage=30] } } }
