//! For `--since` and `--diff-base`: compares the downloads of both sides, such as two versions of a chart.

use std::collections::{HashMap, HashSet};

use seaworthy_base::files::{Download, Remote, RemoteKind};
use seaworthy_project::render::{RenderProblem, VALUE_UNREAD};

use super::rendered::{PartKey, RenderedProject, SetRendering};

/// The renderings of the earlier commit that use downloads.
#[derive(Debug)]
pub(super) struct ChartUpgrades(HashMap<PartKey, ReleaseBefore>);

#[derive(Debug)]
struct ReleaseBefore {
    charts: Vec<String>,
    /// What it lacks.
    missing: Vec<(Remote, Download)>,
    /// The reports about keys that already had no effect.
    unread: HashSet<String>,
}

impl ChartUpgrades {
    pub(super) fn new(past: &RenderedProject<'_>) -> Self {
        let parts = past
            .parts()
            .filter(|part| !part.unit.rendering.downloads.is_empty());
        let releases = parts.map(|part| {
            let missing = part.unit.rendering.download_gaps();
            let warnings = part.unit.rendering.warnings.iter();
            let unread = warnings.filter(|warning| VALUE_UNREAD.contains(&warning.rule));
            let release = ReleaseBefore {
                charts: downloaded_charts(part),
                missing: missing
                    .map(|(_, remote, state)| (remote.clone(), state.clone()))
                    .collect(),
                unread: unread.map(|warning| warning.message.clone()).collect(),
            };
            (part.key(), release)
        });
        Self(releases.collect())
    }

    /// The downloads that a rendering lacked at the earlier commit, unless it also lacks one today.
    pub(super) fn missing_before(&self, part: &SetRendering) -> &[(Remote, Download)] {
        let is_complete = |_: &_| part.unit.rendering.download_gaps().next().is_none();
        let earlier = self.0.get(&part.key()).filter(is_complete);
        earlier.map_or(&[], |earlier| &earlier.missing)
    }

    /// The rule and case for a key that has no effect since the upgrade. `None` for any other problem.
    pub(super) fn rule_for(
        &self,
        part: &SetRendering,
        problem: &RenderProblem,
    ) -> Option<&'static str> {
        let earlier = VALUE_UNREAD
            .contains(&problem.rule)
            .then(|| self.0.get(&part.key()))??;
        (earlier.missing.is_empty()
            && !earlier.unread.contains(&problem.message)
            && earlier.charts != downloaded_charts(part))
        .then_some("chart-value-unused/dropped")
    }
}

/// The paths of the charts and repositories. They contain the versions.
fn downloaded_charts(part: &SetRendering) -> Vec<String> {
    let downloads = part.unit.rendering.downloads.iter();
    let paths = downloads.filter_map(|(remote, download)| match download {
        Download::Ready { path, .. } if remote.kind != RemoteKind::File => Some(path.clone()),
        _ => None,
    });
    paths.collect()
}
