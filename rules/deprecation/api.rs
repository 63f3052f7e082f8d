//! The lifecycle of an object's API version, and advice for the migration.

use seaworthy_api::{Lifecycle, OLDEST_SUPPORTED, Replacement, lifecycle};
use seaworthy_base::finding::{Applicability, Fix};
use seaworthy_base::value::Version;
use seaworthy_engine::fix::FixBuilder;
use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_model::{Cluster, Object};

use super::migration::migrate;

/// The name of Kubernetes itself in the lifecycle table.
const KUBERNETES: &str = "Kubernetes";

/// The maximum length of a message, in characters.
const MAX_MESSAGE: usize = 90;

/// An object with a deprecated or removed API, and the target versions.
pub(super) struct OutdatedApi<'s, 't> {
    pub(super) object: &'s Object<'t>,
    pub(super) end: &'static Lifecycle,
    /// The oldest target version; `None` for the API of an operator.
    oldest: Option<Version>,
    newest: Option<Version>,
}

impl<'s, 't> OutdatedApi<'s, 't> {
    /// Returns `None` if the API is current, or if a CRD serves it.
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

    /// Returns whether the newest target version, or any release of the operator, no longer serves the API.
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

    /// Returns whether the cluster might still serve a removed API, because its version is older or unknown.
    pub(super) fn might_be_served(&self, context: &ObjectContext<'_, 't>) -> bool {
        if self.end.server == KUBERNETES {
            let oldest = Version::from_minor(OLDEST_SUPPORTED);
            return !context.cluster.is_pinned() && !self.end.is_removed(oldest);
        }
        match context.custom.installed_version(self.end.server) {
            Some(installed) if self.end.is_removed(installed) => false,
            // A CRD that serves only other versions proves that this one is gone.
            _ => context.defines_in(self.object).is_none(),
        }
    }

    /// Returns whether the repository pins a release of the operator that still serves the API, and so might lack the new one.
    pub(super) fn is_pinned_before(&self, context: &ObjectContext) -> bool {
        let installed = context.custom.installed_version(self.end.server);
        installed.is_some_and(|version| {
            (version.major, version.minor) > (0, 0) && !self.end.is_removed(version)
        })
    }

    /// Returns the replacement that all target versions serve.
    pub(super) fn replacement(&self) -> Option<&'static Replacement> {
        match (self.oldest, self.newest) {
            (Some(oldest), Some(newest)) => self.end.replacement(oldest, newest),
            _ => self.end.replacements.first(),
        }
    }

    /// Reports the object, with advice and a fix for the migration.
    pub(super) fn report(&self, context: &ObjectContext, status: &str, case: Option<&str>) {
        let diagnostic = context.report(mark(self.object), self.message(status));
        if self.end.removed.is_some() && self.is_pinned_before(context) {
            diagnostic.case(case).help(format!(
                "when you upgrade {}, {}",
                self.end.server,
                self.help()
            ));
        } else {
            diagnostic.case(case).help(self.help()).fix(self.fix());
        }
    }

    /// Builds a message from `status`, such as `was removed in Flux 2.7`. It names the replacement if that fits.
    fn message(&self, status: &str) -> String {
        let message = format!("{} {status}", name(self.object));
        let Some(other) = self.replacement().map(|other| self.name_of(other)) else {
            return message;
        };
        let short = other.replace(&format!("`{}/", self.object.group()), "version `");
        let mut longer = [other, short]
            .into_iter()
            .map(|other| format!("{message}; use {other}"));
        longer
            .find(|it| it.len() <= MAX_MESSAGE)
            .unwrap_or_else(|| message.clone())
    }

    /// Returns `` `policy/v1` ``, followed by the kind if that changes.
    fn name_of(&self, other: &Replacement) -> String {
        let api = other.api_version;
        let is_same = other.kind.is_empty() || other.kind == self.end.kind;
        let kind = if is_same { "" } else { other.kind };
        format!("`{api}` {kind}").trim_end().to_owned()
    }

    /// Names the replacement and the other required changes.
    fn help(&self) -> String {
        let later = || self.end.lasting(self.newest?).last();
        let Some(other) = self.replacement().or_else(later) else {
            return match self.end.changes {
                "" => "remove the object; this API has no direct replacement".to_owned(),
                changes => changes.to_owned(),
            };
        };
        let since = other
            .since
            .map(|since| format!(" (available since {since})"));
        let changes = match self.end.changes {
            "" if self.end.same_fields => "the fields are the same",
            "" => "its fields might differ",
            changes => changes,
        };
        format!(
            "use {}{}; {changes}",
            self.name_of(other),
            since.unwrap_or_default()
        )
    }

    /// Migrates the object. For an operator's API that is unsafe, because the installed version might not serve the new one.
    fn fix(&self) -> Option<Fix> {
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

/// Returns the value of `apiVersion`, or the object if it inherits that from a typed list.
pub(super) fn mark<'t>(object: &Object<'t>) -> Anchor<'static, 't> {
    Anchor::Value(object.root.get("apiVersion").unwrap_or(object.root))
}

/// `` `policy/v1beta1` PodDisruptionBudget ``.
pub(super) fn name(object: &Object) -> String {
    format!("`{}` {}", object.api_version, object.kind)
}

/// Returns the oldest target version. The default is the oldest version that still gets fixes.
fn oldest(cluster: &Cluster) -> Version {
    let configured = cluster.versions.first().copied();
    let oldest = cluster.supported_from.or(configured);
    oldest.unwrap_or(Version::from_minor(OLDEST_SUPPORTED))
}
