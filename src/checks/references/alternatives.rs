//! What is said of two objects of which perhaps only one is applied.

use crate::finding::Severity;
use crate::rule::{Diagnostic, SetContext};

/// A violation about two objects of the set: possible only, and advice, where they stand in different files, which may be
/// alternatives.
pub(in crate::checks) fn unless_alternatives<'c>(
    context: &'c SetContext,
    (one, other): (usize, usize),
    violation: Diagnostic<'c>,
) -> Diagnostic<'c> {
    if context.are_together(one, other) {
        return violation;
    }
    violation.possible().severity(Severity::Info)
}
