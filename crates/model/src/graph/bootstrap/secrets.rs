//! Dependencies on Secrets and certificates that are created in the cluster.

use seaworthy_yaml::Node;

use super::{Bootstrap, Need};
use crate::graph::{End, Referent, items};
use crate::{Object, Workload, select_all};

pub(super) fn find<'t>(bootstrap: &mut Bootstrap<'_, 't>) {
    let graph = bootstrap.graph;
    for (index, object) in graph.set.indexed() {
        match graph.workload(index) {
            Some(workload) if workload.is_long_running() => {
                add_workload_secrets(bootstrap, workload)
            }
            Some(_) => {}
            None if object.is_builtin() => {}
            None => add_secret_creator(bootstrap, index, object),
        }
    }
}

/// Records the Secrets that a pod needs to start.
fn add_workload_secrets<'s, 't>(bootstrap: &mut Bootstrap<'s, 't>, workload: Workload<'s, 't>) {
    let namespace = workload.object.namespace.as_deref();
    for reference in &workload.pod.references {
        if reference.to == Referent::Secret && !reference.optional {
            let name = End {
                object: workload.index,
                node: reference.name,
            };
            needs_secret(bootstrap, name, namespace);
        }
    }
    for volume in workload.pod.volumes() {
        let Some(class) = volume.at("/csi/volumeAttributes/secretProviderClass") else {
            continue;
        };
        let kind = ("secrets-store.csi.x-k8s.io", "SecretProviderClass");
        let from = End {
            object: workload.index,
            node: class,
        };
        needs_named(bootstrap, Need::Secret, from, kind, namespace);
    }
}

/// The suffixes of the Secrets that CloudNativePG creates for a `Cluster`:
/// <https://cloudnative-pg.io/documentation/current/applications/>.
const CLUSTER_SECRETS: &[&str] = &["-app", "-superuser", "-ca", "-server", "-replication"];

/// Records a dependency on the creator of a Secret, unless the set contains the Secret.
fn needs_secret<'t>(bootstrap: &mut Bootstrap<'_, 't>, from: End<'t>, namespace: Option<&str>) {
    let graph = bootstrap.graph;
    let name = from.node.text();
    if graph
        .named(("", "Secret"), namespace, &name)
        .next()
        .is_some()
    {
        return;
    }
    let makers = graph.makers_of("Secret", namespace, &name);
    let mut makers = makers.filter(|maker| *maker != from.object);
    if let Some(maker) = makers.next() {
        let need = match graph.set.objects[maker].group() {
            "cert-manager.io" => Need::Certificate,
            _ => Need::Secret,
        };
        bootstrap.needs(need, from, maker);
        return;
    }
    let stems = CLUSTER_SECRETS
        .iter()
        .filter_map(|suffix| name.strip_suffix(suffix));
    let kind = ("postgresql.cnpg.io", "Cluster");
    let found = stems.filter_map(|stem| graph.named(kind, namespace, stem).next());
    if let Some((cluster, _)) = found.into_iter().next() {
        bootstrap.needs(Need::Secret, from, cluster);
    }
}

/// Records a dependency on a referenced object, if the set contains it.
fn needs_named<'t>(
    bootstrap: &mut Bootstrap<'_, 't>,
    need: Need,
    from: End<'t>,
    kind: (&str, &str),
    namespace: Option<&str>,
) {
    let name = from.node.text();
    if let Some((to, _)) = bootstrap.graph.named(kind, namespace, &name).next() {
        bootstrap.needs(need, from, to);
    }
}

/// The fields with a server address: group, kinds, pointers.
type ServerFields = (
    &'static str,
    &'static [&'static str],
    &'static [&'static str],
);

const SERVERS: &[ServerFields] = &[
    (
        "cert-manager.io",
        &["Issuer", "ClusterIssuer"],
        &[
            "/spec/vault/server",
            "/spec/acme/server",
            "/spec/venafi/tpp/url",
        ],
    ),
    (VAULT, &["VaultConnection"], &["/spec/address"]),
    (
        "secrets-store.csi.x-k8s.io",
        &["SecretProviderClass"],
        &["/spec/parameters/vaultAddress"],
    ),
];

/// The operator of HashiCorp's Vault.
const VAULT: &str = "secrets.hashicorp.com";

