summary: ValidatingAdmissionPolicy denies the object
severity: error
default: opt-in
since: 0.1.0
class: value
docs: |
  A cluster with this policy and binding rejects the object, which stops the deployment partway. The finding shows the
  policy's own message.

  The rule evaluates each policy with a `Deny` binding against the file set, including constraints, selectors,
  conditions, variables and parameters. It reports nothing if the result depends on the requesting user, an authorizer,
  server defaults or unknown namespace labels. `object-invalid` reports policies that do not compile.
links:
  - https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/
  - https://kubernetes.io/docs/reference/using-api/cel/
peers:
  monokle: [VAP001, VAP002]

server: refuses

examples:
  bad:
    - |
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: { name: few-replicas }
      spec:
        failurePolicy: Fail
        matchConstraints:
          resourceRules:
            - { apiGroups: [apps], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [deployments] }
        variables:
          - { name: most, expression: "object.metadata.?labels.?size.orValue('') == 'large' ? 20 : 5" }
        validations:
          - expression: object.spec.replicas <= variables.most
            #           -------------------------------------- this validation fails
            messageExpression: "'at most ' + string(variables.most) + ' replicas'"
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: { name: few-replicas }
      spec: { policyName: few-replicas, validationActions: [Deny] }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      #                 ^^^ policy `few-replicas` denies Deployment `web`: at most 5 replicas
      spec:
        replicas: 8
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec: { containers: [{ name: web, image: registry.example/web:1.4.2 }] }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: big, labels: { size: large } }
      spec:
        replicas: 8
        selector: { matchLabels: { app: big } }
        template:
          metadata: { labels: { app: big } }
          spec: { containers: [{ name: web, image: registry.example/web:1.4.2 }] }
    - |
      # The parameters are in a separate object, and the binding selects namespaces by label.
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: { name: registries }
      spec:
        failurePolicy: Fail
        paramKind: { apiVersion: v1, kind: ConfigMap }
        matchConstraints:
          resourceRules:
            - { apiGroups: [""], apiVersions: ["*"], operations: ["*"], resources: [pods] }
        matchConditions:
          - { name: not-system, expression: "!request.namespace.startsWith('kube-')" }
        validations:
          - expression: object.spec.containers.all(c, c.image.startsWith(params.data.registry))
            #           ----------------------------------------------------------------------- this validation fails
            message: images come from our own registry
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: { name: registries }
      spec:
        policyName: registries
        validationActions: [Deny]
        paramRef: { name: registries, namespace: policies, parameterNotFoundAction: Deny }
        matchResources: { namespaceSelector: { matchLabels: { tier: production } } }
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: registries, namespace: policies }
      data: { registry: registry.example/ }
      ---
      apiVersion: v1
      kind: Namespace
      metadata: { name: shop, labels: { tier: production } }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: cart, namespace: shop }
      #                 ^^^^ policy `registries` denies Pod `cart`: images come from our own registry
      spec: { containers: [{ name: cart, image: docker.io/library/nginx:1.29 }] }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: cart, namespace: lab }
      spec: { containers: [{ name: cart, image: docker.io/library/nginx:1.29 }] }
  good:
    - |
      # A binding that only warns denies nothing.
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: { name: owned }
      spec:
        failurePolicy: Fail
        matchConstraints:
          resourceRules:
            - { apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps] }
        validations:
          - expression: has(object.metadata.labels) && 'owner' in object.metadata.labels
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: { name: owned }
      spec: { policyName: owned, validationActions: [Warn, Audit] }
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: settings }
    - |
      # The requesting user and the server's defaults are unknown.
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: { name: careful }
      spec:
        failurePolicy: Fail
        matchConstraints:
          resourceRules:
            - { apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments] }
        validations:
          - expression: request.userInfo.username == 'admin'
          - expression: object.spec.replicas > 1
          - expression: object.spec.template.spec.containers.all(c, c.imagePullPolicy == 'Always')
          - expression: object.metadata.namespace != 'default'
          - expression: authorizer.group('apps').resource('deployments').check('create').allowed()
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: { name: careful }
      spec: { policyName: careful, validationActions: [Deny] }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec: { containers: [{ name: web, image: registry.example/web:1.4.2 }] }
    - |
      # Another kind, another operation, and a policy without a binding.
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: { name: never }
      spec:
        failurePolicy: Fail
        matchConstraints:
          resourceRules:
            - { apiGroups: [""], apiVersions: [v1], operations: [UPDATE, DELETE], resources: [configmaps] }
            - { apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [secrets] }
        validations: [{ expression: "false" }]
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: { name: never }
      spec: { policyName: never, validationActions: [Deny] }
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: { name: unbound }
      spec:
        failurePolicy: Fail
        matchConstraints:
          resourceRules:
            - { apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps] }
        validations: [{ expression: "false" }]
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: settings }
