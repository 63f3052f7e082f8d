summary: Workload has no owner label
severity: warning # error, warning, info
default: on # or opt-in: runs only when selected
docs: |
  Explain why the problem matters and how to fix it.

target: workload # document, object, workload, pod, container, rbac-rule, component
message: "{kind} `{object}` has no label `owner`"
help: |
  add the team that owns it:
  metadata:
    labels:
      owner: team-shop
assert: # a JSON Schema that good objects satisfy
  properties:
    metadata:
      required: [labels]
      properties:
        labels: { required: [owner] }

examples:
  bad: # carets mark the expected finding in the line above
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
      #^^^^^^^ Deployment `web` has no label `owner`
        name: web
      spec:
        template:
          spec:
            containers: [{ name: web, image: "registry.example/web:1.4.2" }]
  good:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        labels: { owner: team-shop }
      spec:
        template:
          spec:
            containers: [{ name: web, image: "registry.example/web:1.4.2" }]
