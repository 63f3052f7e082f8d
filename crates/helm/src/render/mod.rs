//! The steps of `helm template`, in Helm's order.

mod trial;

use std::cell::RefCell;
use std::cmp::Reverse;
use std::hash::BuildHasher;
use std::sync::Arc;

use seaworthy_base::budget::Budget;
use seaworthy_base::span::Span;
use seaworthy_json_schema::ValuesSchema;
use seaworthy_yaml::Syntax;

use super::context::Context;
use super::error::OVER_LIMIT;
use super::instance::{Instance, section};
use super::output::{self, RenderedFile};
use super::template::{
    self, Dialect, Executor, GoMap, GoMapEntry, GoValue, Heap, MapKind, ParsedTemplate, TextSource,
    TracedText, WrittenValue,
};
use super::{Chart, ChartOutput, Error, ErrorCause, ErrorKind, Release};

pub use trial::{TemplateRun, Trial, Trials, ValueRead};

/// Enough for the deepest nesting that the engine allows, even without optimization. Only the part in use takes memory.
const STACK_BYTES: usize = 64 << 20;
/// The work of starting a thread with that stack.
const THREAD_STEPS: usize = 4000;
/// Upper limit for the errors of one rendering.
pub(super) const MAX_ERRORS: usize = 50;

impl Chart {
    /// Renders the chart. If there are no errors and no gaps, the text equals the output of `helm template`.
    #[must_use]
    pub fn render(&self, release: &Release) -> ChartOutput {
        self.render_within(release, &Budget::unlimited())
    }

    /// Like [`Self::render`]. If the budget runs out, the rendering has an error of the kind [`ErrorKind::Limit`].
    #[must_use]
    pub fn render_within(&self, release: &Release, budget: &Budget) -> ChartOutput {
        with_large_stack(|| {
            let heap = Heap::within(budget);
            let paths = RefCell::new(self.files.iter().map(|file| file.path.clone()).collect());
            let context = Context {
                chart: self,
                release,
                heap: &heap,
                paths,
            };
            let mut run = RenderRun::new(&context);
            let rendered = run.render();
            let charged = heap.charge(budget).map_err(Error::from);
            run.rendering.errors.extend(rendered.and(charged).err());
            run.rendering.output.files = context.paths.take();
            run.rendering
        })
    }
}

/// Executes a Go template of an Argo CD ApplicationSet.
///
/// # Errors
/// Go's message if the template cannot be parsed or executed. Also if the budget runs out.
pub fn expand(
    text: &str,
    data: &serde_json::Value,
    missing_key_is_error: bool,
    budget: &Budget,
) -> Result<String, String> {
    if !text.contains("{{") {
        return Ok(text.to_owned());
    }
    let data = data.to_string();
    let over_limit = |_| OVER_LIMIT.to_owned();
    budget
        .spend(THREAD_STEPS + text.len() + data.len())
        .map_err(over_limit)?;
    with_large_stack(|| {
        let heap = Heap::within(budget);
        let data = WrittenValue::parse(&data, Syntax::Json).map_err(|error| error.message)?;
        let mut engine = Executor::new(&heap, Dialect::ArgoCd);
        engine.missing_key_is_error = missing_key_is_error;
        let unit = |template| ParsedTemplate {
            name: "",
            text: TracedText::new(text, TextSource::default()),
            template: Arc::new(template),
        };
        template::parse(text)
            .and_then(|template| engine.add(unit(template)))
            .map_err(|error| error.message)?;
        let out = engine.execute("", data.to_value(&heap, &TracedText::default()));
        heap.charge(budget).map_err(over_limit)?;
        out.map(|out| out.text).map_err(|failure| failure.message)
    })
}

pub(super) fn with_large_stack<T: Send>(work: impl Fn() -> T + Sync) -> T {
    std::thread::scope(|scope| {
        match std::thread::Builder::new()
            .stack_size(STACK_BYTES)
            .spawn_scoped(scope, &work)
        {
            Ok(thread) => thread
                .join()
                .unwrap_or_else(|panic| std::panic::resume_unwind(panic)),
            Err(_) => work(),
        }
    })
}

