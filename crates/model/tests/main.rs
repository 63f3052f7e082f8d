//! The references between objects, and access against the authorizer of Kubernetes.
#![expect(
    clippy::unwrap_used,
    reason = "a helper that fails is a test that fails"
)]

mod graph;
mod rbac;
