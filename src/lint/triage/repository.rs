//! Finds out how a repository uses its files: who gives values to its charts, and who replaces its images.

use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};

use rustc_hash::FxHashSet;

use super::habits::Habits;
use super::{has_word, is_listed, words};
use crate::render::ancestors;
use crate::source::{Discovery, Project, ProjectFiles, ScriptUse, Scripts};
use crate::value::path;
use crate::yaml::Tree;

/// The facts about a repository that triage needs.
#[derive(Debug, Default)]
pub(in crate::lint) struct Triage {
    /// The distinctive words in the names of the repository and its owner.
    own_words: Vec<String>,
    /// The path of the repository, as reports show it.
    root: String,
    /// The directories of all charts.
    pub(super) charts: BTreeSet<Arc<str>>,
    /// The charts that get values from a parent chart, from a deployment tool, or from a file for production next to their own.
    pub(super) overridden: BTreeSet<String>,
    /// The charts that are marked `deprecated`, or copied from another project.
    pub(super) unmaintained: BTreeSet<Arc<str>>,
    /// The charts that list maintainers, and never mention this repository.
    pub(super) foreign: BTreeSet<Arc<str>>,
    /// Whether a pipeline or a build tool replaces the images that the repository builds.
    pub(super) sets_images: bool,
    scripts: Scripts,
    /// The paths of all YAML files.
    files: Vec<Arc<str>>,
    // These take a search through many files, so they wait until a finding needs them.
    uses: OnceLock<FxHashSet<(ScriptUse, String, String)>>,
    habits: OnceLock<Habits>,
    disabled: OnceLock<FxHashSet<String>>,
    values: OnceLock<FxHashSet<String>>,
    updated_images: OnceLock<FxHashSet<String>>,
}

impl Triage {
    pub(in crate::lint) fn new(discovery: &Discovery) -> Self {
        let project = &discovery.project;

        let mut triage = Self {
            root: project.shown("") + "/",
            charts: discovery.charts.clone(),
            sets_images: sets_images(project),
            scripts: discovery.scripts.clone(),
            files: discovery
                .sources
                .iter()
                .filter_map(|source| source.project_path.clone())
                .collect(),
            ..Self::default()
        };
        for (url, _) in project.remotes() {
            let names = url.trim_end_matches('/').rsplit(['/', ':']).take(2);
            let own = names
                .flat_map(words)
                .filter(|word| word.len() > 2 && !is_listed(word, COMMON_WORDS));
            triage.own_words.extend(own.map(str::to_owned));
        }
        let is_tool = |name: &str| name.starts_with("helmfile.") || name == "zarf.yaml";
        let above: BTreeSet<_> = discovery
            .charts
            .iter()
            .flat_map(|chart| ancestors(chart))
            .collect();
        let with_tool: BTreeSet<_> = above
            .into_iter()
            .filter(|directory| names(project, directory).any(|name| is_tool(&name)))
            .collect();
        for chart in &discovery.charts {
            let metadata = project
                .text(&path::join(chart, "Chart.yaml").unwrap_or_default())
                .unwrap_or_default();
            let is_copy = metadata.contains("github.com/bitnami/charts/tree/")
                && triage.is_foreign(&metadata);
            if is_copy || metadata.contains("\ndeprecated: true") {
                triage.unmaintained.insert(chart.clone());
            }
            if metadata.contains("\nmaintainers:") && triage.is_foreign(&metadata) {
                triage.foreign.insert(chart.clone());
            }
            let has_layer = names(project, chart)
                .any(|name| name.starts_with("values") && has_word(&name, "prd prod production"));

            if has_layer || ancestors(chart).any(|directory| with_tool.contains(directory)) {
                triage.overridden.insert(chart.to_string());
            }
            let targets = metadata
                .split("file://")
                .skip(1)
                .filter_map(|rest| rest.split(['"', '\'', ' ', '\r', '\n']).next());
            triage
                .overridden
                .extend(targets.filter_map(|target| path::join(chart, target)));
        }
        triage
    }

