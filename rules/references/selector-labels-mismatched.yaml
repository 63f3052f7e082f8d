summary: Workload selector does not match its pod template
severity: error
default: on
since: 0.1.0
class: selector
docs: |
  The API server rejects a Deployment, StatefulSet, DaemonSet, ReplicaSet, ReplicationController or DeploymentConfig
  whose selector does not match its template labels. Fix the template, because the selector of an existing workload
  cannot change.

  Omit the selector in Jobs and CronJobs. The API server generates it and rejects a conflicting one.

  Placeholder labels are skipped. Case `absent` reports a missing selector. It is opt-in, because patches have none and
  `object-invalid` reports complete objects.
links:
  - https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#selector
peers:
  kube-linter: [mismatching-selector]
  kube-score: [deployment-pod-selector-labels-match-template-metadata-labels, statefulset-pod-selector-labels-match-template-metadata-labels]
  kubescape: [C-0296]
  popeye: ["508"]
  monokle: [LNK001]
target: object
kinds:
  - apps/Deployment
  - apps/StatefulSet
  - apps/DaemonSet
  - apps/ReplicaSet
  - core/ReplicationController
  - apps.openshift.io/DeploymentConfig
  - batch/Job
  - batch/CronJob
server: refuses
# The API server reports the same location. This rule also names the label.
silences: [object-invalid]
help: add the selector's labels to the pod template
cases:
  absent:
    default: opt-in
    help: |
      select the labels of the pod template:
      spec:
        selector:
          matchLabels: {app: web}
examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector:
          matchLabels:
            app: web
            #    --- selector set here
            tier: front
        template:
          metadata: {labels: {app: wbe, tier: front}}
          #          ^^^^^^ Deployment `web` selects `app: web`, but its pod template has `wbe`
          #                        --- pod label set here
          spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent}
      spec:
        selector: {matchLabels: {app: agent, zone: a}}
        #                                          - selector set here
        template:
          metadata: {labels: {app: agent}}
          #          ^^^^^^ DaemonSet `agent` selects the label `zone`, which its pod template lacks
          spec: {containers: [{name: agent, image: "ghcr.io/example/agent:1.0.0"}]}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: queue}
      spec:
        serviceName: queue
        selector: {matchExpressions: [{key: app, operator: NotIn, values: [queue]}]}
        #------- selector set here
        template:
          metadata: {labels: {app: queue}}
          #          ^^^^^^ the selector of StatefulSet `queue` does not match its pod template
          spec: {containers: [{name: queue, image: "ghcr.io/example/queue:1.0.0"}]}
      ---
      apiVersion: v1
      kind: ReplicationController
      metadata: {name: old}
      spec:
        selector: {app: old}
        #               --- selector set here
        template:
          metadata: {name: old}
      #   ^^^^^^^^ ReplicationController `old` selects the label `app`, which its pod template lacks
          spec: {containers: [{name: old, image: "ghcr.io/example/old:1.0.0"}]}
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: report}
      spec:
        schedule: "0 4 * * *"
        jobTemplate:
          spec:
            selector: {matchLabels: {app: report}}
            #                             ------ selector set here
            template:
              metadata: {labels: {app: reports}}
              #          ^^^^^^ CronJob `report` selects `app: report`, but its pod template has `reports`
              #                        ------- pod label set here
              spec: {restartPolicy: Never, containers: [{name: report, image: "ghcr.io/example/report:1.0.0"}]}
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
      #^^^ Deployment `web` has no selector
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
  good:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector:
          matchLabels: {app: web}
          matchExpressions: [{key: tier, operator: In, values: [front, back]}, {key: canary, operator: DoesNotExist}]
        template:
          metadata: {labels: {app: web, tier: front, version: "2"}}
          spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
    - |
      # Nothing to compare: no selector, a placeholder, and a Job's generated selector.
      apiVersion: v1
      kind: ReplicationController
      metadata: {name: old}
      spec:
        template:
          metadata: {labels: {app: old}}
          spec: {containers: [{name: old, image: "ghcr.io/example/old:1.0.0"}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: later}
      spec:
        selector: {matchLabels: {app: "${APP}"}}
        template:
          metadata: {labels: {app: later}}
          spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
