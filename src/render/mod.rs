//! Renders what a project deploys: kustomizations, and the directories and charts that Flux and Argo CD objects refer to.
//!
//! A [`Renderer`] turns one kustomization or one [`Resource`] into a [`Rendering`]. [`Renderer::roots`] does so for a whole
//! project, and follows the Flux and Argo CD objects that it finds in the results.

mod argo;
mod cache;
mod chart;
mod chart_findings;
mod flux;
mod helm_charts;
mod job;
mod local_chart;
mod paths;
mod repositories;
mod resource;
mod roots;
mod values;
mod walk;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Instant;

use serde::Deserialize;

use crate::helm::RemoteChart;
use crate::kustomize::{self, Removal};
use crate::source::ProjectFiles;
use crate::span::{Gap, Location, RenderedText};
use job::{Inputs, Job};

pub(crate) use cache::Memo;
pub use cache::RenderCache;
pub use chart_findings::{ChartInfo, RENDER_FAILED};
pub use local_chart::ValuesFile;
pub(crate) use paths::ancestors;
pub use repositories::Repositories;
pub use resource::{Resource, Resources};
pub use roots::{Candidate, Root, Start};
pub use walk::Unit;

/// The ID of the rule that reports what kustomize, Flux or Argo CD refuses to build.
pub const BUILD_FAILED: &str = "build-failed";

/// The most text that one run renders, in bytes. Objects that refer to each other can multiply a small project.
const MAX_OUTPUT: usize = 256 << 20;

/// The most seconds that one run spends on slow renderings. Only whole seconds count, so ordinary ones cost nothing.
const MAX_SECONDS: usize = 120;

/// The objects of one kustomization, release or application. The source of each location is an index into `output.files`.
#[derive(Debug, Default)]
pub struct Rendering {
    /// The objects, their origins, and the gaps.
    pub output: RenderedText,
    /// The directory that was rendered; `None` for a chart from elsewhere and for an ApplicationSet.
    pub directory: Option<String>,
    /// The location that requests the rendering: the name of the Flux or Argo CD object, or the start of the kustomization.
    pub anchor: Option<Location>,
    /// Why the real tool refuses it. There are no objects then.
    pub error: Option<Diagnostic>,
    /// Mistakes that the real tool accepts.
    pub warnings: Vec<Diagnostic>,
    /// The fields that patches removed.
    pub removals: Vec<Removal>,
    /// The strings that Flux turned into another type by substituting a variable.
    pub retyped: Vec<Location>,
    /// Whether values that only the cluster has might change the objects.
    pub is_partial: bool,
    /// The places at which a real installation can take another path. They are gaps for enforced rules.
    pub undecided: Vec<Gap>,
    /// The files whose objects are in the output, or that changed them. Sorted.
    pub inputs: Vec<Arc<str>>,
    /// The charts from elsewhere that it needs, downloaded or not.
    pub remote_charts: Vec<RemoteChart>,
    /// Set if all or a part of it comes from a chart.
    pub chart: Option<ChartInfo>,
    /// The values files of an Application: the entry of `valueFiles`, and the file.
    pub values_files: Vec<(String, String)>,
    /// The texts of those of `output.files` that are inside archives.
    pub archived: BTreeMap<Arc<str>, String>,
}

/// A problem that rendering revealed.
#[derive(Clone, Debug)]
pub struct Diagnostic {
    /// The ID of the rule that reports it, or `id/case`.
    pub rule: &'static str,
    /// The location to edit.
    pub location: Location,
    /// One lower-case clause.
    pub message: String,
    /// The fix, in the imperative.
    pub help: Option<String>,
    /// Other locations, each with a label.
    pub related: Vec<(Location, String)>,
}

/// How the tools are configured. The files of a project do not show this.
#[derive(Clone, Debug, Default, Hash, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Settings {
    /// Refuses what the real tools refuse with these settings and the given objects.
    /// Otherwise, whatever depends on the cluster is assumed to work.
    #[serde(skip)]
    pub is_exact: bool,
    /// Flux: an undefined variable is an error (`StrictPostBuildSubstitutions`).
    pub strict: bool,
    /// Flux: adds the labels that name the Kustomization or HelmRelease.
    pub owner_labels: bool,
    /// Flux: `spec.ignore` of the GitRepository, if that object is not given.
    pub source_ignore: String,
    /// The directory of the chart to use instead of one from a registry.
    pub chart: Option<String>,
    /// Flux: renders a release as an upgrade.
    pub upgrade: bool,
    /// Argo CD: how objects are marked as those of an Application.
    pub tracking: Option<Tracking>,
    /// The flags of `kustomize build`, as in `kustomize.buildOptions` of Argo CD.
    pub kustomize_build_options: String,
    /// Argo CD: `*` in a Git file generator does not match `/`.
    pub new_git_file_globbing: bool,
    /// The version of Kubernetes that charts see.
    pub kube_version: Option<String>,
    /// The version of Helm to imitate.
    #[serde(skip)]
    pub helm_version: crate::helm::HelmVersion,
    /// The values for charts that are rendered without a release.
    #[serde(skip)]
    pub values: Vec<ValuesFile>,
}

