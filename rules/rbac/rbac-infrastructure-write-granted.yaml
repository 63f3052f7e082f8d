summary: Role can modify cluster-wide networking or volumes
severity: info
default: opt-in
since: 0.1.0
docs: |
  Write access to Services, endpoints, Ingresses or NetworkPolicies can redirect traffic. `services/status` alone is
  enough to hijack an address (CVE-2020-8554). A PersistentVolume with `hostPath` exposes any directory on a node.

  Network plugins, load balancers and storage drivers need these permissions.

  - `namespace` (opt-in): a Role can redirect traffic in its namespace.
  - `persistent-volume-in-role`, `impersonate` (opt-in): the permission has no effect and is probably a mistake.
links:
  - https://kubernetes.io/docs/concepts/security/rbac-good-practices/
  - https://github.com/kubernetes/kubernetes/issues/97076
peers:
  trivy: [KSV-0056]
  checkov: [CKV2_K8S_4]
  kubescape: [C-0278]
  cis: ['5.1.9']

target: rbac-rule
topic: granted-rights
when:
  self: { not: { required: [resourceNames], properties: { resourceNames: { minItems: 1 } } } }
message: ClusterRole `{object}` can redirect cluster traffic through `{value}`
help: |
  use a namespaced Role, or allow only reading:
  - apiGroups: [""]
    resources: [services]
    verbs: [get, list, watch]
cases:
  network:
    kinds: [rbac.authorization.k8s.io/ClusterRole]
    assert: &leads-traffic
      if: &writes
        required: [verbs]
        properties: { verbs: { contains: { enum: [create, update, patch, delete, deletecollection, '*'] } } }
      then:
        if:
          required: [apiGroups]
          properties: { apiGroups: { contains: { enum: ['', networking.k8s.io, discovery.k8s.io, '*'] } } }
        then: { properties: { resources: { items: { not: { enum: [services, endpoints, endpointslices, ingresses, networkpolicies] } } } } }
  namespace:
    default: opt-in
    kinds: [rbac.authorization.k8s.io/Role]
    message: Role `{object}` can redirect traffic in its namespace through `{value}`
    assert: *leads-traffic
  service-status:
    kinds: [rbac.authorization.k8s.io/ClusterRole]
    message: ClusterRole `{object}` can hijack addresses through `services/status`
    assert:
      if:
        required: [apiGroups]
        properties: { apiGroups: { contains: &core { enum: ['', '*'] } } }
      then:
        if: *writes
        then: { properties: { resources: { items: { not: { const: services/status } } } } }
  persistent-volume:
    kinds: [rbac.authorization.k8s.io/ClusterRole]
    message: ClusterRole `{object}` can create PersistentVolumes for any host path
    assert: &makes-volumes
      if:
        required: [apiGroups, verbs]
        properties: { apiGroups: { contains: *core }, verbs: { contains: { enum: [create, '*'] } } }
      then: { properties: { resources: { items: { not: { const: persistentvolumes } } } } }
  persistent-volume-in-role:
    severity: info
    default: opt-in
    kinds: [rbac.authorization.k8s.io/Role]
    message: Role `{object}` lists PersistentVolumes, which only a ClusterRole can grant
    assert: *makes-volumes
  impersonate:
    severity: info
    default: opt-in
    message: "{kind} `{object}` grants `impersonate` on `{value}`, which has no effect"
    assert:
      if: { required: [verbs], properties: { verbs: { contains: { const: impersonate } } } }
      then: { properties: { resources: { items: { not: { enum: [services, endpoints, endpointslices, ingresses, networkpolicies] } } } } }

examples:
  bad:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: controller }
      rules:
        - apiGroups: ["", networking.k8s.io]
          resources: [pods, services, services/status, ingresses, persistentvolumes]
          #                 ^^^^^^^^ ClusterRole `controller` can redirect cluster traffic through `services`
          #                           ^^^^^^^^^^^^^^^ ClusterRole `controller` can hijack addresses through `services/status`
          #                                            ^^^^^^^^^ ClusterRole `controller` can redirect cluster traffic through `ingresses`
          #                                                       ^^^^^^^^^^^^^^^^^ ClusterRole `controller` can create PersistentVolumes for any host path
          verbs: [get, create, patch]
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: app, namespace: shop }
      rules:
        - apiGroups: [networking.k8s.io]
          resources: [networkpolicies]
          #           ^^^^^^^^^^^^^^^ Role `app` can redirect traffic in its namespace through `networkpolicies`
          verbs: [deletecollection]
        - apiGroups: [""]
          resources: [persistentvolumes]
          #           ^^^^^^^^^^^^^^^^^ info: Role `app` lists PersistentVolumes, which only a ClusterRole can grant
          verbs: [create]
        - apiGroups: [""]
          resources: [endpoints]
          #           ^^^^^^^^^ info: Role `app` grants `impersonate` on `endpoints`, which has no effect
          verbs: [impersonate]
  good:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: viewer }
      rules:
        - { apiGroups: ["", networking.k8s.io], resources: [services, ingresses, persistentvolumes], verbs: [get, list, watch] }
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: app, namespace: shop }
      rules:
        - { apiGroups: [""], resources: [services], verbs: [get] }
        - { apiGroups: [""], resources: [services/status], verbs: [create, update] }
    - |
      # A single named Service, an Istio resource, and a built-in role.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: rollout }
      rules:
        - { apiGroups: [""], resources: [services], resourceNames: [web], verbs: [patch] }
        - { apiGroups: [networking.istio.io], resources: [virtualservices], verbs: [create, update] }
        - { apiGroups: [serving.knative.dev], resources: [services/status], verbs: [update] }
        - { apiGroups: [""], resources: [persistentvolumes, services/status], verbs: [get] }
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: 'system:controller:persistent-volume-binder' }
      rules: [{ apiGroups: [""], resources: [persistentvolumes], verbs: [create, delete] }]
