//! Network plugins that do not enforce policies.

use seaworthy_base::budget::MAX_COMPARED;
use seaworthy_base::value::ImageReference;
use seaworthy_engine::{Anchor, ObjectContext, label_in};
use seaworthy_model::Object;

use super::policy::OTHER_POLICIES;

/// ConfigMap keys that hold CNI configuration.
const CONFIGURATIONS: &[&str] = &["cni-conf.json", "cni_network_config"];

/// Plugins without policy support: flannel and <https://www.cni.dev/plugins/current/>.
const PLAIN: &[&str] = &[
    "bridge",
    "flannel",
    "host-device",
    "ipvlan",
    "macvlan",
    "ptp",
];

/// Path suffixes of policy controller images.
const ENGINES: &[&str] = &[
    "cilium",
    "kube-network-policies",
    "kube-router",
    "node",
    "ovn-kube",
    "weave-npc",
];

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let data = context.node.entries_at("data");
    let configuration = data.filter(|entry| {
        let key = entry.key_text().unwrap_or_default();
        CONFIGURATIONS.contains(&&*key) || key.ends_with(".conflist")
    });
    let (node, plugin) = configuration
        .filter_map(|node| Some((node, plain_plugin(&node.text())?)))
        .next()?;
    let graph = context.graph();
    let policy = graph
        .of_kind(("networking.k8s.io", "NetworkPolicy"), None)
        .next();
    let has_other = |&kind: &(&str, &str)| graph.of_kind(kind, None).next().is_some();
    let mut workloads = context.workloads().take(MAX_COMPARED);
    let has_engine = workloads.any(|workload| {
        let mut images = workload.pod.images();
        images.any(|image| is_engine(&image.text()))
    });
    if OTHER_POLICIES.iter().any(has_other) || has_engine {
        return None;
    }
    let label = policy.map(|(index, object): (usize, &Object)| {
        let place = graph.name_of(index).node;
        let words = format!("NetworkPolicy `{}` has no effect", object.name);
        label_in(context, index, place, words)
    });
    let message = format!("network plugin `{plugin}` does not enforce NetworkPolicies");
    context
        .report(Anchor::Key(node), message)
        .likely()
        .labels(label);
    Some(())
}

/// Returns the configuration's plugin if it has no policy support.
fn plain_plugin(text: &str) -> Option<&'static str> {
    let configuration: serde_json::Value = serde_json::from_str(text).ok()?;
    let plugins = configuration
        .get("plugins")
        .and_then(serde_json::Value::as_array);
    let first = plugins
        .and_then(|plugins| plugins.first())
        .unwrap_or(&configuration);
    let kind = first.get("type")?.as_str()?;
    PLAIN.iter().find(|plain| **plain == kind).copied()
}

fn is_engine(image: &str) -> bool {
    let name = ImageReference::name_of(image);
    name.is_some_and(|name| ENGINES.contains(&name) || name.starts_with("calico"))
}
