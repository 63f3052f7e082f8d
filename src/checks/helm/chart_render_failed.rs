//! Charts that Helm refuses to render.

use crate::rule::SetContext;

/// Does nothing: `render` finds these while it renders a chart.
pub(crate) fn check(_: &SetContext) {}
