//! Finds what is only advice when a whole repository is checked.
//!
//! A reviewer wants to see `hostNetwork: true` in the pull request that adds it. Once it is committed, the same warning only
//! hides the mistakes. `docs/how-findings-are-made.md` lists the signs for users.

mod accepted;
mod unfinished;

use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};

use rustc_hash::FxHashSet;

use super::rendered::{Part, Rendered};
use crate::finding::Violation;
use crate::manifest::{Object, ObjectSet};
use crate::rule::Rule;
use crate::source::{Discovery, FilePurpose, ProjectFiles, ScriptUse, Scripts};
use crate::value::path;

/// The facts about a repository that triage needs.
#[derive(Debug)]
pub(super) struct Triage {
    /// The distinctive words in the names of the repository and its owner.
    own_words: Vec<String>,
    /// The path of the repository, as reports show it.
    root: String,
    has_charts: bool,
    /// The directories of the charts that get values from a parent chart, or from a file for production next to their own.
    overridden: BTreeSet<String>,
    /// The directories of the charts that are marked `deprecated`.
    deprecated: BTreeSet<Arc<str>>,
    /// Whether a pipeline or a build tool replaces the images that the repository builds.
    sets_images: bool,
    scripts: Scripts,
    /// Read when an error first needs them.
    uses: OnceLock<FxHashSet<(ScriptUse, String, String)>>,
}

/// The signs that take a search through a whole file.
#[derive(Clone, Debug)]
pub(super) struct FileSigns {
    /// It is rendered from a chart of the repository, or it looks like the release of a project and never mentions this one.
    is_copy: bool,
    /// It shows no sign of Kubernetes, Helm or kustomize, so another YAML parser probably reads it.
    is_foreign: bool,
    /// It is a sample as kubebuilder generates it.
    is_stub: bool,
    /// A line starts with an action of a template language, outside of any string.
    is_template: bool,
}

/// A violation and its surroundings.
pub(super) struct Evidence<'a, 't> {
    pub(super) triage: &'a Triage,
    pub(super) rule: &'a Rule,
    /// Its location is in `text`.
    pub(super) violation: &'a Violation,
    pub(super) set: &'a ObjectSet<'t>,
    pub(super) object: Option<&'a Object<'t>>,
    /// The rendering that has the violation.
    pub(super) part: Option<&'a Part>,
    pub(super) rendered: &'a Rendered<'a>,
    pub(super) purpose: FilePurpose,
    /// The path of the file in the repository.
    pub(super) path: &'a str,
    pub(super) text: &'a str,
    pub(super) file: &'a FileSigns,
}

impl Triage {
    pub(super) fn new(discovery: &Discovery) -> Self {
        let mut own_words = Vec::new();
        for (url, _) in discovery.project.remotes() {
            let names = url.trim_end_matches('/').rsplit(['/', ':']).take(2);
            let all = names
                .flat_map(words)
                .filter(|word| word.len() > 2 && !is_listed(word, COMMON_WORDS));
            own_words.extend(all.map(str::to_owned));
        }
        let text = |path: &str| discovery.project.text(path).unwrap_or_default();
        let (mut overridden, mut deprecated) = (BTreeSet::new(), BTreeSet::new());
        for chart in &discovery.charts {
            let metadata = text(&path::join(chart, "Chart.yaml").unwrap_or_default());
            deprecated.extend(
                metadata
                    .contains("\ndeprecated: true")
                    .then(|| chart.clone()),
            );
            let mut names = discovery.project.list(chart).into_iter().flatten();
            let has_layer = names.any(|(name, _)| {
                name.starts_with("values") && has_word(&name, "prd prod production")
            });
            overridden.extend(has_layer.then(|| chart.to_string()));
            let targets = metadata
                .split("file://")
                .skip(1)
                .filter_map(|rest| rest.split(['"', '\'', ' ', '\r', '\n']).next());
            overridden.extend(targets.filter_map(|target| path::join(chart, target)));
        }
        let workflows = discovery
            .project
            .list(".github/workflows")
            .into_iter()
            .flatten()
            .map(|(name, _)| format!(".github/workflows/{name}"));
        let mut pipelines = workflows.chain(
            [
                ".gitlab-ci.yml",
                "Jenkinsfile",
                "Makefile",
                "Tiltfile",
                "skaffold.yaml",
            ]
            .map(String::from),
        );
        let sets_images = pipelines.any(|file| {
            let text = text(&file);
            text.contains(" set image")
                || text.contains("docker_build(")
                || text.lines().any(|line| {
                    (line.contains("sed ") || line.contains("yq "))
                        && has_word(line, "sed yq")
                        && has_word(line, "image latest newTag")
                })
                || text.contains("apiVersion: skaffold/")
        });
        Self {
            own_words,
            overridden,
            deprecated,
            sets_images,
            scripts: discovery.scripts.clone(),
            uses: OnceLock::new(),
            root: discovery.project.shown("") + "/",
            has_charts: !discovery.charts.is_empty(),
        }
    }

