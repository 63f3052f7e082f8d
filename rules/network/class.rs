//! Reads the class of an Ingress.

use seaworthy_yaml::Node;

/// Returns the class from the field or the annotation.
pub(super) fn class<'t>(ingress: Node<'t>) -> Option<Node<'t>> {
    let annotations = ingress.at("/metadata/annotations");
    ingress
        .at("/spec/ingressClassName")
        .or_else(|| annotations?.get("kubernetes.io/ingress.class"))
}
