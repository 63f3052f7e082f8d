//! Definitions that a chart installs together with the first objects of their kind.

use rustc_hash::FxHashMap;

use crate::finding::Violation;
use crate::manifest::{Object, ObjectSet};
use crate::rule::{Anchor, Params, label_at_name, violation_in};
use crate::yaml::Node;

pub(super) fn check(set: &ObjectSet<'_>, _: Params<'_>, out: &mut Vec<Violation>) {
    let definitions = set.objects.iter().enumerate().filter(|(_, object)| {
        object.is("apiextensions.k8s.io", "CustomResourceDefinition") && is_template(object)
    });
    let kinds = definitions.filter_map(|(index, definition)| {
        let text = |pointer| definition.root.at(pointer).map(Node::text);
        let is_there_before = ["helm.sh/hook", "helm.sh/resource-policy"]
            .iter()
            .any(|key| definition.annotation(key).is_some());
        let kind = (text("/spec/group")?, text("/spec/names/kind")?);
        (!is_there_before).then_some((kind, index))
    });
    let mut kinds: FxHashMap<_, _> = kinds.collect();
    if kinds.is_empty() {
        return;
    }
    for (index, object) in set.objects.iter().enumerate() {
        let key = (object.group().to_owned().into(), object.kind.clone());
        if !is_template(object) || object.annotation("helm.sh/hook").is_some() {
            continue;
        }
        // One word for each kind: all its objects wait for the same.
        let Some(definition) = kinds.remove(&key) else {
            continue;
        };
        let message = format!(
            "the first install fails: Helm looks for the kind `{}` before it creates its definition",
            object.kind
        );
        let name = set.objects[definition].root.at("/metadata/name");
        let mark = Anchor::Value(name.unwrap_or(set.objects[definition].root));
        out.push(Violation {
            labels: vec![label_at_name(set, index, "an object of the kind")],
            ..violation_in(set, definition, mark, message)
        });
    }
}

/// Whether Helm rendered it; what stands in `crds/` is installed before.
fn is_template(object: &Object<'_>) -> bool {
    let template = object.template.unwrap_or_default();
    template.split('/').any(|part| part == "templates")
}
