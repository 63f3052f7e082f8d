//! Certificates and Secrets that a registry depends on.

use seaworthy_engine::{Anchor, label_in};
use seaworthy_model::graph::{Reference, Referent};
use seaworthy_model::{HopKind, Workload};

use super::{Registries, Registry, RegistryNeed, title};

/// A certificate of a route to the registry that cert-manager issues.
pub(super) fn certificate(registries: &Registries, registry: &Registry) -> Option<RegistryNeed> {
    let set = registries.graph.set;
    let mut routes = registry
        .addresses
        .iter()
        .filter_map(|(_, address)| address.hops.first());
    routes.find_map(|hop| {
        if hop.via != HopKind::Host {
            return None;
        }
        let annotations = set.objects[hop.end.object]
            .root
            .at("/metadata/annotations")?;
        let issuer = annotations.entries().find(|entry| {
            entry
                .key_text()
                .is_some_and(|key| key.starts_with("cert-manager.io/"))
        })?;
        let words = "registry certificate requested here";
        let label = label_in(set, hop.end.object, Anchor::Key(issuer), words);
        Some(RegistryNeed::likely("the certificate issuer", Some(label)))
    })
}

/// Kinds from which an operator creates a Secret with the same name.
const SECRET_MAKERS: &[(&str, &str)] = &[
    ("external-secrets.io", "ExternalSecret"),
    ("bitnami.com", "SealedSecret"),
    ("secrets.hashicorp.com", "VaultStaticSecret"),
    ("onepassword.com", "OnePasswordItem"),
];

/// Finds a required Secret that an operator creates.
pub(super) fn waits(registries: &Registries, registry: &Registry) -> Option<RegistryNeed> {
    let graph = registries.graph;
    let members = registry
        .members
        .iter()
        .filter_map(|&member| graph.workload(member));
    let mut named = members.flat_map(|member| {
        let needed = member.pod.references.iter().copied();
        let needed =
            needed.filter(|reference| reference.to == Referent::Secret && !reference.optional);
        needed
            .map(move |reference| (member, reference))
            .collect::<Vec<(Workload<'_, '_>, Reference<'_>)>>()
    });
    named.find_map(|(member, reference)| {
        let namespace = member.object.namespace.as_deref();
        let name = reference.name.text();
        let mut makers = SECRET_MAKERS
            .iter()
            .filter_map(|&kind| graph.named(kind, namespace, &name).next());
        let (_, maker) = makers.next()?;
        let words = format!("Secret created from {}", title(maker));
        let label = label_in(graph.set, member.index, reference.name, words);
        Some(RegistryNeed::likely("the secret operator", Some(label)))
    })
}
