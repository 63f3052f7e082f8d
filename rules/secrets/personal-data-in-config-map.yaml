summary: ConfigMap contains personal data
severity: info
default: opt-in
since: 0.1.0
docs: |
  ConfigMap data stays in Git and backups for years and is visible on dashboards. Privacy laws require access control
  and deletion for personal data.

  Keep it in the application's database or a Secret, or use a role address such as `ops@…`.

  The rule finds personal email addresses, IBANs with valid check digits, and phone numbers under a matching key. It
  skips example, role and service addresses.
links:
  - https://kubernetes.io/docs/concepts/configuration/configmap/
peers:
  trivy: [KSV-01010]

target: object
kinds: [core/ConfigMap]
help: move the data to a Secret, or use a role address

examples:
  bad:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: alerts }
      data:
        owner: jane.doe@shop.io
        #      ^^^^^^^^^^^^^^^^ `owner` of ConfigMap `alerts` contains an email address
        config.ini: "to = joe@shop.io\nphone = +49-30-1234567"
        #                 ^^^^^^^^^^^ `to` of ConfigMap `alerts` contains an email address
        #                                      ^^^^^^^^^^^^^^ `phone` of ConfigMap `alerts` contains a phone number
        account: DE89370400440532013000
        #        ^^^^^^^^^^^^^^^^^^^^^^ `account` of ConfigMap `alerts` contains a bank account number
    - |
      # Numbers written in groups, and data in an embedded file.
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: staff }
      data:
        iban: DE89 3704 0044 0532 0130 00
        #     ^^^^^^^^^^^^^^^^^^^^^^^^^^^ `iban` of ConfigMap `staff` contains a bank account number
        on-call-phone: +49 (30) 123 4567
        #              ^^^^^^^^^^^^^^^^^ `on-call-phone` of ConfigMap `staff` contains a phone number
        staff.yaml: |
          - name: Jane Doe
            mail: jane.doe@shop.io
      #           ^^^^^^^^^^^^^^^^ `mail` of ConfigMap `staff` contains an email address
  good:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: alerts }
      data:
        from: noreply@shop.io
        to: someone@example.com
        later: ${EMAIL}
        account: DE00370400440532013000
        phone: "8080"
        remote: git@github.com:shop/shop.git
        image: registry.example/shop@sha256
    - |
      # Role addresses, and values that only resemble personal data.
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: settings }
      data:
        acme-mail: ops@shop.io
        receiver.yaml: |
          to: platform-team@shop.io
          from: 'Alerts+prod@shop.io'
        phone: enabled
        phone-format: "+49 30 1234567"
        package: lodash@4.17.21
        upstream: web@db.shop.svc
