summary: Argo CD refuses or ignores a setting
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  The API server accepts any text in these fields. Argo CD then refuses the Application, or ignores the setting without
  a message.

  - `server`: the destination has the name of a cluster in `server`, which takes a URL.
  - `project-server` (warning): the same in an AppProject, where the entry permits nothing.
  - `destination`: the destination has both `name` and `server`.
  - `pod-security`: `managedNamespaceMetadata` has an invalid Pod Security level.
  - `namespace-metadata` (warning): `managedNamespaceMetadata` needs the option `CreateNamespace=true`.
  - `sync-option` (warning): an option in `syncOptions` or in the annotation is unknown. Options are case-sensitive.
  - `generator` (warning): a Git generator matches nothing in this repository. An existing directory that has no
    entries yet is not reported.
  - `parameter` (warning): `{{name}}` or `<no value>` remains in a generated Application. Braces in Helm values, patches
    and annotations are left alone.
links:
  - https://argo-cd.readthedocs.io/en/stable/user-guide/application-specification/
  - https://argo-cd.readthedocs.io/en/stable/user-guide/sync-options/
  - https://argo-cd.readthedocs.io/en/stable/operator-manual/applicationset/GoTemplate/

target: object
help: replace `server` with `name`
cases:
  server: {}
  project-server: {severity: warning}
  destination: {help: remove one of them}
  pod-security: {help: "use `privileged`, `baseline` or `restricted`"}
  namespace-metadata: {severity: warning, help: add `CreateNamespace=true` to `syncOptions`}
  sync-option: {severity: warning, help: "remove it, or use an option from the documentation of Argo CD"}
  generator: {severity: warning, help: write the pattern relative to the root of the repository}
  parameter: {severity: warning, help: "correct the name, or set the parameter in every element"}

examples:
  bad:
    - |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: shop, namespace: argocd}
      spec:
        project: default
        source: {repoURL: "https://git.example/shop.git", path: deploy}
        destination: {server: in-cluster, namespace: shop}
        #                     ^^^^^^^^^^ `server` must be a URL, but `in-cluster` is the name of a cluster
        syncPolicy:
          syncOptions:
            - CreateNamespace=True
            # ^^^^^^^^^^^^^^^^^^^^ warning: Argo CD ignores the unknown sync option `CreateNamespace=True`
            - ServerSideDiff=true
            # ^^^^^^^^^^^^^^^^^^^ warning: Argo CD ignores the unknown sync option `ServerSideDiff=true`
          managedNamespaceMetadata:
          #^^^^^^^^^^^^^^^^^^^^^^^ warning: Argo CD ignores `managedNamespaceMetadata` without `CreateNamespace=true`
            labels: {team: shop}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: orders
        annotations:
          argocd.argoproj.io/sync-options: Prune=false, Delete=flase
          #                                             ^^^^^^^^^^^^ warning: Argo CD ignores the unknown sync option `Delete=flase`
    - |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: shop, namespace: argocd}
      spec:
        project: shop
        source: {repoURL: "https://git.example/shop.git", path: deploy}
        destination:
          server: https://kubernetes.default.svc
          #       ------------------------------ server set here
          name: in-cluster
          #^^^ destination has both `name` and `server`
        syncPolicy:
          syncOptions: [CreateNamespace=true]
          managedNamespaceMetadata:
            labels:
              pod-security.kubernetes.io/enforce: priviledged
              #                                   ^^^^^^^^^^^ `priviledged` is not a Pod Security level, so the namespace is refused
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: AppProject
      metadata: {name: shop, namespace: argocd}
      spec:
        destinations:
          - {server: north, namespace: shop}
          #          ^^^^^ warning: `server` must be a URL, but `north` is the name of a cluster
          - {server: kubernetes.default.svc, namespace: shop}
          #          ^^^^^^^^^^^^^^^^^^^^^^ warning: server `kubernetes.default.svc` lacks `https://`, so it matches no cluster
    - path: argocd/sets.yaml
      text: |
        apiVersion: argoproj.io/v1alpha1
        kind: ApplicationSet
        metadata: {name: shops, namespace: argocd}
        spec:
          generators:
            - list: {elements: [{name: north}]}
          template:
            metadata: {name: "{{name}}"}
            spec:
              project: "{{ .project }}"
              #         ^^^^^^^^^^^^^^ warning: `{{ .project }}` is not replaced, because `goTemplate` is not enabled
              source: {repoURL: "https://git.example/shop.git", path: deploy}
              destination: {name: in-cluster, namespace: "shop-{{region}}"}
              #                                                ^^^^^^^^^^ warning: a generated Application contains `{{region}}`, because the parameter is not set
        ---
        apiVersion: argoproj.io/v1alpha1
        kind: ApplicationSet
        metadata: {name: tools, namespace: argocd}
        spec:
          goTemplate: true
          generators:
            - list: {elements: [{name: wiki}]}
          template:
            metadata: {name: "{{ .name }}"}
            spec:
              project: default
              source: {repoURL: "https://git.example/tools.git", path: deploy}
              destination:
                name: in-cluster
                namespace: tools-{{ .team }}
                #          ^^^^^^^^^^^^^^^^^ warning: a generated Application contains `<no value>`, because the parameter is not set
      files:
        README.md: ""
  good:
    - |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: shop, namespace: argocd}
      spec:
        project: default
        source: {repoURL: "https://git.example/shop.git", path: deploy}
        destination: {server: "arn:aws:eks:eu-west-1:123456789012:cluster/north", namespace: shop}
        syncPolicy:
          syncOptions: [CreateNamespace=true, PrunePropagationPolicy=orphan, FluxSubsystem=true, "Replace=${REPLACE}"]
          managedNamespaceMetadata:
            labels: {pod-security.kubernetes.io/enforce: privileged}
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: AppProject
      metadata: {name: shop, namespace: argocd}
      spec:
        destinations: [{server: "*", namespace: shop}, {name: north, namespace: shop}]
    - path: argocd/sets.yaml
      text: |
        # The braces in the values are for the chart, and only Argo CD knows the labels of its clusters.
        apiVersion: argoproj.io/v1alpha1
        kind: ApplicationSet
        metadata: {name: shops, namespace: argocd}
        spec:
          generators: [{clusters: {}}]
          template:
            metadata: {name: "shop-{{name}}"}
            spec:
              project: default
              destination: {server: "{{server}}", namespace: "{{metadata.labels.region}}"}
              source:
                repoURL: https://charts.example
                chart: shop
                targetRevision: 1.4.2
                helm: {valuesObject: {host: "{{ .Release.Name }}.example.com"}}
      files:
        README.md: ""
