//! Finds what is only advice when a whole repository is checked.
//!
//! A reviewer wants to see `hostNetwork: true` in the pull request that adds it. Once it is committed, the same warning only
//! hides the mistakes. `docs/how-findings-are-made.md` lists the signs for users.

mod accepted;
mod chart_defaults;
mod forms;
mod habits;
mod repository;
mod unfinished;

use std::sync::Arc;

use super::rendered::{Part, Rendered};
use crate::finding::Violation;
use crate::manifest::{Object, ObjectSet};
use crate::render::ancestors;
use crate::rule::Rule;
use crate::source::{FilePurpose, ProjectFiles};
use crate::value::path;

pub(super) use repository::Triage;

/// The signs that take a search through a whole file.
#[derive(Clone, Debug)]
pub(super) struct FileSigns {
    /// It is rendered from a chart of the repository, or it looks like the release of a project and never mentions this one.
    is_copy: bool,
    /// It shows no sign of Kubernetes, Helm or kustomize, so another YAML parser probably reads it.
    pub(super) is_foreign: bool,
    /// It is a sample as kubebuilder generates it.
    is_stub: bool,
    /// A line starts with an action of a template language, outside of any string.
    is_template: bool,
    form: forms::FormSigns,
    /// It scrapes the kubelets through the API server.
    uses_node_proxy: bool,
    /// It is a template that mentions a readiness probe, so its values can probably switch it on.
    offers_probe: bool,
    /// It keeps metrics for a day at most.
    has_short_retention: bool,
    /// A comment mentions backups, so the author has thought about them.
    discusses_backups: bool,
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
    pub(super) fn signs(&self, path: &str, text: &str) -> FileSigns {
        let has = |sign: &str| text.contains(sign);
        let is_release = RELEASE_SIGNS.iter().any(|sign| has(sign))
            || UPSTREAM_IMAGES.iter().any(|image| has(image))
            || has("\nkind: ClusterRole\n")
                && (has("\nkind: Deployment") || has("\nkind: DaemonSet"));

        FileSigns {
            is_copy: !self.charts.is_empty() && has("# Source: ")
                || is_release && self.is_foreign(text)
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
            form: forms::FormSigns::of(text),
            uses_node_proxy: has("/proxy/metrics"),
            offers_probe: has("readinessProbe"),
            discusses_backups: accepted::discusses_backups(text),
            has_short_retention: text
                .lines()
                .filter(|line| line.contains("retention"))
                .any(|line| has_word(line, "1h 2h 6h 12h 24h 1d")),
            is_stub: has("Add fields here") || has("spec:\n  foo: bar"),
        }
    }
}

impl Evidence<'_, '_> {
    fn is_of(&self, rules_and_groups: &str) -> bool {
        is_listed(&self.rule.id, rules_and_groups) || is_listed(&self.rule.group, rules_and_groups)
    }

    fn marked(&self) -> &str {
        self.text
            .get(self.violation.location.span.range())
            .unwrap_or_default()
            .trim_matches(['"', '\''])
    }

    /// The line that the marked text starts in.
    fn whole_line(&self) -> &str {
        let start = self.violation.location.span.start as usize;
        let mut before = self
            .text
            .as_bytes()
            .get(..start)
            .unwrap_or_default()
            .iter()
            .rev()
            .take(REACH);
        rest_of_line(
            self.text,
            start - before.position(|byte| *byte == b'\n').unwrap_or_default(),
        )
    }

    /// The line from the marked text on.
    fn line(&self) -> &str {
        rest_of_line(self.text, self.violation.location.span.start as usize)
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

    /// Whether it is in a skeleton that people or generators copy. The templates of a chart are not.
    fn is_skeleton(&self) -> bool {
        let chart = ancestors(self.path)
            .filter(|directory| self.triage.charts.contains(*directory))
            .last();
        let directory = chart.or(ancestors(self.path).nth(1)).unwrap_or_default();
        self.part.is_none_or(|part| part.unit.owner.is_none())
            && directory.split('/').any(|name| {
                is_listed(
                    name.trim_start_matches(['_', '.']),
                    "skel template templates tmpl",
                ) || has_word(name, "boilerplate scaffold")
            })
    }

    /// A file at a path that starts in the same directory.
    fn sibling(&self, name: &str) -> Option<Arc<[u8]>> {
        let directory = self.path.trim_end_matches(|c| c != '/');
        self.rendered
            .project
            .read(&path::join(directory.trim_end_matches('/'), name)?)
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

/// Texts that release tools and upstream projects write, and that users rarely do.
const RELEASE_SIGNS: &[&str] = &[
    "\n# Source: ",
    "\nkind: CustomResourceDefinition",
    " app.kubernetes.io/part-of: argocd",
    " addonmanager.kubernetes.io/mode: ",
    " app.kubernetes.io/version: ",
    " helm.sh/chart: ",
    "\"helm.sh/chart\": ",
    "\"app.kubernetes.io/version\": ",
    "Authors",
    "DO NOT EDIT",
    "Downloaded from",
    "/releases/download/",
    "raw.githubusercontent.com",
];

/// The publishers of add-ons that are installed by copying their manifests.
const UPSTREAM_IMAGES: &[&str] = &[
    "nvcr.io/nvidia/k8s-",
    "quay.io/metallb/",
    "rancher/",
    "registry.k8s.io/sig-storage/",
    "tektoncd/",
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
