summary: Several arguments are in one list item
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  No shell splits the items of `command` and `args`. The program gets each item as one argument, with its spaces. It then rejects the
  argument, or takes the other flags for a part of the first value.

  - `flags`: one item has several flags.
  - `value`: one item has a long flag, a space and a value.
  - `command`: the first item of `command` has arguments, so the container runtime does not find the program.

  The rule skips what follows a shell or a script, and flags whose value holds the flags of another program. If the image's entrypoint
  splits its arguments, suppress the finding.
links:
  - https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/

target: container
needs: [args, command]
help: write each argument as an item of its own
cases:
  flags: {}
  value: { help: "join them with `=`, or write two items" }
  command: {}

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: shop }
      spec:
        containers:
          - name: shop
            image: registry.example/shop:1.4.2
            args:
              - --port=8080 --verbose
              # ^^^^^^^^^^^^^^^^^^^^^ container `shop` gets several flags as one argument
              - --log.level debug
              # ^^^^^^^^^^^^^^^^^ possible: container `shop` gets a flag and its value as one argument
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: shop }
      spec:
        containers:
          - name: shop
            image: registry.example/shop:1.4.2
            command: [python shop.py]
            #         ^^^^^^^^^^^^^^ container `shop` has a program and its arguments in one item
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: shop }
      spec:
        containers:
          - name: shop
            image: registry.example/shop:1.4.2
            args:
              - --title=Fresh fish
              - --converter=--strip --quality=80
              - --compiler-flags
              - --fast --small
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: shop }
      spec:
        containers:
          - name: shop
            image: registry.example/shop:1.4.2
            command: [sh, -c, "exec shop $0"]
            args: [--port=8080 --verbose]
          - name: cache
            image: valkey/valkey:8.1.0
            args: [--maxmemory 100mb]
