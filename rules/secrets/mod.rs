//! Rules about exposed secrets.

mod assignment;
mod literal;
mod named;
pub(super) mod names;
pub(super) mod scan;
mod shape;

#[path = "cluster-secret-plaintext.rs"]
pub(super) mod cluster_secret_plaintext;
#[path = "credential-literal.rs"]
pub(super) mod credential_literal;
#[path = "personal-data-in-config-map.rs"]
pub(super) mod personal_data_in_config_map;
#[path = "secret-in-config-map.rs"]
pub(super) mod secret_in_config_map;
#[path = "secret-literal-in-env.rs"]
pub(super) mod secret_literal_in_env;
#[path = "secret-manifest-plaintext.rs"]
pub(super) mod secret_manifest_plaintext;
#[path = "secret-template-invalid.rs"]
pub(super) mod secret_template_invalid;
