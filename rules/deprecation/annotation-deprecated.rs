//! Deprecated annotations and node labels.

use std::borrow::Cow;

use seaworthy_base::finding::{Applicability, Fix, Operation};
use seaworthy_engine::fix::FixBuilder;
use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_yaml::Node;

use super::retired::{ANNOTATIONS, NODE_LABELS, Retired};

pub(crate) fn check(context: &ObjectContext) {
    for annotation in context.annotations() {
        check_annotation(context, annotation);
    }
    let labels = node_labels(context);
    let names: Vec<_> = labels.iter().filter_map(NodeLabelUse::name).collect();
    // Next to the new label, the old one supports older clusters.
    let is_alone = |row: &Retired| !names.iter().any(|name| name == row.instead);
    for label in labels.iter() {
        check_label(context, label, is_alone);
    }
}

fn check_annotation(context: &ObjectContext, annotation: Node) -> Option<()> {
    let key = annotation.key_text()?;
    let row = Retired::named(ANNOTATIONS, &key)?;
    let cluster = &context.cluster;
    let case = case_of(row.name);
    if !row.is_deprecated(cluster) || is_needed(context, case, annotation) {
        return None;
    }
    let message = format!("`{key}` {}", row.status_text(cluster));
    context
        .report(Anchor::Key(annotation), message)
        .case(case)
        .help(format!("use {}", row.instead))
        .fix(move_to_field(context, &key, &annotation.text()));
    Some(())
}

fn case_of(key: &str) -> &'static str {
    match key {
        "kubernetes.io/ingress.class" => "ingress-class",
        "volume.beta.kubernetes.io/mount-options" | "volume.beta.kubernetes.io/storage-class" => {
            "storage-class"
        }
        "scheduler.alpha.kubernetes.io/critical-pod" => "critical-pod",
        _ if key.contains("seccomp") => "seccomp",
        _ if key.contains("apparmor") => "apparmor",
        _ => "other",
    }
}

/// Whether the annotation has no replacement here, or accompanies its replacement for older clusters.
fn is_needed(context: &ObjectContext, case: &str, annotation: Node) -> bool {
    match case {
        // GKE's controller ignores `ingressClassName`.
        "ingress-class" => annotation.text().starts_with("gce") || !is_ingress(context),
        "seccomp" => has_profile(context, "seccompProfile"),
        "apparmor" => has_profile(context, "appArmorProfile"),
        _ => false,
    }
}

fn is_ingress(context: &ObjectContext) -> bool {
    context.object.kind == "Ingress"
        && matches!(context.object.group(), "networking.k8s.io" | "extensions")
}

/// Whether the pod or one of its containers has the field.
fn has_profile(context: &ObjectContext, field: &str) -> bool {
    let Some(workload) = context.as_workload() else {
        return false;
    };
    let containers = workload.pod.containers().map(|container| container.node);
    let mut holders = containers.chain([workload.pod.spec]);
    holders.any(|holder| {
        let security = holder.get("securityContext");
        security.and_then(|security| security.get(field)).is_some()
    })
}

/// A use of a node label: as a mapping key, or as the value of `key` or `topologyKey`.
enum NodeLabelUse<'t> {
    Key(Node<'t>),
    Value(Node<'t>),
}

impl<'t> NodeLabelUse<'t> {
    fn name(&self) -> Option<Cow<'t, str>> {
        match self {
            Self::Key(node) => node.key_text(),
            Self::Value(node) => Some(node.text()),
        }
    }
}

/// Returns the labels that select or group nodes. Skips tolerations, which are harmless when unused.
fn node_labels<'t>(context: &ObjectContext<'_, 't>) -> Vec<NodeLabelUse<'t>> {
    let mut labels = Vec::new();
    if let Some(workload) = context.as_workload() {
        let spec = workload.pod.spec;
        let selector = spec.entries_at("nodeSelector");
        labels.extend(selector.map(NodeLabelUse::Key));
        let constraints = spec.items_at("topologySpreadConstraints");
        labels.extend(
            constraints
                .filter_map(|one| one.get("topologyKey"))
                .map(NodeLabelUse::Value),
        );
        let node_affinity = spec.at("/affinity/nodeAffinity");
        labels.extend(node_affinity.into_iter().flat_map(keys_of_terms));
    }
    let volume = context
        .node
        .at("/spec/nodeAffinity/required/nodeSelectorTerms");
    let is_volume = context.object.is("", "PersistentVolume");
    let terms = volume
        .filter(|_| is_volume)
        .into_iter()
        .flat_map(Node::items);
    labels.extend(terms.flat_map(expressions));
    labels
}

