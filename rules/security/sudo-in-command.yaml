summary: Container command calls `sudo`
severity: warning
default: on
since: 0.1.0
docs: |
  `sudo` requires a setuid binary in the image and `allowPrivilegeEscalation`, and both help an attacker become root.
  Under the `restricted` Pod Security level, the command fails.

  Set the required user with `runAsUser` or in the image, and remove `sudo`. The rule checks commands, arguments, hooks,
  probes and their shell scripts. It ignores mentions such as `apt-get install sudo`.
links:
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
  - https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
peers:
  kubescape: [C-0062]

target: container
needs: [command, args]
help: |
  remove `sudo` and run as the required user:
  securityContext:
    runAsUser: 10001

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        initContainers:
          - name: setup
            image: registry.example/setup:1.4.2
            command: [/bin/sh, -c]
            args: ["set -e\nmkdir -p /data\nif true; then sudo chown 1000 /data; fi"]
            #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ init container `setup` calls `sudo`
        containers:
          - name: app
            image: registry.example/web:1.4.2
            command: [sudo, -u, web, /usr/bin/web]
            #         ^^^^ container `app` calls `sudo`
            lifecycle:
              preStop:
                exec: { command: [bash, -c, 'sync && sudo -n /bin/stop'] }
                #                           ^^^^^^^^^^^^^^^^^^^^^^^^^^^ container `app` calls `sudo`
            livenessProbe:
              exec:
                command: ["/usr/bin/sudo", "check"]
                #         ^^^^^^^^^^^^^^^ container `app` calls `sudo`
          - name: other
            image: registry.example/web:1.4.2
            command: ["sudo printenv"]
            #         ^^^^^^^^^^^^^^^ container `other` calls `sudo`
    - |
      # After a wrapper command, and as arguments to the image's entrypoint.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec:
            initContainers:
              - name: limits
                image: registry.example/tools:1.4.2
                args: [sudo, sysctl, -w, vm.max_map_count=262144]
                #      ^^^^ init container `limits` calls `sudo`
            containers:
              - name: db
                image: registry.example/db:16.4
                command: [/usr/bin/tini, --, bash, -ec, 'umask 077; nohup sudo -u db /bin/db &']
                #                                       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ container `db` calls `sudo`
  good:
    - |
      # A package, a word, an option: no calls.
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/web:1.4.2
            command: [/bin/sh, -c]
            args:
              - |
                # run this with sudo
                apt-get install -y sudo curl
                echo "no sudo here"
                exec /usr/bin/web --no-sudo
          - name: other
            image: registry.example/web:1.4.2
            command: [web, --become, sudo]
    - |
      # A package in a list that goes over several lines, and a file that is named after it.
      apiVersion: batch/v1
      kind: Job
      metadata: { name: build }
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: build
                image: registry.example/builder:1.4.2
                command:
                  - /bin/bash
                  - -c
                  - |
                    apt-get install -y \
                      curl \
                      sudo \
                      tini
                    rm -f /etc/sudoers.d/build
              - { name: check, image: 'registry.example/tools:1.4.2', command: [which, sudo] }
