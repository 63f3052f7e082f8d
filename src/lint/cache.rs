//! Keeps the results of unchanged files and sets from one keystroke to the next.

use std::hash::Hash;
use std::sync::{Arc, Mutex, PoisonError};

use seaworthy_api::CustomKinds;
use seaworthy_base::value::Date;
use seaworthy_project::render::{Memo, Resource};
use seaworthy_project::source::Project;

use super::file_set::FileSet;
use super::{Input, SetResult};

/// Results by the content that they were made from. It must be replaced when the rules, schemas or configuration change.
#[derive(Debug, Default)]
pub struct ResultCache {
    files: Memo<Definitions>,
    /// Keys contain the addresses of the renderings and the kinds, so each result keeps those alive.
    sets: Memo<(SetResult, FileSet, Arc<CustomKinds>)>,
    kinds: Mutex<Arc<CustomKinds>>,
}

/// The CRDs and the Flux and Argo CD objects of one file.
type Definitions = (CustomKinds, Vec<Resource>);

impl ResultCache {
    /// Drops everything that was not used since the last call.
    pub fn evict_unused(&self) {
        self.files.evict_unused();
        self.sets.evict_unused();
    }

    /// Returns the kinds of the previous run if they are equal to these.
    pub(super) fn kinds(&self, kinds: CustomKinds) -> Arc<CustomKinds> {
        let mut previous = self.kinds.lock().unwrap_or_else(PoisonError::into_inner);
        if **previous != kinds {
            *previous = Arc::new(kinds);
        }
        previous.clone()
    }

    pub(super) fn set(
        &self,
        set: &FileSet,
        inputs: &[Input],
        kinds: &Arc<CustomKinds>,
        today: Date,
        check: impl FnOnce() -> SetResult,
    ) -> SetResult {
        let texts: Vec<_> = inputs
            .iter()
            .map(|input| {
                (
                    &input.path,
                    input.kind,
                    &input.purpose,
                    input.text.as_ref().ok(),
                )
            })
            .collect();
        let parts = set.parts.iter().map(|part| {
            let owner = part
                .unit
                .owner
                .as_ref()
                .map(|owner| (&owner.kind, &owner.namespace, &owner.name));
            (
                Arc::as_ptr(&part.unit.rendering),
                owner,
                &part.name,
                &part.purpose,
                part.is_replaced,
                part.is_requested,
            )
        });
        let context = (
            set.title(set.grouped_by),
            set.may_hold_patches,
            set.may_be_patched,
            set.is_undeployed,
            set.is_in_failed_build,
            &set.cluster.git_hosts,
            &set.unlisted,
            today,
        );
        let key = (
            texts,
            parts.collect::<Vec<_>>(),
            context,
            Arc::as_ptr(kinds),
        );
        self.sets
            .get(key, &Project::default(), |_| {
                (check(), set.clone(), kinds.clone())
            })
            .0
            .clone()
    }
}

pub(super) fn definitions(
    cache: Option<&ResultCache>,
    key: impl Hash,
    parse: impl FnOnce() -> Definitions,
) -> Definitions {
    match cache {
        Some(cache) => Arc::unwrap_or_clone(cache.files.get(key, &Project::default(), |_| parse())),
        None => parse(),
    }
}
