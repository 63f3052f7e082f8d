//! Invalid object names.

use super::refused;
use crate::rule::ObjectContext;
use crate::schema::validation::Topic;

pub(crate) fn check(context: &ObjectContext) {
    refused::report_errors(context, Topic::Name);
}
