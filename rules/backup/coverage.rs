//! Finds the backups that cover a claim.

use std::borrow::Cow;

use rustc_hash::FxHashMap;
use seaworthy_model::graph::{Graph, may_share_namespace};
use seaworthy_model::{Object, Selector, select_all};
use seaworthy_yaml::{Kind, Node};

use super::claims::DataClaim;
use super::jobs::{is_release_with_backups, makes_backups};
use super::table;
use super::velero::{self, Schedule, texts};

/// All backups in a set.
#[derive(Debug)]
pub(super) struct BackupCoverage<'s, 't> {
    graph: Graph<'s, 't>,
    /// The schedules of Velero.
    pub(super) velero: Vec<Schedule<'t>>,
    /// Namespaces whose claims are all backed up; `None` means every namespace.
    namespaces: FxHashMap<Option<Cow<'s, str>>, usize>,
    /// The backups that refer to each claim or workload name.
    named: FxHashMap<Cow<'t, str>, Vec<usize>>,
    /// Backups that select claims by label.
    selectors: Vec<(usize, Selector<'t>)>,
    /// Whether Longhorn has a recurring backup.
    longhorn: Option<usize>,
}

/// Maximum number of selectors, to bound the work on hostile input.
const MAX_SELECTORS: usize = 256;

/// Maximum number of backups to compare per name.
const MAX_NAMED: usize = 64;

impl<'s, 't> BackupCoverage<'s, 't> {
    /// The backups of a set.
    pub(super) fn of(graph: Graph<'s, 't>) -> Self {
        let mut found = Self {
            graph,
            velero: velero::schedules(graph.set),
            namespaces: FxHashMap::default(),
            named: FxHashMap::default(),
            selectors: Vec::new(),
            longhorn: None,
        };
        for (index, object) in graph.set.indexed() {
            found.read(index, object);
        }
        for workload in graph.set.workloads() {
            if workload.object.kind == "CronJob" && makes_backups(workload).is_some() {
                let namespace = workload.object.namespace.clone();
                found.namespaces.entry(namespace).or_insert(workload.index);
            }
        }
        found
    }

    fn read(&mut self, index: usize, object: &'s Object<'t>) {
        match (object.group(), &*object.kind) {
            // A one-off snapshot does not protect future data.
            ("velero.io" | "snapshot.storage.k8s.io", _) => {}
            ("k8up.io", "Schedule") if object.root.at("/spec/backup").is_some() => {
                let namespace = object.namespace.clone();
                self.namespaces.entry(namespace).or_insert(index);
            }
            ("k8up.io", _) => {}
            ("snapscheduler.backube", "SnapshotSchedule") => {
                let selector = object.root.at("/spec/claimSelector");
                match selector.filter(|node| !node.is_empty()) {
                    None => {
                        self.namespaces
                            .entry(object.namespace.clone())
                            .or_insert(index);
                    }
                    Some(node) => self.choose(index, Selector::new(Some(node))),
                }
            }
            ("longhorn.io", "RecurringJob") => {
                let task = object.root.text_at("/spec/task");
                if task.is_some_and(|task| task.starts_with("backup")) {
                    self.longhorn = self.longhorn.or(Some(index));
                }
            }
            ("config.kio.kasten.io", "Policy") => self.read_kasten(index, object),
            ("kyverno.io", "ClusterPolicy" | "Policy") => self.read_kyverno(index, object),
            (_, "HelmRelease" | "Application") if is_release_with_backups(object) => {
                let named = ["/spec/targetNamespace", "/spec/destination/namespace"];
                let mut named = named.iter().filter_map(|pointer| object.root.at(pointer));
                let namespace = named.next().map(Node::text);
                let namespace = namespace.or_else(|| object.namespace.clone());
                self.namespaces.entry(namespace).or_insert(index);
            }
            (group, kind) if group.contains('.') && is_about_backups(group, kind) => {
                self.read_any(index, object);
            }
            _ => {}
        }
    }

    fn choose(&mut self, index: usize, selector: Option<Selector<'t>>) {
        if self.selectors.len() < MAX_SELECTORS {
            self.selectors
                .extend(selector.map(|selector| (index, selector)));
        }
    }

