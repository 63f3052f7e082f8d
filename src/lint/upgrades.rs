//! For `--since` and `--diff-base`: finds the values that are lost because a downloaded chart has a new version.

use std::collections::{HashMap, HashSet};

use seaworthy_base::files::{Download, RemoteKind};
use seaworthy_project::render::{RenderProblem, VALUE_UNREAD};

use super::rendered::{PartKey, RenderedProject, SetRendering};

/// The renderings of the earlier commit that used downloaded charts.
#[derive(Debug)]
pub(super) struct ChartUpgrades(HashMap<PartKey, ReleaseBefore>);

#[derive(Debug)]
struct ReleaseBefore {
    charts: Vec<String>,
    /// The reports about keys that already had no effect.
    unread: HashSet<String>,
}

impl ChartUpgrades {
    pub(super) fn new(past: &RenderedProject<'_>) -> Self {
        let complete = past.parts().filter(|part| {
            let rendering = &part.unit.rendering;
            !rendering.downloads.is_empty() && rendering.download_gaps().next().is_none()
        });
        let releases = complete.map(|part| {
            let warnings = part.unit.rendering.warnings.iter();
            let unread = warnings.filter(|warning| warning.rule == VALUE_UNREAD);
            let release = ReleaseBefore {
                charts: downloaded_charts(part),
                unread: unread.map(|warning| warning.message.clone()).collect(),
            };
            (part.key(), release)
        });
        Self(releases.collect())
    }

    /// The rule and case for a key that has no effect since the upgrade. `None` for any other problem.
    pub(super) fn rule_for(
        &self,
        part: &SetRendering,
        problem: &RenderProblem,
    ) -> Option<&'static str> {
        let earlier = (problem.rule == VALUE_UNREAD).then(|| self.0.get(&part.key()))??;
        (!earlier.unread.contains(&problem.message) && earlier.charts != downloaded_charts(part))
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
