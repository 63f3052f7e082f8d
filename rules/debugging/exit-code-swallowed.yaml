summary: Container hides the failure of its command
severity: warning
default: on
since: 0.1.0
docs: |
  Kubernetes detects a failure from the exit code of the container's main process. A script can hide it in two ways:

  - `kept-alive`: it starts a server in the background, then runs `sleep infinity` or `tail -f /dev/null`. The pod stays
    ready after the server dies.
  - `ignored`: a Job's only command ends in `|| true`. The Job always succeeds, so there is no retry and no alert.

  Start the server in the foreground, with `exec` as the last command of the script. Let Jobs fail when their command
  fails.
links:
  - https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#container-restarts
  - https://docs.docker.com/engine/containers/multi-service_container/

target: container
needs: [command, args]
only: [regular]
help: start the server in the foreground with `exec`, as the last command
cases:
  kept-alive: {}
  ignored:
    help: remove `|| true` so that the Job can fail

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            containers:
              - name: web
                image: registry.example/web:1.4.2
                command: [sh, -c, "service nginx start && tail -f /dev/null"]
                #                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ container `web` keeps running `tail -f /dev/null` if `service nginx start` fails
              - name: worker
                image: registry.example/worker:1.4.2
                command: [/bin/bash, -ec]
                args: ['/app/worker --queue orders > /tmp/log 2>&1 & sleep infinity']
                #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ container `worker` keeps running `sleep infinity` if `/app/worker` fails
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: backup }
      spec:
        schedule: 0 3 * * *
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers:
                  - name: backup
                    image: registry.example/backup:1.4.2
                    command: [sh, -c, "pg_dump shop | gzip > /backup/shop.gz || true"]
                    #                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ container `backup` reports success even if `gzip` fails
  good:
    - |
      # A foreground server, a background helper, an idle debug container, and a wait that ends with the server.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            containers:
              - { name: web, image: "registry.example/web:1.4.2", command: [sh, -c, "envsubst < /tpl > /conf && exec nginx -g 'daemon off;'"] }
              - { name: toolbox, image: "registry.example/toolbox:1.4.2", command: [sh, -c, "apk add curl; sleep infinity"] }
              - { name: two, image: "registry.example/two:1.4.2", command: [bash, -c, "/app/a & /app/b & wait -n"] }
              - { name: reload, image: "registry.example/reload:1.4.2", command: [bash, -c, "sleep 10 & exec /app/reload"] }
              - { name: idle, image: "registry.example/idle:1.4.2", command: [sleep, infinity] }
    - |
      # An optional step before a required step, a cleanup, and the last of several commands.
      apiVersion: batch/v1
      kind: Job
      metadata: { name: setup }
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
              - { name: setup, image: "registry.example/setup:1.4.2", command: [sh, -ec, "createuser app || true; createdb shop"] }
              - { name: clean, image: "registry.example/clean:1.4.2", command: [sh, -c, "rm -r /data/old || true"] }
              - { name: load, image: "registry.example/load:1.4.2", command: [sh, -ec, "load /data\nnotify done || true"] }
