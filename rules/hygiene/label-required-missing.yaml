summary: Required label is missing
severity: info
default: opt-in
since: 0.1.0
docs: |
  Operators use labels to find an application's objects, owner and version. Unlabeled objects are easy to miss during an
  incident.

  List your labels in the `required` parameter. Each entry is a key or a mapping, such as
  `{key: owner, value: "team-*", kinds: [apps/*], on: template}`. Keys and values are globs. `kinds` accepts `Kind`,
  `group/Kind` and `group/version/Kind`. `on: template` also checks pod templates.

  - `custom`: a label in `required` is missing. The list is empty by default.
  - `owner` (opt-in): `required` is empty, and a workload has no `owner` or `team` label with any prefix.
  - `recommended` (opt-in): a workload has no application label. With `all: true`, it needs all labels that Kubernetes
    recommends.
links:
  - https://kubernetes.io/docs/concepts/overview/working-with-objects/common-labels/
peers:
  kube-linter: [required-label-owner]
  kubescape: [C-0076, C-0077]
  datree: [WORKLOAD_MISSING_LABEL_OWNER_VALUE, DEPLOYMENT_MISSING_LABEL_ENV_VALUE]
  monokle: [MTD-recommended-labels, MTD-custom-labels]
target: object
params: {required: [], all: false}
cases:
  custom: {default: on}
  owner: {}
  recommended: {}
examples:
  bad:
    - params: {required: [{key: owner, value: "team-*"}, {key: "env", kinds: [apps/*], on: template}]}
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: web, labels: {owner: jane}}
        #                                     ^^^^ label `owner` of ConfigMap `web` does not match `team-*`
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
          labels: {app: web, env: test, owner: team-web}
        spec:
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            #          ^^^^^^ Deployment `web` has no `env` label
            spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: report}
      #^^^^^^^ CronJob `report` has no `app.kubernetes.io/name` label
      #^^^^^^^ CronJob `report` has no `owner` label
      spec:
        schedule: "0 6 * * *"
        jobTemplate:
          spec:
            template:
              metadata: {labels: {run: report}}
              spec: {restartPolicy: Never, containers: [{name: report, image: "ghcr.io/example/report:1.0.0"}]}
    - |
      apiVersion: apps/v1
      #^^^^^^^^^ `ReplicaSet` has no `app.kubernetes.io/name` label
      #^^^^^^^^^ `ReplicaSet` has no `owner` label
      kind: ReplicaSet
      spec:
        selector: {matchLabels: {tier: front}}
        template:
          metadata: {labels: {tier: front}}
          spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
    - params: {all: true}
      text: |
        apiVersion: v1
        kind: Pod
        metadata: {name: web, labels: {team: web, app.kubernetes.io/name: web, app.kubernetes.io/instance: web}}
        #                     ^^^^^^ Pod `web` has no `app.kubernetes.io/version` label
        spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
  good:
    - |
      # A label on the object, a label only on its pods, and the legacy label.
      apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app.kubernetes.io/instance: web, example.com/owner: shop}}
      spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, labels: {team: shop}}
      spec:
        selector: {matchLabels: {k8s-app: web}}
        template:
          metadata: {labels: {k8s-app: web}}
          spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: web}
    - params: {required: [owner, {key: "example.com/*", kinds: [Service]}]}
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: web, labels: {owner: "${OWNER}"}}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: web, labels: {owner: jane, example.com/cost: "1"}}
        spec: {selector: {app: web}, ports: [{port: 80}]}
