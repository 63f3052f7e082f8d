summary: Object is not used
severity: warning
default: opt-in
since: 0.1.0
concern: function
docs: |
  An unmounted claim costs money and stays empty. If a pod was meant to mount it, that pod is writing its data to
  ephemeral storage. Any mention of the name in another object counts as a use.

  The rule reports a claim that shares a file, chart or complete cluster with the workloads of its namespace. Otherwise,
  or if an operator creates pods, it appears only with `--show possible`.

  The opt-in case `object` also reports unreferenced ConfigMaps, Secrets, ServiceAccounts and roles. The
  `found-by-label` parameter lists label prefixes of objects that are discovered by label, such as dashboards.
  ConfigMaps and Secrets are skipped if a role in the files can read them all.
links:
  - https://kubernetes.io/docs/concepts/storage/persistent-volumes/#claims-as-volumes
peers:
  popeye: ["400", "401"]
params:
  found-by-label: [grafana_, grafana-, prometheus, sidecar, config.openshift.io/, rbac.authorization.k8s.io/aggregate-to-, argocd.argoproj.io/secret-type]
help: mount the claim, or remove it
cases:
  claim: {severity: warning, default: on}
  object: {severity: info, help: "refer to the object where it is needed, or remove it"}
examples:
  bad:
    - |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: metrics-data, namespace: shop}
      #                ^^^^^^^^^^^^ claim `metrics-data` is not mounted by any pod
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: metrics, namespace: shop}
      #                ------- other pods in this namespace
      spec:
        selector: {matchLabels: {app: metrics}}
        template:
          metadata: {labels: {app: metrics}}
          spec:
            containers: [{name: metrics, image: "ghcr.io/example/metrics:1.0.0"}]
            volumes: [{name: data, emptyDir: {}}]
    - text: |
        apiVersion: v1
        kind: Pod
        metadata: {name: web}
        #                --- other pods in this namespace
        spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
      files:
        storage.yaml: |
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: {name: uploads}
          #                ^^^^^^^ info: possible: claim `uploads` is not mounted by any pod
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}
    - |
      # A Secret with an old name, and an unbound ServiceAccount and role.
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      #                --- other pods in this namespace
      spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0", envFrom: [{secretRef: {name: web-keys}}]}]}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: web-keys}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: web-secrets}
      #                ^^^^^^^^^^^ info: Secret `web-secrets` is not referred to in the checked files
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: reader}
      #                ^^^^^^ info: ServiceAccount `reader` is not referred to in the checked files
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: read}
      #                ^^^^ info: Role `read` is not referred to in the checked files
      rules: []
  good:
    - |
      # An object named like its consumer, and an application that reads its configuration through the API.
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: sync}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {serviceAccountName: sync, containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: sync}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: sync}
      rules: [{apiGroups: [""], resources: [configmaps], verbs: [get, watch]}]
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: known-to-the-program}
    - |
      # In an argument, in the text of a file, by a label, by a type.
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0", args: [--config=shop/settings]}]}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {run.sh: 'kubectl get secret "keys"'}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: keys}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: board, labels: {grafana_dashboard: "1"}}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: registry}
      type: kubernetes.io/dockerconfigjson
    - |
      # Claims that are mounted, pre-created for a StatefulSet, used as a data source, or named in an argument.
      apiVersion: v1
      kind: List
      items:
        - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: uploads}, spec: {}}
        - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-0}, spec: {}}
        - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: scratch}, spec: {}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers: [{name: web, image: "ghcr.io/example/web:1.0.0", args: ["--claim=scratch"]}]
        volumes: [{name: uploads, persistentVolumeClaim: {claimName: uploads}}]
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec: {containers: [{name: db, image: "ghcr.io/example/db:1.0.0"}]}
        volumeClaimTemplates: [{metadata: {name: data}, spec: {}}]
    - |
      # The files define no pods.
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: uploads, namespace: shop}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: other}
      spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
