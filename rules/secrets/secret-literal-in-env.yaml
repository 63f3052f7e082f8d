summary: Environment variable contains a plain-text secret
severity: warning
default: on
since: 0.1.0
docs: |
  Anyone who can read the repository or view pods can read a literal password. It also stays in the Git history and in
  old ReplicaSets. Move it to a Secret, and change the password.

  The rule checks names such as `…_PASSWORD`, `…_TOKEN` and `…_SECRET_KEY`. It skips paths, addresses, options (`true`,
  `required`), numbers, durations, variables, Secret names, placeholders and chart tests. List exceptions in
  `allowed-names` or `allowed-values`.

  Three opt-in cases have low confidence:

  - `to-come`: a dummy value (`your-password`) is meant to be replaced.
  - `mentioned`: the name is ambiguous (`SECRET_SHOP`, `TLS_SECRET`).
  - `any-value`: the name suggests a secret, but the value does not look like one.

  Passwords in URLs and in command-line flags (`argument`) are also reported.
links:
  - https://kubernetes.io/docs/concepts/configuration/secret/
  - https://kubernetes.io/docs/tasks/inject-data-application/distribute-credentials-secure/
peers:
  kube-linter: [env-var-secret]
  polaris: [sensitiveContainerEnvVar]
  kubescape: [C-0012, C-0259]
  monokle: [KBP111]

topic: plain-text-secret
target: container
unless: [helm-test]
help: |
  move the value to a Secret and refer to it:
  env:
    - name: DB_PASSWORD
      valueFrom:
        secretKeyRef: { name: db, key: password }
params:
  allowed-names: []
  allowed-values: []
cases:
  argument: { help: "read it from a Secret into a variable, and pass `$(VARIABLE)`" }
  to-come: { severity: info, default: opt-in }
  mentioned: { severity: info, default: opt-in }
  any-value: { severity: info, default: opt-in }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: shop }
      spec:
        selector: { matchLabels: { app: shop } }
        template:
          metadata: { labels: { app: shop } }
          spec:
            containers:
              - name: shop
                image: registry.example/shop:1.4.2
                env:
                  - name: DB_PASSWORD
                    value: s3cr3t-of-the-shop
                    #      ^^^^^^^^^^^^^^^^^^ variable `DB_PASSWORD` of container `shop` contains a plain-text secret
                  - { name: sessionSecret, value: "changeme" }
                  #                               ^^^^^^^^^^ variable `sessionSecret` of container `shop` contains a plain-text secret
                  - { name: ADMIN_PASSWORD, value: SUPERSECRET }
                  #                                ^^^^^^^^^^^ variable `ADMIN_PASSWORD` of container `shop` contains a plain-text secret
                  - { name: AWS_SECRET_ACCESS_KEY, value: "minio123" }
                  #                                       ^^^^^^^^^^ variable `AWS_SECRET_ACCESS_KEY` of container `shop` contains a plain-text secret
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: shop }
      spec:
        containers:
          - name: shop
            image: registry.example/shop:1.4.2
            env:
              - { name: DB_PASSWORD, value: your-password-here }
              #                             ^^^^^^^^^^^^^^^^^^ info: possible: variable `DB_PASSWORD` of container `shop` is a placeholder for a secret
              - { name: WEBHOOK_SECRET, value: webhook-server-cert }
              #                                ^^^^^^^^^^^^^^^^^^^ info: possible: variable `WEBHOOK_SECRET` of container `shop` might contain a plain-text secret
              - { name: SECRET_SHOP, value: hunter }
              #                             ^^^^^^ info: possible: variable `SECRET_SHOP` of container `shop` might contain a plain-text secret
              - { name: ADMIN_PASSWORD, value: "1234" }
              #                                ^^^^^^ variable `ADMIN_PASSWORD` of container `shop` contains a plain-text secret
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: shop }
      spec:
        containers:
          - name: shop
            image: registry.example/shop:1.4.2
            env:
              - name: DB_PASSWORD
                valueFrom: { secretKeyRef: { name: shop, key: password } }
              - { name: COPY_PASSWORD, value: $(DB_PASSWORD) }
              - { name: LATER_PASSWORD, value: '${PASSWORD}' }
              - { name: EMPTY_PASSWORD, value: "" }
              - { name: OPENAI_API_KEY, value: unused }
              - { name: NGC_API_KEY, value: nvapi-NVKEY }
    - |
      # Variables for a secret's location, format or presence.
      apiVersion: v1
      kind: Pod
      metadata: { name: shop }
      spec:
        containers:
          - name: shop
            image: registry.example/shop:1.4.2
            env:
              - { name: SECRETS_DIR, value: secrets }
              - { name: APP_SECRET_KEY_PATH, value: keys/app }
              - { name: MYSQL_PASSWORD_FILE, value: password.txt }
              - { name: GOOGLE_APPLICATION_CREDENTIALS, value: /var/run/key.json }
              - { name: ALLOW_EMPTY_PASSWORD, value: "yes" }
              - { name: TOKEN_TTL, value: 30m }
              - { name: AUTH_TOKEN, value: "true" }
              - { name: ETCD_INITIAL_CLUSTER_TOKEN, value: etcd-cluster-k8s }
              - { name: TOKEN_SECRET, value: 'vault:secret/data/shop#token' }
              - { name: MAX_TOKEN, value: four-thousand }
              - { name: PASSWORD_COMPLEXITY, value: "lower,upper" }
              - { name: GOOGLE_API_KEY, value: GOOGLE_API_KEY_VAL }
              - { name: MINIO_ACCESS_KEY, value: minio }