/// The values of Argo CD's `application.resourceTrackingMethod`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Tracking {
    /// `argocd.argoproj.io/tracking-id`.
    Annotation,
    /// `app.kubernetes.io/instance`.
    Label,
    /// Both.
    #[serde(rename = "annotation+label")]
    Both,
}

/// Renders the files of one project.
pub struct Renderer<'a> {
    files: &'a dyn ProjectFiles,
    settings: &'a Settings,
    cache: &'a RenderCache,
    /// Bytes rendered so far.
    output: AtomicUsize,
    seconds: AtomicUsize,
}

impl<'a> Renderer<'a> {
    /// Creates a renderer that reuses the results in `cache` as long as the files that they read are unchanged.
    pub fn new(
        files: &'a dyn ProjectFiles,
        settings: &'a Settings,
        cache: &'a RenderCache,
    ) -> Self {
        Self {
            files,
            settings,
            cache,
            output: AtomicUsize::new(0),
            seconds: AtomicUsize::new(0),
        }
    }

    /// Builds the kustomization in a directory.
    pub fn kustomization(&self, directory: &str) -> Arc<Rendering> {
        self.cached(directory, |files| {
            let inputs = Inputs::default();
            let mut job = Job::new(self, files, &inputs, self.settings.kustomize_options());
            let objects = job.build_directory(directory);
            job.finish(objects)
        })
    }

    /// Renders what a Flux or Argo CD object deploys. `cluster` has the ConfigMaps, Secrets and sources that it can refer to.
    pub fn resource(
        &self,
        resource: &Resource,
        cluster: &Resources,
        repositories: &Repositories,
    ) -> Arc<Rendering> {
        let inputs = Inputs::resolve(resource, cluster, repositories);
        self.cached((resource, &inputs), |files| match &*resource.kind {
            "Kustomization" => {
                let files = flux::Artifact::new(files, &inputs, self.settings);
                Job::new(self, &files, &inputs, flux::options()).run(resource, flux::kustomization)
            }
            "HelmRelease" => {
                Job::new(self, files, &inputs, flux::options()).run(resource, flux::helm_release)
            }
            kind => {
                let render = if kind == "Application" {
                    argo::application
                } else {
                    argo::application_set
                };
                Job::new(self, files, &inputs, self.settings.kustomize_options())
                    .run(resource, render)
            }
        })
    }

    fn cached(
        &self,
        key: impl std::hash::Hash,
        render: impl FnOnce(&dyn ProjectFiles) -> Rendering,
    ) -> Arc<Rendering> {
        let rendering = self
            .cache
            .renderings
            .get((key, self.settings), self.files, |files| {
                let start = Instant::now();
                let mut rendering = render(files);
                self.seconds
                    .fetch_add(start.elapsed().as_secs() as usize, Ordering::Relaxed);
                // Origins also point into the files of the objects that asked for the rendering.
                let inputs = rendering
                    .output
                    .files
                    .iter()
                    .filter(|path| files.has_read(path));
                rendering.inputs = inputs.cloned().collect();
                rendering.inputs.sort();
                rendering.output.shrink_to_fit();
                rendering
            });
        self.output
            .fetch_add(rendering.output.text.len(), Ordering::Relaxed);
        rendering
    }

    /// Work far beyond that of a large chart counts against the limit of the run, as output does.
    fn render_chart(
        &self,
        chart: &crate::helm::Chart,
        release: &crate::helm::Release,
    ) -> crate::helm::Rendering {
        let rendering = chart.render(release);
        self.output.fetch_add(
            4 * rendering.steps.saturating_sub(5_000_000),
            Ordering::Relaxed,
        );
        rendering
    }

    fn is_exhausted(&self) -> bool {
        self.output.load(Ordering::Relaxed) > MAX_OUTPUT
            || self.seconds.load(Ordering::Relaxed) > MAX_SECONDS
    }
}

impl Settings {
    fn kustomize_options(&self) -> kustomize::Options {
        let allows = |flag| !self.is_exact || self.kustomize_build_options.contains(flag);
        kustomize::Options {
            load_anywhere: allows("LoadRestrictionsNone"),
            ..kustomize::Options::default()
        }
    }
}

impl Rendering {
    /// Returns the path of the file that a location is in.
    #[must_use]
    pub fn path_of(&self, location: Location) -> &Arc<str> {
        &self.output.files[location.source.0 as usize]
    }

    /// The files that are checked through this rendering, and not by themselves.
    #[must_use]
    pub fn consumed(&self) -> &[Arc<str>] {
        let has_failed =
            self.error.is_some() || self.output.text.is_empty() && !self.output.gaps.is_empty();
        if has_failed { &[] } else { &self.inputs }
    }
}
