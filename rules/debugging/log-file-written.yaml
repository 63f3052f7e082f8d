summary: Container writes its log to a file
severity: warning
default: on
since: 0.1.0
docs: |
  `kubectl logs` and log collectors read only standard output and standard error. Most applications log there if you set
  the path to `-` or `/dev/stdout`, or leave it unset. Otherwise, use `/proc/1/fd/1` or a sidecar.

  - `file`: the log is inside the container. It grows until the pod is evicted, and is lost with the container.
  - `node`: the log stays on whichever node ran the pod.
  - `read` (info): a sidecar reads the log from a shared volume.

  DaemonSets, static pods and log processors are skipped.
links:
  - https://kubernetes.io/docs/concepts/cluster-administration/logging/
  - https://12factor.net/logs

target: workload
help: log to standard output
cases:
  file: {}
  read: { severity: info }
  node: { severity: info }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: billing }
      spec:
        selector: { matchLabels: { app: billing } }
        template:
          metadata: { labels: { app: billing } }
          spec:
            containers:
              - name: billing
                image: registry.example/billing:2.2.0
                env: [{ name: LOGGING_FILE_NAME, value: /var/log/billing/app.log }]
                #                                       ^^^^^^^^^^^^^^^^^^^^^^^^ container `billing` logs to the file `/var/log/billing/app.log`
              - name: cache
                image: registry.example/cache:7.4
                args: [--appendonly, "yes", --logfile, /data/cache.log]
                #                                      ^^^^^^^^^^^^^^^ container `cache` logs to the file `/data/cache.log`
              - name: legacy
                image: registry.example/legacy:1.4.2
                volumeMounts: [{ name: logs, mountPath: /srv/logs }]
                #                                       ^^^^^^^^^ info: container `legacy` logs to `/var/log/legacy` on its node
            volumes: [{ name: logs, hostPath: { path: /var/log/legacy, type: DirectoryOrCreate } }]
            #                                         --------------- host path set here
    - |
      # A sidecar reads the file.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec:
            containers:
              - name: db
                image: registry.example/db:8.4.5
                args: [--log-error=/var/log/db/error.log]
                #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ info: container `db` logs to the file `/var/log/db/error.log`
                volumeMounts: [{ name: logs, mountPath: /var/log/db }]
              - name: reader
                image: registry.example/tail:1.0.0
                args: [tail, -F, /logs/error.log]
                volumeMounts: [{ name: logs, mountPath: /logs }]
                #                      ---- read by container `reader`
            volumes: [{ name: logs, emptyDir: {} }]
  good:
    - |
      # A stream, both a file and a stream, an unknown value, and a log directory that might be unused.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: billing }
      spec:
        selector: { matchLabels: { app: billing } }
        template:
          metadata: { labels: { app: billing } }
          spec:
            containers:
              - name: billing
                image: registry.example/billing:2.2.0
                env: [{ name: LOG_FILE, value: /dev/stdout }]
              - name: proxy
                image: registry.example/proxy:2.2.0
                args: [--log_dir=/var/log/proxy, --alsologtostderr]
              - name: later
                image: registry.example/later:2.2.0
                args: [--log-file, '$(LOG_FILE)', --log-dir=]
                env: [{ name: LOG_FILE, value: '${LOG_FILE}' }]
              - name: web
                image: registry.example/web:2.2.0
                volumeMounts: [{ name: logs, mountPath: /var/log/nginx }]
            volumes: [{ name: logs, emptyDir: {} }]
    - |
      # A log processor, a node agent, and a container that only reads logs.
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: node }
      spec:
        selector: { matchLabels: { app: node } }
        template:
          metadata: { labels: { app: node } }
          spec:
            containers: [{ name: node, image: "registry.example/node:1.4.2", args: [--log-file=/var/log/node.log] }]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: forwarder }
      spec:
        selector: { matchLabels: { app: forwarder } }
        template:
          metadata: { labels: { app: forwarder } }
          spec:
            containers:
              - name: fluent
                image: registry.example/fluent-bit:4.0.3
                env: [{ name: LOG_FILE, value: /var/log/fluent.log }]
              - name: audit
                image: registry.example/audit:1.4.2
                volumeMounts: [{ name: audit, mountPath: /audit, readOnly: true }]
            volumes: [{ name: audit, hostPath: { path: /var/log/audit } }]
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: { name: report }
      spec:
        template:
          spec:
            restartPolicy: Never
            containers: [{ name: report, image: "registry.example/report:1.4.2", args: [--log-file=/out/report.log] }]
