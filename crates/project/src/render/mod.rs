//! Renders what a project deploys: kustomizations, and the directories and charts that Flux and Argo CD objects refer to.
//!
//! A [`Renderer`] turns one kustomization or one [`Resource`] into a [`Rendering`]. [`Renderer::roots`] does so for a whole
//! project, and follows the Flux and Argo CD objects that it finds in the results.

mod argo;
mod branches;
mod cache;
mod chart;
mod chart_findings;
mod chart_lint;
mod downloads;
mod environments;
mod equivalence;
mod flux;
mod helm_charts;
mod job;
mod local_chart;
mod paths;
mod repositories;
mod resource;
mod roots;
mod shares;
mod template_findings;
mod values;
mod walk;

use std::collections::BTreeMap;
use std::sync::Arc;

use seaworthy_base::budget::{Amount, Budget};
use seaworthy_base::files::{Download, ProjectFiles, Remote};
use seaworthy_base::span::{Gap, Location, RenderedText};
use seaworthy_kustomize::Removal;
use seaworthy_yaml::Tree;
use serde::Deserialize;

use job::{Job, JobInputs};

pub use branches::{
    BrokenBranch, Defect, Exploration, Inspect, Inspection, TemplateText, release_names,
};
pub use cache::{Memo, RenderCache};
pub use chart_findings::{ChartInfo, RENDER_FAILED, VALUE_UNREAD};
pub use chart_lint::LINT_FAILED;
pub use environments::Environments;
pub use equivalence::Rewrite;
pub use local_chart::{RELEASE_NAME, ValuesFile};
pub use paths::ancestors;
pub use repositories::{Repositories, git_hosts};
pub use resource::{Resource, Resources};
pub use roots::{Candidate, Root, StartKind};
pub use walk::RenderingNode;

/// The ID of the rule that reports what kustomize, Flux or Argo CD refuses to build.
pub const BUILD_FAILED: &str = "build-failed";

/// The reason of the gap for a rendering that runs out of its budget.
const OVER_BUDGET: &str = "not rendered: too large for its share of the time and memory budget";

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
    pub error: Option<RenderProblem>,
    /// Mistakes that the real tool accepts.
    pub warnings: Vec<RenderProblem>,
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
    /// What it needs from elsewhere, downloaded or not.
    pub downloads: BTreeMap<Remote, Download>,
    /// Set if all or a part of it comes from a chart.
    pub chart: Option<ChartInfo>,
    /// The values files of an Application: the entry of `valueFiles`, and the file.
    pub values_files: Vec<(String, String)>,
    /// The texts of those of `output.files` that are inside archives.
    pub archived: BTreeMap<Arc<str>, String>,
    /// How many files at the end of `output.files` are not inputs. A warning points into them.
    only_marked: usize,
}

/// A problem that rendering revealed.
#[derive(Clone, Debug)]
pub struct RenderProblem {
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
pub struct RenderSettings {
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
    pub helm_version: seaworthy_helm::HelmVersion,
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
    settings: &'a RenderSettings,
    cache: &'a RenderCache,
    environments: Environments,
}

impl<'a> Renderer<'a> {
    /// Creates a renderer that reuses the results in `cache` as long as the files that they read are unchanged.
    pub fn new(
        files: &'a dyn ProjectFiles,
        settings: &'a RenderSettings,
        cache: &'a RenderCache,
    ) -> Self {
        Self {
            files,
            settings,
            cache,
            environments: Environments::default(),
        }
    }

    /// Makes [`Self::roots`] render charts once more for each of their environments.
    #[must_use]
    pub fn with_environments(self, environments: Environments) -> Self {
        Self {
            environments,
            ..self
        }
    }

