summary: GitOps source is hosted in the cluster that it deploys
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  A GitOps controller rebuilds the cluster from its repository. If the Git server runs in that cluster, a new cluster
  has nothing to read. You also cannot fix a broken ingress or storage class with a commit.

  Read the root source from outside the cluster. You can keep working on the internal Git server and push a mirror from
  there.

  The rule checks Flux sources and instances, Fleet, Config Sync, and Argo CD Applications, ApplicationSets and
  repositories. It traces the URL to the workload that serves exactly that host. A cluster DNS name (`*.svc`) is always
  internal. Charts and images for individual components are a warning (case `part`). Use `clusters:` in the
  configuration to separate clusters.
links:
  - https://fluxcd.io/flux/installation/bootstrap/
  - https://argo-cd.readthedocs.io/en/stable/operator-manual/disaster_recovery/
help: use a mirror of the repository outside the cluster
silences: [bootstrap-cycle]
cases:
  root: {}
  part: {severity: warning}
examples:
  bad:
    - |
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: GitRepository
      metadata: {name: flux-system, namespace: flux-system}
      spec:
        interval: 1m
        url: http://gitea-http.gitea.svc.cluster.local:3000/ops/cluster.git
        #    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ GitRepository `flux-system` reads from the in-cluster Deployment `gitea/gitea`
        ref: {branch: main}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: gitea-http, namespace: gitea}
      spec:
        selector: {app: gitea}
      # -------- Service `gitea/gitea-http` selects these pods
        ports: [{port: 3000}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: gitea, namespace: gitea}
      #                ----- hosted by Deployment `gitea/gitea`
      spec:
        selector: {matchLabels: {app: gitea}}
        template:
          metadata: {labels: {app: gitea}}
          spec: {containers: [{name: gitea, image: "docker.gitea.com/gitea:1.24.2"}]}
    - |
      # Argo CD uses the host of an Ingress. The chart comes from a Service outside the file set.
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: platform, namespace: argocd}
      spec:
        project: default
        source:
          repoURL: git@git.example.com:ops/platform.git
          #        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ Application `platform` reads from the in-cluster StatefulSet `forge/forgejo`
          path: clusters/main
          targetRevision: main
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: shop, namespace: argocd}
      spec:
        project: default
        source:
          repoURL: http://chartmuseum.charts.svc:8080
          #        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning: Application `shop` reads from the in-cluster Service `chartmuseum.charts`
          chart: shop
          targetRevision: 1.4.2
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: forgejo, namespace: forge}
      spec:
        rules:
          - host: git.example.com
            #     --------------- Ingress `forge/forgejo` routes this host
            http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: forgejo, port: {number: 3000}}}}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: forgejo, namespace: forge}
      spec:
        selector: {app: forgejo}
      # -------- Service `forge/forgejo` selects these pods
        ports: [{port: 3000}]
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: forgejo, namespace: forge}
      #                ------- hosted by StatefulSet `forge/forgejo`
      spec:
        serviceName: forgejo
        selector: {matchLabels: {app: forgejo}}
        template:
          metadata: {labels: {app: forgejo}}
          spec: {containers: [{name: forgejo, image: "code.forgejo.org/forgejo/forgejo:12.0.0"}]}
    - |
      # Charts from a registry that is defined only by a release.
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: HelmRepository
      metadata: {name: charts, namespace: flux-system}
      spec:
        type: oci
        url: oci://registry.example.com/charts
        #    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning: HelmRepository `charts` reads from the in-cluster HelmRelease `harbor/harbor`
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: harbor, namespace: harbor}
      #                ------ hosted by HelmRelease `harbor/harbor`
      spec:
        chart: {spec: {chart: harbor, version: 1.18.0, sourceRef: {kind: HelmRepository, name: upstream}}}
        values:
          externalURL: https://registry.example.com
          #            ---------------------------- HelmRelease `harbor/harbor` declares this address
    - |
      # A Git server that is defined only by values with containers and routes.
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: GitRepository
      metadata: {name: flux-system, namespace: flux-system}
      spec:
        interval: 1m
        url: ssh://git@git.${DOMAIN}/ops/cluster.git
        #    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ GitRepository `flux-system` reads from the in-cluster HelmRelease `git/forgejo`
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: forgejo, namespace: git}
      #                ------- hosted by HelmRelease `git/forgejo`
      spec:
        chartRef: {kind: OCIRepository, name: app}
        values:
          controllers:
            forgejo:
              containers:
                app: {image: {repository: code.forgejo.org/forgejo/forgejo, tag: 12.0.0}}
          route:
            app:
              hostnames: ["git.${DOMAIN}"]
              #           --------------- HelmRelease `git/forgejo` declares this address
  good:
    - |
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: GitRepository
      metadata: {name: flux-system, namespace: flux-system}
      spec: {interval: 1m, url: "https://github.com/example/cluster", ref: {branch: main}}
    - |
      # An unused Git server, an unknown host, and a Service that points outside.
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: gitea, namespace: gitea}
      spec:
        selector: {matchLabels: {app: gitea}}
        template:
          metadata: {labels: {app: gitea}}
          spec: {containers: [{name: gitea, image: "docker.gitea.com/gitea:1.24.2"}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: gitea-http, namespace: gitea}
      spec: {selector: {app: gitea}, ports: [{port: 3000}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: git, namespace: flux-system}
      spec: {type: ExternalName, externalName: git.example.com}
      ---
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: GitRepository
      metadata: {name: flux-system, namespace: flux-system}
      spec: {interval: 1m, url: "https://git.flux-system.svc/ops/cluster", ref: {branch: main}}
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: apps, namespace: argocd}
      spec: {project: default, source: {repoURL: "https://git.${DOMAIN}/ops/apps", path: apps}}
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: other, namespace: argocd}
      spec: {project: default, source: {repoURL: "https://gitea.example.org/ops/apps", path: apps}}
