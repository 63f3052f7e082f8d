summary: Container runs with a low user or group ID
severity: info
default: opt-in
since: 0.1.0
docs: |
  Low IDs belong to the node's services and first users. A container that escapes with such an ID can access their
  files. The `min` parameter sets the lowest accepted ID.

  This is a strict rule, because many images use 999 or 1000. A missing ID counts as low unless you disable
  `absent-is-failure`. Pods with `hostUsers: false` are skipped, because their IDs are remapped.
links:
  - https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
peers:
  kube-score: [container-security-context-user-group-id]
  kubesec: [RunAsUser, RunAsGroup]
  trivy: [KSV-0020, KSV-0021]
  checkov: [CKV_K8S_40]
  kics: [02323c00-cdc3-4fdc-a310-4f2b3e7a1660]
  datree: [CONTAINERS_INCORRECT_RUNASUSER_VALUE_LOWUID, CONTAINERS_INCORRECT_RUNASGROUP_VALUE_LOWGID]
  monokle: [KBP104, KBP105, OPA-KSV020, OPA-KSV021]

target: container
unless: [windows-pod]
when:
  pod: { properties: { hostUsers: { not: { const: false } } } }
message: container `{name}` might share an ID with an account on the node
help: |
  use a high ID:
  securityContext:
    runAsUser: 10001
    runAsGroup: 10001
params:
  min: 10000
  absent-is-failure: true
cases:
  user:
    message: container `{name}` might share its user ID with a user on the node
    assert:
      anyOf:
        - not: { param: absent-is-failure }
        - required: [securityContext]
          properties: { securityContext: { anyOf: [{ required: [runAsUser] }, { required: [runAsGroup] }] } }
      properties:
        securityContext: { properties: { runAsUser: { minimum: { param: min } } } }
  group:
    message: container `{name}` might share its group ID with a group on the node
    assert:
      anyOf:
        - not: { param: absent-is-failure }
        - required: [securityContext]
          properties: { securityContext: { anyOf: [{ required: [runAsUser] }, { required: [runAsGroup] }] } }
      properties:
        securityContext: { properties: { runAsGroup: { minimum: { param: min } } } }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext:
              runAsUser: 1000
              #          ^^^^ container `app` might share its user ID with a user on the node
              runAsGroup: 100
              #           ^^^ container `app` might share its group ID with a group on the node
          - name: helper
          # ^^^^ container `helper` might share its group ID with a group on the node
          # ^^^^ container `helper` might share its user ID with a user on the node
            image: registry.example/helper:1.4.2
    - params: { min: 1000, absent-is-failure: false }
      text: |
        # Containers without an ID inherit the pod's.
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: db }
        spec:
          serviceName: db
          selector: { matchLabels: { app: db } }
          template:
            metadata: { labels: { app: db } }
            spec:
              securityContext: { runAsUser: 999 }
              #                             ^^^ container `db` might share its user ID with a user on the node
              initContainers:
                - name: setup
                  image: registry.example/setup:1.4.2
                  securityContext: { runAsUser: 1000, runAsGroup: 0 }
                  #                                               ^ container `setup` might share its group ID with a group on the node
              containers:
                - { name: db, image: registry.example/db:16.4 }
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { runAsUser: 10001, runAsGroup: 10000 }
        containers:
          - name: app
            image: registry.example/web:1.4.2
    - |
      # One explicit high ID is enough.
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext: { runAsUser: 20000 }
          - name: helper
            image: registry.example/helper:1.4.2
            securityContext: { runAsGroup: 20000 }
