summary: Kustomization or GitOps object cannot be built
severity: error
default: on
since: 0.1.0
concern: function
class: build
docs: |
  kustomize, Flux and Argo CD stop at the first error and then apply nothing. One missing file or one patch without a target
  blocks every other change to the same overlay or application.

  Fix the marked entry. `seaworthy render PATH` shows the result. Until the build works, seaworthy checks the listed files as
  they are written.

  The rule skips inputs that need the cluster or the network.
  These are remote bases that are not downloaded, files that Git ignores, and
  ConfigMaps or Secrets that are not in the project. `--show coverage` lists those.
links:
  - https://kubectl.docs.kubernetes.io/references/kustomize/kustomization/
help: correct or remove the marked entry

examples:
  bad:
    - path: kustomization.yaml
      text: |
        resources:
          - web.yaml
          # ^^^^^^^^ `web.yaml` does not exist
    - path: cluster/apps.yaml
      text: |
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: apps, namespace: flux-system}
        spec:
          path: ./apps
          sourceRef: {kind: GitRepository, name: flux-system}
          postBuild: {substitute: {REGION: north}}
      files:
        apps/script.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata: {name: script}
          data:
            run.sh: echo ${HOSTS[0]}
            #            ^^^^^^^^^^^ Kustomization `apps` cannot substitute `${HOSTS[0]}`
  good:
    - path: kustomization.yaml
      text: |
        resources: [web.yaml]
      files:
        web.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata: {name: web}
    - path: kustomization.yaml
      text: |
        # The target of the patch might be in the remote base.
        resources: ["https://git.example/shop//deploy?ref=v1.0.0"]
        patches:
          - patch: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 2}}"
