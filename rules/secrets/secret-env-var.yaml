summary: Secret is passed as an environment variable
severity: info
default: opt-in
since: 0.1.0
docs: |
  Environment variables leak into child processes, crash reports and logs. Anyone who can run a command in the container
  can read them. They also keep the old value after a rotation until the container restarts.

  Mount the Secret as a file, which updates automatically. Many applications accept a path (`…_PASSWORD_FILE`).

  This is a strict rule: nearly every chart uses variables.
links:
  - https://kubernetes.io/docs/concepts/configuration/secret/#using-secrets-as-files-from-a-pod
peers:
  kube-linter: [read-secret-from-env-var]
  kubesec: [SecretsAsEnvironmentVariables]
  checkov: [CKV_K8S_35]
  kics: [3d658f8b-d988-41a0-a841-40043121de1e]
  kubescape: [C-0207]
  datree: [CIS_INVALID_KEY_SECRETKEYREF_SECRETREF]
  monokle: [KBP112]
  cis: ['5.4.1']

target: container
message: container `{name}` has a Secret in its environment
help: |
  mount the Secret as a file:
  volumeMounts:
    - { name: credentials, mountPath: /etc/credentials, readOnly: true }
cases:
  key-ref:
    assert:
      properties:
        env: { items: { properties: { valueFrom: { properties: { secretKeyRef: false } } } } }
  env-from:
    message: container `{name}` has a whole Secret in its environment
    assert:
      properties:
        envFrom: { items: { properties: { secretRef: false } } }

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
            envFrom:
              - secretRef: { name: web }
              # ^^^^^^^^^ container `app` has a whole Secret in its environment
            env:
              - name: TOKEN
                valueFrom:
                  secretKeyRef: { name: web, key: token }
                # ^^^^^^^^^^^^ container `app` has a Secret in its environment
    - |
      # Single keys and whole Secrets, in short-lived and long-running containers.
      apiVersion: batch/v1
      kind: Job
      metadata: { name: migrate }
      spec:
        template:
          spec:
            restartPolicy: Never
            initContainers:
              - name: wait
                image: registry.example/wait:1.4.2
                env: [{ name: PGPASSWORD, valueFrom: { secretKeyRef: { name: db, key: password, optional: true } } }]
                #                                      ^^^^^^^^^^^^ container `wait` has a Secret in its environment
            containers:
              - name: migrate
                image: registry.example/migrate:1.4.2
                envFrom: [{ configMapRef: { name: db } }, { prefix: DB_, secretRef: { name: db } }]
                #                                                        ^^^^^^^^^ container `migrate` has a whole Secret in its environment
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/web:1.4.2
            envFrom: [{ configMapRef: { name: web } }]
            env:
              - { name: TOKEN_FILE, value: /etc/credentials/token }
              - { name: MODE, valueFrom: { configMapKeyRef: { name: web, key: mode } } }
            volumeMounts: [{ name: credentials, mountPath: /etc/credentials, readOnly: true }]
        volumes:
          - { name: credentials, secret: { secretName: web } }
    - |
      # Settings of the pod itself, a Secret among other files, and a controller that reads one.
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
                image: registry.example/db:16.4
                env: [{ name: NODE, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }]
                volumeMounts: [{ name: all, mountPath: /etc/db, readOnly: true }]
            volumes:
              - name: all
                projected: { sources: [{ secret: { name: db } }, { configMap: { name: db } }] }
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: ScrapeConfig
      metadata: { name: db }
      spec: { basicAuth: { username: { name: db, key: user }, password: { name: db, key: password } } }
