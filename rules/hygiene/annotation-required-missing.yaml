summary: Required annotation is missing
severity: info
default: on
since: 0.1.0
docs: |
  Use this rule to require annotations such as contacts, documentation links or cost centers. List them in the
  `required` parameter, which is empty by default.

  Each entry is a key or a mapping, such as
  `{key: example.com/contact, value: "*@example.com", kinds: [apps/*], on: template}`.

  - Keys and values are globs. `kinds` accepts `Kind`, `group/Kind` and `group/version/Kind`.
  - `on: template` also checks pod templates.
  - `on: claim-template` checks a StatefulSet's claim templates instead of the object.

  If the list is empty, the opt-in case `contact` requires an `email` or `contact` annotation on each workload, with any
  prefix.
links:
  - https://kubernetes.io/docs/concepts/overview/working-with-objects/annotations/
peers:
  kube-linter: [required-annotation-email]
  monokle: [MTD-custom-annotations]
target: object
params: {required: []}
cases:
  custom: {}
  contact: {default: opt-in}
examples:
  bad:
    - params: {required: [{key: example.com/contact, value: "*@example.com", kinds: [apps/*]}]}
      text: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
        #^^^^^^^ Deployment `web` has no `example.com/contact` annotation
          name: web
        spec: {selector: {matchLabels: {app: web}}}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: api, annotations: {example.com/contact: jane}}
        #                                                        ^^^^ annotation `example.com/contact` of Deployment `api` does not match `*@example.com`
    - params: {required: [{key: example.com/backup, on: claim-template}]}
      text: |
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: db}
        spec:
          volumeClaimTemplates:
            - metadata: {name: data}
            # ^^^^^^^^ StatefulSet `db` has no `example.com/backup` annotation
            - metadata: {name: log, annotations: {example.com/backup: "no"}}
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, annotations: {note: hello}}
      #                     ^^^^^^^^^^^ Deployment `web` has no `email` annotation
      spec: {selector: {matchLabels: {app: web}}}
  good:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: web}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, annotations: {example.com/contact: "#web"}}
    - params: {required: [{key: example.com/contact, value: "*@example.com", kinds: [apps/*]}]}
      text: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web, annotations: {example.com/contact: web@example.com}}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: api, annotations: {example.com/contact: "${CONTACT}"}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: web}
