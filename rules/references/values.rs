//! References in the values of a release, by the keys that Kubernetes and most charts use.

use seaworthy_base::value::placeholder;
use seaworthy_engine::ObjectContext;
use seaworthy_model::graph::ObjectRef;
use seaworthy_model::{ChartRelease, mappings_within};
use seaworthy_yaml::Node;

use super::MAX_TARGETS;
use super::missing::name_of;

/// The keys whose value, or whose `name`, is the name of an object of this kind.
const KEYS: &[(&str, &[&str])] = &[
    (
        "ConfigMap",
        &[
            "configMapKeyRef",
            "configMapRef",
            "existingConfigMap",
            "existingConfigmap",
        ],
    ),
    (
        "PersistentVolumeClaim",
        &["claimName", "existingClaim", "existingClaimName"],
    ),
    (
        "Secret",
        &[
            "envFromSecret",
            "existingSecret",
            "existingSecretName",
            "secretKeyRef",
            "secretName",
            "secretRef",
        ],
    ),
];

/// Reports only near misses, because the chart can create any object.
pub(super) fn check(context: &ObjectContext) -> Option<()> {
    let object = context.object;
    let values = ChartRelease::of(object)?.values?;
    let mut targets = object
        .root
        .each_of(["/spec/targetNamespace", "/spec/destination/namespace"]);
    let namespace = targets
        .next()
        .map(Node::text)
        .or_else(|| object.namespace.clone());
    let references = mappings_within(values)
        .flat_map(Node::entries)
        .filter_map(|field| {
            let key = field.key_text()?;
            let (kind, _) = KEYS.iter().find(|(_, keys)| keys.contains(&&*key))?;
            let is_own = field.get("namespace").is_none() && !field.is_true("optional");
            let node = field.get("name").unwrap_or(field);
            let name = node
                .as_str()
                .filter(|it| is_own && !placeholder::is_placeholder(it))?;
            Some((*kind, node, name))
        });
    for (kind, node, name) in references.take(MAX_TARGETS) {
        let wanted = ObjectRef::new(("", kind), namespace.as_deref(), &name);
        if let Some((index, other)) = context.graph().similar_name(wanted) {
            context
                .report(
                    node,
                    format!("{kind} `{name}` does not exist; did you mean `{other}`?"),
                )
                .case("values")
                .absent(name_of(wanted))
                .label(
                    context.name_of(index),
                    format!("{kind} `{other}` defined here"),
                )
                .help(format!("change the name to `{other}`"));
        }
    }
    Some(())
}
