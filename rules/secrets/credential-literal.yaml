summary: Manifest contains a known type of credential
severity: error
default: on
since: 0.1.0
concern: disclosure
reads: both
docs: |
  Many credentials have a recognizable prefix (`ghp_`, `AKIA`, `glpat-`), and attackers find them within minutes of a
  push. Revoke the credential first, because it stays in the Git history. Then read the new one from a Secret.

  The rule searches all fields, including decoded Secret data. It also finds unencrypted PEM private keys and JWTs. It
  skips dummy values and Secrets in rendered charts, which often generate keys. List public credentials in the `allowed`
  parameter.

  Opt-in cases:

  - `by-name`: credentials without a prefix, recognized by a name such as `HEROKU_API_KEY` or `datadog.key=`.
  - `twilio`: Twilio API key IDs, which are usually stored next to their secret.
  - `example`: example credentials, which might later be replaced with real ones.
links:
  - https://kubernetes.io/docs/concepts/security/secrets-good-practices/
  - https://docs.github.com/en/code-security/secret-scanning/introduction/supported-secret-scanning-patterns
peers:
  polaris: [sensitiveConfigmapContent, sensitiveContainerEnvVar]
  kubescape: [C-0012]
  datree:
    [ALL_EXPOSED_SECRET_BITBUCKET, ALL_EXPOSED_SECRET_DATADOG, ALL_EXPOSED_SECRET_GCP, ALL_EXPOSED_SECRET_AWS, ALL_EXPOSED_SECRET_GITHUB,
     ALL_EXPOSED_SECRET_GITLAB, ALL_EXPOSED_SECRET_TERRAFORM, ALL_EXPOSED_SECRET_HEROKU, ALL_EXPOSED_SECRET_JWT,
     ALL_EXPOSED_SECRET_LAUNCHDARKLY, ALL_EXPOSED_SECRET_NEWRELIC, ALL_EXPOSED_SECRET_NPM, ALL_EXPOSED_SECRET_OKTA,
     ALL_EXPOSED_SECRET_STRIPE, ALL_EXPOSED_SECRET_SUMOLOGIC, ALL_EXPOSED_SECRET_TWILIO, ALL_EXPOSED_SECRET_VAULT,
     ALL_EXPOSED_SECRET_PRIVATEKEY]

target: object
help: revoke the credential, then use an external or encrypted Secret
params:
  allowed: []
silences: [secret-literal-in-env, secret-in-config-map, secret-manifest-plaintext]
cases:
  aws: {}
  azure: {}
  by-name: { severity: warning, default: opt-in }
  digitalocean: {}
  docker: {}
  example: { severity: info, default: opt-in }
  gcp: {}
  github: {}
  gitlab: {}
  heroku: {}
  jwt: {}
  launchdarkly: {}
  newrelic: {}
  npm: {}
  private-key: {}
  sendgrid: {}
  slack: {}
  stripe: {}
  terraform: {}
  twilio: { severity: info, default: opt-in }
  vault: {}

examples:
  bad:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: ci, annotations: { note: "clone with ghp_aB3dE5fG7hI9jK1lM2nO4pQ6rS8tU0vWxYz1" } }
      #                                                      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ ConfigMap `ci` contains a GitHub token in plain text
      data:
        aws.ini: |
          aws_access_key_id = AKIAQ3EGRZ5J7T2VWXYB
          #                   ^^^^^^^^^^^^^^^^^^^^ ConfigMap `ci` contains an AWS access key in plain text
        key.pem: "-----BEGIN EC PRIVATE KEY-----\nMHcCAQEEIBtq9mR3xJv0nUO4yD1cW2eZ7aQkLs\n-----END EC PRIVATE KEY-----"
        #         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ ConfigMap `ci` contains a private key in plain text
    - |
      # The data of a Secret is decoded.
      apiVersion: v1
      kind: Secret
      metadata: { name: ci }
      data:
        token: Z2xwYXQtYUIzZEU1Zkc3aEk5aksxbE0ybk8=
        #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ Secret `ci` contains a GitLab token in plain text
    - |
      # The preceding name identifies the provider.
      apiVersion: v1
      kind: Pod
      metadata: { name: ci }
      spec:
        containers:
          - name: ci
            image: registry.example/ci:1.4.2
            args: [--sumologic-access-key=q7wk2mz9xv4tbn]
            #                             ^^^^^^^^^^^^^^ warning: Pod `ci` contains a Sumo Logic key in plain text
            env:
              - { name: HEROKU_API_KEY, value: c864956d-e7d4-45ed-bb79-f938ff6167a9 }
              #                                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning: Pod `ci` contains a Heroku API key in plain text
              - { name: CALLER, value: SK9f471b523fae075e7d6b5f4db4822da7 }
              #                        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ info: Pod `ci` contains a Twilio API key ID in plain text
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: ci }
      data:
        example: AKIAIOSFODNN7EXAMPLE
        #        ^^^^^^^^^^^^^^^^^^^^ info: possible: ConfigMap `ci` contains an example of an AWS access key
        slack: https://hooks.slack.com/services/T00000000/B00000000/localPlaceholderHere
        #              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ info: possible: ConfigMap `ci` contains an example of a Slack webhook
        repeated: ghp_xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx
        #         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ info: possible: ConfigMap `ci` contains an example of a GitHub token
  good:
    - |
      # A provider's name followed by an unrelated value.
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: metrics }
      data:
        datadog-agent: 7.71.2
        heroku: registry.heroku.com/shop/web
        bitbucket.url: https://bitbucket.example/projects/shop/repos/the-web-shop
        okta_domain: example.okta.com
        revision: c864956de7d465edbb79f938ff6167a9
        task: SKIPPED
    - |
      # A bare prefix, certificates, encrypted keys and encrypted values.
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: ci }
      data:
        beginning: the token begins with ghp_ or glpat-
        presigned: https://files.example/a.png?X-Amz-Credential=AKIAQ3EGRZ5J7T2VWXYB%2F20260101
        inside: mapAKIAQ3EGRZ5J7T2VWXYB
        certificate: "-----BEGIN CERTIFICATE-----\nMHcCAQEEIBtq9mR3xJv0nUO4yD1cW2eZ7aQkLs\n-----END CERTIFICATE-----"
        encrypted: "-----BEGIN ENCRYPTED PRIVATE KEY-----\nMHcCAQEEIBtq9mR3xJv0nUO4yD1cW2eZ7aQkLs\n-----END ENCRYPTED PRIVATE KEY-----"
        empty: "-----BEGIN PRIVATE KEY-----\n...\n-----END PRIVATE KEY-----"
        sops: ENC[AES256_GCM,data:Q3EGRZ5J7T2VWXYB,iv:x,tag:y,type:str]
    - |
      # A key ID next to a reference to the key.
      apiVersion: cert-manager.io/v1
      kind: Issuer
      metadata: { name: public }
      spec:
        acme:
          privateKeySecretRef: { name: account }
          solvers:
            - dns01:
                route53:
                  accessKeyID: AKIAQ3EGRZ5J7T2VWXYB
                  secretAccessKeySecretRef: { name: route53, key: secret }
    - |
      # Generated when the chart was rendered.
      ---
      # Source: webhook/templates/certificate.yaml
      apiVersion: v1
      kind: Secret
      metadata: { name: webhook }
      stringData:
        tls.key: "-----BEGIN EC PRIVATE KEY-----\nMHcCAQEEIBtq9mR3xJv0nUO4yD1cW2eZ7aQkLs\n-----END EC PRIVATE KEY-----"
