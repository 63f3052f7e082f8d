//! Server-managed fields in manifests.

use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_yaml::{Kind, Node};

/// Server-managed `metadata` fields. Those that fail on another cluster come first.
const METADATA: &[&str] = &[
    "uid",
    "resourceVersion",
    "deletionTimestamp",
    "managedFields",
    "selfLink",
    "generation",
    "creationTimestamp",
];

/// The annotation that `kubectl apply` writes.
const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

pub(crate) fn check(context: &ObjectContext) {
    if context.object.is_live() {
        return;
    }
    if let Some(metadata) = context.node.get("metadata") {
        fields(context, metadata);
        last_applied(context, metadata);
        owners(context, metadata);
        finalizer(context, metadata);
    }
    cluster_ip(context);
    status(context);
}

fn fields(context: &ObjectContext, metadata: Node) -> Option<()> {
    let mut written = METADATA.iter().filter_map(|field| metadata.get(field));
    let first = written.next()?;
    let name = |node: Node| format!("`{}`", node.key_text().unwrap_or_default());
    let mut message = format!("{} sets the server-managed {}", context.object, name(first));
    let others: Vec<_> = written.map(name).collect();
    if !others.is_empty() {
        message.push_str(&format!(", {}", others.join(", ")));
    }
    // The server silently overwrites these.
    let is_overwritten = matches!(&*first.key_text()?, "generation" | "creationTimestamp");
    context
        .report(Anchor::Key(first), message)
        .case("metadata")
        .info_if(is_overwritten);
    Some(())
}

fn last_applied(context: &ObjectContext, metadata: Node) -> Option<()> {
    let note = metadata.get("annotations")?.get(LAST_APPLIED)?;
    let object = context.object;
    let message = format!("{object} contains kubectl's `last-applied-configuration`");
    context
        .report(Anchor::Key(note), message)
        .case("last-applied");
    Some(())
}

fn owners(context: &ObjectContext, metadata: Node) -> Option<()> {
    let owners = metadata
        .get("ownerReferences")
        .filter(|owners| !owners.is_empty())?;
    let object = context.object;
    let message = format!("{object} is garbage-collected unless its owner's `uid` exists");
    context
        .report(Anchor::Key(owners), message)
        .case("owner-references");
    Some(())
}

fn finalizer<'t>(context: &ObjectContext<'_, 't>, metadata: Node<'t>) -> Option<()> {
    let mut finalizers = metadata.get("finalizers")?.items();
    let of_deletion =
        finalizers.find(|name| matches!(&*name.text(), "foregroundDeletion" | "orphan"))?;
    let message = format!(
        "{} has the finalizer `{}` from a deletion in progress",
        context.object,
        of_deletion.text()
    );
    context.report(of_deletion, message).case("finalizer");
    Some(())
}

/// Reports `clusterIP` together with `clusterIPs`, which only the server adds.
fn cluster_ip(context: &ObjectContext) -> Option<()> {
    let object = context.object;
    let address = object.root.at("/spec/clusterIP")?;
    let is_exported = object.is("", "Service") && object.root.at("/spec/clusterIPs").is_some();
    if !is_exported || matches!(&*address.text(), "None" | "") {
        return None;
    }
    let message = format!(
        "{} has the address `{}` from another cluster",
        context.object,
        address.text()
    );
    context.report(address, message).case("cluster-ip");
    Some(())
}

fn status(context: &ObjectContext) -> Option<()> {
    let object = context.object;
    let status = object
        .root
        .get("status")
        .filter(|status| status.kind() == Kind::Mapping && has_content(*status))?;
    if !object.is_builtin() || object.kind == "CustomResourceDefinition" {
        return None;
    }
    let message = format!("{object} sets `status`, which the API server ignores");
    context.report(Anchor::Key(status), message).case("status");
    Some(())
}

/// Whether the status has content. Generators write `status: {loadBalancer: {}}` and zeros.
fn has_content(node: Node) -> bool {
    match node.kind() {
        Kind::Scalar => !matches!(&*node.text(), "" | "0"),
        Kind::Mapping => node.entries().any(has_content),
        Kind::Sequence => node.items().any(has_content),
    }
}
