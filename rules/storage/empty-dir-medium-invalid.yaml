summary: "`emptyDir.medium` is invalid"
severity: error
default: on
since: 0.1.0
concern: function
class: value
docs: |
  `medium` must be empty, `Memory`, `HugePages` or `HugePages-<size>`, and is case-sensitive. The API server accepts any
  value, but the pod then stays in `ContainerCreating` with `unknown storage medium`.
links:
  - https://kubernetes.io/docs/concepts/storage/volumes/#emptydir

target: pod
message: "{kind} `{name}` cannot start with the unknown `emptyDir` medium `{value}`"
help: |
  use a valid, case-sensitive medium:
  volumes:
    - name: cache
      emptyDir: { medium: Memory, sizeLimit: 64Mi }
assert:
  properties:
    volumes:
      items:
        properties:
          emptyDir:
            properties:
              medium: { pattern: '^(Memory|HugePages(-.+)?)?$' }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.4.2
        volumes:
          - name: cache
            emptyDir: { medium: memory, sizeLimit: 64Mi }
            #                   ^^^^^^ Pod `web` cannot start with the unknown `emptyDir` medium `memory`
    - |
      # The kernel's name for it, and huge pages with the wrong case.
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: '0 3 * * *'
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers:
                  - { name: report, image: registry.example/report:1.4.2 }
                volumes:
                  - { name: work, emptyDir: { medium: tmpfs } }
                  #                                   ^^^^^ CronJob `report` cannot start with the unknown `emptyDir` medium `tmpfs`
                  - { name: pages, emptyDir: { medium: Hugepages-2Mi } }
                  #                                    ^^^^^^^^^^^^^ CronJob `report` cannot start with the unknown `emptyDir` medium `Hugepages-2Mi`
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.4.2
        volumes:
          - name: cache
            emptyDir: { medium: Memory, sizeLimit: 64Mi }
          - name: disk
            emptyDir: { medium: "" }
          - name: huge
            emptyDir: { medium: HugePages-2Mi }
          - name: later
            emptyDir: { medium: '${MEDIUM}' }
    - |
      # No medium, huge pages of any size, and a custom resource with its own values.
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
              - { name: db, image: registry.example/db:16.4 }
            volumes:
              - { name: tmp, emptyDir: {} }
              - { name: run, emptyDir: { medium: , sizeLimit: 64Mi } }
              - { name: pages, emptyDir: { medium: HugePages } }
              - { name: big-pages, emptyDir: { medium: HugePages-1Gi } }
      ---
      apiVersion: example.org/v1
      kind: Cache
      metadata: { name: web }
      spec: { volumes: [{ name: cache, emptyDir: { medium: memory } }] }
