//! The parsers of values against their Go originals, and lines and columns.
#![expect(
    clippy::unwrap_used,
    reason = "a helper that fails is a test that fails"
)]

mod lines;
mod values;
