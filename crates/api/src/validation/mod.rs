//! The API server's validation of decoded objects: `pkg/apis/*/validation` of Kubernetes.
//!
//! Simple constraints are tables in `schemas/constraints`. Relations between fields are code, one file per topic. Defaults are
//! applied if the result depends on them.

mod admission;
mod constraint;
mod container;
mod crd;
mod devices;
mod downward;
mod expressions;
mod flow;
mod hooks;
mod job;
mod meta;
mod network;
mod pod;
mod quota;
mod rbac;
mod read;
mod resources;
mod scaling;
mod scheduling;
mod security;
mod service;
mod storage;
mod structural;
mod validator;
mod volume;
mod workload;

use rustc_hash::FxHashSet;
use seaworthy_yaml::{Kind, Node};

use super::custom::{OperatorKind, group_of};
use super::plain::ComplexSchemas;
use super::{Definition, Scope, ServedKind, Type};
use validator::Validator;
pub use validator::{ErrorPlace, ErrorTopic, FieldErrorKind, Invalid};

/// Returns the validation errors of a built-in kind, in traversal order.
pub(super) fn refusals<'t>(
    root: Node<'t>,
    kind: &'static ServedKind,
    minor: u8,
    others: ComplexSchemas<'t>,
) -> Vec<Invalid<'t>> {
    if kind.scope == Scope::None {
        return Vec::new();
    }
    let mut validator = Validator::new(root, group_of(kind.api_version), kind.kind, minor);
    validator.others = others;
    meta::object(&mut validator, kind.scope);
    walk(&mut validator, root, kind.definition);
    pod::lost_volumes(&mut validator);
    validator.found
}

/// Returns the validation errors in the metadata of a custom resource.
pub(super) fn custom_metadata_errors<'t>(root: Node<'t>, api_version: &str) -> Vec<Invalid<'t>> {
    if !is_custom(api_version) {
        return Vec::new();
    }
    let mut validator = Validator::new(root, "", "", 0);
    meta::custom(&mut validator, group_of(api_version));
    validator.found
}

/// API groups of tool configuration, which never reaches an API server.
const READ_BY_TOOLS: &[&str] = &["tanka.dev"];

/// Returns whether the API version belongs to a custom resource.
fn is_custom(api_version: &str) -> bool {
    let group = group_of(api_version);
    let is_reserved = group.ends_with(".k8s.io") && OperatorKind::in_group(group).next().is_none();
    group.contains('.') && !is_reserved && !READ_BY_TOOLS.contains(&group)
}

/// Fields that Kubernetes does not validate, such as a metric's selector, or that are validated with their parent.
const NOT_VALIDATED: &[(&str, &str)] = &[
    ("CustomResourceValidation", "openAPIV3Schema"),
    ("MetricIdentifier", "selector"),
];

/// Validates each value of a known definition once. Dropped fields are skipped.
fn walk<'t>(validator: &mut Validator<'t>, root: Node<'t>, definition: &'static Definition) {
    let mut pending = Vec::with_capacity(32);
    pending.push((root, definition));
    let mut seen = FxHashSet::default();
    while let Some((node, definition)) = pending.pop() {
        if node.alias().is_some() && !seen.insert((node.id(), definition.name)) {
            continue;
        }
        for row in constraint::rows(definition.name, validator.group) {
            constraint::validate(validator, node, definition, row);
        }
        if let Some(hook) = hooks::of(definition.name, validator.group) {
            hook(validator, node);
        }
        let start = pending.len();
        // Scalars are validated with their parent.
        let inner = node.entries().filter(|value| value.kind() != Kind::Scalar);
        for value in inner {
            let field = value
                .key_text()
                .and_then(|name| definition.field(&name, validator.minor));
            let is_judged = |name: &str| {
                (name != "status" || node.id() != root.id())
                    && !NOT_VALIDATED.contains(&(definition.name, name))
            };
            if let Some(field) =
                field.filter(|field| is_judged(field.name) && field.is_kept(validator.minor))
            {
                below(value, field.of, &mut pending);
            }
        }
        pending.get_mut(start..).unwrap_or_default().reverse();
    }
}

/// Queues the values of known definitions inside a field.
fn below<'t>(value: Node<'t>, of: Type, pending: &mut Vec<(Node<'t>, &'static Definition)>) {
    match (of, value.kind()) {
        (Type::Object(definition), Kind::Mapping) => pending.push((value, definition)),
        (Type::List(Type::Object(definition)), Kind::Sequence) => {
            let items = value
                .items()
                .filter(|item| item.kind() == Kind::Mapping || item.is_null());
            pending.extend(items.map(|item| (item, *definition)));
        }
        (Type::Map(Type::Object(definition)), Kind::Mapping) => {
            pending.extend(value.entries().map(|value| (value, *definition)));
        }
        _ => {}
    }
}
