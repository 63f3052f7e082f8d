//! Fixes against an independent YAML parser.
#![expect(
    clippy::unwrap_used,
    reason = "a helper that fails is a test that fails"
)]

mod fix_layouts;
