//! What kustomize, Flux or Argo CD refuses to build.

use crate::rule::SetContext;

/// Does nothing: `render` finds these while it builds.
pub(crate) fn check(_: &SetContext) {}
