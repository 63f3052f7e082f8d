//! Matches findings with baseline entries.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use super::key::FindingKey;

/// Pairs each new key with one old key at most, and returns the index of that key. `None` takes no part.
///
/// Exact matches come first, then moved objects, then renamed containers.
pub(super) fn pair(
    old: Vec<Option<FindingKey>>,
    new: Vec<Option<FindingKey>>,
) -> Vec<Option<usize>> {
    let mut pairing = Pairing {
        found: vec![None; new.len()],
        old,
        new,
    };
    pairing.pair_equal(FindingKey::clone);
    pairing.pair_equal(without_path);
    let renamed = renamed_containers(&pairing.old, &pairing.new);
    pairing.pair_equal(|known| {
        let container = known.container.clone();
        let name = container.map(|name| (known.object.clone(), name));
        let renamed = name.and_then(|name| renamed.get(&name).cloned());
        FindingKey {
            container: renamed.or_else(|| known.container.clone()),
            ..without_path(known)
        }
    });
    pairing.found
}

/// The keys that are not paired yet, and the pairs so far.
struct Pairing {
    old: Vec<Option<FindingKey>>,
    new: Vec<Option<FindingKey>>,
    found: Vec<Option<usize>>,
}

impl Pairing {
    fn pair_equal(&mut self, alike: impl Fn(&FindingKey) -> FindingKey) {
        let mut open: HashMap<FindingKey, Vec<usize>> = HashMap::new();
        for (index, key) in self.old.iter().enumerate().rev() {
            if let Some(key) = key {
                open.entry(alike(key)).or_default().push(index);
            }
        }
        for (key, found) in self.new.iter_mut().zip(&mut self.found) {
            if let Some(index) = key
                .as_ref()
                .and_then(|key| open.get_mut(&alike(key))?.pop())
            {
                (*key, self.old[index], *found) = (None, None, Some(index));
            }
        }
    }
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
type ContainerKey = (Option<Arc<str>>, Arc<str>);

/// Maps old container names to new ones. A container counts as renamed if it has exactly the same findings.
fn renamed_containers(
    old: &[Option<FindingKey>],
    new: &[Option<FindingKey>],
) -> HashMap<ContainerKey, Arc<str>> {
    let mut fresh = by_container(new.iter().flatten());
    let mut renamed = HashMap::new();
    for (old, findings) in by_container(old.iter().flatten()) {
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
) -> BTreeMap<ContainerKey, Vec<FindingKey>> {
    let mut containers = BTreeMap::<ContainerKey, Vec<FindingKey>>::new();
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
