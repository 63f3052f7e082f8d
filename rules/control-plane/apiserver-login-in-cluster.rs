//! API servers whose identity provider runs in the same cluster.

use rustc_hash::FxHashMap;
use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, SetContext, Site, label_in};
use seaworthy_model::{Address, ObjectSet, Program, WorkloadRole, host_of};

pub(crate) fn check(context: &SetContext) {
    let issuers = issuers(context);
    if issuers.is_empty() {
        return;
    }
    let providers = addresses(context);
    for (url, spot) in issuers {
        let Some(host) = host_of(&url) else { continue };
        let message = format!("identity provider `{host}` runs in the cluster that it protects");
        if let Some((index, address)) = providers.get(&host) {
            let violation = context.report(spot, message);
            let hops = address.hops.iter();
            violation
                .labels(hops.take(1).map(|hop| {
                    label_in(context, hop.end.object, hop.end.node, "host served here")
                }));
            violation.label(context.name_of(*index), "identity provider defined here");
        } else if host.ends_with(".svc") {
            context.report(spot, message);
        }
    }
}

/// Returns the configured OIDC issuers with their locations.
fn issuers<'t>(set: &ObjectSet<'t>) -> Vec<(String, Site<'t>)> {
    let servers = set.components_of(Program::ApiServer);
    let flags = servers.filter_map(|server| {
        let setting = server.setting("oidc-issuer-url")?;
        Some((
            setting.value.to_string(),
            Site::in_component(server, Anchor::at_setting(setting)),
        ))
    });
    let files = set.of_kind("apiserver.config.k8s.io", "AuthenticationConfiguration");
    let files = files.flat_map(|(index, object)| {
        let jwt = object.root.items_at("jwt");
        jwt.filter_map(move |jwt| {
            let url = jwt.at("/issuer/url")?;
            let spot = Site::new(object.source, Some(index), url);
            Some((url.text().into_owned(), spot))
        })
    });
    flags
        .chain(files)
        .filter(|(url, _)| !placeholder::is_placeholder(url))
        .collect()
}

/// Returns the identity providers in the set, by host.
fn addresses<'t>(set: &ObjectSet<'t>) -> FxHashMap<String, (usize, Address<'t>)> {
    let graph = set.graph();
    let providers = graph.with_role(WorkloadRole::IdentityProvider);
    let workloads = providers.filter_map(|index| graph.workload(index));
    let mut found = FxHashMap::default();
    for workload in workloads {
        for address in graph.addresses(workload) {
            let host = address.host.clone().into_owned();
            found.entry(host).or_insert((workload.index, address));
        }
    }
    found
}
