summary: Selector no longer matches after the change
severity: warning
default: on
since: 0.1.0
concern: function
class: selector
docs: |
  A Service, NetworkPolicy, PodDisruptionBudget, ServiceMonitor or PodMonitor selected an object before the change,
  and no longer does. The pods lose their traffic, protection or metrics without any error.

  Change labels and selectors together. To avoid a gap during the rollout, add the new label first, then switch the
  selector, then remove the old label.

  A selector that was changed to match other pods is not reported.

  This rule needs `--since` or `--diff-base`.
links:
  - https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/

help: keep the old label, or change the selector to match

examples:
  bad:
    - text: |
        # The tier was `front` before.
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web, tier: edge } }
            #           ------ its labels
            spec:
              containers: [{ name: web, image: "web:1.4" }]
        ---
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: { name: front }
        spec: { podSelector: { matchLabels: { tier: front } } }
        #       ^^^^^^^^^^^ NetworkPolicy `front` no longer selects Deployment `web`
      was: { "edge": "front" }
    - text: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web, tier: edge } }
            #           ------ its labels
            spec:
              containers: [{ name: web, image: "web:1.4" }]
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: web }
        spec: { ports: [{ port: 80 }], selector: { app: shop } }
        #                              ^^^^^^^^ Service `web` no longer selects Deployment `web`
      was: { "shop": "web" }
  good:
    - text: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web, tier: edge } }
            spec:
              containers: [{ name: web, image: "web:1.4" }]
        ---
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: { name: front }
        spec: { podSelector: { matchLabels: { tier: edge } } }
      was: { "edge": "front" }
    - text: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec:
              containers: [{ name: web, image: "web:1.4" }]
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: shop }
        spec:
          selector: { matchLabels: { app: shop } }
          template:
            metadata: { labels: { app: shop } }
            spec:
              containers: [{ name: shop, image: "shop:1.4" }]
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: web }
        spec: { ports: [{ port: 80 }], selector: { app: shop } }
      was: { "selector: { app: shop": "selector: { app: web" }
