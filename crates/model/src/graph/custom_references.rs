//! References from custom resources to other objects, as marked in the built-in operator schemas.

use std::borrow::Cow;

use seaworthy_api::{OperatorKind, ReferenceField, Scope};
use seaworthy_base::value::placeholder;
use seaworthy_yaml::{Kind, Node};

use crate::Object;

/// A reference from a custom resource to another object.
#[derive(Clone, Debug)]
pub struct CustomReference<'t> {
    /// The node of the target's name.
    pub name: Node<'t>,
    /// The API group of the target; empty for the core group.
    pub group: &'static str,
    /// The kind of the target.
    pub kind: Cow<'t, str>,
    /// The namespace of the target; `None` if it is cluster-scoped or the namespace is unknown.
    pub namespace: Option<Cow<'t, str>>,
}

/// Returns the references of a custom resource, except optional ones.
pub fn custom_references<'t>(object: &Object<'t>) -> impl Iterator<Item = CustomReference<'t>> {
    // Reference fields rarely change between API versions.
    let known = object
        .operator_kind
        .or_else(|| OperatorKind::preferred(object.group(), &object.kind));
    let fields = known.map(|it| it.references(object.root));
    let fields = fields.into_iter().flatten();
    fields.filter_map(|field| resolve(object, field))
}

fn resolve<'t>(object: &Object<'t>, field: ReferenceField<'t>) -> Option<CustomReference<'t>> {
    let ReferenceField { node, group, .. } = field;
    let name = match node.kind() {
        Kind::Scalar => node,
        _ => node.get("name")?,
    };
    let kind = node.text_at("kind").unwrap_or(field.kind.into());
    let is_other_group = node.text_at("group").is_some_and(|it| it != group);
    if is_other_group || node.is_true("optional") || !is_object_name(&kind, &name.as_str()?) {
        return None;
    }
    let built_in = || {
        seaworthy_api::resources()
            .iter()
            .find(|it| it.kind == kind && it.group == group)
    };
    let scope = match OperatorKind::preferred(group, &kind) {
        Some(known) => known.scope,
        None => built_in()?.scope,
    };
    let own = || {
        object
            .namespace
            .clone()
            .filter(|_| !object.is_cluster_scoped())
    };
    let namespace = node.text_at("namespace").or_else(own);
    Some(CustomReference {
        name,
        group,
        kind,
        namespace: namespace
            .filter(|it| scope == Scope::Namespaced && !placeholder::is_placeholder(it)),
    })
}

/// Returns `false` for the other forms that such fields accept: `namespace/name`, Traefik's `name@provider`, host names, and
/// Istio's `mesh`.
fn is_object_name(kind: &str, name: &str) -> bool {
    let is_host = matches!(kind, "Service" | "Gateway") && (name.contains('.') || name == "mesh");
    !is_host && !name.contains(['/', '@', ':', '*']) && !placeholder::is_placeholder(name)
}
