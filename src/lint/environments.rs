//! Passes the environments of charts to the renderer, and finds the values files that nothing uses.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use rustc_hash::FxHashSet;
use seaworthy_base::files::ProjectFiles;
use seaworthy_base::finding::FileCoverage;
use seaworthy_project::render::{Environments, ValuesFile};
use seaworthy_project::source::{Discovery, Project};

use super::coverage::gap;
use super::{Linter, Loaded};

/// A file of a chart whose name says that it has values.
#[derive(Clone, Debug)]
pub struct UnlistedValues {
    /// The directory of the chart, as reports show it.
    pub chart: String,
    /// The file, as reports show it.
    pub file: Arc<str>,
    /// The rest of its name, such as `prod` for `values-prod.yaml`.
    pub environment: String,
}

impl Linter<'_> {
    /// The environments of all configurations. If a chart has one name twice, the later one applies.
    pub(super) fn environments(&self, project: &Project) -> Environments {
        let mut all = Environments::default();
        for declared in self.policies.iter().flat_map(|it| &it.environments) {
            let Some(chart) = project.path_of(&declared.chart) else {
                continue;
            };
            let paths = declared.files.iter().filter_map(|it| project.path_of(it));
            let file = |path| ValuesFile {
                path,
                text: String::new(),
            };
            let of_chart: &mut BTreeMap<_, _> = all.entry(chart).or_default();
            of_chart.insert(declared.name.clone(), paths.map(file).collect());
        }
        all
    }

    /// The requested values files that no environment lists and no rendering uses.
    #[must_use]
    pub fn unlisted_values(&self, discovery: &Discovery) -> Vec<UnlistedValues> {
        let project = self.load(discovery);
        unlisted(&project, &self.environments(&discovery.project))
    }

    /// One entry for each values file that is not checked.
    pub(super) fn values_gaps(&self, loaded: &Loaded<'_>) -> Vec<FileCoverage> {
        let project = &*loaded.discovery.project;
        let environments = self.environments(project);
        let reason =
            "no rendering uses these values; list the file under `environments` in seaworthy.yaml";
        let unlisted = unlisted(loaded, &environments).into_iter();
        let mut gaps: Vec<_> = unlisted.map(|it| gap(&it.file, reason)).collect();
        // It exists, or the configuration would be invalid. But a hook reads only the files that Git tracks.
        let listed: BTreeSet<_> = listed(&environments).collect();
        for path in listed.into_iter().filter(|it| project.is_requested(it)) {
            if let Err(error) = project.read(path) {
                let reason = format!("an environment lists it, but it {error}");
                gaps.push(gap(&loaded.rendered.shown(path), &reason));
            }
        }
        gaps
    }
}

fn listed(environments: &Environments) -> impl Iterator<Item = &str> {
    let files = environments.values().flat_map(BTreeMap::values).flatten();
    files.map(|file| file.path.as_str())
}

fn unlisted(loaded: &Loaded<'_>, environments: &Environments) -> Vec<UnlistedValues> {
    let discovery = loaded.discovery;
    if discovery.charts.is_empty() {
        return Vec::new();
    }
    let mut used: FxHashSet<_> = listed(environments).collect();
    for part in loaded.rendered.parts() {
        let rendering = &part.unit.rendering;
        used.extend(rendering.values_files.iter().map(|(_, path)| &**path));
        match &rendering.chart {
            // A release has all files of its chart, whether it uses them or not.
            Some(chart) if !chart.installed.is_empty() => {
                used.extend(chart.installed_values.iter().map(|path| &**path));
            }
            _ => used.extend(rendering.output.files.iter().map(|path| &**path)),
        }
    }
    let requested = discovery.sources.iter().filter(|it| it.is_requested);
    let found = requested.filter_map(|source| {
        let path = source.project_path.as_deref()?;
        let (chart, environment) = chart_and_environment(path, &discovery.charts)?;
        let is_open =
            !used.contains(path) && loaded.purposes.file_purpose(path, "").is_production();
        is_open.then(|| UnlistedValues {
            chart: discovery.project.shown(chart),
            file: source.path.clone(),
            environment: environment.to_owned(),
        })
    });
    found.collect()
}

/// Recognizes `values-prod.yaml`, `values.prod.yaml`, `prod-values.yaml` and `values/prod.yaml` in the directory of a chart.
fn chart_and_environment<'p>(
    path: &'p str,
    charts: &BTreeSet<Arc<str>>,
) -> Option<(&'p str, &'p str)> {
    const SEPARATORS: [char; 3] = ['-', '.', '_'];
    let split = |path: &'p str| path.rsplit_once('/').unwrap_or(("", path));
    let (directory, name) = split(path);
    let stem = name.strip_suffix(".yaml").or(name.strip_suffix(".yml"))?;
    let after = || stem.strip_prefix("values")?.strip_prefix(SEPARATORS);
    let before = || stem.strip_suffix("values")?.strip_suffix(SEPARATORS);
    let rest = after().or_else(before).filter(|rest| !rest.is_empty());
    match split(directory) {
        _ if charts.contains(directory) => Some((directory, rest.filter(|it| *it != "schema")?)),
        (chart, "values") if charts.contains(chart) => Some((chart, rest.unwrap_or(stem))),
        _ => None,
    }
}
