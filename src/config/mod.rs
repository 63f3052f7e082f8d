//! The user's settings: rules, files and severities. Flags take precedence over `seaworthy.yaml`.

mod apply;
mod baseline;
mod cluster;
mod document;
mod environments;
mod extends;
mod file;
mod find;
mod names;
mod nested;
mod options;
mod overrides;
mod policy;
mod profiles;
mod purposes;
mod read;
mod roles;
mod schema;
mod selection;
mod setting;
mod severities;
mod values;
mod word_index;

pub use baseline::{Baseline, counterparts};
pub use cluster::DeclaredCluster;
pub use environments::DeclaredEnvironment;
pub use file::Configuration;
pub use find::ConfigError;
pub use names::UnknownWord;
pub use options::{
    Color, ImportOptions, Listing, NetworkOptions, Options, Output, Page, RenderOptions,
    RuleSource, ValuesArgument, format_for_here, since_for_here,
};
pub use overrides::{Day, Ignore, Override};
pub use policy::{AcceptedWord, IgnoreEntry, Policy, ViolationContext};
pub use profiles::{Profile, profiles};
pub use purposes::{DIRECTORY_NAMES, PurposeSettings};
pub use schema::{reference, schema};
pub use selection::Selection;
pub use setting::RuleSetting;
pub use severities::Severities;
pub use values::{
    ConfiguredLevel, FailOn, Glob, NamespaceName, Param, RuleDirectory, Versions, Word, WordTable,
};
