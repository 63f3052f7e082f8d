# The values of well-known charts, for releases that are not rendered. Each is a JSON pointer; `*` matches every item and entry.
#
# hosts:   the external host names of a release.
# backups: the URLs or hosts of backup destinations.
# defines: API groups whose CRDs the release installs, unless its values disable that.
#
# The pointers are from each chart's values.yaml:
#   https://github.com/goharbor/harbor-helm
#   https://github.com/twuni/docker-registry.helm
#   https://github.com/project-zot/helm-charts
#   https://github.com/sonatype/helm3-charts, https://github.com/stevehipwell/helm-charts
#   https://github.com/jfrog/charts
#   https://gitea.com/gitea/helm-gitea, https://code.forgejo.org/forgejo-helm/forgejo-helm
#   https://gitlab.com/gitlab-org/charts/gitlab
#   https://github.com/minio/minio/tree/master/helm/minio
#   https://github.com/hashicorp/vault-helm, https://github.com/openbao/openbao-helm
#   https://github.com/jenkinsci/helm-charts
#   https://github.com/chartmuseum/charts
#   https://github.com/vmware-tanzu/helm-charts
#   https://github.com/longhorn/charts
#   https://github.com/cloudnative-pg/charts
#   https://github.com/prometheus-community/helm-charts, https://github.com/external-secrets/external-secrets
#   https://github.com/cert-manager/cert-manager, https://github.com/cert-manager/trust-manager, https://github.com/metallb/metallb
#   https://github.com/kyverno/kyverno, https://github.com/kedacore/charts, https://github.com/traefik/traefik-helm-chart
#   https://github.com/rook/rook, https://github.com/grafana/grafana-operator, https://github.com/backube/volsync
#   https://github.com/actions/actions-runner-controller, https://github.com/strimzi/strimzi-kafka-operator
#   https://github.com/hashicorp/vault-secrets-operator, https://github.com/bitnami-labs/sealed-secrets
#   https://github.com/VictoriaMetrics/helm-charts, https://github.com/dragonflydb/dragonfly-operator

artifactory: {hosts: [/ingress/hosts/*, /artifactory/ingress/hosts/*]}
artifactory-jcr: {hosts: [/ingress/hosts/*, /artifactory/ingress/hosts/*]}
artifactory-oss: {hosts: [/ingress/hosts/*, /artifactory/ingress/hosts/*]}
cert-manager: {defines: [cert-manager.io, acme.cert-manager.io]}
chartmuseum: {hosts: [/ingress/hosts/*/name]}
cloudnative-pg: {defines: [postgresql.cnpg.io]}
cluster: {backups: [/backups/endpointURL]}
docker-registry: {hosts: [/ingress/hosts/*, /ingress/hosts/*/host]}
dragonfly-operator: {defines: [dragonflydb.io]}
external-secrets: {defines: [external-secrets.io, generators.external-secrets.io]}
forgejo: {hosts: [/ingress/hosts/*/host, /httpRoute/hostnames/*, /gitea/config/server/ROOT_URL, /gitea/config/server/DOMAIN]}
gha-runner-scale-set-controller: {defines: [actions.github.com]}
gitea: {hosts: [/ingress/hosts/*/host, /gitea/config/server/ROOT_URL, /gitea/config/server/DOMAIN]}
gitlab: {hosts: [/global/hosts/registry/name, /global/hosts/gitlab/name]}
grafana-operator: {defines: [grafana.integreatly.org]}
harbor: {hosts: [/externalURL, /expose/ingress/hosts/core, /expose/route/hosts/*]}
keda: {defines: [keda.sh]}
kube-prometheus-stack: {defines: [monitoring.coreos.com]}
kyverno: {defines: [kyverno.io]}
longhorn: {backups: [/defaultSettings/backupTarget, /defaultBackupStore/backupTarget], defines: [longhorn.io]}
metallb: {defines: [metallb.io]}
minio: {hosts: [/ingress/hosts/*]}
nexus-repository-manager: {hosts: [/ingress/hostRepo]}
nexus3: {hosts: [/ingress/hosts/*]}
openbao: {hosts: [/server/ingress/hosts/*/host]}
prometheus-operator-crds: {defines: [monitoring.coreos.com]}
rook-ceph: {defines: [ceph.rook.io]}
sealed-secrets: {defines: [bitnami.com]}
strimzi-kafka-operator: {defines: [kafka.strimzi.io]}
traefik: {defines: [traefik.io]}
trust-manager: {defines: [trust.cert-manager.io]}
vault: {hosts: [/server/ingress/hosts/*/host]}
vault-secrets-operator: {defines: [secrets.hashicorp.com]}
velero: {backups: [/configuration/backupStorageLocation/*/config/s3Url, /configuration/backupStorageLocation/config/s3Url], defines: [velero.io]}
victoria-metrics-k8s-stack: {defines: [operator.victoriametrics.com]}
victoria-metrics-operator: {defines: [operator.victoriametrics.com]}
volsync: {defines: [volsync.backube]}
zot: {hosts: [/ingress/hosts/*/host, /httpRoute/hostnames/*, /httproute/hostnames/*]}
