//! The render step: builds what the project deploys, and relates the results to the files that were discovered.

use std::collections::BTreeSet;
use std::sync::Arc;

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::files::ProjectFiles;
use seaworthy_base::finding::FilePurpose;
use seaworthy_base::span::SourceId;
use seaworthy_project::render::{
    Candidate, RenderCache, RenderSettings, Renderer, Rendering, RenderingNode, Repositories,
    Resource, Root, StartKind, ValuesFile,
};
use seaworthy_project::source::{Project, SourceKind, is_kustomization, syntax_of};
use seaworthy_yaml::Syntax;

use super::{Input, Linter};

/// Everything that was rendered in one run.
pub(super) struct RenderedProject<'p> {
    pub(super) project: &'p Project,
    pub(super) settings: RenderSettings,
    /// Has the loaded charts. The linter's own cache replaces it.
    pub(super) cache: RenderCache,
    pub(super) roots: Vec<(Root, Vec<SetRendering>)>,
    /// With `enforce`: the bases and the charts, each rendered by itself.
    pub(super) included: Vec<SetRendering>,
    /// The hosts that Flux and Argo CD pull from. Sorted.
    pub(super) git_hosts: Arc<[String]>,
    /// The discovered files by their paths in the project.
    files: FxHashMap<Arc<str>, KnownFile>,
    /// The sources whose objects are checked through renderings, and whether one of those is meant for production.
    pub(super) consumed: FxHashMap<SourceId, bool>,
}

/// A discovered file.
pub(super) struct KnownFile {
    pub(super) id: SourceId,
    /// As reports show it.
    pub(super) path: Arc<str>,
    pub(super) kind: SourceKind,
}

/// A rendering as a part of a file set.
#[derive(Clone, Debug)]
pub(super) struct SetRendering {
    pub(super) unit: RenderingNode,
    /// The name in findings. It is unique in the run.
    pub(super) name: Arc<str>,
    /// The file that asks for it, as reports show it.
    pub(super) file: Arc<str>,
    pub(super) purpose: FilePurpose,
    /// Whether the user wants all of its findings, wherever they are located.
    pub(super) is_requested: bool,
    /// Whether it is a chart with its own values, while a release for production installs that chart.
    pub(super) is_replaced: bool,
    /// Whether it comes from a chart with its own values, directly or through Applications.
    pub(super) starts_at_chart: bool,
    /// Whether the change under review repairs it, so that nothing is known about its earlier objects.
    pub(super) was_unbuilt: bool,
}

/// Returns the purpose of the file with this path in the project and this text.
pub(super) type PurposeOf<'p> = dyn Fn(&str, &str) -> FilePurpose + 'p;

/// Identifies a rendering in two commits: the file that asks for it, and its Flux or Argo CD object, environment or values file.
pub(super) type PartKey = (Arc<str>, String);

impl SetRendering {
    pub(super) fn key(&self) -> PartKey {
        let owner = self
            .unit
            .owner
            .as_ref()
            .map(|owner| format!("{}/{}", owner.kind, owner.name));
        let values = || {
            let chart = self.unit.rendering.chart.as_ref()?;
            let file = chart.values.last().map(|file| file.path.clone());
            chart.environment.clone().or(file)
        };
        (self.file.clone(), owner.or_else(values).unwrap_or_default())
    }

    /// The files that it is made from, apart from the one with its Flux or Argo CD object.
    pub(super) fn files(&self) -> impl Iterator<Item = &Arc<str>> {
        let owner = self.unit.owner.as_ref().map(|owner| &owner.file);
        self.unit
            .rendering
            .output
            .files
            .iter()
            .filter(move |file| Some(*file) != owner)
    }

    /// Whether it has neither failed nor stopped at a gap.
    pub(super) fn is_built(&self) -> bool {
        !self.unit.rendering.consumed().is_empty()
    }
}

