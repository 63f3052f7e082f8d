//! Exceptions of kubescape: <https://github.com/kubescape/kubescape/blob/master/examples/exceptions/README.md>.

use seaworthy_yaml::Node;

use super::peer::Peer;
use super::{Imported, ImportedFile, ImportedOverride, pattern};

pub(super) fn read(file: &ImportedFile<'_>, root: Node<'_>, peer: &Peer<'_>, into: &mut Imported) {
    for exception in root.items() {
        let accepted = controls(file, exception, peer, into);
        if accepted.is_empty() {
            continue;
        }
        let name = exception.text_or_empty("name");
        for resource in exception.items_at("resources") {
            let Some(attributes) = resource.get("attributes") else {
                continue;
            };
            if let Some(place) = place(file, attributes, into) {
                into.overrides.push(ImportedOverride {
                    accepted: accepted.clone(),
                    reason: format!("exception `{name}` of kubescape"),
                    ..place
                });
            }
        }
    }
}

/// Returns the rules that match the controls of an exception.
fn controls(
    file: &ImportedFile<'_>,
    exception: Node<'_>,
    peer: &Peer<'_>,
    into: &mut Imported,
) -> Vec<String> {
    let mut accepted = Vec::new();
    for policy in exception.items_at("posturePolicies") {
        match policy.text_at("controlID") {
            Some(id) => {
                accepted.extend(peer.rule_ids(&id));
                into.unknown(file, policy, peer, &id);
            }
            None => into.leave(
                file,
                policy,
                "policy without `controlID`: add the rules to `overrides` yourself",
            ),
        }
    }
    accepted
}

/// Converts the conditions of an exception, if possible.
fn place(
    file: &ImportedFile<'_>,
    attributes: Node<'_>,
    into: &mut Imported,
) -> Option<ImportedOverride> {
    let mut exception = ImportedOverride::default();
    for attribute in attributes.entries() {
        let (key, value) = (attribute.key_text()?, attribute.text());
        let own = ["name", "kind", "namespace"]
            .into_iter()
            .find(|own| *own == key);
        match (own, pattern::name_of(&value)) {
            (Some(_), Some(any)) if any == "*" => {}
            (Some(own), Some(name)) => exception.places.push((own, vec![name])),
            (Some(_), None) => {
                into.leave(
                    file,
                    attribute,
                    &format!("cannot convert `{value}` to a name with `*`"),
                );
                return None;
            }
            (None, _) if key == "cluster" => {
                into.leave(
                    file,
                    attribute,
                    "`cluster`: use `paths` in `overrides` instead",
                );
                return None;
            }
            (None, _) => exception
                .labels
                .push((key.into_owned(), value.into_owned())),
        }
    }
    if exception.places.is_empty() && exception.labels.is_empty() {
        exception.places.push(("kind", vec!["*".to_owned()]));
    }
    Some(exception)
}
