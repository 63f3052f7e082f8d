//! Images that come from a registry of the same cluster.

use rustc_hash::FxHashMap;
use seaworthy_base::finding::Confidence;
use seaworthy_base::value::{ImageReference, placeholder};
use seaworthy_engine::{Anchor, SetContext, ViolationBuilder, label_in};
use seaworthy_model::images_of_pods;

use super::node_config::NodeConfig;
use super::registries::{Pull, Registries};
use super::{closure, labels};

/// Maximum number of additional images to label.
const MAX_LABELS: usize = 4;

pub(crate) fn check(context: &SetContext) {
    let registries = Registries::of(context);
    if let Some(registries) = &registries {
        let mut by_registry = vec![Vec::new(); registries.all.len()];
        for pull in registries.pulls() {
            by_registry[pull.registry].push(pull);
        }
        for mut pulls in by_registry {
            // Prefer ordinary clients. `registry-bootstrap-deadlock` reports the registry's dependencies.
            pulls.sort_by_cached_key(|pull| closure::need(registries, pull).is_some());
            check_registry(context, registries, &pulls);
        }
    }
    if !context.params.is_set("assume-node-mirror") {
        loopback(context, registries.as_ref());
    }
}

/// One violation for all images of a registry.
fn check_registry<'t>(
    context: &SetContext<'_, 't>,
    registries: &Registries<'_, 't>,
    pulls: &[Pull<'t>],
) -> Option<()> {
    let (first, others) = pulls.split_first()?;
    let set = registries.graph.set;
    let registry = &registries.all[first.registry];
    let host = host_of(first);
    let more = match others.len() {
        0 => String::new(),
        1 => " (2 images)".to_owned(),
        more => format!(" ({} images)", more + 1),
    };
    let message = format!("image registry `{host}` runs in the same cluster{more}");
    let mut labels = labels::pull_labels(registries, first);
    let hops = labels.len();
    labels.extend(others.iter().take(MAX_LABELS).map(|pull| {
        let image = &pull.image;
        label_in(set, image.object, host_mark(pull), "also pulled from there")
    }));
    let is_minor = registry.is_mirror || registries.is_on_a_laptop;
    context
        .report((first.image.object, host_mark(first)), message)
        .container(first.image.container.as_deref())
        .labels(labels)
        .hops(hops)
        .confidence(confidence(
            registry.addresses[first.address].1.confidence,
            &host,
        ))
        .info_if(is_minor);
    Some(())
}

/// A placeholder might have different values in different files.
fn confidence(of_address: Confidence, host: &str) -> Confidence {
    if placeholder::is_placeholder(host) {
        Confidence::Likely
    } else {
        of_address
    }
}

/// The bytes of the image's host, without its port.
pub(super) fn host_mark<'t>(pull: &Pull<'t>) -> Anchor<'static, 't> {
    Anchor::image_host(pull.image.node, &pull.image.text)
}

/// The image's host, with its port.
pub(super) fn host_of(pull: &Pull) -> String {
    let text = &pull.image.text;
    text.split_once('/')
        .map_or(&**text, |(host, _)| host)
        .to_owned()
}

/// Hosts that refer to the node itself.
const LOOPBACK: &[&str] = &["localhost", "127.0.0.1", "[::1]"];

/// Reports each loopback port once, unless the set defines a registry or mirror for it.
fn loopback<'t>(context: &SetContext<'_, 't>, registries: Option<&Registries<'_, 't>>) {
    let mut by_port: FxHashMap<String, ViolationBuilder> = FxHashMap::default();
    let mut mirrors = None;
    let images = images_of_pods(context).into_iter();
    let looped = images.filter(|image| LOOPBACK.iter().any(|host| image.text.starts_with(host)));
    for image in looped.filter(|image| !image.is_never_pulled) {
        let Some(reference) = ImageReference::parse(&image.text) else {
            continue;
        };
        let (Some(host), Some(port)) = (reference.host, reference.port) else {
            continue;
        };
        let is_served =
            registries.is_some_and(|registries| registries.at(host, port.parse().ok()).is_some());
        if is_served || !LOOPBACK.contains(&host) {
            continue;
        }
        let mirrors = mirrors.get_or_insert_with(|| NodeConfig::of(context).mirrors);
        let authority = format!("{host}:{port}");
        if mirrors.iter().any(|mirror| mirror.host == authority) {
            continue;
        }
        let mark = Anchor::start_of(image.node, &image.text, host.len() + 1 + port.len());
        if let Some(&first) = by_port.get(port) {
            if first.read(|it| it.labels.len()) < MAX_LABELS {
                first.label((image.object, mark), "also pulled from there");
            }
            continue;
        }
        let message = format!("image host `{authority}` requires a registry on every node");
        let violation = context
            .report((image.object, mark), message)
            .case("loopback")
            .container(image.container.as_deref())
            .likely();
        by_port.insert(port.to_owned(), violation);
    }
}
