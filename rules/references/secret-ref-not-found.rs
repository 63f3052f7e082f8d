//! Missing Secrets and Secret keys in pods, ServiceAccounts, Ingresses and Gateways.

use std::borrow::Cow;

use seaworthy_base::finding::Severity;
use seaworthy_engine::{ObjectContext, ViolationBuilder};
use seaworthy_model::Object;
use seaworthy_model::graph::{MissingReason, ObjectRef, Referent};
use seaworthy_yaml::Node;

use super::missing::missing;
use super::{MAX_TARGETS, pod};

pub(crate) fn check(context: &ObjectContext) {
    pod::check(context, Referent::Secret);
    let pod = context.as_workload().map(|workload| workload.pod.spec);
    for (case, node, namespace) in named(context.object, pod).into_iter().take(MAX_TARGETS) {
        let wanted = ObjectRef {
            group: "",
            kind: "Secret",
            namespace: namespace.as_deref(),
            name: &node.text(),
        };
        // A similar name counts as a typo only if that Secret fits the purpose.
        if let Some(MissingReason::Misspelled(near)) = context.graph().absence(wanted)
            && !is_fit(case, &context.objects[near])
        {
            continue;
        }
        if let Some(found) = missing(context, context.index, node, wanted) {
            milder(case, found);
        }
    }
}

/// Whether a Secret fits the purpose of the case.
fn is_fit(case: &str, secret: &Object) -> bool {
    let kind = secret.root.text_or_empty("type");
    let holds = |key: &str| {
        let mut fields = ["data", "stringData"].iter();
        fields.any(|field| {
            secret
                .root
                .get(field)
                .is_some_and(|field| field.get(key).is_some())
        })
    };
    match case {
        "tls" => kind == "kubernetes.io/tls" || holds("tls.crt"),
        _ => kind.starts_with("kubernetes.io/docker") || holds(".dockerconfigjson"),
    }
}

/// These references have a fallback: an anonymous pull, or the controller's default certificate.
fn milder(case: &str, found: ViolationBuilder) {
    if found.is_case("near-miss") {
        return;
    }
    found.case(case).severity(Severity::Info);
}

/// The rule's case, the node with the Secret's name, and its namespace.
type SecretUse<'t> = (&'static str, Node<'t>, Option<Cow<'t, str>>);

/// Returns the references outside the pod's volumes and variables.
fn named<'t>(object: &Object<'t>, pod: Option<Node<'t>>) -> Vec<SecretUse<'t>> {
    let root = object.root;
    let own = || object.namespace.clone();
    let pulling = |of: Option<Node<'t>>| {
        let secrets = of.and_then(|of| of.get("imagePullSecrets")).into_iter();
        let names = secrets
            .flat_map(Node::items)
            .filter_map(|one| one.get("name"));
        names.map(|name| ("image-pull", name, own())).collect()
    };
    match (object.group(), &*object.kind) {
        ("", "ServiceAccount") => pulling(Some(root)),
        ("networking.k8s.io" | "extensions", "Ingress") => {
            // This older annotation also makes cert-manager create the Secret.
            if object.annotation("kubernetes.io/tls-acme").is_some() {
                return Vec::new();
            }
            let entries = root.items_at("/spec/tls");
            let names = entries.filter_map(|entry| entry.get("secretName"));
            names.map(|name| ("tls", name, own())).collect()
        }
        ("gateway.networking.k8s.io", "Gateway") => {
            let listeners = root.items_at("/spec/listeners");
            let references = listeners.filter_map(|listener| listener.at("/tls/certificateRefs"));
            let secrets = references.flat_map(Node::items).filter(|reference| {
                reference
                    .get("kind")
                    .is_none_or(|kind| kind.text() == "Secret")
            });
            let names = secrets.filter_map(|secret| {
                let namespace = secret.text_at("namespace");
                Some(("tls", secret.get("name")?, namespace.or_else(own)))
            });
            // cert-manager creates the Secrets of an annotated Gateway.
            let is_issued = ["cert-manager.io/cluster-issuer", "cert-manager.io/issuer"]
                .iter()
                .any(|key| object.annotation(key).is_some());
            names.filter(|_| !is_issued).collect()
        }
        _ => pulling(pod),
    }
}
