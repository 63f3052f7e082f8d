summary: Flux variable is undefined
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  If a Flux Kustomization has variables, Flux replaces every `${NAME}` in its objects. An undefined name becomes an empty
  string without an error. This also affects shell scripts and dashboards that use `${NAME}` for their own purposes.

  Define the variable in `postBuild`, or give it a default: `${NAME:=value}`. To keep the text, write `$${NAME}`, or annotate
  the object with `kustomize.toolkit.fluxcd.io/substitute: disabled`.

  The rule reports nothing if a ConfigMap or Secret in `substituteFrom` is not in the project.
links:
  - https://fluxcd.io/flux/components/kustomize/kustomizations/#post-build-variable-substitution
help: define it in `postBuild`, or write `$$` to keep the text

examples:
  bad:
    - path: cluster/apps.yaml
      text: |
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: apps, namespace: flux-system}
        spec:
          path: ./apps
          sourceRef: {kind: GitRepository, name: flux-system}
          postBuild: {substitute: {DOMAIN: shop.example}}
      files:
        apps/web.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata: {name: web}
          data:
            host: www.${DOMIAN}
            #         ^^^^^^^^^ Kustomization `apps` does not define variable `DOMIAN`
    - path: cluster/apps.yaml
      text: |
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: apps, namespace: flux-system}
        spec:
          path: ./apps
          sourceRef: {kind: GitRepository, name: flux-system}
          postBuild: {substitute: {DOMAIN: shop.example}}
      files:
        apps/web.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata: {name: web}
          data:
            clean.sh: rm -r ${CACHE}/*
            #               ^^^^^^^^ Kustomization `apps` does not define variable `CACHE`
  good:
    - path: cluster/apps.yaml
      text: |
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: apps, namespace: flux-system}
        spec:
          path: ./apps
          sourceRef: {kind: GitRepository, name: flux-system}
          postBuild: {substitute: {DOMAIN: shop.example}}
      files:
        apps/web.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata: {name: web}
          data:
            host: ${NAME:=www}.${DOMAIN}
            clean.sh: rm -r $${CACHE}/*
    - path: cluster/apps.yaml
      text: |
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: apps, namespace: flux-system}
        spec:
          path: ./apps
          sourceRef: {kind: GitRepository, name: flux-system}
          postBuild: {substituteFrom: [{kind: Secret, name: created-by-hand}]}
      files:
        apps/web.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata: {name: web}
          data:
            host: www.${DOMAIN}
