//! Decides whether an alert target is inside the cluster.

use std::borrow::Cow;

use rustc_hash::FxHashMap;
use seaworthy_model::graph::Graph;
use seaworthy_model::{ObjectSet, Workload, host_of, service_of_host};
use seaworthy_yaml::Node;

/// Hosts of a set's workloads that are routed from outside.
pub(super) struct RoutedHosts<'s, 't> {
    graph: Graph<'s, 't>,
    routed: FxHashMap<Cow<'t, str>, usize>,
}

/// Name fragments of Services that only relay alerts.
const RELAYS: &[&str] = &[
    "bot", "bridge", "discord", "gateway", "mail", "matrix", "msteams", "pushover", "relay",
    "signal", "sms", "smtp", "sns", "teams", "telegram",
];

impl<'s, 't> RoutedHosts<'s, 't> {
    pub(super) fn of(set: &'s ObjectSet<'t>) -> Self {
        let graph = set.graph();
        let mut routed = FxHashMap::default();
        let workloads = set
            .workloads()
            .filter(|workload| workload.is_long_running());
        for workload in workloads {
            let addresses = graph.addresses(workload).into_iter();
            for address in addresses.filter(seaworthy_model::Address::is_routed) {
                routed.entry(address.host).or_insert(workload.index);
            }
        }
        Self { graph, routed }
    }

    /// Whether a URL or host is in the cluster and does not appear to be a relay.
    pub(super) fn ends_at(&self, target: &str, namespace: Option<&str>) -> bool {
        let Some(host) = host_of(target) else {
            return false;
        };
        if let Some(&workload) = self.routed.get(&*host) {
            return !self.might_forward(workload);
        }
        let Some((name, of, is_named)) = service_of_host(&host, namespace) else {
            return false;
        };
        match self.graph.named(("", "Service"), of, name).next() {
            Some((index, service)) => {
                let kind = service.root.text_at("/spec/type");
                let is_here = kind.as_deref() != Some("ExternalName")
                    && service.root.at("/spec/selector").is_some();
                let mut pods = self.graph.workloads_of(index);
                is_here && !is_relay(name) && !pods.any(|edge| self.might_forward(edge.to.object))
            }
            None => is_named && !is_relay(name),
        }
    }

    /// Whether a workload has an external address to which it might forward alerts.
    fn might_forward(&self, workload: usize) -> bool {
        let Some(workload) = self.graph.workload(workload) else {
            return true;
        };
        texts(workload).iter().any(|text| is_outside(text))
    }
}

fn is_relay(name: &str) -> bool {
    RELAYS.iter().any(|part| name.contains(part))
}

/// Returns the settings of a workload's containers. Secrets and ConfigMaps can add more.
fn texts<'t>(workload: Workload<'_, 't>) -> Vec<Cow<'t, str>> {
    let mut found = Vec::new();
    for container in workload.pod.containers() {
        for list in ["command", "args"] {
            found.extend(container.node.items_at(list).map(Node::text));
        }
        let variables = container.node.items_at("env");
        found.extend(variables.map(|variable| match variable.get("value") {
            Some(value) => value.text(),
            None => Cow::Borrowed(SECRET),
        }));
        if container.node.get("envFrom").is_some() {
            found.push(Cow::Borrowed(SECRET));
        }
    }
    found
}

/// A placeholder for settings that are not read.
const SECRET: &str = "https://unknown.example";

fn is_outside(text: &str) -> bool {
    let url = text.find("https://").or_else(|| text.find("http://"));
    let host = url.and_then(|at| host_of(&text[at..]));
    host.is_some_and(|host| {
        host.contains('.') && !host.ends_with(".svc") && !host.ends_with(".local")
    })
}
