//! Finds files that kustomizations no longer use: unlisted versions of objects that are built from other files.

use std::sync::Arc;

use rustc_hash::{FxHashMap, FxHashSet};

use super::Input;
use super::file_set::{FileSet, GroupedBy};
use crate::finding::{Entry, Finding, Severity};
use crate::manifest::ObjectSet;
use crate::source::SourceKind;

/// The kind and name of an object.
type Identity = (String, String);

/// The objects that are built, and the files that might be old patches of them.
#[derive(Clone, Debug, Default)]
pub(super) struct Leftovers {
    built: FxHashSet<Identity>,
    /// The objects of each file that no kustomization lists.
    unlisted: FxHashMap<Arc<str>, Vec<Identity>>,
    /// The directories with a kustomization, which would list the files that are in use.
    directories: FxHashSet<String>,
}

impl Leftovers {
    /// Records the objects of a set.
    pub(super) fn of(file_set: &FileSet, inputs: &[Input], set: &ObjectSet) -> Self {
        let mut leftovers = Self::default();
        let kustomizations = inputs
            .iter()
            .filter(|input| input.kind == SourceKind::Kustomization);
        leftovers
            .directories
            .extend(kustomizations.map(|input| directory(&input.path).to_owned()));
        for object in set.objects.iter().filter(|_| file_set.may_hold_patches) {
            let identity = (object.kind.to_string(), object.name.to_string());
            let source = object.source.0 as usize;
            if source >= file_set.sources.len() {
                leftovers.built.insert(identity);
            } else if file_set.grouped_by == GroupedBy::Directory {
                let file = leftovers
                    .unlisted
                    .entry(inputs[source].path.clone())
                    .or_default();
                file.push(identity);
            }
        }
        leftovers
    }

    /// Adds the records of another set.
    pub(super) fn add(&mut self, other: Self) {
        self.built.extend(other.built);
        self.directories.extend(other.directories);
        self.unlisted.extend(other.unlisted);
    }

    /// Lowers the findings in leftover files to `info`, except exposed secrets, and notes the reason in the coverage.
    pub(super) fn demote(mut self, findings: &mut [Finding], entries: &mut [Entry]) {
        let lacks_required_field =
            |finding: &&Finding| finding.is_missing && finding.server.is_some();
        let incomplete: FxHashSet<_> = findings
            .iter()
            .filter(lacks_required_field)
            .map(|finding| &finding.place.path)
            .collect();
        self.unlisted.retain(|path, file| {
            (self.directories.contains(directory(path)) || incomplete.contains(path))
                && file.iter().all(|object| self.built.contains(object))
        });
        for finding in findings {
            if self.unlisted.contains_key(&finding.place.path) && *finding.group != *"secrets" {
                finding.severity = Severity::Info;
            }
        }
        for entry in entries
            .iter_mut()
            .filter(|entry| self.unlisted.contains_key(&entry.path))
        {
            "patch or copy that no kustomization lists: findings are `info`"
                .clone_into(&mut entry.reason);
        }
    }
}

fn directory(path: &str) -> &str {
    path.rsplit_once('/').map_or("", |(directory, _)| directory)
}
