summary: Termination grace period is too short
severity: warning
default: on
since: 0.1.0
docs: |
  To stop a pod, the kubelet runs the `preStop` hook and sends SIGTERM. It kills the pod after
  `terminationGracePeriodSeconds` (default 30), which includes the hook. Allow enough time for the hook plus the longest
  request.

  - `hook`: the hook sleeps for the whole period, so every rollout aborts active requests.
  - `zero`: the pod is killed immediately. A StatefulSet might start its replacement while the old process still runs.

  Pods that run only `pause` are skipped.
links:
  - https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination
  - https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/

target: pod
needs: [preStop, terminationGracePeriodSeconds]
help: |
  leave time for the hook and for the last requests:
  terminationGracePeriodSeconds: 90 # longer than the hook and the last requests together
cases:
  hook: {}
  zero: {}

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            terminationGracePeriodSeconds: 10
            #                              -- killed after 10 seconds
            containers:
              - name: api
                image: registry.example/api:1.4.2
                lifecycle: { preStop: { exec: { command: [sleep, "15"] } } }
                #                                                ^^^^ `preStop` of container `api` sleeps 15 seconds, but the grace period is 10
              - name: proxy
                image: registry.example/proxy:1.4.2
                lifecycle:
                  preStop:
                    exec:
                      command: ["/bin/sh", "-c", "sleep 10 && nginx -s quit"]
                      #                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^ `preStop` of container `proxy` sleeps 10 seconds, but the grace period is 10
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            lifecycle:
              preStop:
                sleep: { seconds: 30 }
                #                 ^^ `preStop` of container `api` sleeps 30 seconds, but the grace period is 30
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec:
            terminationGracePeriodSeconds: 0
            #                              ^ pods of StatefulSet `db` are killed without a grace period
            containers:
              - name: db
                image: registry.example/db:16.4
  good:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            terminationGracePeriodSeconds: 60
            containers:
              - name: api
                image: registry.example/api:1.4.2
                lifecycle: { preStop: { sleep: { seconds: 15 } } }
              - name: proxy
                image: registry.example/proxy:1.4.2
                # The hook's duration is unknown.
                lifecycle: { preStop: { exec: { command: [sh, -c, 'while nginx -t; do sleep 60; done'] } } }
    - |
      # A pod with nothing to finish, and a Job.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: room }
      spec:
        selector: { matchLabels: { app: room } }
        template:
          metadata: { labels: { app: room } }
          spec:
            terminationGracePeriodSeconds: 0
            containers:
              - name: reserve
                image: registry.k8s.io/pause:3.10
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: { name: test }
      spec:
        template:
          spec:
            terminationGracePeriodSeconds: 0
            restartPolicy: Never
            containers:
              - name: test
                image: registry.example/test:1.4.2
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        terminationGracePeriodSeconds: '${GRACE}'
        containers:
          - name: api
            image: registry.example/api:1.4.2
            lifecycle: { preStop: { sleep: { seconds: 90 } } }
          - name: other
            image: registry.example/api:1.4.2
            lifecycle: { preStop: { exec: { command: [sleep, '${DELAY}'] } } }
