summary: Chart upgrade changes an immutable Job template
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  A Job's pod template cannot change, and a finished Job stays in the cluster. If the template contains a version or a
  configuration checksum, the next upgrade fails with `spec.template: field is immutable`.

  Use one of these fixes:

  - Make the Job a hook: `helm.sh/hook: post-install,post-upgrade` with
    `helm.sh/hook-delete-policy: before-hook-creation`.
  - Add the release revision to its name.
  - Set `ttlSecondsAfterFinished`.
  - With Argo CD, set `sync-options: Replace=true`.
links:
  - https://helm.sh/docs/topics/charts_hooks/
  - https://kubernetes.io/docs/concepts/workloads/controllers/job/
target: object
kinds: [batch/Job]
help: make the Job a hook, or add the revision to its name
examples:
  bad:
    - |
      # Source: shop/templates/migrate.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: migrate
        #     ^^^^^^^ the next chart version changes the immutable pod template of Job `migrate`
      spec:
        template:
          metadata:
            labels:
              helm.sh/chart: shop-1.4.2
              #              ---------- changes with each version
          spec: { restartPolicy: Never, containers: [{ name: migrate, image: "ghcr.io/example/shop:2.0.0" }] }
    - |
      apiVersion: batch/v1
      kind: Job
      metadata: { name: load, labels: { app.kubernetes.io/managed-by: Helm } }
      #                 ^^^^ the next chart version changes the immutable pod template of Job `load`
      spec:
        template:
          metadata: { annotations: { checksum/config: 5f70bf18a086007016e948b04aed3b82103a36bea41755b6cddfaf10ace3c6ef } }
          #                                           ---------------------------------------------------------------- changes with each version
          spec: { restartPolicy: Never, containers: [{ name: load, image: "ghcr.io/example/load:2.0.0" }] }
  good:
    - |
      # A hook, a Job with a TTL, and a Job whose name also changes.
      # Source: shop/templates/hook.yaml
      apiVersion: batch/v1
      kind: Job
      metadata: { name: migrate, annotations: { helm.sh/hook: pre-upgrade } }
      spec:
        template:
          metadata: { labels: { helm.sh/chart: shop-1.4.2 } }
          spec: { restartPolicy: Never, containers: [{ name: migrate, image: "ghcr.io/example/shop:2.0.0" }] }
      ---
      # Source: shop/templates/load.yaml
      apiVersion: batch/v1
      kind: Job
      metadata: { name: load }
      spec:
        ttlSecondsAfterFinished: 600
        template:
          metadata: { labels: { helm.sh/chart: shop-1.4.2 } }
          spec: { restartPolicy: Never, containers: [{ name: load, image: "ghcr.io/example/load:2.0.0" }] }
      ---
      # Source: shop/templates/index.yaml
      apiVersion: batch/v1
      kind: Job
      metadata: { name: index-1-4-2 }
      spec:
        template:
          metadata: { labels: { helm.sh/chart: shop-1.4.2 } }
          spec: { restartPolicy: Never, containers: [{ name: index, image: "ghcr.io/example/index:2.0.0" }] }
    - |
      # Not rendered from a chart.
      apiVersion: batch/v1
      kind: Job
      metadata: { name: migrate }
      spec:
        template:
          metadata: { labels: { app.kubernetes.io/version: 1.4.2 } }
          spec: { restartPolicy: Never, containers: [{ name: migrate, image: "ghcr.io/example/shop:1.4.2" }] }
