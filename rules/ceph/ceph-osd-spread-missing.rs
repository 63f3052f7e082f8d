//! OSDs on claims that can all run on one node.

use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_model::graph::Claim;
use seaworthy_model::{VolumeTrait, provisioner_has};
use seaworthy_yaml::Node;

use super::rook::cluster;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let cluster = cluster(context.object)?;
    let sets = cluster.spec.at("/storage/storageClassDeviceSets");
    let shared = cluster.spec.each_of(["/placement/osd", "/placement/all"]);
    let shared: Vec<_> = shared.collect();
    for set in sets.into_iter().flat_map(Node::items) {
        device_set(context, set, &shared);
    }
    Some(())
}

fn device_set<'t>(
    context: &ObjectContext<'_, 't>,
    set: Node<'t>,
    shared: &[Node<'t>],
) -> Option<()> {
    let name = set.text_or_empty("name");
    let templates = set.items_at("volumeClaimTemplates");
    let templates: Vec<_> = templates
        .filter_map(|template| template.get("spec"))
        .collect();
    let is_local = templates.iter().any(|spec| is_local(context, *spec));
    if let Some(portable) = set.flag_at("/portable", true).filter(|_| is_local) {
        let message = format!("device set `{name}` is marked portable but uses node-local volumes");
        context.report(portable, message).case("portable");
    }
    for spec in &templates {
        let mode = spec.get("volumeMode");
        if mode.is_some_and(|mode| mode.text() == "Block") {
            continue;
        }
        let mark = Anchor::field(*spec, "volumeMode");
        let message =
            format!("device set `{name}` requests file systems, but Ceph needs block devices");
        context.report(mark, message).case("file-system");
    }
    let count = set.int_at("/count").filter(|count| *count >= 2)?;
    let places = set
        .each_of(["/placement", "/preparePlacement"])
        .chain(shared.iter().copied());
    let (case, message) = match places.map(spread).max().unwrap_or(Spread::None) {
        Spread::Required => return None,
        _ if is_local => return None,
        Spread::Preferred => (
            "preferred",
            format!("the {count} OSDs of `{name}` are spread across nodes only if possible"),
        ),
        Spread::None => (
            "together",
            format!("the {count} OSDs of `{name}` can all run on one node"),
        ),
    };
    let mark = Anchor::missing(set, "placement");
    context.report(mark, message).case(case);
    Some(())
}

/// How strictly pods are spread.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Spread {
    None,
    Preferred,
    Required,
}

fn spread(placement: Node) -> Spread {
    let constraints = placement.get("topologySpreadConstraints");
    let mut strict = constraints.into_iter().flat_map(Node::items);
    let is_strict = |constraint: Node| {
        let what = constraint.text_at("whenUnsatisfiable");
        what.as_deref() != Some("ScheduleAnyway")
    };
    let required = "/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution";
    let preferred = "/podAntiAffinity/preferredDuringSchedulingIgnoredDuringExecution";
    if strict.any(is_strict)
        || placement.at(required).is_some()
        // Each device set can have its own nodes.
        || placement.get("nodeAffinity").is_some()
    {
        Spread::Required
    } else if constraints.is_some() || placement.at(preferred).is_some() {
        Spread::Preferred
    } else {
        Spread::None
    }
}

/// Whether the template's class is node-local, so its volumes are already spread across nodes.
fn is_local<'t>(context: &ObjectContext<'_, 't>, spec: Node<'t>) -> bool {
    let claim = Claim {
        object: context.index,
        spec,
        edge: None,
    };
    let class = context.graph().storage_class(claim);
    let provisioner = class.and_then(|class| class.provisioner);
    provisioner.is_some_and(|it| provisioner_has(&it, VolumeTrait::NodeLocal))
}
