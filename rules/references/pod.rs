//! Shared checks for a pod's references to objects and keys.

use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_model::Object;
use seaworthy_model::graph::{ObjectRef, Reference, Referent};
use seaworthy_yaml::Node;

use super::missing::{missing, missing_in_chart};
use super::{MAX_PER_NAME, MAX_TARGETS};

/// Checks a pod's required references to one kind.
pub(super) fn check(context: &ObjectContext, to: Referent) {
    let Some(workload) = context.as_workload() else {
        return;
    };
    let all = &workload.pod.references;
    let needed = all
        .iter()
        .filter(|reference| reference.to == to && !reference.optional);
    needed.for_each(|reference| evaluate(context, workload.index, reference));
}

fn evaluate<'t>(context: &ObjectContext<'_, 't>, index: usize, reference: &Reference<'t>) {
    let name = reference.name.text();
    let wanted = ObjectRef::new(
        ("", reference.to.kind()),
        context.objects[index].namespace.as_deref(),
        &name,
    );
    let graph = context.graph();
    let named: Vec<_> = graph
        .named((wanted.group, wanted.kind), wanted.namespace, wanted.name)
        .take(MAX_PER_NAME)
        .collect();
    let Some((first, object)) = named.first() else {
        if !missing_in_chart(context, index, reference.name, wanted) {
            missing(context, index, reference.name, wanted);
        }
        return;
    };
    let Some(mark) = data(object).next() else {
        return;
    };
    for node in reference.keys().take(MAX_TARGETS) {
        let key = node.text();
        let is_lacking = named.iter().all(|(_, object)| lacks(object, &key));
        let is_known = !placeholder::is_placeholder(&key)
            && !graph.is_made(wanted)
            && !graph.is_set_by_job(&key);
        if is_lacking && is_known && !graph.is_patched_at(*first) {
            let message = format!("{} `{name}` has no key `{key}`", wanted.kind);
            context
                .report(node, message)
                .case("key")
                .label((*first, Anchor::Key(mark)), "keys defined here");
        }
    }
}

/// Whether the object's keys are all known and do not include this one.
///
/// Empty objects, ServiceAccount tokens and the keys in [`GENERATED`] and [`MAP`] are filled at run time.
fn lacks(object: &Object, key: &str) -> bool {
    let keys = || {
        data(object)
            .flat_map(Node::entries_and_nulls)
            .filter_map(Node::key_text)
    };
    let is_token = object
        .annotation("kubernetes.io/service-account.name")
        .is_some();
    let may_be = |other: &str| other == key || other == MAP || placeholder::is_placeholder(other);
    let is_generated = object.annotation(GENERATED).is_some_and(|list| {
        list.split(',')
            .take(MAX_TARGETS)
            .any(|listed| listed.trim() == key)
    });
    let is_searched = keys().next().is_some() && keys().nth(MAX_KEYS).is_none();
    is_searched && !is_token && !is_generated && !keys().any(|other| may_be(&other))
}

/// Upper limit for the keys that each reference is compared with.
const MAX_KEYS: usize = 1024;

/// The annotation that lists the keys that <https://github.com/mittwald/kubernetes-secret-generator> adds.
const GENERATED: &str = "secret-generator.v1.mittwald.de/autogenerate";

/// The key that lists the keys that Conjur's Secrets Provider adds
/// (<https://github.com/cyberark/secrets-provider-for-k8s>).
const MAP: &str = "conjur-map";

/// The mappings that hold an object's keys.
fn data<'t>(object: &Object<'t>) -> impl Iterator<Item = Node<'t>> + use<'t> {
    let root = object.root;
    let fields = ["data", "stringData", "binaryData"];
    fields.into_iter().filter_map(move |field| root.get(field))
}