impl<'p> RenderedProject<'p> {
    /// Takes each file with its path in the project and its Flux and Argo CD objects.
    pub(super) fn new(
        linter: &Linter<'_>,
        project: &'p Project,
        charts: &BTreeSet<Arc<str>>,
        found: impl Iterator<Item = (Arc<str>, KnownFile, Vec<Resource>)>,
    ) -> Self {
        let mut rendered = Self {
            project,
            settings: RenderSettings::default(),
            cache: RenderCache::default(),
            roots: Vec::new(),
            included: Vec::new(),
            git_hosts: Arc::default(),
            files: FxHashMap::default(),
            consumed: FxHashMap::default(),
        };
        let mut candidates: Vec<_> = charts
            .iter()
            .map(|path| Candidate {
                path: path.clone(),
                start: Some(StartKind::Chart),
                resources: Vec::new(),
            })
            .collect();
        for (path, file, resources) in found {
            let start = match file.kind {
                SourceKind::Kustomization => Some(StartKind::Kustomization),
                _ => (!resources.is_empty()).then_some(StartKind::Manifests),
            };
            candidates.push(Candidate {
                path: path.clone(),
                start,
                resources,
            });
            rendered.files.insert(path, file);
        }
        if candidates.iter().all(|candidate| candidate.start.is_none()) {
            return rendered;
        }
        candidates.sort_by(|left, right| left.path.cmp(&right.path));
        rendered.git_hosts = seaworthy_project::render::git_hosts(&candidates);
        let version = linter.policies[0].cluster.versions.last();
        let values = linter.values.iter().map(|(file, text)| ValuesFile {
            path: project
                .path_of(file)
                .unwrap_or_else(|| seaworthy_project::source::shown(file)),
            text: text.clone(),
        });
        let settings = RenderSettings {
            helm_version: linter.helm_version,
            values: values.collect(),
            kube_version: version.map(ToString::to_string),
            ..RenderSettings::default()
        };
        let own_cache = RenderCache::default();
        let renderer = Renderer::new(project, &settings, linter.cache.unwrap_or(&own_cache))
            .with_environments(linter.environments(project));
        for root in renderer.roots(&candidates, Repositories::new(project.remotes(), None)) {
            rendered.add(root, linter);
        }
        rendered.name_parts();
        if linter.is_enforcing() {
            rendered.included = rendered.render_included(&renderer, &candidates);
        }
        (rendered.settings, rendered.cache) = (settings, own_cache);
        rendered
    }

    /// Renders texts that are not on disk, such as the examples of a rule. `project` is empty.
    pub(super) fn from_texts(linter: &Linter<'_>, project: &'p Project, inputs: &[Input]) -> Self {
        let files = inputs.iter().zip(0..).filter_map(|(input, id)| {
            let is_kustomization = is_kustomization(std::path::Path::new(&*input.path));
            let text = input
                .text
                .as_ref()
                .ok()
                .filter(|_| inputs.len() > 1 || is_kustomization)?;
            project.insert(&input.path, text);
            let kind = if is_kustomization {
                SourceKind::Kustomization
            } else {
                input.kind
            };
            let file = KnownFile {
                id: SourceId(id),
                path: input.path.clone(),
                kind,
            };
            let resources =
                Resource::may_be_in(text).then(|| Resource::in_file(&input.path, text.to_string()));
            Some((input.path.clone(), file, resources.unwrap_or_default()))
        });
        let charts = inputs
            .iter()
            .filter(|_| inputs.len() > 1)
            .filter_map(|input| input.path.strip_suffix("Chart.yaml"));
        Self::new(
            linter,
            project,
            &charts
                .map(|chart| chart.trim_end_matches('/').into())
                .collect(),
            files,
        )
    }

    fn add(&mut self, mut root: Root, linter: &Linter<'_>) {
        let mut parts: Vec<SetRendering> = Vec::new();
        for unit in root.units.drain(..) {
            let rendering = &unit.rendering;
            let file = unit
                .owner
                .as_ref()
                .map_or(&root.files[0], |owner| &owner.file);
            let parent = unit.parent.map(|parent| &parts[parent]);
            // An overlay in the middle has no objects of its own, so its findings are those of what includes it.
            let mut requested = rendering
                .inputs
                .iter()
                .filter(|path| self.project.is_requested(path))
                .peekable();
            let is_manifest = |path: &Arc<str>| {
                self.file(path)
                    .is_some_and(|file| file.kind == SourceKind::Manifest)
            };
            let is_requested = self.project.is_requested(file)
                || rendering
                    .directory
                    .as_ref()
                    .is_some_and(|directory| self.project.is_requested(directory))
                || parent.is_some_and(|parent| parent.is_requested)
                || requested.peek().is_some() && !requested.any(is_manifest);
            let mut part = SetRendering {
                name: Arc::default(),
                file: self.shown(file),
                purpose: FilePurpose::default(),
                is_requested,
                is_replaced: false,
                starts_at_chart: root.start == StartKind::Chart,
                was_unbuilt: false,
                unit,
            };
            part.was_unbuilt = linter.base.as_ref().is_some_and(|base| base.lacks(&part));
            parts.push(part);
        }
        self.roots.push((root, parts));
    }

