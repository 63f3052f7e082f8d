summary: Hook has an invalid event or unsafe cleanup
severity: error
default: opt-in
since: 0.1.0
concern: function
docs: |
  An object with `helm.sh/hook` is not part of the release. Helm creates it at the events that the annotation lists.

  - `invalid-hook`: Helm silently skips an object with an unknown event, so the hook never runs. Helm 2's `crd-install`
    is accepted, because charts keep it on purpose.
  - `ttl-zero` (warning): Argo CD waits until it sees the hook finish. If the Job is deleted immediately, the sync hangs.
  - `claim-deleted` (warning): by default, Helm and Argo CD delete a hook before they create it again. A claim then loses its
    data, or the update hangs while a pod uses it. A claim that only other hooks use is not reported.
  - `delete-policy-missing` (opt-in): the Job or Pod remains until the next run replaces it.
links:
  - https://helm.sh/docs/topics/charts_hooks/
  - https://github.com/argoproj/argo-cd/issues/6880
target: object
cases:
  invalid-hook:
    severity: error
    default: on
    help: use a Helm hook event such as `pre-upgrade`
  ttl-zero:
    severity: warning
    default: on
    help: |
      use a hook deletion policy instead:
      metadata:
        annotations:
          helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
  claim-deleted:
    severity: warning
    default: on
    help: remove the hook annotations; in Argo CD, order the claim with `sync-wave`
  delete-policy-missing:
    severity: info
    help: |
      delete the hook after it succeeds:
      metadata:
        annotations:
          helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
examples:
  bad:
    - |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: migrate
        annotations:
          helm.sh/hook: pre-instal,pre-upgrade
          #             ^^^^^^^^^^^^^^^^^^^^^^ hook event `pre-instal` is unknown, so Helm skips the object
          helm.sh/hook-delete-policy: hook-succeeded
      spec: { template: { spec: { restartPolicy: Never, containers: [{ name: migrate, image: "ghcr.io/example/migrate:1.0.0" }] } } }
    - |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: warm-up
        annotations: { helm.sh/hook: post-install, helm.sh/hook-delete-policy: before-hook-creation }
      spec:
        ttlSecondsAfterFinished: 0
        #                        ^ warning: hook `warm-up` might be deleted before Argo CD sees it finish
        template: { spec: { restartPolicy: Never, containers: [{ name: warm-up, image: "ghcr.io/example/warm-up:1.0.0" }] } }
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: smoke, annotations: { helm.sh/hook: test } }
      #                                       ^^^^^^^^^^^^ info: hook `smoke` is not deleted until its next run
      spec: { restartPolicy: Never, containers: [{ name: smoke, image: "ghcr.io/example/smoke:1.0.0" }] }
    - |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: wiki
        annotations:
          argocd.argoproj.io/hook: PreSync
          #                        ^^^^^^^ warning: claim `wiki` is a hook, so it is deleted on every sync
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: shop
        annotations:
          helm.sh/hook: pre-install,pre-upgrade
          #             ^^^^^^^^^^^^^^^^^^^^^^^ warning: claim `shop` is a hook, so it is deleted on every upgrade
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: mail
        annotations:
          helm.sh/hook: pre-install
          #             ^^^^^^^^^^^ warning: claim `mail` is a hook, so it is deleted right after it is created
          helm.sh/hook-delete-policy: hook-succeeded
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: app }
      spec:
        volumes: [{ name: data, persistentVolumeClaim: { claimName: mail } }]
        containers: [{ name: app, image: "ghcr.io/example/app:1.0.0", volumeMounts: [{ name: data, mountPath: /data }] }]
  good:
    - |
      # Helm creates the first claim once, and Argo CD keeps the second. The third is scratch space for a hook.
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: shop
        annotations:
          helm.sh/hook: pre-install
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: wiki
        annotations:
          argocd.argoproj.io/hook: PreSync
          argocd.argoproj.io/hook-delete-policy: HookFailed
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: scratch
        annotations:
          argocd.argoproj.io/hook: PreSync
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: app, annotations: { argocd.argoproj.io/hook: PreSync } }
      spec:
        volumes: [{ name: data, persistentVolumeClaim: { claimName: scratch } }]
        containers: [{ name: app, image: "ghcr.io/example/app:1.0.0", volumeMounts: [{ name: data, mountPath: /data }] }]
    - |
      # Helm ignores case and spaces in events. A ConfigMap needs no policy.
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: settings, annotations: { helm.sh/hook: "Pre-Install, pre-upgrade" } }
      data: { mode: quick }
    - |
      # No hook, a placeholder, and a Helm 2 hook.
      apiVersion: batch/v1
      kind: Job
      metadata: { name: report }
      spec: { ttlSecondsAfterFinished: 0, template: { spec: { restartPolicy: Never, containers: [{ name: report, image: "ghcr.io/example/report:1.0.0" }] } } }
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: later, annotations: { helm.sh/hook: "${EVENT}" } }
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: old, annotations: { helm.sh/hook: crd-install } }
