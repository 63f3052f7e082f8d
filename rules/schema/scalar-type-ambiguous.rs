//! Unquoted scalars with an unintended type.

use seaworthy_api::FaultKind;
use seaworthy_base::finding::{Applicability, Fix, Operation, Severity};
use seaworthy_engine::ObjectContext;
use seaworthy_engine::fix::FixBuilder;
use seaworthy_yaml::{Kind, Node, Style};

use super::api;

/// The highest mode of a file: nine bits.
const HIGHEST_MODE: i64 = 0o777;

pub(crate) fn check(context: &ObjectContext) {
    for fault in context.faults(context.index) {
        if let FaultKind::Unquoted(what) = fault.problem {
            unquoted(context, context.object.root, fault.node, what);
        }
    }
    let volumes = context
        .as_workload()
        .and_then(|workload| workload.pod.spec.get("volumes"));
    for mode in volumes.into_iter().flat_map(modes) {
        decimal(context, context.object.root, mode);
    }
}

fn unquoted(context: &ObjectContext, root: Node, node: Node, what: &str) {
    let (path, raw) = (api::path(root, node), node.raw());
    // Argo Workflows reads any scalar as a parameter (`AnyString`), and its usual CRDs have no schema.
    if context.object.group() == "argoproj.io"
        && context.object.kind.contains("Workflow")
        && path.contains(".parameters[")
        && !context.has_crd(context.object)
    {
        return;
    }
    let message = format!("`{path}` must be a string, but `{raw}` is {what}");
    let fixed = format!("\"{raw}\"");
    let found = context.report(node, message);
    api::mark_built_in(context, found);
    found
        .help(format!("use `{fixed}`"))
        .fix(fix(context, node, fixed, Applicability::Safe));
}

/// Returns the file modes in volumes.
fn modes(volumes: Node<'_>) -> Vec<Node<'_>> {
    let (mut found, mut pending) = (Vec::new(), vec![volumes]);
    while let Some(node) = pending.pop() {
        let inner = node.items().chain(node.entries());
        for value in inner.filter(|value| value.alias().is_none()) {
            match (value.kind(), value.key_text().as_deref()) {
                (Kind::Scalar, Some("defaultMode" | "mode")) => found.push(value),
                (Kind::Scalar, _) => {}
                _ => pending.push(value),
            }
        }
    }
    found
}

/// Reports a decimal mode such as `400` that was meant to be octal.
fn decimal(context: &ObjectContext, root: Node, node: Node) -> Option<()> {
    let (raw, value) = (node.raw(), node.as_i64()?);
    let octal = i64::from_str_radix(raw, 8).ok()?;
    let is_meant = raw.len() == 3 && node.style() == Style::Plain && is_mode(octal);
    if !is_meant || value == octal {
        return None;
    }
    let path = api::path(root, node);
    let message = format!("`{path}` is decimal: {raw} means 0{value:o}");
    // JSON has no octal numbers.
    let fixed = match root.raw().starts_with('{') {
        true => octal.to_string(),
        false => format!("0{raw}"),
    };
    context
        .report(node, message)
        .case("file-mode")
        // The API server rejects modes above the maximum.
        .severity((value <= HIGHEST_MODE).then_some(Severity::Warning))
        .help(format!("use `{fixed}`"))
        .fix(fix(context, node, fixed, Applicability::Unsafe));
    Some(())
}

/// Whether a mode is plausible: the owner can read, and has every permission that others have.
fn is_mode(mode: i64) -> bool {
    let [owner, group, others] = [mode >> 6, mode >> 3 & 7, mode & 7];
    let is_within = |inner: i64, outer: i64| inner & !outer == 0 && (inner == 0 || inner >= 4);
    (4..=7).contains(&owner) && is_within(group, owner) && is_within(others, group)
}

fn fix(context: &ObjectContext, node: Node, text: String, applicability: Applicability) -> Fix {
    let title = format!("change the value to `{text}`");
    FixBuilder::at(context.source, node)
        .change("", Operation::Write(text))
        .finish(applicability, title)
}
