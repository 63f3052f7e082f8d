summary: Admission webhook outage blocks pod creation
severity: error
default: on
since: 0.1.0
docs: |
  If a fail-closed webhook does not respond, the API server rejects new pods. A webhook that intercepts its own pods
  cannot recover once they are all gone. A webhook that intercepts `kube-system` blocks the DNS and network pods that it
  depends on. You must then delete its configuration manually.

  Exclude both namespaces with a `namespaceSelector` on `kubernetes.io/metadata.name`. Run two replicas with a
  PodDisruptionBudget. If the webhook is not a security control, set `failurePolicy: Ignore`.

  Intercepting `kube-system` is a warning: case `single-replica` if one pod serves the webhook, otherwise `kube-system`.

  The rule skips webhooks with a URL, `matchConditions` or an opt-in `objectSelector`. It also skips webhooks that
  depend on the labels of a namespace outside the file set.
links:
  - https://kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices/
  - https://open-policy-agent.github.io/gatekeeper/website/docs/failing-closed/
  - https://book.kubebuilder.io/reference/webhook-bootstrap-problem
needs: [webhooks]
help: |
  exclude the webhook's namespace and `kube-system`:
  namespaceSelector:
    matchExpressions:
      - key: kubernetes.io/metadata.name
        operator: NotIn
        values: [kube-system, <its own namespace>]
cases:
  own-pods: {}
  kube-system: {severity: warning}
  single-replica: {severity: warning}
examples:
  bad:
    - |
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: image-policy}
      webhooks:
        - name: pods.image-policy.example.com
        # ^^^^ webhook `image-policy` blocks its own pods in `image-policy` when it is down
          admissionReviewVersions: [v1]
          sideEffects: None
          failurePolicy: Fail
          clientConfig: {service: {name: image-policy, namespace: image-policy, path: /validate}}
          rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
    - |
      # The webhook excludes its own pods by label, but not `kube-system`. It has one replica.
      apiVersion: admissionregistration.k8s.io/v1
      kind: MutatingWebhookConfiguration
      metadata: {name: defaults}
      webhooks:
        - name: defaults.example.com
          admissionReviewVersions: [v1]
          sideEffects: None
          clientConfig: {service: {name: defaults, namespace: defaults}}
          namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [defaults]}]}
      #   ^^^^^^^^^^^^^^^^^ warning: new `kube-system` pods depend on the only webhook pod of Deployment `defaults/defaults`
          rules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*"]}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: defaults, namespace: defaults}
      spec: {selector: {app: defaults}, ports: [{port: 443}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: defaults, namespace: defaults}
      #                -------- webhook served here
      spec:
        selector: {matchLabels: {app: defaults}}
        template:
          metadata: {labels: {app: defaults}}
          spec: {containers: [{name: webhook, image: "ghcr.io/example/defaults:1.4.2"}]}
    - |
      # One selector matches the webhook's own namespace. The other matches `kube-system`, with two replicas.
      apiVersion: v1
      kind: Namespace
      metadata: {name: policy, labels: {policy: enforced}}
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: policy}
      webhooks:
        - name: enforced.policy.example.com
          admissionReviewVersions: [v1]
          sideEffects: None
          clientConfig: {service: {name: policy, namespace: policy}}
          namespaceSelector: {matchLabels: {policy: enforced}}
      #   ^^^^^^^^^^^^^^^^^ webhook `policy` blocks its own pods in `policy` when it is down
          rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [pods]}]
        - name: system.policy.example.com
          admissionReviewVersions: [v1]
          sideEffects: None
          clientConfig: {service: {name: policy, namespace: policy}}
          namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
      #   ^^^^^^^^^^^^^^^^^ warning: webhook `policy` blocks new pods in `kube-system` when it is down
          rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: policy, namespace: policy}
      spec: {selector: {app: policy}, ports: [{port: 443}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: policy, namespace: policy}
      #                ------ webhook served here
      spec:
        replicas: 2
        selector: {matchLabels: {app: policy}}
        template:
          metadata: {labels: {app: policy}}
          spec: {containers: [{name: webhook, image: "ghcr.io/example/policy:1.4.2"}]}
  good:
    - |
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: image-policy}
      webhooks:
        - name: pods.image-policy.example.com
          admissionReviewVersions: [v1]
          sideEffects: None
          failurePolicy: Fail
          timeoutSeconds: 5
          clientConfig: {service: {name: image-policy, namespace: image-policy, path: /validate}}
          namespaceSelector:
            matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [image-policy, kube-system]}]
          rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
    - |
      # Fail-open, other resources, opt-in pods, an external URL, unknown labels, and a match condition.
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: policy}
      webhooks:
        - name: open.example.com
          admissionReviewVersions: [v1]
          sideEffects: None
          failurePolicy: Ignore
          clientConfig: {service: {name: policy, namespace: policy}}
          rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
        - name: certificates.example.com
          admissionReviewVersions: [v1]
          sideEffects: None
          clientConfig: {service: {name: policy, namespace: policy}}
          rules: [{apiGroups: [cert-manager.io], apiVersions: [v1], operations: [CREATE], resources: ["*/*"]}]
        - name: chosen.example.com
          admissionReviewVersions: [v1]
          sideEffects: None
          clientConfig: {service: {name: policy, namespace: policy}}
          objectSelector: {matchLabels: {inject: "yes"}}
          rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
        - name: outside.example.com
          admissionReviewVersions: [v1]
          sideEffects: None
          clientConfig: {url: "https://policy.example.com"}
          rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
        - name: labelled.example.com
          admissionReviewVersions: [v1]
          sideEffects: None
          clientConfig: {service: {name: policy, namespace: policy}}
          namespaceSelector: {matchLabels: {policy: enforced}}
          rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
        - name: conditional.example.com
          admissionReviewVersions: [v1]
          sideEffects: None
          clientConfig: {service: {name: policy, namespace: policy}}
          matchConditions: [{name: not-own, expression: "object.metadata.namespace != 'policy'"}]
          rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
