//! seaworthy reads Kubernetes manifests and says whether they are fit for production.
//!
//! A module names only modules on floors below its own, and its own children; `tests/architecture.rs` keeps it so.
//!
//! | floor | modules | what happens there |
//! |---|---|---|
//! | 8 | [`cli`] [`commands`] | flags to options, options to an exit code |
//! | 7 | [`lint`] [`survey`] [`server`] | the pipeline: sources to sets, sets to findings, findings to a report; what a platform is made of, on one page; the language server |
//! | 6 | [`checks`] [`explain`] [`config`] [`suppress`] [`import`] | the code of rules, their pages, what the user wants, and what he told other linters |
//! | 5 | [`render`] [`rule`] [`report`] | kustomizations, releases and applications to objects with origins; what a rule is; findings to text |
//! | 4 | [`manifest`] [`kustomize`] | what the YAML means to Kubernetes; building kustomizations |
//! | 3 | [`schema`] [`helm`] [`fix`] | the Kubernetes API as tables, and the walk over them; rendering charts; edits that keep the layout |
//! | 2 | [`source`] [`json_schema`] [`cel`] | files to text; schemas and expressions over nodes |
//! | 1 | [`yaml`] [`value`] [`finding`] | text to nodes with spans; the small grammars; what is said |
//! | 0 | [`span`] | byte ranges |
#![forbid(unsafe_code)]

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
