summary: "`$(NAME)` refers to an undefined variable"
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  Kubernetes expands `$(NAME)` in `command`, `args` and `env` values. In `env`, only earlier entries are available, and
  variables from the image never are. An undefined reference reaches the application as literal text. To escape a
  reference, write `$$(NAME)`.

  The rule skips shell arguments, lowercase names and the variables that Kubernetes creates for Services. It also skips
  containers that import a ConfigMap or Secret with unknown keys.
links:
  - https://kubernetes.io/docs/tasks/inject-data-application/define-interdependent-environment-variables/
target: container
help: define the variable earlier in `env`, or escape it as `$$(…)`
cases:
  undefined: {}
  later: {}
examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers:
          - name: web
            image: ghcr.io/example/web:1.0.0
            args: ["--listen=$(POD_IP):8080", "--id=$$(POD_NAME)"]
            #                ^^^^^^^^^ container `web` uses the undefined variable `$(POD_IP)`
            env:
              - name: URL
                value: http://$(HOST):$(SERVICE)/
                #             ^^^^^^^ container `web` uses `$(HOST)` before it is defined
                #                     ^^^^^^^^^^ container `web` uses the undefined variable `$(SERVICE)`
              - {name: HOST, value: web.example}
    - |
      # A ConfigMap that has other keys.
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        initContainers:
          - name: prepare
            image: ghcr.io/example/web:1.0.0
            envFrom: [{configMapRef: {name: settings}, prefix: APP_}]
            command: [prepare, $(APP_MODE), $(MODE)]
            #                               ^^^^^^^ init container `prepare` uses the undefined variable `$(MODE)`
        containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {MODE: fast}
  good:
    - |
      # The controller injects the leader's address.
      apiVersion: leaderworkerset.x-k8s.io/v1
      kind: LeaderWorkerSet
      metadata: { name: model }
      spec:
        leaderWorkerTemplate:
          workerTemplate:
            spec:
              containers:
                - name: worker
                  image: registry.example/worker:1.4.2
                  args: ['--leader=$(LWS_LEADER_ADDRESS)']
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers:
          - name: web
            image: ghcr.io/example/web:1.0.0
            args: ["--listen=$(POD_IP):8080", "--db=$(DB_SERVICE_HOST):$(DB_SERVICE_PORT)", "$$(NAME)", "$(hostname)", "$NAME"]
            env:
              - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
              - {name: URL, value: "http://$(POD_IP)/"}
    - |
      # Shell substitution, and variables that might come from an unknown ConfigMap.
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers:
          - name: shell
            image: ghcr.io/example/web:1.0.0
            command: [/bin/bash, -c]
            args: ["exec web --id $(ID)"]
          - name: imported
            image: ghcr.io/example/web:1.0.0
            args: [$(MODE)]
            envFrom: [{configMapRef: {name: elsewhere}}]
