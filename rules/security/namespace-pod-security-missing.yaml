summary: Namespace does not enforce Pod Security
severity: info
default: opt-in
since: 0.1.0
docs: |
  Pod Security Admission is built in, but by default it enforces nothing until you label a namespace. `baseline` blocks
  node access such as privileged pods and host paths. `restricted` also requires hardening.

  The `levels` parameter lists the accepted levels. `kube-…` namespaces are skipped. If you use a policy engine instead,
  disable this rule.
links:
  - https://kubernetes.io/docs/concepts/security/pod-security-admission/
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
peers:
  kubescape: [C-0192, C-0193, C-0194, C-0195, C-0196, C-0197, C-0198, C-0199, C-0200, C-0201, C-0202, C-0203, C-0204]
  cis: ['5.2.1', '5.2.2', '5.2.6', '5.2.7', '5.2.8', '5.2.9', '5.2.10', '5.2.11', '5.2.12', '5.2.13']

target: object
kinds: [core/Namespace]
when:
  self: { properties: { metadata: { properties: { name: { not: { pattern: '^kube-' } } } } } }
message: Namespace `{name}` does not enforce a required Pod Security level
help: |
  enforce a Pod Security level:
  metadata:
    labels:
      pod-security.kubernetes.io/enforce: baseline
params:
  levels: [baseline, restricted]
assert:
  required: [metadata]
  properties:
    metadata:
      required: [labels]
      properties:
        labels:
          required: [pod-security.kubernetes.io/enforce]
          properties:
            pod-security.kubernetes.io/enforce: { enum: { param: levels } }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Namespace
      metadata: { name: shop }
      #^^^^^^^ Namespace `shop` does not enforce a required Pod Security level
      ---
      apiVersion: v1
      kind: Namespace
      metadata:
        name: blog
        labels: { pod-security.kubernetes.io/enforce: privileged }
        #                                             ^^^^^^^^^^ Namespace `blog` does not enforce a required Pod Security level
    - params: { levels: [restricted] }
      text: |
        # The warn and audit modes block nothing, and `baseline` is not accepted here.
        apiVersion: v1
        kind: Namespace
        metadata:
          name: shop
          labels:
        # ^^^^^^ Namespace `shop` does not enforce a required Pod Security level
            pod-security.kubernetes.io/warn: restricted
            pod-security.kubernetes.io/audit: restricted
            pod-security.kubernetes.io/enforce-version: latest
        ---
        apiVersion: v1
        kind: Namespace
        metadata: { name: blog, labels: { pod-security.kubernetes.io/enforce: baseline } }
        #                                                                     ^^^^^^^^ Namespace `blog` does not enforce a required Pod Security level
  good:
    - |
      apiVersion: v1
      kind: Namespace
      metadata: { name: shop, labels: { pod-security.kubernetes.io/enforce: restricted } }
      ---
      apiVersion: v1
      kind: Namespace
      metadata: { name: kube-system }
      ---
      apiVersion: v1
      kind: Namespace
      metadata: { name: later, labels: { pod-security.kubernetes.io/enforce: '${LEVEL}' } }
    - |
      # A system namespace, and a cloud resource that is also called Namespace.
      apiVersion: v1
      kind: List
      items:
        - { apiVersion: v1, kind: Namespace, metadata: { name: kube-node-lease } }
        - { apiVersion: v1, kind: Namespace, metadata: { name: shop, labels: { pod-security.kubernetes.io/enforce: baseline, pod-security.kubernetes.io/enforce-version: v1.34 } } }
      ---
      apiVersion: servicebus.azure.com/v1api20211101
      kind: Namespace
      metadata: { name: orders }
      spec: { location: westeurope }
