//! Rules about exposed secrets.

mod assignment;
pub(super) mod cluster_secret_plaintext;
pub(super) mod credential_literal;
mod literal;
mod named;
pub(super) mod names;
pub(super) mod personal_data_in_config_map;
pub(super) mod scan;
pub(super) mod secret_in_config_map;
pub(super) mod secret_literal_in_env;
pub(super) mod secret_manifest_plaintext;
mod shape;
