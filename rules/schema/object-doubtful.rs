//! Values that the API server accepts with a warning.

use rustc_hash::FxHashSet;
use seaworthy_base::value::{Grammar, ip};
use seaworthy_engine::ObjectContext;
use seaworthy_model::{Object, select_all};
use seaworthy_yaml::{Kind, Node};

use super::api;

/// CIDR fields, by group and kind.
const NETWORKS: &[(&str, &str, &str)] = &[
    ("", "Service", "/spec/loadBalancerSourceRanges/*"),
    (
        "networking.k8s.io",
        "NetworkPolicy",
        "/spec/ingress/*/from/*/ipBlock/cidr",
    ),
    (
        "networking.k8s.io",
        "NetworkPolicy",
        "/spec/ingress/*/from/*/ipBlock/except/*",
    ),
    (
        "networking.k8s.io",
        "NetworkPolicy",
        "/spec/egress/*/to/*/ipBlock/cidr",
    ),
    (
        "networking.k8s.io",
        "NetworkPolicy",
        "/spec/egress/*/to/*/ipBlock/except/*",
    ),
];

/// IP address fields.
const ADDRESSES: &[(&str, &str, &str)] = &[
    ("", "Endpoints", "/subsets/*/addresses/*/ip"),
    ("", "Service", "/spec/clusterIP"),
    ("", "Service", "/spec/externalIPs/*"),
    ("", "Service", "/spec/loadBalancerIP"),
    (
        "discovery.k8s.io",
        "EndpointSlice",
        "/endpoints/*/addresses/*",
    ),
];

/// Kinds whose name becomes a hostname.
const HOSTS: &[(&str, &str)] = &[
    ("", "Pod"),
    ("", "ReplicationController"),
    ("apps", "Deployment"),
    ("apps", "ReplicaSet"),
    ("batch", "CronJob"),
    ("batch", "Job"),
];

/// The maximum path length that Kubernetes accepts.
const LONGEST_PATH: usize = 4096;

/// Case, location and message.
type ServerWarning<'t> = (&'static str, Node<'t>, String);

pub(crate) fn check(context: &ObjectContext) {
    let object = context.object;
    let mut warnings = addresses(object);
    warnings.extend(ignored(object));
    warnings.extend(host_name(object));
    if let Some(workload) = context.as_workload() {
        warnings.extend(workload.pod.volumes().flat_map(paths));
    }
    for (case, node, text_of_warning) in warnings {
        let message = format!("`{}` {text_of_warning}", api::path(object.root, node));
        context.report(node, message).case(case);
    }
}

/// Finds ambiguous addresses and networks.
fn addresses<'t>(object: &Object<'t>) -> Vec<ServerWarning<'t>> {
    let of = |places: &'static [(&str, &str, &str)]| {
        let own = places
            .iter()
            .filter(|(group, kind, _)| object.is(group, kind));
        own.flat_map(|(.., pointer)| select_all(object.root, pointer))
    };
    let networks = of(NETWORKS).map(|node| (node, network_warning(&node.text())));
    let addresses = of(ADDRESSES).map(|node| (node, address_warning(&node.text())));
    let warnings = networks.chain(addresses);
    warnings
        .filter_map(|(node, text_of_warning)| Some(("address", node, text_of_warning?)))
        .collect()
}

/// `GetWarningsForCIDR` of `k8s.io/apimachinery`.
fn network_warning(text: &str) -> Option<String> {
    let network = ip::parse_network(text)?;
    let (address, length) = network;
    let first = ip::first_of(network);
    if first == address {
        let (written, _) = text.split_once('/')?;
        return address_warning(written);
    }
    let whole = if address.is_ipv4() { 32 } else { 128 };
    Some(format!("means `{first}/{length}`, not `{address}/{whole}`"))
}

/// `GetWarningsForIP`: leading zeros.
fn address_warning(text: &str) -> Option<String> {
    let address = ip::parse(text).filter(|address| address.is_ipv4())?;
    let is_plain = text == address.to_string();
    (!is_plain && !text.contains(':'))
        .then(|| format!("means `{address}`, but might be read as octal"))
}

/// Finds fields that the Service's type ignores (`GetWarningsForService`).
fn ignored<'t>(object: &Object<'t>) -> Vec<ServerWarning<'t>> {
    let Some(spec) = object.root.get("spec").filter(|_| object.is("", "Service")) else {
        return Vec::new();
    };
    let is_external = spec.has_text("type", "ExternalName");
    let is_headless = spec.has_text("clusterIP", "None");
    let fields: &[&str] = match (is_external, is_headless) {
        (true, _) => &["externalIPs"],
        (false, true) => &["externalName", "externalIPs", "loadBalancerIP"],
        (false, false) => &["externalName"],
    };
    let why = match is_headless {
        true => "is ignored because the Service is headless",
        false if is_external => "is ignored because the Service type is `ExternalName`",
        false => "is ignored because the Service type is not `ExternalName`",
    };
    let is_set = |value: &Node| match value.kind() {
        Kind::Scalar => !value.text().is_empty(),
        Kind::Mapping | Kind::Sequence => !value.is_empty(),
    };
    let written = fields.iter().filter_map(|field| spec.get(field));
    written
        .filter(is_set)
        .map(|value| ("ignored", value, why.to_owned()))
        .collect()
}

/// Finds a name that is valid for the object but not as a pod hostname.
fn host_name<'t>(object: &Object<'t>) -> Option<ServerWarning<'t>> {
    // In a cluster export, the name of a static pod is generated.
    if !HOSTS.iter().any(|(group, kind)| object.is(group, kind)) || object.is_live() {
        return None;
    }
    let name = object.root.at("/metadata/name")?;
    let text = name.text();

    let text_of_warning = Grammar::Label
        .fault(&text)
        .filter(|_| Grammar::Subdomain.fault(&text).is_none())?;
    let text_of_warning = format!("is used as a pod hostname, which {text_of_warning}");
    Some(("host-name", name, text_of_warning))
}

/// Finds keys of one volume with the same path, or with a path below another's file.
fn paths<'t>(volume: Node<'t>) -> Vec<ServerWarning<'t>> {
    let sources = volume.each_of(["configMap", "secret", "downwardAPI"]);
    let items = sources.flat_map(|source| source.items_at("items"));
    let (mut files, mut directories) = (FxHashSet::default(), FxHashSet::default());
    let mut warnings = Vec::new();
    for node in items.filter_map(|item| item.get("path")) {
        let text = node.text();
        let path = text.trim_end_matches('/');
        if path.is_empty() || path.len() > LONGEST_PATH {
            continue;
        }
        let above = path
            .match_indices('/')
            .map(|(end, _)| path[..end].to_owned());
        let above: Vec<_> = above.collect();
        let is_taken = files.contains(path)
            || directories.contains(path)
            || above.iter().any(|directory| files.contains(directory));
        if is_taken {
            let text_of_warning = "conflicts with another path";
            warnings.push(("path", node, text_of_warning.to_owned()));
        }
        files.insert(path.to_owned());
        directories.extend(above);
    }
    warnings
}
