//! Explores the branches of a chart: finds values that reach them, and keeps those with which the chart is broken.
//!
//! The search starts at the defaults. Each key that a template reads is changed once for each expression that reads it: a boolean is
//! flipped, a choice is tried, an empty value is filled. The rendering that results can read further keys, so the switches
//! around a branch are on when its own key is changed.
//!
//! | file | question |
//! |---|---|
//! | `search.rs` | Which values are tried, and in which order? |
//! | `variant.rs` | What does the chart render with them? |
//! | `fill.rs`, `destination.rs`, `samples.json` | What goes into an empty value? |
//! | `blame.rs` | Is a defect the chart's fault, or that of the values? |

mod assignment;
mod blame;
mod destination;
mod fill;
mod search;
mod variant;

use std::hash::Hash;
use std::sync::Arc;

use seaworthy_base::budget::{Amount, Budget};
use seaworthy_base::span::{OriginRole, RenderedText, Span};
use seaworthy_helm::{Chart, FileSpan, Release, ValuesLayer};
use seaworthy_yaml::Tree;

use super::local_chart::{RELEASE_NAME, keep_archived, locate};
use super::{ChartInfo, RENDER_FAILED, Renderer, Rendering, ValuesFile, chart_findings, paths};
use search::{BranchSearch, Broken};

/// The steps that a chart gets in addition to those for its size. Each trial has a fixed cost.
const MINIMUM_STEPS: usize = 2_000_000;

/// Upper limit for the steps of one chart, so that a hook ends within seconds.
const MAX_STEPS: usize = 250_000_000;
/// How many sets of values are tried as the start of the search.
const MAX_STARTS: usize = 4;
/// Helm stops at the first failure, so nothing behind it could be reproduced.
const NO_START: &str = "it does not render";

/// The result of exploring one chart.
#[derive(Debug, Default)]
pub struct Exploration {
    /// One rendering for each set of values that breaks the chart. Each has a [`BrokenBranch`].
    pub broken: Vec<Arc<Rendering>>,
    /// The number of branches in the chart's own templates.
    pub branches: usize,
    /// The file and the first line of each branch that no values reached.
    pub unreached: Vec<(Arc<str>, u32)>,
    /// Why the search did not start, or ended early.
    pub stopped: Option<&'static str>,
}

/// The values of a rendering that shows a defect, and that defect.
#[derive(Clone, Debug)]
pub struct BrokenBranch {
    /// The values in few words: `` `cache.enabled=true` and `tolerations` set ``.
    pub values: String,
    /// The values files that the search started from.
    pub files: Vec<String>,
    /// The other arguments of `helm template`, quoted for a shell.
    pub arguments: String,
    defects: Vec<DefectId>,
}

/// The rule that reports a defect, and the place in a template that causes it.
type DefectId = (Arc<str>, Arc<str>, u32);

/// Runs the rules that say whether objects are broken on the output of all templates.
pub type Inspect<'i> = dyn Fn(&[TemplateText<'_>]) -> Inspection + Sync + 'i;

/// The output of one template.
pub struct TemplateText<'t> {
    /// Its documents.
    pub tree: &'t Tree,
    /// Whether it was not inspected before.
    pub is_new: bool,
    /// See [`release_names`].
    pub release_names: &'t [Span],
}

/// What the rules say about the output of all templates.
#[derive(Debug, Default)]
pub struct Inspection {
    /// The errors in the new texts, and those between objects.
    pub defects: Vec<Defect>,
    /// The kind and the name of each object that the texts contain or create.
    pub created: Vec<(String, String)>,
}

/// An error in the output of a template.
#[derive(Debug)]
pub struct Defect {
    /// The ID of its rule.
    pub rule: Arc<str>,
    /// The index of the text, and the marked bytes.
    pub at: (usize, Span),
    /// Other values that can cause it.
    pub rests_on: Vec<(usize, Span)>,
    /// The JSON pointer of the marked field.
    pub pointer: String,
    /// Whether it is about something that another object lacks.
    pub is_reference: bool,
    /// The kind and the name of the object that is missing.
    pub absent: Option<(String, String)>,
}

