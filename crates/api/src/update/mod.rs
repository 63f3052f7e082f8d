//! The updates that the API server refuses although both versions of the object are valid.
//!
//! Follows the `Validate…Update` functions of Kubernetes 1.34. A claim is assumed to be bound.

mod defaults;
mod stored;

use std::borrow::Cow;

use seaworthy_base::budget::MAX_COMPARED;
use seaworthy_base::value::Quantity;
use seaworthy_yaml::Node;

pub use stored::{Difference, Stored};

/// The path of the size of a PersistentVolumeClaim.
pub const CLAIM_SIZE: &str = "spec.resources.requests.storage";

/// One reason why an update is refused.
#[derive(Clone, Debug)]
pub struct Refusal<'t> {
    /// The field that is restricted, with dots.
    pub field: String,
    /// The first change in that field; see [`Difference::node`].
    pub node: Node<'t>,
    /// The reason for the refusal.
    pub reason: RefusalReason,
}

/// Why a field cannot get its new value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RefusalReason {
    /// It cannot change.
    Immutable,
    /// The cluster chose the value. The update is only accepted if the manifest now names that same value.
    Assigned,
    /// A volume cannot become smaller.
    Shrinks,
    /// The StorageClass does not allow a volume to become larger.
    Grows,
    /// The server added a default `rollingUpdate`, which the new strategy does not allow.
    LeftoverStrategy,
    /// Objects are still stored in the version of a CRD that is removed.
    StoredVersion,
    /// A transition rule of a CRD fails, with this message.
    Rule(String),
}

/// The refusals of the update of a built-in object in Kubernetes 1.`minor`.
///
/// Fields that 1.34 does not store are ignored, because it is unknown whether they can change.
#[must_use]
pub fn refusals<'t>(
    old: Node<'t>,
    new: Node<'t>,
    group: &str,
    kind: &str,
    minor: u8,
) -> Vec<Refusal<'t>> {
    const VERIFIED_MINOR: u8 = 34;
    let [old, new] = &[old, new].map(|root| Stored::new(root, minor.min(VERIFIED_MINOR)));
    let mut update = UpdateValidator {
        old: Cow::Borrowed(old),
        new: Cow::Borrowed(new),
        refusals: Vec::new(),
    };
    match (group.trim_end_matches(".k8s.io"), kind) {
        ("apps", "Deployment") => {
            update.fixed("spec.selector");
            update.strategy("spec.strategy");
        }
        ("apps", "DaemonSet" | "ReplicaSet") => update.fixed("spec.selector"),
        ("apps", "StatefulSet") => {
            update.fixed(
                "spec.selector spec.serviceName spec.podManagementPolicy spec.volumeClaimTemplates",
            );
            if old.node.at("/spec/updateStrategy/type").is_none() {
                update.strategy("spec.updateStrategy");
            }
        }
        ("batch", "Job") => update.job(),
        ("", "Pod") => update.pod(),
        ("", "Service") => update.service(),
        ("", "PersistentVolumeClaim") => update.claim(),
        ("", "PersistentVolume") => update.volume(),
        ("", "ConfigMap" | "Secret") if old.at("immutable").is_some() => {
            update.fixed("type immutable data binaryData")
        }
        ("", "Secret") => update.fixed("type"),
        ("", "ResourceQuota")
            if !is_subset(old, new, "spec.scopes") || !is_subset(new, old, "spec.scopes") =>
        {
            update.fixed("spec.scopes")
        }
        ("apiextensions", "CustomResourceDefinition") => update.definition(),
        ("rbac.authorization", "RoleBinding" | "ClusterRoleBinding") => update.fixed("roleRef"),
        ("storage", "StorageClass") => {
            update.fixed("provisioner parameters reclaimPolicy volumeBindingMode")
        }
        ("storage", "VolumeAttributesClass") => update.fixed("driverName parameters"),
        ("storage", "CSIDriver") => update.fixed("spec.attachRequired spec.volumeLifecycleModes"),
        ("storage", "CSIStorageCapacity") => update.fixed("nodeTopology storageClassName"),
        ("discovery", "EndpointSlice") => update.fixed("addressType"),
        ("networking", "IngressClass") => update.fixed("spec.controller"),
        ("networking", "ServiceCIDR")
            if !new.items("spec.cidrs").starts_with(old.items("spec.cidrs")) =>
        {
            update.fixed("spec.cidrs")
        }
        ("node", "RuntimeClass") => update.fixed("handler"),
        ("scheduling", "PriorityClass") => update.fixed("value preemptionPolicy"),
        ("resource", "ResourceSlice") => update.fixed("spec.driver spec.nodeName spec.pool.name"),
        ("resource", "ResourceClaim" | "ResourceClaimTemplate")
        | ("storage", "VolumeAttachment")
        | ("networking", "IPAddress") => update.fixed("spec"),
        _ => {}
    }
    update.refusals
}

