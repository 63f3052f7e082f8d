summary: Object name is invalid
severity: error
default: on
since: 0.1.0
class: name
docs: |
  The API server rejects an object with a missing or invalid name. Most names must be a DNS subdomain: at most 253
  lowercase letters, digits, `-` and `.`. Some kinds differ:

  - A Namespace name is a single DNS label.
  - A Service name is a single DNS label that starts with a letter.
  - A CronJob name has at most 52 characters, because its Jobs append 11.
  - A role name can contain almost anything, including `:`.
links:
  - https://kubernetes.io/docs/concepts/overview/working-with-objects/names/
peers:
  datree: [RESOURCE_MISSING_NAME]

target: object
server: refuses

examples:
  bad:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: Web_Config }
      #                 ^^^^^^^^^^ `metadata.name` is not a valid DNS name
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: web.internal }
      #                 ^^^^^^^^^^^^ `metadata.name` is not a valid DNS label
      spec: { ports: [{ port: 80 }] }
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { labels: { app: web } }
      #^^^^^^^ `metadata` needs the field `name`: name or generateName is required
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: remove-the-reports-that-nobody-has-read-for-a-whole-year }
      #                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `metadata.name`: must be no more than 52 characters
      spec:
        schedule: "0 3 * * *"
        jobTemplate:
          spec: { template: { spec: { restartPolicy: Never, containers: [{ name: job, image: registry.example/job:1.0.0 }] } } }
  good:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: "system:Web read" }
      rules: []
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: 1.web.config }
    - |
      apiVersion: v1
      kind: Pod
      metadata: { generateName: web- }
      spec: { containers: [{ name: web, image: registry.example/web:1.4.2 }] }
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: "{{ .Values.name }}" }
      ---
      apiVersion: kustomize.config.k8s.io/v1beta1
      kind: Kustomization
      resources: []
    - |
      # An aggregated API server handles this kind, and its names contain versions.
      apiVersion: data.packaging.carvel.dev/v1alpha1
      kind: Package
      metadata: { name: web.shop.example.1.2.0+build.7 }
