//! Deprecated and removed APIs with their replacements. Generated from `tables/api-versions.yaml` at build time.

use seaworthy_base::value::Version;

use super::{Scope, ServedKind, table};

/// The oldest minor version that still gets fixes. Kubernetes supports the latest three
/// (<https://kubernetes.io/releases/version-skew-policy/>).
pub const OLDEST_SUPPORTED: u8 = table::NEWEST - 2;

/// The deprecation and removal of a kind in one API version.
#[derive(Debug)]
pub struct Lifecycle {
    /// The project that serves the API and that the versions refer to: `Kubernetes`, `cert-manager`.
    pub server: &'static str,
    /// `policy/v1beta1`.
    pub api_version: &'static str,
    /// `PodDisruptionBudget`; empty for every kind of the API version.
    pub kind: &'static str,
    /// The first version that warns.
    pub deprecated: Option<Version>,
    /// The first version that does not serve the API, which can be an announced future version.
    pub removed: Option<Version>,
    /// The replacements, best first.
    pub replacements: &'static [Replacement],
    /// Whether changing `apiVersion` is enough to migrate.
    pub same_fields: bool,
    /// Other required changes; can be empty.
    pub changes: &'static str,
}

/// The replacement for an API.
#[derive(Debug)]
pub struct Replacement {
    /// `policy/v1`.
    pub api_version: &'static str,
    /// Empty if the kinds keep their names.
    pub kind: &'static str,
    /// The first version that serves it, if known.
    pub since: Option<Version>,
}

include!(concat!(env!("OUT_DIR"), "/lifecycle.rs"));

/// Looks up the lifecycle of a kind. A list kind has the lifecycle of its items.
#[must_use]
pub fn lifecycle(api_version: &str, kind: &str) -> Option<&'static Lifecycle> {
    let start = ROWS.partition_point(|row| row.api_version < api_version);
    let of_version = ROWS.get(start..).unwrap_or_default().iter();
    let mut of_version = of_version
        .take_while(|row| row.api_version == api_version)
        .peekable();
    // Most API versions have no entry.
    of_version.peek()?;
    let item = kind.strip_suffix("List").unwrap_or(kind);
    let mut kinds = [kind, item, ""].into_iter();
    kinds.find_map(|kind| of_version.clone().find(|row| row.kind == kind))
}

/// Returns all entries, sorted by API version and kind.
#[must_use]
pub fn lifecycles() -> &'static [Lifecycle] {
    ROWS
}

impl Lifecycle {
    /// Returns whether this version no longer serves the API.
    #[must_use]
    pub fn is_removed(&self, version: Version) -> bool {
        self.removed.is_some_and(|removed| removed <= version)
    }

    /// Returns whether this version serves the API with a warning.
    #[must_use]
    pub fn is_deprecated(&self, version: Version) -> bool {
        self.deprecated.is_some_and(|first| first <= version) && !self.is_removed(version)
    }

    /// Returns the best replacement that all versions from `oldest` to `newest` serve.
    #[must_use]
    pub fn replacement(&self, oldest: Version, newest: Version) -> Option<&'static Replacement> {
        let mut lasting = self.lasting(newest);
        lasting.find(|other| other.since <= Some(oldest))
    }

    /// Returns the replacements that are not removed in `newest`, best first.
    pub fn lasting(&self, newest: Version) -> impl Iterator<Item = &'static Replacement> {
        let is_there = move |other: &&Replacement| {
            let end = lifecycle(other.api_version, other.kind);
            end.is_none_or(|end| !end.is_removed(newest))
        };
        self.replacements.iter().filter(is_there)
    }
}

/// Returns the first Kubernetes version that serves the kind; `None` if the kind is unknown or older than the tables.
#[must_use]
pub fn introduced(api_version: &str, kind: &str) -> Option<Version> {
    let (first, _) = table::version_range(api_version, kind)?;
    (first > table::OLDEST).then_some(Version::from_minor(first))
}

/// The built-in kind with this name, in any case, in the API version to use today. `None` if it is no longer served.
#[must_use]
pub fn current_kind(name: &str) -> Option<&'static ServedKind> {
    let is_current = |kind: &&ServedKind| {
        kind.scope != Scope::None
            && kind.kind.eq_ignore_ascii_case(name)
            && table::version_range(kind.api_version, kind.kind)
                .is_some_and(|(_, last)| last >= table::NEWEST)
    };
    let stability = |kind: &&ServedKind| {
        let version = kind.api_version;
        (
            !version.contains("alpha"),
            !version.contains("beta"),
            version,
        )
    };
    super::kinds()
        .iter()
        .filter(is_current)
        .max_by_key(stability)
}