/// The size that a PersistentVolumeClaim requests.
#[must_use]
pub fn claim_size(claim: &Stored<'_>) -> Option<Quantity> {
    Quantity::parse(&claim.text(CLAIM_SIZE))
}

/// In its methods, `paths` are paths with dots, and spaces between them.
struct UpdateValidator<'a, 't> {
    old: Cow<'a, Stored<'t>>,
    new: Cow<'a, Stored<'t>>,
    refusals: Vec<Refusal<'t>>,
}

impl UpdateValidator<'_, '_> {
    fn refuse(&mut self, path: &str, reason: RefusalReason) {
        let differences = self.new.differences(&self.old, path);
        if let Some(first) = differences.iter().find(|difference| !difference.is_unknown) {
            self.refusals.push(Refusal {
                field: path.to_owned(),
                node: first.node,
                reason,
            });
        }
    }

    fn fixed(&mut self, paths: &str) {
        paths
            .split(' ')
            .for_each(|path| self.refuse(path, RefusalReason::Immutable));
    }

    /// Excludes fields below `parent` from all further comparisons.
    fn allow(&mut self, parent: &str, paths: &str) {
        for path in paths.split(' ').map(|path| format!("{parent}.{path}")) {
            self.old.to_mut().remove(&path);
            self.new.to_mut().remove(&path);
        }
    }

    /// Refuses each field of `spec` that was not allowed.
    fn fixed_spec(&mut self) {
        let specs = [&self.old, &self.new].map(|object| object.at("spec").and_then(Stored::fields));
        let keys = specs.into_iter().flatten().flat_map(|fields| fields.keys());
        for path in std::collections::BTreeSet::from_iter(keys.map(|key| format!("spec.{key}"))) {
            self.refuse(&path, RefusalReason::Immutable);
        }
    }

    /// Handles a field of `spec` that the cluster fills in if the manifest leaves it out.
    fn assigned(&mut self, key: &str) {
        let path = format!("spec.{key}");
        if self.old.at(&path).is_none() {
            self.refuse(&path, RefusalReason::Assigned);
            self.allow("spec", key);
        }
    }

    /// The server copies `serviceAccount` and `serviceAccountName` into each other, so the value stays if it is left out.
    fn account(&mut self, pod: &str) {
        if self.new.at(&format!("{pod}.serviceAccountName")).is_none() {
            self.allow(pod, "serviceAccountName");
        }
    }

    fn strategy(&mut self, path: &str) {
        let clears_it = self
            .new
            .nearest(path)
            .get_written("rollingUpdate")
            .is_some();
        if self.old.at(path).is_none() && !clears_it {
            self.refuse(&format!("{path}.type"), RefusalReason::LeftoverStrategy);
        }
    }

