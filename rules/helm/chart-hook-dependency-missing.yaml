summary: Helm hook needs an object that is created later
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  Helm waits for each hook Job or Pod before it creates the next object. A `pre-install` hook therefore cannot use an ordinary
  ServiceAccount, ConfigMap, Secret or claim of its release. Its pod never starts, and the first installation times out.
  Upgrades hide the mistake, because the object exists by then.

  Give the hook its own copy of the object, as a hook with a lower weight. Or run the hook at `post-install`.

  - `weight`: both are hooks of one event. Helm sorts them by `helm.sh/hook-weight`, and then by name.

  In output that Helm has printed earlier, the severity is `warning`.
links:
  - https://helm.sh/docs/topics/charts_hooks/
target: pod
help: create the object in an earlier hook, or use `post-install`
cases:
  weight: { help: give the object a lower `helm.sh/hook-weight` than the hook }
examples:
  bad:
    - path: templates/all.yaml
      files:
        Chart.yaml: |
          {apiVersion: v2, name: shop, version: 1.0.0}
      text: |
        apiVersion: batch/v1
        kind: Job
        metadata:
          name: migrate
          annotations: { helm.sh/hook: "pre-install,pre-upgrade" }
        spec:
          template:
            spec:
              restartPolicy: Never
              containers: [{ name: app, image: "ghcr.io/example/app:1.0.0" }]
              serviceAccountName: shop
            # ^^^^^^^^^^^^^^^^^^ hook `migrate` needs ServiceAccount `shop`, which is created after it
        ---
        apiVersion: v1
        kind: ServiceAccount
        metadata:
          name: shop
          #     ---- created after the hook
    - path: templates/all.yaml
      files:
        Chart.yaml: |
          {apiVersion: v2, name: shop, version: 1.0.0}
      text: |
        # With equal weights, `migrate` comes before `settings`.
        apiVersion: batch/v1
        kind: Job
        metadata:
          name: migrate
          annotations: { helm.sh/hook: pre-install }
        spec:
          template:
            spec:
              restartPolicy: Never
              containers: [{ name: app, image: "ghcr.io/example/app:1.0.0" }]
              volumes: [{ name: settings, secret: { secretName: settings } }]
              #                                     ^^^^^^^^^^ hook `migrate` needs Secret `settings`, which is created after it
        ---
        apiVersion: v1
        kind: Secret
        metadata:
          name: settings
          #     -------- created after the hook
          annotations: { helm.sh/hook: pre-install }
    - path: templates/all.yaml
      files:
        Chart.yaml: |
          {apiVersion: v2, name: shop, version: 1.0.0}
      text: |
        apiVersion: batch/v1
        kind: Job
        metadata:
          name: migrate
          annotations: { helm.sh/hook: post-install }
        spec:
          template:
            spec:
              restartPolicy: Never
              containers: [{ name: app, image: "ghcr.io/example/app:1.0.0" }]
              serviceAccountName: admin
            # ^^^^^^^^^^^^^^^^^^ hook `migrate` needs ServiceAccount `admin`, which is created after it
        ---
        apiVersion: v1
        kind: ServiceAccount
        metadata:
          name: admin
          #     ----- created after the hook
          annotations: { helm.sh/hook: post-install, helm.sh/hook-weight: "5" }
  good:
    - path: templates/all.yaml
      files:
        Chart.yaml: |
          {apiVersion: v2, name: shop, version: 1.0.0}
      text: |
        # One has a lower weight, and the other an earlier name.
        apiVersion: batch/v1
        kind: Job
        metadata:
          name: migrate
          annotations: { helm.sh/hook: pre-install }
        spec:
          template:
            spec:
              restartPolicy: Never
              containers: [{ name: app, image: "ghcr.io/example/app:1.0.0" }]
              serviceAccountName: shop
              volumes: [{ name: settings, secret: { secretName: database } }]
        ---
        apiVersion: v1
        kind: ServiceAccount
        metadata:
          name: shop
          annotations: { helm.sh/hook: pre-install, helm.sh/hook-weight: "-1" }
        ---
        apiVersion: v1
        kind: Secret
        metadata:
          name: database
          annotations: { helm.sh/hook: pre-install }
    - path: templates/all.yaml
      files:
        Chart.yaml: |
          {apiVersion: v2, name: shop, version: 1.0.0}
      text: |
        # The account exists after the installation.
        apiVersion: batch/v1
        kind: Job
        metadata:
          name: migrate
          annotations: { helm.sh/hook: "post-install,pre-upgrade" }
        spec:
          template:
            spec:
              restartPolicy: Never
              containers: [{ name: app, image: "ghcr.io/example/app:1.0.0" }]
              serviceAccountName: shop
        ---
        apiVersion: v1
        kind: ServiceAccount
        metadata:
          name: shop
    - path: templates/all.yaml
      files:
        Chart.yaml: |
          {apiVersion: v2, name: shop, version: 1.0.0}
      text: |
        # The Secret is optional, and the account is not from this chart.
        apiVersion: batch/v1
        kind: Job
        metadata:
          name: migrate
          annotations: { helm.sh/hook: pre-install }
        spec:
          template:
            spec:
              restartPolicy: Never
              containers: [{ name: app, image: "ghcr.io/example/app:1.0.0" }]
              serviceAccountName: shop
              volumes: [{ name: settings, secret: { secretName: settings, optional: true } }]
        ---
        apiVersion: v1
        kind: Secret
        metadata:
          name: settings
    - path: templates/all.yaml
      files:
        Chart.yaml: |
          {apiVersion: v2, name: shop, version: 1.0.0}
      text: |
        # A hook creates the account before the release does.
        apiVersion: batch/v1
        kind: Job
        metadata:
          name: migrate
          annotations: { helm.sh/hook: pre-install }
        spec:
          template:
            spec:
              restartPolicy: Never
              containers: [{ name: app, image: "ghcr.io/example/app:1.0.0" }]
              serviceAccountName: shop
        ---
        apiVersion: v1
        kind: ServiceAccount
        metadata:
          name: shop
        ---
        apiVersion: v1
        kind: ServiceAccount
        metadata:
          name: shop
          annotations: { helm.sh/hook: pre-install, helm.sh/hook-weight: "-1", helm.sh/hook-delete-policy: hook-succeeded }