    /// Returns the part of a shown path that is inside the repository.
    pub(super) fn relative<'p>(&self, path: &'p str) -> &'p str {
        path.strip_prefix(&self.root).unwrap_or(path)
    }

    /// Whether a script does this with the file at a path in the repository.
    fn is_scripted(&self, action: ScriptUse, path: &str) -> bool {
        let mut names = path.rsplit('/').map(str::to_owned);
        let (name, directory) = (
            names.next().unwrap_or_default(),
            names.next().unwrap_or_default(),
        );
        self.uses
            .get_or_init(|| self.scripts.uses())
            .contains(&(action, directory, name))
    }

    fn is_mentioned_in(&self, text: &str) -> bool {
        words(text).any(|word| {
            self.own_words
                .iter()
                .any(|own| word.eq_ignore_ascii_case(own))
        })
    }

    pub(super) fn signs(&self, path: &str, text: &str) -> FileSigns {
        let has = |sign: &str| text.contains(sign);
        let is_release = RELEASE_SIGNS.iter().any(|sign| has(sign))
            || has("\nkind: ClusterRole\n")
                && (has("\nkind: Deployment") || has("\nkind: DaemonSet"));

        FileSigns {
            is_copy: self.has_charts && has("# Source: ")
                || is_release && !self.own_words.is_empty() && !self.is_mentioned_in(text)
                || text.len() > 100_000 && has(" Authors\n"),
            is_foreign: !(has("apiVersion")
                || has("kind:")
                || has_word(
                    self.relative(path),
                    "chart charts helm kustomization patch values",
                )),
            is_template: text.lines().any(|line| {
                line.trim_start_matches(['#']).starts_with("{{")
                    || line.starts_with("# {{")
                    || line.starts_with("{%")
            }),
            is_stub: has("Add fields here") || has("spec:\n  foo: bar"),
        }
    }
}

impl Evidence<'_, '_> {
    fn is_of(&self, rules_and_groups: &str) -> bool {
        is_listed(&self.rule.id, rules_and_groups) || is_listed(&self.rule.group, rules_and_groups)
    }

    fn comments(&self) -> impl Iterator<Item = &str> {
        comments_at(self.text, self.violation.location.span.start as usize)
    }

    /// Whether the kustomization in its directory leaves the file out.
    fn is_unlisted(&self) -> bool {
        self.part.is_none()
            && self.object.is_some()
            && !self.set.is_unbuilt
            && self.sibling("kustomization.yaml").is_some()
    }

    /// A file in the same directory.
    fn sibling(&self, name: &str) -> Option<Arc<[u8]>> {
        let directory = self.path.trim_end_matches(|c| c != '/');
        self.rendered
            .project
            .read(&format!("{directory}{name}"))
            .ok()
    }

    fn is_generated_by_kubebuilder(&self) -> bool {
        let directory = self
            .path
            .strip_prefix("config/")
            .and_then(|rest| rest.split('/').next());
        directory.is_some_and(|name| {
            is_listed(name, "certmanager default manager prometheus rbac webhook")
        }) && self.rendered.project.read("PROJECT").is_ok()
    }
}

/// The comments at the end of the line that contains a byte, and on the line above.
fn comments_at(text: &str, byte: usize) -> impl Iterator<Item = &str> {
    let first = (byte.saturating_sub(REACH)..byte).find(|&at| text.is_char_boundary(at));

    let above = first.and_then(|first| {
        text.get(first..byte)?
            .rsplit('\n')
            .nth(1)?
            .trim_start()
            .strip_prefix('#')
    });
    let behind = rest_of_line(text, byte)
        .split_once(" #")
        .map(|(_, comment)| comment);
    above.into_iter().chain(behind)
}

fn rest_of_line(text: &str, byte: usize) -> &str {
    let rest = (byte..=byte + REACH)
        .rev()
        .find_map(|end| text.get(byte..end));
    rest.and_then(|rest| rest.lines().next())
        .unwrap_or_default()
}

/// How many bytes around a finding are read. A file can be one long line.
const REACH: usize = 400;

/// Words that many repositories have in their names.
const COMMON_WORDS: &str = "app apps argo argocd bootstrap chart charts cloud cluster clusters config configs controller csi deploy \
    deployment deployments dev driver fleet flux git gitops helm home homelab infra infrastructure k3s k8s kube kubernetes kustomize \
    lab labs manifest manifests open operator ops org platform project services sigs stack system the";

/// Texts that release tools and upstream projects write, and that users rarely do.
const RELEASE_SIGNS: &[&str] = &[
    "\n# Source: ",
    "\nkind: CustomResourceDefinition",
    " app.kubernetes.io/part-of: argocd",
    " addonmanager.kubernetes.io/mode: ",
    " app.kubernetes.io/version: ",
    " helm.sh/chart: ",
    "Authors",
    "DO NOT EDIT",
    "/releases/download/",
    "raw.githubusercontent.com",
];

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_ascii_alphanumeric())
}

fn is_listed(word: &str, list: &str) -> bool {
    list.split(' ')
        .any(|listed| listed.eq_ignore_ascii_case(word))
}

fn has_word(text: &str, list: &str) -> bool {
    words(text).any(|word| is_listed(word, list))
}
