//! What the Kubernetes API server says about an object, without a cluster.
//!
//! | question | answer |
//! |---|---|
//! | Is this object accepted? | [`verdict`] |
//! | Is this update accepted? | [`update`] |
//! | Which kinds and fields does a version have? | [`served`], [`kinds`], [`lifecycle`] |
//! | Does a custom resource fit its schema? | [`CustomKinds`], [`Operator`], [`UserSchemas`] |
//!
//! The facts are in `schemas/` and `tables/`, which `build.rs` compiles in.
//!
//! It looks at one object at a time, and must not know other objects, rules, findings or the disk. `examples/validate.rs` validates a
//! Deployment.
#![forbid(unsafe_code)]

mod correction;
mod custom;
mod filled;
mod lifecycle;
mod misplaced;
mod name_index;
mod plain;
mod resources;
mod scalar;
mod table;
mod time;
pub mod update;
mod user_schemas;
pub mod validation;
mod variables;
mod verdict;
mod walk;

pub use correction::Correction;
pub use custom::{CustomKinds, Operator, OperatorKind, ReferenceField};
pub use lifecycle::{
    Lifecycle, OLDEST_SUPPORTED, Replacement, current_kind, introduced, lifecycle, lifecycles,
};
pub use misplaced::is_metadata_field;
pub use resources::{ApiResource, resources};
pub use table::{
    Definition, END_OF_LIFE, Field, Gate, NEWEST, OLDEST, Scope, ServedKind, Type,
    is_cluster_scoped, kinds, served, version_range,
};
pub use user_schemas::{SchemaLookup, SchemaSource, UserSchemas, json_schema_faults};
pub use variables::{Variables, variables};
pub use verdict::{Validation, verdict};
pub use walk::{Fault, FaultKind, is_directive, may_hold_directive};
