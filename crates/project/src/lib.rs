//! Finds and reads the files of a project, and renders what it deploys.
//!
//! [`source`] finds, classifies and reads files, on disk or in a commit. [`render`] builds kustomizations and charts, and follows
//! the Flux and Argo CD objects in the results.
//!
//! No package below the program touches the disk but this one. It must not know the rules, the configuration or the reports.
#![forbid(unsafe_code)]

pub mod render;
pub mod source;
