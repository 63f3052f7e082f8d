//! Matches findings with baseline entries.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use super::Entry;
use super::key::FindingKey;
use crate::finding::{Finding, Suppression, SuppressionKind};

/// Suppresses one finding per entry and returns the unused entries.
///
/// Exact matches come first, then moved objects, then renamed containers.
pub(super) fn suppress_matching<'e>(
    entries: &'e [Entry],
    mut new: Vec<(FindingKey, &mut Finding)>,
) -> Vec<&'e Entry> {
    let mut left: Vec<_> = entries.iter().map(Some).collect();
    suppress_equal(&mut left, &mut new, FindingKey::clone);
    suppress_equal(&mut left, &mut new, without_path);
    let renamed = renamed_containers(&left, &new);
    suppress_equal(&mut left, &mut new, |known| {
        let container = known.container.clone();
        let name = container.map(|name| (known.object.clone(), name));
        let renamed = name.and_then(|name| renamed.get(&name).cloned());
        FindingKey {
            container: renamed.or_else(|| known.container.clone()),
            ..without_path(known)
        }
    });
    left.into_iter().flatten().collect()
}

/// Suppresses each finding that matches an entry, and removes both from the lists.
fn suppress_equal(
    left: &mut [Option<&Entry>],
    new: &mut Vec<(FindingKey, &mut Finding)>,
    alike: impl Fn(&FindingKey) -> FindingKey,
) {
    let mut open: HashMap<FindingKey, Vec<usize>> = HashMap::new();
    for (index, entry) in left.iter().enumerate().rev() {
        if let Some(entry) = entry {
            open.entry(alike(&entry.known)).or_default().push(index);
        }
    }
    new.retain_mut(|(known, finding)| {
        let index = open.get_mut(&alike(known)).and_then(Vec::pop);
        let Some(entry) = index.and_then(|index| left[index].take()) else {
            return true;
        };
        let by_baseline = |place| Suppression {
            place,
            reason: String::new(),
            peer: None,
            kind: SuppressionKind::Baseline,
        };
        finding.suppressed = entry.place.clone().map(by_baseline).map(Box::new);
        false
    });
}

/// Drops the path, unless the finding has no object to identify it.
fn without_path(known: &FindingKey) -> FindingKey {
    let path = if known.object.is_some() {
        Arc::default()
    } else {
        known.path.clone()
    };
    FindingKey {
        path,
        ..known.clone()
    }
}

/// A container, by its object and its name.
type Container = (Option<Arc<str>>, Arc<str>);

/// Maps old container names to new ones. A container counts as renamed if it has exactly the same findings.
fn renamed_containers(
    left: &[Option<&Entry>],
    new: &[(FindingKey, &mut Finding)],
) -> HashMap<Container, Arc<str>> {
    let mut fresh = by_container(new.iter().map(|(known, _)| known));
    let mut renamed = HashMap::new();
    for (old, findings) in by_container(left.iter().flatten().map(|entry| &entry.known)) {
        let mut alike = fresh.iter().filter(|(_, own)| **own == findings);
        let same = alike.find(|(container, _)| container.0 == old.0);
        if let Some(container) = same.map(|(container, _)| container.clone()) {
            fresh.remove(&container);
            renamed.insert(old, container.1);
        }
    }
    renamed
}

/// The findings of each container, without its name, sorted.
fn by_container<'k>(
    all: impl Iterator<Item = &'k FindingKey>,
) -> BTreeMap<Container, Vec<FindingKey>> {
    let mut containers = BTreeMap::<Container, Vec<FindingKey>>::new();
    for known in all {
        if let Some(container) = &known.container {
            let container = (known.object.clone(), container.clone());
            containers.entry(container).or_default().push(FindingKey {
                container: None,
                ..without_path(known)
            });
        }
    }
    containers.values_mut().for_each(|findings| findings.sort());
    containers
}
