//! What only the server writes, in a manifest.

use crate::rule::{Anchor, ObjectContext};
use crate::yaml::{Kind, Node};

/// Fields of `metadata` that the server writes; those first that make the manifest fail elsewhere.
const METADATA: &[&str] = &[
    "uid",
    "resourceVersion",
    "deletionTimestamp",
    "managedFields",
    "selfLink",
    "generation",
    "creationTimestamp",
];

/// `kubectl`'s own note.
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

fn fields<'t>(context: &ObjectContext<'_, 't>, metadata: Node<'t>) -> Option<()> {
    let mut written = METADATA.iter().filter_map(|field| metadata.get(field));
    let first = written.next()?;
    let name = |node: Node<'_>| format!("`{}`", node.key_text().unwrap_or_default());
    let mut message = format!("the server writes {}", name(first));
    let others: Vec<_> = written.map(name).collect();
    if !others.is_empty() {
        message.push_str(&format!(", and {}", others.join(", ")));
    }
    // The server writes its own over these without a word.
    let is_ballast = matches!(&*first.key_text()?, "generation" | "creationTimestamp");
    context
        .report(Anchor::Key(first), message)
        .case("metadata")
        .info_if(is_ballast);
    Some(())
}

fn last_applied<'t>(context: &ObjectContext<'_, 't>, metadata: Node<'t>) -> Option<()> {
    let note = metadata.get("annotations")?.get(LAST_APPLIED)?;
    let message = "this is `kubectl`'s note of what was applied last";
    context
        .report(Anchor::Key(note), message)
        .case("last-applied");
    Some(())
}

fn owners<'t>(context: &ObjectContext<'_, 't>, metadata: Node<'t>) -> Option<()> {
    let owners = metadata
        .get("ownerReferences")
        .filter(|owners| !owners.is_empty())?;
    let message =
        "this object is deleted as soon as it is made, unless an owner with this `uid` is there";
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
        "`{}` is of a deletion that was under way",
        of_deletion.text()
    );
    context.report(of_deletion, message).case("finalizer");
    Some(())
}

/// An address together with the list of addresses that only the server makes of it.
fn cluster_ip<'t>(context: &ObjectContext<'_, 't>) -> Option<()> {
    let object = context.object;
    let address = object.root.at("/spec/clusterIP")?;
    let is_exported = object.is("", "Service") && object.root.at("/spec/clusterIPs").is_some();
    if !is_exported || matches!(&*address.text(), "None" | "") {
        return None;
    }
    let message = format!(
        "`{}` was the address of this service on another cluster",
        address.text()
    );
    context.report(address, message).case("cluster-ip");
    Some(())
}

fn status<'t>(context: &ObjectContext<'_, 't>) -> Option<()> {
    let object = context.object;
    let status = object
        .root
        .get("status")
        .filter(|status| status.kind() == Kind::Mapping && says_something(*status))?;
    if !object.is_builtin() || object.kind == "CustomResourceDefinition" {
        return None;
    }
    let message = "the server writes `status`, and takes none from a manifest";
    context.report(Anchor::Key(status), message).case("status");
    Some(())
}

/// Whether there is anything in it; generators write `status: {loadBalancer: {}}` and zeros.
fn says_something(node: Node<'_>) -> bool {
    match node.kind() {
        Kind::Scalar => !matches!(&*node.text(), "" | "0"),
        Kind::Mapping => node.entries().any(says_something),
        Kind::Sequence => node.items().any(says_something),
    }
}