impl Renderer<'_> {
    /// Explores a chart. `renderings` are all that it has without a release. If it does not render with its defaults, the search
    /// starts from their values. `rules` must change whenever `inspect` gives other answers.
    pub fn explore(
        &self,
        renderings: &[&Rendering],
        rules: impl Hash,
        inspect: &Inspect<'_>,
    ) -> Arc<Exploration> {
        let Some(first) = renderings.first() else {
            return Arc::default();
        };
        let directory = first.directory.as_deref().unwrap_or_default();
        let others = renderings
            .iter()
            .filter_map(|rendering| rendering.chart.as_ref());
        let others = others
            .map(|chart| &chart.values[..])
            .filter(|values| !values.is_empty());
        let starts: Vec<&[ValuesFile]> = [&[][..]]
            .into_iter()
            .chain(others)
            .take(MAX_STARTS)
            .collect();
        let key = (directory, self.settings, &starts, rules);
        self.cache.explorations.get(key, self.files, |files| {
            let load = |files: &super::cache::Recorder<'_>| {
                Chart::load_with_dependencies(files, directory)
            };
            let mut exploration = Exploration::default();
            if let Ok(chart) = &*self.cache.charts.get(directory, files, load) {
                for start in &starts {
                    let start: Vec<_> = start
                        .iter()
                        .map(|file| (file.path.clone(), file.read(files)))
                        .collect();
                    exploration = self.explore_chart(chart, directory, (first, &start), inspect);
                    if exploration.stopped != Some(NO_START) {
                        break;
                    }
                }
            }
            exploration
        })
    }

    /// `start` has the path and the text of each values file to start from.
    fn explore_chart(
        &self,
        chart: &Chart,
        directory: &str,
        (defaults, start): (&Rendering, &[(String, String)]),
        inspect: &Inspect<'_>,
    ) -> Exploration {
        let branches = chart.branches();
        let templates = paths::below(directory, "templates") + "/";
        let mut release = Release {
            name: RELEASE_NAME.to_owned(),
            values: start
                .iter()
                .map(|(_, text)| ValuesLayer::unwritten(text))
                .collect(),
            ..Release::default()
        };
        self.settings.describe_cluster(chart, &mut release);
        // Dependencies do not add to the budget: many charts can share a large one.
        let own = defaults
            .output
            .files
            .iter()
            .filter(|path| path.starts_with(&templates) || paths::split(path).0 == directory);
        let bytes = own
            .filter_map(|path| chart.text_of(path))
            .map(str::len)
            .sum();
        let budget =
            Budget::with_steps(MINIMUM_STEPS + Amount::for_input(bytes).steps.min(MAX_STEPS));
        let reported = defaults.warnings.iter().map(|problem| {
            let at = problem.location;
            (
                problem.rule.into(),
                defaults.path_of(at).clone(),
                at.span.start,
            )
        });
        let reported = reported.collect();
        let found = chart.with_trials(&release, &budget, |trials| {
            BranchSearch::new(chart, trials, &budget, inspect, &branches, &templates).run(reported)
        });
        let found = found.unwrap_or_default();
        let unreached = branches
            .iter()
            .filter(|branch| !found.reached.contains(&branch.id));
        let mut lines = LineCounter::default();
        Exploration {
            broken: found
                .broken
                .iter()
                .map(|broken| Arc::new(render_broken(chart, directory, (&release, start), broken)))
                .collect(),
            branches: branches.len(),
            unreached: unreached
                .map(|branch| {
                    (
                        branch.place.path.clone(),
                        lines.first_line(chart, &branch.place),
                    )
                })
                .collect(),
            stopped: found.stopped,
        }
    }
}

impl BrokenBranch {
    /// Whether a rule's finding in the output is one of the defects that these values show.
    #[must_use]
    pub fn has_defect(&self, rule: &str, output: &RenderedText, span: Span) -> bool {
        defect_id(rule, output, span).is_some_and(|id| self.defects.contains(&id))
    }
}

/// The places at which a template printed the name of the release. A name that contains one belongs to this release.
#[must_use]
pub fn release_names(output: &RenderedText) -> Vec<Span> {
    let found = memchr::memmem::find_iter(output.text.as_bytes(), RELEASE_NAME);
    let spans = found.map(|start| Span::new(start, start + RELEASE_NAME.len()));
    // The name is written in no file, so its origin is the action that printed it.
    let is_printed = |span: &Span| {
        let origin = output
            .origins
            .overlapping(*span)
            .next()
            .filter(|(range, _)| range == span);
        let origin = origin.and_then(|(_, id)| output.origins.chain(id).next());
        origin.is_some_and(|origin| {
            origin.role == OriginRole::Template
                && origin.location.span.len() != span.len()
                && is_template(&output.files[origin.location.source.0 as usize])
        })
    };
    spans.filter(is_printed).collect()
}

