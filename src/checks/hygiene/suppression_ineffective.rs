//! Suppressions that are invalid, expired or unused.

use crate::rule::SetContext;

/// Does nothing: `lint::directives` reports them after all rules have run, when it is known which ones were used.
pub(crate) fn check(_: &SetContext) {}
