//! Renders a chart many times with different values, and says what each template read.

use std::cell::RefCell;
use std::sync::{Arc, Mutex, PoisonError};

use seaworthy_base::budget::Budget;
use seaworthy_base::span::{RenderedText, Span};

use super::{RenderRun, TemplateFile, is_partial, with_large_stack};
use crate::context::Context;
use crate::template::{self, Executor, Heap, TextSource, Trace};
use crate::{
    BranchId, Chart, ChartOutput, Error, Release, ValueKey, ValueKeys, ValuesLayer, output,
};

/// Renders one chart with one set of values after another. [`Chart::with_trials`] creates it.
pub struct Trials<'c> {
    chart: &'c Chart,
    release: Release,
    /// How many layers of its values all trials share.
    shared: usize,
    budget: &'c Budget,
    keys: ValueKeys,
}

/// The result of one template file.
#[derive(Debug, Default)]
pub struct TemplateRun {
    /// The text as the template printed it, even if it is not YAML. Empty if the template stopped.
    pub printed: String,
    /// The documents that could be read. Its files are those of the whole rendering.
    pub output: RenderedText,
    /// Why the template stopped, or why its output is not YAML.
    pub errors: Vec<Error>,
    /// What it read from the values, in order.
    pub reads: Vec<ValueRead>,
    /// The branches that it entered.
    pub branches: Vec<BranchId>,
    /// Whether it changed the values, which other templates then see.
    pub changes_values: bool,
}

/// An expression that reads a key of the values.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ValueRead {
    /// The key.
    pub key: ValueKey,
    /// An index into the files of the output.
    pub file: u32,
    /// The expression.
    pub span: Span,
}

/// The result of [`Trials::run`].
#[derive(Debug, Default)]
pub struct Trial {
    /// The path of each template that takes part, with its name in Helm's output and its result. A skipped one has no result.
    pub templates: Vec<(Arc<str>, String, Option<TemplateRun>)>,
    /// The errors that belong to no template, such as values that break the schema.
    pub errors: Vec<Error>,
}

impl Chart {
    /// Calls `work` with a renderer for many trials. All of them use `release`, and are charged to `budget`.
    pub fn with_trials<T: Send>(
        &self,
        release: &Release,
        budget: &Budget,
        work: impl FnOnce(&mut Trials<'_>) -> T + Send,
    ) -> Option<T> {
        let work = Mutex::new(Some(work));
        with_large_stack(|| {
            let work = work.lock().unwrap_or_else(PoisonError::into_inner).take()?;
            Some(work(&mut Trials {
                chart: self,
                release: release.clone(),
                shared: release.values.len(),
                budget,
                keys: ValueKeys::default(),
            }))
        })
    }
}

impl Trials<'_> {
    /// The keys that the trials so far have met.
    #[must_use]
    pub const fn keys(&self) -> &ValueKeys {
        &self.keys
    }

    /// The values that all trials start from, as the templates see them.
    #[must_use]
    pub fn defaults(&mut self) -> serde_json::Value {
        self.release.values.truncate(self.shared);
        let heap = Heap::within(self.budget);
        let context = context(self.chart, &self.release, &heap);
        let values = super::Instance::resolve(&context)
            .ok()
            .map(|(_, values)| values.into());
        values
            .filter(|values| heap.spend_walk(*values, 0))
            .map(template::to_serde)
            .unwrap_or_default()
    }

    /// Renders the templates whose names `runs` accepts. Without `checks`, it only prints them: it ignores the schema, and reads no YAML.
    pub fn run(
        &mut self,
        values: Vec<ValuesLayer>,
        runs: &dyn Fn(&str) -> bool,
        checks: bool,
    ) -> Trial {
        self.release.values.truncate(self.shared);
        self.release.values.extend(values);
        self.release.skip_schema_validation = !checks;
        let heap = Heap::within(self.budget);
        let context = context(self.chart, &self.release, &heap);
        let mut run = RenderRun::new(&context);
        let mut trial = Trial::default();
        match run.prepare() {
            Ok((mut engine, values)) if run.rendering.errors.is_empty() => {
                let mut trace = Box::new(Trace {
                    keys: std::mem::take(&mut self.keys),
                    ..Trace::default()
                });
                trace.keys.label(values.into(), ValueKey::ROOT, 0);
                engine.trace = Some(trace);
                let templates = std::mem::take(&mut run.templates);
                for template in templates
                    .iter()
                    .filter(|template| !is_partial(template.name))
                {
                    let result =
                        runs(template.name).then(|| run.run_alone(&mut engine, template, checks));
                    trial.templates.push((
                        self.chart.files[template.file].path.clone(),
                        template.name.to_owned(),
                        result,
                    ));
                }
                self.keys = engine.trace.map(|trace| trace.keys).unwrap_or_default();
            }
            Ok(_) => trial.errors = run.rendering.errors,
            Err(error) => trial.errors.push(error),
        }
        trial
            .errors
            .extend(heap.charge(self.budget).map_err(Error::from).err());
        trial
    }
}

fn context<'a>(chart: &'a Chart, release: &'a Release, heap: &'a Heap) -> Context<'a> {
    let paths = RefCell::new(chart.files.iter().map(|file| file.path.clone()).collect());
    Context {
        chart,
        release,
        heap,
        paths,
    }
}

impl<'a> RenderRun<'_, 'a> {
    /// Executes one template, and takes everything that it produced.
    fn run_alone(
        &mut self,
        engine: &mut Executor<'a>,
        template: &TemplateFile<'a>,
        checks: bool,
    ) -> TemplateRun {
        engine.frames.clear();
        let executed = self.execute(engine, template);
        let (file, mut failure) =
            executed.map_or_else(|error| (None, Some(error)), |file| (file, None));
        let printed = file
            .as_ref()
            .map(|file| file.printed().to_owned())
            .unwrap_or_default();
        if let Some(file) = file.filter(|file| checks && !file.name.ends_with("NOTES.txt")) {
            failure = output::write(
                self.context,
                &[],
                &[file],
                &engine.frames,
                &mut self.rendering,
            )
            .err();
        }
        let ChartOutput {
            mut output,
            mut errors,
            ..
        } = std::mem::take(&mut self.rendering);
        output.files = self.context.paths.borrow().clone();
        errors.extend(failure);
        let mut run = TemplateRun {
            printed,
            output,
            errors,
            ..TemplateRun::default()
        };
        if let Some(trace) = &mut engine.trace {
            let read = |(key, site): (_, TextSource)| ValueRead {
                key,
                file: site.file,
                span: site.span,
            };
            let branch = |(site, is_body): (TextSource, _)| BranchId {
                file: site.file,
                start: site.span.start,
                is_body,
            };
            run.reads = trace.reads.drain(..).map(read).collect();
            run.branches = trace.branches.drain(..).map(branch).collect();
            run.changes_values = std::mem::take(&mut trace.changes_values);
        }
        run
    }
}
