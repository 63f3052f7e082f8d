//! The API of an object: where it is named, which versions it is for, and how to leave it.

use super::migration::migrate;
use crate::finding::{Applicability, Fix};
use crate::fix::FixBuilder;
use crate::manifest::{Cluster, Object};
use crate::rule::{Anchor, ObjectContext};
use crate::schema::{Lifecycle, OLDEST_SUPPORTED, Replacement, lifecycle};
use crate::value::Version;

/// Who serves Kubernetes' own APIs, as the table calls it.
const KUBERNETES: &str = "Kubernetes";

/// An object whose API has an end, and the versions that it is for.
pub(super) struct Ending<'s, 't> {
    pub(super) object: &'s Object<'t>,
    pub(super) end: &'static Lifecycle,
    /// The oldest version of what serves it; nothing where that is not known.
    oldest: Option<Version>,
    newest: Option<Version>,
}

impl<'s, 't> Ending<'s, 't> {
    /// Nothing of an API without one, and of one whose definition is in the set.
    pub(super) fn of(context: &ObjectContext<'s, 't>) -> Option<Self> {
        let object = context.object;
        let end = lifecycle(&object.api_version, &object.kind)?;
        let cluster = &context.cluster;
        let is_known = end.server == KUBERNETES;
        if !is_known && context.defines(object) {
            return None;
        }
        Some(Self {
            object,
            end,
            oldest: is_known.then(|| oldest(cluster)),
            newest: is_known.then(|| cluster.newest()),
        })
    }

    /// Whether the newest version does not serve it; of what serves it in a version nobody knows, whether any does not.
    pub(super) fn is_removed(&self) -> bool {
        match self.newest {
            Some(newest) => self.end.is_removed(newest),
            None => self.end.removed.is_some(),
        }
    }

    /// Whether the newest version serves it and warns.
    pub(super) fn is_deprecated(&self) -> bool {
        match self.newest {
            Some(newest) => self.end.is_deprecated(newest),
            None => self.end.removed.is_none(),
        }
    }

    /// Whether a version that still gets fixes serves it, and nobody has said that it is for another.
    pub(super) fn may_be_served(&self, cluster: &Cluster) -> bool {
        let oldest = Version::of_minor(OLDEST_SUPPORTED);
        self.oldest.is_none() || !cluster.is_pinned() && !self.end.is_removed(oldest)
    }

    /// What all versions serve in its place.
    pub(super) fn replacement(&self) -> Option<&'static Replacement> {
        match (self.oldest, self.newest) {
            (Some(oldest), Some(newest)) => self.end.replacement(oldest, newest),
            _ => self.end.replacements.first(),
        }
    }

    /// `; use …`, or that there is nothing to use.
    pub(super) fn way_out(&self) -> String {
        if let Some(other) = self.replacement() {
            let since = other.since;
            return format!("; use {}, there since {since}", self.name_of(other));
        }
        let later = self
            .newest
            .and_then(|newest| self.end.lasting(newest).last());
        match later {
            Some(other) => {
                let since = other.since;
                format!("; {} takes its place, since {since}", self.name_of(other))
            }
            None => ", and nothing takes its place".to_owned(),
        }
    }

    /// `` `policy/v1` ``, with the kind where it is another.
    fn name_of(&self, other: &Replacement) -> String {
        let api = other.api_version;
        let is_same = other.kind.is_empty() || other.kind == self.end.kind;
        let kind = if is_same { "" } else { other.kind };
        format!("`{api}` {kind}").trim_end().to_owned()
    }

    /// What else has to be changed.
    pub(super) fn help(&self) -> Option<String> {
        if !self.end.changes.is_empty() {
            return Some(format!("what changes: {}", self.end.changes));
        }
        let other = self.replacement().filter(|_| self.end.same_fields)?;
        let api = other.api_version;
        Some(format!(
            "write `apiVersion: {api}`; the fields are the same"
        ))
    }

    /// Migrates the object. For an operator's API that is unsafe, because the installed version might not serve the new one.
    pub(super) fn fix(&self) -> Option<Fix> {
        let is_same_kind =
            |other: &&Replacement| other.kind.is_empty() || other.kind == self.object.kind;
        let api = self.replacement().filter(is_same_kind)?.api_version;
        let mut fix = FixBuilder::at(self.object.source, self.object.root);
        let applicability = if self.end.same_fields && self.end.changes.is_empty() {
            self.oldest
                .map_or(Applicability::Unsafe, |_| Applicability::Safe)
        } else {
            migrate(&mut fix, self.object, api)?
        };
        self.object.root.get("apiVersion")?;
        Some(
            fix.set("/apiVersion", api)
                .finish(applicability, format!("migrate to `{api}`")),
        )
    }
}

/// The place that names the API: the value of `apiVersion`, or the object where a list says it for all of its items.
pub(super) fn mark<'t>(object: &Object<'t>) -> Anchor<'static, 't> {
    Anchor::Value(object.root.get("apiVersion").unwrap_or(object.root))
}

/// `` `policy/v1beta1` PodDisruptionBudget ``.
pub(super) fn name(object: &Object<'_>) -> String {
    format!("`{}` {}", object.api_version, object.kind)
}

/// The oldest version of Kubernetes that objects are for: where nobody says, the oldest that still gets fixes.
fn oldest(cluster: &Cluster) -> Version {
    let said = cluster.versions.first().copied();
    let oldest = cluster.supported_from.or(said);
    oldest.unwrap_or(Version::of_minor(OLDEST_SUPPORTED))
}
