//! Keys in values that no template reads.

use crate::rule::SetContext;

/// Does nothing: `render` finds these while it renders a chart.
pub(crate) fn check(_: &SetContext) {}
