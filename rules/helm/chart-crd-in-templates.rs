//! Charts that install a CRD together with its resources.

use rustc_hash::FxHashMap;
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::Object;

pub(crate) fn check(context: &SetContext) {
    let definitions = context.indexed().filter(|(_, object)| {
        object.is("apiextensions.k8s.io", "CustomResourceDefinition") && is_template(object)
    });
    let kinds = definitions.filter_map(|(index, definition)| {
        let text = |pointer| definition.root.text_at(pointer);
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
    for (index, object) in context.indexed() {
        let key = (object.group().to_owned().into(), object.kind.clone());
        if !is_template(object) || object.annotation("helm.sh/hook").is_some() {
            continue;
        }
        // Report each kind once.
        let Some(definition) = kinds.remove(&key) else {
            continue;
        };
        let message = format!(
            "the first install fails because the chart both defines and uses the kind `{}`",
            object.kind
        );
        let name = context.objects[definition].root.at("/metadata/name");
        let mark = Anchor::Value(name.unwrap_or(context.objects[definition].root));
        context
            .report((definition, mark), message)
            .label(context.name_of(index), "kind used here");
    }
}

/// Whether the object comes from a template. Helm installs `crds/` earlier.
fn is_template(object: &Object) -> bool {
    let template = object.template.unwrap_or_default();
    template.split('/').any(|part| part == "templates")
}
