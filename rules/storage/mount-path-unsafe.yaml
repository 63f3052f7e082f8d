summary: Mount path is relative or duplicated
severity: warning
default: on
since: 0.1.0
docs: |
  A relative `mountPath` is resolved from the container's root, not its working directory: `data` means `/data` (case
  `relative`).

  The API server accepts two paths that differ only by a slash, but they are the same directory. The second mount hides
  the first (case `same-path`).
links:
  - https://kubernetes.io/docs/concepts/storage/volumes/

target: container
needs: [volumeMounts]
unless: [windows-pod]
help: |
  use a unique absolute path:
  volumeMounts:
    - { name: data, mountPath: /data }
cases:
  relative: { severity: info }
  same-path: {}

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.4.2
            workingDir: /srv/web
            volumeMounts:
              - { name: data, mountPath: data }
              #                          ^^^^ info: container `web` has the relative mount path `data`, which means `/data`
              - { name: conf, mountPath: /etc/web }
              #                          -------- this mount is hidden
              - { name: more, mountPath: /etc/web/ }
              #                          ^^^^^^^^^ container `web` mounts two volumes at `/etc/web`
    - |
      # No shell expands the home or working directory.
      apiVersion: batch/v1
      kind: Job
      metadata: { name: build }
      spec:
        template:
          spec:
            restartPolicy: Never
            initContainers:
              - name: fetch
                image: registry.example/fetch:1.4.2
                volumeMounts: [{ name: cache, mountPath: ~/.cache }]
                #                                        ^^^^^^^^ info: container `fetch` has the relative mount path `~/.cache`, which means `/~/.cache`
            containers:
              - name: build
                image: registry.example/build:1.4.2
                volumeMounts:
                  - { name: source, mountPath: /src }
                  #                            ---- this mount is hidden
                  - { name: target, mountPath: ./src }
                  #                            ^^^^^ info: container `build` has the relative mount path `./src`, which means `/src`
                  #                            ^^^^^ container `build` mounts two volumes at `/src`
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.4.2
            volumeMounts:
              - { name: data, mountPath: /data/ }
              - { name: sub, mountPath: /data/sub }
              - { name: later, mountPath: '${DIR}' }
              - { name: user, mountPath: $(HOME)/.cache }
    - |
      # A Windows path.
      apiVersion: v1
      kind: Pod
      metadata: { name: win }
      spec:
        nodeSelector: { kubernetes.io/os: windows }
        containers:
          - name: win
            image: registry.example/win:1.4.2
            volumeMounts: [{ name: data, mountPath: 'c:\data' }]
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: any }
      spec:
        containers:
          - name: any
            image: registry.example/win:1.4.2
            volumeMounts: [{ name: data, mountPath: 'C:/data' }, { name: pipe, mountPath: '\\.\pipe\csi' }]
