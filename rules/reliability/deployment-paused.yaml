summary: Rollout is paused
severity: warning
default: on
since: 0.1.0
docs: |
  `paused: true` stops a Deployment, Argo Rollout or OpenShift DeploymentConfig from rolling out changes. The manifest
  applies without error, but the old pods keep running and a new workload starts none. The field is usually left over
  from `kubectl rollout pause`.

  Remove the field. To run no pods, set `replicas: 0`.
links:
  - https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#pausing-and-resuming-a-deployment

target: object
kinds: [apps/Deployment, argoproj.io/Rollout, apps.openshift.io/DeploymentConfig]
message: "{kind} `{name}` is paused, so changes do not reach its pods"
help: |
  resume the rollout:
  spec:
    paused: false
assert:
  properties:
    spec:
      properties:
        paused: { enum: [false] }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        paused: true
        #       ^^^^ Deployment `api` is paused, so changes do not reach its pods
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            containers:
              - name: api
                image: registry.example/api:1.4.2
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: Rollout
      metadata: { name: shop }
      spec:
        paused: yes
        #       ^^^ Rollout `shop` is paused, so changes do not reach its pods
        workloadRef: { apiVersion: apps/v1, kind: Deployment, name: shop }
    - |
      # As exported from OpenShift.
      apiVersion: v1
      kind: List
      items:
        - apiVersion: apps.openshift.io/v1
          kind: DeploymentConfig
          metadata: { name: web }
          spec: { paused: true, selector: { app: web }, template: { metadata: { labels: { app: web } } } }
          #               ^^^^ DeploymentConfig `web` is paused, so changes do not reach its pods
  good:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        paused: false
        replicas: 0
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            containers:
              - name: api
                image: registry.example/api:1.4.2
    - |
      # The same field in another kind, and a placeholder.
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: { name: api }
      spec: { paused: true, scaleTargetRef: { name: api } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec: { paused: '${PAUSED}' }
