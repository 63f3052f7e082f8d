summary: ResourceQuota key has no effect
severity: warning
default: on
since: 0.1.0
docs: |
  The API server accepts any quota key with a slash, but enforces only keys that it knows. With a wrong key, usage stays
  at zero and nothing is limited.

  - `object`: `count/` needs the plural and the API group, so use `count/deployments.apps`, not `count/deployments`.
    Custom resource groups are not checked.
  - `device`: devices are counted only by request, so use `requests.nvidia.com/gpu`, not `limits.nvidia.com/gpu`.
  - `storage-class`: the key for a StorageClass is malformed.
links:
  - https://kubernetes.io/docs/concepts/policy/resource-quotas/

target: object
kinds: [core/ResourceQuota]
help: use the plural and the group from `kubectl api-resources`
cases:
  object: {}
  device:
    help: use `requests.` followed by the device name
  storage-class:
    help: |
      use a valid StorageClass quota key:
      spec:
        hard:
          fast.storageclass.storage.k8s.io/requests.storage: 500Gi

examples:
  bad:
    - |
      apiVersion: v1
      kind: ResourceQuota
      metadata: { name: team }
      spec:
        hard:
          count/deployments: "10"
        # ^^^^^^^^^^^^^^^^^ the quota of `count/deployments` counts nothing: they are counted by `count/deployments.apps`
          count/job.batch: "5"
        # ^^^^^^^^^^^^^^^ the quota of `count/job.batch` counts nothing: did you mean `count/jobs.batch`?
          count/ingresses.apps: "5"
        # ^^^^^^^^^^^^^^^^^^^^ the quota of `count/ingresses.apps` counts nothing: they are counted by `count/ingresses.networking.k8s.io`
          count/widgets: "5"
        # ^^^^^^^^^^^^^ the quota of `count/widgets` counts nothing: there is no `widgets` without a group
    - |
      apiVersion: v1
      kind: ResourceQuota
      metadata: { name: devices }
      spec:
        hard:
          limits.nvidia.com/gpu: "4"
        # ^^^^^^^^^^^^^^^^^^^^^ the quota of `limits.nvidia.com/gpu` counts nothing: devices are counted by `requests.nvidia.com/gpu`
          requests.nvidia.com/gpus: "4"
        # ^^^^^^^^^^^^^^^^^^^^^^^^ the quota of `requests.nvidia.com/gpus` counts nothing: did you mean `requests.nvidia.com/gpu`?
          fast.storageclass.storage.k8s.io/storage: 1Ti
        # ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ the quota of `fast.storageclass.storage.k8s.io/storage` counts nothing: of a class, `requests.storage` and `persistentvolumeclaims` are counted
  good:
    - |
      apiVersion: v1
      kind: ResourceQuota
      metadata: { name: team }
      spec:
        hard:
          pods: "10"
          requests.cpu: "4"
          count/secrets: "20"
          count/deployments.apps: "10"
          count/certificates.cert-manager.io: "5"
          requests.nvidia.com/gpu: "4"
          fast.storageclass.storage.k8s.io/persistentvolumeclaims: "5"
    - |
      # Keys for other resources, and a placeholder.
      apiVersion: v1
      kind: ResourceQuota
      metadata: { name: team }
      spec:
        hard:
          openshift.io/imagestreams: "10"
          "count/${PLURAL}": "1"
          requests.example.com/fpga: "1"
          requests.nvidia.com/mig-1g.5gb: "2"
