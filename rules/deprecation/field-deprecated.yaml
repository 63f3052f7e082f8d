summary: Field is deprecated
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  Stable APIs keep their deprecated fields, but these might have no effect.

  - `serviceAccount` is the old name of `serviceAccountName`. It works alone, but is ignored if the two differ. Equal
    values are accepted, because the API server fills in both.
  - `loadBalancerIP` behaves differently with each provider, and many ignore it (case `load-balancer-ip`, severity
    `info`).
links:
  - https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/pod-v1/#PodSpec
  - https://kubernetes.io/docs/concepts/services-networking/service/#loadbalancer
peers:
  kube-linter: [deprecated-service-account-field]
  kubescape: [C-0294]

target: object
cases:
  service-account: {}
  load-balancer-ip: { severity: info }
  topology-keys: {}
  generic: {}

examples:
  bad:
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: "0 6 * * 1"
        jobTemplate:
          spec:
            template:
              spec:
                serviceAccount: reporter
      #         ^^^^^^^^^^^^^^ info: CronJob `report` uses the deprecated field `serviceAccount`
                restartPolicy: Never
                containers: [{ name: report, image: registry.example/report:1.4.2 }]
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        serviceAccountName: web
        serviceAccount: api
      # ^^^^^^^^^^^^^^ `serviceAccount: api` is ignored because `serviceAccountName` is `web`
        containers: [{ name: web, image: registry.example/web:1.4.2 }]
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec:
        type: LoadBalancer
        loadBalancerIP: 192.0.2.7
      # ^^^^^^^^^^^^^^ info: Service `web` uses `loadBalancerIP`, deprecated since Kubernetes 1.24
        ports: [{ port: 80 }]
      ---
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: scratch }
      spec:
        persistentVolumeReclaimPolicy: Recycle
      #                                ^^^^^^^ PersistentVolume `scratch` uses the deprecated reclaim policy `Recycle`
        nfs: { server: nas.example, path: /scratch }
    - kubernetes: "1.21"
      text: |
        apiVersion: v1
        kind: Service
        metadata: { name: web }
        spec:
          topologyKeys: [kubernetes.io/hostname, "*"]
        # ^^^^^^^^^^^^ Service `web` uses `topologyKeys`, which Kubernetes 1.22 removes
          ports: [{ port: 80 }]
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        serviceAccountName: web
        serviceAccount: web
        containers: [{ name: web, image: registry.example/web:1.4.2 }]
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        serviceAccountName: ${ACCOUNT}
        serviceAccount: api
        containers: [{ name: api, image: registry.example/api:1.4.2 }]
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec:
        type: LoadBalancer
        loadBalancerIP: ""
        ports: [{ port: 80 }]
