//! The version check of `ct lint`: `pkg/chart/chart.go` and `pkg/config/config.go` of <https://github.com/helm/chart-testing>.

use std::collections::BTreeSet;

use rustc_hash::FxHashSet;
use seaworthy_base::files::ProjectFiles;
use seaworthy_base::value::path::{base_name, join};
use seaworthy_helm::Chart;
use seaworthy_project::source::Project;
use seaworthy_yaml::{Kind, Node, Tree};

/// `ct` searches the first two. Workflows pass files in the others with `--config`.
const DIRECTORIES: [&str; 5] = [
    "",
    ".ct/",
    ".github/",
    ".github/configs/",
    ".github/linters/",
];
const NAMES: [&str; 5] = [
    "ct-lint.yaml",
    "ct-lint.yml",
    "ct.json",
    "ct.yaml",
    "ct.yml",
];

/// The most entries of one chart that are compared. Links between directories can make a tree endless.
const MAX_ENTRIES: usize = 25_000;

/// A configuration of chart-testing that checks versions.
#[derive(Debug)]
pub(super) struct ChartTesting {
    /// Its path in the project.
    pub(super) path: String,
    directories: FxHashSet<String>,
    excluded: FxHashSet<String>,
    uses_helmignore: bool,
}

impl ChartTesting {
    /// Reads the first configuration of a project. Returns `None` if it turns the check off.
    pub(super) fn find(project: &Project) -> Option<Self> {
        let paths = DIRECTORIES.iter();
        let mut paths = paths.flat_map(|it| NAMES.map(|name| format!("{it}{name}")));
        let (path, tree) = paths.find_map(|path| {
            let tree = Tree::from_yaml(&project.text(&path)?);
            let is_manifest = tree.root().is_some_and(|root| root.get("kind").is_some());
            (!is_manifest).then_some((path, tree))
        })?;
        let root = tree.root();
        let flag = |key| root.and_then(|root| root.bool_at(key));
        let list = |key| root.and_then(|root| root.get(key)).map(words);
        // With `all` or `charts`, it does not look for changes.
        if flag("check-version-increment") == Some(false)
            || flag("all") == Some(true)
            || list("charts").is_some_and(|charts| !charts.is_empty())
        {
            return None;
        }
        let directories = list("chart-dirs").unwrap_or_else(|| vec!["charts".to_owned()]);
        Some(Self {
            path,
            directories: directories.iter().filter_map(|it| join("", it)).collect(),
            excluded: list("excluded-charts").into_iter().flatten().collect(),
            uses_helmignore: flag("use-helmignore") == Some(true),
        })
    }

    /// Whether it checks the chart in this directory.
    pub(super) fn covers(&self, chart: &str) -> bool {
        let parent = chart.rsplit_once('/').map_or("", |(parent, _)| parent);
        // It also compares the second name of each changed path, whatever that is.
        let mut names = chart
            .split('/')
            .nth(1)
            .into_iter()
            .chain([base_name(chart)]);
        !chart.is_empty()
            && self.directories.contains(parent)
            && !names.any(|name| self.excluded.contains(name))
    }

    /// Whether any file of the chart differs between the earlier commit and the work tree.
    pub(super) fn sees_change(&self, chart: &str, [old, new]: [&Project; 2]) -> bool {
        let mut pending = vec![(chart.to_owned(), true)];
        for _ in 0..MAX_ENTRIES {
            let Some((path, is_directory)) = pending.pop() else {
                break;
            };
            if is_directory {
                let entries = [old, new].into_iter().filter_map(|it| it.list(&path));
                let entries: BTreeSet<_> = entries.flatten().collect();
                let below = |(name, is_directory)| (format!("{path}/{name}"), is_directory);
                pending.extend(entries.into_iter().map(below));
                continue;
            }
            let before = old.read(&path).ok();
            // `helm dependency build` leaves it in the work tree of a CI job.
            let is_left_over = before.is_none() && base_name(&path) == "Chart.lock";
            if !is_left_over && before != new.read(&path).ok() {
                return !self.uses_helmignore
                    || Chart::written_files(old, chart) != Chart::written_files(new, chart);
            }
        }
        false
    }
}

/// A list, or one string with commas.
fn words(node: Node<'_>) -> Vec<String> {
    match node.kind() {
        Kind::Sequence => node.items().map(|it| it.text().into_owned()).collect(),
        _ => node.text().split_terminator(',').map(Into::into).collect(),
    }
}
