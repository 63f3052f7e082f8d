//! In-cluster mirrors without a fallback.

use seaworthy_engine::{SetContext, ViolationBuilder};
use seaworthy_model::images;

use super::node_config::{Mirror, NodeConfig, authority};
use super::registries::Registries;
use super::{labels, prefix};

pub(crate) fn check(context: &SetContext) {
    let config = NodeConfig::of(context);
    if config.has_preloaded_images
        || config
            .mirrors
            .iter()
            .all(|mirror| mirror.no_fallback.is_none())
    {
        return;
    }
    let registries = Registries::of(context);
    let mut seen = Vec::new();
    for mirror in &config.mirrors {
        let violation = match &registries {
            Some(registries) if !mirror.endpoints.is_empty() => {
                check_endpoints(context, registries, mirror)
            }
            _ => check_embedded(context, &config, mirror),
        };
        // One setting can affect many mirrors.
        if let Some(violation) = violation {
            let location = violation.read(|it| it.location);
            if seen.contains(&location) {
                violation.cancel();
            } else {
                seen.push(location);
            }
        }
    }
}

/// Reports a mirror whose endpoints are all in the cluster.
fn check_endpoints<'c, 't>(
    context: &'c SetContext<'_, 't>,
    registries: &Registries<'_, 't>,
    mirror: &Mirror<'t>,
) -> Option<ViolationBuilder<'c>> {
    let switch = mirror.no_fallback?;
    let at = |url: &str| {
        let (host, port) = authority(url)?;
        registries.at(host, port)
    };
    let places: Option<Vec<_>> = mirror.endpoints.iter().map(|(url, _)| at(url)).collect();
    let (registry, address) = *places?.first()?;
    let (url, endpoint) = mirror.endpoints.first()?;
    let set = registries.graph.set;
    let own = images(set).into_iter().find(|image| {
        let name = prefix::name_in_full(&image.text);
        registries.all[registry].members.contains(&image.object)
            && name
                .is_some_and(|name| mirror.host == "*" || prefix::begins_with(&name, &mirror.host))
    });
    let even = if own.is_some() {
        ", even for its own image"
    } else {
        ""
    };
    let of = if mirror.host.is_empty() {
        format!(" `{url}`")
    } else {
        format!(" for `{}`", mirror.host)
    };
    let message = format!("the in-cluster mirror{of} has no fallback{even}");
    let mut labels = vec![endpoint.label(format!("only endpoint: `{url}`"))];
    labels.extend(labels::to(registries, registry, address));
    let hops = labels.len();
    Some(
        context
            .report(switch, message)
            .labels(labels)
            .hops(hops)
            .likely(),
    )
}

/// Reports a mirror that uses only the embedded registry.
fn check_embedded<'c>(
    context: &'c SetContext,
    config: &NodeConfig,
    mirror: &Mirror,
) -> Option<ViolationBuilder<'c>> {
    let embedded = config.embedded.filter(|_| mirror.endpoints.is_empty())?;
    let host = &mirror.host;
    let message = format!("images from `{host}` can be pulled only from other nodes");
    Some(
        context
            .report(mirror.no_fallback?, message)
            .labels([embedded.label("embedded registry enabled here")])
            .likely(),
    )
}
