//! Dependencies on the sources of Flux and Argo CD.

use seaworthy_yaml::Node;

use super::{Bootstrap, Need};
use crate::graph::{End, items};
use crate::{Object, select_all};

/// The API groups of Flux: <https://fluxcd.io/flux/components/>.
const KUSTOMIZE: &str = "kustomize.toolkit.fluxcd.io";
const HELM: &str = "helm.toolkit.fluxcd.io";
const SOURCE: &str = "source.toolkit.fluxcd.io";

pub(super) fn find(bootstrap: &mut Bootstrap<'_, '_>) {
    for (index, object) in bootstrap.graph.set.indexed() {
        match (object.group(), &*object.kind) {
            (HELM, "HelmRelease") => {
                reads(
                    bootstrap,
                    index,
                    object,
                    &["/spec/chart/spec/sourceRef", "/spec/chartRef"],
                );
                waits(bootstrap, index, object);
            }
            (KUSTOMIZE, "Kustomization") => {
                reads(bootstrap, index, object, &["/spec/sourceRef"]);
                waits(bootstrap, index, object);
            }
            (SOURCE, _) => {
                let urls = object.root.each_of(["/spec/url", "/spec/endpoint"]);
                for node in urls {
                    let from = End {
                        object: index,
                        node,
                    };
                    bootstrap.needs_server(Need::Source, from, object.namespace.as_deref());
                }
            }
            ("argoproj.io", "Application") => {
                let one = object.root.at("/spec/source/repoURL").into_iter();
                for node in one.chain(select_all(object.root, "/spec/sources/*/repoURL")) {
                    let from = End {
                        object: index,
                        node,
                    };
                    bootstrap.needs_server(Need::Source, from, None);
                }
            }
            _ => {}
        }
    }
}

/// Records the source that a Flux object refers to.
fn reads<'t>(
    bootstrap: &mut Bootstrap<'_, 't>,
    index: usize,
    object: &Object<'t>,
    pointers: &[&str],
) {
    let Some(named) = pointers.iter().find_map(|pointer| object.root.at(pointer)) else {
        return;
    };
    let text = |key| named.get(key).map(Node::text);
    let (Some(node), Some(kind)) = (named.get("name"), text("kind")) else {
        return;
    };
    let namespace = text("namespace").or_else(|| object.namespace.clone());
    let name = node.text();
    let found = bootstrap
        .graph
        .named((SOURCE, &kind), namespace.as_deref(), &name)
        .next();
    if let Some((to, _)) = found {
        bootstrap.needs(
            Need::Reads,
            End {
                object: index,
                node,
            },
            to,
        );
    }
}

/// Records `dependsOn`.
fn waits<'t>(bootstrap: &mut Bootstrap<'_, 't>, index: usize, object: &Object<'t>) {
    let spec = object.root.get("spec").into_iter();
    for before in spec.flat_map(|spec| items(spec, "dependsOn")) {
        let Some(node) = before.get("name") else {
            continue;
        };
        let namespace = before.text_at("namespace");
        let namespace = namespace.or_else(|| object.namespace.clone());
        let name = node.text();
        let kind = (object.group(), &*object.kind);
        let found = bootstrap
            .graph
            .named(kind, namespace.as_deref(), &name)
            .next();
        if let Some((to, _)) = found {
            bootstrap.needs(
                Need::Order,
                End {
                    object: index,
                    node,
                },
                to,
            );
        }
    }
}
