summary: Chart template has a fixed namespace
severity: warning
default: opt-in
since: 0.1.0
concern: function
docs: |
  An object with a fixed namespace does not follow `helm install --namespace`. It ends up apart from the rest of the release, or
  the installation fails because that namespace does not exist. In the subjects of a binding, a fixed namespace grants the
  permissions to the wrong ServiceAccount.

  Use `.Release.Namespace`, or make the namespace a value.

  The rule does not report `kube-system` and the other namespaces of Kubernetes itself.
links:
  - https://helm.sh/docs/chart_template_guide/builtin_objects/
help: use `.Release.Namespace`

examples:
  bad:
    - path: templates/web.yaml
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: web
          namespace: shop
        #            ^^^^ ConfigMap `web` has the fixed namespace `shop`
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
    - path: templates/web.yaml
      text: |
        apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: {name: web}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: web}
        subjects:
          - kind: ServiceAccount
            name: {{ .Release.Name }}
            namespace: shop
        #              ^^^^ RoleBinding `web` has the fixed namespace `shop`
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
  good:
    - path: templates/web.yaml
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: web
          namespace: {{ .Release.Namespace }}
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
    - path: templates/web.yaml
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: web
          namespace: {{ .Values.namespace }}
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
        values.yaml: |
          namespace: shop
