//! Shared reporting for references to missing objects.

use seaworthy_base::finding::{ObjectName, Severity};
use seaworthy_base::value::placeholder;
use seaworthy_engine::{SetContext, ViolationBuilder};
use seaworthy_model::graph::{MissingReason, ObjectRef};
use seaworthy_yaml::Node;

/// Reports the reference at `node` in the object at `index`, unless its target might exist.
pub(crate) fn missing<'c, 't>(
    context: &'c SetContext<'_, 't>,
    index: usize,
    node: Node<'t>,
    wanted: ObjectRef,
) -> Option<ViolationBuilder<'c>> {
    let ObjectRef { kind, name, .. } = wanted;
    // `$(name)` is a variable of kustomize.
    if name.is_empty() || name.contains("$(") || placeholder::is_placeholder(name) {
        return None;
    }
    let absence = context.graph().absence(wanted)?;
    let violation = |message| context.report((index, node), message);
    let violation = match absence {
        MissingReason::Misspelled(near) => {
            let other = &context.objects[near].name;
            let proof = context
                .graph()
                .proof_of_absence(wanted.namespace, Some(near));
            let message = format!("{kind} `{name}` does not exist; did you mean `{other}`?");
            violation(message)
                .case("near-miss")
                .severity((proof == MissingReason::Unknown).then_some(Severity::Warning))
                .label(
                    context.name_of(near),
                    format!("{kind} `{other}` defined here"),
                )
                .help(format!("change the name to `{other}`"))
        }
        MissingReason::Complete => {
            let cluster = &context.cluster.name;
            let message = format!("{kind} `{name}` does not exist in cluster `{cluster}`");
            violation(message).case("object")
        }
        MissingReason::Outlier(other) => violation(format!(
            "{kind} `{name}` is not defined in any checked file"
        ))
        .case("object")
        .likely()
        .severity(Severity::Warning)
        .label(
            context.name_of(other),
            format!("another {kind} in this namespace"),
        ),
        MissingReason::Unknown => violation(format!(
            "{kind} `{name}` is not defined in any checked file"
        ))
        .case("object")
        .possible()
        .severity(Severity::Warning),
    };
    Some(violation.absent(name_of(wanted)))
}

/// Reports a reference to a name that only this chart can produce, if the chart does not produce it. Returns whether it did.
pub(super) fn missing_in_chart<'t>(
    context: &SetContext<'_, 't>,
    index: usize,
    node: Node<'t>,
    wanted: ObjectRef,
) -> bool {
    let (graph, ObjectRef { kind, name, .. }) = (context.graph(), wanted);
    if context.release_names.is_empty() || placeholder::is_placeholder(name) {
        return false;
    }
    let Some(absence) = graph
        .absence(wanted)
        .filter(|_| graph.is_own_name((index, node), wanted))
    else {
        return false;
    };
    let found = context
        .report(
            (index, node),
            format!("the chart does not create {kind} `{name}`"),
        )
        .case("chart")
        .help(format!(
            "use the name that the chart gives the {kind}, or create it under the same condition"
        ))
        .absent(name_of(wanted));
    if let MissingReason::Misspelled(near) = absence {
        found.label(
            context.name_of(near),
            format!("the chart creates `{}`", context.objects[near].name),
        );
    }
    true
}

/// The wanted object by the name that reports use.
pub(super) fn name_of(wanted: ObjectRef) -> ObjectName {
    let api_version = match wanted.group {
        "" => "v1".to_owned(),
        group => format!("{group}/v1"),
    };
    ObjectName {
        api_version,
        kind: wanted.kind.to_owned(),
        namespace: wanted.namespace.unwrap_or_default().to_owned(),
        name: wanted.name.to_owned(),
    }
}
