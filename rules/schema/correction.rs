//! The fixes for what a schema refuses.

use seaworthy_api::{Correction, Fault};
use seaworthy_base::finding::Applicability::{Safe, Unsafe};
use seaworthy_base::finding::Fix;
use seaworthy_engine::ObjectContext;
use seaworthy_engine::fix::FixBuilder;
use seaworthy_model::{pointer_to, push_field};
use seaworthy_yaml::Node;

/// Correcting a key is unsafe: clients without strict validation drop an unknown field, so the fix puts it into effect.
pub(super) fn fix(context: &ObjectContext, fault: &Fault) -> Option<Fix> {
    let mut fix = FixBuilder::at(context.source, fault.node);
    Some(match fault.correction.as_ref()? {
        Correction::Value(value) => {
            let shown = value
                .as_str()
                .map_or_else(|| value.to_string(), str::to_owned);
            fix.set("", value.clone())
                .finish(Safe, format!("change the value to `{shown}`"))
        }
        Correction::Key(key) => fix
            .rename("", key)
            .finish(Unsafe, format!("rename the field to `{key}`")),
        Correction::Parent(parent) => {
            let (root, key) = (context.object.root, fault.node.key_text()?);
            let from = pointer_to(root, fault.node.id());
            let mut to =
                destination(root, &from, parent).filter(|_| fault.node.alias().is_none())?;
            push_field(&mut to, &key);
            FixBuilder::at(context.source, root)
                .move_to(&from, &to)
                .finish(Unsafe, format!("move `{key}` to `{parent}`"))
        }
    })
}

/// Returns the pointer for a path such as `spec.containers[]`, if the field at `from` is only at the wrong level.
///
/// In each list, the item must contain the field or be the only item.
fn destination(root: Node, from: &str, path: &str) -> Option<String> {
    let mut pointer = String::new();
    for segment in path.split('.') {
        push_field(&mut pointer, segment.trim_end_matches("[]"));
        if segment.ends_with("[]") {
            let own = from
                .strip_prefix(&format!("{pointer}/"))
                .and_then(|rest| rest.split('/').next());
            let only = (root.at(&pointer)?.len() == 1).then_some("0");
            push_field(&mut pointer, own.or(only)?);
        }
    }
    let (old, new) = (
        format!("{}/", from.rsplit_once('/')?.0),
        format!("{pointer}/"),
    );
    let levels = old
        .strip_prefix(&new)
        .or(new.strip_prefix(&old))?
        .matches('/')
        .count();
    let exists = root.at(&pointer).is_some()
        || new
            .strip_prefix(&old)
            .is_some_and(|rest| ["resources/", "securityContext/"].contains(&rest));
    (levels <= 2 && exists).then_some(pointer)
}
