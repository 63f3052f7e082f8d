# The roles of workloads, identified by the software that they run.
#
# - images: the last segments of an image repository; `*` matches the rest of a segment. Official Docker Hub images start with
# `library/`. Registry, tag and digest are ignored, so mirrored images also match.
# - charts: names of Helm charts, for releases that are not rendered.
# - kinds: custom resources whose operator runs the software, as group/Kind.

registry:
  images:
    - library/registry
    - distribution/distribution
    - goharbor/harbor-core
    - goharbor/harbor-registryctl
    - goharbor/registry-photon
    - goharbor/nginx-photon
    - bitnami/harbor-core
    - bitnami/harbor-registry
    - bitnamilegacy/harbor-core
    - bitnamilegacy/harbor-registry
    - project-zot/zot
    - project-zot/zot-*
    - sonatype/nexus3
    - jfrog/artifactory-*
    - projectquay/quay
    - quay/quay
    - thinkcode/trow
    - trow-registry/trow
  charts: [docker-registry, harbor, zot, nexus-repository-manager, nexus3, artifactory, artifactory-oss, artifactory-jcr, trow]

image-mirror:
  images: [spegel-org/spegel, xenitab/spegel, dragonflyoss/*, uber/kraken-agent]
  charts: [spegel, dragonfly]

vcs:
  images: [gitea/gitea, gitea, forgejo/forgejo, gitlab/gitlab-ce, gitlab/gitlab-ee, cng/gitlab-webservice-*, cng/gitlab-gitaly, cng/gitaly, cng/gitlab-shell, gogs/gogs, gerritcodereview/gerrit, atlassian/bitbucket, 1dev/server]
  charts: [gitea, forgejo, gitlab, gogs]

ci-server:
  images: [jenkins/jenkins, bitnami/jenkins, drone/drone, woodpeckerci/woodpecker-server, concourse/concourse, jetbrains/teamcity-server, gocd/gocd-server]
  charts: [jenkins, drone, woodpecker, concourse, teamcity, gocd]

ci-runner:
  images: [actions/actions-runner, summerwind/actions-runner, summerwind/actions-runner-dind, gitlab/gitlab-runner, gitlab-org/gitlab-runner, drone/drone-runner-*, woodpeckerci/woodpecker-agent, jenkins/inbound-agent, jetbrains/teamcity-agent, buildkite/agent, gitea/act_runner, forgejo/runner, circleci/runner-agent]
  charts: [gha-runner-scale-set, gitlab-runner, drone-runner-kube, act-runner, buildkite-agent-stack-k8s]
  kinds: [actions.github.com/AutoscalingRunnerSet, actions.summerwind.dev/RunnerDeployment, actions.summerwind.dev/RunnerSet]

builder:
  images: [moby/buildkit, kaniko-project/executor, buildah/stable, buildah/buildah]

object-store:
  images: [minio/minio, bitnami/minio, bitnamilegacy/minio, chrislusf/seaweedfs, dxflrs/garage, rustfs/rustfs, versity/versitygw]
  charts: [minio, seaweedfs, garage, rustfs]
  kinds: [minio.min.io/Tenant, ceph.rook.io/CephObjectStore, seaweed.seaweedfs.com/Seaweed]

database:
  images: [library/postgres, library/mysql, library/mariadb, library/mongo, library/redis, library/valkey, valkey/valkey, library/cassandra, library/influxdb, library/rabbitmq, bitnami/postgresql, bitnami/mysql, bitnami/mariadb, bitnami/mongodb, bitnami/redis, bitnamilegacy/postgresql, bitnamilegacy/mysql, bitnamilegacy/mariadb, bitnamilegacy/mongodb, bitnamilegacy/redis, goharbor/harbor-db, goharbor/redis-photon, goharbor/valkey-photon, clickhouse/clickhouse-server, postgis/postgis, timescale/timescaledb]
  charts: [postgresql, postgresql-ha, mysql, mariadb, mongodb, redis, valkey]
  kinds: [postgresql.cnpg.io/Cluster, acid.zalan.do/postgresql, k8s.mariadb.com/MariaDB, pxc.percona.com/PerconaXtraDBCluster]

prometheus:
  images: [prom/prometheus, prometheus/prometheus, victoriametrics/victoria-metrics, victoriametrics/vmstorage, grafana/mimir]
  charts: [prometheus, kube-prometheus-stack, victoria-metrics-single, victoria-metrics-k8s-stack, mimir-distributed]
  kinds: [monitoring.coreos.com/Prometheus, operator.victoriametrics.com/VMSingle, operator.victoriametrics.com/VMCluster]

alertmanager:
  images: [prom/alertmanager, prometheus/alertmanager]
  charts: [alertmanager]
  kinds: [monitoring.coreos.com/Alertmanager, operator.victoriametrics.com/VMAlertmanager]

metrics-agent:
  images: [prometheus/node-exporter, prom/node-exporter, victoriametrics/vmagent]
  charts: [prometheus-node-exporter, victoria-metrics-agent]
  kinds: [monitoring.coreos.com/PrometheusAgent, operator.victoriametrics.com/VMAgent]

log-collector:
  images: [fluent/fluent-bit, fluent/fluentd, fluent/fluentd-kubernetes-daemonset, fluent-bit, bitnami/fluentd, bitnami/fluent-bit, timberio/vector, grafana/promtail, beats/filebeat, elastic/filebeat, kube-logging/fluentd]
  charts: [fluent-bit, fluentd, vector, promtail, filebeat, victoria-logs-collector, logging-operator]

telemetry-agent:
  images: [grafana/alloy, grafana/agent, datadog/agent, datadoghq/agent, newrelic/infrastructure-k8s, newrelic/newrelic-fluentbit-output, dynatrace/dynatrace-operator, otel/opentelemetry-collector, otel/opentelemetry-collector-contrib, otel/opentelemetry-collector-k8s, opentelemetry-collector-releases/opentelemetry-collector-k8s, opentelemetry-collector-releases/opentelemetry-collector-contrib, beats/elastic-agent, elastic-agent/elastic-agent, splunk-otel-collector]
  charts: [alloy, k8s-monitoring, datadog, newrelic-bundle, nri-bundle, dynatrace-operator, opentelemetry-collector, opentelemetry-kube-stack, elastic-agent, splunk-otel-collector, coroot]
  kinds: [datadoghq.com/DatadogAgent, opentelemetry.io/OpenTelemetryCollector, dynatrace.com/DynaKube, agent.k8s.elastic.co/Agent]

metrics-server:
  images: [metrics-server/metrics-server, rancher/mirrored-metrics-server]
  charts: [metrics-server, prometheus-adapter]

cluster-dns:
  images: [coredns, dns/k8s-dns-kube-dns, dns/k8s-dns-node-cache, rancher/mirrored-coredns-coredns]
  charts: [coredns]

network:
  images: [flannel/flannel, flannel-io/flannel, flannel-io/flannel-cni-plugin, flannel/flannel-cni-plugin, coreos/flannel, calico/node, calico/cni, calico/kube-controllers, calico/typha, cilium/cilium, cilium/operator-generic, cilium/operator-*, antrea/antrea-*, tigera/operator, kubeovn/kube-ovn, cloudnativelabs/kube-router, amazon-k8s-cni, amazon-k8s-cni-init, weaveworks/weave-kube, weaveworks/weave-npc, kindest/kindnetd]
  charts: [cilium, tigera-operator, flannel, antrea, kube-ovn, aws-vpc-cni]

vpn:
  images: [qmcgaw/gluetun, qdm12/gluetun, haugene/transmission-openvpn, binhex/arch-qbittorrentvpn, binhex/arch-delugevpn, binhex/arch-sabnzbdvpn, bubuntux/nordlynx, linuxserver/wireguard, wg-easy/wg-easy, weejewel/wg-easy, tailscale/tailscale, netbirdio/netbird, kylemanna/openvpn, zerotier/zerotier]
  charts: [netbird, wg-easy, tailscale-operator]

kube-proxy:
  images: [kube-proxy, kube-proxy-amd64]

storage:
  images: [rook/ceph, cephcsi/cephcsi, longhornio/longhorn-manager, rancher/local-path-provisioner, openebs/provisioner-localpv, sig-storage/csi-provisioner, sig-storage/nfs-subdir-external-provisioner, sig-storage/nfsplugin, piraeusdatastore/piraeus-server, ebs-csi-driver/aws-ebs-csi-driver, topolvm/topolvm, topolvm/topolvm-with-sidecar]
  charts: [rook-ceph, longhorn, local-path-provisioner, nfs-subdir-external-provisioner, csi-driver-nfs, aws-ebs-csi-driver, openebs, topolvm]

ingress-controller:
  images: [ingress-nginx/controller, library/traefik, traefik/traefik, haproxytech/kubernetes-ingress, envoyproxy/gateway, envoyproxy/envoy, projectcontour/contour, kong/kubernetes-ingress-controller, istio/proxyv2, istio/pilot, nginx/nginx-ingress, nginx/nginx-gateway-fabric]
  charts: [ingress-nginx, traefik, haproxy-ingress, kubernetes-ingress, contour, kong, gateway-helm, istio-ingress, gateway, nginx-gateway-fabric]

load-balancer:
  images: [metallb/speaker, metallb/controller, metallb/frr-k8s, kube-vip/kube-vip, rancher/klipper-lb, purelb/lbnodeagent]
  charts: [metallb, kube-vip, purelb]

cert-manager:
  images: [jetstack/cert-manager-controller, jetstack/cert-manager-webhook, jetstack/cert-manager-cainjector]
  charts: [cert-manager]

secret-operator:
  images: [external-secrets/external-secrets, bitnami/sealed-secrets-controller, hashicorp/vault-secrets-operator, 1password/onepassword-operator]
  charts: [external-secrets, sealed-secrets, vault-secrets-operator, onepassword-connect]

vault:
  images: [hashicorp/vault, library/vault, openbao/openbao]
  charts: [vault, openbao]

identity-provider:
  images: [keycloak/keycloak, bitnami/keycloak, dexidp/dex, goauthentik/server, zitadel/zitadel, authelia/authelia]
  charts: [keycloak, keycloakx, dex, authentik, zitadel, authelia]
  kinds: [k8s.keycloak.org/Keycloak]

gitops:
  images: [fluxcd/source-controller, fluxcd/kustomize-controller, fluxcd/helm-controller, argoproj/argocd, rancher/fleet, rancher/fleet-agent]
  charts: [argo-cd, flux2, flux-operator, flux-instance, fleet]
