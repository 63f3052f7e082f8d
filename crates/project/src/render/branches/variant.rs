//! A chart with some assignments. Only the templates that read a changed key are rendered again.

use std::hash::BuildHasher;
use std::sync::Arc;

use rustc_hash::{FxBuildHasher, FxHashMap, FxHashSet};
use seaworthy_base::span::Span;
use seaworthy_helm::{ErrorKind, TemplateRun, Trials, ValueKey, ValueKeys};
use seaworthy_yaml::Tree;

use super::assignment::ValueAssignment;
use super::release_names;

/// The output of all templates for some assignments.
#[derive(Clone, Default)]
pub(super) struct Variant {
    pub(super) assignments: Vec<Arc<ValueAssignment>>,
    pub(super) templates: Vec<Arc<RenderedTemplate>>,
}

/// The output of one template. Variants share it if their values make no difference to it.
pub(super) struct RenderedTemplate {
    /// Its name in Helm's output.
    pub(super) name: String,
    pub(super) path: Arc<str>,
    pub(super) run: TemplateRun,
    pub(super) tree: Tree,
    /// That of the output.
    pub(super) hash: u64,
    pub(super) release_names: Vec<Span>,
    /// The keys that it read, with `true`, and the keys above them.
    keys: FxHashMap<ValueKey, bool>,
}

impl Variant {
    /// Renders the chart with other assignments. `None` if the schema refuses them, or the budget runs out.
    ///
    /// `changed` are the keys whose values differ from those of this variant.
    pub(super) fn with(
        &self,
        trials: &mut Trials<'_>,
        assignments: Vec<Arc<ValueAssignment>>,
        changed: &[ValueKey],
        checks: bool,
    ) -> Option<Self> {
        let is_affected = |template: &RenderedTemplate| {
            changed
                .iter()
                .any(|key| template.reads(trials.keys(), *key))
        };
        let changes_others = self
            .templates
            .iter()
            .any(|template| template.run.changes_values && is_affected(template));
        let kept = self.templates.iter().filter(|template| {
            !changes_others && !template.run.changes_values && !is_affected(template)
        });
        let kept: FxHashSet<_> = kept.map(|template| template.name.as_str()).collect();
        let layers = assignments
            .iter()
            .map(|assignment| assignment.layer.clone());
        let trial = trials.run(layers.collect(), &|name| !kept.contains(name), checks);
        if !trial.errors.is_empty() {
            return None;
        }
        let known: FxHashMap<_, _> = self
            .templates
            .iter()
            .map(|template| (template.name.as_str(), template))
            .collect();
        let templates = trial
            .templates
            .into_iter()
            .map(|(path, name, run)| match run {
                Some(run) => Some(Arc::new(RenderedTemplate::new(
                    name,
                    path,
                    run,
                    trials.keys(),
                ))),
                None => known.get(name.as_str()).copied().cloned(),
            });
        Some(Self {
            templates: templates.collect::<Option<_>>()?,
            assignments,
        })
    }

    /// Renders the chart with one more assignment.
    pub(super) fn and(
        &self,
        trials: &mut Trials<'_>,
        assignment: Arc<ValueAssignment>,
        checks: bool,
    ) -> Option<Self> {
        let key = assignment.key;
        self.with(
            trials,
            [&self.assignments[..], &[assignment]].concat(),
            &[key],
            checks,
        )
    }

    /// The errors of all templates.
    pub(super) fn errors(
        &self,
    ) -> impl Iterator<Item = (&RenderedTemplate, &seaworthy_helm::Error)> {
        self.templates.iter().flat_map(|template| {
            template
                .run
                .errors
                .iter()
                .map(move |error| (&**template, error))
        })
    }

    /// The first place at which the chart refuses the values on purpose, or needs a cluster.
    pub(super) fn refusal(&self) -> Option<(&RenderedTemplate, &seaworthy_helm::Error)> {
        self.errors()
            .find(|(_, error)| !matches!(error.kind, ErrorKind::Execution | ErrorKind::Output))
    }
}

impl RenderedTemplate {
    fn new(name: String, path: Arc<str>, run: TemplateRun, all: &ValueKeys) -> Self {
        let mut keys = FxHashMap::default();
        for read in &run.reads {
            if keys.insert(read.key, true).is_none() {
                for above in all.ancestors(read.key).skip(1) {
                    keys.entry(above).or_default();
                }
            }
        }
        Self {
            name,
            path,
            hash: FxBuildHasher.hash_one(&run.output.text),
            tree: Tree::from_yaml(&run.output.text),
            release_names: release_names(&run.output),
            run,
            keys,
        }
    }

    /// Whether it read the key, something below it, or something that contains it.
    fn reads(&self, all: &ValueKeys, key: ValueKey) -> bool {
        self.keys.contains_key(&key)
            || all
                .ancestors(key)
                .any(|above| self.keys.get(&above) == Some(&true))
    }
}
