//! `.trivyignore` and `.trivyignore.yaml`: <https://trivy.dev/latest/docs/configuration/filtering/#by-finding-ids>.

use seaworthy_base::value::Date;
use seaworthy_rules::canonical_peer_id;
use seaworthy_yaml::Node;

use super::peer::Peer;
use super::{Imported, ImportedFile, ImportedOverride, strings};

/// An ignore file does not say how Trivy was called, so the import assumes the strictest gate.
const GATE: &str = "as with `trivy config --exit-code 1`; remove this line for a milder gate";

/// Reads one ID per line, with an optional `exp:2030-12-31`. A comment above is the reason.
pub(super) fn lines(file: &ImportedFile<'_>, peer: &Peer<'_>, into: &mut Imported) {
    into.gate("trivy", GATE);
    let mut why = String::new();
    for (number, line) in file.text.lines().enumerate() {
        let (words, comment) = line.split_once('#').unwrap_or((line, ""));
        let mut words = words.split_whitespace();
        let Some(id) = words.next() else {
            // A comment applies until the next empty line.
            why = comment.trim().to_owned();
            continue;
        };
        let until = words.find_map(|word| word.strip_prefix("exp:"));
        let own = comment.trim();
        let reason = if own.is_empty() { &why } else { own };
        let at = format!("{}:{}", file.name, number + 1);
        let accepted = peer.rule_ids(&canonical_peer_id(id));
        if accepted.is_empty() {
            into.left.push(format!("{at}: {}", not_here(id)));
            continue;
        }
        into.accept(accepted, vec!["**".to_owned()], reason, until, file);
    }
}

pub(super) fn read(file: &ImportedFile<'_>, root: Node<'_>, peer: &Peer<'_>, into: &mut Imported) {
    into.gate("trivy", GATE);
    for entry in root.items_at("misconfigurations") {
        let text = |key: &str| entry.get(key).map(Node::text).unwrap_or_default();
        let id = text("id");
        let accepted = peer.rule_ids(&canonical_peer_id(&id));
        if accepted.is_empty() {
            into.leave(file, entry, &not_here(&id));
            continue;
        }
        let paths = strings(entry.get("paths"))
            .into_iter()
            .map(|(path, _)| path);
        let mut paths: Vec<_> = paths.collect();
        if paths.is_empty() {
            paths.push("**".to_owned());
        }
        let until = text("expired_at");
        let until = (!until.is_empty()).then_some(&*until);
        into.accept(accepted, paths, text("statement").trim(), until, file);
    }
    for list in root.entries() {
        let key = list.key_text().unwrap_or_default();
        if key != "misconfigurations" {
            let count = list.items().count();
            into.leave(
                file,
                list,
                &format!("`{key}` ({count}), which are not about manifests"),
            );
        }
    }
}

impl Imported {
    fn accept(
        &mut self,
        accepted: Vec<String>,
        paths: Vec<String>,
        reason: &str,
        until: Option<&str>,
        file: &ImportedFile<'_>,
    ) {
        let day = until.map(|until| until.get(..10).unwrap_or(until));
        if let Some(day) = day.filter(|day| Date::parse(day).is_none()) {
            self.left
                .push(format!("{}: invalid date `{day}`", file.name));
        }
        let reason = if reason.is_empty() {
            format!("accepted in {}", file.name)
        } else {
            reason.to_owned()
        };
        self.overrides.push(ImportedOverride {
            places: vec![("paths", paths)],
            accepted,
            reason,
            until: day
                .filter(|day| Date::parse(day).is_some())
                .map(str::to_owned),
            ..ImportedOverride::default()
        });
    }
}

fn not_here(id: &str) -> String {
    let id_ = canonical_peer_id(id);
    if id_.starts_with("KSV-") || id_.starts_with("KCV-") {
        format!("no rule matches the trivy check `{id}`")
    } else {
        format!("`{id}` is not about manifests")
    }
}
