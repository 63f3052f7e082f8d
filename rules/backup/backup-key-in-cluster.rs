//! Backup passwords that would be lost with the cluster.

use seaworthy_base::value::placeholder;
use seaworthy_engine::SetContext;
use seaworthy_model::graph::{Graph, may_share_namespace};
use seaworthy_model::{Object, ObjectSet, WorkloadRole, host_of, select_all};

/// Fields that refer to the Secret with a repository's password.
const REFERENCES: &[((&str, &str), &str)] = &[
    (
        ("volsync.backube", "ReplicationSource"),
        "/spec/restic/repository",
    ),
    (
        ("volsync.backube", "ReplicationSource"),
        "/spec/kopia/repository",
    ),
    (
        ("k8up.io", "Schedule"),
        "/spec/backend/repoPasswordSecretRef/name",
    ),
    (
        ("k8up.io", "Backup"),
        "/spec/backend/repoPasswordSecretRef/name",
    ),
    (
        ("stash.appscode.com", "Repository"),
        "/spec/backend/storageSecretName",
    ),
    (
        ("core.kubestash.com", "BackupConfiguration"),
        "/spec/sessions/*/repositories/*/encryptionSecret/name",
    ),
];

pub(crate) fn check(context: &SetContext) {
    let graph = context.graph();
    let mut seen = rustc_hash::FxHashSet::default();
    for (index, object) in context.indexed() {
        let own = REFERENCES
            .iter()
            .filter(|((group, kind), _)| object.is(group, kind));
        for node in own.flat_map(|(_, pointer)| select_all(object.root, pointer)) {
            let name = node.text();
            let namespace = object.namespace.as_deref();
            if placeholder::is_placeholder(&name)
                || !seen.insert((namespace, name.clone().into_owned()))
            {
                continue;
            }
            if let Some((maker, case, why)) = maker(graph, namespace, &name) {
                let message = format!("backup password `{name}` {why}");
                context
                    .report((index, node), message)
                    .case(case)
                    .likely()
                    .label(context.name_of(maker), "password created here");
            }
        }
    }
}

/// Returns the object that creates the Secret, the case, and the end of the message.
fn maker(
    graph: Graph,
    namespace: Option<&str>,
    name: &str,
) -> Option<(usize, &'static str, &'static str)> {
    let sealed = graph
        .named(("bitnami.com", "SealedSecret"), namespace, name)
        .next();
    if let Some((index, _)) = sealed.filter(|_| !has_sealing_key(graph.set)) {
        return Some((
            index,
            "sealed",
            "can be decrypted only with a key in the same cluster",
        ));
    }
    let external = |object: &Object| {
        let target = object.root.text_at("/spec/target/name");
        target.as_deref().unwrap_or(&object.name) == name
            && may_share_namespace(object.namespace.as_deref(), namespace)
    };
    let by_name = graph.named(("external-secrets.io", "ExternalSecret"), namespace, name);
    let (index, object) = by_name.into_iter().find(|(_, object)| external(object))?;
    if is_generated(object) {
        return Some((
            index,
            "generated",
            "is generated in the cluster and stored nowhere else",
        ));
    }
    is_kept_inside(graph, object).then_some((
        index,
        "vault",
        "is stored in a vault in the same cluster",
    ))
}

/// Whether the set contains a backup of the sealing key.
fn has_sealing_key(set: &ObjectSet) -> bool {
    set.objects.iter().any(|object| {
        let label = object
            .root
            .at("/metadata/labels/sealedsecrets.bitnami.com~1sealed-secrets-key");
        label.is_some() && object.is("", "Secret")
    })
}

/// Whether an external-secrets generator creates the value:
/// <https://external-secrets.io/latest/api/generator/password/>.
fn is_generated(object: &Object) -> bool {
    let sources = select_all(object.root, "/spec/dataFrom/*/sourceRef/generatorRef/kind");
    sources
        .iter()
        .any(|kind| matches!(&*kind.text(), "Password" | "UUID" | "ClusterGenerator"))
}

/// Whether the store is a vault that the cluster runs itself.
fn is_kept_inside(graph: Graph, object: &Object) -> bool {
    let Some(store) = object.root.text_at("/spec/secretStoreRef/name") else {
        return false;
    };
    let kind = object.root.text_at("/spec/secretStoreRef/kind");
    let kind = kind.as_deref().unwrap_or("SecretStore");
    let namespace = object
        .namespace
        .as_deref()
        .filter(|_| kind == "SecretStore");
    let Some((_, store)) = graph
        .named(("external-secrets.io", kind), namespace, &store)
        .next()
    else {
        return false;
    };
    let Some(server) = store.root.text_at("/spec/provider/vault/server") else {
        return false;
    };
    let Some(host) = host_of(&server) else {
        return false;
    };
    let mut vaults = graph
        .with_role(WorkloadRole::Vault)
        .filter_map(|vault| graph.workload(vault));
    host.ends_with(".svc")
        || vaults.any(|vault| {
            graph
                .addresses(vault)
                .iter()
                .any(|address| address.host == host)
        })
}
