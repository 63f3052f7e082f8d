summary: Component is no longer maintained
severity: warning
default: on
since: 0.1.0
docs: |
  Unmaintained components get no security fixes. The rule reports where they are deployed or granted permissions.

  - Tiller, the Helm 2 server, is unsupported since November 2020. It lets unauthenticated clients install anything.
    Move to Helm 3.
  - The Kubernetes Dashboard is archived. Move to Headlamp.
  - ingress-nginx gets no fixes after March 2026 and is usually exposed to the internet. Move to a maintained Ingress
    controller or Gateway.

  `end-of-life` reports official images of databases and runtimes in a release that no longer gets security fixes.
links:
  - https://helm.sh/blog/helm-v2-deprecation-timeline/
  - https://github.com/kubernetes-retired/dashboard
  - https://kubernetes.io/blog/2025/11/11/ingress-nginx-retirement/
help: migrate to a maintained alternative
cases:
  end-of-life: { help: upgrade to a supported release }
  tiller: {}
  tiller-service: { help: delete the Service together with Tiller }
  tiller-listener: { help: "set `--listen=localhost:44134` until you can remove Tiller" }
  dashboard: {}
  dashboard-account: { help: "use a separate ServiceAccount for this pod or user" }
  ingress-nginx: {}
peers:
  trivy: [KSV-0102]
  checkov: [CKV_K8S_33, CKV_K8S_34, CKV_K8S_44, CKV_K8S_45]
  kics:
    - '6d173be7-545a-46c6-a81d-2ae52ed1605d'
    - '8b862ca9-0fbd-4959-ad72-b6609bdaa22d'
    - e17fa86a-6222-4584-a914-56e8f6c87e06
    - d2ad057f-0928-41ef-a83c-f59203bb855b
  kubescape: [C-0014, C-0292]

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: tiller-deploy, namespace: kube-system }
      spec:
        selector: { matchLabels: { app: helm, name: tiller } }
        template:
          metadata: { labels: { app: helm, name: tiller } }
          spec:
            containers:
              - name: tiller
      #         ^^^^ container `tiller` exposes Tiller to the cluster without authentication
                image: gcr.io/kubernetes-helm/tiller:v2.16.9
      #                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ container `tiller` runs Tiller (Helm 2), unsupported since November 2020
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: tiller-deploy, namespace: kube-system }
      spec:
        selector:
          app: helm
          name: tiller
      #         ^^^^^^ Service `tiller-deploy` exposes Tiller
        ports: [{ port: 44134 }]
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: dashboard-admin }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
      subjects:
        - kind: ServiceAccount
          name: kubernetes-dashboard
      #         ^^^^^^^^^^^^^^^^^^^^ ClusterRoleBinding `dashboard-admin` grants a role to the archived Dashboard
          namespace: kubernetes-dashboard
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: ingress-nginx-controller, namespace: ingress-nginx }
      spec:
        selector: { matchLabels: { app: ingress-nginx } }
        template:
          metadata: { labels: { app: ingress-nginx } }
          spec:
            containers:
              - name: controller
                image: registry.k8s.io/ingress-nginx/controller:v1.13.3
      #                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ container `controller` runs ingress-nginx, unmaintained after March 2026
    - |
      # An image from a private registry, and a workload without containers that is identified by its label.
      apiVersion: v1
      kind: Pod
      metadata: { name: installer }
      spec:
        containers:
          - name: tiller
            image: registry.example/mirror/tiller:v2.17.0
      #            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ container `tiller` runs Tiller (Helm 2), unsupported since November 2020
            args: [--listen=localhost:44134]
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: board
        labels: { app: kubernetes-dashboard }
      #                ^^^^^^^^^^^^^^^^^^^^ Pod `board` runs the archived Kubernetes Dashboard
      spec: { containers: [{ name: board, image: "registry.example/board:7.0.0" }] }
  good:
    - |
      # An application called helm, and the controller of NGINX Inc.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: helm }
      spec:
        selector: { matchLabels: { app: helm } }
        template:
          metadata: { labels: { app: helm } }
          spec: { containers: [{ name: helm, image: "registry.example/tiller-ui:1.0.0" }, { name: ingress, image: "nginx/nginx-ingress:5.2.0" }] }
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: kubernetes-dashboard, namespace: kubernetes-dashboard }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: kubernetes-dashboard }
      subjects: [{ kind: ServiceAccount, name: kubernetes-dashboard, namespace: kubernetes-dashboard }]