    /// Returns the part of a shown path that is inside the repository.
    pub(in crate::lint) fn relative<'p>(&self, path: &'p str) -> &'p str {
        path.strip_prefix(&self.root).unwrap_or(path)
    }

    /// Whether a script does this with the file at a path in the repository.
    pub(super) fn is_scripted(&self, action: ScriptUse, path: &str) -> bool {
        let mut names = path.rsplit('/').map(str::to_owned);
        let (name, directory) = (
            names.next().unwrap_or_default(),
            names.next().unwrap_or_default(),
        );
        self.uses
            .get_or_init(|| self.scripts.uses())
            .contains(&(action, directory, name))
    }

    /// Whether the text names this repository or its owner.
    pub(super) fn is_mentioned_in(&self, text: &str) -> bool {
        words(text).any(|word| {
            self.own_words
                .iter()
                .any(|own| word.eq_ignore_ascii_case(own))
        })
    }

    /// Whether the repository has a distinctive name, and the text lacks it.
    pub(super) fn is_foreign(&self, text: &str) -> bool {
        !self.own_words.is_empty() && !self.is_mentioned_in(text)
    }

    /// Whether a file other than the defaults of a chart sets the value at a path such as `nfs.server`.
    pub(super) fn sets_value(&self, project: &Project, value: &str) -> bool {
        let collect = || {
            let is_layer = |file: &str| {
                file.strip_suffix("values.yaml")
                    .is_none_or(|chart| !self.charts.contains(chart.trim_end_matches('/')))
            };
            let mut paths = FxHashSet::default();
            for text in self
                .texts(project, is_layer)
                .filter(|text| !text.contains("\nkind: "))
            {
                let tree = Tree::from_yaml(&text);
                let mut pending = Vec::from_iter(tree.root().map(|root| (root, String::new())));
                while let Some((node, path)) = pending.pop().filter(|_| paths.len() < MAX_VALUES) {
                    let fields = node
                        .entries_written()
                        .filter(|field| field.alias().is_none() && path.len() < MAX_VALUE_PATH);
                    pending.extend(fields.map(|field| {
                        (
                            field,
                            format!("{path}.{}", field.key_text().unwrap_or_default()),
                        )
                    }));
                    paths.insert(path);
                }
            }
            paths
        };
        self.values
            .get_or_init(collect)
            .contains(&format!(".{value}"))
    }

    pub(super) fn habits(&self, project: &Project) -> &Habits {
        let is_outside_charts = |file: &str| !file.contains("templates/");
        self.habits.get_or_init(|| {
            Habits::of(
                &project.text("README.md").unwrap_or_default(),
                self.texts(project, is_outside_charts),
            )
        })
    }

    /// The paths that a kustomization lists in a comment, and that no other one lists.
    pub(super) fn disabled(&self, project: &Project) -> &FxHashSet<String> {
        self.disabled.get_or_init(|| {
            let mut entries = Vec::new();
            let kustomizations = self.files.iter().filter_map(|file| {
                Some((
                    file.strip_suffix("kustomization.yaml")?,
                    project.text(file)?,
                ))
            });
            for (directory, text) in kustomizations {
                let entry = |line: &str| {
                    let name = line
                        .trim_start_matches(['#', ' '])
                        .strip_prefix("- ")?
                        .split(' ')
                        .next()?;
                    let path = path::join(directory.trim_end_matches('/'), name)?;
                    let is_path = name.contains(char::is_alphabetic) && path.len() < MAX_PATH;
                    is_path.then(|| (line.trim_start().starts_with('#'), directory, path))
                };
                entries.extend(
                    text.lines()
                        .filter_map(entry)
                        .take(MAX_VALUES - entries.len()),
                );
            }
            let (comments, listed): (Vec<_>, Vec<_>) = entries
                .into_iter()
                .partition(|(is_comment, ..)| *is_comment);
            let mut disabled: FxHashSet<_> = comments.into_iter().map(|(.., path)| path).collect();
            for (_, directory, path) in listed {
                // A directory does not enable itself.
                for above in ancestors(&path).take_while(|above| {
                    !directory
                        .strip_prefix(above)
                        .is_some_and(|rest| rest.starts_with('/'))
                }) {
                    disabled.remove(above);
                }
            }
            disabled
        })
    }

    /// Whether Argo CD Image Updater sets the tags of an image. `name` is the last part of its repository.
    pub(super) fn is_updated(&self, project: &Project, name: &str) -> bool {
        let collect = || {
            let mut names = FxHashSet::default();
            for text in self
                .texts(project, |_| true)
                .filter(|text| text.contains("argocd-image-updater.argoproj.io/"))
            {
                let references = text
                    .split([' ', '\n', '\r', ',', '"', '\''])
                    .filter_map(|word| word.rsplit_once('/'));
                names.extend(
                    references
                        .filter_map(|(_, last)| last.split(':').next())
                        .map(str::to_owned),
                );
            }
            names
        };
        self.updated_images.get_or_init(collect).contains(name)
    }

    fn texts(
        &self,
        project: &Project,
        is_wanted: impl Fn(&str) -> bool,
    ) -> impl Iterator<Item = String> {
        let mut bytes = 0;
        let texts = self
            .files
            .iter()
            .filter(move |file| is_wanted(file))
            .filter_map(|file| project.text(file));
        texts.take_while(move |text| {
            bytes += text.len();
            bytes < MAX_BYTES
        })
    }
}

/// Upper limits for a search through the files.
const MAX_BYTES: usize = 16 << 20;
const MAX_PATH: usize = 200;
const MAX_VALUES: usize = 100_000;
const MAX_VALUE_PATH: usize = 100;

/// Words that many repositories have in their names.
const COMMON_WORDS: &str = "app apps argo argocd bootstrap chart charts cloud cluster clusters config configs controller csi deploy \
    deployment deployments dev driver fleet flux git gitops helm home homelab infra infrastructure k3s k8s kube kubernetes kustomize \
    lab labs manifest manifests open operator ops org platform project services sigs stack system the";

fn names(project: &Project, directory: &str) -> impl Iterator<Item = String> {
    project
        .list(directory)
        .into_iter()
        .flatten()
        .map(|(name, _)| name)
}

fn sets_images(project: &Project) -> bool {
    let workflows =
        names(project, ".github/workflows").map(|name| format!(".github/workflows/{name}"));
    let others = [
        ".gitlab-ci.yml",
        "Jenkinsfile",
        "Makefile",
        "Tiltfile",
        "skaffold.yaml",
    ]
    .map(String::from);
    let edits_image = |line: &str| {
        (line.contains("sed ") || line.contains("yq "))
            && has_word(line, "sed yq")
            && has_word(line, "image latest newTag")
    };
    workflows
        .chain(others)
        .filter_map(|file| project.text(&file))
        .any(|text| {
            [" set image", "docker_build(", "apiVersion: skaffold/"]
                .iter()
                .any(|sign| text.contains(sign))
                || text.lines().any(edits_image)
        })
}
