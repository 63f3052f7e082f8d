//! When Flux and Argo CD apply, replace and delete objects.
//!
//! Sources: <https://fluxcd.io/flux/components/kustomize/kustomizations/>, <https://fluxcd.io/flux/components/helm/helmreleases/>,
//! <https://argo-cd.readthedocs.io/en/stable/user-guide/sync-options/>.

use std::borrow::Cow;

use seaworthy_yaml::Node;

use crate::Object;

/// A Flux Kustomization, HelmRelease or ResourceSet, or an Argo CD Application or ApplicationSet.
#[derive(Clone, Copy, Debug)]
pub struct Deployer<'s, 't> {
    /// Its index in its set.
    pub index: usize,
    /// The object.
    pub object: &'s Object<'t>,
}

/// Kinds whose deletion also deletes data by default.
const DATA_HOLDERS: [(&str, &str); 12] = [
    ("", "PersistentVolumeClaim"),
    ("", "Namespace"),
    ("apiextensions.k8s.io", "CustomResourceDefinition"),
    ("postgresql.cnpg.io", "Cluster"),
    ("postgres-operator.crunchydata.com", "PostgresCluster"),
    ("acid.zalan.do", "postgresql"),
    ("k8s.mariadb.com", "Database"),
    ("moco.cybozu.com", "MySQLCluster"),
    ("elasticsearch.k8s.elastic.co", "Elasticsearch"),
    ("clickhouse.altinity.com", "ClickHouseInstallation"),
    ("rabbitmq.com", "RabbitmqCluster"),
    ("kafka.strimzi.io", "KafkaTopic"),
];

/// Whether deleting the object deletes data.
#[must_use]
pub fn holds_data(object: &Object<'_>) -> bool {
    let has = |path, text| object.root.has_text(path, text);
    if object.is("apps", "StatefulSet") {
        return has(
            "/spec/persistentVolumeClaimRetentionPolicy/whenDeleted",
            "Delete",
        ) && object.root.at("/spec/volumeClaimTemplates/0").is_some();
    }
    DATA_HOLDERS
        .iter()
        .any(|(group, kind)| object.is(group, kind))
        && !has("/spec/cleanupPolicy", "Skip")
        && !has("/spec/volumeClaimDeletePolicy", "DeleteOnScaledownOnly")
}

impl<'s, 't> Deployer<'s, 't> {
    /// The object as a deployer, if it is of such a kind.
    #[must_use]
    pub fn of(index: usize, object: &'s Object<'t>) -> Option<Self> {
        let deploys = object.is("kustomize.toolkit.fluxcd.io", "Kustomization")
            || object.is("helm.toolkit.fluxcd.io", "HelmRelease")
            || object.is("fluxcd.controlplane.io", "ResourceSet")
            || object.is("argoproj.io", "Application")
            || object.is("argoproj.io", "ApplicationSet");
        deploys.then_some(Self { index, object })
    }

    /// Whether it is a HelmRelease.
    #[must_use]
    pub fn is_release(self) -> bool {
        self.object.kind == "HelmRelease"
    }

    /// Whether it deploys to the cluster that it is in.
    #[must_use]
    pub fn is_local(self) -> bool {
        let root = self.object.root;
        let mut clusters = root.each_of(["/spec/destination/server", "/spec/destination/name"]);
        root.at("/spec/kubeConfig").is_none()
            && clusters.all(|cluster| {
                let name = cluster.text();
                matches!(&*name, "" | "in-cluster")
                    || name.starts_with("https://kubernetes.default.svc")
            })
    }

    /// Whether it leaves the object to others, or only adds fields to it.
    #[must_use]
    pub fn shares(self, object: &Object<'_>) -> bool {
        self.paused_at().is_some()
            || is_never_updated(object)
            || has_flux_mark(object, "ssa", "merge")
    }

