summary: CI runner has cluster administrator permissions
severity: error
default: on
since: 0.1.0
docs: |
  Anyone who can open a merge request can change a build, and so can a dependency's install script. If the build pod has
  a cluster administrator's token, they all control the cluster.

  Give runners a Role in the namespaces that they deploy to. Better, deploy with a GitOps controller and set
  `automountServiceAccountToken: false` on the runners.

  - `takeover` (warning): the role allows escalation to administrator by reading all Secrets, creating pods anywhere or
    granting permissions.
  - `cluster-wide` (warning): a GitLab runner has cluster-wide access.
links:
  - https://kubernetes.io/docs/concepts/security/rbac-good-practices/
  - https://docs.gitlab.com/runner/install/kubernetes/
help: "bind a Role in the target namespaces, or set `automountServiceAccountToken: false`"
silences: [rbac-cluster-admin-bound]
cases:
  cluster-admin: {}
  takeover: {severity: warning}
  cluster-wide: {severity: warning, help: give the runner a Role in the namespace of its jobs}
examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: runner, namespace: ci}
      spec:
        selector: {matchLabels: {app: runner}}
        template:
          metadata: {labels: {app: runner}}
          spec:
            serviceAccountName: runner
            #                   ------ ServiceAccount used here
            containers: [{name: runner, image: "gitea/act_runner:0.2.12"}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: runner}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      #                                                                       ^^^^^^^^^^^^^ builds of Deployment `ci/runner` have full control of the cluster
      subjects: [{kind: ServiceAccount, name: runner, namespace: ci}]
    - |
      # A role that allows escalation to administrator, and a release with cluster-wide access.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: jenkins, namespace: jenkins}
      #                ------- ServiceAccount used here
      spec:
        serviceName: jenkins
        selector: {matchLabels: {app: jenkins}}
        template:
          metadata: {labels: {app: jenkins}}
          spec: {containers: [{name: jenkins, image: "jenkins/jenkins:2.516.1-jdk21"}]}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: deployer}
      rules: [{apiGroups: [""], resources: [secrets], verbs: [get, list]}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: jenkins}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: deployer}
      #                                                                       ^^^^^^^^ warning: builds of StatefulSet `jenkins/jenkins` can take over the cluster
      subjects: [{kind: ServiceAccount, name: default, namespace: jenkins}]
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: runner, namespace: ci}
      spec:
        chart: {spec: {chart: gitlab-runner, version: 0.80.0, sourceRef: {kind: HelmRepository, name: gitlab}}}
        values:
          rbac:
            clusterWideAccess: true
            #                  ^^^^ warning: builds of HelmRelease `runner` can create pods and read Secrets in all namespaces
  good:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: runner, namespace: ci}
      spec:
        selector: {matchLabels: {app: runner}}
        template:
          metadata: {labels: {app: runner}}
          spec:
            serviceAccountName: runner
            automountServiceAccountToken: false
            containers: [{name: runner, image: "gitea/act_runner:0.2.12"}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: runner, namespace: staging}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: deployer}
      subjects: [{kind: ServiceAccount, name: runner, namespace: ci}]
    - |
      # A different ServiceAccount with the same name, and an operator that runs no builds.
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: runner, namespace: ci}
      spec:
        selector: {matchLabels: {app: runner}}
        template:
          metadata: {labels: {app: runner}}
          spec:
            serviceAccountName: deployer
            containers: [{name: runner, image: "gitea/act_runner:0.2.12"}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: operator, namespace: tools}
      spec:
        selector: {matchLabels: {app: operator}}
        template:
          metadata: {labels: {app: operator}}
          spec:
            serviceAccountName: deployer
            containers: [{name: operator, image: "ghcr.io/example/operator:1"}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: deployer}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: ServiceAccount, name: deployer, namespace: tools}]
