//! Annotations that whoever set the parameters wants to find on an object.

use super::required;
use crate::rule::ObjectContext;

/// What an annotation is called that says how to reach those who look after an object.
const CONTACTS: &[&str] = &["email", "contact"];

pub(crate) fn check(context: &ObjectContext) {
    required::check(context, "annotations", "annotation");
    let message = "nothing says whom to write to: annotation `email` is missing";
    let silent = required::unsaid(context, "annotations", CONTACTS, message);
    if let Some(violation) = silent {
        violation.case("contact");
    }
}
