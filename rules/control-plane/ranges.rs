//! Collects the address ranges of a cluster.

use seaworthy_base::span::SourceId;
use seaworthy_base::value::{Cidr, placeholder};
use seaworthy_engine::{Anchor, Site};
use seaworthy_model::{Object, ObjectSet, Program};
use seaworthy_yaml::{Kind, Node, Tree};

use super::field::KindField;

/// The purpose of a range.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RangePurpose {
    /// Pods, according to the cluster definition.
    Pods,
    /// Services, according to the cluster definition.
    Services,
    /// Nodes, or the network around them.
    Nodes,
    /// Pods, according to the network plugin.
    Plugin,
    /// Pods, according to kube-proxy.
    Proxy,
    /// The address of the cluster's DNS.
    Dns,
    /// Addresses that load balancers give out.
    LoadBalancer,
}

/// A range and its location.
#[derive(Debug)]
pub(super) struct AddressRange<'t> {
    pub(super) used_for: RangePurpose,
    pub(super) cidr: Cidr,
    pub(super) text: String,
    pub(super) spot: Site<'t>,
}

/// Group, kind, pointer and use of fields that hold ranges.
const FIELDS: &[KindField<RangePurpose>] = table!("cluster-ranges");

/// Fields of non-object documents: k3s, RKE2, Talos and kubespray variables.
const DOCUMENT_FIELDS: &[(&str, RangePurpose)] = &[
    ("/cluster-cidr", RangePurpose::Pods),
    ("/service-cidr", RangePurpose::Services),
    ("/cluster-dns", RangePurpose::Dns),
    ("/kube_pods_subnet", RangePurpose::Pods),
    ("/kube_service_addresses", RangePurpose::Services),
    ("/cluster/network/podSubnets", RangePurpose::Pods),
    ("/cluster/network/serviceSubnets", RangePurpose::Services),
];

/// Every range of a set.
pub(super) fn address_ranges<'t>(set: &ObjectSet<'t>) -> Vec<AddressRange<'t>> {
    let mut found = Vec::new();
    for (index, object) in set.indexed() {
        add_object_ranges(index, object, &mut found);
    }
    for (source, root) in set.plain_documents() {
        for (pointer, used_for) in DOCUMENT_FIELDS {
            if let Some(node) = root.at(pointer) {
                add(*used_for, node, (source, None), &mut found);
            }
        }
    }
    for component in set.components() {
        let (name, used_for) = match component.program {
            Program::Kubelet => ("cluster-dns", RangePurpose::Dns),
            Program::KubeProxy => ("cluster-cidr", RangePurpose::Proxy),
            _ => continue,
        };
        if let Some(setting) = component.setting(name) {
            let spot = Site::in_component(component, Anchor::at_setting(setting));
            for item in setting.items() {
                push(used_for, item, spot, &mut found);
            }
        }
    }
    found
}

fn add_object_ranges<'t>(index: usize, object: &Object<'t>, found: &mut Vec<AddressRange<'t>>) {
    let at = (object.source, Some(index));
    for (node, used_for) in KindField::find(FIELDS, object) {
        add(used_for, node, at, found);
    }
    if object.is("", "ConfigMap")
        && let Some(value) = object.root.at("/data/net-conf.json")
    {
        flannel(value, at, found);
    }
}

/// flannel's network, in JSON inside a ConfigMap.
fn flannel<'t>(
    value: Node<'t>,
    (source, object): (SourceId, Option<usize>),
    found: &mut Vec<AddressRange<'t>>,
) {
    let text = value.text();
    let tree = Tree::from_yaml(&text);
    let root = tree.root();
    if let Some(network) = root.and_then(|root| root.get("Network")) {
        let spot = Site::new(source, object, Anchor::within(value, &text, network.span()));
        push(RangePurpose::Plugin, &network.text(), spot, found);
    }
}

/// Adds a range, a list of ranges, or a text of ranges with commas.
fn add<'t>(
    used_for: RangePurpose,
    node: Node<'t>,
    (source, object): (SourceId, Option<usize>),
    found: &mut Vec<AddressRange<'t>>,
) {
    if node.kind() == Kind::Sequence {
        for item in node.items() {
            add(used_for, item, (source, object), found);
        }
        return;
    }
    let spot = Site::new(source, object, node);
    for item in node.text().split(',') {
        push(used_for, item.trim(), spot, found);
    }
}

fn push<'t>(used_for: RangePurpose, text: &str, spot: Site<'t>, found: &mut Vec<AddressRange<'t>>) {
    // A MetalLB pool can be `first-last`. Only the first address is compared.
    let first = text.split('-').next().unwrap_or(text);
    if placeholder::is_placeholder(text) {
        return;
    }
    found.extend(Cidr::parse(first).map(|cidr| AddressRange {
        used_for,
        cidr,
        text: text.to_owned(),
        spot,
    }));
}
