summary: Container or Service exposes SSH
severity: warning
default: opt-in
since: 0.1.0
concern: function
docs: |
  SSH access to a pod bypasses RBAC and the audit log, and its keys are rarely rotated. Use `kubectl exec` instead.

  Git and file servers that use SSH are skipped. The `ports` parameter lists the ports to check: by default 22, and 2222
  for rootless servers.
links:
  - https://kubernetes.io/docs/tasks/debug/debug-application/get-shell-running-container/
peers:
  kube-linter: [ssh-port]
  kubescape: [C-0042]
  monokle: [KBP110]
target: object
params: {ports: ["22", "2222"]}
help: remove the SSH server, and use `kubectl exec`
examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers:
          - name: web
            image: ghcr.io/example/web:1.0.0
            ports: [{containerPort: 8080}, {containerPort: 22}]
            #                                              ^^ container `web` exposes SSH
    - |
      # The usual port of rootless SSH servers.
      apiVersion: v1
      kind: Service
      metadata: {name: shell}
      spec: {selector: {app: shell}, ports: [{port: 80, targetPort: 2222}, {port: 443}]}
      #                                                             ^^^^ Service `shell` exposes SSH
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: git}
      spec:
        containers: [{name: gitea, image: "docker.gitea.com/gitea:1.24.0", ports: [{containerPort: 22}]}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: gitea-ssh}
      spec: {selector: {app: gitea}, ports: [{port: 22}]}
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers: [{name: web, image: "ghcr.io/example/web:1.0.0", ports: [{containerPort: 22, protocol: UDP}, {containerPort: 8022}]}]
