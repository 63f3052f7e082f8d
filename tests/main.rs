//! The tests of the program. Those that need their own harness are listed in `Cargo.toml`.
#![expect(
    clippy::unwrap_used,
    reason = "a helper that fails is a test that fails"
)]

mod action;
mod architecture;
mod changes;
mod cli;
mod config;
mod corpus;
mod coverage;
mod custom_resources;
mod docs;
mod download;
mod fix;
mod gitops;
mod helm;
mod new_rule;
mod noise;
mod platforms;
mod pod_security;
mod registry;
mod rule_file;
mod server;
mod site;
mod survey;
mod wording;
