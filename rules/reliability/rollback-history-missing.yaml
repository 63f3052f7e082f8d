summary: Workload keeps no revisions to roll back to
severity: info
default: on
since: 0.1.0
docs: |
  `revisionHistoryLimit: 0` deletes old revisions as soon as a rollout completes. `kubectl rollout undo` then fails, and
  you must find the previous image during the incident.

  Keep a few revisions. Each costs one object and no pods, and the default is ten. Even with GitOps, two revisions let
  you roll back while the revert is in review.
links:
  - https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-back-a-deployment
  - https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#clean-up-policy

target: object
kinds: [apps/Deployment, apps/StatefulSet, apps/DaemonSet, argoproj.io/Rollout, apps.openshift.io/DeploymentConfig]
message: "{kind} `{name}` keeps no old revisions, so it cannot be rolled back"
help: |
  keep a few revisions:
  spec:
    revisionHistoryLimit: 3
assert:
  properties:
    spec:
      properties:
        revisionHistoryLimit: { not: { const: 0 } }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        revisionHistoryLimit: 0
        #                     ^ Deployment `api` keeps no old revisions, so it cannot be rolled back
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            containers:
              - name: api
                image: registry.example/api:1.4.2
    - |
      # Argo Rollouts and OpenShift also need old revisions to roll back.
      apiVersion: argoproj.io/v1alpha1
      kind: Rollout
      metadata: { name: shop }
      spec: { revisionHistoryLimit: 0, workloadRef: { apiVersion: apps/v1, kind: Deployment, name: shop } }
      #                             ^ Rollout `shop` keeps no old revisions, so it cannot be rolled back
      ---
      apiVersion: apps.openshift.io/v1
      kind: DeploymentConfig
      metadata: { name: web }
      spec: { revisionHistoryLimit: 0, selector: { app: web }, template: { metadata: { labels: { app: web } } } }
      #                             ^ DeploymentConfig `web` keeps no old revisions, so it cannot be rolled back
  good:
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        revisionHistoryLimit: 1
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec:
            containers:
              - name: db
                image: registry.example/db:16.4
    - |
      # The default is ten. In another custom resource, the field has a different meaning.
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: agent }
      spec:
        selector: { matchLabels: { app: agent } }
        template:
          metadata: { labels: { app: agent } }
          spec:
            containers:
              - name: agent
                image: registry.example/agent:1.4.2
      ---
      apiVersion: pkg.crossplane.io/v1
      kind: Provider
      metadata: { name: cloud }
      spec: { package: registry.example/provider:1.2.0, revisionHistoryLimit: 0 }