    /// Records which files and charts the renderings for production use. Call it when the parts have their purposes.
    pub(super) fn note_production(&mut self) {
        let (mut consumed, mut installed) = (FxHashMap::<_, bool>::default(), FxHashSet::default());
        for part in self.parts().filter(|part| part.is_built()) {
            let (rendering, is_production) = (&part.unit.rendering, part.purpose.is_production());
            for file in rendering
                .consumed()
                .iter()
                .filter_map(|path| self.file(path))
            {
                *consumed.entry(file.id).or_default() |= is_production;
            }
            installed.extend(
                rendering
                    .chart
                    .iter()
                    .filter(|_| is_production)
                    .flat_map(|chart| chart.installed.clone()),
            );
        }
        self.consumed = consumed;
        for part in self.roots.iter_mut().flat_map(|(_, parts)| parts) {
            let is_installed = part
                .unit
                .rendering
                .directory
                .as_ref()
                .is_some_and(|chart| installed.contains(chart));
            let chart = part.unit.rendering.chart.as_ref();
            part.is_replaced = part.starts_at_chart
                && part.unit.owner.is_none()
                && is_installed
                && chart.is_none_or(|chart| chart.environment.is_none());
        }
    }

    /// The discovered files with their paths in the project, in no order.
    pub(super) fn files(&self) -> impl Iterator<Item = (&Arc<str>, &KnownFile)> {
        self.files.iter()
    }

    /// Renders each requested chart, and the kustomizations that are only rendered as a part of others.
    fn render_included(
        &self,
        renderer: &Renderer<'_>,
        candidates: &[Candidate],
    ) -> Vec<SetRendering> {
        let tops = self.roots.iter().filter(|(root, parts)| {
            root.start != StartKind::Chart && parts.iter().any(|part| part.unit.owner.is_none())
        });
        let tops: FxHashSet<_> = tops.map(|(root, _)| &root.files[0]).collect();
        let paths = candidates.iter().map(|candidate| &candidate.path);
        let paths = paths.filter(|path| !tops.contains(path) && self.project.is_requested(path));
        let is_rendered = |path: &&str| match self.files.get(*path).map(|file| file.kind) {
            Some(SourceKind::Chart) => path.rsplit('/').next() == Some("Chart.yaml"),
            kind => kind == Some(SourceKind::Kustomization),
        };
        let paths: Vec<_> = paths.map(|path| &**path).filter(is_rendered).collect();
        let renderings = paths.iter().zip(renderer.each_alone(&paths));
        let parts = renderings.filter_map(|(path, rendering)| {
            let file = self.files.get(*path)?;
            Some(SetRendering {
                unit: RenderingNode {
                    rendering,
                    owner: None,
                    parent: None,
                    destination: None,
                },
                name: file.path.clone(),
                file: file.path.clone(),
                purpose: FilePurpose::default(),
                was_unbuilt: false,
                is_requested: true,
                is_replaced: false,
                starts_at_chart: false,
            })
        });
        parts.collect()
    }

    /// Gives each part the shortest name that no other part has.
    fn name_parts(&mut self) {
        let project = self.project;
        let names = |root: &Root, part: &SetRendering| {
            let start = project.shown(root.directory());
            let directory = part
                .unit
                .rendering
                .directory
                .as_ref()
                .map(|directory| project.shown(directory));
            let Some(owner) = &part.unit.owner else {
                let chart = part.unit.rendering.chart.as_ref();
                if let Some(name) = chart.and_then(|chart| chart.environment.as_ref()) {
                    let short = format!("environment `{name}`");
                    return vec![short.clone(), format!("{short} of `{start}`")];
                }
                let values = chart.and_then(|chart| Some(&chart.values.last()?.path));
                let with = |file: &String| {
                    [
                        format!("`{}`", project.shown(file)),
                        format!("`{start}` with `{}`", project.shown(file)),
                    ]
                    .into()
                };
                return values.map_or_else(
                    || {
                        vec![format!(
                            "`{start}`{}",
                            if root.start == StartKind::Chart {
                                " with its defaults"
                            } else {
                                ""
                            }
                        )]
                    },
                    with,
                );
            };
            let (kind, name) = (&owner.kind, &owner.name);
            let by_owner = [
                format!("{kind} `{name}`"),
                format!("{kind} `{name}` of `{start}`"),
                format!("{kind} `{}/{name}` of `{start}`", owner.namespace),
            ];
            directory
                .map(|directory| format!("`{directory}`"))
                .into_iter()
                .chain(by_owner)
                .collect()
        };
        let mut counts: FxHashMap<String, usize> = FxHashMap::default();
        for name in self
            .roots
            .iter()
            .flat_map(|(root, parts)| parts.iter().flat_map(|part| names(root, part)))
        {
            *counts.entry(name).or_default() += 1;
        }
        for (root, parts) in &mut self.roots {
            for part in parts {
                let names = names(root, part);
                part.name = names
                    .iter()
                    .find(|name| counts[*name] == 1)
                    .or(names.last())
                    .map_or("", String::as_str)
                    .into();
            }
        }
    }

