//! Annotations that the parameters require.

use seaworthy_engine::ObjectContext;

use super::required;

/// Names of contact annotations.
const CONTACTS: &[&str] = &["email", "contact"];

pub(crate) fn check(context: &ObjectContext) {
    required::check(context, "annotations", "annotation");
    let message = "has no `email` annotation";
    if context.is_enabled("contact")
        && let Some(violation) =
            required::check_default_key(context, "annotations", CONTACTS, message)
    {
        violation.case("contact");
    }
}
