//! The configuration of a cluster's DNS.

use seaworthy_base::span::Span;
use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::{Object, ObjectSet};
use seaworthy_yaml::Node;

use super::corefile::{ServerBlock, blocks};

/// The plugins that cluster DNS needs, as in kubeadm and the CoreDNS chart.
const WANTED: [&str; 6] = ["errors", "health", "ready", "cache", "loop", "reload"];

/// Plugins that CoreDNS no longer has (release notes of 1.5.0 and 1.7.0).
const REMOVED: [&str; 2] = ["proxy", "federation"];

/// Maximum number of server blocks, and of plugins per block.
const MAX_ITEMS: usize = 64;

pub(crate) fn check(context: &SetContext) {
    let maps = context.indexed();
    for (index, map) in maps.filter(|(_, map)| is_of_cluster_dns(map)) {
        if let Some(value) = map.root.at("/data/Corefile") {
            evaluate(context, index, value);
        }
    }
}

pub(super) fn is_of_cluster_dns(map: &Object) -> bool {
    map.is("", "ConfigMap")
        && matches!(map.namespace.as_deref(), None | Some("kube-system"))
        && matches!(&*map.name, "coredns" | "rke2-coredns-rke2-coredns")
}

fn evaluate<'t>(context: &SetContext<'_, 't>, index: usize, value: Node<'t>) {
    let text = value.text();
    if placeholder::is_placeholder(&text) {
        return;
    }
    let add = |case: &'static str, span: Span, message: String| {
        context
            .report((index, Anchor::within(value, &text, span)), message)
            .case(case);
    };
    let mut blocks = blocks(&text);
    blocks.truncate(MAX_ITEMS);
    let address = dns_address(context);
    for block in &blocks {
        for plugin in block.plugins.iter().take(MAX_ITEMS) {
            if REMOVED.contains(&plugin.name) {
                let name = &plugin.name;
                add(
                    "removed",
                    plugin.span,
                    format!("CoreDNS cannot start with the removed plugin `{name}`"),
                );
            }
            let mut targets = plugin.arguments.iter().skip(1);
            let is_self = |target: &&&str| {
                let host = target.trim_start_matches("dns://").split(':').next();
                host == Some("127.0.0.1") || (host.is_some() && host == address.as_deref())
            };
            if plugin.name == "forward"
                && let Some(target) = targets.find(is_self)
            {
                add(
                    "loop",
                    plugin.span,
                    format!("CoreDNS forwards queries to itself at `{target}`"),
                );
            }
        }
    }
    let main = blocks.iter().find(|block| block.has("kubernetes"));
    match main {
        None if blocks.iter().all(|block| !block.has("import")) => {
            if let Some(first) = blocks.first() {
                add(
                    "kubernetes",
                    first.span,
                    "CoreDNS cannot resolve Services without the `kubernetes` plugin".to_owned(),
                );
            }
        }
        Some(main) if main.is_root() && !main.has("import") => {
            let missing: Vec<_> = WANTED
                .into_iter()
                .filter(|plugin| !main.has(plugin))
                .map(|plugin| format!("`{plugin}`"))
                .collect();
            if !missing.is_empty() {
                add(
                    "missing",
                    main.span,
                    format!("CoreDNS runs without {}", missing.join(", ")),
                );
            }
        }
        _ => {}
    }
}

/// Returns the address of the cluster DNS Service, if it is in the set.
fn dns_address(set: &ObjectSet) -> Option<String> {
    let service = set.objects.iter().find(|object| {
        object.is("", "Service") && matches!(&*object.name, "kube-dns" | "coredns")
    })?;
    let address = service.root.at("/spec/clusterIP")?.text();
    (address != "None").then(|| address.into_owned())
}

impl ServerBlock<'_> {
    fn has(&self, name: &str) -> bool {
        self.plugins.iter().any(|plugin| plugin.name == name)
    }

    pub(super) fn is_root(&self) -> bool {
        let bare = |zone: &&str| {
            zone.split("://")
                .last()
                .unwrap_or_default()
                .split(':')
                .next()
                == Some(".")
        };
        self.zones.iter().any(bare)
    }
}
