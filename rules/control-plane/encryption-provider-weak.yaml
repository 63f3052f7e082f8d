summary: EncryptionConfiguration is weak or omits Secrets
severity: warning
default: on
since: 0.1.0
docs: |
  The first provider in the list encrypts new data. The others only decrypt existing data. If `identity` is first,
  nothing is encrypted, which is correct only while you remove encryption. A configuration that does not list `secrets`
  leaves them unencrypted.

  `aesgcm` is safe only if you rotate its key every 200,000 writes. KMS v1 is disabled since Kubernetes 1.29.
links:
  - https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/
target: object
message: "{kind} encrypts Secrets weakly"
kinds: [apiserver.config.k8s.io/EncryptionConfiguration, core/EncryptionConfig]
help: |
  encrypt Secrets with a key management service, and keep `identity` last:
  resources:
    - resources: [secrets]
      providers:
        - kms: { apiVersion: v2, name: vault, endpoint: "unix:///run/kms.sock" }
        - identity: {}
cases:
  identity-first:
    message: "{kind} lists `identity` first, so nothing is encrypted"
    assert: { properties: { resources: { items: { properties: { providers: { prefixItems: [{ properties: { identity: false } }] } } } } } }
  aesgcm:
    message: "{kind} uses `aesgcm`, which needs frequent key rotation"
    assert: { properties: { resources: { items: { properties: { providers: { items: { properties: { aesgcm: false } } } } } } } }
  kms-v1:
    message: "{kind} uses `kms` v1, which is disabled since Kubernetes 1.29"
    assert:
      properties:
        resources:
          items:
            properties:
              providers:
                items:
                  properties: { kms: { required: [apiVersion], properties: { apiVersion: { const: v2 } } } }
  uncovered:
    message: "{kind} does not include `secrets`"
    assert:
      required: [resources]
      properties:
        resources:
          contains: { required: [resources], properties: { resources: { contains: { enum: [secrets, "*.", "*.*"] } } } }
peers:
  kics: ['10efce34-5af6-4d83-b414-9e096d5a06a9']
  kubescape: [C-0142, C-0208]
  nsa: ['6.2']
  cis: ['1.2.28', '5.4.2']

examples:
  bad:
    - |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
        - resources: [secrets]
          providers:
            - identity: {}
      #       ^^^^^^^^ EncryptionConfiguration lists `identity` first, so nothing is encrypted
            - aesgcm: { keys: [{ name: k1, secret: "${KEY}" }] }
      #       ^^^^^^ EncryptionConfiguration uses `aesgcm`, which needs frequent key rotation
    - |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      #^^^^^^^^ EncryptionConfiguration does not include `secrets`
        - resources: [configmaps]
          providers:
            - kms:
      #       ^^^ EncryptionConfiguration uses `kms` v1, which is disabled since Kubernetes 1.29
                name: vault
                endpoint: unix:///run/kms.sock
            - identity: {}
  good:
    - |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
        - resources: [secrets, configmaps]
          providers:
            - kms: { apiVersion: v2, name: vault, endpoint: "unix:///run/kms.sock" }
            - identity: {}
    - |
      # The key comes from elsewhere.
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
        - resources: ["*.*"]
          providers: [{ secretbox: { keys: [{ name: k1, secret: "${KEY}" }] } }, { identity: {} }]
