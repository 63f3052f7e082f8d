//! Image hosts that only the cluster DNS resolves. Nodes do not use it for pulls.

use std::borrow::Cow;

use rustc_hash::FxHashSet;
use seaworthy_base::value::{ImageReference, placeholder};
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::ObjectSet;
use seaworthy_yaml::Node;

pub(crate) fn check(context: &SetContext) {
    let services = Services::of(context);
    let known: FxHashSet<&str> = context.params.strings("known-hosts").collect();
    let mirrored = std::cell::LazyCell::new(|| mirrored(context));
    let is_known = |host: &str| known.contains(host) || mirrored.contains(host);
    for image in seaworthy_model::images_of_pods(context) {
        evaluate(context, &image, &services, is_known);
    }
}

fn evaluate(
    context: &SetContext,
    used: &seaworthy_model::Image,
    services: &Services,
    is_known: impl Fn(&str) -> bool,
) -> Option<()> {
    let node = used.node;
    let text = node
        .as_str()
        .filter(|text| !placeholder::is_placeholder(text))?;
    let image = ImageReference::parse(&text)?;
    let host = image.host?;
    let (case, what) = if host.ends_with(".svc") || host.ends_with(".svc.cluster.local") {
        ("cluster-domain", "a cluster DNS name")
    } else if image.port.is_some() && services.are_called(host) {
        ("service-name", "a Service name")
    } else {
        return None;
    };
    if !is_known(host) {
        let message = format!("nodes cannot resolve image host `{host}`, {what}");
        context
            .report((used.object, Anchor::image_host(node, &text)), message)
            .case(case)
            .likely()
            .container(used.container.as_deref());
    }
    Some(())
}

/// The names that Services of the set have inside pods: `registry`, `registry.infra`.
struct Services<'t>(FxHashSet<Cow<'t, str>>);

impl<'t> Services<'t> {
    fn of(set: &ObjectSet<'t>) -> Self {
        let services = set.objects.iter().filter(|object| object.is("", "Service"));
        let names = services.flat_map(|service| {
            let namespace = service.namespace.as_deref();
            let in_full =
                namespace.map(|namespace| Cow::Owned(format!("{}.{namespace}", service.name)));
            std::iter::once(service.name.clone()).chain(in_full)
        });
        Self(names.collect())
    }

    fn are_called(&self, host: &str) -> bool {
        self.0.contains(host)
    }
}

/// The mirror mappings in node configurations: k3s, RKE2, Talos, kops and Rancher.
const MIRRORS: &[&str] = &[
    "/mirrors",
    "/machine/registries/mirrors",
    "/spec/containerd/registryMirrors",
    "/spec/rkeConfig/registries/mirrors",
];

/// Returns the hosts that have a mirror on the nodes.
fn mirrored(set: &ObjectSet) -> FxHashSet<String> {
    let mut hosts = FxHashSet::default();
    let mut last = None;
    for (source, document) in &set.documents {
        let Some(root) = document.root() else {
            continue;
        };
        for mapping in MIRRORS.iter().filter_map(|pointer| root.at(pointer)) {
            hosts.extend(
                mapping
                    .entries()
                    .filter_map(Node::key_text)
                    .map(|key| without_port(&key)),
            );
        }
        if root.has_text("kind", "RegistryMirrorConfig") {
            hosts.extend(root.get("name").map(|name| without_port(&name.text())));
        }
        if last.replace(*source) != Some(*source) {
            hosts.extend(configured_by_file(root.source_text()));
        }
    }
    hosts
}

/// Returns the hosts of all containerd `certs.d/<host>/hosts.toml` paths in a text.
fn configured_by_file(text: &str) -> impl Iterator<Item = String> {
    let rest = text.split("certs.d/").skip(1);
    rest.filter_map(|rest| {
        rest.split(|c: char| c == '/' || c == '"' || c == '\'' || c.is_whitespace())
            .next()
    })
    .map(without_port)
}

fn without_port(host: &str) -> String {
    host.split_once(':')
        .map_or(host, |(host, _)| host)
        .to_owned()
}
