//! One rendering in progress.

use std::collections::BTreeMap;
use std::iter;

use seaworthy_base::budget::{Budget, OverBudget};
use seaworthy_base::files::ProjectFiles;
use seaworthy_base::span::{Location, OriginId, Span};
use seaworthy_base::value::placeholder;
use seaworthy_kustomize::{Builder, NoteKind, Value};
use seaworthy_model::{is_cluster_scoped, is_named_cluster_scoped};

use super::repositories::{Checkout, Repositories, used_paths};
use super::{
    BUILD_FAILED, RenderProblem, RenderSettings, Renderer, Rendering, Resource, Resources, paths,
    values,
};

pub(super) type JobResult<T> = std::result::Result<T, Stop>;

/// The steps of a rendering that has no objects.
const JOB_STEPS: usize = 10_000;

/// Why a rendering has no objects.
pub(super) enum Stop {
    /// The real tool refuses it.
    Error(Box<RenderProblem>),
    /// It needs something that is not in the project.
    Gap(OriginId, String),
    /// kustomize refuses it.
    Build(seaworthy_kustomize::Error),
    /// The budget ran out.
    OverBudget,
}

impl From<OverBudget> for Stop {
    fn from(_: OverBudget) -> Self {
        Self::OverBudget
    }
}

impl From<seaworthy_kustomize::Error> for Stop {
    fn from(error: seaworthy_kustomize::Error) -> Self {
        Self::Build(error)
    }
}

/// Everything that the rendering of an object depends on, other than the object and the files.
#[derive(Default, Hash)]
pub(super) struct JobInputs {
    /// Its Flux source, followed by the source of that.
    pub(super) sources: Vec<Resource>,
    /// The ConfigMaps and Secrets that it reads.
    pub(super) data: Vec<Resource>,
    /// The repositories that it uses and that are in the project.
    pub(super) checkouts: BTreeMap<String, Checkout>,
    /// Whether a parent that was not rendered might patch it.
    pub(super) is_detached: bool,
}

impl JobInputs {
    pub(super) fn resolve(
        resource: &Resource,
        cluster: &Resources,
        repositories: &Repositories,
    ) -> Self {
        let source_of = |resource: &Resource| {
            let reference = resource.source()?;
            cluster
                .find(&reference)
                .or_else(|| repositories.source(&reference))
                .cloned()
        };
        let sources: Vec<_> = iter::successors(source_of(resource), source_of)
            .take(2)
            .collect();
        let data = match &*resource.kind {
            "ApplicationSet" => cluster.cluster_secrets().cloned().collect(),
            "ResourceSet" => cluster.input_providers(resource).cloned().collect(),
            _ => resource
                .data_references()
                .iter()
                .filter_map(|one| cluster.find(one))
                .cloned()
                .collect(),
        };
        let checkouts = used_paths(resource, sources.first())
            .into_iter()
            .filter_map(|used| {
                let checkout = repositories.locate(&used, &resource.file)?;
                Some((used.repository, checkout))
            });
        Self {
            checkouts: checkouts.collect(),
            sources,
            data,
            is_detached: cluster.is_detached,
        }
    }
}

/// The state of one rendering.
pub(super) struct Job<'a> {
    pub(super) renderer: &'a Renderer<'a>,
    pub(super) settings: &'a RenderSettings,
    pub(super) files: &'a dyn ProjectFiles,
    pub(super) inputs: &'a JobInputs,
    pub(super) budget: &'a Budget,
    pub(super) builder: Builder<'a>,
    /// The result so far, without what the builder has.
    pub(super) rendering: Rendering,
}

impl<'a> Job<'a> {
    pub(super) fn new(
        renderer: &'a Renderer<'a>,
        files: &'a dyn ProjectFiles,
        inputs: &'a JobInputs,
        budget: &'a Budget,
        options: seaworthy_kustomize::BuildOptions,
    ) -> Self {
        let builder = Builder::new(files, options).within(budget);
        Self {
            renderer,
            settings: renderer.settings,
            files,
            inputs,
            budget,
            builder,
            rendering: Rendering::default(),
        }
    }

