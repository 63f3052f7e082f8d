summary: AppProject does not permit the Application
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  An AppProject lists what its Applications can use. Argo CD refuses to sync any other Application, and shows the
  reason only in its status.

  - `repository`: no pattern in `sourceRepos` matches. `*` does not match `/`, and SSH and HTTPS addresses differ.
  - `destination`: no entry in `destinations` matches the cluster and the namespace.
  - `object`: the Application deploys an object into another namespace, or a kind that is not on the project's
    whitelist. Without `clusterResourceWhitelist`, a project permits no cluster-scoped kind.

  The project must be in the same file set. Nothing is reported if the set configures `globalProjects`. If a project
  has labels of your choice, a global project might select it, so the finding appears only with `--show possible`.
  A Secret that scopes a repository or cluster to a project also counts.
links:
  - https://argo-cd.readthedocs.io/en/stable/user-guide/projects/

needs: [argoproj.io/AppProject]
help: add it to the project, or use another project
cases:
  repository: {}
  destination: {}
  object: {}

examples:
  bad:
    - |
      apiVersion: argoproj.io/v1alpha1
      kind: AppProject
      metadata: {name: shop, namespace: argocd}
      spec:
        sourceRepos: ["https://git.example/*"]
        #---------- project defined here
        destinations: [{server: "https://kubernetes.default.svc", namespace: "shop-*"}]
        #----------- project defined here
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: cart, namespace: argocd}
      spec:
        project: shop
        source:
          repoURL: https://git.example/shop/cart.git
          #        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ AppProject `shop` does not permit repository `https://git.example/shop/cart.git`
          path: deploy
        destination: {name: in-cluster, namespace: cart}
        #                                          ^^^^ AppProject `shop` does not permit namespace `cart`
    - |
      # A global project might select a project that has labels.
      apiVersion: argoproj.io/v1alpha1
      kind: AppProject
      metadata: {name: shop, namespace: argocd, labels: {team: shop}}
      spec:
        sourceRepos: ["*", "!git@git.example:forks/*"]
        #---------- project defined here
        destinations: [{name: north, namespace: "*"}]
        #----------- project defined here
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: cart, namespace: argocd}
      spec:
        project: shop
        sources:
          - repoURL: ssh://git@git.example/forks/cart
          #          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ possible: AppProject `shop` does not permit repository `ssh://git@git.example/forks/cart`
            path: deploy
        destination: {name: south, namespace: cart}
        #                   ^^^^^ possible: AppProject `shop` does not permit cluster `south`
    - path: argocd/shop.yaml
      text: |
        apiVersion: argoproj.io/v1alpha1
        kind: AppProject
        metadata: {name: shop, namespace: argocd}
        #                ---- project defined here
        spec:
          sourceRepos: ["*"]
          destinations: [{server: "*", namespace: shop}]
          #----------- project defined here
        ---
        # A copy of the project changes nothing.
        apiVersion: argoproj.io/v1alpha1
        kind: AppProject
        metadata: {name: shop, namespace: argocd}
        spec:
          sourceRepos: ["*"]
          destinations: [{server: "*", namespace: shop}]
        ---
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: {name: cart, namespace: argocd}
        spec:
          project: shop
          source: {repoURL: "https://git.example/cluster.git", path: cart}
          destination: {name: in-cluster, namespace: shop}
      files:
        cart/all.yaml: |
          apiVersion: v1
          kind: Namespace
          #     ^^^^^^^^^ AppProject `shop` does not permit kind `Namespace`
          metadata: {name: shop}
          ---
          apiVersion: v1
          kind: ConfigMap
          #     ^^^^^^^^^ AppProject `shop` does not permit ConfigMap `dashboard` in namespace `monitoring`
          metadata: {name: dashboard, namespace: monitoring}
          ---
          apiVersion: v1
          kind: ConfigMap
          metadata: {name: settings}
  good:
    - |
      # The cluster `north` might have this address.
      apiVersion: argoproj.io/v1alpha1
      kind: AppProject
      metadata: {name: shop, namespace: argocd}
      spec:
        sourceRepos: ["https://git.example/**", "git@git.example:Shop/values.git"]
        destinations: [{name: north, namespace: "!kube-*"}]
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: cart, namespace: argocd}
      spec:
        project: shop
        sources:
          - {repoURL: "https://git.example/shop/cart.git", path: deploy}
          - {repoURL: "ssh://git@git.example/shop/values", ref: values}
          - {repoURL: "${CHARTS}", chart: cart}
        destination: {server: "https://192.0.2.10:6443", namespace: cart}
    - |
      # The repository is scoped to the project.
      apiVersion: argoproj.io/v1alpha1
      kind: AppProject
      metadata: {name: shop, namespace: argocd}
      spec:
        destinations: [{server: "*", namespace: "*"}]
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: cart, namespace: argocd, labels: {argocd.argoproj.io/secret-type: repository}}
      stringData: {project: shop, url: "https://git.example/cart.git"}
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: cart, namespace: argocd}
      spec:
        project: shop
        source: {repoURL: "https://git.example/cart.git", path: deploy}
        destination: {name: in-cluster, namespace: cart}
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: argocd-cm, namespace: argocd}
      data:
        globalProjects: "[{projectName: shared, labelSelector: {}}]"
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: AppProject
      metadata: {name: shop, namespace: argocd}
      spec: {description: inherits its permissions}
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: cart, namespace: argocd}
      spec:
        project: shop
        source: {repoURL: "https://git.example/cart.git", path: deploy}
        destination: {name: in-cluster, namespace: cart}
    - |
      # The manifest only adds a setting to the project that Argo CD creates.
      apiVersion: argoproj.io/v1alpha1
      kind: AppProject
      metadata: {name: default, namespace: argocd}
      spec: {orphanedResources: {warn: true}}
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: cart, namespace: argocd}
      spec:
        project: default
        source: {repoURL: "https://git.example/cart.git", path: deploy}
        destination: {name: in-cluster, namespace: cart}
