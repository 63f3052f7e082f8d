summary: API server rejects the object
severity: error
default: on
since: 0.1.0
class: value
docs: |
  The API server validates much more than the schema. For example, ports must be between 1 and 65535, mounts must refer
  to a volume, and a `ClusterIP` Service cannot have a `nodePort`. It rejects an object that fails any check.

  The rule follows Kubernetes' own validation (`pkg/apis/*/validation`), including its defaults and messages. It skips
  placeholders (`${VAR}`, `{{ … }}`).

  Feature gates have the defaults of the target version. For example, `minReplicas: 0` is rejected before 1.37, which
  enabled `HPAScaleToZero`. If your cluster enables such a gate, suppress the finding.

  One mistake can cause several errors. The follow-up errors have severity `info` (case `consequence`). Use
  `--show info` to see the server's full list.
links:
  - https://kubernetes.io/docs/reference/using-api/api-concepts/#dry-run
peers:
  kube-linter: [invalid-target-ports, restart-policy]
  kube-score: [cronjob-restartpolicy, container-ports-check]
  kubesec: [VolumeClaimRequestsStorage]
  kics: [8cf4671a-cf3d-46fc-8389-21e7405063a2]
  datree: [WORKLOAD_INCORRECT_RESTARTPOLICY_VALUE_ALWAYS, HPA_MISSING_MAXREPLICAS_KEY, ENDPOINTSLICE_CVE2021_25373_INCORRECT_ADDRESSES_VALUE]

