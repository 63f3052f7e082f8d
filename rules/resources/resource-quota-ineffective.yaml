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
        # ^^^^^^^^^^^^^^^^^ ResourceQuota `team` ignores the key `count/deployments`
          count/job.batch: "5"
        # ^^^^^^^^^^^^^^^ ResourceQuota `team` ignores the key `count/job.batch`
          count/ingresses.apps: "5"
        # ^^^^^^^^^^^^^^^^^^^^ ResourceQuota `team` ignores the key `count/ingresses.apps`
          count/widgets: "5"
        # ^^^^^^^^^^^^^ ResourceQuota `team` ignores the key `count/widgets`
    - |
      apiVersion: v1
      kind: ResourceQuota
      metadata: { name: devices }
      spec:
        hard:
          limits.nvidia.com/gpu: "4"
        # ^^^^^^^^^^^^^^^^^^^^^ ResourceQuota `devices` ignores the key `limits.nvidia.com/gpu`
          requests.nvidia.com/gpus: "4"
        # ^^^^^^^^^^^^^^^^^^^^^^^^ ResourceQuota `devices` ignores the key `requests.nvidia.com/gpus`
          fast.storageclass.storage.k8s.io/storage: 1Ti
        # ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ ResourceQuota `devices` ignores the key `fast.storageclass.storage.k8s.io/storage`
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
