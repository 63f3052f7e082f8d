summary: API server accepts the object with a warning
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  `kubectl apply` prints a warning and continues, which is easy to miss in a pipeline. The object might not behave as
  intended.

  - `address`: `10.0.0.5/8` in a NetworkPolicy allows all of `10.0.0.0/8`, and some software reads `010.0.0.1` as octal.
    Future Kubernetes versions will reject both.
  - `path`: two keys of a volume use the same path, so one is lost.
  - `ignored`: a Service sets a field that its type ignores.
  - `host-name` (info): a name with a dot or more than 63 characters is not a valid pod hostname.

  Other rules cover deprecations, duplicate variables and ports, and fractional bytes.
links:
  - https://kubernetes.io/blog/2020/09/03/warnings/
  - https://kubernetes.io/docs/concepts/overview/working-with-objects/names/

target: object
server: warns
cases:
  address: { server: warns }
  host-name: { severity: info, server: warns }
  ignored: { server: warns }
  path: { server: warns }

examples:
  bad:
    - |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: office }
      spec:
        podSelector: {}
        ingress:
          - from:
              - ipBlock:
                  cidr: 10.0.0.5/8
                  #     ^^^^^^^^^^ `spec.ingress[0].from[0].ipBlock.cidr` means `10.0.0.0/8`, not `10.0.0.5/32`
                  except: [010.1.0.0/16]
                  #        ^^^^^^^^^^^^ `spec.ingress[0].from[0].ipBlock.except[0]` means `10.1.0.0`, but might be read as octal
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: db }
      spec:
        externalName: db.example.org
        #             ^^^^^^^^^^^^^^ `spec.externalName` is ignored because the Service type is not `ExternalName`
        selector: { app: db }
        ports: [{ port: 5432 }]
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: exporter-v0.3.4 }
      #                 ^^^^^^^^^^^^^^^ info: `metadata.name` is used as a pod hostname, which must not contain dots
      spec:
        selector: { matchLabels: { app: exporter } }
        template:
          metadata: { labels: { app: exporter } }
          spec:
            containers: [{ name: exporter, image: registry.example/exporter:0.3.4 }]
            volumes:
              - name: config
                configMap:
                  name: exporter
                  items:
                    - { key: base, path: conf }
                    - { key: more, path: conf/more.yaml }
                    #                    ^^^^^^^^^^^^^^ `spec.template.spec.volumes[0].configMap.items[1].path` conflicts with another path
  good:
    - |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: office }
      spec:
        podSelector: {}
        ingress: [{ from: [{ ipBlock: { cidr: 10.0.0.0/8, except: [10.1.0.0/16] } }] }]
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: db }
      spec: { type: ExternalName, externalName: db.example.org }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: dual }
      spec: { externalIPs: ["2001:db8::1", 192.0.2.7], selector: { app: db }, ports: [{ port: 5432 }] }
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-proxy-node1.example.org, uid: 7c0a6a2e-3f0e-4f86-9d0e-0f7f6a1b2c3d, resourceVersion: "812" }
      spec:
        containers: [{ name: proxy, image: registry.example/proxy:1.4.2 }]
        volumes: [{ name: config, secret: { secretName: a, items: [{ key: a, path: conf/a }, { key: b, path: conf/b }] } }]
