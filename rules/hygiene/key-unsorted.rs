//! Unsorted keys.

use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_yaml::Kind;

/// The keys that come first by convention.
const FIRST: &[&str] = &["apiVersion", "kind", "metadata", "spec"];

pub(crate) fn check(context: &ObjectContext) {
    let is_alphabetical = context.params.is_set("alphabetical");
    let is_shallow = context.params.is_set("shallow");
    let mut pending = vec![context.node];
    while let Some(node) = pending.pop() {
        // An aliased node is checked at its anchor.
        if node.alias().is_some() {
            continue;
        }
        let mut last: Option<String> = None;
        for entry in node.entries_written() {
            let key = entry.key_text().unwrap_or_default().into_owned();
            let is_before =
                |other: &String| rank(&key, is_alphabetical) < rank(other, is_alphabetical);
            match last {
                Some(other) if is_before(&other) => {
                    let message = format!("key `{key}` should come before `{other}`");
                    context.report(Anchor::Key(entry), message);
                    break;
                }
                _ => last = Some(key),
            }
        }
        if is_shallow {
            return;
        }
        match node.kind() {
            Kind::Mapping => pending.extend(node.entries_written()),
            Kind::Sequence => pending.extend(node.items()),
            Kind::Scalar => {}
        }
    }
}

fn rank(key: &str, is_alphabetical: bool) -> (usize, &str) {
    let first = FIRST
        .iter()
        .position(|first| *first == key && !is_alphabetical);
    (first.unwrap_or(FIRST.len()), key)
}