    /// Kyverno can generate a backup for each claim: <https://kyverno.io/docs/policy-types/cluster-policy/generate/>.
    fn read_kyverno(&mut self, index: usize, object: &'s Object<'t>) {
        let rules = select_all(object.root, "/spec/rules/*").into_iter();
        for rule in rules.filter(|rule| generates_backups(*rule)) {
            let resources = [
                "/match/any/*/resources",
                "/match/all/*/resources",
                "/match/resources",
            ];
            let resources = resources
                .iter()
                .flat_map(|pointer| select_all(rule, pointer))
                .filter(|resources| {
                    let mut kinds = texts(*resources, "kinds").into_iter();
                    kinds.any(|kind| kind.ends_with("PersistentVolumeClaim"))
                });
            for resources in resources {
                self.choose(
                    index,
                    match resources.get("selector") {
                        Some(selector) => Selector::from_kyverno(selector),
                        None => Some(Selector::default()),
                    },
                );
            }
        }
    }

    /// Kasten selects namespaces with its own label: <https://docs.kasten.io/latest/api/policies.html>.
    fn read_kasten(&mut self, index: usize, object: &'s Object<'t>) {
        let spec = object.root.get("spec").into_iter();
        let mut actions = spec.flat_map(|spec| spec.items_at("actions"));
        if !actions.any(|action| action.has_text("action", "backup")) {
            return;
        }
        let names: Vec<_> = object
            .root
            .items_at("/spec/selector/matchExpressions")
            .flat_map(|expression| texts(expression, "values"))
            .collect();
        let names: Vec<_> = names
            .into_iter()
            .chain(
                object
                    .root
                    .text_at("/spec/selector/matchLabels/k10.kasten.io~1appNamespace"),
            )
            .collect();
        if names.is_empty() {
            self.namespaces.entry(None).or_insert(index);
        }
        for name in names {
            self.namespaces.entry(Some(name)).or_insert(index);
        }
    }

    /// For unknown operators, looks for keys that typically name a claim, or a workload under `target`.
    fn read_any(&mut self, index: usize, object: &Object<'t>) {
        let mut pending: Vec<(Node<'t>, bool)> = object
            .root
            .get("spec")
            .map(|spec| (spec, false))
            .into_iter()
            .collect();
        let mut seen = 0;
        while let Some((node, is_claim)) = pending.pop() {
            seen += 1;
            if seen > MAX_NODES {
                return;
            }
            match node.kind() {
                Kind::Scalar if is_claim => {
                    self.named.entry(node.text()).or_default().push(index);
                }
                Kind::Scalar => {}
                Kind::Sequence => pending.extend(node.items().map(|item| (item, is_claim))),
                Kind::Mapping => pending.extend(node.entries().map(|value| {
                    let key = value.key_text().unwrap_or_default();
                    (value, names_claim(&key) || (is_claim && key == "name"))
                })),
            }
        }
    }

    /// Returns a backup that covers the claim.
    pub(super) fn backup_of_claim(&self, claim: &DataClaim<'t>) -> Option<usize> {
        let object = &self.graph.set.objects[claim.object];
        let namespace = object.namespace.as_deref();
        self.by_velero(claim, namespace)
            .or_else(|| self.by_name(claim, namespace))
            .or_else(|| self.backup_of_namespace(namespace))
            .or_else(|| self.by_label(claim, namespace))
            .or_else(|| self.longhorn.filter(|_| may_be_longhorn(self.graph, claim)))
            .or_else(|| is_restored(claim).then_some(claim.object))
    }

    fn by_velero(&self, claim: &DataClaim<'t>, namespace: Option<&str>) -> Option<usize> {
        let users = claim
            .users
            .iter()
            .filter_map(|&user| self.graph.workload(user));
        let mut labels: Vec<_> = users.map(|workload| workload.pod.labels()).collect();
        labels.push(claim.root.at("/metadata/labels"));
        labels.push(
            self.graph.set.objects[claim.object]
                .root
                .at("/metadata/labels"),
        );
        let mut schedules = self.velero.iter();
        let covers =
            |schedule: &&Schedule<'t>| schedule.takes(namespace) && schedule.selects(&labels);
        schedules.find(covers).map(|schedule| schedule.object)
    }

    /// Returns a backup that covers every claim in the namespace.
    pub(super) fn backup_of_namespace(&self, namespace: Option<&str>) -> Option<usize> {
        let own = namespace.map(|name| Some(Cow::Borrowed(name)));
        let named = match own {
            Some(own) => self.namespaces.get(&own),
            None => self.namespaces.values().min(),
        };
        named.or_else(|| self.namespaces.get(&None)).copied()
    }

    /// Returns a backup that names the claim, a claim from its template (`data-web-0`), or its workload.
    fn by_name(&self, claim: &DataClaim<'t>, namespace: Option<&str>) -> Option<usize> {
        let first = format!("{}-0", claim.name);
        let users = claim
            .users
            .iter()
            .map(|&user| &*self.graph.set.objects[user].name);
        self.backup_of_names([&*claim.name, &first].into_iter().chain(users), namespace)
    }

    /// Returns a backup that refers to one of these names.
    pub(super) fn backup_of_names<'n>(
        &self,
        mut names: impl Iterator<Item = &'n str>,
        namespace: Option<&str>,
    ) -> Option<usize> {
        names.find_map(|name| {
            let backups = self.named.get(name)?.iter().take(MAX_NAMED);
            backups.copied().find(|&backup| {
                let own = self.graph.set.objects[backup].namespace.as_deref();
                may_share_namespace(own, namespace)
            })
        })
    }

