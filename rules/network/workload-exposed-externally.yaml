summary: Workload is exposed outside the cluster
severity: info
default: opt-in
since: 0.1.0
concern: function
docs: |
  This rule lists exposed workloads for review. A finding is not a defect. It shows the entry point: a Service, an
  Ingress, a Gateway route, or a Traefik, Istio, Contour or OpenShift route.

  Case `unseen` lists exposed Services whose pods are not defined in the checked files.
links:
  - https://kubernetes.io/docs/concepts/services-networking/
peers:
  kics: [69bbc5e3-0818-4150-89cc-1e989b48f23b]
  kubescape: [C-0256, C-0266]
target: object
cases:
  unseen: {default: opt-in}
examples:
  bad:
    - |
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 443}]}
      #            ------------ Service `web` is exposed
      #                          -------- Service `web` selects the pods
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      #                ^^^ Deployment `web` is exposed through Service `web`
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
    - |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec:
        rules: [{host: shop.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]
        #                                                                                                     --- routed by Ingress `shop`
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80}]}
      #      -------- Service `web` selects the pods
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      #                ^^^ Pod `web` is exposed through Ingress `shop`
      spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
    - |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec:
        rules: [{host: db.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: db, port: {number: 80}}}}]}}]
        #                                                                                                   ^^ Ingress `shop` exposes Service `db`, but its pods are not in the checked files
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: db}
      spec: {selector: {cluster: db}, ports: [{port: 80}]}
    - |
      # An operator creates the pods.
      apiVersion: v1
      kind: Service
      metadata: {name: db}
      spec: {type: LoadBalancer, selector: {cluster: db}, ports: [{port: 5432}]}
      #            ^^^^^^^^^^^^ Service `db` is exposed, but its pods are not in the checked files
  good:
    - |
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
    - |
      # Jobs do not serve traffic.
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {type: NodePort, selector: {app: web}, ports: [{port: 80}]}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: migrate}
      spec:
        template:
          metadata: {labels: {app: web}}
          spec: {restartPolicy: Never, containers: [{name: migrate, image: "ghcr.io/example/web:1.0.0"}]}