    fn job(&mut self) {
        // The API server lets a suspended Job change the scheduling fields of its template.
        if self.old.at("spec.suspend").is_some() {
            self.allow("spec.template.metadata", "labels annotations");
            self.allow(
                "spec.template.spec",
                "nodeSelector tolerations schedulingGates affinity.nodeAffinity",
            );
        }
        self.account("spec.template.spec");
        self.fixed("spec.template spec.selector spec.completionMode spec.managedBy");
        self.fixed("spec.podFailurePolicy spec.successPolicy spec.backoffLimitPerIndex");
        let number = |job: &Stored<'_>, key| job.node.get("spec")?.get(key)?.as_i64();
        let parallelism = number(&self.new, "parallelism");
        // `SetDefaults_Job` sets `completions` to 1 only if `parallelism` is also absent.
        let old = number(&self.old, "completions")
            .or(number(&self.old, "parallelism").is_none().then_some(1));
        let new = number(&self.new, "completions").or(parallelism.is_none().then_some(1));
        // The API server lets an Indexed Job change `completions` if the new value equals `parallelism`.
        let is_elastic =
            self.new.text("spec.completionMode") == "Indexed" && new == parallelism.or(Some(1));
        if old != new && !is_elastic {
            self.fixed("spec.completions");
        }
    }

