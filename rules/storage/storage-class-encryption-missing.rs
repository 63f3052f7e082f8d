//! StorageClasses that support encryption but do not enable it.

use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_model::encryption_parameter;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let provisioner = context.node.get("provisioner")?;
    let provisioner = provisioner.text();
    let parameter = encryption_parameter(&provisioner)?;
    let parameters = context.node.get("parameters");
    let mark = match parameters.and_then(|parameters| parameters.get(parameter)) {
        Some(value) if value.text().eq_ignore_ascii_case("true") => return None,
        Some(value) => Anchor::Value(value),
        None => Anchor::missing(parameters.unwrap_or(context.node), parameter),
    };
    let name = context.name();
    let message = format!("StorageClass `{name}` does not enable encryption in `{provisioner}`");
    context.report(mark, message);
    Some(())
}
