summary: Sealed Secrets private key is not backed up
severity: warning
default: opt-in
since: 0.1.0
docs: |
  The Sealed Secrets controller generates its private key in the cluster and adds a new one every month. If you lose
  these keys, you cannot decrypt any SealedSecret in Git.

  Copy the keys out of the cluster after each renewal, or supply your own key. These count as a backup:

  - An encrypted Secret with the controller's label.
  - A Velero schedule that includes the Secrets in the controller's namespace.
  - A job or `PushSecret` that copies the key.

  If the key is in a password manager, suppress the finding. The severity is `info` unless the configuration declares
  the cluster complete.
links:
  - https://github.com/bitnami-labs/sealed-secrets#how-can-i-do-a-backup-of-my-sealedsecrets
help: back up the Secrets labeled `sealedsecrets.bitnami.com/sealed-secrets-key` after each renewal
examples:
  bad:
    - |
      apiVersion: bitnami.com/v1alpha1
      kind: SealedSecret
      metadata: {name: db, namespace: shop}
      #                ^^ info: the key that decrypts SealedSecret `db` is not backed up
      spec: {encryptedData: {password: AgBy3i4OJSWK}}
    - config: |
        clusters:
          - {name: main, paths: [.], complete: true}
      text: |
        # The schedule covers only other namespaces.
        apiVersion: velero.io/v1
        kind: Schedule
        metadata: {name: shop, namespace: velero}
        spec: {schedule: "0 1 * * *", template: {includedNamespaces: [shop]}}
        ---
        apiVersion: bitnami.com/v1alpha1
        kind: SealedSecret
        metadata: {name: db, namespace: shop}
        #                ^^ the key that decrypts SealedSecret `db` is not backed up
        spec: {encryptedData: {password: AgBy3i4OJSWK}}
        ---
        apiVersion: bitnami.com/v1alpha1
        kind: SealedSecret
        metadata: {name: mail, namespace: shop}
        spec: {encryptedData: {password: AgBy3i4OJSWK}}
  good:
    - |
      apiVersion: bitnami.com/v1alpha1
      kind: SealedSecret
      metadata: {name: db, namespace: shop}
      spec: {encryptedData: {password: AgBy3i4OJSWK}}
      ---
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: keys, namespace: velero}
      spec: {schedule: "0 1 * * *", template: {includedNamespaces: [kube-system], includedResources: [secrets]}}
    - |
      # The key itself, encrypted by something else.
      apiVersion: bitnami.com/v1alpha1
      kind: SealedSecret
      metadata: {name: db, namespace: shop}
      spec: {encryptedData: {password: AgBy3i4OJSWK}}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: sealed-secrets-key, namespace: kube-system, labels: {sealedsecrets.bitnami.com/sealed-secrets-key: active}}
      data: {tls.key: "ENC[AES256_GCM,data:x]"}