    fn by_label(&self, claim: &DataClaim<'t>, namespace: Option<&str>) -> Option<usize> {
        let labels = claim.root.at("/metadata/labels");
        let mut selectors = self.selectors.iter();
        let found = selectors.find(|(index, selector)| {
            let own = self.graph.set.objects[*index].namespace.as_deref();
            may_share_namespace(own, namespace)
                && selector.matches(|key| labels.and_then(|labels| labels.get(key)).map(Node::text))
        });
        found.map(|(index, _)| *index)
    }

    /// Returns any backup. Its presence suggests that uncovered claims were forgotten.
    pub(super) fn witness(&self) -> Option<usize> {
        let named = self.named.values().flatten();
        let all = named
            .chain(self.namespaces.values())
            .chain(self.selectors.iter().map(|(index, _)| index))
            .chain(&self.longhorn)
            .copied();
        all.chain(self.velero.iter().map(|schedule| schedule.object))
            .min()
    }
}

/// Whether a Kyverno rule generates backup objects or jobs.
fn generates_backups(rule: Node) -> bool {
    let Some(made) = rule.get("generate") else {
        return false;
    };
    let text = |name| made.get(name).map(Node::text).unwrap_or_default();
    let containers = "/data/spec/jobTemplate/spec/template/spec/containers/*";
    is_about_backups(&text("apiVersion"), &text("kind"))
        || select_all(made, containers)
            .into_iter()
            .any(|container| table::dump_program(container).is_some())
}

/// Maximum number of nodes to search for a claim name in one custom resource.
const MAX_NODES: usize = 400;

/// Whether the group or kind suggests a backup resource. Restore resources do not count.
fn is_about_backups(group: &str, kind: &str) -> bool {
    let group = group.to_ascii_lowercase();
    let kind = kind.to_ascii_lowercase();
    let is_copy = |text: &str| {
        ["backup", "snapshot", "replicationsource"]
            .iter()
            .any(|word| text.contains(word))
    };
    let is_source = kind.contains("policy") || kind.contains("schedule") || kind.contains("plan");
    !kind.contains("restore")
        && !kind.contains("destination")
        && (is_copy(&kind) || (is_source && (is_copy(&group) || group.starts_with("kopiur."))))
}

/// Whether operators use this key for the claim or workload to back up.
fn names_claim(key: &str) -> bool {
    matches!(
        key,
        "pvc"
            | "pvcName"
            | "claim"
            | "claimName"
            | "sourcePVC"
            | "persistentVolumeClaim"
            | "persistentVolumeClaimName"
            | "volume"
            | "target"
            | "ref"
    )
}

/// Whether the claim's class is Longhorn or unset.
fn may_be_longhorn(graph: Graph, claim: &DataClaim) -> bool {
    let Some(class) = claim.root.text_at("/spec/storageClassName") else {
        return true;
    };
    let found = graph.cluster_wide(("storage.k8s.io", "StorageClass"), &class);
    match found.and_then(|(_, class)| class.root.get("provisioner")) {
        Some(provisioner) => provisioner.text() == "driver.longhorn.io",
        None => class.contains("longhorn"),
    }
}

/// Whether the claim is restored from a backup, which implies ongoing backups.
fn is_restored(claim: &DataClaim) -> bool {
    let source = ["/spec/dataSourceRef/kind", "/spec/dataSource/kind"];
    let kind = source
        .iter()
        .find_map(|pointer| claim.root.at(pointer))
        .map(Node::text);
    kind.is_some_and(|kind| kind != "PersistentVolumeClaim")
}
