//! Variables that Flux replaces with nothing.

use crate::rule::SetContext;

/// Does nothing: `render` finds these while it builds.
pub(crate) fn check(_: &SetContext) {}
