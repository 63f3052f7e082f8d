summary: Host name is invalid
severity: warning
default: on
since: 0.1.0
concern: function
class: value
docs: |
  The API server does not check host names in annotations, in many custom resources or in the values of a release. The object is
  applied, but no DNS record, certificate or route appears. One invalid name can stop ExternalDNS from updating all other records.

  The rule checks the annotations of ExternalDNS, and the hosts of cert-manager, Contour, GKE, Istio and Traefik. In the values of a
  release, it checks the hosts below `ingress` and `route`. Names with a placeholder are skipped.
links:
  - https://www.rfc-editor.org/rfc/rfc1035#section-2.3.1

target: object
help: write only the name, such as `shop.example.com`

examples:
  bad:
    - |
      apiVersion: v1
      kind: Service
      metadata:
        name: shop
        annotations:
          external-dns.alpha.kubernetes.io/hostname: shop.example.com, www..example.com
          #                                                            ^^^^^^^^^^^^^^^^ invalid host name `www..example.com`: it has an empty label
      ---
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: { name: shop }
      spec:
        dnsNames:
          - https://shop.example.com
          # ^^^^^^^^^^^^^^^^^^^^^^^^ invalid host name `https://shop.example.com`: it has a URL scheme
          - shop-.example.com
          # ^^^^^^^^^^^^^^^^^ invalid host name `shop-.example.com`: a label starts or ends with `-`
      ---
      apiVersion: traefik.io/v1alpha1
      kind: IngressRoute
      metadata: { name: shop }
      spec:
        routes:
          - match: Host(`example.com/shop`)
          #              ^^^^^^^^^^^^^^^^ invalid host name `example.com/shop`: it has invalid characters
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: shop, namespace: shop }
      spec:
        chartRef: { kind: OCIRepository, name: shop }
        values:
          ingress:
            main:
              hosts:
                - host: .example.com
                #       ^^^^^^^^^^^^ invalid host name `.example.com`: it has an empty label
  good:
    - |
      apiVersion: v1
      kind: Service
      metadata:
        name: shop
        annotations:
          external-dns.alpha.kubernetes.io/hostname: "*.example.com., _sip._tcp.Example.com,"
          external-dns.alpha.kubernetes.io/target: 2001:db8::7
          external-dns.alpha.kubernetes.io/internal-hostname: shop.${DOMAIN}
      ---
      apiVersion: traefik.io/v1alpha1
      kind: IngressRoute
      metadata: { name: shop }
      spec:
        routes:
          - match: Host(`example.com`) && PathPrefix(`/shop`) || HostRegexp(`^.+\.example\.com$`)
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: shop, namespace: shop }
      spec:
        chartRef: { kind: OCIRepository, name: shop }
        values:
          ingress: { hosts: [example.com/shop, "{{ .Release.Name }}.example.com"] }
          database: { host: "postgres://db.example.com" }
