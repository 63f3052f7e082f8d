//! seaworthy checks Kubernetes manifests for production readiness.
//!
//! A module uses only its own children and modules in lower layers. `tests/architecture.rs` enforces this.
//!
//! | layer | modules | purpose |
//! |---|---|---|
//! | 8 | [`cli`] [`commands`] | flags to options, options to an exit code |
//! | 7 | [`lint`] [`survey`] [`server`] | the pipeline: sources to sets, sets to findings, findings to a report; the production-readiness report; the language server |
//! | 6 | [`checks`] [`explain`] [`config`] [`suppress`] [`import`] | rules written in Rust; rule pages; configuration; suppressions; importing other linters' settings |
//! | 5 | [`render`] [`rule`] [`report`] | kustomizations, releases and applications to objects with origins; the rule format and engine; findings to text |
//! | 4 | [`manifest`] [`kustomize`] | what the YAML means to Kubernetes; building kustomizations |
//! | 3 | [`schema`] [`helm`] [`fix`] | the Kubernetes API as tables, and the walk over them; rendering charts; edits that keep the layout |
//! | 2 | [`source`] [`json_schema`] [`cel`] | files to text; schemas and expressions over nodes |
//! | 1 | [`yaml`] [`value`] [`finding`] | text to nodes with spans; parsers for quantities, names and versions; the types of findings |
//! | 0 | [`span`] [`budget`] | byte ranges; limits for time and memory |
#![forbid(unsafe_code)]

pub mod budget;
pub mod cel;
pub mod checks;
pub mod cli;
pub mod commands;
pub mod config;
pub mod explain;
pub mod finding;
pub mod fix;
pub mod helm;
pub mod import;
pub mod json_schema;
pub mod kustomize;
pub mod lint;
pub mod manifest;
pub mod render;
pub mod report;
pub mod rule;
pub mod schema;
pub mod server;
pub mod source;
pub mod span;
pub mod suppress;
pub mod survey;
pub mod value;
pub mod yaml;
