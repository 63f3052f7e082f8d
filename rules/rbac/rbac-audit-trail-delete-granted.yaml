summary: Role can delete events
severity: info
default: opt-in
since: 0.1.0
docs: |
  Events record the last hour of activity, such as killed containers, failed starts and image pulls. An attacker can
  delete them to hide their actions.

  Applications do not need this permission, because events expire automatically.
links:
  - https://kubernetes.io/docs/reference/kubernetes-api/cluster-resources/event-v1/
peers:
  trivy: [KSV-0042]
  kubescape: [C-0031]

target: rbac-rule
topic: granted-rights
message: "{kind} `{object}` can delete events"
help: |
  allow only reading and writing events:
  - apiGroups: [""]
    resources: [events]
    verbs: [create, patch, get, list, watch]
assert:
  if:
    required: [apiGroups, verbs]
    properties:
      apiGroups: { contains: { enum: ['', events.k8s.io, '*'] } }
      verbs: { contains: { enum: [delete, deletecollection, '*'] } }
  then: { properties: { resources: { items: { not: { enum: [events, pods/log, '*'] } } } } }

examples:
  bad:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: cleaner }
      rules:
        - apiGroups: ["", events.k8s.io]
          resources: [pods, events]
          #                 ^^^^^^ ClusterRole `cleaner` can delete events
          verbs: [get, delete]
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: owner, namespace: shop }
      rules:
        - apiGroups: ['*']
          resources: ['*']
          #           ^^^ Role `owner` can delete events
          verbs: [get, list, deletecollection]
  good:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: recorder }
      rules:
        - { apiGroups: [""], resources: [events], verbs: [create, patch] }
        - { apiGroups: [argoproj.io], resources: [events], verbs: [delete] }
    - |
      # A built-in role, and a role that deletes a different resource.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: 'system:controller:namespace-controller' }
      rules: [{ apiGroups: ['*'], resources: ['*'], verbs: [delete, deletecollection, get, list] }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: cleaner, namespace: shop }
      rules:
        - { apiGroups: [""], resources: [pods], verbs: [get, deletecollection] }
        - { apiGroups: ["", events.k8s.io], resources: [events, pods/log], verbs: [get, list, watch] }
