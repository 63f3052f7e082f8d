//! The built-in rules. Each is `<group>/<id>.yaml`, with `<id>.rs` beside it if it needs code.
//!
//! [`rules`] loads them, and [`embedded`] has their files. The other `.rs` files of a group hold what its rules share, and `tables/`
//! has long lists of facts. `CONTRIBUTING.md` shows how to add a rule.
//!
//! A rule sees objects and its parameters. It must not know the configuration, the renderers, the reports or the disk.
#![forbid(unsafe_code)]

/// The rows of `tables/<name>.table`, as a constant slice.
macro_rules! table {
    ($name:literal) => {
        include!(concat!(env!("OUT_DIR"), "/", $name, ".rs"))
    };
}

mod backup;
mod bootstrap;
mod ceph;
mod changes;
#[path = "control-plane/mod.rs"]
mod control_plane;
mod debugging;
mod deprecation;
mod ecosystem;
pub mod embedded;
mod helm;
mod hygiene;
mod images;
mod monitoring;
mod network;
mod peers;
mod rbac;
mod references;
mod registry;
mod reliability;
mod resources;
mod schema;
mod secrets;
mod security;
mod storage;

use seaworthy_engine::{Rule, RuleDefinition};

pub use embedded::check_of;
pub use peers::{PEERS, canonical_peer_id, has_peer_id};
pub use secrets::scan::{credentials_by_form, credentials_by_name, secret_data};

/// What the rules know about a platform, for `seaworthy survey`.
pub mod platform {
    pub use crate::backup::{
        BackupState, backs_up_etcd, endpoints, is_destination, maker, makes_backups,
    };
    pub use crate::ceph::{RookResource, resources};
    pub use crate::control_plane::{MemberRole, configured_versions, control_planes};
    pub use crate::monitoring::{Alerting, configurations};
}

/// Returns all built-in rules, sorted by ID.
///
/// # Errors
/// Fails if a rule is invalid. The rule's tests catch this first.
pub fn rules() -> Result<Vec<Rule>, String> {
    embedded::all()?.into_iter().map(rule).collect()
}

/// Builds one rule, with its function if it is coded.
///
/// # Errors
/// Fails if the rule is invalid.
pub fn rule(rule: RuleDefinition) -> Result<Rule, String> {
    let check = check_of(&rule.id);
    Rule::new(&rule.id, &rule.group, rule.file, check).map_err(|fault| fault.message)
}

/// Like [`rule`], for a rule that is already validated.
///
/// # Errors
/// Fails if its `kinds` are invalid.
pub fn lazy_rule(rule: RuleDefinition) -> Result<Rule, String> {
    let check = check_of(&rule.id);
    let lazy =
        Rule::lazy(&rule.id, &rule.group, rule.file, check).map_err(|fault| fault.message)?;
    Ok(if embedded::has(&rule.id) {
        lazy.trusted()
    } else {
        lazy
    })
}
