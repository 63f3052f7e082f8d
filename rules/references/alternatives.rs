//! Handles conflicts between objects that might not both be applied.

use seaworthy_base::finding::Severity;
use seaworthy_engine::{SetContext, ViolationBuilder};

/// Lowers confidence and severity if the two objects are in different files, which might be alternatives.
pub(crate) fn unless_alternatives<'c>(
    context: &'c SetContext,
    (one, other): (usize, usize),
    violation: ViolationBuilder<'c>,
) -> ViolationBuilder<'c> {
    if context.are_together(one, other) {
        return violation;
    }
    violation.possible().severity(Severity::Info)
}
