summary: Object waits for an object from a later sync wave
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  Argo CD starts a wave only when all objects of the earlier waves are healthy. If one of them needs an object from a
  later wave or phase, the sync never ends. An earlier sync can hide this until you rebuild the cluster.

  The rule checks the ConfigMaps, Secrets, claims and ServiceAccount of a workload, the issuer of a Certificate, and the
  store of an ExternalSecret. Both objects must be in the same file or build. An object without a wave is in wave 0.

  Namespaces and CRDs are not reported, because Argo CD moves them before their users.
links:
  - https://argo-cd.readthedocs.io/en/stable/user-guide/sync-waves/

target: object
needs: [argocd.argoproj.io/sync-wave, argocd.argoproj.io/hook]
help: move the needed object to the same or an earlier wave

examples:
  bad:
    - |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: migrate, annotations: {argocd.argoproj.io/hook: PreSync}}
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: migrate
                image: registry.example/shop:1.4.2
                envFrom: [{configMapRef: {name: shop}}]
                #                               ^^^^ Job `migrate` in phase `PreSync` waits for ConfigMap `shop` from wave 0
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: shop}
      #                ---- applied in wave 0
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: shop}
      spec:
        containers: [{name: shop, image: "registry.example/shop:1.4.2"}]
        volumes:
          - {name: login, secret: {secretName: login}}
          #                                    ^^^^^ Pod `shop` in wave 0 waits for Secret `login` from wave 1
      ---
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: login, annotations: {argocd.argoproj.io/sync-wave: "1"}}
      #                ----- applied in wave 1
      spec:
        secretStoreRef: {kind: SecretStore, name: vault}
        #                                         ^^^^^ ExternalSecret `login` in wave 1 waits for SecretStore `vault` from wave 2
      ---
      apiVersion: external-secrets.io/v1
      kind: SecretStore
      metadata: {name: vault, annotations: {argocd.argoproj.io/sync-wave: "2"}}
      #                ----- applied in wave 2
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: shop, annotations: {argocd.argoproj.io/sync-wave: "-1"}}
      spec:
        containers:
          - name: shop
            image: registry.example/shop:1.4.2
            envFrom: [{configMapRef: {name: early}}, {configMapRef: {name: late, optional: true}}]
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: early, annotations: {argocd.argoproj.io/hook: PreSync, argocd.argoproj.io/sync-wave: "5"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: late}
    - |
      # Argo CD does not wait for the pods of a CronJob.
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: report}
      spec:
        schedule: "0 6 * * *"
        jobTemplate:
          spec:
            template:
              spec:
                serviceAccountName: report
                containers: [{name: report, image: "registry.example/report:1.4.2"}]
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: report, annotations: {argocd.argoproj.io/sync-wave: "1"}}
