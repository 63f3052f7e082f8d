//! For `--since` and `--diff-base`: finds the charts that changed and kept their version, where that matters.

mod chart_testing;

use std::collections::BTreeSet;
use std::hash::BuildHasher;
use std::sync::Arc;

use rustc_hash::{FxBuildHasher, FxHashMap, FxHashSet};
use seaworthy_base::files::ProjectFiles;
use seaworthy_base::finding::{Label, Violation};
use seaworthy_base::value::SemVer;
use seaworthy_base::value::path::join;
use seaworthy_engine::{RuleViolation, violation_at};
use seaworthy_project::source::Project;
use seaworthy_yaml::Tree;

use super::Linter;
use super::rendered::{PartKey, RenderedProject, SetRendering};
use super::source_map::{MappedText, SourceMap};
use chart_testing::ChartTesting;

const RULE: &str = "change-not-applied";

/// What decides whether a chart needs a new version.
#[derive(Debug)]
pub(super) struct VersionCheck {
    /// The releases of the earlier commit. Those of several clusters can have one key.
    releases: FxHashMap<PartKey, EarlierRelease>,
    chart_testing: Option<ChartTesting>,
}

#[derive(Debug, Default)]
struct EarlierRelease {
    /// The hashes of its outputs.
    outputs: FxHashSet<u64>,
    /// The files that Flux packaged for it.
    inputs: BTreeSet<Arc<str>>,
}

impl VersionCheck {
    /// chart-testing wants one new version for a whole branch, so it counts only if `past` is a merge base.
    pub(super) fn new(past: &RenderedProject<'_>, today: &Project, is_merge_base: bool) -> Self {
        let mut releases = FxHashMap::<_, EarlierRelease>::default();
        for part in past.parts().filter(|part| follows_version(part)) {
            let (rendering, release) = (&part.unit.rendering, releases.entry(part.key()));
            let release = release.or_default();
            release.outputs.insert(output_hash(part));
            release.inputs.extend(rendering.inputs.iter().cloned());
        }
        Self {
            releases,
            chart_testing: ChartTesting::find(today).filter(|_| is_merge_base),
        }
    }

    /// `projects` are the earlier commit and the work tree.
    fn violation(&self, text: &MappedText<'_>, projects: [&Project; 2]) -> Option<Violation> {
        let (part, info) = (text.part, text.rendering.chart.as_ref()?);
        let at = text.locate(info.version?);
        let chart = text
            .path(at)?
            .strip_suffix("Chart.yaml")?
            .trim_end_matches('/');
        let read = || {
            let [old, new] = projects.map(|project| name_and_version(project, chart));
            let ((_, old), (name, new)) = (old?, new?);
            Some((name, old, new))
        };
        if follows_version(part) {
            let earlier = self.releases.get(&part.key())?;
            (!earlier.outputs.contains(&output_hash(part))).then_some(())?;
            let (name, old, new) = read()?;
            // The output also changes with the values of the release, which Flux does apply.
            let mut inputs = earlier.inputs.iter().chain(&text.rendering.inputs);
            let has_changed = |path: &Arc<str>| {
                !path.ends_with(".md") && projects[0].read(path).ok() != projects[1].read(path).ok()
            };
            (old == new && inputs.any(has_changed)).then_some(())?;
            let message = format!(
                "chart `{name}` changed but its version did not, so Flux keeps the old chart"
            );
            return Some(Violation {
                case: Some("chart-version".into()),
                labels: vec![Label {
                    location: text.anchor(),
                    message: "installed by this release".to_owned(),
                }],
                ..violation_at(at, message)
            });
        }
        let tool = self.chart_testing.as_ref()?;
        (info.installed.is_empty() && tool.covers(chart)).then_some(())?;
        let (name, old, new) = read()?;
        let order = SemVer::parse(&new)?.compare(&SemVer::parse(&old)?);
        (order.is_le() && tool.sees_change(chart, projects)).then(|| Violation {
            case: Some("chart-testing".into()),
            ..violation_at(
                at,
                format!(
                    "chart `{name}` changed, so `{}` requires a version above `{old}`",
                    tool.path
                ),
            )
        })
    }
}

/// The charts of a set that need a new version.
pub(super) fn violations(linter: &Linter<'_>, map: &SourceMap<'_>) -> Vec<RuleViolation> {
    let index = || linter.rules.iter().position(|rule| *rule.id == *RULE);
    let Some((base, index)) = linter.base.as_ref().and_then(|base| Some((base, index()?))) else {
        return Vec::new();
    };
    let projects = [&*base.project, map.rendered.project];
    let texts = map.texts.iter();
    let found = texts.filter_map(|text| base.versions.violation(text, projects));
    found
        .map(|violation| (index, linter.rules[index].with_help(violation, None)))
        .collect()
}

/// Whether a violation is one of [`violations`].
pub(super) fn is_about_version(rule: &str, case: Option<&str>) -> bool {
    rule == RULE && matches!(case, Some("chart-version" | "chart-testing"))
}

/// Whether Flux packages the chart of a release again only if its version changes:
/// <https://fluxcd.io/flux/components/source/helmcharts/#reconcile-strategy>.
fn follows_version(part: &SetRendering) -> bool {
    let owner = part.unit.owner.as_ref();
    let release = owner.filter(|owner| &*owner.kind == "HelmRelease");
    let chart = release.and_then(|release| release.root()?.at("/spec/chart/spec"));
    chart.is_some_and(|chart| {
        !chart.has_text("/sourceRef/kind", "HelmRepository")
            && !chart.has_text("reconcileStrategy", "Revision")
    })
}

fn output_hash(part: &SetRendering) -> u64 {
    FxBuildHasher.hash_one(&part.unit.rendering.output.text)
}

fn name_and_version(project: &Project, chart: &str) -> Option<(String, String)> {
    let tree = Tree::from_yaml(&project.text(&join(chart, "Chart.yaml")?)?);
    let field = |key| Some(tree.root()?.text_at(key)?.into_owned());
    Some((field("name")?, field("version")?))
}
