summary: Backup password is stored only in the cluster
severity: warning
default: on
since: 0.1.0
docs: |
  restic and kopia encrypt their backups. If you lose the password together with the cluster, you cannot restore them.

  The rule reports these passwords:

  - `sealed`: in a SealedSecret, which needs a key from the same cluster. It is not reported if that key is in the
    checked files.
  - `vault`: in a vault that runs in the cluster.
  - `generated`: created by a generator.

  If you keep a copy of the password elsewhere, suppress the finding and give that as the reason.
links:
  - https://restic.readthedocs.io/en/stable/070_encryption.html
  - https://github.com/bitnami-labs/sealed-secrets#how-can-i-do-a-backup-of-my-sealedsecrets
  - https://volsync.readthedocs.io/en/stable/usage/restic/index.html
help: read the password from an external password manager or secret store
cases:
  sealed: {}
  vault: {}
  generated: {}
examples:
  bad:
    - |
      apiVersion: volsync.backube/v1alpha1
      kind: ReplicationSource
      metadata: {name: uploads, namespace: shop}
      spec:
        sourcePVC: uploads
        trigger: {schedule: "17 * * * *"}
        restic:
          repository: uploads-restic
          #           ^^^^^^^^^^^^^^ backup password `uploads-restic` can be decrypted only with a key in the same cluster
      ---
      apiVersion: bitnami.com/v1alpha1
      kind: SealedSecret
      metadata: {name: uploads-restic, namespace: shop}
      #                -------------- password created here
      spec: {encryptedData: {RESTIC_PASSWORD: AgBy3i4OJSWK}}
    - |
      apiVersion: k8up.io/v1
      kind: Schedule
      metadata: {name: all, namespace: shop}
      spec:
        backend:
          s3: {endpoint: "https://s3.example.net", bucket: shop}
          repoPasswordSecretRef:
            key: password
            name: repository
            #     ^^^^^^^^^^ backup password `repository` is stored in a vault in the same cluster
        backup: {schedule: "@daily-random"}
      ---
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: repository, namespace: shop}
      #                ---------- password created here
      spec: {secretStoreRef: {kind: ClusterSecretStore, name: vault}, dataFrom: [{extract: {key: shop}}]}
      ---
      apiVersion: external-secrets.io/v1
      kind: ClusterSecretStore
      metadata: {name: vault}
      spec: {provider: {vault: {server: "http://vault.vault.svc.cluster.local:8200", path: secret}}}
    - |
      apiVersion: volsync.backube/v1alpha1
      kind: ReplicationSource
      metadata: {name: wiki, namespace: shop}
      spec:
        sourcePVC: wiki
        kopia:
          repository: wiki-kopia
          #           ^^^^^^^^^^ backup password `wiki-kopia` is generated in the cluster and stored nowhere else
      ---
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: wiki-kopia, namespace: shop}
      #                ---------- password created here
      spec: {dataFrom: [{sourceRef: {generatorRef: {apiVersion: generators.external-secrets.io/v1alpha1, kind: Password, name: any}}}]}
  good:
    - |
      # An external store.
      apiVersion: volsync.backube/v1alpha1
      kind: ReplicationSource
      metadata: {name: uploads, namespace: shop}
      spec: {sourcePVC: uploads, restic: {repository: uploads-restic}}
      ---
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: uploads-restic, namespace: shop}
      spec: {secretStoreRef: {kind: ClusterSecretStore, name: onepassword}, dataFrom: [{extract: {key: volsync}}]}
      ---
      apiVersion: external-secrets.io/v1
      kind: ClusterSecretStore
      metadata: {name: onepassword}
      spec: {provider: {onepassword: {connectHost: "https://op.example.net"}}}
    - |
      # The sealing key is stored, encrypted by another tool. The other Secret is not in the files.
      apiVersion: k8up.io/v1
      kind: Schedule
      metadata: {name: all, namespace: shop}
      spec: {backend: {repoPasswordSecretRef: {name: repository, key: password}}, backup: {schedule: "@daily-random"}}
      ---
      apiVersion: bitnami.com/v1alpha1
      kind: SealedSecret
      metadata: {name: repository, namespace: shop}
      spec: {encryptedData: {password: AgBy3i4OJSWK}}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: sealing, namespace: kube-system, labels: {sealedsecrets.bitnami.com/sealed-secrets-key: active}}
      stringData: {tls.key: "ENC[AES256_GCM,data:x]"}
      ---
      apiVersion: volsync.backube/v1alpha1
      kind: ReplicationSource
      metadata: {name: uploads, namespace: shop}
      spec: {sourcePVC: uploads, restic: {repository: elsewhere}}
