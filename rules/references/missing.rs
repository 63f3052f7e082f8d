//! Shared reporting for references to missing objects.

use seaworthy_base::finding::{Confidence, ObjectName, Severity};
use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, ObjectContext, SetContext, ViolationBuilder};
use seaworthy_model::graph::{MissingReason, ObjectRef};
use seaworthy_model::without_hash;
use seaworthy_yaml::Node;

/// Reports the reference at `node` in the object at `index`, unless its target might exist.
pub(crate) fn missing<'c, 't>(
    context: &'c SetContext<'_, 't>,
    index: usize,
    node: impl Into<Anchor<'t, 't>>,
    wanted: ObjectRef,
) -> Option<ViolationBuilder<'c>> {
    let ObjectRef { kind, name, .. } = wanted;
    // `$(name)` is a variable of kustomize.
    if name.is_empty() || name.contains("$(") || placeholder::is_placeholder(name) {
        return None;
    }
    let node = node.into();
    if let Some(other) = context.graph().renamed(index, wanted) {
        return Some(renamed(context, (index, node), wanted, other));
    }
    let absence = context.graph().absence(wanted)?;
    let violation = |message| context.report((index, node), message);
    let violation = match absence {
        MissingReason::Misspelled(near) => {
            let other = &context.objects[near].name;
            let is_certain = context.graph().is_certain_typo(wanted);
            let message = format!("{kind} `{name}` does not exist; did you mean `{other}`?");
            violation(message)
                .case("near-miss")
                .severity((!is_certain).then_some(Severity::Warning))
                .label(
                    context.name_of(near),
                    format!("{kind} `{other}` defined here"),
                )
                .help(format!("change the name to `{other}`"))
        }
        MissingReason::Elsewhere(other) => {
            let here = wanted.namespace.unwrap_or_default();
            let there = context.objects[other].namespace.as_deref();
            let there = there.unwrap_or_default();
            let message = format!("{kind} `{name}` is in namespace `{there}`, not in `{here}`");
            // Only references to custom resources keep their severity: a pod can run without some Secrets.
            violation(message)
                .case(if wanted.group.is_empty() {
                    "object"
                } else {
                    "near-miss"
                })
                .likely()
                .severity(Severity::Warning)
                .label(
                    context.name_of(other),
                    format!("defined in namespace `{there}`"),
                )
                .help(format!(
                    "refer to namespace `{there}`, or define the {kind} in `{here}`"
                ))
        }
        MissingReason::Managed => {
            violation(format!("nothing deploys {kind} `{name}` to this cluster")).case("object")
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
            match kind {
                "Namespace" => "another Namespace defined here".to_owned(),
                _ => format!("another {kind} in this namespace"),
            },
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

/// Reports a reference only if it is a typo of a known name. Use it where an operator or a chart can create any object.
pub(super) fn mistyped<'c>(
    context: &'c ObjectContext,
    node: Node,
    wanted: ObjectRef,
) -> Option<ViolationBuilder<'c>> {
    let (index, other) = context.graph().similar_name(wanted)?;
    let ObjectRef { kind, name, .. } = wanted;
    let found = context
        .report(
            node,
            format!("{kind} `{name}` does not exist; did you mean `{other}`?"),
        )
        .case("near-miss")
        .absent(name_of(wanted))
        .label(
            context.name_of(index),
            format!("{kind} `{other}` defined here"),
        )
        .help(format!("change the name to `{other}`"));
    Some(found)
}

/// Reports a reference that did not follow its target, the object at `other`, through a build.
fn renamed<'c, 't>(
    context: &'c SetContext<'_, 't>,
    place: (usize, Anchor<'t, 't>),
    wanted: ObjectRef,
    other: usize,
) -> ViolationBuilder<'c> {
    let (ObjectRef { kind, name, .. }, target) = (wanted, &context.objects[other]);
    let stem = without_hash(&target.name);
    let is_hashed = stem.is_some();
    // The hash stays out of the message, which would otherwise change with the data.
    let built = stem.map_or_else(|| target.name.to_string(), |stem| format!("{stem}-<hash>"));
    let from = &context.objects[place.0];
    let help = if !is_hashed {
        format!("change the name to `{built}`, or add the field to a `nameReference`")
    } else if from.source != target.source {
        "set `disableNameSuffixHash: true` in the generator's `options`".to_owned()
    } else if from.namespace != target.namespace {
        "give the generator the namespace of the object that uses it".to_owned()
    } else {
        "add the field to a `nameReference`, or set `disableNameSuffixHash: true`".to_owned()
    };
    let message = format!("the build renames {kind} `{name}` to `{built}`, but not this reference");
    context
        .report(place, message)
        .case("near-miss")
        // The overlay that deploys a base one day can add the `nameReference`.
        .confidence(match context.is_undeployed {
            true => Confidence::Possible,
            false => Confidence::Likely,
        })
        .severity(Severity::Warning)
        .label(context.name_of(other), format!("becomes `{built}`"))
        .help(help)
        // Other sets know a generator only by its written name.
        .absent((!is_hashed).then(|| name_of(wanted)))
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