    fn pod(&mut self) {
        let deadline = |pod: &Stored<'_>| {
            pod.text("spec.activeDeadlineSeconds")
                .parse()
                .unwrap_or(u64::MAX)
        };
        // `validateOnlyAddedTolerations` ignores `tolerationSeconds` when it compares tolerations.
        self.allow("spec", "tolerations.tolerationSeconds");
        let (old, new) = (&*self.old, &*self.new);
        let is_gated = old.at("spec.schedulingGates").is_some();
        let only_adds = |path| {
            new.differences(old, path)
                .iter()
                .all(|added| old.at(&added.path).is_none())
        };
        let terms = |pod| {
            Stored::items(
                pod,
                "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms",
            )
        };
        let narrows_terms = terms(old).is_empty()
            || terms(old).len() == terms(new).len()
                && terms(old).iter().zip(terms(new)).all(|(old, new)| {
                    ["matchExpressions", "matchFields"]
                        .iter()
                        .all(|key| new.items(key).starts_with(old.items(key)))
                });
        let same_policies = pull_policies(old).eq(pull_policies(new));
        let conditions = [
            ("containers.image initContainers.image", true),
            (
                "containers.imagePullPolicy initContainers.imagePullPolicy",
                same_policies,
            ),
            ("activeDeadlineSeconds", deadline(new) <= deadline(old)),
            ("tolerations", is_subset(old, new, "spec.tolerations")),
            (
                "schedulingGates",
                is_subset(new, old, "spec.schedulingGates"),
            ),
            ("nodeSelector", is_gated && only_adds("spec.nodeSelector")),
            ("affinity.nodeAffinity", is_gated && narrows_terms),
            ("priority", new.at("spec.priority").is_none()),
            (
                "containers.ports.hostPort",
                new.at("spec.hostNetwork").is_some(),
            ),
            (
                "containers.resources.requests initContainers.resources.requests",
                requests(old) == requests(new),
            ),
            (
                "serviceAccountName",
                old.at("spec.serviceAccountName").is_none()
                    && new.text("spec.serviceAccountName") == "default",
            ),
        ];
        for (paths, _) in conditions.iter().filter(|(_, is_allowed)| *is_allowed) {
            self.allow("spec", paths);
        }
        self.account("spec");
        self.fixed_spec();
    }

    fn service(&mut self) {
        let both = |path, value| self.old.text(path) == value && self.new.text(path) == value;
        let (is_balanced, is_local) = (
            both("spec.type", "LoadBalancer"),
            both("spec.externalTrafficPolicy", "Local"),
        );
        if is_balanced {
            self.fixed("spec.loadBalancerClass");
        }
        if is_balanced && is_local && self.new.at("spec.healthCheckNodePort").is_some() {
            self.assigned("healthCheckNodePort");
            self.fixed("spec.healthCheckNodePort");
        }
        if [&self.old, &self.new]
            .iter()
            .any(|service| service.text("spec.type") == "ExternalName")
        {
            return;
        }
        let address = self.new.text("spec.clusterIP");
        if address != "None" {
            self.assigned("clusterIP");
        }
        if !address.is_empty() {
            self.fixed("spec.clusterIP");
        }
        for path in ["spec.ipFamilies", "spec.clusterIPs"]
            .into_iter()
            .filter(|_| address != "None")
        {
            match (self.old.items(path).first(), self.new.items(path).first()) {
                (Some(old), Some(new)) if old != new => self.fixed(path),
                (None, Some(new)) if new.node.text() == "IPv6" => {
                    self.refuse(path, RefusalReason::Assigned)
                }
                _ => {}
            }
        }
    }

    fn claim(&mut self) {
        if claim_size(&self.old)
            .zip(claim_size(&self.new))
            .is_some_and(|(old, new)| new < old)
        {
            self.refuse(CLAIM_SIZE, RefusalReason::Shrinks);
        }
        self.allow(
            "spec",
            "resources.requests.storage volumeAttributesClassName",
        );
        // The server copies `dataSource` and `dataSourceRef` into each other, so the value stays if it is left out.
        if self.new.at("spec.dataSourceRef").is_none()
            && self.old.at("spec.dataSourceRef.namespace").is_none()
        {
            self.allow("spec", "dataSourceRef");
        }
        self.assigned("volumeName");
        self.assigned("storageClassName");
        self.fixed_spec();
    }

    fn volume(&mut self) {
        self.allow(
            "spec",
            "accessModes capacity claimRef mountOptions persistentVolumeReclaimPolicy",
        );
        self.allow("spec", "storageClassName volumeAttributesClassName");
        // The API server allows these fields to be set once, but not changed afterwards.
        for path in ["nodeAffinity", "csi.controllerExpandSecretRef"] {
            if self.old.at(&format!("spec.{path}")).is_none() {
                self.allow("spec", path);
            }
        }
        self.fixed_spec();
    }

    fn definition(&mut self) {
        self.fixed("spec.scope spec.names.kind");
        let stored = self
            .old
            .items("spec.versions")
            .iter()
            .find(|version| version.at("storage").is_some());
        let is_kept = |stored: &Stored<'_>| {
            self.new
                .items("spec.versions")
                .iter()
                .any(|version| version.text("name") == stored.text("name"))
        };
        if let Some(stored) = stored.filter(|stored| !is_kept(stored)) {
            let (field, node) = (
                stored.text("name").into_owned(),
                self.new.nearest("spec.versions"),
            );
            self.refusals.push(Refusal {
                field,
                node,
                reason: RefusalReason::StoredVersion,
            });
        }
    }
}

/// As they are written. The default of a pod that exists does not follow a new image.
fn pull_policies<'t>(pod: &Stored<'t>) -> impl Iterator<Item = Option<Cow<'t, str>>> {
    let containers = pod
        .items("spec.containers")
        .iter()
        .chain(pod.items("spec.initContainers"));
    containers.map(|container| container.node.text_at("imagePullPolicy"))
}

/// The requests of each container. In a pod, they default to the limits.
fn requests<'t>(pod: &Stored<'t>) -> Vec<stored::StoredFields<'t>> {
    let effective = |container: &Stored<'t>| {
        ["resources.limits", "resources.requests"]
            .iter()
            .filter_map(|path| container.at(path)?.fields().cloned())
            .flatten()
            .collect()
    };
    pod.items("spec.containers")
        .iter()
        .chain(pod.items("spec.initContainers"))
        .map(effective)
        .collect()
}

fn is_subset<'t>(part: &Stored<'t>, whole: &Stored<'t>, path: &str) -> bool {
    part.items(path)
        .iter()
        .take(MAX_COMPARED)
        .all(|item| whole.items(path).contains(item))
}
