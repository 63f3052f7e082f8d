summary: Prometheus scrape annotation has no effect
severity: warning
default: opt-in
since: 0.1.0
docs: |
  Scrape jobs read `prometheus.io/scrape` and `prometheus.io/port` only from pods and Services. On a Deployment they are
  ignored (case `wrong-object`, enabled by default). A wrong or non-numeric port also yields no metrics, so alerts on
  them never fire.

  Put both annotations in the pod template, and use a port that the pod listens on. If the pod declares no ports at all,
  an undeclared port has severity `info`.
links:
  - https://github.com/prometheus/prometheus/blob/main/documentation/examples/prometheus-kubernetes.yml
target: workload
help: |
  annotate the pod template:
  spec:
    template:
      metadata:
        annotations:
          prometheus.io/scrape: "true"
          prometheus.io/port: "8080"
cases:
  wrong-object: {default: on}
  port: {help: "use a port that one of the containers declares"}
  value: {help: "set a single port number"}
examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: api
        annotations:
          prometheus.io/scrape: "true"
      #   ^^^^^^^^^^^^^^^^^^^^ the scrape annotation is on Deployment `api` instead of its pods
      spec:
        selector: {matchLabels: {app: api}}
        template:
          metadata: {labels: {app: api}}
          spec: {containers: [{name: api, image: "ghcr.io/example/api:1"}]}
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: api}
      spec:
        serviceName: api
        selector: {matchLabels: {app: api}}
        template:
          metadata:
            labels: {app: api}
            annotations:
              prometheus.io/scrape: "true"
              prometheus.io/port: "9090"
              #                   ^^^^^^ StatefulSet `api` does not declare the scrape port 9090
          spec: {containers: [{name: api, image: "ghcr.io/example/api:1", ports: [{containerPort: 8080}]}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: silent
        annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9090"}
        #                                                               ^^^^^^ info: Pod `silent` does not declare the scrape port 9090
      spec: {containers: [{name: api, image: "ghcr.io/example/api:1"}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: named
        annotations: {prometheus.io/scrape: "true", prometheus.io/port: metrics}
        #                                                               ^^^^^^^ scrape port `metrics` of Pod `named` is not a port number
      spec: {containers: [{name: api, image: "ghcr.io/example/api:1", ports: [{name: metrics, containerPort: 9090}]}]}
  good:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: api}
      spec:
        selector: {matchLabels: {app: api}}
        template:
          metadata: {labels: {app: api}, annotations: {prometheus.io/scrape: "true", prometheus.io/port: "8080"}}
          spec: {containers: [{name: api, image: "ghcr.io/example/api:1", ports: [{containerPort: 8080}]}]}
    - |
      # An annotated Service, disabled scraping, an unknown value, and the port of an injected proxy.
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: api, annotations: {prometheus.io/scrape: "true"}}
      spec:
        selector: {matchLabels: {app: api}}
        template:
          metadata: {labels: {app: api}}
          spec: {containers: [{name: api, image: "ghcr.io/example/api:1"}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: api, annotations: {prometheus.io/scrape: "true", prometheus.io/port: "8080"}}
      spec: {selector: {app: api}, ports: [{port: 80}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: "off", annotations: {prometheus.io/scrape: "false", prometheus.io/port: "9090"}}
      spec: {containers: [{name: api, image: "ghcr.io/example/api:1", ports: [{containerPort: 8080}]}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: unknown, annotations: {prometheus.io/scrape: "true", prometheus.io/port: "${PORT}"}}
      spec: {containers: [{name: api, image: "ghcr.io/example/api:1", ports: [{containerPort: 8080}]}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: gateway, annotations: {prometheus.io/scrape: "true", prometheus.io/port: "15020"}}
      spec: {containers: [{name: proxy, image: auto, ports: [{containerPort: 8080}]}]}