target: object
server: refuses
cases:
  consequence: { severity: info, server: refuses }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        replicas: -1
        #         ^^ `spec.replicas`: must be greater than or equal to 0
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: api } }
          #           ^^^^^^ `spec.template.metadata.labels`: `selector` does not match template `labels`
          spec:
            containers:
              - name: web
                image: registry.example/web:1.4.2
                ports: [{ containerPort: 80800 }]
                #                        ^^^^^ `spec.template.spec.containers[0].ports[0].containerPort`: must be between 1 and 65535, inclusive
                volumeMounts: [{ name: data, mountPath: /data }]
                #                      ^^^^ `spec.template.spec.containers[0].volumeMounts[0].name` is not found: no volume of the pod has this name
                livenessProbe: { periodSeconds: 5 }
              # ^^^^^^^^^^^^^ `spec.template.spec.containers[0].livenessProbe`: must specify a handler type
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec:
        ports:
          - port: 80
          # ^^^^ `spec.ports[0]` needs the field `name`
            nodePort: 30080
          # ^^^^^^^^ `spec.ports[0].nodePort` is forbidden: may not be used when `type` is 'ClusterIP'
          - { name: metrics, port: 9090, targetPort: "9090" }
          #                                          ^^^^^^ `spec.ports[1].targetPort`: must contain at least one letter (a-z)
    - |
      apiVersion: batch/v1
      kind: Job
      metadata: { name: migrate }
      spec:
        template:
          spec:
          #^^^ `spec.template.spec` needs the field `restartPolicy`: valid values: "OnFailure", "Never"
            containers: [{ name: migrate, image: registry.example/web:1.4.2 }]
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: "system:web" }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: web }
      #                                                     ^^^^ `roleRef.kind` must be one of `ClusterRole`
      subjects: [{ kind: ServiceAccount, name: web }]
      #                                  ^^^^ `subjects[0]` needs the field `namespace`
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
      #^^^ `spec` needs the field `selector`
        template:
          metadata: { labels: { app: web } }
          #           ^^^^^^ info: `spec.template.metadata.labels`: `selector` does not match template `labels`
          spec:
            containers: [{ name: web, image: registry.example/web:1.4.2 }]
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.4.2
            volumeMounts: [{ name: settings, mountPath: /etc/web }]
            #                      ^^^^^^^^ info: `spec.containers[0].volumeMounts[0].name` is not found: the volume of this name is refused
        volumes:
          - { name: settings, configMap: { name: web, items: [{ key: settings, path: /settings }] } }
          #                                                                          ^^^^^^^^^ `spec.volumes[0].configMap.items[0].path`: must be a relative path
    - |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: web }
      spec:
        rules:
          - host: web.example
            http:
              paths:
                - backend: { service: { name: web, port: { number: 80 } } }
                # ^^^^^^^ `spec.rules[0].http.paths[0]` needs the field `pathType`: pathType must be specified
                  path: /
    - kubernetes: "1.36"
      text: |
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: { name: worker }
        spec:
          scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: worker }
          minReplicas: 0
          #            ^ `spec.minReplicas`: must be greater than or equal to 1
          maxReplicas: 10
          metrics:
            - type: External
              external: { metric: { name: queue_length }, target: { type: AverageValue, averageValue: "30" } }
    - kubernetes: "1.37"
      text: |
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: { name: worker }
        spec:
          scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: worker }
          minReplicas: 0
        # ^^^^^^^^^^^ `spec.minReplicas` is forbidden: must specify at least one Object or External metric to support scaling to zero replicas
          maxReplicas: 10
    - |
      # Expressions that do not compile or have the wrong type.
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: { name: few-replicas }
      spec:
        failurePolicy: Fail
        matchConstraints:
          resourceRules:
            - { apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments] }
        variables:
          - { name: most, expression: "5" }
        validations:
          - expression: object.spec.replicas <= variables.least
            #           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `spec.validations[0].expression`: compilation failed: undefined field 'least'
          - expression: object.spec.replicas
            #           ^^^^^^^^^^^^^^^^^^^^ `spec.validations[1].expression`: must evaluate to bool but got dyn
          - expression: namespace.metadata.name != 'prod'
            #           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `spec.validations[2].expression`: compilation failed: reserved identifier: namespace
          - expression: request.user.name == 'admin'
            #           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `spec.validations[3].expression`: compilation failed: undefined field 'user'
            messageExpression: "'at most ' + variables.most"
            #                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `spec.validations[3].messageExpression`: compilation failed: found no matching overload for '_+_' applied to '(string, int)'
      ---
      apiVersion: resource.k8s.io/v1
      kind: DeviceClass
      metadata: { name: gpu.example.org }
      spec: { selectors: [{ cel: { expression: "device.drivers == 'gpu.example.org'" } }] }
      #                                        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `spec.selectors[0].cel.expression`: compilation failed: undefined field 'drivers'
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: { name: gauges.example.org }
      spec:
        group: example.org
        scope: Namespaced
        names: { plural: gauges, singular: gauge, kind: Gauge, listKind: GaugeList }
        versions:
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  spec:
                    type: object
                    x-kubernetes-validations:
                      - { rule: self.least <= self.most }
                      - { rule: self.least <= self.name, message: not both are numbers }
                      #         ^^^^^^^^^^^^^^^^^^^^^^^ `spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations[1].rule`: compilation failed: found no matching overload for '_<=_' applied to '(int, string)'
                    properties:
                      least: { type: integer }
                      most: { type: integer }
                      name: { type: string }
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: "@daily"
        jobTemplate:
          spec:
        # ^^^^ `spec.jobTemplate.spec` needs the field `completions`: when completion mode is Indexed
            completionMode: Indexed
            template:
              spec:
                restartPolicy: Never
                serviceAccount: Report
                #               ^^^^^^ `spec.jobTemplate.spec.template.spec.serviceAccount` is not a valid DNS name
                containers: [{ name: report, image: registry.example/report:1.4.2 }]
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: web }
      spec:
        scaleTargetRef: { apiVersion: v1, kind: Deployment, name: web }
        #                             ^^ `spec.scaleTargetRef.apiVersion`: apiVersion must specify API group
        maxReplicas: 4
        metrics:
          - type: Object
            object:
              describedObject: { apiVersion: networking.k8s.io/v1/, kind: Ingress, name: web }
              #                              ^^^^^^^^^^^^^^^^^^^^^ `spec.metrics[0].object.describedObject.apiVersion`: unexpected GroupVersion string
              metric: { name: requests }
              target: { type: Value, value: 100 }
    - |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: { name: widgets.example.org }
      spec:
        group: example.org
        scope: Namespaced
        names: { plural: widgets, singular: widget, kind: Widget, listKind: WidgetList }
        versions:
          - name: v1
            served: true
            storage: true
            subresources: { status: {} }
            schema:
              openAPIV3Schema:
                type: object
                oneOf: [{ required: [spec] }]
              # ^^^^^ `spec.versions[0].schema.openAPIV3Schema.oneOf` is forbidden: is not allowed at the root of the schema if the status subresource is enabled
                properties:
                  spec:
                    type: object
                    properties:
                      color: { type: string, pattern: "^[a-z]+$", default: Blue }
                      #                                                    ^^^^ `spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.color.default`: the default must match `^[a-z]+$`
                      limits: { type: object, required: [size], properties: { size: { type: integer, default: 3 } }, default: {} }
                      #                                                                                              ^^^^^^^ `spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.limits.default`: the default needs the field `size`
                      template: { type: object, x-kubernetes-embedded-resource: true }
                    # ^^^^^^^^ `spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.template` needs the field `properties`: must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields
  good:
    - kubernetes: "1.34"
      text: |
        # The server does not validate dropped fields, and the controller sets the pod's name.
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: db }
        spec:
          serviceName: db
          selector: { matchLabels: { app: db } }
          template:
            metadata: { labels: { app: db } }
            spec:
              hostname: db.example.org
              containers: [{ name: db, image: registry.example/db:16.2 }]
              volumes: [{ name: models, image: { reference: registry.example/models:7 }, emptyDir: {} }]
        ---
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: { name: db, finalizers: [example] }
        spec: { maxUnavailable: 1, selector: { matchLabels: { app: db } } }
        ---
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: { name: db }
        spec:
          accessModes: [ReadWriteOnce]
          resources: { requests: { storage: 1Gi } }
          dataSource: { apiGroup: example.org, kind: Backup, name: "" }
    - kubernetes: "1.21"
      text: |
        apiVersion: networking.k8s.io/v1beta1
        kind: Ingress
        metadata: { name: web }
        spec: { rules: [{ http: { paths: [{ path: /, backend: { serviceName: web, servicePort: 80 } }] } }] }
    - kubernetes: "1.37"
      text: |
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: { name: worker }
        spec:
          scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: worker }
          minReplicas: 0
          maxReplicas: 10
          metrics:
            - type: External
              external: { metric: { name: queue_length }, target: { type: AverageValue, averageValue: "30" } }
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db, release: ${RELEASE} } }
          spec:
            containers:
              - name: db
                image: registry.example/db:16.2
                ports: [{ containerPort: 5432, name: sql }]
                volumeMounts: [{ name: data, mountPath: /data }]
                resources: { limits: { memory: 1Gi } }
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec: { type: "${TYPE}", ports: [{ port: 80, nodePort: 30080 }] }
      ---
      apiVersion: example.org/v1
      kind: Widget
      metadata: { name: web }
      spec: { replicas: -1 }
    - text: |
        # A patch adds the selector.
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          template:
            metadata: { labels: { app: web } }
            spec: { containers: [{ name: web, image: registry.example/web:1.4.2 }] }
      files:
        kustomization.yaml: |
          resources: [manifest.yaml]
          patches: [{ path: selector.yaml }]
