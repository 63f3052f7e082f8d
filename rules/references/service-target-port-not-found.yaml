summary: Service targets a port that its pods do not declare
severity: error
default: on
since: 0.1.0
concern: function
class: reference
docs: |
  A named `targetPort` must match a port name in the selected pods. Otherwise the Service has no endpoints for that port
  and refuses connections. A headless Service only lacks the port's DNS record.

  A numeric port works without being declared. If the pods declare only other ports, the finding appears with
  `--show possible`.
links:
  - https://kubernetes.io/docs/concepts/services-networking/service/#field-spec-ports
peers:
  popeye: ["1106", "1101"]
target: object
kinds: [core/Service]
cases:
  named: {}
  named-headless: {severity: info}
  numeric: {severity: info}
examples:
  bad:
    - |
      apiVersion: v1
      kind: Service
      metadata: {name: api, namespace: shop}
      spec:
        selector: {app: api}
        ports:
          - {name: http, port: 80, targetPort: htp}
          #                                    ^^^ the pods of Service `api` declare no port with the name `htp`
          - {name: other, port: 81, targetPort: 8081}
          #                                     ^^^^ info: possible: the pods of Service `api` declare no port with the number `8081`
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: api, namespace: shop}
      spec:
        selector: {matchLabels: {app: api}}
        template:
          metadata: {labels: {app: api}}
          #          ------ the pods of Deployment `api`
          spec: {containers: [{name: api, image: "ghcr.io/example/api:1.0.0", ports: [{name: http, containerPort: 8080}]}]}
    - |
      apiVersion: v1
      kind: Service
      metadata: {name: db}
      spec:
        clusterIP: None
        selector: {app: db}
        ports: [{name: tls, port: 7001, targetPort: tls}]
        #                                           ^^^ info: the pods of Service `db` declare no port with the name `tls`
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        serviceName: db
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          #          ------ the pods of StatefulSet `db`
          spec: {containers: [{name: db, image: "ghcr.io/example/db:1.0.0"}]}
  good:
    - |
      # By name, by number, of a sidecar, of one of two workloads.
      apiVersion: v1
      kind: Service
      metadata: {name: api}
      spec:
        selector: {app: api}
        ports: [{port: 80, targetPort: http}, {port: 8080}, {port: 9090, targetPort: proxy}, {port: 1, targetPort: canary}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: api}
      spec:
        selector: {matchLabels: {app: api}}
        template:
          metadata: {labels: {app: api}}
          spec:
            initContainers: [{name: proxy, image: "ghcr.io/example/proxy:1.0.0", restartPolicy: Always, ports: [{name: proxy, containerPort: 9090}]}]
            containers: [{name: api, image: "ghcr.io/example/api:1.0.0", ports: [{name: http, containerPort: 8080}]}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: canary}
      spec:
        selector: {matchLabels: {app: api, track: canary}}
        template:
          metadata: {labels: {app: api, track: canary}}
          spec: {containers: [{name: api, image: "ghcr.io/example/api:1.0.0", ports: [{name: canary, containerPort: 8081}]}]}
    - |
      # Unknown pods, pods without declared ports, a placeholder, and a Job that happens to match.
      apiVersion: v1
      kind: Service
      metadata: {name: elsewhere}
      spec: {selector: {app: elsewhere}, ports: [{port: 80, targetPort: http}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}, {port: 81, targetPort: "${PORT}"}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: job}
      spec: {selector: {app: job}, ports: [{port: 80, targetPort: http}]}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: job}
      spec:
        template:
          metadata: {labels: {app: job}}
          spec: {restartPolicy: Never, containers: [{name: job, image: "ghcr.io/example/job:1.0.0"}]}
