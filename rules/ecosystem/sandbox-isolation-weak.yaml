summary: Agent sandbox has weak runtime or network isolation
severity: warning
default: opt-in
since: 0.1.0
docs: |
  A SandboxTemplate starts pods that run unreviewed code. An ordinary container shares the node's kernel, so use a
  runtime such as gVisor or Kata.

  With unrestricted egress, the code can reach cloud metadata, the API server and other tenants. The controller's
  network policy prevents this only if `networkPolicyManagement` is not `Unmanaged` and the rules list destinations.
links:
  - https://agent-sandbox.sigs.k8s.io/
  - https://kubernetes.io/docs/concepts/containers/runtime-class/
target: object
message: "{kind} `{object}` isolates its pods weakly"
kinds: [extensions.agents.x-k8s.io/SandboxTemplate]
params:
  runtime-classes: [gvisor, kata, kata-qemu, kata-clh, kata-fc, runsc]
cases:
  runtime-class:
    message: "{kind} `{object}` has no hardened runtime and shares the node's kernel"
    help: set `runtimeClassName` to `gvisor` or `kata`
    assert:
      properties:
        spec:
          properties:
            podTemplate:
              properties:
                spec: { required: [runtimeClassName], properties: { runtimeClassName: { enum: { param: runtime-classes } } } }
  unmanaged:
    message: "{kind} `{object}` disables the managed network policy"
    help: remove `networkPolicyManagement`
    assert: { properties: { spec: { properties: { networkPolicyManagement: { const: Managed } } } } }
  policy-missing:
    message: "{kind} `{object}` has no network policy"
    help: |
      list the allowed destinations:
      networkPolicy:
        egress: []
    when: { self: { properties: { spec: { properties: { networkPolicyManagement: { const: Managed } } } } } }
    assert: { properties: { spec: { required: [networkPolicy] } } }
  egress:
    message: "{kind} `{object}` allows egress to all destinations"
    help: list the allowed pods or addresses in `to`
    assert:
      properties:
        spec:
          properties:
            networkPolicy:
              properties:
                egress:
                  items:
                    required: [to]
                    properties:
                      to:
                        minItems: 1
                        items:
                          minProperties: 1
                          if:
                            anyOf:
                              - { required: [podSelector], properties: { podSelector: { minProperties: 1 } } }
                              - { required: [namespaceSelector], properties: { namespaceSelector: { minProperties: 1 } } }
                          else:
                            properties:
                              podSelector: { minProperties: 1 }
                              namespaceSelector: { minProperties: 1 }
                              ipBlock: { minProperties: 1, properties: { cidr: { not: { enum: ["0.0.0.0/0", "::/0"] } } } }
peers:
  kubescape: [C-0297, C-0301]

examples:
  bad:
    - |
      apiVersion: extensions.agents.x-k8s.io/v1alpha1
      kind: SandboxTemplate
      metadata: { name: python }
      spec:
        networkPolicyManagement: Unmanaged
      #                          ^^^^^^^^^ SandboxTemplate `python` disables the managed network policy
        podTemplate:
          spec:
      #   ^^^^ SandboxTemplate `python` has no hardened runtime and shares the node's kernel
            containers: [{ name: python, image: registry.example/python:3.13.1 }]
    - |
      apiVersion: extensions.agents.x-k8s.io/v1alpha1
      kind: SandboxTemplate
      metadata: { name: python }
      spec:
        networkPolicy:
          egress:
            - to:
                - ipBlock:
                    cidr: 0.0.0.0/0
      #                   ^^^^^^^^^ SandboxTemplate `python` allows egress to all destinations
            - ports: [{ port: 443 }]
      #       ^^^^^ SandboxTemplate `python` allows egress to all destinations
            - to: [{ podSelector: {} }]
      #              ^^^^^^^^^^^ SandboxTemplate `python` allows egress to all destinations
        podTemplate:
          spec:
            runtimeClassName: gvisor
            containers: [{ name: python, image: registry.example/python:3.13.1 }]
  good:
    - |
      apiVersion: extensions.agents.x-k8s.io/v1alpha1
      kind: SandboxTemplate
      metadata: { name: python }
      spec:
        networkPolicy:
          egress:
            - to: [{ podSelector: { matchLabels: { app: proxy } }, namespaceSelector: {} }]
            - to: [{ podSelector: {}, namespaceSelector: { matchLabels: { team: shop } } }]
        podTemplate:
          spec:
            runtimeClassName: kata
            containers: [{ name: python, image: registry.example/python:3.13.1 }]
    - text: |
        apiVersion: extensions.agents.x-k8s.io/v1alpha1
        kind: SandboxTemplate
        metadata: { name: python }
        spec:
          networkPolicy: { egress: [] }
          podTemplate: { spec: { runtimeClassName: firecracker, containers: [{ name: python, image: registry.example/python:3.13.1 }] } }
      params: { runtime-classes: [firecracker] }
