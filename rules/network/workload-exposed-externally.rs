//! Workloads that are exposed outside the cluster.

use seaworthy_engine::{ObjectContext, SetContext};
use seaworthy_model::Object;

use super::exposure::{entry_point_of, exposures, violation};

pub(crate) fn check(context: &ObjectContext) {
    if let Some(workload) = context.as_workload() {
        let exposures = exposures(context, workload);
        let first = exposures.first().filter(|_| workload.is_long_running());
        let name = context.name_of(context.index).node;
        if let Some(first) = first {
            violation(context, name, first, "is exposed");
        }
    } else if context.object.is("", "Service") {
        unseen(context, context.index);
    }
}

/// Reports an exposed Service whose pods are not in the files. If the namespace's other pods are, its own probably do
/// not exist.
fn unseen(context: &SetContext, service: usize) -> Option<()> {
    let graph = context.graph();
    let namespace = context.objects[service].namespace.as_deref();
    let is_dangling = || graph.first_workload_in(namespace).is_some();
    if graph.workloads_of(service).next().is_some() || is_dangling() {
        return None;
    }
    let (entry, node) = entry_point_of(context, service)?;
    let name = &context.objects[service].name;
    let opened = if entry == service {
        format!("Service `{name}` is exposed")
    } else {
        let Object { kind, name: by, .. } = &context.objects[entry];
        format!("{kind} `{by}` exposes Service `{name}`")
    };
    let message = format!("{opened}, but its pods are not in the checked files");
    context.report((entry, node), message).case("unseen");
    Some(())
}
