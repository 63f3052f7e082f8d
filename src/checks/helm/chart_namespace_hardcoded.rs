//! Namespaces that a template spells out.

use crate::rule::SetContext;

/// Does nothing: `lint` finds these in the origins of the rendered text.
pub(crate) fn check(_: &SetContext) {}
