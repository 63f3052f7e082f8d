summary: Object has a forbidden annotation
severity: warning
default: on
since: 0.1.0
docs: |
  Use this rule to ban annotations, for example those of a retired controller or those reserved for the platform team.
  It checks objects and pod templates, and reports nothing until you set the `forbidden` parameter.

  Each entry is a key or a mapping, such as `{key: "nginx.ingress.kubernetes.io/*-snippet", kinds: [Ingress]}` or
  `{key: example.com/tier, value: gold}`. Keys and values are globs. `kinds` accepts `Kind`, `group/Kind` and
  `group/version/Kind`.
links:
  - https://kubernetes.io/docs/concepts/overview/working-with-objects/annotations/
target: object
params: {forbidden: []}
help: remove the annotation
examples:
  bad:
    - params: {forbidden: ["legacy.example.com/*"]}
      text: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web, annotations: {legacy.example.com/proxy: "yes", example.com/tier: gold}}
        #                                   ^^^^^^^^^^^^^^^^^^^^^^^^ Deployment `web` has the forbidden annotation `legacy.example.com/proxy`
        spec:
          selector: {matchLabels: {app: web}}
          template:
            metadata:
              labels: {app: web}
              annotations: {legacy.example.com/proxy: "no"}
              #             ^^^^^^^^^^^^^^^^^^^^^^^^ Deployment `web` has the forbidden annotation `legacy.example.com/proxy`
            spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
    - params: {forbidden: [{key: example.com/tier, value: gold, kinds: [core/Pod]}]}
      text: |
        apiVersion: v1
        kind: Pod
        metadata: {name: web, annotations: {example.com/tier: gold}}
        #                                                     ^^^^ Pod `web` has the forbidden annotation `example.com/tier: gold`
        spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
  good:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: web, annotations: {example.com/tier: gold}}
    - params: {forbidden: [{key: example.com/tier, value: gold, kinds: [core/Pod]}]}
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: web, annotations: {example.com/tier: gold}}
        ---
        apiVersion: v1
        kind: Pod
        metadata: {name: web, annotations: {example.com/tier: silver}}
        spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
        ---
        apiVersion: v1
        kind: Pod
        metadata: {name: later, annotations: {example.com/tier: "${TIER}"}}
        spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