    /// Renders an object; `render` gets its metadata and its spec.
    pub(super) fn run(
        mut self,
        resource: &Resource,
        render: fn(&mut Job<'_>, &Value, &Value) -> JobResult<Vec<Value>>,
    ) -> Rendering {
        let objects = self.import(resource).and_then(|object| {
            let parts = object
                .as_ref()
                .and_then(|object| object.get("metadata").zip(object.get("spec")));
            let Some((metadata, spec)) = parts else {
                return Ok(Vec::new());
            };
            self.begin(metadata.get("name").unwrap_or(metadata).origin)?;
            render(&mut self, metadata, spec)
        });
        let mut rendering = self.finish(objects);
        // The budget can run out before the object is read.
        if rendering.anchor.is_none() {
            rendering.anchor = Some(Location {
                source: rendering.output.add_file(&resource.file),
                ..Location::default()
            });
        }
        rendering
    }

    pub(super) fn build_directory(&mut self, directory: &str) -> JobResult<Vec<Value>> {
        self.rendering.directory = Some(directory.to_owned());
        let Some(kustomization) = self.builder.read_kustomization(directory)? else {
            return Ok(Vec::new());
        };
        self.begin(
            kustomization
                .entries()
                .first()
                .map_or(kustomization.origin, |first| first.origin),
        )?;
        // kustomize refuses a file in which everything is commented out, but Flux accepts it.
        let is_blank = |entry: &seaworthy_kustomize::MappingEntry| {
            entry.value.is_null() || matches!(&*entry.key, "apiVersion" | "kind")
        };
        if !self.settings.is_exact
            && (kustomization.is_map() || kustomization.is_null())
            && kustomization.entries().iter().all(is_blank)
        {
            return Ok(Vec::new());
        }
        self.build_with_charts(directory, &kustomization)
    }

    fn begin(&mut self, anchor: OriginId) -> JobResult<()> {
        self.rendering.anchor = Some(self.builder.location(anchor));
        Ok(self.budget.spend(JOB_STEPS)?)
    }

    /// Counts the work of copying a value and looking up each of its keys.
    pub(super) fn spend_on(&self, value: &Value) -> JobResult<()> {
        let entries = value.entries();
        let keys: usize = entries.iter().map(|entry| entry.key.len()).sum();
        self.budget
            .spend(10 + (keys + value.text().len()) / 4 + entries.len().pow(2) / 32)?;
        let mut children = entries
            .iter()
            .map(|entry| &entry.value)
            .chain(value.items());
        children.try_for_each(|child| self.spend_on(child))
    }

    pub(super) fn finish(mut self, objects: JobResult<Vec<Value>>) -> Rendering {
        let objects = match objects {
            Ok(objects) => Ok(objects),
            Err(Stop::Build(error)) => Err(error),
            Err(Stop::Error(error)) => {
                self.rendering.error = Some(*error);
                Ok(Vec::new())
            }
            Err(Stop::OverBudget) => Ok(Vec::new()),
            Err(Stop::Gap(at, reason)) => {
                self.builder.add_gap(at, reason);
                Ok(Vec::new())
            }
        };
        let build = self.builder.finish(objects);
        let mut rendering = Rendering {
            output: build.rendered,
            removals: build.removals,
            ..self.rendering
        };
        if let Some(error) = build.error {
            let location = error.location.or(rendering.anchor).unwrap_or_else(|| {
                let directory = rendering.directory.as_deref().unwrap_or_default();
                let file = paths::kustomization_in(self.files, directory).unwrap_or_default();
                Location {
                    source: rendering.output.add_file(&file),
                    ..Location::default()
                }
            });
            if self.budget.is_exhausted() {
                rendering.anchor.get_or_insert(location);
            }
            rendering.error = Some(RenderProblem::new(
                BUILD_FAILED,
                location,
                error.message,
                error.help,
            ));
        }
        rendering.is_partial |= rendering
            .output
            .gaps
            .iter()
            .any(|gap| gap.reason.ends_with(seaworthy_kustomize::NOT_IN_GIT));
        let notes = build.notes.into_iter();
        rendering.warnings.extend(notes.map(|note| {
            RenderProblem::new(rule_for(note.kind), note.location, note.message, note.help)
        }));
        rendering
    }

    pub(super) fn import(&mut self, resource: &Resource) -> JobResult<Option<Value>> {
        let value = resource
            .root()
            .map(|root| self.builder.import_rendered_node(root, resource.output()));
        Ok(value.transpose()?)
    }

    pub(super) fn diagnostic(
        &self,
        rule: &'static str,
        at: OriginId,
        message: impl Into<String>,
    ) -> RenderProblem {
        RenderProblem::new(rule, self.builder.location(at), message.into(), None)
    }

    pub(super) fn error(&self, at: &Value, message: impl Into<String>, help: &str) -> Stop {
        let help = Some(help.to_owned());
        Stop::Error(Box::new(RenderProblem {
            help,
            ..self.diagnostic(BUILD_FAILED, at.origin, message)
        }))
    }

    /// A path that does not exist: an error if the files prove it, or else a gap.
    pub(super) fn missing_path(&self, path: &Value, owner: &str, is_certain: bool) -> Stop {
        let text = path.text();
        let is_in_submodule = self.inputs.checkouts.values().any(|checkout| {
            paths::is_in_submodule(self.renderer.files, &paths::below(&checkout.root, text))
        });
        if !is_certain
            || is_in_submodule
            || placeholder::is_placeholder(text)
            || text.contains("<no value>")
        {
            return Stop::Gap(
                path.origin,
                format!("path `{text}` of {owner} is not in this project"),
            );
        }
        let message = format!("path `{text}` of {owner} does not exist");
        Stop::Error(Box::new(self.diagnostic(
            "gitops-dependency-broken/path",
            path.origin,
            message,
        )))
    }

    /// The decoded data of the ConfigMap or Secret that an entry of `substituteFrom` or `valuesFrom` refers to.
    pub(super) fn referenced_data(&mut self, reference: &Value) -> JobResult<Option<Value>> {
        let (kind, name) = (reference.text_of("kind"), reference.text_of("name"));
        let found = self
            .inputs
            .data
            .iter()
            .find(|one| &*one.kind == kind && &*one.name == name);
        match found {
            Some(found) => {
                // Flux creates such an object only once, so that another controller can fill it.
                let is_seed = |object: &Value| {
                    object
                        .get("metadata")
                        .and_then(|metadata| metadata.get("annotations"))
                        .is_some_and(|it| {
                            it.text_of("kustomize.toolkit.fluxcd.io/ssa") == "IfNotPresent"
                        })
                };
                let object = self.import(found)?.filter(|object| {
                    self.settings.is_exact
                        || !is_seed(object) && !super::flux::is_filled_by_operator(object)
                });
                Ok(object.as_ref().map(data_of))
            }
            None if self.settings.is_exact && !reference.flag("optional") => Err(self.error(
                reference,
                format!("{kind} `{name}` was not found"),
                "pass a file that has it with `--cluster`",
            )),
            None => Ok(None),
        }
    }

    /// Whether a value from a ConfigMap or Secret can be used. A check never uses secrets: findings quote values.
    pub(super) fn can_use(&self, reference: &Value, value: &Value) -> bool {
        self.settings.is_exact
            || reference.text_of("kind") != "Secret" && !value.text().starts_with("ENC[")
    }

    pub(super) fn read_text(&self, path: &str) -> Option<String> {
        self.budget.spend(self.files.read(path).ok()?.len()).ok()?;
        self.files.text(path)
    }

    /// The text at an origin, as its file has it.
    pub(super) fn origin_text(&self, origin: OriginId) -> Option<String> {
        let (path, span) = self.builder.place(origin);
        // Not recorded: the file does not become an input by being quoted.
        let bytes = self.renderer.files.read(&path).ok()?;
        String::from_utf8(bytes.get(span.range())?.to_vec()).ok()
    }

    /// The location of `part` in the text at an origin, or else the whole origin.
    pub(super) fn find_in(&self, origin: OriginId, part: &str) -> Location {
        let mut location = self.builder.location(origin);
        if let Some(at) = self
            .origin_text(origin)
            .and_then(|written| written.find(part))
        {
            location.span = Span::new(at, at + part.len()).after(location.span.start);
        }
        location
    }

    /// Puts an object that has no namespace into this one. A cluster-scoped object loses its own.
    pub(super) fn default_namespace(&self, object: &mut Value, namespace: &Value) {
        let group = object
            .text_of("apiVersion")
            .split_once('/')
            .map_or("", |(group, _)| group);
        let kind = object.text_of("kind");
        if is_cluster_scoped(group, kind)
            || !self.settings.is_exact && is_named_cluster_scoped(kind)
        {
            object
                .get_mut("metadata")
                .and_then(|metadata| metadata.remove("namespace"));
        } else if !namespace.text().is_empty()
            && object
                .at(&["metadata", "namespace"])
                .is_none_or(|own| own.text().is_empty())
        {
            values::set_at(object, &["metadata"], "namespace", namespace.clone());
        }
    }

    /// Appends the `components` and `patches` of a Flux or Argo CD object to a kustomization.
    pub(super) fn amend(&self, kustomization: &mut Value, directory: &str, options: &Value) {
        for component in options.items_of("components") {
            let exists = paths::join(directory, component.text())
                .is_some_and(|path| self.files.list(&path).is_some());
            if exists || !options.flag("ignoreMissingComponents") {
                values::append(kustomization, "components", component.clone());
            }
        }
        for patch in options.items_of("patches") {
            values::append(kustomization, "patches", patch.clone());
        }
    }
}

/// The data of a ConfigMap or Secret, decoded.
pub(super) fn data_of(object: &Value) -> Value {
    let mut data = Value::map(object.origin);
    for entry in object.entries_of("data") {
        let bytes = (object.text_of("kind") == "Secret")
            .then(|| seaworthy_yaml::base64(entry.value.text()))
            .flatten();
        let decoded =
            bytes.map(|bytes| Value::string(String::from_utf8_lossy(&bytes), entry.value.origin));
        data.insert(seaworthy_kustomize::MappingEntry {
            value: decoded.unwrap_or_else(|| entry.value.clone()),
            ..entry.clone()
        });
    }
    object
        .entries_of("stringData")
        .iter()
        .for_each(|entry| data.insert(entry.clone()));
    data
}

impl RenderProblem {
    pub(super) fn new(
        rule: &'static str,
        location: Location,
        message: String,
        help: Option<String>,
    ) -> Self {
        Self {
            rule,
            location,
            message,
            help,
            related: Vec::new(),
        }
    }
}

/// The ID of the rule that reports a note of kustomize.
const fn rule_for(kind: NoteKind) -> &'static str {
    match kind {
        NoteKind::DeprecatedField => "kustomize-field-deprecated",
        NoteKind::UnmatchedImage => "kustomize-image-unmatched",
        NoteKind::IgnoredDirective => "kustomize-directive-ignored",
        NoteKind::MissingMergeKey => "kustomize-merge-key-missing",
        NoteKind::UnmatchedPatch => "kustomize-patch-unmatched",
    }
}
