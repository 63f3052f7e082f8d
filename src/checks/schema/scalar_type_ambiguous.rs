//! Scalars that YAML reads as another type than their authors meant.

use super::api;
use crate::finding::{Applicability, Edit, Fix, Severity, Violation};
use crate::rule::{Anchor, Subject};
use crate::schema::Problem;
use crate::yaml::{Kind, Node, Style};

/// The highest mode of a file: nine bits.
const HIGHEST_MODE: i64 = 0o777;

pub(super) fn check(subject: &Subject<'_, '_>, out: &mut Vec<Violation>) {
    let Some((index, object)) = subject.object else {
        return;
    };
    for fault in subject.set.faults(index) {
        if let Problem::Unquoted(what) = fault.problem {
            out.push(unquoted(subject, object.root, fault.node, what));
        }
    }
    let volumes = subject
        .workload
        .and_then(|workload| workload.pod.spec.get("volumes"));
    for mode in volumes.into_iter().flat_map(modes) {
        out.extend(decimal(subject, object.root, mode));
    }
}

fn unquoted<'t>(
    subject: &Subject<'_, 't>,
    root: Node<'t>,
    node: Node<'t>,
    what: &str,
) -> Violation {
    let (path, raw) = (api::path(root, node), node.raw());
    let message = format!("`{path}` is a string, and without quotes `{raw}` is {what}");
    let fixed = format!("\"{raw}\"");
    Violation {
        help: Some(format!("write `{fixed}`")),
        fix: Some(fix(subject, node, fixed)),
        ..subject.violation(Anchor::Value(node), message)
    }
}

/// The modes of files that stand in volumes.
fn modes(volumes: Node<'_>) -> Vec<Node<'_>> {
    let (mut found, mut pending) = (Vec::new(), vec![volumes]);
    while let Some(node) = pending.pop() {
        let inner = node.items().chain(node.entries());
        for value in inner.filter(|value| value.alias().is_none()) {
            let key = value.key_text();
            match (value.kind(), key.as_deref()) {
                (Kind::Scalar, Some("defaultMode" | "mode")) => found.push(value),
                (Kind::Scalar, _) => {}
                _ => pending.push(value),
            }
        }
    }
    found
}

/// A mode such as `400`, which only reads as one to whoever takes it for octal.
fn decimal<'t>(subject: &Subject<'_, 't>, root: Node<'t>, node: Node<'t>) -> Option<Violation> {
    let (raw, value) = (node.raw(), node.as_i64()?);
    let octal = i64::from_str_radix(raw, 8).ok()?;
    let is_meant = raw.len() == 3 && node.style() == Style::Plain && is_mode(octal);
    if !is_meant || value == octal {
        return None;
    }
    let path = api::path(root, node);
    let message = format!("`{path}` is decimal: {raw} is the mode 0{value:o}");
    // JSON has no octal numbers.
    let fixed = match root.raw().starts_with('{') {
        true => octal.to_string(),
        false => format!("0{raw}"),
    };
    Some(Violation {
        case: Some("file-mode".into()),
        // The API server refuses what is no mode.
        severity: (value <= HIGHEST_MODE).then_some(Severity::Warning),
        help: Some(format!("write `{fixed}`")),
        fix: Some(fix(subject, node, fixed)),
        ..subject.violation(Anchor::Value(node), message)
    })
}

/// Whether people give files such a mode: the owner reads, and nobody may do what he may not.
fn is_mode(mode: i64) -> bool {
    let [owner, group, others] = [mode >> 6, mode >> 3 & 7, mode & 7];
    let is_within = |inner: i64, outer: i64| inner & !outer == 0 && (inner == 0 || inner >= 4);
    (4..=7).contains(&owner) && is_within(group, owner) && is_within(others, group)
}

fn fix<'t>(subject: &Subject<'_, 't>, node: Node<'t>, text: String) -> Fix {
    Fix {
        title: format!("write `{text}`"),
        applicability: Applicability::Safe,
        edits: vec![Edit {
            location: subject.location(Anchor::Value(node)),
            text,
        }],
    }
}
