# Short valid objects that use many fields. main.go mutates one field at a time.
apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web }, annotations: { example.org/owner: us } }
spec:
  restartPolicy: Always
  serviceAccountName: web
  priorityClassName: high
  terminationGracePeriodSeconds: 30
  dnsPolicy: None
  dnsConfig: { nameservers: [192.0.2.1], searches: [example.org], options: [{ name: ndots, value: "2" }] }
  hostAliases: [{ ip: 192.0.2.2, hostnames: [db.example.org] }]
  securityContext: { runAsUser: 1000, fsGroup: 1000, seccompProfile: { type: Localhost, localhostProfile: web.json }, sysctls: [{ name: net.core.somaxconn, value: "1" }] }
  tolerations: [{ key: dedicated, operator: Equal, value: web, effect: NoExecute, tolerationSeconds: 60 }]
  topologySpreadConstraints: [{ maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, minDomains: 2, labelSelector: { matchLabels: { app: web } } }]
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: disk, operator: In, values: [ssd] }] }] }
      preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 10, preference: { matchExpressions: [{ key: cores, operator: Gt, values: ["4"] }] } }]
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: host, labelSelector: { matchExpressions: [{ key: app, operator: Exists }] } }]
  initContainers: [{ name: proxy, image: registry.example/proxy:2, restartPolicy: Always, startupProbe: { exec: { command: [ready] } } }]
  containers:
    - name: web
      image: registry.example/web:1
      ports: [{ name: http, containerPort: 8080, hostPort: 8080, protocol: TCP }]
      env:
        - { name: COLOR, value: blue }
        - { name: KEY, valueFrom: { secretKeyRef: { name: web, key: key } } }
        - { name: NODE, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
        - { name: CPUS, valueFrom: { resourceFieldRef: { resource: limits.cpu, divisor: "1" } } }
      envFrom: [{ prefix: APP_, configMapRef: { name: web } }]
      resources: { requests: { cpu: 100m, memory: 64Mi }, limits: { memory: 128Mi } }
      volumeMounts: [{ name: data, mountPath: /data, subPath: web, readOnly: true }, { name: all, mountPath: /all }]
      livenessProbe: { httpGet: { path: /, port: http }, periodSeconds: 5, terminationGracePeriodSeconds: 5 }
      readinessProbe: { tcpSocket: { port: 8080 } }
      lifecycle: { preStop: { sleep: { seconds: 5 } } }
      securityContext: { privileged: false, allowPrivilegeEscalation: false, runAsGroup: 1000, capabilities: { drop: [ALL] } }
  volumes:
    - { name: data, persistentVolumeClaim: { claimName: data } }
    - name: all
      projected:
        defaultMode: 292
        sources: [{ secret: { name: web, items: [{ key: key, path: key.pem, mode: 256 }] } }, { serviceAccountToken: { path: token, expirationSeconds: 3600 } }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: web }
spec:
  replicas: 2
  minReadySeconds: 5
  progressDeadlineSeconds: 60
  revisionHistoryLimit: 2
  strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 25%, maxUnavailable: 0 } }
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: web, image: registry.example/web:1 }] }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  podManagementPolicy: Parallel
  updateStrategy: { type: RollingUpdate, rollingUpdate: { partition: 1 } }
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Delete, whenScaled: Retain }
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec: { containers: [{ name: db, image: registry.example/db:1, volumeMounts: [{ name: data, mountPath: /data }] }] }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], storageClassName: fast, resources: { requests: { storage: 1Gi } } }
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: agent }
spec:
  updateStrategy: { type: RollingUpdate, rollingUpdate: { maxUnavailable: 1 } }
  selector: { matchLabels: { app: agent } }
  template:
    metadata: { labels: { app: agent } }
    spec:
      hostNetwork: true
      containers: [{ name: agent, image: registry.example/agent:1, ports: [{ containerPort: 9100, hostPort: 9100 }] }]
