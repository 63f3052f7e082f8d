//! seaworthy checks Kubernetes manifests for production readiness.
//!
//! This package is the program. `ARCHITECTURE.md` shows the packages below it. Here, a module uses only its own children and
//! modules in lower layers, which `tests/architecture.rs` enforces.
//!
//! | layer | modules | purpose |
//! |---|---|---|
//! | 2 | [`cli`] [`commands`] | flags to options, options to an exit code |
//! | 1 | [`lint`] [`survey`] [`server`] `download` | the pipeline from sources to a report; the production-readiness report; the language server; `helm`, `git` and `curl` |
//! | 0 | [`config`] [`suppress`] [`explain`] [`import`] `fixer` | configuration; suppressions; rule pages; the settings of other linters; applying fixes |
#![forbid(unsafe_code)]

pub mod cli;
pub mod commands;
pub mod config;
mod download;
pub mod explain;
mod fixer;
pub mod import;
pub mod lint;
pub mod server;
pub mod suppress;
pub mod survey;