    /// The discovered file at a path in the project.
    pub(super) fn file(&self, path: &str) -> Option<&KnownFile> {
        self.files
            .get(path)
            .or_else(|| self.files.get(&*self.project.canonical(path)?))
    }

    pub(super) fn shown(&self, path: &str) -> Arc<str> {
        self.file(path)
            .map_or_else(|| self.project.shown(path).into(), |file| file.path.clone())
    }

    pub(super) fn is_consumed(&self, id: SourceId) -> bool {
        self.consumed.contains_key(&id)
    }

    pub(super) fn parts(&self) -> impl Iterator<Item = &SetRendering> {
        self.roots.iter().flat_map(|(_, parts)| parts)
    }

    /// Takes the inputs for the sources of a set, and adds those for its parts.
    pub(super) fn complete(
        &self,
        sources: &[SourceId],
        parts: &[SetRendering],
        purpose_of: &PurposeOf<'_>,
        inputs: &mut Vec<Input>,
    ) {
        for (input, &id) in inputs.iter_mut().zip(sources) {
            if input.kind == SourceKind::Manifest && self.is_consumed(id) {
                input.kind = SourceKind::Consumed;
            }
        }
        let mut seen = FxHashMap::default();
        inputs.extend(
            parts
                .iter()
                .flat_map(|part| self.inputs(part, purpose_of, &mut seen)),
        );
    }

    /// The text of a part, followed by each file that its origins point into.
    ///
    /// Many parts can share one large file, so only its first input in a set has the text.
    fn inputs(
        &self,
        part: &SetRendering,
        purpose_of: &PurposeOf<'_>,
        seen: &mut FxHashMap<Arc<str>, FilePurpose>,
    ) -> Vec<Input> {
        let rendering = &part.unit.rendering;
        let text = Ok(rendering.output.text.as_str().into());
        let output = Input {
            path: part.file.clone(),
            kind: SourceKind::Manifest,
            purpose: part.purpose.clone(),
            syntax: Syntax::Yaml,
            text,
        };
        let origins = rendering.output.files.iter().map(|path| {
            let file = self.file(path);
            let mut text = Arc::default();
            let own = seen.entry(path.clone()).or_insert_with(|| {
                text = self.text(rendering, path).into();
                purpose_of(path, &text)
            });
            // What only a sample finds in a base for production is not for production. A base that only samples use keeps its purpose.
            let is_shared = own.is_production()
                && file.is_none_or(|file| self.consumed.get(&file.id) == Some(&true));
            let purpose = if is_shared { &part.purpose } else { &*own }.clone();
            Input {
                path: file
                    .map_or_else(|| self.project.shown(path).into(), |file| file.path.clone()),
                kind: SourceKind::Origin,
                purpose,
                syntax: syntax_of(path),
                text: Ok(text),
            }
        });
        [output].into_iter().chain(origins).collect()
    }

    fn text(&self, rendering: &Rendering, path: &str) -> String {
        let read = || self.project.text(path).unwrap_or_default();
        rendering.archived.get(path).cloned().unwrap_or_else(read)
    }

    /// The files of the parts whose findings the user wants, as reports show them.
    pub(super) fn requested_files(&self, parts: &[SetRendering]) -> FxHashSet<Arc<str>> {
        let files = parts
            .iter()
            .flat_map(|part| &part.unit.rendering.output.files);
        files
            .filter(|path| self.project.is_requested(path))
            .map(|path| self.shown(path))
            .collect()
    }
}
