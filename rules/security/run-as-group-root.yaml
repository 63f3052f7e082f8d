summary: Pod or container uses the root group
severity: warning
default: opt-in
since: 0.1.0
docs: |
  Group 0 can read, and often write, root's files in the image, host paths and volumes. Using it in `runAsGroup`,
  `supplementalGroups` or `fsGroup` widens a non-root container's access.

  Use a non-zero group. OpenShift is an exception: its images are designed for group 0 with an arbitrary user.
links:
  - https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
peers:
  kube-linter: [run-as-non-root]
  trivy: [KSV-0116]
  kubescape: [C-0013, C-0211]
  monokle: [KBP109, OPA-KSV029]
  nsa: ['1.6']

target: pod
unless: [windows-pod]
message: "{kind} `{name}` is a member of the root group"
help: |
  use a non-zero group:
  securityContext:
    runAsGroup: 10001
    fsGroup: 10001
cases:
  run-as-group:
    message: "{kind} `{name}` runs with the root group"
    assert:
      properties:
        containers: &containers { items: { properties: { securityContext: { properties: { runAsGroup: { not: { const: 0 } } } } } } }
        initContainers: *containers
        ephemeralContainers: *containers
  pod-group:
    message: "{kind} `{name}` runs with the root group"
    # The pod's group is unused if every container overrides it.
    when:
      pod:
        not:
          required: [containers]
          properties:
            containers: &own-group
              items:
                required: [securityContext]
                properties: { securityContext: { required: [runAsGroup] } }
            initContainers: *own-group
    assert:
      properties:
        securityContext: { properties: { runAsGroup: { not: { const: 0 } } } }
  supplemental-groups:
    assert:
      properties:
        securityContext: { properties: { supplementalGroups: { items: { not: { const: 0 } } } } }
  fs-group:
    message: volumes of {kind} `{name}` belong to the root group
    assert:
      properties:
        securityContext: { properties: { fsGroup: { not: { const: 0 } } } }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext:
          runAsGroup: 0
          #           ^ Pod `web` runs with the root group
          supplementalGroups: [1000, 0]
          #                          ^ Pod `web` is a member of the root group
          fsGroup: 0
          #        ^ volumes of Pod `web` belong to the root group
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext: { runAsGroup: 0 }
            #                              ^ Pod `web` runs with the root group
          - name: helper
            image: registry.example/helper:1.4.2
    - |
      # Only the volumes, or only an init container.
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
                securityContext: { runAsGroup: 10001, fsGroup: 0 }
                #                                              ^ volumes of CronJob `report` belong to the root group
                initContainers:
                  - name: setup
                    image: registry.example/setup:1.4.2
                    securityContext: { runAsGroup: 0 }
                    #                              ^ CronJob `report` runs with the root group
                containers:
                  - { name: report, image: registry.example/report:1.4.2 }
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { runAsGroup: 0 }
        initContainers:
          - name: setup
            image: registry.example/setup:1.4.2
            securityContext: { runAsGroup: 10001 }
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext: { runAsGroup: 10001 }
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { runAsGroup: 10001, fsGroup: 10001, supplementalGroups: [2000] }
        containers:
          - name: app
            image: registry.example/web:1.4.2
