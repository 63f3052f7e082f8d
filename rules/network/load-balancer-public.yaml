summary: Load balancer accepts traffic from any address
severity: info
default: opt-in
since: 0.1.0
concern: function
docs: |
  With most providers, a `LoadBalancer` Service gets a public address and accepts traffic from anywhere. Restrict it
  with `loadBalancerSourceRanges` or the provider's annotation for internal load balancers.

  List load balancer classes that are always internal in the `internal-classes` parameter.
links:
  - https://kubernetes.io/docs/concepts/services-networking/service/#internal-load-balancer
peers:
  kube-linter: [exposed-services]
  kics: [26763a1c-5dda-4772-b507-5fca7fb5f165]
  kubescape: [C-0245]
  popeye: ["1103"]
  monokle: [KBP114]
target: object
kinds: [core/Service]
message: Service `{name}` accepts traffic from any address
help: |
  restrict the source addresses:
  spec:
    loadBalancerSourceRanges: [198.51.100.0/24]
params:
  internal-classes: []
# Annotations of AWS, Azure, GKE, IBM, OpenStack, Oracle, Alibaba and Tencent:
# https://kubernetes.io/docs/concepts/services-networking/service/#internal-load-balancer
when:
  self:
    required: [spec]
    properties:
      spec:
        required: [type]
        properties: { type: { const: LoadBalancer } }
        not:
          anyOf:
            - required: [loadBalancerSourceRanges]
              properties: { loadBalancerSourceRanges: { minItems: 1, not: { contains: { enum: [0.0.0.0/0, "::/0"] } } } }
      metadata:
        properties:
          annotations:
            not:
              anyOf:
                - { required: [service.beta.kubernetes.io/aws-load-balancer-internal] }
                - required: [service.beta.kubernetes.io/aws-load-balancer-scheme]
                  properties: { service.beta.kubernetes.io/aws-load-balancer-scheme: { const: internal } }
                - { required: [service.beta.kubernetes.io/azure-load-balancer-internal] }
                - { required: [networking.gke.io/load-balancer-type] }
                - { required: [cloud.google.com/load-balancer-type] }
                - required: [service.kubernetes.io/ibm-load-balancer-cloud-provider-ip-type]
                  properties: { service.kubernetes.io/ibm-load-balancer-cloud-provider-ip-type: { const: private } }
                - { required: [service.beta.kubernetes.io/openstack-internal-load-balancer] }
                - { required: [service.beta.kubernetes.io/oci-load-balancer-internal] }
                - { required: [oci-network-load-balancer.oraclecloud.com/internal] }
                - required: [service.beta.kubernetes.io/alibaba-cloud-loadbalancer-address-type]
                  properties: { service.beta.kubernetes.io/alibaba-cloud-loadbalancer-address-type: { const: intranet } }
                - { required: [service.kubernetes.io/qcloud-loadbalancer-internal-subnetid] }
assert:
  properties:
    spec:
      if: { required: [loadBalancerClass], properties: { loadBalancerClass: { enum: { param: internal-classes } } } }
      else: { properties: { type: { not: { const: LoadBalancer } } } }
examples:
  bad:
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec:
        type: LoadBalancer
        #     ^^^^^^^^^^^^ Service `web` accepts traffic from any address
        selector: { app: web }
        ports: [{ port: 443 }]
    - |
      apiVersion: v1
      kind: Service
      metadata:
        name: db
        annotations: { service.beta.kubernetes.io/aws-load-balancer-scheme: internet-facing }
      spec:
        type: LoadBalancer
        #     ^^^^^^^^^^^^ Service `db` accepts traffic from any address
        loadBalancerSourceRanges: [10.0.0.0/8, 0.0.0.0/0]
        selector: { app: db }
        ports: [{ port: 5432 }]
  good:
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec: { type: LoadBalancer, loadBalancerSourceRanges: [198.51.100.0/24], selector: { app: web }, ports: [{ port: 443 }] }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: inside, annotations: { service.beta.kubernetes.io/azure-load-balancer-internal: "true" } }
      spec: { type: LoadBalancer, selector: { app: web }, ports: [{ port: 443 }] }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: cluster }
      spec: { selector: { app: web }, ports: [{ port: 443 }] }
    - params: { internal-classes: [example.com/internal] }
      text: |
        apiVersion: v1
        kind: Service
        metadata: { name: web }
        spec: { type: LoadBalancer, loadBalancerClass: example.com/internal, selector: { app: web }, ports: [{ port: 443 }] }
