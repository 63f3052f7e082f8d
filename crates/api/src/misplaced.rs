//! Finds the correct parent of a misplaced field.

use std::collections::VecDeque;

use super::{Definition, Type};

/// The search depth: one level more than `spec.jobTemplate.spec.template.spec.containers[]`.
const MAX_DEPTH: usize = 7;

/// Whether a key is one of the fields of `metadata` that people write.
#[must_use]
pub fn is_metadata_field(key: &str) -> bool {
    matches!(
        key,
        "annotations"
            | "finalizers"
            | "generateName"
            | "labels"
            | "name"
            | "namespace"
            | "ownerReferences"
    )
}

/// Returns the path of the shallowest mapping that accepts this field, such as `spec.template.spec`, if it is unique.
pub(super) fn belongs_under(
    root: &'static Definition,
    name: &str,
    value: seaworthy_yaml::Kind,
    minor: u8,
) -> Option<String> {
    let mut queue = VecDeque::from([(root, String::new(), 0)]);
    let mut seen = vec![root.name];
    let mut found: Option<(String, usize)> = None;
    while let Some((definition, path, depth)) = queue.pop_front() {
        if depth > MAX_DEPTH || found.as_ref().is_some_and(|(_, level)| depth > *level) {
            break;
        }
        if !path.is_empty()
            && definition
                .field(name, minor)
                .is_some_and(|field| accepts(field.of, value))
        {
            if found.is_some() {
                return None;
            }
            found = Some((path.clone(), depth));
        }
        for field in definition
            .fields(minor)
            .filter(|field| field.name != "status")
        {
            let (below, mark) = match field.of {
                Type::Object(below) => (below, ""),
                Type::List(Type::Object(below)) => (*below, "[]"),
                _ => continue,
            };
            if !seen.contains(&below.name) {
                seen.push(below.name);
                let dot = if path.is_empty() { "" } else { "." };
                queue.push_back((below, [&path, dot, field.name, mark].concat(), depth + 1));
            }
        }
    }
    found.map(|(path, _)| path)
}

pub(super) fn accepts(of: Type, value: seaworthy_yaml::Kind) -> bool {
    match of {
        Type::Any => false,
        Type::Object(_) | Type::Map(_) | Type::Either(..) => value == seaworthy_yaml::Kind::Mapping,
        Type::List(_) => value == seaworthy_yaml::Kind::Sequence,
        _ => value == seaworthy_yaml::Kind::Scalar,
    }
}
