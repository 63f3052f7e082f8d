//! The API of every supported Kubernetes version. Generated from `schemas/kubernetes.txt` at build time.

use seaworthy_yaml::is_same_key;

use super::name_index;

/// The type of a field, as the API server decodes it.
#[derive(Clone, Copy, Debug)]
pub enum Type {
    /// Any value.
    Any,
    /// A string.
    String,
    /// A string from a fixed set.
    Enum(&'static [&'static str]),
    /// A 32-bit integer.
    Int32,
    /// A 64-bit integer.
    Int64,
    /// A number.
    Number,
    /// `true` or `false`.
    Bool,
    /// Base64 (RFC 4648).
    Bytes,
    /// A time (RFC 3339).
    Time,
    /// A time with six fractional digits.
    MicroTime,
    /// A 32-bit integer or a string.
    IntOrString,
    /// A quantity: `500m`, `1Gi`, or a number.
    Quantity,
    /// A mapping with declared fields.
    Object(&'static Definition),
    /// A mapping with arbitrary keys.
    Map(&'static Type),
    /// A list.
    List(&'static Type),
    /// The first type for a mapping, and the second for any other value.
    Either(&'static Type, &'static Type),
}

/// The fields of one type of the API.
#[derive(Debug)]
pub struct Definition {
    /// `PodSpec`.
    pub name: &'static str,
    /// Sorted by name. A field that changed its type has one row per type.
    fields: &'static [Field],
    /// The hash index of `fields`.
    places: &'static [u16],
}

/// A field, and the minor versions that have it.
#[derive(Debug)]
pub struct Field {
    /// `containerPort`.
    pub name: &'static str,
    /// The type of the value.
    pub of: Type,
    from: u8,
    to: u8,
    required_from: u8,
    required_to: u8,
    /// The feature gate without which the API server drops the field.
    pub gate: Option<Gate>,
}

/// A feature gate that is disabled by default in some versions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Gate {
    /// `ImageVolume`.
    pub name: &'static str,
    /// The first minor version that enables it by default; greater than [`NEWEST`] if there is none yet.
    pub on_since: u8,
    /// A value that does not need the gate; empty if there is none.
    pub kept: &'static str,
}

/// The scope of a kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// In a namespace.
    Namespaced,
    /// Cluster-scoped.
    Cluster,
    /// A list or a response type.
    None,
}

/// A kind in one API version, and the minor versions that serve it.
#[derive(Debug)]
pub struct ServedKind {
    /// `apps/v1`; `v1` for the core group.
    pub api_version: &'static str,
    /// `Deployment`.
    pub kind: &'static str,
    /// Whether the kind is namespaced.
    pub scope: Scope,
    from: u8,
    to: u8,
    /// Its fields.
    pub definition: &'static Definition,
}

include!(concat!(env!("OUT_DIR"), "/versions.rs"));
include!(concat!(env!("OUT_DIR"), "/gates.rs"));
include!(concat!(env!("OUT_DIR"), "/schema.rs"));

/// Looks up a kind in a minor version.
#[must_use]
pub fn served(api_version: &str, kind: &str, minor: u8) -> Option<&'static ServedKind> {
    rows(api_version, kind).find(|row| row.is_in(minor))
}

fn rows<'w>(api_version: &'w str, kind: &'w str) -> impl Iterator<Item = &'static ServedKind> + 'w {
    let is_it = move |row: &ServedKind| row.kind == kind && row.api_version == api_version;
    let start = name_index::first(KIND_PLACES, kind, |row| KINDS.get(row).is_some_and(is_it));
    let rows = start.and_then(|start| KINDS.get(start..));
    let rows = rows.unwrap_or_default().iter();
    rows.take_while(move |row| is_it(row))
}

/// Whether a built-in kind of this name is cluster-scoped. No two API groups of Kubernetes disagree about a name.
#[must_use]
pub fn is_cluster_scoped(kind: &str) -> bool {
    let row = name_index::first(KIND_PLACES, kind, |row| {
        KINDS.get(row).is_some_and(|it| it.kind == kind)
    });
    row.is_some_and(|row| KINDS[row].scope == Scope::Cluster)
}

/// Whether a feature gate of `schemas/gates.txt` is enabled by default in this minor version.
pub(super) fn is_gate_enabled(gate: &str, minor: u8) -> bool {
    !GATES
        .iter()
        .any(|&(name, since)| name == gate && minor < since)
}

/// Returns the kinds of all versions, sorted by API version and name. A kind that changed its type has one row per type.
#[must_use]
pub fn kinds() -> &'static [ServedKind] {
    KINDS
}

/// Returns the first and last minor version that serve the kind.
#[must_use]
pub fn version_range(api_version: &str, kind: &str) -> Option<(u8, u8)> {
    let mut rows = rows(api_version, kind);
    let first = rows.next()?;
    let ends = (first.from, first.to);
    Some(rows.fold(ends, |(from, to), row| (from.min(row.from), to.max(row.to))))
}

impl ServedKind {
    pub(super) fn is_in(&self, minor: u8) -> bool {
        self.from <= minor && minor <= self.to
    }
}

impl Definition {
    /// The field of this name in this minor version.
    #[must_use]
    pub fn field(&self, name: &str, minor: u8) -> Option<&'static Field> {
        let is_at = |row: usize| {
            self.fields
                .get(row)
                .is_some_and(|field| is_same_key(field.name.as_bytes(), name.as_bytes()))
        };
        let first = self
            .fields
            .get(name_index::first(self.places, name, is_at)?)?;
        if first.is_in(minor) {
            return Some(first);
        }
        self.named(name).find(|field| field.is_in(minor))
    }

    /// The fields of this minor version.
    pub fn fields(&self, minor: u8) -> impl Iterator<Item = &'static Field> {
        self.fields.iter().filter(move |field| field.is_in(minor))
    }

    /// The first and the last minor version that have a field of this name.
    #[must_use]
    pub fn version_range(&self, name: &str) -> Option<(u8, u8)> {
        let from = self.named(name).map(|field| field.from).min()?;
        let to = self.named(name).map(|field| field.to).max()?;
        Some((from, to))
    }

    fn named(&self, name: &str) -> impl Iterator<Item = &'static Field> {
        self.fields.iter().filter(move |field| field.name == name)
    }
}

impl Field {
    fn is_in(&self, minor: u8) -> bool {
        self.from <= minor && minor <= self.to
    }

    /// Returns whether the published schema requires the field. The API server's validation can differ in both directions.
    #[must_use]
    pub fn is_required(&self, minor: u8) -> bool {
        self.required_from <= minor && minor <= self.required_to
    }

    /// Returns whether the API server keeps any value: the gate is enabled, or some value does not need it.
    pub(super) fn is_kept(&self, minor: u8) -> bool {
        self.gate
            .is_none_or(|gate| gate.on_since <= minor || !gate.kept.is_empty())
    }
}
