summary: Image version has a well-known vulnerability
severity: error
default: on
since: 0.1.0
docs: |
  This rule does not replace an image scanner. It covers a few severe vulnerabilities in components that hold cluster
  credentials:

  - `argoproj/argocd` before 2.1.9, 2.2.4 and 2.3.0 (CVE-2022-24348): a chart can read other applications' secrets.
  - `grafana/grafana` 9.2.0 to 9.2.3 (CVE-2022-39328): a request can get another request's permissions.
  - `ingress-nginx/controller` before 1.11.5 and 1.12.1 (CVE-2025-1974): anyone on the pod network can run code in the
    controller, which can read every Secret.
  - `kyverno/kyverno` 1.8.3 and 1.8.4 (CVE-2022-47633): image signature verification can be bypassed.

  Images with only a digest are skipped, because their version is unknown.
links:
  - https://nvd.nist.gov/vuln/detail/CVE-2022-24348
  - https://nvd.nist.gov/vuln/detail/CVE-2022-39328
  - https://nvd.nist.gov/vuln/detail/CVE-2022-47633
  - https://nvd.nist.gov/vuln/detail/CVE-2025-1974
peers:
  kubescape: [C-0081, C-0090, C-0091]

target: container
help: |
  upgrade to a maintained version:
  image: registry.k8s.io/ingress-nginx/controller:v1.13.3

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: platform }
      spec:
        selector: { matchLabels: { app: platform } }
        template:
          metadata: { labels: { app: platform } }
          spec:
            containers:
              - name: controller
                image: registry.k8s.io/ingress-nginx/controller:v1.11.4@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
                #                                               ^^^^^^^ `registry.k8s.io/ingress-nginx/controller` v1.11.4 has CVE-2025-1974
              - name: cd
                image: quay.io/argoproj/argocd:v2.2.3
                #                              ^^^^^^ `quay.io/argoproj/argocd` v2.2.3 has CVE-2022-24348
              - name: grafana
                image: grafana/grafana:9.2.0-ubuntu
                #                      ^^^^^^^^^^^^ `grafana/grafana` 9.2.0-ubuntu has CVE-2022-39328
              - name: kyverno
                image: ghcr.io/kyverno/kyverno:v1.8.4
                #                              ^^^^^^ `ghcr.io/kyverno/kyverno` v1.8.4 has CVE-2022-47633
              - name: webhook
                image: registry.k8s.io/ingress-nginx/controller:v1.12.0
                #                                               ^^^^^^^ `registry.k8s.io/ingress-nginx/controller` v1.12.0 has CVE-2025-1974
    - |
      # Copies in a private registry have the same vulnerability.
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: ingress }
      spec:
        selector: { matchLabels: { app: ingress } }
        template:
          metadata: { labels: { app: ingress } }
          spec:
            initContainers:
              - name: policies
                image: registry.example:5000/mirror/ghcr.io/kyverno/kyverno:1.8.3
                #                                                           ^^^^^ `registry.example:5000/mirror/ghcr.io/kyverno/kyverno` 1.8.3 has CVE-2022-47633
            containers:
              - name: controller
                image: registry.example/k8s/ingress-nginx/controller-chroot:v1.9.6
                #                                                           ^^^^^^ `registry.example/k8s/ingress-nginx/controller-chroot` v1.9.6 has CVE-2025-1974
  good:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: platform }
      spec:
        selector: { matchLabels: { app: platform } }
        template:
          metadata: { labels: { app: platform } }
          spec:
            containers:
              - name: controller
                image: registry.k8s.io/ingress-nginx/controller:v1.11.5
              - name: controller-new
                image: registry.k8s.io/ingress-nginx/controller:v1.12.1
              - name: chroot
                image: registry.example/my-controller:v1.0.0
              - name: cd
                image: quay.io/argoproj/argocd:v2.1.16
              - name: grafana
                image: grafana/grafana:9.1.8
              - name: kyverno
                image: ghcr.io/kyverno/kyverno:v1.8.5
              - name: image-renderer
                image: grafana/grafana-image-renderer:9.2.0
    - |
      # The version is unknown.
      apiVersion: v1
      kind: Pod
      metadata: { name: cd }
      spec:
        containers:
          - name: cd
            image: quay.io/argoproj/argocd@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
          - name: branch
            image: quay.io/argoproj/argocd:latest
          - name: short
            image: quay.io/argoproj/argocd:v2
          - name: later
            image: quay.io/argoproj/argocd:v${VERSION}
