summary: Immutable field contains a chart version label
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  A label with the chart or application version changes with each release. The selector of a Deployment, StatefulSet,
  DaemonSet or ReplicaSet cannot change, so the next upgrade fails with `spec.selector: field is immutable`. The same
  applies to labels in a StatefulSet's claim templates (case `claim-template-label`). You must then delete the workload
  to upgrade.

  Select by name and instance. Put version labels in `metadata.labels` and the pod template.

  A `version` label is reported only if it equals `app.kubernetes.io/version`. Other values often separate two versions
  on purpose.
links:
  - https://helm.sh/docs/chart_best_practices/labels/
  - https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#label-selector-updates
target: object
kinds: [apps/Deployment, apps/StatefulSet, apps/DaemonSet, apps/ReplicaSet]
help: "select by stable labels: `app.kubernetes.io/name` and `app.kubernetes.io/instance`"
cases:
  claim-template-label:
    severity: error
    help: remove the label from the claim template
examples:
  bad:
    - |
      # Source: shop/templates/web.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector:
          matchLabels:
            app.kubernetes.io/name: web
            helm.sh/chart: shop-1.4.2
            #              ^^^^^^^^^^ Deployment `web` has the version `shop-1.4.2` in its immutable selector
        template:
          metadata: { labels: { app.kubernetes.io/name: web, helm.sh/chart: shop-1.4.2 } }
          spec: { containers: [{ name: web, image: "ghcr.io/example/web:2.0.0" }] }
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: agent, labels: { app.kubernetes.io/managed-by: Helm, app.kubernetes.io/version: v3.1.0 } }
      spec:
        selector: { matchLabels: { app: agent, version: v3.1.0 } }
        #                                               ^^^^^^ DaemonSet `agent` has the version `v3.1.0` in its immutable selector
        template:
          metadata: { labels: { app: agent, version: v3.1.0 } }
          spec: { containers: [{ name: agent, image: "ghcr.io/example/agent:3.1.0" }] }
    - |
      # Source: shop/charts/store/templates/store.yaml
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: store }
      spec:
        serviceName: store
        selector: { matchLabels: { app: store } }
        template:
          metadata: { labels: { app: store } }
          spec: { containers: [{ name: store, image: "ghcr.io/example/store:2.0.0" }] }
        volumeClaimTemplates:
          - metadata: { name: data, labels: { chart: store-0.3.0-rc.1 } }
          #                                          ^^^^^^^^^^^^^^^^ StatefulSet `store` has the version `store-0.3.0-rc.1` in an immutable claim template
            spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
  good:
    - |
      # A chart name without a version, two versions side by side, and pod labels, which can change.
      # Source: shop/templates/web.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web, labels: { helm.sh/chart: shop-1.4.2, app.kubernetes.io/version: 2.0.0 } }
      spec:
        selector: { matchLabels: { app: web, chart: shop-helm, version: v1 } }
        template:
          metadata: { labels: { app: web, chart: shop-helm, version: v1, helm.sh/chart: shop-1.4.2 } }
          spec: { containers: [{ name: web, image: "ghcr.io/example/web:2.0.0" }] }
    - |
      # Not rendered from a chart.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web, app.kubernetes.io/version: 2.0.0 } }
        template:
          metadata: { labels: { app: web, app.kubernetes.io/version: 2.0.0 } }
          spec: { containers: [{ name: web, image: "ghcr.io/example/web:2.0.0" }] }
