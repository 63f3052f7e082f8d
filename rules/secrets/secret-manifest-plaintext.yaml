summary: Secret is unencrypted although others are encrypted
severity: warning
default: on
since: 0.1.0
docs: |
  Base64 is not encryption: anyone who can read the file can read the password. If other Secrets use SOPS, Sealed
  Secrets, External Secrets or Vault, a plain one is almost always an oversight.

  Change the password, and store the new one like the others.

  The rule reports values under keys like `password` or `token`, and known credential formats. If no other Secret is
  protected, and neither Flux nor Argo CD deploys this one, it reports only long random values.
  It always reports a password such as `admin`.
  Rendered charts and cluster exports are skipped.
links:
  - https://kubernetes.io/docs/concepts/security/secrets-good-practices/
  - https://github.com/getsops/sops
needs: [core/Secret]
peers:
  kics: [b9c83569-459b-4110-8f79-6305aa33cb37]
  kubescape: [C-0234]
  cis: ['5.4.2']

kinds: [core/Secret]
help: rotate the secret, then use SOPS, Sealed Secrets or External Secrets

examples:
  bad:
    - |
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      #     -------------- `shop` is protected
      metadata: { name: shop }
      spec: { refreshInterval: 1h, target: { name: shop } }
      ---
      apiVersion: v1
      kind: Secret
      metadata: { name: db }
      stringData:
        username: shop
        password: hunter2-of-the-db
        #         ^^^^^^^^^^^^^^^^^ Secret `db` stores `password` unencrypted, unlike other Secrets
    - |
      apiVersion: v1
      kind: Secret
      #     ------ `shop` is protected
      metadata: { name: shop }
      data: { password: 'ENC[AES256_GCM,data:x,iv:y,tag:z,type:str]' }
      sops: { version: 3.10.2 }
      ---
      apiVersion: v1
      kind: Secret
      metadata: { name: db }
      data:
        db-token: aHVudGVyMi1vZi10aGUtZGI=
        #         ^^^^^^^^^^^^^^^^^^^^^^^^ Secret `db` stores `db-token` unencrypted, unlike other Secrets
    - |
      apiVersion: v1
      kind: Secret
      metadata: { name: tunnel }
      stringData:
        token: q8Zk3Vn0Xw7Lr2Tb9Hs4Dm6Pf1Jc
        #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ Secret `tunnel` stores `token` unencrypted
  good:
    - |
      # No other Secret is encrypted or external.
      apiVersion: v1
      kind: Secret
      metadata: { name: db }
      stringData: { password: hunter2 }
    - |
      # These values are not secret.
      apiVersion: bitnami.com/v1alpha1
      kind: SealedSecret
      metadata: { name: shop }
      spec: { encryptedData: { password: AgBy3i4OJSWK }, template: { metadata: { name: shop } } }
      ---
      apiVersion: v1
      kind: Secret
      metadata: { name: repository, labels: { argocd.argoproj.io/secret-type: repository } }
      stringData: { type: git, url: 'https://git.example/shop.git' }
      ---
      apiVersion: v1
      kind: Secret
      metadata: { name: later }
      stringData: { password: '${DB_PASSWORD}', token: '<path:kv/data/shop#token>', api-key: '' }
      ---
      apiVersion: v1
      kind: Secret
      metadata: { name: account, annotations: { kubernetes.io/service-account.name: shop } }
      type: kubernetes.io/service-account-token
