summary: AWS load balancer has no certificate for port 443
severity: info
default: opt-in
since: 0.1.0
concern: function
docs: |
  An AWS load balancer terminates TLS only if an annotation sets a certificate. Otherwise it forwards port 443
  unchanged, and traffic is encrypted only if the pods serve TLS.

  The rule applies to Services with AWS load balancer annotations. If you use TLS passthrough, disable it.
links:
  - https://kubernetes-sigs.github.io/aws-load-balancer-controller/latest/guide/service/annotations/#tls
peers:
  kubescape: [C-0231]
target: object
kinds: [core/Service]
message: Service `{name}` has port 443 but no load balancer certificate
help: |
  set the certificate:
  metadata:
    annotations:
      service.beta.kubernetes.io/aws-load-balancer-ssl-cert: arn:aws:acm:eu-central-1:111122223333:certificate/example
when:
  self:
    required: [spec]
    properties:
      spec:
        required: [type, ports]
        properties:
          type: { const: LoadBalancer }
          ports: { contains: { required: [port], properties: { port: { const: 443 } } } }
assert:
  properties:
    metadata:
      properties:
        annotations:
          if:
            anyOf:
              - { required: [service.beta.kubernetes.io/aws-load-balancer-type] }
              - { required: [service.beta.kubernetes.io/aws-load-balancer-scheme] }
              - { required: [service.beta.kubernetes.io/aws-load-balancer-internal] }
              - { required: [service.beta.kubernetes.io/aws-load-balancer-nlb-target-type] }
              - { required: [service.beta.kubernetes.io/aws-load-balancer-backend-protocol] }
              - { required: [service.beta.kubernetes.io/aws-load-balancer-ssl-ports] }
              - { required: [service.beta.kubernetes.io/aws-load-balancer-cross-zone-load-balancing-enabled] }
              - { required: [service.beta.kubernetes.io/aws-load-balancer-proxy-protocol] }
          then: { required: [service.beta.kubernetes.io/aws-load-balancer-ssl-cert] }
examples:
  bad:
    - |
      apiVersion: v1
      kind: Service
      metadata:
        name: web
        annotations:
        #^^^^^^^^^^ Service `web` has port 443 but no load balancer certificate
          service.beta.kubernetes.io/aws-load-balancer-scheme: internet-facing
      spec: { type: LoadBalancer, selector: { app: web }, ports: [{ port: 80 }, { port: 443 }] }
    - |
      apiVersion: v1
      kind: Service
      metadata:
        name: web
        annotations: { service.beta.kubernetes.io/aws-load-balancer-type: nlb, example.com/owner: web }
      # ^^^^^^^^^^^ Service `web` has port 443 but no load balancer certificate
      spec: { type: LoadBalancer, selector: { app: web }, ports: [{ port: 443, targetPort: 8080 }] }
  good:
    - |
      apiVersion: v1
      kind: Service
      metadata:
        name: web
        annotations:
          service.beta.kubernetes.io/aws-load-balancer-scheme: internet-facing
          service.beta.kubernetes.io/aws-load-balancer-ssl-cert: arn:aws:acm:eu-central-1:111122223333:certificate/example
      spec: { type: LoadBalancer, selector: { app: web }, ports: [{ port: 443 }] }
    - |
      # Another provider, another port, no load balancer.
      apiVersion: v1
      kind: Service
      metadata: { name: elsewhere, annotations: { metallb.io/address-pool: public } }
      spec: { type: LoadBalancer, selector: { app: web }, ports: [{ port: 443 }] }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: mail, annotations: { service.beta.kubernetes.io/aws-load-balancer-type: nlb } }
      spec: { type: LoadBalancer, selector: { app: mail }, ports: [{ port: 25 }] }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: inside, annotations: { service.beta.kubernetes.io/aws-load-balancer-type: nlb } }
      spec: { selector: { app: web }, ports: [{ port: 443 }] }
