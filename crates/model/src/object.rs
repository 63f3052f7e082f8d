//! Kubernetes objects, found in documents.

use std::borrow::Cow;
use std::fmt;

use seaworthy_api::{OperatorKind, Scope, is_directive, may_hold_directive};
use seaworthy_base::finding::ObjectName;
use seaworthy_base::span::SourceId;
use seaworthy_yaml::{Document, Kind, Node};

use super::ChartValues;

/// A Kubernetes object with its identity and location.
#[derive(Clone, Debug)]
pub struct Object<'t> {
    /// The text that contains it.
    pub source: SourceId,
    /// The mapping that holds it.
    pub root: Node<'t>,
    /// `apps/v1`; `v1` for the core group.
    pub api_version: Cow<'t, str>,
    /// `Deployment`.
    pub kind: Cow<'t, str>,
    /// `metadata.namespace`, if set.
    pub namespace: Option<Cow<'t, str>>,
    /// `metadata.name`, or `metadata.generateName`; empty when there is neither.
    pub name: Cow<'t, str>,
    /// The name in its file or generator, if a build has added a prefix, a suffix or a hash.
    pub written_name: Option<&'t str>,
    /// Helm's `# Source: chart/templates/x.yaml`, if the document carries one.
    pub template: Option<&'t str>,
    /// The chart URL of a release, if another object defines it.
    pub chart: Option<Cow<'t, str>>,
    /// The merged values of a release, if it has more than inline values.
    pub values: Option<&'t ChartValues>,
    /// The built-in schema of its API version and kind, even if a CRD takes precedence.
    pub operator_kind: Option<&'static OperatorKind>,
    /// Cached, because half of the rules read an annotation.
    annotations: Option<Node<'t>>,
    /// How many bytes of `api_version` are the group.
    group_length: usize,
    /// The intended group, if it differs from the written one.
    meant: Option<&'static str>,
}

/// Kinds that are often mistakenly given `apiVersion: v1`, with their real group.
const NOT_OF_CORE: &[(&str, &str)] = &[
    ("ClusterRole", "rbac.authorization.k8s.io"),
    ("ClusterRoleBinding", "rbac.authorization.k8s.io"),
    ("CronJob", "batch"),
    ("DaemonSet", "apps"),
    ("Deployment", "apps"),
    ("HorizontalPodAutoscaler", "autoscaling"),
    ("Ingress", "networking.k8s.io"),
    ("Job", "batch"),
    ("NetworkPolicy", "networking.k8s.io"),
    ("PodDisruptionBudget", "policy"),
    ("ReplicaSet", "apps"),
    ("Role", "rbac.authorization.k8s.io"),
    ("RoleBinding", "rbac.authorization.k8s.io"),
    ("StatefulSet", "apps"),
    ("StorageClass", "storage.k8s.io"),
];

/// Whether a kind is one of the cluster-scoped kinds of Kubernetes itself.
#[must_use]
pub fn is_cluster_scoped(group: &str, kind: &str) -> bool {
    (!group.contains('.') || group.ends_with(".k8s.io")) && seaworthy_api::is_cluster_scoped(kind)
}

/// Whether a custom kind is named as cluster-scoped kinds usually are: `ClusterIssuer`.
#[must_use]
pub fn is_named_cluster_scoped(kind: &str) -> bool {
    kind.strip_prefix("Cluster")
        .is_some_and(|rest| rest.starts_with(char::is_uppercase))
}

/// Returns the name without the suffix of a kustomize generator, if it has one: ten letters and digits without vowels
/// (`sigs.k8s.io/kustomize/api/hasher`).
#[must_use]
pub fn without_hash(name: &str) -> Option<&str> {
    let (stem, hash) = name.rsplit_once('-')?;
    (hash.len() == 10 && hash.chars().all(|c| "bcdfghkmt2456789".contains(c))).then_some(stem)
}

/// API version and kind.
type TypeName<'t> = (Cow<'t, str>, Cow<'t, str>);

/// Returns the Kubernetes objects of a document: the document itself, or the items of a list.
///
/// As in `kubectl`, `List` and typed lists such as `PodList` are flattened recursively. Items of a typed list can omit
/// `apiVersion` and `kind`, as in API server responses.
pub fn objects<'t>(
    source: SourceId,
    document: Document<'t>,
    template: Option<&'t str>,
) -> Vec<Object<'t>> {
    let mut found = Vec::new();
    let mut pending: Vec<(Node<'t>, Option<TypeName<'t>>)> = Vec::new();
    pending.extend(document.root().map(|root| (root, None)));
    while let Some((root, inherited)) = pending.pop() {
        let Some((api_version, kind)) = type_of(root).or(inherited) else {
            continue;
        };
        match item_kind(&kind, root) {
            Some(item) => {
                let inherited = item.map(|item| (api_version.clone(), Cow::Owned(item)));
                let items = root.items_at("items");
                let mut items: Vec<_> = items.map(|item| (item, inherited.clone())).collect();
                items.reverse();
                pending.append(&mut items);
            }
            None => found.push(Object::new(source, root, api_version, kind, template)),
        }
    }
    found
}

