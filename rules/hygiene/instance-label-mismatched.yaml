summary: Instance label does not match the workload name
severity: info
default: opt-in
since: 0.1.0
docs: |
  `app.kubernetes.io/instance` identifies an object's release, and object names normally start with it. A mismatch
  usually comes from a copied manifest. Tools then list and delete the object with the wrong release.

  Set the parameter `equal: true` to require that the name equals the label.
links:
  - https://kubernetes.io/docs/concepts/overview/working-with-objects/common-labels/
peers:
  polaris: [metadataAndInstanceMismatched]
target: workload
params: {equal: false}
help: set `app.kubernetes.io/instance` to the workload's release
examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: payments, labels: {app.kubernetes.io/instance: orders}}
      #                                                               ^^^^^^ Deployment `payments` is labeled as part of the instance `orders`
      spec:
        selector: {matchLabels: {app: payments}}
        template:
          metadata: {labels: {app: payments}}
          spec: {containers: [{name: payments, image: "ghcr.io/example/payments:1.0.0"}]}
    - params: {equal: true}
      text: |
        apiVersion: v1
        kind: Pod
        metadata: {name: orders-web, labels: {app.kubernetes.io/instance: orders}}
        #                                                                 ^^^^^^ Pod `orders-web` is labeled as part of the instance `orders`
        spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: orders-web, labels: {app.kubernetes.io/instance: orders}}
      spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
    - |
      # No label, and a placeholder.
      apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app.kubernetes.io/instance: "${RELEASE}"}}
      spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
