summary: Build or controller skips registry TLS verification
severity: warning
default: opt-in
since: 0.1.0
docs: |
  Settings such as `--insecure-registry`, kaniko's `--skip-tls-verify` and Flux's `insecure: true` let an attacker on
  the network impersonate the registry. The attacker then controls what you build and deploy.

  The rule is opt-in, because this can be acceptable on a private network. Local registries (`localhost:5000`) are
  skipped. `registry-unprotected` covers node configuration.
links:
  - https://github.com/GoogleContainerTools/kaniko#flag---insecure
  - https://fluxcd.io/flux/components/source/ocirepositories/#insecure
  - https://github.com/moby/buildkit/blob/master/docs/buildkitd.toml.md
help: configure the registry's CA certificate instead
examples:
  bad:
    - |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: build}
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: kaniko
                image: gcr.io/kaniko-project/executor:v1.24.0
                args:
                  - --destination=registry.example.com/app:1
                  - --skip-tls-verify
      #             ^^^^^^^^^^^^^^^^^ container `kaniko` skips TLS verification: `--skip-tls-verify`
              - name: docker
                image: docker:28-dind
                args:
                  - --insecure-registry=registry.example.com
      #             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ container `docker` skips TLS verification: `--insecure-registry=registry.example.com`
    - |
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: OCIRepository
      metadata: {name: app}
      spec:
        url: oci://registry.example.com/app
        insecure: true
        #         ^^^^ OCIRepository `app` connects to its registry without TLS
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: builder}
      data:
        buildkitd.toml: |
          [registry."registry.example.com"]
            http = true
      #     ^^^^^^^^^^^ `buildkitd.toml` of ConfigMap `builder` disables registry verification
    - |
      # A registry in the Argo CD configuration.
      apiVersion: v1
      kind: Secret
      metadata: {name: charts, labels: {argocd.argoproj.io/secret-type: repository}}
      stringData:
        type: helm
        url: registry.example.com/charts
        enableOCI: "true"
        insecure: "true"
        #         ^^^^^^ Secret `charts` disables registry verification
  good:
    - |
      # Other tools use the same flags for other purposes.
      apiVersion: v1
      kind: Pod
      metadata: {name: others}
      spec:
        containers:
          - {name: metrics, image: "registry.example/metrics:1", args: [--insecure, --skip-tls-verify]}
          - {name: kaniko, image: "gcr.io/kaniko-project/executor:v1.24.0", args: ["--insecure=false", "--registry-certificate=registry.example.com=/certs/ca.crt"]}
      ---
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: OCIRepository
      metadata: {name: app}
      spec: {url: "oci://registry.example.com/app", insecure: false}
    - |
      # An empty list, a commented-out line, and a local registry.
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: builder}
      data:
        daemon.json: '{"insecure-registries": []}'
        buildkitd.toml: |
          # http = true
          [registry."localhost:5000"]
            http = true
          [registry."registry.example.com"]
            ca = ["/certs/ca.crt"]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: runner}
      spec:
        containers:
          - {name: docker, image: "docker:28-dind", args: ["--insecure-registry=localhost:5000"]}
