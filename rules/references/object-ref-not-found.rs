//! References to missing objects that no other rule covers.

#[path = "object-ref-not-found/addresses.rs"]
mod addresses;
#[path = "object-ref-not-found/values.rs"]
mod values;

use std::borrow::Cow;

use seaworthy_base::finding::Severity;
use seaworthy_engine::ObjectContext;
use seaworthy_model::graph::{ObjectRef, custom_references, is_gitops_kind, is_usual_class};
use seaworthy_model::{Object, select_all};
use seaworthy_yaml::Node;

use super::MAX_TARGETS;
use super::missing::{missing, mistyped, name_of};

/// A reference to an object.
struct ReferenceTarget<'t> {
    /// The rule's case.
    case: &'static str,
    node: Node<'t>,
    group: Cow<'t, str>,
    kind: Cow<'t, str>,
    namespace: Option<Cow<'t, str>>,
}

/// Preinstalled StorageClasses, in addition to those with a known provisioner: AKS
/// (<https://learn.microsoft.com/azure/aks/concepts-storage>), Docker Desktop, Longhorn, GKE
/// (<https://cloud.google.com/kubernetes-engine/docs/concepts/persistent-volumes>), kind and minikube.
const PREINSTALLED_CLASSES: &[&str] = &[
    "default",
    "hostpath",
    "longhorn",
    "managed-premium",
    "standard",
];

/// The case for other references that a built-in operator schema marks.
const CUSTOM_RESOURCE: &str = "custom-resource";

pub(crate) fn check(context: &ObjectContext) {
    let pod = context.as_workload().map(|workload| workload.pod.spec);
    for named in named(context.object, pod).into_iter().take(MAX_TARGETS) {
        evaluate(context, &named);
    }
    addresses::check(context);
    values::check(context);
}

fn evaluate<'t>(context: &ObjectContext<'_, 't>, named: &ReferenceTarget<'t>) -> Option<()> {
    let name = named.node.text();
    let wanted = ObjectRef::new(
        (&named.group, &named.kind),
        named.namespace.as_deref(),
        &name,
    );
    let is_given = PREINSTALLED_CLASSES.contains(&&*name) || is_usual_class(&name);
    if named.kind == "StorageClass" && is_given && !context.cluster.complete {
        return None;
    }
    if context.object.operator_kind.is_some() && mistyped(context, named.node, wanted).is_some() {
        return Some(());
    }
    let found = missing(context, context.index, named.node, wanted)?;
    if let Some(kind) = other_scope_kind(&named.kind) {
        let other = context
            .graph()
            .named((wanted.group, kind), wanted.namespace, &name)
            .next();
        if let Some((other, _)) = other {
            found.cancel();
            let message = format!("`{name}` has the kind {kind}, not {}", named.kind);
            context
                .report(named.node, message)
                .case("kind")
                .likely()
                .absent(name_of(wanted))
                .label(
                    context.name_of(other),
                    format!("{kind} `{name}` defined here"),
                )
                .help(format!("set `kind: {kind}`"));
            return Some(());
        }
    }
    // The platform usually defines classes, policies and providers elsewhere.
    if found.is_case("near-miss") {
        found.severity(Severity::Warning);
    } else {
        found.case(named.case);
        // Many operators create a missing Secret themselves, or look for it in their own namespace.
        if named.case == CUSTOM_RESOURCE
            && !context.cluster.complete
            && !is_gitops_kind(wanted.group, wanted.kind)
        {
            found.possible().severity(Severity::Info);
        }
    }
    Some(())
}

/// Returns the cluster-scoped variant of a namespaced kind, or the reverse.
fn other_scope_kind(kind: &str) -> Option<&'static str> {
    Some(match kind {
        "Issuer" => "ClusterIssuer",
        "ClusterIssuer" => "Issuer",
        "SecretStore" => "ClusterSecretStore",
        "ClusterSecretStore" => "SecretStore",
        "TriggerAuthentication" => "ClusterTriggerAuthentication",
        "ClusterTriggerAuthentication" => "TriggerAuthentication",
        _ => return None,
    })
}

/// Returns the object's references, except those that other rules check.
fn named<'t>(object: &Object<'t>, pod: Option<Node<'t>>) -> Vec<ReferenceTarget<'t>> {
    let mut found = Vec::new();
    for field in FIELDS {
        let is_listed =
            (field.kind == object.kind || field.kind == "*") && field.group == object.group();
        let root = if field.kind == "PodSpec" {
            pod
        } else {
            is_listed.then_some(object.root)
        };
        if let Some(root) = root {
            let nodes = select_all(root, field.pointer).into_iter();
            found.extend(nodes.filter_map(|node| field.read(object, node)));
        }
    }
    // A claim for a static volume can use a class name that does not exist.
    if found.first().is_some_and(|it| it.case == "claim-volume") {
        found.truncate(1);
    }
    // Other rules check the references of the pod.
    let custom =
        custom_references(object).filter(|it| !pod.is_some_and(|pod| pod.contains(it.name.id())));
    found.extend(custom.map(|reference| ReferenceTarget {
        case: match reference.group {
            "cert-manager.io" => "issuer",
            "external-secrets.io" => "secret-store",
            _ if reference.kind.ends_with("Class") => "class",
            _ => CUSTOM_RESOURCE,
        },
        node: reference.name,
        group: reference.group.into(),
        kind: reference.kind,
        namespace: reference.namespace,
    }));
    found
}

const FIELDS: &[ReferenceRow] = table!("references");

/// A field that refers to another object. `tables/references.table` describes the columns.
struct ReferenceRow {
    case: &'static str,
    group: &'static str,
    kind: &'static str,
    pointer: &'static str,
    to: &'static str,
    form: ReferenceForm,
}

/// How a reference is written.
enum ReferenceForm {
    /// The name of a cluster-scoped object.
    ClusterName,
    /// The name of an object in the same namespace.
    LocalName,
    /// A mapping with `name` and `namespace`.
    Qualified,
    /// A mapping with `name`, and optionally `kind` and `namespace`.
    Typed,
    /// A mapping with `kind`, `name` and optionally `namespace`. Other kinds than that of the row are skipped.
    OfKind,
}

impl ReferenceRow {
    fn read<'t>(&self, object: &Object<'t>, field: Node<'t>) -> Option<ReferenceTarget<'t>> {
        let (group, kind) = self.to.split_once('/')?;
        let (mut kind, own) = (Cow::from(kind), object.namespace.clone());
        let (node, namespace) = match self.form {
            ReferenceForm::ClusterName => (field, None),
            ReferenceForm::LocalName => (field, own),
            ReferenceForm::Qualified => (field.get("name")?, Some(field.text_at("namespace")?)),
            ReferenceForm::OfKind if !field.has_text("kind", &kind) => return None,
            ReferenceForm::Typed | ReferenceForm::OfKind => {
                kind = field.text_at("kind").unwrap_or(kind);
                let namespace = field.text_at("namespace").or(own);
                (
                    field.get("name")?,
                    namespace.filter(|_| !kind.starts_with("Cluster")),
                )
            }
        };
        // Argo CD creates the project `default`.
        let is_given = kind == "AppProject" && node.text() == "default";
        (!is_given && !node.text().is_empty()).then_some(ReferenceTarget {
            case: self.case,
            node,
            group: group.into(),
            kind,
            namespace,
        })
    }
}
