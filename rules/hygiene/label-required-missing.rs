//! Missing required or recommended labels.

use seaworthy_engine::ObjectContext;

use super::required;

/// Recommended and legacy labels that identify an application. One is enough.
const NAMES: &[&str] = &[
    "app.kubernetes.io/name",
    "app.kubernetes.io/instance",
    "app",
    "k8s-app",
];

/// Names of owner labels.
const OWNERS: &[&str] = &["owner", "team"];

/// The recommended ones: <https://kubernetes.io/docs/concepts/overview/working-with-objects/common-labels/>.
const RECOMMENDED: &[&str] = &[
    "app.kubernetes.io/name",
    "app.kubernetes.io/instance",
    "app.kubernetes.io/version",
    "app.kubernetes.io/component",
    "app.kubernetes.io/part-of",
    "app.kubernetes.io/managed-by",
];

pub(crate) fn check(context: &ObjectContext) {
    required::check(context, "labels", "label");
    let message = "has no `owner` label";
    if context.is_enabled("owner")
        && let Some(violation) = required::check_default_key(context, "labels", OWNERS, message)
    {
        violation.case("owner");
    }
    if context.is_enabled("recommended") {
        recommended(context);
    }
}

fn recommended(context: &ObjectContext) -> Option<()> {
    // A template that is defined elsewhere might have the labels.
    let workload = context
        .as_workload()
        .filter(|workload| workload.pod.is_written())?;
    let own = context.node.at("/metadata/labels");
    let template = workload.pod.labels();
    let has = |name: &&&str| {
        let sides = [own, template];
        sides
            .iter()
            .any(|labels| labels.is_some_and(|labels| labels.get(name).is_some()))
    };
    let missing = if context.params.is_set("all") {
        RECOMMENDED.iter().find(|name| !has(name))
    } else {
        NAMES
            .first()
            .filter(|_| !NAMES.iter().any(|name| has(&name)))
    };
    let name = *missing?;
    let message = format!("{} has no `{name}` label", context.object);
    context
        .report(required::missing(context.node, "labels", name), message)
        .case("recommended");
    Some(())
}