---
apiVersion: batch/v1
kind: Job
metadata: { name: import }
spec:
  completionMode: Indexed
  completions: 4
  parallelism: 2
  backoffLimitPerIndex: 1
  maxFailedIndexes: 2
  activeDeadlineSeconds: 600
  ttlSecondsAfterFinished: 60
  successPolicy: { rules: [{ succeededIndexes: 0-1, succeededCount: 1 }] }
  podFailurePolicy:
    rules:
      - { action: FailIndex, onExitCodes: { containerName: import, operator: In, values: [1, 2] } }
      - { action: Ignore, onPodConditions: [{ type: DisruptionTarget, status: "True" }] }
  template: { spec: { restartPolicy: Never, containers: [{ name: import, image: registry.example/import:1 }] } }
---
apiVersion: batch/v1
kind: CronJob
metadata: { name: report }
spec:
  schedule: 5 4 * * *
  timeZone: Europe/Paris
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 60
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 1
  jobTemplate: { spec: { backoffLimit: 1, template: { spec: { restartPolicy: OnFailure, containers: [{ name: report, image: registry.example/report:1 }] } } } }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  type: LoadBalancer
  externalTrafficPolicy: Cluster
  loadBalancerSourceRanges: [192.0.2.0/24]
  sessionAffinity: ClientIP
  sessionAffinityConfig: { clientIP: { timeoutSeconds: 60 } }
  selector: { app: web }
  ports: [{ name: http, port: 80, targetPort: http, appProtocol: http }, { name: https, port: 443, targetPort: 8443, nodePort: 30443 }]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: web }
spec:
  ingressClassName: public
  tls: [{ hosts: [example.org], secretName: web }]
  rules: [{ host: example.org, http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: web, port: { number: 80 } } } }] } }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: web }
spec:
  podSelector: { matchLabels: { app: web } }
  policyTypes: [Ingress]
  ingress: [{ from: [{ ipBlock: { cidr: 192.0.2.0/24, except: [192.0.2.8/30] } }, { podSelector: {} }], ports: [{ port: 80, endPort: 90, protocol: TCP }] }]
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: web }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
  minReplicas: 2
  maxReplicas: 4
  metrics:
    - { type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 80 } } }
    - { type: Object, object: { describedObject: { apiVersion: networking.k8s.io/v1, kind: Ingress, name: web }, metric: { name: requests }, target: { type: Value, value: "10" } } }
  behavior: { scaleDown: { stabilizationWindowSeconds: 60, policies: [{ type: Pods, value: 1, periodSeconds: 60 }] } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: web }
