summary: CI runner mounts the container runtime socket
severity: error
default: on
since: 0.1.0
docs: |
  A build with access to the runtime socket controls the node. It can start privileged containers, read every mounted
  Secret and stop production pods. Its containers bypass the scheduler, quotas and network policies. Anyone who can open
  a merge request can change a build.

  Run jobs as separate pods, with GitLab's Kubernetes executor or GitHub's runner scale sets. Build images with rootless
  BuildKit or Buildah.

  The rule checks runners, CI servers, builders and pods in namespaces named for builds. `runtime-socket-mounted` covers
  node agents.
links:
  - https://docs.gitlab.com/runner/executors/kubernetes/
  - https://docs.gitlab.com/ci/docker/using_docker_build/
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
target: pod
needs: [hostPath]
help: remove the volume and build images with rootless BuildKit or Buildah
silences: [runtime-socket-mounted]
topic: node-access
examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: gitlab-runner, namespace: tools}
      spec:
        selector: {matchLabels: {app: gitlab-runner}}
        template:
          metadata: {labels: {app: gitlab-runner}}
          spec:
            containers:
              - name: runner
                image: gitlab/gitlab-runner:v18.2.0
                volumeMounts:
                  - {name: sock, mountPath: /var/run/docker.sock}
                  #                         -------------------- container `runner` can write here
            volumes:
              - name: sock
                hostPath: {path: /var/run/docker.sock, type: Socket}
                #                ^^^^^^^^^^^^^^^^^^^^ volume `sock` gives builds the node's container runtime
    - |
      # Pods in a build namespace count as builds.
      apiVersion: batch/v1
      kind: Job
      metadata: {name: images, namespace: ci-jobs}
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: images
                image: registry.example.com/tools/images:1.4.2
                volumeMounts:
                  - {name: run, mountPath: /host/run, readOnly: true}
                  #                        --------- container `images` can read here
            volumes:
              - name: run
                hostPath: {path: /run/containerd}
                #                ^^^^^^^^^^^^^^^ volume `run` gives builds the node's container runtime
  good:
    - |
      # Jobs run as separate pods.
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: gitlab-runner, namespace: ci}
      spec:
        selector: {matchLabels: {app: gitlab-runner}}
        template:
          metadata: {labels: {app: gitlab-runner}}
          spec:
            containers:
              - name: runner
                image: gitlab/gitlab-runner:v18.2.0
                volumeMounts: [{name: cache, mountPath: /cache}]
            volumes: [{name: cache, emptyDir: {}}]
    - |
      # A node agent needs the socket, and so does a provider that runs machines as containers.
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: scanner, namespace: ci}
      spec:
        selector: {matchLabels: {app: scanner}}
        template:
          metadata: {labels: {app: scanner}}
          spec:
            containers:
              - {name: scanner, image: "registry.example.com/scanner:1.4.2", volumeMounts: [{name: sock, mountPath: /containerd.sock}]}
            volumes: [{name: sock, hostPath: {path: /run/containerd/containerd.sock}}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: capd-controller-manager, namespace: capd-system}
      spec:
        selector: {matchLabels: {app: capd}}
        template:
          metadata: {labels: {app: capd}}
          spec:
            containers:
              - {name: manager, image: "gcr.io/k8s-staging-cluster-api/capd-manager:v1.11.0", volumeMounts: [{name: sock, mountPath: /var/run/docker.sock}]}
            volumes: [{name: sock, hostPath: {path: /var/run/docker.sock}}]
