# The controller images of each API group, in the format of roles.yaml.
#
# The images are from the projects' manifests and charts:
#   https://github.com/zalando/postgres-operator
#   https://github.com/argoproj/argo-cd
#   https://github.com/bitnami-labs/sealed-secrets
#   https://rook.io, https://cert-manager.io, https://external-secrets.io, https://cloudnative-pg.io
#   https://github.com/fluxcd/flux2
#   https://github.com/mariadb-operator/mariadb-operator
#   https://strimzi.io, https://github.com/longhorn/longhorn
#   https://github.com/minio/operator
#   https://github.com/1Password/onepassword-operator
#   https://github.com/percona/percona-xtradb-cluster-operator and its siblings
#   https://github.com/rabbitmq/cluster-operator
#   https://github.com/hashicorp/vault-secrets-operator, https://github.com/Infisical/kubernetes-operator

acid.zalan.do: [acid/postgres-operator, zalando/postgres-operator]
argoproj.io: [argoproj/argocd]
bitnami.com: [sealed-secrets-controller]
ceph.rook.io: [rook/ceph]
cert-manager.io: [cert-manager-controller]
external-secrets.io: [external-secrets/external-secrets]
helm.toolkit.fluxcd.io: [fluxcd/helm-controller]
k8s.mariadb.com: [mariadb-operator/mariadb-operator, mariadb-operator]
kafka.strimzi.io: [strimzi/operator]
kustomize.toolkit.fluxcd.io: [fluxcd/kustomize-controller]
longhorn.io: [longhornio/longhorn-manager]
minio.min.io: [minio/operator]
onepassword.com: [1password/onepassword-operator]
postgresql.cnpg.io: [cloudnative-pg/cloudnative-pg]
psmdb.percona.com: [percona/percona-server-mongodb-operator]
pxc.percona.com: [percona/percona-xtradb-cluster-operator]
rabbitmq.com: [rabbitmqoperator/cluster-operator]
secrets.hashicorp.com: [hashicorp/vault-secrets-operator]
secrets.infisical.com: [infisical/kubernetes-operator]
source.toolkit.fluxcd.io: [fluxcd/source-controller]
