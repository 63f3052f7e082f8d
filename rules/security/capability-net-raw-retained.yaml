summary: Container keeps the `NET_RAW` capability
severity: info
default: opt-in
since: 0.1.0
docs: |
  Containers have `NET_RAW` by default. It lets an attacker spoof ARP and DNS replies and intercept other pods' traffic.
  On current Linux systems, `ping` no longer needs it.

  Drop `NET_RAW`, or preferably all capabilities (see `capability-drop-all-missing`).
links:
  - https://kubernetes.io/docs/tasks/configure-pod-container/security-context/#set-capabilities-for-a-container
peers:
  kube-linter: [drop-net-raw-capability]
  checkov: [CKV_K8S_28]
  kics: [dbbc6705-d541-43b0-b166-dd4be8208b54]
  kubescape: [C-0211]
  datree: [CIS_MISSING_VALUE_DROP_NET_RAW]
  cis: ['5.2.8']

target: container
unless: [windows-pod]
message: container `{name}` keeps `NET_RAW` and can forge packets
help: |
  drop `NET_RAW`, or preferably all capabilities:
  securityContext:
    capabilities:
      drop: [ALL]
assert:
  required: [securityContext]
  properties:
    securityContext:
      required: [capabilities]
      properties:
        capabilities:
          required: [drop]
          properties:
            drop: { contains: { type: string, pattern: '^(?i:(CAP_)?(ALL|NET_RAW))$' } }
            add: { items: { not: { type: string, pattern: '^(?i:(CAP_)?NET_RAW)$' } } }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
          # ^^^^ container `app` keeps `NET_RAW` and can forge packets
            image: registry.example/web:1.4.2
          - name: tool
            image: registry.example/tool:1.4.2
            securityContext:
              capabilities: { drop: [ALL], add: [NET_RAW] }
              #                                  ^^^^^^^ container `tool` keeps `NET_RAW` and can forge packets
    - |
      # Only other capabilities are dropped. Dropping at pod level has no effect.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec:
            securityContext: { runAsNonRoot: true, capabilities: { drop: [NET_RAW] } }
            initContainers:
              - name: setup
                image: registry.example/setup:1.4.2
                securityContext: { capabilities: { drop: [MKNOD, SETFCAP] } }
                #                                  ^^^^ container `setup` keeps `NET_RAW` and can forge packets
            containers:
              - name: db
              # ^^^^ container `db` keeps `NET_RAW` and can forge packets
                image: registry.example/db:16.4
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext: { capabilities: { drop: [NET_RAW] } }
          - name: helper
            image: registry.example/helper:1.4.2
            securityContext: { capabilities: { drop: [ALL] } }
    - |
      # In lowercase, in a long list, and on Windows.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            initContainers:
              - name: setup
                image: registry.example/setup:1.4.2
                securityContext: { capabilities: { drop: [mknod, net_raw], add: [NET_BIND_SERVICE] } }
            containers:
              - name: app
                image: registry.example/web:1.4.2
                securityContext: { capabilities: { drop: [all] } }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: iis }
      spec:
        os: { name: windows }
        containers:
          - { name: iis, image: 'registry.example/iis:2022.4' }