fn keys_of_terms<'t>(affinity: Node<'t>) -> Vec<NodeLabelUse<'t>> {
    let required = affinity.at("/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms");
    let preferred = affinity.items_at("preferredDuringSchedulingIgnoredDuringExecution");
    let terms = required.into_iter().flat_map(Node::items);
    let terms = terms.chain(preferred.filter_map(|one| one.get("preference")));
    terms.flat_map(expressions).collect()
}

fn expressions<'t>(term: Node<'t>) -> Vec<NodeLabelUse<'t>> {
    let keys = term
        .items_at("matchExpressions")
        .filter_map(|one| one.get("key"));
    keys.map(NodeLabelUse::Value).collect()
}

fn check_label<'t>(
    context: &ObjectContext<'_, 't>,
    label: &NodeLabelUse<'t>,
    is_alone: impl Fn(&Retired) -> bool,
) -> Option<()> {
    let name = label.name()?;
    let mark = match *label {
        NodeLabelUse::Key(node) => Anchor::Key(node),
        NodeLabelUse::Value(node) => Anchor::Value(node),
    };
    let row = Retired::named(NODE_LABELS, &name)?;
    let cluster = &context.cluster;
    if !row.is_deprecated(cluster) || !is_alone(row) {
        return None;
    }
    let message = match row.removed.filter(|_| row.is_removed(cluster)) {
        Some(removed) => format!("node label `{name}` was removed in Kubernetes {removed}"),
        None => format!("node label `{name}` {}", row.status_text(cluster)),
    };
    context
        .report(mark, message)
        .case("node-label")
        .help(format!("use `{}`", row.instead))
        // Nodes still have both labels.
        .info_if(!row.is_removed(cluster))
        .fix(rename(context, label, row));
    Some(())
}

/// It is safe as long as nodes have both labels.
fn rename(context: &ObjectContext, label: &NodeLabelUse, row: &Retired) -> Fix {
    let (node, operation) = match *label {
        NodeLabelUse::Key(node) => (node, Operation::Rename(row.instead.to_owned())),
        NodeLabelUse::Value(node) => (node, Operation::Set(row.instead.into())),
    };
    let applicability = row
        .removed
        .map_or(Applicability::Safe, |_| Applicability::Unsafe);
    FixBuilder::at(context.source, node)
        .change("", operation)
        .finish(applicability, format!("use the label `{}`", row.instead))
}

/// It is unsafe: an IngressClass of that name must exist, and old clusters refuse the change of an existing claim.
fn move_to_field(context: &ObjectContext, key: &str, class: &str) -> Option<Fix> {
    let field = match (key, &*context.object.kind) {
        // Unlike the annotation, the field must be the name of an object.
        _ if class.is_empty()
            || class.contains(|c| !matches!(c, 'a'..='z' | '0'..='9' | '-' | '.')) =>
        {
            return None;
        }
        ("kubernetes.io/ingress.class", "Ingress") => "ingressClassName",
        (
            "volume.beta.kubernetes.io/storage-class",
            "PersistentVolume" | "PersistentVolumeClaim",
        ) => "storageClassName",
        _ => return None,
    };
    let mut fix = FixBuilder::at(context.source, context.node);
    fix.move_to(
        &format!("/metadata/annotations/{}", key.replace('/', "~1")),
        &format!("/spec/{field}"),
    );
    if context
        .node
        .at("/metadata/annotations")?
        .entries_written()
        .count()
        == 1
    {
        fix.remove("/metadata/annotations");
    }
    Some(fix.finish(
        Applicability::Unsafe,
        format!("move the value to `spec.{field}`"),
    ))
}
