//! Replaces the deprecated fields of a kustomization, and keeps the order in which kustomize applies their items.

use seaworthy_base::finding::Applicability::{Safe, Unsafe};
use seaworthy_base::finding::Fix;
use seaworthy_base::span::Location;
use seaworthy_yaml::{Node, Tree};

use super::{FixBuilder, descend};

/// Returns the fix for the deprecated field whose key is at `key` in the text of a kustomization.
#[must_use]
pub fn fix_deprecated_field(text: &str, key: Location) -> Option<Fix> {
    let tree = Tree::from_yaml(text);
    let root = tree.documents().find_map(|document| document.root())?;
    let value = descend(root, key.span).nth(1)?;
    let (old, mut fix) = (value.key_text()?, FixBuilder::at(key.source, root));
    let (new, applicability) = match &*old {
        "bases" => ("resources", Safe),
        "imageTags" => ("images", Safe),
        "commonLabels" => ("labels", Safe),
        // Only one of them can become `patches`. This one follows in the next round.
        "patchesJson6902" if root.get("patchesStrategicMerge").is_some() => return None,
        // `patches` are applied before names change, and old versions of kustomize take only one patch per file there.
        "patchesStrategicMerge" | "patchesJson6902" => ("patches", Unsafe),
        _ => return None,
    };
    match &*old {
        _ if matches!(value.raw(), "[]" | "{}") => {
            fix.remove(&format!("/{old}"));
        }
        "commonLabels" => {
            let index = root.get(new).map_or(0, Node::len);
            fix.move_to("/commonLabels", "/labels/-/pairs")
                .set(&format!("/labels/{index}/includeSelectors"), true);
        }
        "patchesStrategicMerge" => {
            for (index, item) in value.items().enumerate() {
                let field = if item.as_str()?.contains(':') {
                    "patch"
                } else {
                    "path"
                };
                fix.move_to(
                    &format!("/{old}/{index}"),
                    &format!("/{old}/{index}/{field}"),
                );
            }
            append(&mut fix, root, new, &old)?;
            fix.rename(&format!("/{old}"), new);
        }
        _ => append(&mut fix, root, &old, new)?,
    }
    Some(fix.finish(applicability, format!("replace `{old}` with `{new}`")))
}

/// Moves all items of the list `from` to the end of the list `to`.
fn append(fix: &mut FixBuilder, root: Node<'_>, from: &str, to: &str) -> Option<()> {
    if root.get_written(to).is_none() {
        fix.rename(&format!("/{from}"), to);
        return Some(());
    }
    let after = root
        .get(from)
        .and_then(|list| root.source_text().get(list.span().end as usize..));
    let next_line = after.and_then(|text| text.lines().nth(1));
    // Comments after the last item, often disabled items, would be left behind.
    if next_line.is_some_and(|line| line.trim_start().starts_with('#')) {
        return None;
    }
    for _ in 0..root.get(from).map_or(0, Node::len) {
        fix.move_to(&format!("/{from}/0"), &format!("/{to}/-"));
    }
    fix.remove(&format!("/{from}"));
    Some(())
}
