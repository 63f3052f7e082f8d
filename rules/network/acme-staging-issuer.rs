//! Hosts that use ACME staging certificates.

use rustc_hash::FxHashMap;
use seaworthy_engine::{Anchor, SetContext, label_in};
use seaworthy_model::{ClusterRole, Object};
use seaworthy_yaml::Node;

use super::certificates::served;

/// The directories of ACME servers whose certificates no browser trusts: Let's Encrypt, Google Trust Services, Buypass.
const STAGING: &[&str] = &[
    "acme-staging",
    "dv.acme-v02.test-api.pki.goog",
    "api.test4.buypass.no",
];

/// Words that identify a test object.
const MARKERS: &[&str] = &[
    "dev",
    "development",
    "e2e",
    "lab",
    "qa",
    "sandbox",
    "stage",
    "staging",
    "stg",
    "test",
    "testing",
    "uat",
];

const GROUP: &str = "cert-manager.io";

pub(crate) fn check(context: &SetContext) {
    let is_staging = |object: &Object| {
        let server = object.root.text_at("/spec/acme/server");
        let server = server
            .filter(|_| object.group() == GROUP)
            .unwrap_or_default();
        STAGING.iter().any(|part| server.contains(part))
    };
    let is_for_tests = !matches!(context.cluster.role, None | Some(ClusterRole::Production));
    if is_for_tests || context.is_unbuilt || !context.objects.iter().any(is_staging) {
        return;
    }
    let mut issuers = FxHashMap::default();
    for (index, object) in context.indexed() {
        if is_staging(object) {
            let namespace = object
                .namespace
                .as_deref()
                .filter(|_| object.kind == "Issuer");
            issuers.insert((&*object.kind, namespace, &*object.name), index);
        }
    }
    let issuer = |object: &Object, kind: &str, name: &str| {
        let namespace = object.namespace.as_deref().filter(|_| kind == "Issuer");
        issuers.get(&(kind, namespace, name)).copied()
    };
    let served = served(context);
    for (index, object) in context.indexed() {
        let Some((node, kind)) = issuer_reference(object).filter(|_| !is_marked(object)) else {
            continue;
        };
        let Some(issuer) = issuer(object, &kind, &node.text()) else {
            continue;
        };
        let mut labels = vec![label_in(
            context,
            issuer,
            Anchor::Value(
                context.objects[issuer]
                    .root
                    .at("/spec/acme/server")
                    .unwrap_or(node),
            ),
            "staging server set here",
        )];
        if object.kind == "Certificate" {
            let secret = object.root.text_or_empty("/spec/secretName");
            let users = served
                .get(&(object.namespace.clone(), secret))
                .into_iter()
                .flatten();
            let Some(user) = users
                .into_iter()
                .find(|user| !is_marked(&context.objects[user.object]))
            else {
                continue;
            };
            labels.push(label_in(
                context,
                user.object,
                user.secret,
                "certificate served here",
            ));
        }
        let text = node.text();
        let message = format!("{object} uses the untrusted staging issuer `{text}`");
        context
            .report((index, node), message)
            .likely()
            .labels(labels);
    }
}

/// Returns the name and kind of the issuer that an object uses.
fn issuer_reference<'t>(object: &Object<'t>) -> Option<(Node<'t>, String)> {
    let root = object.root;
    match (object.group(), &*object.kind) {
        ("networking.k8s.io", "Ingress") | ("gateway.networking.k8s.io", "Gateway") => {
            let annotations = root.at("/metadata/annotations")?;
            let named = |key, kind: &str| Some((annotations.get(key)?, kind.to_owned()));
            named("cert-manager.io/cluster-issuer", "ClusterIssuer")
                .or_else(|| named("cert-manager.io/issuer", "Issuer"))
        }
        (GROUP, "Certificate") => {
            let issuer = root.at("/spec/issuerRef")?;
            let kind = issuer
                .get("kind")
                .map_or_else(|| "Issuer".into(), Node::text);
            Some((issuer.get("name")?, kind.into_owned()))
        }
        _ => None,
    }
}

/// Whether the name, namespace or hostname identifies a test object.
fn is_marked(object: &Object) -> bool {
    let is_word = |text: &str| {
        let mut words = text.split(|c: char| !c.is_ascii_alphanumeric());
        words.any(|word| MARKERS.contains(&&*word.to_ascii_lowercase()))
    };
    let hosts = object.root.items_at("/spec/rules");
    let hosts = hosts.filter_map(|rule| rule.get("host"));
    let names = object.root.items_at("/spec/dnsNames");
    let mut hosts = hosts.chain(names).map(Node::text);
    let namespace = object.namespace.as_deref().unwrap_or_default();
    is_word(&object.name) || is_word(namespace) || hosts.any(|host| is_word(&host))
}