    /// The field that keeps it from applying changes automatically, or the mapping that lacks `automated`.
    #[must_use]
    pub fn paused_at(self) -> Option<Node<'t>> {
        let root = self.object.root;
        match root.at("/spec/syncPolicy/automated") {
            _ if self.object.kind != "Application" => root.flag_at("/spec/suspend", true),
            Some(automated) => automated.flag_at("enabled", false),
            None => root.at("/spec/syncPolicy").or(root.at("/metadata/name")),
        }
    }

    /// The annotation that protects an object from being deleted by it.
    #[must_use]
    pub fn protection(self) -> &'static str {
        match &*self.object.kind {
            "Kustomization" => "kustomize.toolkit.fluxcd.io/prune: disabled",
            "HelmRelease" => "helm.sh/resource-policy: keep",
            "ResourceSet" => "fluxcd.controlplane.io/prune: disabled",
            _ => "argocd.argoproj.io/sync-options: Prune=false,Delete=false",
        }
    }

    /// Whether it deletes the objects that leave its output.
    pub(super) fn prunes(self) -> bool {
        let root = self.object.root;
        self.paused_at().is_none()
            && match &*self.object.kind {
                "Kustomization" => root.is_true("/spec/prune"),
                "Application" => root.is_true("/spec/syncPolicy/automated/prune"),
                _ => !matches!(
                    root.text_at("/spec/syncPolicy/applicationsSync").as_deref(),
                    Some("create-only" | "create-update")
                ),
            }
    }

    /// Whether its objects are deleted together with it.
    pub(super) fn cascades(self, parent: Option<Self>) -> bool {
        let root = self.object.root;
        if self.object.kind == "Application" {
            let generator = parent.filter(|parent| parent.object.kind == "ApplicationSet");
            return root
                .items_at("/metadata/finalizers")
                .any(|name| name.text().starts_with("resources-finalizer.argocd"))
                || generator.is_some_and(|set| {
                    !set.object
                        .root
                        .is_true("/spec/syncPolicy/preserveResourcesOnDeletion")
                });
        }
        match root.text_at("/spec/deletionPolicy").as_deref() {
            Some("Orphan") => false,
            Some("Delete" | "WaitForTermination") => self.paused_at().is_none(),
            _ => self.prunes(),
        }
    }

    /// Whether the object is protected from pruning, or from the deletion of the deployer if that `is_deleted`.
    pub(super) fn keeps(self, object: &Object<'_>, is_deleted: bool) -> bool {
        let helm_keeps = object
            .annotation("helm.sh/resource-policy")
            .is_some_and(|policy| policy == "keep");
        let has = |option| has_sync_option(object, Some(self), option);
        match &*self.object.kind {
            "Kustomization" => {
                has_flux_mark(object, "prune", "disabled")
                    || has_flux_mark(object, "reconcile", "disabled")
                    || has_flux_mark(object, "ssa", "ignore")
            }
            "HelmRelease" => helm_keeps || is_hook(object),
            "ResourceSet" => has_operator_mark(object, "prune", "disabled"),
            _ if is_deleted => {
                helm_keeps
                    || has("Delete=false")
                    || has("Delete=confirm")
                    || object.kind == "CustomResourceDefinition"
            }
            _ => has("Prune=false") || has("Prune=confirm") || is_hook(object),
        }
    }

    /// The name, target namespace and storage namespace of a release. If one of them changes, Flux uninstalls it.
    pub(super) fn release(self) -> Option<[Cow<'t, str>; 3]> {
        let object = self.object;
        let spec = object.root.get("spec").filter(|_| self.is_release())?;
        let namespace = |key| {
            spec.text_at(key)
                .or(object.namespace.clone())
                .unwrap_or_default()
        };
        let prefixed = spec
            .text_at("targetNamespace")
            .map(|target| format!("{target}-{}", object.name).into());
        let name = spec
            .text_at("releaseName")
            .or(prefixed)
            .unwrap_or(object.name.clone());
        Some([
            name,
            namespace("targetNamespace"),
            namespace("storageNamespace"),
        ])
    }

    pub(super) fn applies_server_side(self, object: &Object<'_>) -> bool {
        matches!(&*self.object.kind, "Kustomization" | "ResourceSet")
            || has_sync_option(object, Some(self), "ServerSideApply=true")
    }
}

pub(super) fn is_forced(object: &Object<'_>, deployer: Option<Deployer<'_, '_>>) -> bool {
    is_hook(object)
        || has_flux_mark(object, "force", "enabled")
        || has_operator_mark(object, "force", "enabled")
        || has_sync_option(object, deployer, "Force=true")
        || deployer.is_some_and(|deployer| deployer.object.root.is_true("/spec/force"))
}

pub(super) fn is_never_updated(object: &Object<'_>) -> bool {
    let marks = [
        ("reconcile", "disabled"),
        ("ssa", "ignore"),
        ("ssa", "ifnotpresent"),
    ];
    marks
        .iter()
        .any(|(name, value)| has_flux_mark(object, name, value))
}

fn is_hook(object: &Object<'_>) -> bool {
    object
        .annotation("helm.sh/hook")
        .or(object.annotation("argocd.argoproj.io/hook"))
        .is_some()
}

fn has_flux_mark(object: &Object<'_>, name: &str, value: &str) -> bool {
    let key = format!("kustomize.toolkit.fluxcd.io/{name}");
    let mut marks = ["/metadata/annotations", "/metadata/labels"]
        .iter()
        .filter_map(|map| object.root.at(map)?.get(&key));
    marks.any(|mark| mark.text().eq_ignore_ascii_case(value))
}

/// <https://fluxoperator.dev/docs/crd/resourceset/#reconciliation-configuration>
fn has_operator_mark(object: &Object<'_>, name: &str, value: &str) -> bool {
    let mark = object.annotation(&format!("fluxcd.controlplane.io/{name}"));
    mark.is_some_and(|mark| mark == value)
}

fn has_sync_option(object: &Object<'_>, deployer: Option<Deployer<'_, '_>>, option: &str) -> bool {
    let own = object
        .annotation("argocd.argoproj.io/sync-options")
        .unwrap_or_default();
    let mut shared = deployer.into_iter().flat_map(|deployer| {
        deployer
            .object
            .root
            .items_at("/spec/syncPolicy/syncOptions")
    });
    own.split(',').any(|own| own.trim() == option) || shared.any(|shared| shared.text() == option)
}