spec: { maxUnavailable: 1, selector: { matchLabels: { app: web } }, unhealthyPodEvictionPolicy: AlwaysAllow }
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: data }
spec:
  capacity: { storage: 1Gi }
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  storageClassName: local
  local: { path: /data }
  nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: host, operator: In, values: [one] }] }] } }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec:
  accessModes: [ReadWriteOnce]
  volumeMode: Filesystem
  resources: { requests: { storage: 1Gi } }
  dataSource: { apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: data }
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: fast }
provisioner: disks.example.org
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
allowedTopologies: [{ matchLabelExpressions: [{ key: zone, values: [a, b] }] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: reader }
rules: [{ apiGroups: [""], resources: [pods], verbs: [get] }, { nonResourceURLs: [/healthz], verbs: [get] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: reader }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: reader }
subjects: [{ kind: ServiceAccount, name: web, namespace: web }, { apiGroup: rbac.authorization.k8s.io, kind: Group, name: us }]
---
apiVersion: v1
kind: LimitRange
metadata: { name: limits }
spec: { limits: [{ type: Container, min: { cpu: 10m }, default: { cpu: 500m }, defaultRequest: { cpu: 100m }, max: { cpu: "1" } }] }
---
apiVersion: v1
kind: ResourceQuota
metadata: { name: quota }
spec:
  hard: { requests.cpu: "10", pods: "20" }
  scopeSelector: { matchExpressions: [{ scopeName: PriorityClass, operator: In, values: [high] }] }
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: { name: high }
value: 1000
preemptionPolicy: Never
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: { name: sandbox }
handler: sandbox
overhead: { podFixed: { memory: 64Mi } }
scheduling: { nodeSelector: { sandbox: "true" }, tolerations: [{ key: sandbox, operator: Exists }] }
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: { name: web }
addressType: IPv4
ports: [{ name: http, port: 80, protocol: TCP }]
endpoints: [{ addresses: [192.0.2.3], nodeName: one, hints: { forZones: [{ name: a }] } }]
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: { name: disks.example.org }
spec: { attachRequired: true, fsGroupPolicy: File, volumeLifecycleModes: [Persistent], tokenRequests: [{ audience: vault, expirationSeconds: 600 }] }
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: { name: gpu }
spec:
  devices:
    requests: [{ name: gpu, exactly: { deviceClassName: gpu.example.org, allocationMode: ExactCount, count: 2 } }]
    constraints: [{ requests: [gpu], matchAttribute: gpu.example.org/numa }]
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: { name: web }
spec:
  matchingPrecedence: 1000
  priorityLevelConfiguration: { name: workload-low }
  distinguisherMethod: { type: ByUser }
  rules:
    - subjects: [{ kind: ServiceAccount, serviceAccount: { name: web, namespace: web } }]
      resourceRules: [{ verbs: [get], apiGroups: [apps], resources: [deployments], namespaces: [web] }]
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: { name: leader }
spec: { holderIdentity: one, leaseDurationSeconds: 15, leaseTransitions: 1 }
---
apiVersion: v1
kind: Secret
metadata: { name: web }
type: kubernetes.io/tls
data: { tls.crt: "", tls.key: "" }
---
apiVersion: v1
kind: Node
metadata: { name: one }
spec: { podCIDR: 192.0.2.0/28, taints: [{ key: dedicated, value: web, effect: NoSchedule }] }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: presses.example.org }
spec:
  group: example.org
  scope: Namespaced
  names: { plural: presses, singular: press, kind: Press, listKind: PressList, shortNames: [pr], categories: [tools] }
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {}, scale: { specReplicasPath: .spec.count, statusReplicasPath: .status.count } }
      additionalPrinterColumns: [{ name: Force, type: integer, jsonPath: .spec.force }]
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [force]
              x-kubernetes-validations: [{ rule: "self.force > 1", message: too weak }]
              properties:
                force: { type: integer, minimum: 1, maximum: 9 }
                count: { type: integer, default: 1 }
                plate: { type: object, default: { size: 3 }, required: [size], properties: { size: { type: integer, default: 2 } } }
                hands:
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items: { type: object, required: [name], properties: { name: { type: string, pattern: "^[a-z]+$" } } }
            status: { type: object, properties: { count: { type: integer } } }
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: { name: presses }
webhooks:
  - name: presses.hooks.example.org
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    timeoutSeconds: 5
    clientConfig: { service: { name: press, namespace: tools, path: /check, port: 443 } }
    rules: [{ apiGroups: [example.org], apiVersions: [v1], operations: [CREATE], resources: [presses], scope: Namespaced }]
    matchConditions: [{ name: strong, expression: object.spec.force > 3 }]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: presses }
spec:
  failurePolicy: Fail
  paramKind: { apiVersion: v1, kind: ConfigMap }
  matchConstraints: { resourceRules: [{ apiGroups: [example.org], apiVersions: [v1], operations: [CREATE], resources: [presses] }] }
  variables: [{ name: force, expression: object.spec.force }]
  validations: [{ expression: "variables.force < 5", message: too strong, reason: Invalid }]
  auditAnnotations: [{ key: force, valueExpression: string(variables.force) }]
---
apiVersion: batch/v1
kind: Job
metadata: { name: once }
spec:
  manualSelector: true
  selector: { matchLabels: { job: once } }
  template:
    metadata: { labels: { job: once } }
    spec: { restartPolicy: Never, containers: [{ name: once, image: registry.example/once:1.0.0 }] }
---
apiVersion: v1
kind: Endpoints
metadata: { name: legacy }
subsets: [{ addresses: [{ ip: 192.0.2.7, hostname: db }], ports: [{ name: db, port: 5432, protocol: TCP }] }]