/// A file under `templates/` of an enabled chart.
struct TemplateFile<'a> {
    /// Such as `app/charts/db/templates/service.yaml`, with the names of the charts, not of their directories.
    name: &'a str,
    base_path: GoValue<'a>,
    file: usize,
    /// The value of `$`.
    root: &'a GoMap<'a>,
}

struct RenderRun<'r, 'a> {
    context: &'r Context<'a>,
    rendering: ChartOutput,
    templates: Vec<TemplateFile<'a>>,
    crds: Vec<(String, usize)>,
}

impl<'r, 'a> RenderRun<'r, 'a> {
    fn new(context: &'r Context<'a>) -> Self {
        Self {
            context,
            rendering: ChartOutput::default(),
            templates: Vec::new(),
            crds: Vec::new(),
        }
    }

    /// Merges the values and parses the templates. Returns the engine and the values.
    fn prepare(&mut self) -> Result<(Executor<'a>, &'a GoMap<'a>), Error> {
        let (context, chart) = (self.context, self.context.chart);
        if chart.is_library() && !chart.allows_gaps {
            return Err(Error::new(
                ErrorKind::Chart,
                "library charts are not installable",
                None,
            ));
        }
        let missing: Vec<_> = chart
            .root
            .missing()
            .map(|dependency| dependency.remote.name.as_str())
            .collect();
        if !missing.is_empty() && !chart.allows_gaps {
            return Err(Error::from_missing(&missing, context.is_v3()));
        }
        let shared = [
            ("Release", context.release_object()?),
            ("Capabilities", context.capabilities()?),
        ];
        let (root, values) = Instance::resolve(context)?;
        values.kind.set(context.values_kind());
        self.add_instance(&root, root.name, values, shared)?;
        // Later definitions replace earlier ones, so a parent can override the helpers of its subcharts.
        self.templates.sort_by_cached_key(|template| {
            Reverse((template.name.matches('/').count(), template.name))
        });

        let mut engine = Executor::new(
            context.heap,
            if context.is_v3() {
                Dialect::Helm3
            } else {
                Dialect::Helm4
            },
        );
        engine.has_missing_templates = !self.rendering.output.gaps.is_empty();
        engine.has_variables = context.release.has_variables;
        self.parse(&mut engine)?;
        Ok((engine, values))
    }

    fn render(&mut self) -> Result<(), Error> {
        let (context, chart) = (self.context, self.context.chart);
        let (mut engine, _) = self.prepare()?;
        let mut files = Vec::new();
        for template in std::mem::take(&mut self.templates) {
            // Helm executes `NOTES.txt` and then drops its output, so a `fail` in it still stops the rendering.
            if !is_partial(template.name) && self.rendering.errors.len() < MAX_ERRORS {
                files.extend(
                    self.execute(&mut engine, &template)?
                        .filter(|file| !file.name.ends_with("NOTES.txt")),
                );
                let file = &chart.files[template.file];
                let place = |source| {
                    context
                        .locate(source)
                        .unwrap_or_else(|| file.at(Span::default()))
                };
                // A file that lacks something is a gap already.
                let undecided = engine.undecided.take().filter(|_| engine.unknowns == 0);
                self.rendering.undecided.extend(undecided.map(place));
            }
        }
        context.spend(0)?;
        // Helm executes the templates in the order in which it parses them, but `SortManifests` sorts them by path.
        files.sort_by_key(|file| file.name);
        output::write(
            context,
            &self.crds,
            &files,
            &engine.frames,
            &mut self.rendering,
        )
    }

