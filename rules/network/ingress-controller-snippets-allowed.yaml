summary: NGINX controller allows snippet annotations
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  With `allow-snippet-annotations: "true"`, anyone who can write an Ingress can add text to the ingress-nginx
  configuration. They can then steal the controller's token and read every Secret (CVE-2021-25742). Snippets are off by
  default since 1.9 (case `snippets`).

  `--enable-annotation-validation=false` allows injection through ordinary annotations, as in the vulnerabilities of
  2025 (case `validation`).
links:
  - https://kubernetes.github.io/ingress-nginx/user-guide/nginx-configuration/configmap/#allow-snippet-annotations
  - https://github.com/kubernetes/kubernetes/issues/126811
peers:
  kubescape: [C-0059]
  datree: [CONFIGMAP_CVE2021_25742_INCORRECT_SNIPPET_ANNOTATIONS_VALUE]

target: object
message: "{kind} `{object}` lets any Ingress inject NGINX configuration"
help: |
  disable snippets:
  data:
    allow-snippet-annotations: "false"
cases:
  snippets:
    kinds: [core/ConfigMap]
    assert:
      properties:
        data:
          properties:
            allow-snippet-annotations: { not: { enum: [true, 'true', 'True', 'TRUE', t, T, '1'] } }
  validation:
    kinds: [apps/Deployment, apps/DaemonSet]
    message: "{kind} `{object}` disables annotation validation"
    help: remove the flag; validation is on by default
    assert:
      properties:
        spec:
          properties:
            template:
              properties:
                spec:
                  properties:
                    containers:
                      items:
                        properties:
                          args: &checked { items: { not: { type: string, pattern: '^--enable-annotation-validation=(0|f|F|false|False|FALSE)$' } } }
                          command: *checked

examples:
  bad:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: ingress-nginx-controller, namespace: ingress-nginx }
      data:
        allow-snippet-annotations: "true"
        #                          ^^^^^^ ConfigMap `ingress-nginx-controller` lets any Ingress inject NGINX configuration
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: ingress-nginx-controller }
      spec:
        selector: { matchLabels: { app: ingress } }
        template:
          metadata: { labels: { app: ingress } }
          spec:
            containers:
              - name: controller
                image: registry.k8s.io/ingress-nginx/controller:v1.13.3
                args:
                  - /nginx-ingress-controller
                  - --enable-annotation-validation=false
                  # ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ Deployment `ingress-nginx-controller` disables annotation validation
    - |
      # Other spellings of true and false, in a rendered chart.
      # Source: ingress-nginx/templates/controller-configmap.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: ingress-nginx-controller, namespace: ingress-nginx }
      data: { allow-snippet-annotations: "True" }
      #                                  ^^^^^^ ConfigMap `ingress-nginx-controller` lets any Ingress inject NGINX configuration
      ---
      # Source: ingress-nginx/templates/controller-daemonset.yaml
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: ingress-nginx-controller, namespace: ingress-nginx }
      spec:
        selector: { matchLabels: { app: ingress } }
        template:
          metadata: { labels: { app: ingress } }
          spec:
            containers:
              - name: controller
                image: registry.k8s.io/ingress-nginx/controller:v1.13.3
                command: [/nginx-ingress-controller, --enable-annotation-validation=0]
                #                                    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ DaemonSet `ingress-nginx-controller` disables annotation validation
  good:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: ingress-nginx-controller, namespace: ingress-nginx }
      data: { allow-snippet-annotations: "false" }
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: ingress-nginx-controller }
      spec:
        selector: { matchLabels: { app: ingress } }
        template:
          metadata: { labels: { app: ingress } }
          spec:
            containers:
              - name: controller
                image: registry.k8s.io/ingress-nginx/controller:v1.13.3
                args: [/nginx-ingress-controller, --enable-annotation-validation=true]
    - |
      # Off by default. A mention in free text is not a setting.
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: ingress-nginx-controller, namespace: ingress-nginx }
      data:
        proxy-body-size: 8m
        README.md: "Never set `allow-snippet-annotations: true`."
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: ingress-nginx-controller, namespace: ingress-nginx }
      spec:
        selector: { matchLabels: { app: ingress } }
        template:
          metadata: { labels: { app: ingress } }
          spec:
            containers:
              - name: controller
                image: registry.k8s.io/ingress-nginx/controller:v1.13.3
                args: [/nginx-ingress-controller, --enable-annotation-validation]
