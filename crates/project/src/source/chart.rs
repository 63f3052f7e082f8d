//! Finds Helm charts. Their templates are not read as YAML; the charts are rendered instead.

use std::collections::{BTreeSet, HashMap};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use super::SourceKind;
use super::files::Storage;
use super::path::has_extension;
use super::walk::FoundFile;

/// The charts of a run.
#[derive(Debug, Default)]
pub(super) struct ChartDirectories {
    files: Storage,
    /// Whether a directory is a chart.
    known: HashMap<PathBuf, bool>,
    /// The role of each directory in a chart.
    parts: HashMap<Arc<Path>, Option<ChartDirectoryRole>>,
    /// The charts to render. A subchart is rendered with its parent.
    pub(super) found: BTreeSet<PathBuf>,
}

/// The role of a directory in a chart. The chart includes the subcharts under its `charts/`.
#[derive(Clone, Debug)]
enum ChartDirectoryRole {
    /// `templates/` or a directory below: Helm renders every file.
    Templates(PathBuf),
    /// Any other but `crds/`: data, which templates may read and render.
    Files(PathBuf),
}

impl ChartDirectories {
    /// Starts without any charts.
    pub(super) fn of(files: &Storage) -> Self {
        Self {
            files: files.clone(),
            ..Self::default()
        }
    }

    /// Records a file that was found.
    pub(super) fn add(&mut self, found: &FoundFile) {
        if found.path.ends_with("Chart.yaml") {
            self.is_chart(&found.directory);
        }
    }

    /// Records whether a directory above the searched ones is a chart.
    pub(super) fn add_context(&mut self, directory: &Path) {
        self.is_chart(directory);
    }

    /// Whether only Helm can read a file. Records the chart that the file belongs to.
    pub(super) fn takes(&mut self, found: &FoundFile) -> bool {
        let directory = &found.directory;
        let part = match self.parts.get(directory) {
            Some(part) => part.clone(),
            None => {
                let part = self.part(directory);
                self.parts.insert(directory.clone(), part.clone());
                part
            }
        };
        let is_archive = found.path.extension().is_some_and(|end| end == "tgz");
        let (chart, is_template) = match part {
            Some(ChartDirectoryRole::Templates(chart)) => (chart, true),
            Some(ChartDirectoryRole::Files(chart)) => (
                chart,
                is_archive || self.kind_of(found).is_none() && self.is_template(found),
            ),
            None if is_archive => (found.identity.clone(), true),
            None => return false,
        };
        self.found.insert(chart);
        is_template
    }

    /// The kind of a file next to a `Chart.yaml`, judging by its name.
    pub(super) fn kind_of(&mut self, found: &FoundFile) -> Option<SourceKind> {
        let name = found.path.file_name()?.to_str()?;
        let kind = match name {
            "Chart.yaml" | "requirements.yaml" => SourceKind::Chart,
            _ if name.starts_with("values") && has_extension(name, &["yaml", "yml"]) => {
                SourceKind::Values
            }
            _ => return None,
        };
        self.is_chart(&found.directory).then_some(kind)
    }

    /// Whether a directory is the `crds/` of a chart, or below it.
    pub(super) fn is_crds(&mut self, directory: &Path) -> bool {
        let mut above = directory
            .ancestors()
            .filter(|directory| directory.file_name().is_some_and(|name| name == "crds"));
        above.any(|crds| crds.parent().is_some_and(|chart| self.is_chart(chart)))
    }

    fn part(&mut self, directory: &Path) -> Option<ChartDirectoryRole> {
        let above: Vec<&Path> = directory.ancestors().collect();
        let templates = above.iter().rev().find_map(|directory| {
            let parent = directory.parent()?;
            (directory.ends_with("templates") && self.is_chart(parent)).then_some(parent)
        });
        if let Some(chart) = templates {
            return Some(ChartDirectoryRole::Templates(self.rendered_with(chart)));
        }
        let is_known =
            |directory: &&&Path| self.known.get(**directory).copied().unwrap_or_default();
        let chart = above.iter().find(is_known)?;
        let is_crds = directory.starts_with(chart.join("crds"));
        (!is_crds).then(|| ChartDirectoryRole::Files(self.rendered_with(chart)))
    }

    /// The outermost chart of which this one is a dependency, or itself.
    fn rendered_with(&mut self, chart: &Path) -> PathBuf {
        let mut chart = chart;
        while let Some(charts) = chart.parent()
            && charts.ends_with("charts")
            && let Some(parent) = charts.parent()
            && self.is_chart(parent)
        {
            chart = parent;
        }
        chart.to_owned()
    }

    /// Whether a file outside `templates/` has actions of the template language in it.
    fn is_template(&self, found: &FoundFile) -> bool {
        let bytes = self.files.read_small(&found.path);
        let text = String::from_utf8_lossy(bytes.as_deref().unwrap_or_default());
        // Braces inside a string can belong to any other program.
        let is_helm = |line: &str| {
            [".Values", ".Release", ".Chart", "include ", "template "]
                .iter()
                .any(|word| line.contains(word))
        };
        // A manifest whose actions read no field or variable of Go is a template for another program.
        let is_manifest = ["apiVersion:", "kind:"]
            .iter()
            .all(|key| text.lines().any(|line| line.starts_with(key)));
        let might_be_go = |line: &str| {
            !is_manifest
                || ["{.", " .", "(.", "$"]
                    .iter()
                    .any(|start| line.contains(start))
        };
        text.lines().any(|line| {
            line.contains("{{")
                && (is_helm(line)
                    || seaworthy_base::value::placeholder::is_action(line) && might_be_go(line))
        })
    }

    fn is_chart(&mut self, directory: &Path) -> bool {
        if let Some(known) = self.known.get(directory) {
            return *known;
        }
        let is_chart = self.files.is_file(&directory.join("Chart.yaml"));
        self.known.insert(directory.to_owned(), is_chart);
        is_chart
    }
}
