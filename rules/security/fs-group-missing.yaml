summary: Non-root pod has a writable volume but no `fsGroup`
severity: info
default: opt-in
since: 0.1.0
docs: |
  A new volume is owned by root, so a non-root container might be unable to write to it. Permissive storage drivers
  often hide this during development.

  Set `fsGroup` to the application's group, and the kubelet assigns the volume to it. A root init container that changes
  the owner also works. NFS and `hostPath` ignore `fsGroup`, so set the owner on the server instead.
links:
  - https://kubernetes.io/docs/tasks/configure-pod-container/security-context/#set-the-security-context-for-a-pod
  - https://kubernetes.io/docs/tasks/configure-pod-container/security-context/#configure-volume-permission-and-ownership-change-policy-for-pods
peers:
  kubescape: [C-0211]

target: pod
unless: [windows-pod]
help: |
  set the group that owns the volume:
  securityContext:
    fsGroup: 10001
    fsGroupChangePolicy: OnRootMismatch

examples:
  bad:
    - |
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
          # ^^^^^^^^^^^^^^^ non-root container `db` writes to volume `data` without an `fsGroup`
            containers:
              - name: db
                image: registry.example/db:16.4
                volumeMounts: [{ name: data, mountPath: /data }]
                #                      ---- mounted here
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 8Gi } } }
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
      #^^^ non-root container `app` writes to volume `files` without an `fsGroup`
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext: { runAsNonRoot: true }
            volumeMounts:
              - name: files
                #     ----- mounted here
                mountPath: /files
        volumes:
          - { name: files, persistentVolumeClaim: { claimName: web } }
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { runAsUser: 999, fsGroup: 999 }
        containers:
          - name: app
            image: registry.example/web:1.4.2
            volumeMounts: [{ name: files, mountPath: /files }]
        volumes:
          - { name: files, persistentVolumeClaim: { claimName: web } }
    - |
      # A read-only mount, another volume type, and an init container that changes the owner.
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext: { runAsUser: 999 }
            volumeMounts: [{ name: files, mountPath: /files, readOnly: true }, { name: tmp, mountPath: /tmp }]
        volumes:
          - { name: files, persistentVolumeClaim: { claimName: web } }
          - { name: tmp, emptyDir: {} }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: db }
      spec:
        initContainers:
          - name: volume-permissions
            image: registry.example/os-shell:12
            securityContext: { runAsUser: 0 }
            command: [chown, -R, '999', /data]
        containers:
          - name: db
            image: registry.example/db:16.4
            securityContext: { runAsUser: 999 }
            volumeMounts: [{ name: data, mountPath: /data }]
        volumes:
          - { name: data, persistentVolumeClaim: { claimName: db } }