/// Records the dependencies of an object that creates Secrets or configures their source. See
/// <https://external-secrets.io/latest/api/spec/>, <https://cert-manager.io/docs/reference/api-docs/>,
/// <https://developer.hashicorp.com/vault/docs/platform/k8s/vso/api-reference>, <https://secrets-store-csi-driver.sigs.k8s.io/>.
fn add_secret_creator<'t>(bootstrap: &mut Bootstrap<'_, 't>, index: usize, object: &Object<'t>) {
    let (group, kind) = (object.group(), &*object.kind);
    let namespace = object.namespace.as_deref();
    let end = |node| End {
        object: index,
        node,
    };
    let is_meant = |(of, kinds, _): &&ServerFields| *of == group && kinds.contains(&kind);
    let pointers = SERVERS.iter().filter(is_meant).flat_map(|(.., at)| *at);
    for server in pointers.filter_map(|pointer| object.root.at(pointer)) {
        bootstrap.needs_server(Need::Server, end(server), namespace);
    }
    let mut needs = |need, name: Option<Node<'t>>, kind: (&str, &str)| {
        if let Some(name) = name {
            needs_named(bootstrap, need, end(name), kind, namespace);
        }
    };
    match (group, kind) {
        ("external-secrets.io", "ExternalSecret") => {
            for store in stores(object) {
                let kind = store.text_at("kind");
                let kind = kind.as_deref().unwrap_or("SecretStore");
                needs(
                    Need::Store,
                    store.get("name"),
                    ("external-secrets.io", kind),
                );
            }
        }
        ("external-secrets.io", "SecretStore" | "ClusterSecretStore") => {
            add_secret_store(bootstrap, index, object);
        }
        ("cert-manager.io", "Certificate") => {
            let kind = object.root.text_at("/spec/issuerRef/kind");
            let kind = ("cert-manager.io", kind.as_deref().unwrap_or("Issuer"));
            needs(
                Need::Certificate,
                object.root.at("/spec/issuerRef/name"),
                kind,
            );
        }
        ("cert-manager.io", "Issuer" | "ClusterIssuer") => {
            if let Some(name) = object.root.at("/spec/ca/secretName") {
                needs_secret(bootstrap, end(name), namespace);
            }
        }
        (VAULT, "VaultStaticSecret" | "VaultDynamicSecret" | "VaultPKISecret") => {
            let name = object.root.at("/spec/vaultAuthRef");
            needs(Need::Store, name, (VAULT, "VaultAuth"));
        }
        (VAULT, "VaultAuth") => {
            let name = object.root.at("/spec/vaultConnectionRef");
            needs(Need::Store, name, (VAULT, "VaultConnection"));
        }
        _ => {}
    }
}

/// The references to stores of an ExternalSecret: its own, and those of single entries.
fn stores<'t>(object: &Object<'t>) -> impl Iterator<Item = Node<'t>> {
    let own = object.root.at("/spec/secretStoreRef").into_iter();
    let spec = object.root.get("spec").into_iter();
    let entries = spec.flat_map(|spec| items(spec, "dataFrom").chain(items(spec, "data")));
    own.chain(entries.filter_map(|entry| entry.at("/sourceRef/storeRef")))
}

/// The server fields of secret store providers.
const PROVIDERS: &[&str] = &[
    "server",
    "url",
    "connectHost",
    "hostAPI",
    "apiUrl",
    "apiURL",
];

fn add_secret_store<'t>(bootstrap: &mut Bootstrap<'_, 't>, index: usize, object: &Object<'t>) {
    let namespace = object.namespace.as_deref();
    let end = |node| End {
        object: index,
        node,
    };
    for one in object.root.entries_at("/spec/provider") {
        let servers = PROVIDERS.iter().filter_map(|key| one.get(key));
        for server in servers.filter(|server| server.as_str().is_some()) {
            bootstrap.needs_server(Need::Server, end(server), namespace);
        }
        let references = select_all(one, "/auth/*").into_iter();
        for reference in references.chain(select_all(one, "/auth/*/*")) {
            let of = reference.text_at("namespace");
            let of = of.as_deref().or(namespace);
            if let Some(name) = reference.get("name").filter(|_| of.is_some()) {
                needs_secret(bootstrap, end(name), of);
            }
        }
    }
}
