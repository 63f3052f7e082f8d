//! The state of one build: the files that were read, the origins, the notes and the work that is left.

use std::collections::BTreeSet;
use std::rc::Rc;
use std::sync::Arc;

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::budget::Budget;
use seaworthy_base::files::ProjectFiles;
use seaworthy_base::span::{
    Gap, Location, Origin, OriginId, OriginRole, RenderedText, SourceId, Span,
};

use super::accumulate::{Accumulation, Layer};
use super::charts::ChartGenerators;
use super::resource::BuildResource;
use super::{Build, BuildOptions, Error, Note, NoteKind, Result, Value, emit};

/// Limits time and memory on hostile input. One unit is about one comparison, or one byte that is kept.
const WORK_LIMIT: usize = 400_000_000;
/// The units of work in one step of a [`Budget`].
const WORK_PER_STEP: usize = 10;
/// The work of one value, without its text.
pub(super) const VALUE_WORK: usize = 200;
/// How deep values can be nested: all walks over them are recursive.
pub(super) const DEPTH_LIMIT: usize = 150;

/// One build in progress. It owns the origins of all values that it returns.
pub struct Builder<'f> {
    pub(super) files: &'f dyn ProjectFiles,
    pub(super) options: BuildOptions,
    pub(super) output: RenderedText,
    sources: FxHashMap<Arc<str>, SourceId>,
    pub(super) notes: Vec<Note>,
    noted: FxHashSet<Location>,

    /// For the origin of a mapping, the keys that patches removed from it.
    pub(super) removed: emit::RemovedKeys,
    /// Keys and scalars that JSON cannot hold, with the reason. They fail the build only if they reach the output.
    pub(super) unwritable: FxHashMap<OriginId, String>,
    /// The schema or version of the first `openapi` field. It applies to everything that is built after it.
    pub(super) openapi: Option<Rc<Value>>,
    /// The lists that have a schema in a comment.
    pub(super) commented_merge_keys: FxHashMap<OriginId, Rc<str>>,
    pub(super) absent_submodules: BTreeSet<String>,
    pub(super) charts: ChartGenerators,
    work: usize,
    /// The steps that `budget` was charged for.
    steps: usize,
    budget: Option<&'f Budget>,
}

impl<'f> Builder<'f> {
    /// Starts a build that reads from `files`.
    #[must_use]
    pub fn new(files: &'f dyn ProjectFiles, options: BuildOptions) -> Self {
        Self {
            files,
            options,
            output: RenderedText::default(),
            sources: FxHashMap::default(),
            notes: Vec::new(),
            noted: FxHashSet::default(),

            removed: FxHashMap::default(),
            unwritable: FxHashMap::default(),
            openapi: None,
            commented_merge_keys: FxHashMap::default(),
            absent_submodules: BTreeSet::new(),
            charts: ChartGenerators::default(),
            work: 0,
            steps: 0,
            budget: None,
        }
    }

    /// Charges the work to a budget. The build fails if that runs out.
    #[must_use]
    pub fn within(self, budget: &'f Budget) -> Self {
        Self {
            budget: Some(budget),
            ..self
        }
    }

    /// Builds `kustomization` as if it were the file in `directory`. `objects` come before its `resources`.
    ///
    /// # Errors
    ///
    /// When `kustomize build` would fail.
    pub fn build(
        &mut self,
        directory: &str,
        kustomization: &Value,
        objects: Vec<Value>,
    ) -> Result<Vec<Value>> {
        let file = self.check_kustomization(kustomization.clone())?;
        self.note_absent_submodules("");
        let mut set = Accumulation {
            resources: self
                .objects_of(objects)?
                .into_iter()
                .map(BuildResource::new)
                .collect(),
            has_gap: !self.output.gaps.is_empty(),
            ..Accumulation::default()
        };
        let layer = Layer {
            directory,
            file: &file,
            parent: None,
        };
        self.accumulate(&layer, &mut set)?;
        self.finalize(&file, set)
    }

    /// Writes the objects as `kustomize build` does.
    #[must_use]
    pub fn finish(mut self, objects: Result<Vec<Value>>) -> Build {
        self.add_chart_gaps();
        let written = objects.as_deref().unwrap_or_default();
        let removals = emit::documents(written, &self.removed, &mut self.output);
        Build {
            rendered: self.output,
            error: objects.err(),
            notes: self.notes,
            removals,
        }
    }

    /// An error at the place where a value was written.
    pub fn error(&self, at: OriginId, message: impl Into<String>) -> Error {
        Error {
            location: Some(self.location(at)),
            ..Error::unplaced(message.into())
        }
    }

    /// The file and the characters where a value was written.
    #[must_use]
    pub fn place(&self, origin: OriginId) -> (Arc<str>, Span) {
        (self.path_of(origin).into(), self.location(origin).span)
    }

