//! Merges the findings that several renderings have for one place.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::sync::Arc;

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::finding::{Edit, Finding, Fix, RuleClass, Severity, Variance};

/// The names of the renderings that use each file.
pub(super) type Users = FxHashMap<Arc<str>, BTreeSet<Arc<str>>>;

/// If the names of the renderings are longer than this, a message has only the first.
const MAX_NAMES_LENGTH: usize = 50;

/// Keeps one finding for each cause. If only some users of its file have it, its message names them.
///
/// Before, [`Finding::only_in`] is the one rendering that each finding comes from.
pub(super) fn merge_rendered(findings: &mut Vec<Finding>, users: &Users) {
    let mut rendered: Vec<_> = findings
        .extract_if(.., |finding| !finding.only_in.is_empty())
        .collect();
    if rendered.is_empty() {
        return;
    }
    drop_repeated(&mut rendered, findings);
    rendered.sort_by_cached_key(|finding| {
        (
            cause(finding),
            finding.facts.purpose.purpose,
            Reverse((finding.confidence, finding.severity)),
            finding.only_in.clone(),
            finding.object.clone(),
        )
    });
    rendered.dedup_by(|later, first| {
        let is_same = cause(later) == cause(first);
        if is_same {
            absorb(first, later);
            first.only_in.append(&mut later.only_in);
            first.fix = first
                .fix
                .take()
                .zip(later.fix.take())
                .and_then(|(one, other)| join(*one, *other).map(Box::new));
        }
        is_same
    });
    for mut finding in rendered {
        let names: BTreeSet<_> = finding.only_in.drain(..).collect();
        let is_named = match finding.facts.variance {
            Variance::Files => false,
            Variance::Environment => true,
            Variance::Rendering => users
                .get(&finding.place.path)
                .is_some_and(|users| !users.is_disjoint(&names) && !users.is_subset(&names)),
        };
        if is_named {
            // An entry of a shared component is useful if it matches in any overlay.
            if finding.object.is_none() && finding.facts.class == Some(RuleClass::Selector) {
                continue;
            }
            finding.only_in = names.into_iter().collect();
            let names = finding.only_in.join(", ");
            finding.message += &match &finding.only_in[..] {
                [first, _, more @ ..] if names.len() > MAX_NAMES_LENGTH => {
                    format!(" (in {first} and {} more)", more.len() + 1)
                }
                _ => format!(" (in {names})"),
            };
        }
        findings.push(finding);
    }
}

/// Takes over the facts of an equal finding, so that it counts wherever either one does.
pub(super) fn absorb(first: &mut Finding, later: &Finding) {
    let (first, later) = (&mut first.facts, &later.facts);
    first.is_requested |= later.is_requested;
    first.is_enforced |= later.is_enforced;
    first.was_unbuilt |= later.was_unbuilt;
    first.variance = first.variance.max(later.variance);
    first.delivery = first.delivery.max(later.delivery);
    if later.purpose.purpose < first.purpose.purpose {
        first.purpose = later.purpose.clone();
    }
}

/// Returns the fix that suits both renderings. Each can have patches of its own that must change with the base.
fn join(mut fix: Fix<Edit>, other: Fix<Edit>) -> Option<Fix<Edit>> {
    let place = |edit: &Edit| (edit.location.path.clone(), edit.location.span());
    fix.edits.extend(other.edits);
    fix.edits.sort_by_key(place);
    fix.edits
        .dedup_by(|later, first| place(later) == place(first) && later.text == first.text);
    let places = fix.edits.iter().map(place);
    places
        .is_sorted_by(|one, next| one.0 != next.0 || one.1.end < next.1.start)
        .then_some(fix)
}

/// Drops what the check of the files themselves has already reported, such as the syntax error that fails a build.
fn drop_repeated(rendered: &mut Vec<Finding>, written: &[Finding]) {
    let places: FxHashSet<_> = written
        .iter()
        .map(|finding| {
            (
                &*finding.place.path,
                finding.place.start.byte,
                &*finding.rule,
            )
        })
        .collect();
    let errors = written.iter().filter(|finding| {
        finding.severity == Severity::Error && finding.facts.suppression.is_none()
    });
    let lines: FxHashSet<_> = errors
        .map(|finding| (&*finding.place.path, finding.place.start.line))
        .collect();
    rendered.retain(|finding| {
        let (path, start) = (&*finding.place.path, finding.place.start);
        !(places.contains(&(path, start.byte, &*finding.rule))
            || finding.facts.class == Some(RuleClass::Build) && lines.contains(&(path, start.line)))
    });
}

/// The identity of a mistake, independent of the name that an overlay or release gives the object.
fn cause(finding: &Finding) -> impl Ord + use<> {
    let mut message = finding.message.clone();
    if let Some(object) = &finding.object {
        for name in [
            format!("`{}`", object.name),
            format!("`{}`", object.namespace),
            object.kind.clone(),
        ] {
            message = message.replace(&name, "");
        }
    }
    // A container can have the name of its object, but not its prefix.
    if let Some(container) = &finding.container {
        message = message.replace(&format!("`{container}`"), "");
    }
    let place = &finding.place;
    (
        place.path.clone(),
        place.span(),
        finding.rule.clone(),
        finding.case.clone(),
        finding.facts.suppression.is_some(),
        message,
    )
}
