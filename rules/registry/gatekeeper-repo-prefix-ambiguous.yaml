summary: Gatekeeper repository prefix allows look-alike names
severity: warning
default: on
since: 0.1.0
docs: |
  `K8sAllowedRepos` allows any image whose name starts with an entry. `registry.example` also allows
  `registry.example.evil.test/shop`, and `docker.io/team` also allows `docker.io/team-evil`. `docker.io/` allows all of
  Docker Hub.

  End each entry with `/`. Include your organization for registries where anyone can publish, such as Docker Hub,
  `ghcr.io` and `quay.io`.
links:
  - https://open-policy-agent.github.io/gatekeeper-library/website/validation/allowedrepos/
peers:
  trivy: [KSV-0124]
target: object
kinds: [constraints.gatekeeper.sh/K8sAllowedRepos]
message: "`{value}` also allows other names with this prefix"
help: end the entry with `/`, and include the organization for Docker Hub
assert:
  properties:
    spec:
      properties:
        parameters:
          properties:
            repos:
              items:
                type: string
                allOf:
                  # A registry or path must end with a slash.
                  - pattern: "[/:]|^(index\\.)?docker\\.io$"
                  # Anyone can publish on Docker Hub, so the organization is required.
                  - not: {pattern: "^((index\\.)?docker\\.io/[^/]+|(ghcr|quay)\\.io/[^/]+)$"}
cases:
  docker-hub:
    message: "`{value}` allows every image that anyone publishes on Docker Hub"
    assert:
      properties:
        spec:
          properties:
            parameters: {properties: {repos: {items: {not: {type: string, pattern: '^(index\.)?docker\.io/?$'}}}}}
examples:
  bad:
    - |
      apiVersion: constraints.gatekeeper.sh/v1beta1
      kind: K8sAllowedRepos
      metadata: {name: repos}
      spec:
        match: {kinds: [{apiGroups: [""], kinds: [Pod]}]}
        parameters:
          repos:
            - registry.example
            # ^^^^^^^^^^^^^^^^ `registry.example` also allows other names with this prefix
            - docker.io/
            # ^^^^^^^^^^ `docker.io/` allows every image that anyone publishes on Docker Hub
            - docker.io/team
            # ^^^^^^^^^^^^^^ `docker.io/team` also allows other names with this prefix
            - registry.example/team/
    - |
      # Names without a registry, and registries where anyone can publish.
      apiVersion: v1
      kind: List
      items:
        - apiVersion: constraints.gatekeeper.sh/v1beta1
          kind: K8sAllowedRepos
          metadata: {name: repos}
          spec:
            enforcementAction: dryrun
            parameters:
              repos: [nginx, ghcr.io/team, ghcr.io/team/, quay.io/team, quay.io/team/app]
              #       ^^^^^ `nginx` also allows other names with this prefix
              #              ^^^^^^^^^^^^ `ghcr.io/team` also allows other names with this prefix
              #                                           ^^^^^^^^^^^^ `quay.io/team` also allows other names with this prefix
  good:
    - |
      apiVersion: constraints.gatekeeper.sh/v1beta1
      kind: K8sAllowedRepos
      metadata: {name: repos}
      spec:
        parameters:
          repos:
            - registry.example/
            - registry.example:5000/
            - registry.example/team/
            - docker.io/library/
            - ${REGISTRY}
    - |
      apiVersion: constraints.gatekeeper.sh/v1beta1
      kind: K8sRequiredLabels
      metadata: {name: labels}
      spec: {parameters: {repos: [anything]}}
