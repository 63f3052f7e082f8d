summary: Port is used by number instead of by name
severity: info
default: opt-in
since: 0.1.0
docs: |
  A port number is often repeated in the container, probe, Service and Ingress. With a named port, you change it in one
  place.

  - `container`: one of several ports has no name.
  - `service`, `ingress`, `probe`: a named port is referred to by number.

  With `strict: true`, the rule also reports single ports and references to unnamed ports.
links:
  - https://kubernetes.io/docs/concepts/services-networking/service/#field-spec-ports
peers:
  popeye: ["105", "108", "1102", "1403"]
target: object
params: {strict: false}
help: name the port and refer to it by that name
cases:
  container: {}
  service: {}
  ingress: {}
  probe: {}
examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec:
        containers:
          - name: web
            image: ghcr.io/example/web:1.0.0
            ports:
              - {name: http, containerPort: 8080}
              - {containerPort: 9090}
              #                 ^^^^ port `9090` of container `web` has no name
            livenessProbe: {httpGet: {path: /, port: 8080}}
            #                                        ^^^^ Pod `web` refers to port `8080` by number instead of as `http`
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{name: http, port: 80, targetPort: 8080}]}
      #                                                                       ^^^^ Service `web` refers to port `8080` by number instead of as `http`
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web}
      spec:
        rules: [{http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]
        #                                                                                                 ^^ Ingress `web` refers to port `80` by number instead of as `http`
    - params: {strict: true}
      text: |
        apiVersion: v1
        kind: Pod
        metadata: {name: web}
        spec:
          containers:
            - name: web
              image: ghcr.io/example/web:1.0.0
              ports: [{containerPort: 8080}]
              #                       ^^^^ port `8080` of container `web` has no name
              readinessProbe: {tcpSocket: {port: 8080}}
              #                                  ^^^^ Pod `web` refers to port `8080` by number
  good:
    - |
      # A single port, a reference by name, and a reference to an unnamed port.
      apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec:
        containers:
          - name: web
            image: ghcr.io/example/web:1.0.0
            ports: [{containerPort: 8080}]
            livenessProbe: {httpGet: {path: /, port: 8080}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: api, labels: {app: api}}
      spec:
        containers:
          - name: api
            image: ghcr.io/example/api:1.0.0
            ports: [{name: http, containerPort: 8080}, {name: metrics, containerPort: 9090}]
            livenessProbe: {httpGet: {path: /, port: http}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: api}
      spec: {selector: {app: api}, ports: [{port: 80, targetPort: http}]}