/// Formats the object for a message: ``Deployment `web` ``, or `` `KubeletConfiguration` `` if it has no name.
impl fmt::Display for Object<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &*self.name {
            "" => write!(f, "`{}`", self.kind),
            name => write!(f, "{} `{name}`", self.kind),
        }
    }
}

impl<'t> Object<'t> {
    fn new(
        source: SourceId,
        root: Node<'t>,
        api_version: Cow<'t, str>,
        kind: Cow<'t, str>,
        template: Option<&'t str>,
    ) -> Self {
        let metadata = root.get("metadata");
        let text = |key| {
            metadata
                .and_then(|metadata| metadata.get(key))
                .map(Node::text)
        };
        let group_length = api_version.find('/').unwrap_or_default();
        let of_kind = NOT_OF_CORE
            .iter()
            .find(|(known, _)| group_length == 0 && known.eq_ignore_ascii_case(&kind));
        Self {
            source,
            root,
            operator_kind: OperatorKind::find(&api_version, &kind),
            api_version,
            kind,
            group_length,
            meant: of_kind.map(|(_, group)| *group),
            namespace: text("namespace"),
            name: text("name")
                .or_else(|| text("generateName"))
                .unwrap_or_default(),
            written_name: None,
            template,
            chart: None,
            values: None,
            annotations: metadata.and_then(|metadata| metadata.get("annotations")),
        }
    }

    /// The API group: `apps`; empty for the core group.
    #[must_use]
    pub fn group(&self) -> &str {
        self.api_version
            .get(..self.group_length)
            .unwrap_or_default()
    }

    /// Returns the intended API group.
    ///
    /// A `Deployment` with `apiVersion: v1` counts as `apps`, so that its other problems are also reported.
    #[must_use]
    pub fn intended_group(&self) -> &str {
        self.meant.unwrap_or_else(|| self.group())
    }

    /// Returns whether the object has this intended group and kind. The core group is `""`.
    ///
    /// Case is ignored, so that the other problems of a `Rolebinding` are also reported.
    #[must_use]
    pub fn is(&self, group: &str, kind: &str) -> bool {
        self.kind.eq_ignore_ascii_case(kind) && self.intended_group() == group
    }

    /// Whether Kubernetes itself defines the kind: the core group, groups without a dot, and `*.k8s.io` ones.
    #[must_use]
    pub fn is_builtin(&self) -> bool {
        let group = self.group();
        // Skaffold's own file looks like an object.
        !group.contains('.') && group != "skaffold" || group.ends_with(".k8s.io")
    }

    /// Returns whether the object defines a local test cluster for kind or k3d.
    #[must_use]
    pub fn is_local_cluster(&self) -> bool {
        self.is("kind.x-k8s.io", "Cluster") || self.is("k3d.io", "Simple")
    }

    /// Whether it is an entry for the `patches` of a SyncSet, which names the object to change:
    /// <https://github.com/openshift/hive/blob/master/docs/syncset.md>.
    #[must_use]
    pub fn is_hive_patch(&self) -> bool {
        let has = |key| self.root.get(key).is_some();
        has("patch") && has("name") && !has("metadata")
    }

    /// Returns whether the object is an OpenShift DeploymentConfig, whose pod template is used unchanged.
    #[must_use]
    pub fn is_deployment_config(&self) -> bool {
        self.is("apps.openshift.io", "DeploymentConfig")
    }

    /// Returns whether it is a custom resource whose `spec.template` is a whole pod. Other operators add their own images.
    #[must_use]
    pub fn is_custom_workload(&self) -> bool {
        matches!(
            (self.group(), &*self.kind),
            ("argoproj.io", "Rollout")
                | ("apps.kruise.io", "CloneSet" | "DaemonSet" | "StatefulSet")
                | ("serving.knative.dev", "Service")
        )
    }

    /// Returns whether the kind is known to be cluster-scoped (`kubectl api-resources --namespaced=false`).
    #[must_use]
    pub fn is_cluster_scoped(&self) -> bool {
        match self.operator_kind {
            Some(known) => known.scope == Scope::Cluster,
            None => is_cluster_scoped(self.group(), &self.kind),
        }
    }