    /// Collects the files of a chart and its subcharts. Returns its `$`.
    fn add_instance(
        &mut self,
        instance: &Instance<'a>,
        path: &str,
        values: &'a GoMap<'a>,
        shared: [(&'a str, GoValue<'a>); 2],
    ) -> Result<GoValue<'a>, Error> {
        let (context, heap, package) = (self.context, self.context.heap, instance.package);
        context.spend(context.chart.files[package.metadata_file].text.len() / 8)?;
        let gaps = self.rendering.output.gaps.len();
        let subcharts = heap.empty_map();
        let own = [
            ("Values", values.into()),
            ("Chart", context.chart_object(instance)),
            ("Files", context.files_object(instance)),
            ("Subcharts", subcharts.into()),
        ];
        let root = heap.map(
            context.values_kind(),
            own.into_iter()
                .chain(shared)
                .map(|(key, value)| GoMapEntry::new(key, value)),
        );
        let base_path = heap.string(&format!("{path}/templates"));
        let is_library = package.is_library();
        // Helm does not even parse the other templates of a library chart.
        for (name, &file) in package
            .templates
            .iter()
            .filter(|(name, _)| !is_library || is_partial(name))
        {
            self.templates.push(TemplateFile {
                name: heap.alloc_str(&format!("{path}/{name}")),
                base_path,
                file,
                root,
            });
        }
        let is_crd = |name: &str| {
            context.release.include_crds
                && name.starts_with("crds/")
                && [".yaml", ".yml", ".json"]
                    .iter()
                    .any(|end| name.ends_with(end))
        };
        self.crds.extend(
            package
                .other_files
                .iter()
                .filter(|(name, _)| is_crd(name))
                .map(|(name, &file)| (format!("{path}/{name}"), file)),
        );
        for child in &instance.children {
            let values = section(context, values, child.name).unwrap_or_else(|| heap.empty_map());
            subcharts.insert(GoMapEntry::new(
                child.name,
                self.add_instance(
                    child,
                    &format!("{path}/charts/{}", child.name),
                    values,
                    shared,
                )?,
            ));
        }
        for dependency in instance
            .dependencies
            .iter()
            .filter(|dependency| context.chart.allows_gaps && package.lacks(dependency))
        {
            self.rendering.output.gaps.push(dependency.gap());
            subcharts.is_incomplete.set(true);
            let affected = if dependency.entry.get("import-values").is_some() {
                Some(values)
            } else {
                section(context, values, &dependency.key)
            };
            affected.into_iter().for_each(mark_incomplete);
        }
        if !context.release.skip_schema_validation {
            self.check_schema(instance, values, self.rendering.output.gaps.len() > gaps);
        }
        Ok(root.into())
    }

    fn check_schema(&mut self, instance: &Instance<'a>, values: &'a GoMap<'a>, has_gap: bool) {
        let (context, package) = (self.context, instance.package);
        let Some(file) = package
            .schema_file
            .map(|index| &context.chart.files[index])
            .filter(|_| context.heap.spend_walk(values.into(), 0))
        else {
            return;
        };
        let schema = match package.schema.get_or_init(|| {
            ValuesSchema::parse(package.bundled_schema.as_ref().unwrap_or(&file.text))
        }) {
            Ok(schema) => schema,
            Err(cause) => {
                return self.rendering.errors.push(Error::new(
                    ErrorKind::Chart,
                    format!("invalid values.schema.json: {cause}"),
                    Some(file.at(Span::default())),
                ));
            }
        };
        for (path, problem) in schema
            .violations(&template::to_serde(values.into()), &|steps| {
                context.heap.spend(steps)
            })
            .into_iter()
            .take(MAX_ERRORS)
        {
            let (mut value, mut source) = (GoValue::from(values), TextSource::default());
            for key in &path {
                let item = || value.as_list()?.get(key.parse::<usize>().ok()?).copied();
                let Some(next) = value.as_map().and_then(|map| map.get(key)).or_else(item) else {
                    break;
                };
                (value, source) = (next, next.source);
            }
            let mut error = Error::from_schema(
                instance.name,
                &path,
                &problem,
                value,
                context.locate(source),
            );
            if error.cause == ErrorCause::GlobalForbidden
                && !std::ptr::eq(package, &context.chart.root)
            {
                let written = WrittenValue::parse(&file.text, Syntax::Json).unwrap_or_default();
                error.place = Some(file.at(written.span_at("additionalProperties")));
            }
            // The schema can require defaults of a dependency that is missing.
            if !has_gap || error.cause != ErrorCause::ValueUnset {
                self.rendering.errors.push(error);
            }
        }
    }

    /// Adds all templates to the engine, and leaves out those with syntax errors.
    fn parse(&mut self, engine: &mut Executor<'a>) -> Result<(), Error> {
        let context = self.context;
        for template in &self.templates {
            let file = &context.chart.files[template.file];
            context.spend(
                file.text.len() / 16
                    + 16 * memchr::memchr_iter(b'{', file.text.as_bytes()).count() / 2,
            )?;
            let added = file.template().clone().and_then(|parsed| {
                engine.add(ParsedTemplate {
                    name: template.name,
                    text: context.text(template.file),
                    template: parsed,
                })
            });
            if let Err(error) = added {
                self.rendering
                    .errors
                    .push(Error::from_syntax(&error, template.name, file));
                engine.has_missing_templates = true;
            }
        }
        Ok(())
    }

    fn execute(
        &mut self,
        engine: &mut Executor<'a>,
        template: &TemplateFile<'a>,
    ) -> Result<Option<RenderedFile<'a>>, Error> {
        let (context, name) = (self.context, template.name);
        let fields = [
            ("Name", context.heap.string(name)),
            ("BasePath", template.base_path),
        ];
        template.root.insert(GoMapEntry::new(
            "Template",
            context.heap.object(MapKind::Any, fields),
        ));
        engine
            .effects
            .seed
            .set(rustc_hash::FxBuildHasher.hash_one(name));
        engine.effects.has_lookup.set(false);
        engine.effects.lacks_api.set(false);
        engine.unknowns = 0;
        // After a missing required value, a second run with a placeholder renders the rest of the file.
        for skips_required in [false, true] {
            engine.skips_required = skips_required;
            let mut error = match engine.execute(name, template.root.into()) {
                Ok(text) => {
                    self.rendering.incomplete.extend(
                        (engine.unknowns > 0)
                            .then(|| context.chart.files[template.file].path.clone()),
                    );
                    return Ok(Some(RenderedFile::new(
                        name,
                        text,
                        (engine.unknowns > 0).then(|| std::mem::take(&mut engine.holes)),
                        engine.effects.has_lookup.get(),
                    )));
                }
                Err(failure) => Error::from_failure(&failure, |source| context.locate(source)),
            };
            let kind = error.kind;
            if kind == ErrorKind::Limit {
                return Err(error);
            }
            let is_certain = !skips_required && engine.is_failure_certain();
            if engine.effects.has_lookup.get() && !is_certain
                || kind == ErrorKind::Required && engine.effects.lacks_api.get()
            {
                error.kind = ErrorKind::NeedsCluster;
            }
            // A placeholder can cause errors that the real text would not.
            if (engine.unknowns == 0 || is_certain)
                && !self
                    .rendering
                    .errors
                    .iter()
                    .any(|known| known.place == error.place)
            {
                self.rendering.errors.push(error);
            }
            if kind != ErrorKind::Required || engine.trace.is_some() {
                break;
            }
        }
        Ok(None)
    }
}

/// Whether the file only holds definitions.
pub(super) fn is_partial(name: &str) -> bool {
    name.rsplit('/')
        .next()
        .is_some_and(|base| base.starts_with('_'))
}

fn mark_incomplete(map: &GoMap<'_>) {
    map.is_incomplete.set(true);
    map.entries()
        .iter()
        .filter_map(|entry| entry.value.as_map())
        .for_each(mark_incomplete);
}
