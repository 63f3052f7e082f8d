//! The tables, the decoding and the validation against those of Kubernetes.
#![expect(
    clippy::unwrap_used,
    reason = "a helper that fails is a test that fails"
)]

mod lifecycle;
mod table;
mod validation;
mod walk;
