//! Ingresses without a class in a cluster without a default.

use seaworthy_base::budget::MAX_COMPARED_EACH;
use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_model::{Object, ObjectSet};

use super::class::class;

/// Controllers that serve classless Ingresses by default.
///
/// From <https://doc.traefik.io/traefik/reference/install-configuration/providers/kubernetes/kubernetes-ingress/> and
/// <https://haproxy-ingress.github.io/docs/configuration/command-line/>.
const TAKES_ALL: &[&str] = &[
    "traefik.io/ingress-controller",
    "haproxy-ingress.github.io/controller",
];

/// Flags that enable this in other controllers.
const TAKES_ALL_FLAGS: &[&str] = &["watch-ingress-without-class", "empty-ingress-class"];

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let spec = context
        .node
        .get("spec")
        .filter(|_| class(context.node).is_none())?;
    let graph = context.graph();
    let kind = ("networking.k8s.io", "IngressClass");
    let classes: Vec<_> = graph.of_kind(kind, None).take(MAX_COMPARED_EACH).collect();
    let (first, object) = classes.first()?;
    let takes = |(_, class): &(usize, &Object)| takes_all(class);
    // GKE's built-in controller serves them:
    // <https://cloud.google.com/kubernetes-engine/docs/concepts/ingress#controller_summary>.
    let is_gke = context.cluster.managed.as_deref() == Some("gke");
    if is_gke
        || classes.iter().any(takes)
        || has_classless_controller(context)
        || graph.is_patched()
    {
        return None;
    }
    let message = format!(
        "{} has no class, and there is no default class",
        context.object
    );
    let name = &object.name;
    context
        .report(Anchor::missing(spec, "ingressClassName"), message)
        .likely()
        .label(context.name_of(*first), "not the default class")
        .help(format!("set the class:\nspec:\n  ingressClassName: {name}"));
    Some(())
}

/// Whether this class serves classless Ingresses.
fn takes_all(class: &Object) -> bool {
    let is_default = class
        .annotation("ingressclass.kubernetes.io/is-default-class")
        .is_some_and(|value| value == "true");
    let controller = class.root.text_at("/spec/controller");
    is_default || controller.is_some_and(|controller| TAKES_ALL.contains(&&*controller))
}

/// Whether a controller in the set is configured to serve classless Ingresses.
fn has_classless_controller(set: &ObjectSet) -> bool {
    let controllers = set
        .graph()
        .with_role(seaworthy_model::WorkloadRole::IngressController);
    let mut objects = controllers
        .take(MAX_COMPARED_EACH)
        .map(|index| &set.objects[index]);
    objects.any(|object| {
        let text = object.root.raw();
        TAKES_ALL_FLAGS.iter().any(|flag| text.contains(flag))
    })
}
