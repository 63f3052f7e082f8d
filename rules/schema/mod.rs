//! Rules about YAML syntax, schemas and API server validation.

mod api;
mod correction;
mod refused;

#[path = "cron-schedule-invalid.rs"]
pub(super) mod cron_schedule_invalid;
#[path = "embedded-file-invalid.rs"]
pub(super) mod embedded_file_invalid;
#[path = "field-dropped.rs"]
pub(super) mod field_dropped;
#[path = "field-unknown.rs"]
pub(super) mod field_unknown;
#[path = "label-invalid.rs"]
pub(super) mod label_invalid;
#[path = "object-doubtful.rs"]
pub(super) mod object_doubtful;
#[path = "object-invalid.rs"]
pub(super) mod object_invalid;
#[path = "object-type-missing.rs"]
pub(super) mod object_type_missing;
#[path = "resource-name-invalid.rs"]
pub(super) mod resource_name_invalid;
#[path = "scalar-type-ambiguous.rs"]
pub(super) mod scalar_type_ambiguous;
#[path = "schema-not-found.rs"]
pub(super) mod schema_not_found;
#[path = "schema-violated.rs"]
pub(super) mod schema_violated;
#[path = "value-null.rs"]
pub(super) mod value_null;
#[path = "yaml-key-duplicate.rs"]
pub(super) mod yaml_key_duplicate;
#[path = "yaml-not-portable.rs"]
pub(super) mod yaml_not_portable;
#[path = "yaml-syntax-error.rs"]
pub(super) mod yaml_syntax_error;
