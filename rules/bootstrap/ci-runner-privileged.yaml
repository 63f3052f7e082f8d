summary: Builds run in privileged containers
severity: warning
default: on
since: 0.1.0
docs: |
  Docker in Docker needs a privileged container, which has full access to the node. A merge request or a dependency's
  install script can then escape the container and reach every pod on the node.

  Build images with rootless BuildKit or Buildah, and run jobs as separate pods. Alternatively, use a sandboxed runtime
  (Kata Containers, gVisor, Sysbox) on dedicated nodes.

  The rule checks runner and builder containers, and these cases:

  - `daemon`: runner resources and releases that start a Docker daemon.
  - `gitlab-runner`: GitLab runner configuration.
  - `step`: Tekton steps.
links:
  - https://docs.github.com/en/actions/tutorials/use-actions-runner-controller/deploy-runner-scale-sets
  - https://docs.gitlab.com/ci/docker/using_docker_build/
  - https://rootlesscontaine.rs/
help: use rootless BuildKit, Buildah or a sandboxed runtime class such as `kata`
silences: [privileged-container]
topic: node-access
cases:
  daemon:
    help: "set `containerMode.type: kubernetes` and build images without a Docker daemon"
  gitlab-runner: {}
  step: {}
examples:
  bad:
    - |
      apiVersion: actions.github.com/v1alpha1
      kind: AutoscalingRunnerSet
      metadata: {name: arc, namespace: ci}
      spec:
        githubConfigUrl: https://github.com/example/app
        githubConfigSecret: arc-secret
        template:
          spec:
            initContainers:
              - name: dind
                image: docker:28-dind
                restartPolicy: Always
                securityContext: {privileged: true}
                #                             ^^^^ container `dind` runs builds in privileged mode
            containers: [{name: runner, image: "ghcr.io/actions/actions-runner:2.327.1"}]
    - |
      # Releases and custom resources that create a privileged container.
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: runners, namespace: ci}
      spec:
        chart: {spec: {chart: gha-runner-scale-set, version: 0.12.1, sourceRef: {kind: HelmRepository, name: arc}}}
        values:
          githubConfigUrl: https://github.com/example/app
          containerMode:
            type: dind
            #     ^^^^ HelmRelease `runners` gives builds a privileged Docker daemon
      ---
      apiVersion: actions.summerwind.dev/v1alpha1
      kind: RunnerDeployment
      metadata: {name: old, namespace: ci}
      spec:
        template:
          spec:
      #   ^^^^ RunnerDeployment `old` gives builds a privileged Docker daemon
            repository: example/app
    - |
      # Configuration of a GitLab runner: in a ConfigMap, and in the values of its chart.
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: runner, namespace: ci}
      data:
        config.toml: |
          concurrent = 4
          [[runners]]
            executor = "kubernetes"
            [runners.kubernetes]
              image = "alpine:3.22"
              privileged = true
      #       ^^^^^^^^^^^^^^^^^ ConfigMap `runner` configures privileged builds
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: runner, namespace: argocd}
      spec:
        source:
          chart: gitlab-runner
          repoURL: https://charts.gitlab.io
          targetRevision: 0.80.0
          helm:
            valuesObject:
              runners:
                config: |
                  [[runners]]
                    [runners.kubernetes]
                      privileged = true
      #               ^^^^^^^^^^^^^^^^^ Application `runner` configures privileged builds
    - |
      apiVersion: tekton.dev/v1
      kind: Task
      metadata: {name: image, namespace: ci}
      spec:
        steps:
          - name: build
            image: docker:28
        sidecars:
          - name: daemon
            image: docker:28-dind
            securityContext: {privileged: true}
            #                             ^^^^ Task `image` has a privileged build step
    - |
      # Containers listed in a release's values.
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: forgejo-runner, namespace: ci}
      spec:
        chartRef: {kind: OCIRepository, name: forgejo-runner}
        values:
          controllers:
            runner:
              initContainers:
                daemon:
                  image: {repository: docker.io/library/docker, tag: 28-dind}
                  restartPolicy: Always
                  securityContext: {privileged: true}
                  #                             ^^^^ container `daemon` runs builds in privileged mode
              containers:
                app:
                  image: {repository: code.forgejo.org/forgejo/runner, tag: 9.1.0}
                  securityContext: {privileged: false}
  good:
    - |
      apiVersion: actions.github.com/v1alpha1
      kind: AutoscalingRunnerSet
      metadata: {name: arc, namespace: ci}
      spec:
        githubConfigUrl: https://github.com/example/app
        githubConfigSecret: arc-secret
        template:
          spec:
            nodeSelector: {pool: ci}
            tolerations: [{key: pool, value: ci, effect: NoSchedule}]
            containers: [{name: runner, image: "ghcr.io/actions/actions-runner:2.327.1"}]
    - |
      # A rootless daemon, a sandboxed runtime, a driver that runs no builds, and an unprivileged runner.
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: buildkit, namespace: ci}
      spec:
        selector: {matchLabels: {app: buildkit}}
        template:
          metadata: {labels: {app: buildkit}}
          spec:
            containers: [{name: buildkit, image: "moby/buildkit:v0.24.0-rootless", securityContext: {privileged: true}}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: runner, namespace: ci}
      spec:
        selector: {matchLabels: {app: runner}}
        template:
          metadata: {labels: {app: runner}}
          spec:
            runtimeClassName: kata-qemu
            containers: [{name: daemon, image: "docker:28-dind", securityContext: {privileged: true}}]
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: driver, namespace: storage}
      spec:
        selector: {matchLabels: {app: driver}}
        template:
          metadata: {labels: {app: driver}}
          spec:
            containers: [{name: driver, image: "registry.example.com/driver:1", securityContext: {privileged: true}}]
      ---
      apiVersion: actions.summerwind.dev/v1alpha1
      kind: RunnerDeployment
      metadata: {name: runners, namespace: ci}
      spec: {template: {spec: {repository: example/app, dockerEnabled: false}}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: runner, namespace: ci}
      data:
        config.toml: |
          [[runners]]
            [runners.kubernetes]
              privileged = false
              [runners.kubernetes.pod_security_context]
                note = "privileged = true"
