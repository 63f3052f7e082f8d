//! `.kube-linter.yaml`: <https://docs.kubelinter.io/#/configuring-kubelinter>.

use seaworthy_yaml::Node;

use super::peer::Peer;
use super::{Imported, ImportedFile, strings};

pub(super) fn read(file: &ImportedFile<'_>, root: Node<'_>, peer: &Peer<'_>, into: &mut Imported) {
    let checks = root.get("checks");
    let list = |key| strings(checks.and_then(|checks| checks.get(key)));
    let is_set = |key| checks.and_then(|checks| checks.get(key)?.as_bool()) == Some(true);
    let (all, only) = (is_set("addAllBuiltIn"), is_set("doNotAutoAddDefaults"));
    let include = list("include");
    if !only || all {
        into.gate("kube-linter", "kube-linter fails on every finding");
    }
    let exclude = list("exclude");
    let is_excluded = |id: &str| {
        let mut excluded = exclude.iter().flat_map(|(id, _)| peer.rule_ids(id));
        excluded.any(|own| own == id)
    };
    if all {
        for rule in peer.all().filter(|rule| !is_excluded(&rule.id)) {
            into.fail(&rule.id, "addAllBuiltIn");
        }
    }
    for (id, node) in &include {
        for rule in peer.rules_of(id) {
            into.fail(&rule.id, id);
        }
        into.unknown(file, *node, peer, id);
    }
    let ids: Vec<String> = exclude.iter().map(|(id, _)| id.clone()).collect();
    for (id, node) in &exclude {
        for rule in peer.rules_of(id) {
            into.ignore(&rule.id, &peer.note(rule, id, &ids));
        }
        into.unknown(file, *node, peer, id);
    }
    for (path, node) in list("ignorePaths") {
        let below = path.strip_prefix("./").unwrap_or(&path);
        if path.starts_with(['~', '/', '!']) || below.starts_with("..") {
            into.leave(file, node, &format!("`{path}` is outside the project"));
        } else {
            into.exclude(below, "ignorePaths");
        }
    }
    for check in root.items_at("customChecks") {
        let name = check.text_or_empty("name");
        let template = check.text_or_empty("template");
        let words = format!("custom check `{name}` (template `{template}`): write a custom rule");
        into.leave(file, check, &words);
    }
    for key in root.entries() {
        let name = key.key_text().unwrap_or_default();
        if !["checks", "customChecks"].contains(&&*name) {
            into.leave(file, key, &format!("`{name}`"));
        }
    }
}