/// Identifies a finding in the output by the template that printed it, so that it is recognized with other values.
fn defect_id(rule: &str, output: &RenderedText, span: Span) -> Option<DefectId> {
    let (piece, id) = output.origins.within(span).next()?;
    let path =
        |origin: &seaworthy_base::span::Origin| &output.files[origin.location.source.0 as usize];
    let origin = output
        .origins
        .chain(id)
        .find(|origin| origin.role == OriginRole::Template && is_template(path(origin)))?;
    let whole = output.origins.range_at(piece.start);
    let offset = if whole.len() == origin.location.span.len() {
        piece.start - whole.start
    } else {
        0
    };
    Some((
        rule.into(),
        path(origin).clone(),
        origin.location.span.start + offset,
    ))
}

/// The place in a template at which rendering failed.
fn failure_place(error: &seaworthy_helm::Error) -> Option<&FileSpan> {
    let mut places = error
        .place
        .iter()
        .chain(error.related.iter().map(|(place, _)| place));
    places.find(|place| is_template(&place.path))
}

fn failure_id(error: &seaworthy_helm::Error) -> Option<DefectId> {
    let place = failure_place(error)?;
    Some((RENDER_FAILED.into(), place.path.clone(), place.span.start))
}

fn is_template(path: &str) -> bool {
    path.starts_with("templates/") || path.contains("/templates/")
}

/// Renders the whole chart with values that break it.
fn render_broken(
    chart: &Chart,
    directory: &str,
    (release, start): (&Release, &[(String, String)]),
    broken: &Broken,
) -> Rendering {
    let values = broken
        .assignments
        .iter()
        .map(|assignment| assignment.unwritten_layer());
    let rendered = chart.render(&Release {
        values: release.values.iter().cloned().chain(values).collect(),
        ..release.clone()
    });
    let update = rendered.output.gaps.first().map(|_| "--dependency-update ");
    let mut rendering = Rendering {
        output: rendered.output,
        directory: Some(directory.to_owned()),
        ..Rendering::default()
    };
    let asks_for_version = |path: &Arc<str>| {
        chart
            .text_of(path)
            .is_some_and(|text| text.contains("ubeVersion"))
    };
    let version = release
        .kube_version
        .as_deref()
        .filter(|_| rendering.output.files.iter().any(asks_for_version));
    rendering.output.relocate(|path, span| (path.clone(), span));
    let locate = &mut |place: &FileSpan| locate(&mut rendering.output, place);
    let anchor = locate(&chart.name_place());
    rendering.anchor = Some(anchor);
    for mut error in rendered.errors {
        if failure_id(&error).is_some_and(|id| broken.defects.contains(&id)) {
            let place = failure_place(&error).cloned();
            error
                .related
                .retain(|(other, _)| Some(other) != place.as_ref());
            error.place = place;
            rendering
                .warnings
                .push(chart_findings::error_problem(&error, anchor, locate));
        }
    }
    let branch = BrokenBranch {
        values: assignment::describe(&broken.assignments),
        files: start.iter().map(|(path, _)| path.clone()).collect(),
        arguments: update.unwrap_or_default().to_owned()
            + &assignment::arguments(&broken.assignments, version),
        defects: broken.defects.clone(),
    };
    let info = rendering.chart.insert(ChartInfo {
        is_authors: true,
        branch: Some(branch),
        ..ChartInfo::default()
    });
    info.add(chart, rendered.incomplete, locate);
    keep_archived(&mut rendering, chart);
    rendering
}

/// Finds the lines of places that come in the order of their files and bytes.
#[derive(Default)]
struct LineCounter {
    path: Arc<str>,
    offset: usize,
    line: u32,
}

impl LineCounter {
    /// The line of the first character that is not white space.
    fn first_line(&mut self, chart: &Chart, place: &FileSpan) -> u32 {
        let text = chart.text_of(&place.path).unwrap_or_default();
        let content = text.get(place.span.range()).unwrap_or_default();
        let start = place.span.start as usize
            + content
                .find(|letter: char| !letter.is_whitespace())
                .unwrap_or(0);
        if self.path != place.path || start < self.offset {
            *self = Self {
                path: place.path.clone(),
                offset: 0,
                line: 1,
            };
        }
        self.line += text
            .get(self.offset..start)
            .unwrap_or_default()
            .matches('\n')
            .count() as u32;
        self.offset = start;
        self.line
    }
}
