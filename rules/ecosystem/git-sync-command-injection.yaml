summary: git-sync runs a custom command as `git`
severity: warning
default: opt-in
since: 0.1.0
docs: |
  git-sync runs the command in `GITSYNC_GIT` or `--git`. Anyone who can set the pod's variables can therefore run any
  binary in the image with the repository's credentials. Hooks (`GITSYNC_EXECHOOK_COMMAND`) are meant to run commands
  and are not reported.
links:
  - https://github.com/kubernetes/git-sync
target: container
message: container `{name}` overrides the git command with `{value}`
help: remove the override to use the image's own `git`
cases:
  variable:
    message: container `{name}` overrides the git command with variable `{value}`
    assert:
      properties:
        env:
          items:
            properties: { name: { not: { enum: [GITSYNC_GIT, GIT_SYNC_GIT, GITSYNC_EXECHOOK_COMMAND, GIT_SYNC_EXECHOOK_COMMAND] } } }
  flag:
    message: container `{name}` overrides the git command with `{value}`
    when: { self: { properties: { image: { type: string, pattern: '(^|/)git-sync(:|@|$)' } }, required: [image] } }
    assert:
      properties:
        args: { items: { not: { type: string, pattern: '^--git(=|$)' } } }
        command: { items: { not: { type: string, pattern: '^--git(=|$)' } } }
peers:
  checkov: [CKV_K8S_159]

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: docs }
      spec:
        containers:
          - name: sync
            image: registry.k8s.io/git-sync/git-sync:v4.4.0
            env:
              - name: GITSYNC_GIT
      #               ^^^^^^^^^^^ container `sync` overrides the git command with variable `GITSYNC_GIT`
                value: /tmp/git
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: docs }
      spec:
        containers:
          - name: sync
            image: registry.k8s.io/git-sync/git-sync:v4.4.0
            args:
              - --repo=https://git.example.com/docs
              - --git=/tmp/git
      #         ^^^^^^^^^^^^^^ container `sync` overrides the git command with `--git=/tmp/git`
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: docs }
      spec:
        containers:
          - name: sync
            image: registry.k8s.io/git-sync/git-sync:v4.4.0
            args: [--repo=https://git.example.com/docs, --git-config=core.autocrlf=false]
            env: [{ name: GITSYNC_REF, value: main }]
    - |
      # The flag of another program.
      apiVersion: v1
      kind: Pod
      metadata: { name: build }
      spec:
        containers:
          - name: build
            image: registry.example/build:2.0.0
            args: [--git=https://git.example.com/docs]
