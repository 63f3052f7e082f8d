//! Invalid labels, annotation keys and selectors.

use seaworthy_api::validation::ErrorTopic;
use seaworthy_engine::ObjectContext;

use super::refused;

pub(crate) fn check(context: &ObjectContext) {
    refused::report_errors(context, ErrorTopic::Label);
}