    /// Returns whether the kind is known to be namespaced.
    #[must_use]
    pub fn is_namespaced(&self) -> bool {
        let is_own =
            |it: &&seaworthy_api::ApiResource| it.kind == self.kind && it.group == self.group();
        let built_in = || seaworthy_api::resources().iter().find(is_own);
        let custom = || OperatorKind::preferred(self.group(), &self.kind);
        let scope = match self.operator_kind {
            Some(known) => Some(known.scope),
            None => built_in()
                .map(|it| it.scope)
                .or_else(|| Some(custom()?.scope)),
        };
        scope == Some(Scope::Namespaced)
    }

    /// Returns whether the object was exported from a running cluster (`kubectl get -o yaml`).
    #[must_use]
    pub fn is_live(&self) -> bool {
        let metadata = self.root.get("metadata");
        metadata.is_some_and(|metadata| {
            metadata.get("uid").is_some() && metadata.get("resourceVersion").is_some()
        })
    }

    /// Returns whether the object is a patch that no kustomization lists: it has a patch directive, or lacks an essential field.
    #[must_use]
    pub fn is_patch(&self) -> bool {
        if has_directive(self.root) {
            return true;
        }
        let Some(spec) = self.root.get("spec") else {
            return false;
        };
        let lacks = |fields: &[&str]| fields.iter().all(|field| spec.get(field).is_none());
        let lacks_images = || {
            let mut containers = spec.items_at("/template/spec/containers").peekable();
            lacks(&["selector"])
                && containers.peek().is_some()
                && containers.all(|container| container.get("image").is_none())
        };
        match (self.group(), &*self.kind) {
            ("apps", "Deployment" | "StatefulSet" | "DaemonSet") => lacks_images(),
            _ if self.is_custom_workload() => lacks_images(),
            ("helm.toolkit.fluxcd.io", "HelmRelease") => lacks(&["chart", "chartRef"]),
            ("kustomize.toolkit.fluxcd.io", "Kustomization") => lacks(&["sourceRef"]),
            _ => false,
        }
    }

    /// Returns whether a controller created the object from another manifest. A static pod, which its Node owns, does not count.
    #[must_use]
    pub fn is_controlled(&self) -> bool {
        let owners = self.root.at("/metadata/ownerReferences");
        let mut owners = owners.into_iter().flat_map(Node::items);
        owners.any(|owner| {
            owner.bool_at("controller") == Some(true)
                && owner.get("kind").is_none_or(|kind| kind.text() != "Node")
        })
    }

    /// Returns whether both objects come from the same template in two separate renderings of a chart.
    #[must_use]
    pub fn is_rendered_again(&self, other: &Self) -> bool {
        self.source != other.source && self.template.is_some() && self.template == other.template
    }

    /// The value of an annotation.
    #[must_use]
    pub fn annotation(&self, key: &str) -> Option<Cow<'t, str>> {
        self.annotations?.get(key).map(Node::text)
    }

    /// The name in full, for reports.
    #[must_use]
    pub fn full_name(&self) -> ObjectName {
        ObjectName {
            api_version: self.api_version.clone().into_owned(),
            kind: self.kind.clone().into_owned(),
            namespace: self.namespace.clone().unwrap_or_default().into_owned(),
            name: self.name.clone().into_owned(),
        }
    }
}

/// Returns whether any nested key is a patch directive such as `$patch`.
fn has_directive(root: Node<'_>) -> bool {
    let mut pending = match may_hold_directive(root.raw()) {
        true => vec![root],
        false => return false,
    };
    while let Some(node) = pending.pop() {
        for value in node.entries_written() {
            if value.key_text().is_some_and(|key| is_directive(&key)) {
                return true;
            }
            pending.push(value);
        }
        pending.extend(node.items());
        pending.retain(|node| node.kind() != Kind::Scalar && node.alias().is_none());
    }
    false
}

/// Returns `apiVersion` and `kind` if both are non-empty strings.
fn type_of(root: Node<'_>) -> Option<TypeName<'_>> {
    let api_version = root.get("apiVersion")?.as_str()?;
    let kind = root.get("kind")?.as_str()?;
    (!api_version.is_empty() && !kind.is_empty()).then_some((api_version, kind))
}

/// `Some` for a list: its items' kind, unknown for a plain `List`. Kinds that merely end in `List` have no `items`.
fn item_kind(kind: &str, root: Node<'_>) -> Option<Option<String>> {
    let item = kind.strip_suffix("List")?;
    let items = root.get("items");
    match (item, items.map(Node::kind)) {
        ("", _) => Some(None),
        (item, Some(Kind::Sequence)) => Some(Some(item.to_owned())),
        _ => None,
    }
}
