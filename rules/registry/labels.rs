//! Builds the labels that trace an image to its registry.

use seaworthy_base::finding::Label;
use seaworthy_engine::label_in;
use seaworthy_model::{HopKind, Object};
use seaworthy_yaml::Node;

use super::registries::{Pull, Registries};

/// Returns labels for the route's host, the Service and the registry, in that order.
pub(super) fn pull_labels(registries: &Registries, pull: &Pull) -> Vec<Label> {
    to(registries, pull.registry, pull.address)
}

/// Returns the labels from an address to its registry.
pub(super) fn to(registries: &Registries, registry: usize, address: usize) -> Vec<Label> {
    let (member, address) = &registries.all[registry].addresses[address];
    let set = registries.graph.set;
    let mut labels: Vec<_> = address
        .hops
        .iter()
        .map(|hop| {
            let what = title(&set.objects[hop.end.object]);
            label_in(set, hop.end.object, hop.end.node, describe(hop.via, &what))
        })
        .collect();
    let end = image_of(registries, *member);
    labels.push(label_in(
        set,
        *member,
        end,
        format!("the registry is {}", title(&set.objects[*member])),
    ));
    labels
}

/// Returns the label text for one step.
pub(crate) fn describe(via: HopKind, what: &str) -> String {
    match via {
        HopKind::Host => format!("{what} routes this host"),
        HopKind::Backend => format!("{what} forwards here"),
        HopKind::Selector => format!("{what} selects these pods"),
        HopKind::ServiceAddress | HopKind::LoadBalancer => format!("{what} has this address"),
        HopKind::NodePort => format!("{what} has this node port"),
        HopKind::HostPort => format!("{what} has this host port"),
        HopKind::Declared => format!("{what} declares this address"),
    }
}

/// Kind, namespace and name: Deployment `infra/registry`.
pub(crate) fn title(object: &Object) -> String {
    match &object.namespace {
        Some(namespace) => format!("{} `{namespace}/{}`", object.kind, object.name),
        None => object.to_string(),
    }
}

/// Returns a member's registry image, or its name if it has no containers.
pub(super) fn image_of<'t>(registries: &Registries<'_, 't>, member: usize) -> Node<'t> {
    let containers = registries
        .graph
        .workload(member)
        .into_iter()
        .flat_map(|workload| workload.pod.containers());
    let mut images = containers.filter_map(|container| container.image);
    let image = images.find(|image| {
        use seaworthy_model::WorkloadRole::{ImageMirror, Registry};
        matches!(
            seaworthy_model::role_of_image(&image.text()),
            Some(Registry | ImageMirror)
        )
    });
    image.unwrap_or_else(|| registries.graph.name_of(member).node)
}
