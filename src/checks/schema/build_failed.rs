//! Build errors of kustomize, Flux and Argo CD.

use crate::rule::SetContext;

/// Does nothing: `render` finds these while it builds.
pub(crate) fn check(_: &SetContext) {}
