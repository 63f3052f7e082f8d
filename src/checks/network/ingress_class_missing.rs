//! Ingresses of no class, in a cluster that has no class for them.

use super::class::class;
use crate::manifest::{Object, ObjectSet};
use crate::rule::{Anchor, ObjectContext};

/// Controllers that take an Ingress without a class, unless they are told otherwise.
///
/// From <https://doc.traefik.io/traefik/reference/install-configuration/providers/kubernetes/kubernetes-ingress/> and
/// <https://haproxy-ingress.github.io/docs/configuration/command-line/>.
const TAKES_ALL: &[&str] = &[
    "traefik.io/ingress-controller",
    "haproxy-ingress.github.io/controller",
];

/// The arguments by which others are told to.
const TAKES_ALL_FLAGS: &[&str] = &["watch-ingress-without-class", "empty-ingress-class"];

/// How many classes and controllers are looked at: more stand only in a set that was made to be slow.
const MOST_COMPARED: usize = 64;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let spec = context
        .node
        .get("spec")
        .filter(|_| class(context.node).is_none())?;
    let graph = context.graph();
    let kind = ("networking.k8s.io", "IngressClass");
    let classes: Vec<_> = graph.of_kind(kind, None).take(MOST_COMPARED).collect();
    let (first, object) = classes.first()?;
    let takes = |(_, class): &(usize, &Object<'_>)| takes_all(class);
    // GKE has a controller of its own that takes them: <https://cloud.google.com/kubernetes-engine/docs/concepts/ingress#controller_summary>.
    let is_gke = context.cluster.managed.as_deref() == Some("gke");
    if is_gke || classes.iter().any(takes) || is_told(context) || graph.is_patched() {
        return None;
    }
    let message = "the Ingress has no class, and none is the default: no controller takes it";
    context
        .report(Anchor::missing(spec, "ingressClassName"), message)
        .likely()
        .label(context.name_of(*first), "this class is not the default one")
        .help(format!(
            "say which controller it is for:\nspec:\n  ingressClassName: {}",
            object.name
        ));
    Some(())
}

/// Whether what has no class is of this one.
fn takes_all(class: &Object<'_>) -> bool {
    let is_default = class
        .annotation("ingressclass.kubernetes.io/is-default-class")
        .is_some_and(|value| value == "true");
    let controller = class.root.text_at("/spec/controller");
    is_default || controller.is_some_and(|controller| TAKES_ALL.contains(&&*controller))
}

/// Whether a controller of the set is told to take those without a class.
fn is_told(set: &ObjectSet<'_>) -> bool {
    let controllers = set
        .graph()
        .playing(crate::manifest::WorkloadRole::IngressController);
    let mut objects = controllers
        .take(MOST_COMPARED)
        .map(|index| &set.objects[index]);
    objects.any(|object| {
        let text = object.root.raw();
        TAKES_ALL_FLAGS.iter().any(|flag| text.contains(flag))
    })
}
