//! The parser against go-yaml, the YAML test suite, two other parsers and hostile input.
#![expect(
    clippy::unwrap_used,
    reason = "a helper that fails is a test that fails"
)]

mod corpus;
mod errors;
mod hostile;
mod nodes;
mod oracle;
mod suite;

#[global_allocator]
static ALLOCATOR: seaworthy_testing::heap::Counting = seaworthy_testing::heap::Counting;
