//! StatefulSets whose update is held back.

use seaworthy_engine::ObjectContext;
use seaworthy_model::defaults;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let at = |pointer| context.node.at(pointer);
    let partition = at("/spec/updateStrategy/rollingUpdate/partition")?;
    let rolls = at("/spec/updateStrategy/type").is_none_or(|kind| kind.text() == "RollingUpdate");
    let replicas = at("/spec/replicas");
    // The API's default.
    let count = defaults::REPLICAS.or(replicas);
    let first = partition.as_i64()?;
    let count = count?;
    if !rolls || first <= 0 || count <= 0 {
        return None;
    }
    let name = context.name();
    let (case, message) = if first >= count {
        (
            "all",
            format!("StatefulSet `{name}` updates no pods because its partition is {first}"),
        )
    } else {
        (
            "canary",
            format!("StatefulSet `{name}` updates only pods with an index of {first} or higher"),
        )
    };
    let label = |replicas| {
        let words = format!("{count} pods, numbered from 0");
        context.label(replicas, words)
    };
    context
        .report(partition, message)
        .case(case)
        .labels(replicas.map(label));
    Some(())
}
