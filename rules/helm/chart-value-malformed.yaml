summary: Value of a release is wrong for every chart
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  Charts copy values such as `envFrom`, `resources` and probes into Kubernetes objects. Their form is known even if the chart is not
  downloaded.

  - `indentation`: a field is beside the key that it belongs to, or inside its sibling. Helm ignores the field, and an empty key deletes
    the chart's default.
  - `quantity`: a request or limit is not a quantity, such as `512MB`.

  The rule checks the releases of Flux, Argo CD and k3s, the values files of `helmCharts`, and the values for a chart's dependencies.
  To check all keys, download the chart.
links:
  - https://helm.sh/docs/chart_template_guide/values_files/#deleting-a-default-key

# A patch removes empty keys from the whole object.
reads: both
cases:
  indentation: {}
  quantity: { help: "use a suffix such as `m`, `Mi` or `Gi`" }

examples:
  bad:
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: shop, namespace: shop }
      spec:
        chartRef: { kind: OCIRepository, name: shop }
        values:
          image:
        # ----- belongs below this key
          tag: 1.4.2
        # ^^^ `tag` is beside `image`, not below it
          envFrom:
            - secretRef:
            # --------- belongs below this key
              name: shop
            # ^^^^ `name` is beside `secretRef`, not below it
          ingress:
            annotations:
          # ----------- belongs below this key
            cert-manager.io/cluster-issuer: public
          # ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `cert-manager.io/cluster-issuer` is beside `annotations`, not below it
          resources: {}
        # --------- belongs below this key
          limits: { memory: 1Gi }
        # ^^^^^^ `limits` is beside `resources`, not below it
    - |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: { name: shop }
      spec:
        source:
          chart: shop
          helm:
            values: |
              resources:
                requests:
                  memory: 512MB
                  #       ^^^^^ `512MB` is not a valid quantity
                  limits: { memory: 1Gi }
                # ^^^^^^ `limits` is below `requests`, not beside it
              livenessProbe:
                httpGet:
                  port: http
                  periodSeconds: 5
                # ^^^^^^^^^^^^^ `periodSeconds` is below `httpGet`, not beside it
  good:
    - |
      # A null deletes a default of the chart.
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: shop, namespace: shop }
      spec:
        chartRef: { kind: OCIRepository, name: shop }
        values:
          resources: { limits: null, requests: { cpu: 100m, memory: "${MEMORY}" } }
          livenessProbe: { httpGet: null, tcpSocket: { port: http }, periodSeconds: 5 }
          limits: { uploads: 20 }
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: shop, namespace: shop }
      spec:
        chartRef: { kind: OCIRepository, name: shop }
        values:
          image: registry.example/shop
          tag: 1.4.2
          sidecar: { image: , tag: "" }
          repositories:
            - { name: charts, url: "https://charts.example", secretRef: }
