//! Ceph dashboards without TLS.

use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::Object;
use seaworthy_model::graph::may_share_namespace;
use seaworthy_yaml::Node;

use super::rook::{RookResource, clusters};

pub(crate) fn check(context: &SetContext) {
    for (index, cluster) in clusters(context) {
        plain(context, index, &cluster);
    }
}

fn plain(context: &SetContext, index: usize, cluster: &RookResource) -> Option<()> {
    let dashboard = cluster.spec.get("dashboard")?;
    let ssl = dashboard.get("ssl");
    // The chart enables TLS by default.
    let is_plain = match ssl {
        Some(ssl) => ssl.as_bool() == Some(false),
        None => !cluster.has_defaults,
    };
    if !dashboard.is_true("/enabled") || !is_plain {
        return None;
    }
    let mark = Anchor::field(dashboard, "ssl");
    let namespace = context.objects[index].namespace.as_deref();
    let mut objects = context.indexed();
    let way = objects.find_map(|(other, object)| {
        let is_near = may_share_namespace(object.namespace.as_deref(), namespace);
        Some((other, entry_point(object).filter(|_| is_near)?))
    });
    let (case, message) = match way {
        Some(_) => (
            "exposed",
            format!(
                "{} exposes its dashboard without TLS",
                context.objects[index]
            ),
        ),
        None => (
            "inside",
            format!(
                "{} serves its dashboard inside the cluster without TLS",
                context.objects[index]
            ),
        ),
    };
    context
        .report((index, mark), message)
        .case(case)
        .likely()
        .label_each(way, "exposed here");
    Some(())
}

/// Returns the node at which an object exposes the dashboard without TLS.
fn entry_point<'t>(object: &Object<'t>) -> Option<Node<'t>> {
    let spec = object.root.get("spec")?;
    if object.is("", "Service") {
        let kind = spec.get("type")?;
        let is_outside = matches!(&*kind.text(), "NodePort" | "LoadBalancer");
        let app = spec.at("/selector/app")?.text();
        let mut ports = spec.get("ports")?.items();
        let is_plain = ports.any(|port| {
            let fields = ["port", "targetPort"].iter();
            fields
                .filter_map(|field| port.get(field))
                .any(|it| it.as_i64() == Some(7000) || it.text() == "dashboard")
        });
        return (is_outside && app == "rook-ceph-mgr" && is_plain).then_some(kind);
    }
    if !object.is("networking.k8s.io", "Ingress") || spec.get("tls").is_some() {
        return None;
    }
    let rules = spec.get("rules")?.items();
    let paths = rules.filter_map(|rule| rule.at("/http/paths"));
    let names = paths.flat_map(Node::items);
    let mut names = names.filter_map(|path| path.at("/backend/service/name"));
    names.find(|name| name.text().starts_with("rook-ceph-mgr-dashboard"))
}
