//! `polaris.yaml`: <https://polaris.docs.fairwinds.com/customization/checks/> and
//! <https://polaris.docs.fairwinds.com/customization/exemptions/>.

use seaworthy_yaml::Node;

use super::peer::Peer;
use super::{Imported, ImportedFile, ImportedOverride, strings};

pub(super) fn read(file: &ImportedFile<'_>, root: Node<'_>, peer: &Peer<'_>, into: &mut Imported) {
    for check in root.entries_at("checks") {
        let id = check.key_text().unwrap_or_default();
        let level = match &*check.text() {
            "danger" | "error" => "error",
            "warning" => "warning",
            "ignore" => "off",
            other => {
                into.leave(file, check, &format!("unknown polaris severity `{other}`"));
                continue;
            }
        };
        for rule in peer.rules_of(&id) {
            into.level(rule, peer.note(rule, &id, &[]), level);
        }
        into.unknown(file, check, peer, &id);
    }
    for exemption in root.items_at("exemptions") {
        exempt(file, exemption, peer, into);
    }
    for check in root.entries_at("customChecks") {
        let name = check.key_text().unwrap_or_default();
        into.leave(
            file,
            check,
            &format!("custom check `{name}`: write a custom rule"),
        );
    }
    for entry in root.entries() {
        let key = entry.key_text().unwrap_or_default();
        if !["checks", "exemptions", "customChecks"].contains(&&*key) {
            into.leave(file, entry, &format!("`{key}`"));
        }
    }
}

/// Converts an exemption. Polaris matches controller and container names by prefix.
fn exempt(file: &ImportedFile<'_>, exemption: Node<'_>, peer: &Peer<'_>, into: &mut Imported) {
    let list = |key: &str| strings(exemption.get(key));
    let beginnings = |key: &str| {
        let names = list(key).into_iter();
        // Object names have no `/`, so drop everything before it.
        let name =
            |(name, _): (String, _)| format!("{}*", name.rsplit('/').next().unwrap_or(&name));
        names.map(name).collect::<Vec<_>>()
    };
    let namespaces = list("namespace").into_iter().map(|(name, _)| name);
    let places = [
        ("namespace", namespaces.collect()),
        ("name", beginnings("controllerNames")),
        ("container", beginnings("containerNames")),
    ];
    let places: Vec<_> = places
        .into_iter()
        .filter(|(_, names)| !names.is_empty())
        .collect();
    let mut accepted = Vec::new();
    for (id, node) in list("rules") {
        accepted.extend(peer.rule_ids(&id));
        into.unknown(file, node, peer, &id);
    }
    if exemption.get("rules").is_none_or(Node::is_empty) {
        accepted = vec!["all".to_owned()];
    }
    if places.is_empty() {
        into.leave(file, exemption, "the exemption has no conditions");
    } else if !accepted.is_empty() {
        into.overrides.push(ImportedOverride {
            places,
            accepted,
            reason: format!("exempt in {}", file.name),
            ..ImportedOverride::default()
        });
    }
}
