summary: Long initial delay is used instead of a startup probe
severity: info
default: opt-in
since: 0.1.0
docs: |
  A liveness probe's `initialDelaySeconds` is a guess at the slowest startup. If it is too short, slow starts end in a
  restart loop. If it is too long, an early hang goes unnoticed for minutes.

  A startup probe waits up to `failureThreshold` times `periodSeconds`, and hands over to the liveness probe as soon as
  it succeeds. The rule reports delays of one minute or more.
links:
  - https://kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/#startup-probe

target: container
only: [regular, sidecar]
when:
  self: { not: { required: [startupProbe] } }
message: container `{name}` delays its liveness probe by {value} seconds
help: |
  use a startup probe that allows for the slowest start:
  startupProbe:
    httpGet: { path: /alive, port: 8080 }
    periodSeconds: 5
    failureThreshold: 60
assert:
  properties:
    livenessProbe: { properties: { initialDelaySeconds: { exclusiveMaximum: 60 } } }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: erp }
      spec:
        containers:
          - name: erp
            image: registry.example/erp:9.1.0
            livenessProbe: { httpGet: { path: /alive, port: 8080 }, initialDelaySeconds: 180 }
            #                                                                            ^^^ container `erp` delays its liveness probe by 180 seconds
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: search }
      spec:
        selector: { matchLabels: { app: search } }
        template:
          metadata: { labels: { app: search } }
          spec:
            containers:
              - name: search
                image: registry.example/search:9.0.1
                startupProbe: ~
                livenessProbe:
                  tcpSocket: { port: 9200 }
                  initialDelaySeconds: 60
                  #                    ^^ container `search` delays its liveness probe by 60 seconds
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: erp }
      spec:
        containers:
          - name: erp
            image: registry.example/erp:9.1.0
            startupProbe: { httpGet: { path: /alive, port: 8080 }, periodSeconds: 5, failureThreshold: 60 }
            livenessProbe: { httpGet: { path: /alive, port: 8080 }, initialDelaySeconds: 120 }
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            livenessProbe: { httpGet: { path: /alive, port: 8080 }, initialDelaySeconds: 30 }
            readinessProbe: { httpGet: { path: /ready, port: 8080 }, initialDelaySeconds: 90 }
          - name: later
            image: registry.example/later:1.4.2
            livenessProbe: { httpGet: { path: /alive, port: 8080 }, initialDelaySeconds: '${DELAY}' }
