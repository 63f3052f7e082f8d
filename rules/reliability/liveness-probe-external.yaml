summary: Liveness probe depends on another service
severity: warning
default: on
since: 0.1.0
docs: |
  If a liveness probe checks a database or another service, a brief outage there restarts every pod. The restarts fix
  nothing and add cold starts to the recovery.

  Check only the process itself in the liveness probe. Readiness and startup probes can check dependencies.

  - `path` (info): the path is known to check dependencies (`/actuator/health`, `?deep=true`).
  - `host`: the probe connects to another host.
  - `command`: the probe runs `kubectl` or a client for another host.
  - `readiness` (info): the path is a readiness endpoint (`/ready`), which does not always check dependencies.
links:
  - https://kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/
  - https://docs.spring.io/spring-boot/reference/actuator/endpoints.html#actuator.endpoints.kubernetes-probes

target: container
needs: [livenessProbe]
only: [regular, sidecar]
help: |
  check only the process itself:
  livenessProbe:
    httpGet: { path: /livez, port: http }
cases:
  path: { severity: info }
  readiness: { severity: info }
  host: {}
  command: {}
silences: [liveness-probe-same-as-readiness]

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            livenessProbe:
              exec:
                command:
                  - sh
                  - -c
                  - pg_isready -h orders-db.shop.svc && curl -fs http://localhost:8080/health
                  # ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ container `api` is restarted when `orders-db.shop.svc` is down
          - name: shop
            image: registry.example/shop:1.4.2
            livenessProbe:
              httpGet: { path: /actuator/health, port: 8081 }
              #                ^^^^^^^^^^^^^^^^ info: liveness of container `shop` depends on the deep health check `/actuator/health`
          - name: mail
            image: registry.example/mail:1.4.2
            livenessProbe:
              httpGet:
                path: /healthz?deep=true
                #     ^^^^^^^^^^^^^^^^^^ info: liveness of container `mail` depends on the deep health check `/healthz?deep=true`
                port: 8082
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.4.2
            livenessProbe:
              httpGet: { host: status.example.com, path: /, port: 443 }
              #                ^^^^^^^^^^^^^^^^^^ container `web` is restarted when `status.example.com` is down
          - name: cache
            image: registry.example/cache:1.4.2
            livenessProbe:
              exec: { command: [redis-cli, -h, redis-primary, ping] }
              #                                ^^^^^^^^^^^^^ container `cache` is restarted when `redis-primary` is down
          - name: watcher
            image: registry.example/watcher:1.4.2
            livenessProbe:
              exec: { command: [kubectl, get, nodes] }
              #                 ^^^^^^^ container `watcher` is restarted when the API server is down
          - name: page
            image: registry.example/page:1.4.2
            livenessProbe:
              exec: { command: [curl, -f, 'https://auth.shop.svc:8443/realms'] }
              #                           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ container `page` is restarted when `auth.shop.svc` is down
          - name: tunnel
            image: registry.example/tunnel:1.4.2
            livenessProbe: { httpGet: { path: /ready, port: 2000 } }
            #                                 ^^^^^^ info: liveness of container `tunnel` depends on the readiness endpoint `/ready`
  good:
    - |
      # Argo CD checks itself through its own port: https://github.com/argoproj/argo-cd/issues/5110.
      apiVersion: v1
      kind: Pod
      metadata: { name: argocd-repo-server }
      spec:
        containers:
          - name: argocd-repo-server
            image: quay.io/argoproj/argocd:v3.1.0
            livenessProbe:
              httpGet: { path: "/healthz?full=true", port: 8084 }
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            livenessProbe: { httpGet: { path: /actuator/health/liveness, port: 8080 } }
            readinessProbe: { httpGet: { path: /actuator/health/readiness, port: 8080 } }
            startupProbe: { exec: { command: [pg_isready, -h, orders-db] } }
    - |
      # Different names for the pod itself.
      apiVersion: v1
      kind: Pod
      metadata: { name: db }
      spec:
        containers:
          - name: db
            image: registry.example/db:16.4
            livenessProbe: { exec: { command: [sh, -c, 'exec pg_isready -U app -h 127.0.0.1 -p 5432'] } }
          - name: redis
            image: registry.example/redis:8.2
            livenessProbe: { exec: { command: [sh, -c, 'redis-cli -h $(hostname) ping'] } }
          - name: mysql
            image: registry.example/mysql:8.4
            livenessProbe: { exec: { command: [mysqladmin, -h, localhost, ping] } }
          - name: web
            image: registry.example/web:1.4.2
            livenessProbe: { exec: { command: [curl, -fs, 'http://[::1]:8080/livez'] } }
          - name: local
            image: registry.example/web:1.4.2
            livenessProbe: { httpGet: { host: 127.0.0.1, path: /healthz, port: 9000 } }
          - name: ip
            image: registry.example/ip:1.4.2
            livenessProbe: { exec: { command: [sh, -c, 'wget -q -O- http://${POD_IP}:8080/health'] } }
    - |
      # The path contains the word but is not a readiness endpoint.
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.4.2
            livenessProbe: { httpGet: { path: /already, port: 8080 } }
