//! Fields that the kind does not have.

use seaworthy_api::{FaultKind, is_metadata_field};
use seaworthy_engine::{Anchor, ObjectContext};

use super::api;

pub(crate) fn check(context: &ObjectContext) {
    for fault in context.faults(context.index) {
        if let FaultKind::Unknown(hint) = &fault.problem {
            let path = api::path(context.object.root, fault.node);
            let message = format!("`{}` has no field `{path}`", context.object.kind);
            let found = context.report(Anchor::Key(fault.node), message);
            // Another release of the operator might have the field.
            if api::mark_built_in(context, found)
                && (hint.is_none() || api::has_former_field(context))
            {
                found.possible();
            }
            found
                .help(hint.clone())
                .fix(super::correction::fix(context, fault));
        }
    }
    check_top_level(context);
}

/// Reports fields of `metadata` beside it in a kind without a schema. A kind without `spec` has its own fields there.
fn check_top_level(context: &ObjectContext) -> Option<()> {
    let (object, root) = (context.object, context.object.root);
    root.get("spec").and(root.get_written("metadata"))?;
    let mut fields = root
        .entries()
        .filter(|it| it.key_text().is_some_and(|key| is_metadata_field(&key)))
        .peekable();
    (fields.peek().is_some() && object.group().contains('.') && !context.is_described(object))
        .then_some(())?;
    for field in fields {
        let name = field.key_text()?;
        context
            .report(
                Anchor::Key(field),
                format!("`{name}` of {object} is outside of `metadata`"),
            )
            .case("metadata")
            .help(format!("move `{name}` under `metadata`"));
    }
    Some(())
}