    /// Records something that cannot be rendered.
    pub fn add_gap(&mut self, at: OriginId, reason: String) {
        let location = self.location(at);
        if self.noted.insert(location) {
            self.output.gaps.push(Gap { location, reason });
        }
    }

    pub(super) fn fail<T>(&self, at: &Value, message: impl Into<String>) -> Result<T> {
        Err(self.error(at.origin, message))
    }

    /// The value of a key that must be set.
    pub(super) fn require<'v>(&self, entry: &'v Value, key: &str) -> Result<&'v Value> {
        match entry.get(key) {
            Some(value) if !value.is_scalar() || !value.text().is_empty() => Ok(value),
            _ => self.fail(entry, format!("entry has no `{key}`")),
        }
    }

    /// Fails unless `value` is what `expected` names, as [`Value::type_name`] does.
    pub(super) fn expect(&self, is_right: bool, value: &Value, expected: &str) -> Result {
        if is_right {
            return Ok(());
        }
        self.fail(
            value,
            format!(
                "kustomize expects {expected} here, not {}",
                value.type_name()
            ),
        )
    }

    /// Records a mistake that does not stop the build, once for each place.
    pub(super) fn note(&mut self, kind: NoteKind, mistake: Error) {
        let Error {
            location,
            message,
            help,
        } = mistake;
        if let Some(location) = location.filter(|&location| self.noted.insert(location)) {
            self.notes.push(Note {
                kind,
                location,
                message,
                help,
            });
        }
    }

    /// The index of a file in the output, where it is added if necessary.
    pub fn source(&mut self, path: &str) -> SourceId {
        if let Some(&source) = self.sources.get(path) {
            return source;
        }
        let source = SourceId(self.output.files.len() as u32);
        self.output.files.push(path.into());
        self.sources.insert(path.into(), source);
        source
    }

    /// Returns the location of a value.
    #[must_use]
    pub fn location(&self, origin: OriginId) -> Location {
        let origin = self.output.origins.chain(origin).next();
        origin.map(|origin| origin.location).unwrap_or_default()
    }

    /// The file in which a value was written.
    pub(super) fn path_of(&self, origin: OriginId) -> &str {
        let index = self.location(origin).source.0 as usize;
        self.output.files.get(index).map_or("", |path| path)
    }

    pub(super) fn new_origin(&mut self, location: Location, role: OriginRole) -> OriginId {
        self.output.origins.add(Origin {
            location,
            role,
            previous: None,
        })
    }

    /// The origin of a value that is to be edited at `first`, and that also depends on or replaces `then`.
    pub(super) fn chain(&mut self, first: OriginId, then: OriginId) -> OriginId {
        const LINKS: usize = 8;
        let origins = &mut self.output.origins;
        let links: Vec<Origin> = origins.chain(first).take(LINKS).copied().collect();
        self.work += links.len() * size_of::<Origin>();
        links.iter().rev().fold(then, |previous, link| {
            origins.add(Origin {
                previous: Some(previous),
                ..*link
            })
        })
    }

    pub(super) fn record_removal(&mut self, parent: OriginId, key: &str, by: OriginId) {
        let location = self.location(by);
        self.removed
            .entry(parent)
            .or_default()
            .push((key.to_owned(), location));
    }

    /// Counts work, and fails at `at` when there is too much.
    pub(super) fn spend(&mut self, work: usize, at: OriginId) -> Result {
        self.work = self.work.saturating_add(work);
        let steps = self.work.min(WORK_LIMIT) / WORK_PER_STEP - self.steps;
        self.steps += steps;
        let is_over_budget = self
            .budget
            .is_some_and(|budget| budget.spend(steps).is_err());
        if is_over_budget || self.work > WORK_LIMIT {
            let error = self.error(at, "kustomization is too large for seaworthy to build");
            return Err(error.help("check the output of `kustomize build` instead"));
        }
        Ok(())
    }

    /// Counts the work of so many steps of a [`Budget`].
    pub(super) fn spend_steps(&mut self, steps: usize, at: OriginId) -> Result {
        self.spend(steps.saturating_mul(WORK_PER_STEP), at)
    }

    /// Counts the work of copying or walking a value that is `depth` levels below its object.
    pub(super) fn spend_on(&mut self, value: &Value, depth: usize) -> Result {
        self.check_depth(depth, value.origin)?;
        let keys: usize = value.entries().iter().map(|entry| entry.key.len()).sum();
        self.spend(VALUE_WORK / 2 + keys + value.text().len(), value.origin)?;
        value
            .children()
            .try_for_each(|child| self.spend_on(child, depth + 1))
    }

    pub(super) fn check_depth(&self, depth: usize, at: OriginId) -> Result {
        if depth > DEPTH_LIMIT {
            return Err(self.error(at, format!("nested more than {DEPTH_LIMIT} levels deep")));
        }
        Ok(())
    }
}
