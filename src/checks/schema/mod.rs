//! Rules about YAML syntax, schemas and API server validation.

mod api;
pub(super) mod build_failed;
mod correction;
pub(super) mod cron_schedule_invalid;
pub(super) mod field_dropped;
pub(super) mod field_unknown;
pub(super) mod schema_violated;

pub(super) mod label_invalid;
pub(super) mod object_doubtful;
pub(super) mod object_invalid;
pub(super) mod object_type_missing;
mod refused;
pub(super) mod resource_name_invalid;
pub(super) mod scalar_type_ambiguous;
pub(super) mod schema_not_found;

pub(super) mod value_null;
pub(super) mod yaml_key_duplicate;
pub(super) mod yaml_not_portable;
pub(super) mod yaml_syntax_error;
