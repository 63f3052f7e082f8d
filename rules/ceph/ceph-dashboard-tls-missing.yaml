summary: Ceph dashboard is served without TLS
severity: warning
default: on
since: 0.1.0
docs: |
  A dashboard user can delete pools. Without `ssl`, the password crosses a NodePort, a LoadBalancer or an Ingress
  without TLS in plain text.

  Enable `ssl`, or terminate TLS at the Ingress or Gateway. If the checked files do not expose the dashboard, the
  severity is `info` (case `inside`).
links:
  - https://rook.io/docs/rook/latest/Storage-Configuration/Monitoring/ceph-dashboard/

help: |
  enable TLS:
  dashboard:
    ssl: true
cases:
  exposed: {}
  inside: { severity: info }

examples:
  bad:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        dashboard: { enabled: true, ssl: false }
        #                                ^^^^^ CephCluster `rook-ceph` exposes its dashboard without TLS
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: dashboard, namespace: rook-ceph }
      spec:
        type: NodePort
        #     -------- exposed here
        selector: { app: rook-ceph-mgr, mgr_role: active }
        ports: [{ port: 7000 }]
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        dashboard:
      # ^^^^^^^^^ CephCluster `rook-ceph` exposes its dashboard without TLS
          enabled: true
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: dashboard, namespace: rook-ceph }
      spec:
        rules:
          - host: ceph.example.com
            http:
              paths: [{ path: /, pathType: Prefix, backend: { service: { name: rook-ceph-mgr-dashboard, port: { number: 7000 } } } }]
              #                                                                ----------------------- exposed here
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: storage, namespace: rook-ceph }
      spec:
        chart: { spec: { chart: rook-ceph-cluster } }
        values:
          cephClusterSpec: { dashboard: { enabled: true, ssl: false } }
          #                                                   ^^^^^ info: HelmRelease `storage` serves its dashboard inside the cluster without TLS
  good:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        dashboard: { enabled: true, ssl: true }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: dashboard, namespace: rook-ceph }
      spec: { type: NodePort, selector: { app: rook-ceph-mgr }, ports: [{ port: 8443 }] }
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: storage, namespace: rook-ceph }
      spec:
        chart: { spec: { chart: rook-ceph-cluster } }
        values:
          cephClusterSpec: { dashboard: { enabled: true } }
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        dashboard: { enabled: false, ssl: false }
