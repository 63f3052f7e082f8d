//! The vocabulary that the other packages of seaworthy share.
//!
//! | module | what it holds |
//! |---|---|
//! | [`span`] | positions, and the origins of rendered text |
//! | [`files`] | read access to a project, decoding, lines and columns |
//! | [`value`] | parsers for quantities, names, versions and other strings, with the quirks of their Go originals |
//! | [`finding`] | what a rule reports, and what the user reads |
//! | [`budget`] | limits for the time and memory that hostile input can use |
//!
//! It must not know any Kubernetes kind, any rule, or the disk.
#![forbid(unsafe_code)]

pub mod budget;
pub mod files;
pub mod finding;
pub mod span;
pub mod value;
