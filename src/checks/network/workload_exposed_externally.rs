//! Workloads that are reached from outside the cluster, with the way in.

use super::exposure::{exposures, violation, way_to};
use crate::manifest::Object;
use crate::rule::{ObjectContext, SetContext};

pub(crate) fn check(context: &ObjectContext) {
    if let Some(workload) = context.as_workload() {
        let exposures = exposures(context, workload);
        let first = exposures.first().filter(|_| workload.is_long_running());
        let name = context.name_of(context.index).node;
        if let Some(first) = first {
            violation(context, name, first, "reached from outside");
        }
    } else if context.object.is("", "Service") {
        unseen(context, context.index);
    }
}

/// The way to a Service whose pods stand in none of the files: an operator makes them, or they are applied from elsewhere. Where the
/// other pods of its namespace stand here, its own do not exist.
fn unseen(context: &SetContext, service: usize) -> Option<()> {
    let graph = context.graph();
    let namespace = context.objects[service].namespace.as_deref();
    let is_dangling = || graph.inhabitant(namespace).is_some();
    if graph.workloads_of(service).next().is_some() || is_dangling() {
        return None;
    }
    let (entry, node) = way_to(context, service)?;
    let name = &context.objects[service].name;
    let opened = if entry == service {
        format!("Service `{name}` is open to the outside")
    } else {
        let Object { kind, name: by, .. } = &context.objects[entry];
        format!("{kind} `{by}` opens Service `{name}` to the outside")
    };
    let message = format!("{opened}, and its pods are not in these files");
    context.report((entry, node), message).case("unseen");
    Some(())
}
