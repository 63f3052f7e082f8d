//! Objects that route the same host and path to different backends.

use std::borrow::Cow;

use rustc_hash::FxHashMap;
use seaworthy_base::value::placeholder;
use seaworthy_engine::SetContext;
use seaworthy_model::Object;
use seaworthy_yaml::Node;

use super::class::class;
use crate::references::alternatives::unless_alternatives;

/// Annotations by which two Ingresses share a path on purpose.
const SHARING: &[&str] = &[
    "nginx.ingress.kubernetes.io/canary",
    "nginx.org/mergeable-ingress-type",
    "traefik.ingress.kubernetes.io/router.priority",
    "traefik.ingress.kubernetes.io/router.entrypoints",
    "traefik.ingress.kubernetes.io/rule-type",
];

/// Maximum number of paths per object, to bound the work on hostile input.
const MAX_PATHS: usize = 1024;

/// Class or Gateway, host, path and path type.
type RouteKey<'t> = (Cow<'t, str>, Cow<'t, str>, Cow<'t, str>, Cow<'t, str>);

/// One path of an object.
struct Path<'t> {
    key: RouteKey<'t>,
    node: Node<'t>,
    backend: String,
}

pub(crate) fn check(context: &SetContext) {
    let mut first: FxHashMap<RouteKey<'_>, (usize, Node<'_>, String)> = FxHashMap::default();
    for (index, object) in context.indexed() {
        let is_shared = SHARING.iter().any(|key| object.annotation(key).is_some());
        if is_shared || context.graph().is_patched_at(index) {
            continue;
        }
        for path in paths(object) {
            let Some((other, node, backend)) = first.get(&path.key) else {
                first.insert(path.key, (index, path.node, path.backend));
                continue;
            };
            if *other != index && *backend != path.backend {
                violation(context, (*other, *node), index, &path);
            }
        }
    }
}

fn violation(context: &SetContext, (other, place): (usize, Node), index: usize, path: &Path) {
    let (_, host, words, _) = &path.key;
    let object = &context.objects[other];
    let message = format!("`{host}{words}` is also routed to another Service by {object}");
    let violation = context
        .report((index, path.node), message)
        .label((other, place), "conflicting route");
    unless_alternatives(context, (other, index), violation);
}

fn paths<'t>(object: &Object<'t>) -> Vec<Path<'t>> {
    match (object.intended_group(), &*object.kind) {
        ("networking.k8s.io", "Ingress") => ingress_paths(object),
        ("gateway.networking.k8s.io", "HTTPRoute") => route_paths(object),
        _ => Vec::new(),
    }
}

fn is_known(key: &RouteKey) -> bool {
    ![&key.0, &key.1, &key.2]
        .iter()
        .any(|part| placeholder::is_placeholder(part))
}

fn ingress_paths<'t>(object: &Object<'t>) -> Vec<Path<'t>> {
    let class = class(object.root).map(Node::text).unwrap_or_default();
    let rules = object.root.items_at("/spec/rules");
    let paths = rules.flat_map(|rule| {
        let host = rule.text_or_empty("host");
        rule.items_at("/http/paths")
            .map(move |path| (host.clone(), path))
    });
    let found = paths.filter_map(|(host, path)| {
        let text = |key| path.get(key).map(Node::text).unwrap_or_default();
        let backend = path.get("backend")?;
        Some(Path {
            key: (class.clone(), host, text("path"), text("pathType")),
            node: path.get("path").unwrap_or(path),
            backend: named(object, backend.get("service").unwrap_or(backend)),
        })
    });
    found.filter(|path| is_known(&path.key)).collect()
}

/// Skips matches with conditions other than the path, because they can separate the requests.
fn route_paths<'t>(object: &Object<'t>) -> Vec<Path<'t>> {
    let mut found = Vec::new();
    let parents: Vec<String> = object
        .root
        .items_at("/spec/parentRefs")
        .map(|parent| named(object, parent))
        .collect();
    let hosts: Vec<_> = object
        .root
        .items_at("/spec/hostnames")
        .map(Node::text)
        .collect();
    for rule in object.root.items_at("/spec/rules") {
        let backends: Vec<_> = rule
            .items_at("/backendRefs")
            .map(|one| named(object, one))
            .collect();
        let matches = rule
            .items_at("/matches")
            .filter(|one| !one.has_any(&["headers", "queryParams", "method"]));
        for node in matches.filter_map(|one| one.get("path")) {
            let text = |key| node.get(key).map(Node::text);
            let path = text("value").unwrap_or("/".into());
            let kind = text("type").unwrap_or("PathPrefix".into());
            let all = parents
                .iter()
                .flat_map(|parent| hosts.iter().map(move |host| (parent, host)));
            for (parent, host) in all.take(MAX_PATHS.saturating_sub(found.len())) {
                found.push(Path {
                    key: (
                        parent.clone().into(),
                        host.clone(),
                        path.clone(),
                        kind.clone(),
                    ),
                    node: node.get("value").unwrap_or(node),
                    backend: backends.join(" "),
                });
            }
        }
    }
    found.retain(|path| is_known(&path.key) && !path.backend.is_empty());
    found
}

/// Returns the full name of a reference's target.
fn named(object: &Object, reference: Node) -> String {
    let text = |key| reference.get(key).map(Node::text).unwrap_or_default();
    let namespace = reference.text_at("namespace");
    let namespace = namespace
        .or_else(|| object.namespace.clone())
        .unwrap_or_default();
    let port = reference.get("port");
    let port = port.and_then(|port| {
        port.get("number")
            .or_else(|| port.get("name"))
            .or(Some(port))
    });
    let port = port.map(Node::text).unwrap_or_default();
    format!(
        "{namespace}/{}{}:{}{port}{}",
        text("name"),
        text("serviceName"),
        text("sectionName"),
        text("servicePort")
    )
}
