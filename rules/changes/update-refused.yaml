summary: API server refuses the update
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  Some fields cannot change once an object exists, such as a selector, a `roleRef` or the template of a Job. After the
  change is merged, every deployment fails until the object is deleted.

  Revert the change, give the object a new name, or delete it before you deploy. The help of each finding describes the impact. Custom resources are checked with the `oldSelf` rules of their CRD, if it is in the project or in a
  `--schema-location`.

  Objects that are deleted first are not reported: hooks, and objects that Flux or Argo CD updates by force. If your
  Jobs always expire before the next deployment, ignore the case `job-with-ttl`.

  This rule needs `--since` or `--diff-base`.
links:
  - https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#label-selector-updates

help: give the object a new name, or delete it first
cases:
  immutable: {}
  transition-rule: {}
  job-with-ttl: { help: "give it a new name, or deploy after it has expired" }
  shrink: { help: "keep the size, or copy the data to a new, smaller claim" }
  grow: { help: "set `allowVolumeExpansion: true` in the StorageClass, if its driver supports that" }
  strategy: { help: "run `kubectl edit` once to set the type and remove `rollingUpdate`" }
  stored-version: { help: keep the version until all objects are migrated and `status.storedVersions` is updated }
  assigned: { severity: warning, help: compare it with the value that `kubectl get` shows }

examples:
  bad:
    - text: |
        # The label was `web` before.
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          selector: { matchLabels: { app: shop } }
          #                               ^^^^ `spec.selector` of Deployment `web` cannot be changed
          template:
            metadata: { labels: { app: shop } }
            spec:
              containers: [{ name: web, image: "web:1.4" }]
      was: { "shop": "web" }
    - text: |
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: { name: data }
        spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 20G } } }
        #                                                                       ^^^ PersistentVolumeClaim `data` cannot shrink from `20Gi`
      was: { "20G": "20Gi" }
  good:
    - text: |
        # The same size as `20Gi` before.
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: { name: data }
        spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 20480Mi } } }
      was: { "20480Mi": "20Gi" }
    - text: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web, annotations: { kustomize.toolkit.fluxcd.io/force: enabled } }
        spec:
          selector: { matchLabels: { app: shop } }
          template:
            metadata: { labels: { app: shop } }
            spec:
              containers: [{ name: web, image: "web:1.4" }]
      was: { "shop": "web" }
