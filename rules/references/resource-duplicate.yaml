summary: Object is defined twice
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  Two manifests with the same API group, kind, namespace and name are not merged. `kubectl apply` keeps the last one,
  kustomize fails, and two GitOps owners keep overwriting each other.

  Identical copies are a warning. If an object repeats across the files of a directory, these files are treated as
  alternatives and checked separately. Helm and Argo CD hooks are skipped, because each is deleted before the next runs.

  The case `two-owners` is an object that two Flux Kustomizations of one cluster apply with different contents. Copies
  that differ only in their metadata, such as a shared Namespace, are not reported.
links:
  - https://kubernetes.io/docs/concepts/overview/working-with-objects/names/
help: remove or rename one of the two objects
cases:
  different: {}
  same: {severity: warning}
  two-owners: {severity: warning}
examples:
  bad:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings, namespace: shop}
      #                -------- first defined here
      data: {FLAG: "on"}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings, namespace: shop}
      #                ^^^^^^^^ ConfigMap `settings` is defined twice with different contents
      data: {FLAG: "off"}
    - |
      # In a list, and of two versions of the group.
      apiVersion: v1
      kind: List
      items:
        - apiVersion: v1
          kind: ServiceAccount
          metadata: {name: web}
          #                --- first defined here
        - apiVersion: v1
          kind: ServiceAccount
          metadata: {name: web}
          #                ^^^ warning: ServiceAccount `web` is defined twice
        - apiVersion: autoscaling/v2
          kind: HorizontalPodAutoscaler
          metadata: {name: web}
          #                --- first defined here
          spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 3}
        - apiVersion: autoscaling/v1
          kind: HorizontalPodAutoscaler
          metadata: {name: web}
          #                ^^^ HorizontalPodAutoscaler `web` is defined twice with different contents
          spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 5}
    - |
      # Quotes, comments and the order of keys change nothing.
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings, namespace: shop}
      #                -------- first defined here
      data: {FLAG: "on", COLOR: blue}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings, namespace: shop}
      #                ^^^^^^^^ warning: ConfigMap `settings` is defined twice
      data:
        COLOR: "blue" # our own
        FLAG: 'on'
    - path: cluster/apps.yaml
      text: |
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: mail, namespace: flux-system}
        spec: {interval: 1h, path: ./mail, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
        ---
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: news, namespace: flux-system}
        spec: {interval: 1h, path: ./news, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
      files:
        mail/all.yaml: |
          {apiVersion: v1, kind: Namespace, metadata: {name: office, labels: {app: mail}}}
          ---
          {apiVersion: v1, kind: ConfigMap, metadata: {name: mail, namespace: office}, data: {PORT: "25"}}
          #                                                  ---- applied by `mail`
        news/all.yaml: |
          {apiVersion: v1, kind: Namespace, metadata: {name: office, labels: {app: news}}}
          ---
          {apiVersion: v1, kind: ConfigMap, metadata: {name: mail, namespace: office}, data: {PORT: "119"}}
          #                                                  ^^^^ warning: Kustomizations `mail` and `news` overwrite each other's ConfigMap `mail`
  good:
    - |
      # Config Sync applies each to the target in its annotation.
      apiVersion: v1
      kind: ResourceQuota
      metadata: { name: quota, annotations: { configmanagement.gke.io/namespace-selector: production } }
      spec: { hard: { pods: "100" } }
      ---
      apiVersion: v1
      kind: ResourceQuota
      metadata: { name: quota }
      spec: { hard: { pods: "1" } }
    - |
      # Another namespace, another kind, another group.
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: web, namespace: shop}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: web, namespace: test}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: web, namespace: shop}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web, namespace: shop}
      ---
      apiVersion: example.com/v1
      kind: Ingress
      metadata: {name: web, namespace: shop}
    - |
      # Generated names, placeholder names, and hooks that never exist at the same time.
      apiVersion: batch/v1
      kind: Job
      metadata: {generateName: load-}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {generateName: load-}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: "${NAME}"}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: "${NAME}"}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: migrate, annotations: {helm.sh/hook: pre-install}}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: migrate, annotations: {helm.sh/hook: pre-upgrade}}
