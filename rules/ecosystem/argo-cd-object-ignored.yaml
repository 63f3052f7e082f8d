summary: Argo CD ignores this object
severity: warning
default: on
since: 0.1.0
docs: |
  Argo CD finds its ConfigMaps by the label `app.kubernetes.io/part-of: argocd`. Without it, `argocd-cm` and similar
  ConfigMaps are ignored, so logins, policies and known hosts keep their defaults. `argocd-notifications-cm` is read by
  name and needs no label.

  Argo CD reads Applications and projects from its own namespace and, since 2.5, from `--application-namespaces`. To
  check this, enable the opt-in case `namespace` and set the `namespaces` parameter.
links:
  - https://argo-cd.readthedocs.io/en/stable/operator-manual/declarative-setup/
  - https://github.com/argoproj/argo-cd/blob/master/util/notification/k8s/informers.go
target: object
message: Argo CD ignores {kind} `{object}`
params:
  namespaces: [argocd]
cases:
  label:
    kinds: [core/ConfigMap]
    message: Argo CD ignores {kind} `{object}` without the `part-of` label
    help: |
      add the label:
      metadata:
        labels:
          app.kubernetes.io/part-of: argocd
    when:
      self:
        properties:
          metadata:
            required: [name]
            properties:
              name: { enum: [argocd-cm, argocd-rbac-cm, argocd-cmd-params-cm, argocd-tls-certs-cm, argocd-ssh-known-hosts-cm, argocd-gpg-keys-cm] }
    assert:
      required: [metadata]
      properties:
        metadata:
          required: [labels]
          properties: { labels: { required: [app.kubernetes.io/part-of], properties: { app.kubernetes.io/part-of: { const: argocd } } } }
    mark: metadata
  namespace:
    severity: info
    default: opt-in
    kinds: [argoproj.io/Application, argoproj.io/AppProject, argoproj.io/ApplicationSet]
    message: Argo CD ignores {kind} `{object}` in namespace `{value}` by default
    help: move it to Argo CD's namespace, or set the `namespaces` parameter
    assert: { properties: { metadata: { properties: { namespace: { enum: { param: namespaces } } } } } }
peers:
  datree: [ARGO_CONFIGMAP_MISSING_PART_OF_LABEL_VALUE_ARGOCD, ARGO_APP_PROJECT_INCORRECT_NAMESPACE_VALUE]

examples:
  bad:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: argocd-cm
        namespace: argocd
        labels:
      # ^^^^^^ Argo CD ignores ConfigMap `argocd-cm` without the `part-of` label
          app: argocd
      data: { url: https://argocd.example.com }
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata:
      #^^^^^^^ Argo CD ignores ConfigMap `argocd-rbac-cm` without the `part-of` label
        name: argocd-rbac-cm
      data: { policy.default: "role:readonly" }
    - |
      apiVersion: argoproj.io/v1alpha1
      kind: AppProject
      metadata:
        name: shop
        namespace: shop
      #            ^^^^ info: Argo CD ignores AppProject `shop` in namespace `shop` by default
  good:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: argocd-cm
        labels: { app.kubernetes.io/part-of: argocd }
      data: { url: https://argocd.example.com }
    - text: |
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: { name: shop, namespace: shop }
        spec: { project: default, destination: { name: in-cluster }, source: { repoURL: https://git.example.com/shop, path: deploy } }
      params: { namespaces: [argocd, shop] }