    /// Builds the kustomization in a directory. If the budget runs out, the result is a gap.
    pub fn kustomization(&self, directory: &str, budget: &Budget) -> Arc<Rendering> {
        self.cached(directory, budget, |files, budget| {
            let inputs = JobInputs::default();
            let mut job = Job::new(
                self,
                files,
                &inputs,
                budget,
                self.settings.kustomize_options(),
            );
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
        budget: &Budget,
    ) -> Arc<Rendering> {
        let inputs = JobInputs::resolve(resource, cluster, repositories);
        self.cached(
            (resource, &inputs),
            budget,
            |files, budget| match &*resource.kind {
                "Kustomization" => {
                    let files = flux::Artifact::new(files, &inputs, self.settings);
                    Job::new(self, &files, &inputs, budget, flux::options())
                        .run(resource, flux::kustomization)
                }
                "HelmRelease" => Job::new(self, files, &inputs, budget, flux::options())
                    .run(resource, flux::helm_release),
                "ResourceSet" => Job::new(self, files, &inputs, budget, flux::options())
                    .run(resource, flux::resource_set),
                kind => {
                    let render = if kind == "Application" {
                        argo::application
                    } else {
                        argo::application_set
                    };
                    Job::new(
                        self,
                        files,
                        &inputs,
                        budget,
                        self.settings.kustomize_options(),
                    )
                    .run(resource, render)
                }
            },
        )
    }

    fn cached(
        &self,
        key: impl std::hash::Hash,
        budget: &Budget,
        render: impl FnOnce(&dyn ProjectFiles, &Budget) -> Rendering,
    ) -> Arc<Rendering> {
        let renderings = &self.cache.renderings;
        renderings.get_within((key, self.settings), self.files, budget, |files, budget| {
            let mut rendering = render(files, budget);
            if budget.is_exhausted() || budget.charge(rendering.cost_of_checking()).is_err() {
                return rendering.to_gap(OVER_BUDGET);
            }
            rendering.downloads = files.downloads();
            rendering.report_absent_downloads();
            // Origins also point into the files of the objects that asked for the rendering.
            let inputs = rendering
                .output
                .files
                .iter()
                .rev()
                .skip(rendering.only_marked)
                .filter(|path| files.has_read(path));
            rendering.inputs = inputs.cloned().collect();
            rendering.inputs.sort();
            rendering.output.shrink_to_fit();
            rendering
        })
    }
}

impl RenderSettings {
    fn kustomize_options(&self) -> seaworthy_kustomize::BuildOptions {
        let allows = |flag| !self.is_exact || self.kustomize_build_options.contains(flag);
        seaworthy_kustomize::BuildOptions {
            load_anywhere: allows("LoadRestrictionsNone"),
            ..seaworthy_kustomize::BuildOptions::default()
        }
    }
}

impl Rendering {
    /// Returns the path of the file that a location is in.
    #[must_use]
    pub fn path_of(&self, location: Location) -> &Arc<str> {
        &self.output.files[location.source.0 as usize]
    }

    /// Estimates the work of keeping the output and running the rules on it.
    fn cost_of_checking(&self) -> Amount {
        let text = &self.output.text;
        let count = |needle: &str| memchr::memmem::find_iter(text.as_bytes(), needle).count();
        // A mapping in a list can be a container, with a dozen findings.
        let (fields, items) = (count("\n") + count(","), count("- ") + count("{"));
        let aliased = match text.contains('&') && text.contains('*') {
            true => Tree::from_yaml(text).aliased_bytes(),
            false => 0,
        };
        Amount {
            steps: 2 * text.len()
                + 20 * fields
                + 500 * items
                + 50 * aliased
                + 500 * self.warnings.len(),
            bytes: 4 * text.len(),
        }
    }

    /// A gap at the location that asks for the rendering, in place of all its results.
    fn to_gap(&self, reason: &str) -> Self {
        let mut gap = Self {
            directory: self.directory.clone(),
            ..Self::default()
        };
        gap.anchor = self.anchor.map(|anchor| Location {
            source: gap.output.add_file(self.path_of(anchor)),
            ..anchor
        });
        let reason = reason.to_owned();
        gap.output
            .gaps
            .extend(gap.anchor.map(|location| Gap { location, reason }));
        gap
    }

    /// The files that are checked through this rendering, and not by themselves.
    #[must_use]
    pub fn consumed(&self) -> &[Arc<str>] {
        let has_failed =
            self.error.is_some() || self.output.text.is_empty() && !self.output.gaps.is_empty();
        if has_failed { &[] } else { &self.inputs }
    }
}
