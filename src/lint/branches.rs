//! Checks the branches of charts that their defaults do not reach. Only errors that say "this does not work" count there.

use std::path::PathBuf;
use std::sync::{Arc, OnceLock};

use rayon::prelude::*;
use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::files::ProjectFiles;
use seaworthy_base::finding::{
    ChartCoverage, Concern, Confidence, Finding, Purpose, RuleClass, Severity, Violation,
};
use seaworthy_base::span::{Location, SourceId, Span};
use seaworthy_base::value::path::join;
use seaworthy_engine::{Engine, Rule};
use seaworthy_helm::{Chart, shell_quoted};
use seaworthy_model::{Cluster, ObjectSet, name_charts, objects, pointer_to};
use seaworthy_project::render::{
    BrokenBranch, Defect, Exploration, Inspection, RELEASE_NAME, Renderer, RenderingNode,
    TemplateText,
};
use seaworthy_project::source::Project;
use seaworthy_yaml::{Kind, Node};

use super::charts::ChartConstraints;
use super::file_set::FileSet;
use super::load::{Templates, parse, read};
use super::rendered::{RenderedProject, SetRendering};
use super::requested::RequestedPaths;
use super::{Linter, Loaded, SetResult, kinds, set};

/// Which charts are explored.
#[derive(Debug, Default)]
pub(super) struct Exploring {
    pub(super) is_enabled: bool,
    /// The files that an editor has not saved yet. Typing in a chart must not wait for the search.
    pub(super) unsaved: Vec<PathBuf>,
    /// The directories of the charts that the change under review does not touch.
    unchanged: OnceLock<FxHashSet<String>>,
}

/// The rules that say whether objects are broken.
struct Inspector<'r> {
    rules: &'r [Rule],
    /// For the objects that have changed.
    local: Engine<'r>,
    /// For all objects.
    relations: Engine<'r>,
}

impl Linter<'_> {
    /// Explores the charts that the repository maintains, and checks the renderings that are broken.
    pub(super) fn lint_branches(
        &self,
        project: &Loaded<'_>,
        sets: &[&FileSet],
        requested: &RequestedPaths<'_>,
        constraints: &ChartConstraints,
    ) -> Vec<SetResult> {
        let charts = sets
            .iter()
            .filter(|set| self.exploring.is_enabled && requested.includes(set));
        let charts: Vec<_> = charts
            .filter_map(|set| {
                Some((
                    *set,
                    set.parts.iter().find(|part| is_maintained_chart(part))?,
                ))
            })
            .collect();
        if charts.is_empty() {
            return Vec::new();
        }
        let wanted = (0..self.rules.len())
            .filter(|&rule| self.runs(rule) && can_report_breakage(&self.rules[rule]));
        let wanted: Vec<_> = wanted.collect();
        let (relations, local) = wanted
            .iter()
            .partition(|&&rule| relates_objects(&self.rules[rule]));
        let inspector = Inspector {
            rules: self.rules,
            local: Engine::new(self.rules, local),
            relations: Engine::new(self.rules, relations),
        };
        let rendered = &project.rendered;
        let renderer = Renderer::new(
            rendered.project,
            &rendered.settings,
            self.cache.unwrap_or(&rendered.cache),
        );
        let mut own = FxHashMap::<_, Vec<_>>::default();
        for part in rendered
            .parts()
            .filter(|part| part.starts_at_chart && part.unit.owner.is_none())
        {
            let rendering = &*part.unit.rendering;
            own.entry(rendering.directory.as_deref().unwrap_or_default())
                .or_default()
                .push(rendering);
        }
        let results = charts.par_iter().flat_map_iter(|(set, defaults)| {
            let directory = defaults
                .unit
                .rendering
                .directory
                .as_deref()
                .unwrap_or_default();
            let path = rendered.project.shown(directory);
            let metadata = join(directory, "Chart.yaml").unwrap_or_default();
            let purpose = project.purposes.file_purpose(&metadata, "").purpose;
            let skipped = (purpose == Purpose::Vendored).then_some("it is vendored");
            if let Some(reason) = skipped.or(self.exploring.skips(rendered.project, directory)) {
                let coverage = ChartCoverage {
                    path: path.into(),
                    stopped: Some(reason),
                    ..ChartCoverage::default()
                };
                return vec![SetResult {
                    charts: vec![coverage],
                    ..SetResult::default()
                }];
            }
            let alone = |part| FileSet {
                sources: Vec::new(),
                parts: vec![part],
                ..(*set).clone()
            };
            let first = alone((*defaults).clone());
            let cluster = constraints
                .constrain(&first, &read(project, &first))
                .cluster
                .clone();
            let inspect = |texts: &[TemplateText<'_>]| inspector.inspect(project, &cluster, texts);
            let ids: Vec<_> = wanted.iter().map(|&rule| &self.rules[rule].id).collect();
            let exploration = renderer.explore(&own[directory], (ids, &cluster.versions), &inspect);
            let broken = exploration.broken.iter().filter_map(|rendering| {
                let branch = rendering.chart.as_ref()?.branch.as_ref()?;
                let unit = RenderingNode {
                    rendering: rendering.clone(),
                    ..defaults.unit.clone()
                };
                let set = FileSet {
                    cluster: cluster.clone(),
                    ..alone(SetRendering {
                        unit,
                        is_replaced: false,
                        ..(*defaults).clone()
                    })
                };
                Some(requested.mark(&set, self.lint_broken(project, &set, branch, &path)))
            });
            let coverage = SetResult {
                charts: vec![coverage(rendered, &path, &exploration)],
                ..SetResult::default()
            };
            broken.chain([coverage]).collect()
        });
        results.collect()
    }

    /// Makes the findings of one broken rendering, and says in each how to reproduce it.
    fn lint_broken(
        &self,
        project: &Loaded<'_>,
        set: &FileSet,
        branch: &BrokenBranch,
        chart: &str,
    ) -> SetResult {
        let inputs = read(project, set);
        let trees = parse(&inputs);
        let custom = kinds::with_local_kinds(&inputs, &trees, &project.scan.kinds);
        let mut result = set::lint_branch(
            self,
            set,
            (&inputs, &trees),
            custom,
            (&project.rendered, &project.purposes),
        );
        // Helm takes a path without a leading dot for the name of a chart in a repository.
        let chart = if chart.starts_with(['.', '/']) {
            chart.to_owned()
        } else {
            format!("./{chart}")
        };
        let mut command = format!("helm template {RELEASE_NAME} {}", shell_quoted(&chart));
        for file in &branch.files {
            command += &format!(" --values {}", shell_quoted(&project.rendered.shown(file)));
        }
        command += &format!(" {}", branch.arguments);
        for finding in &mut result.findings {
            finding.message += &format!(" (with {})", branch.values);
            let help = finding
                .help
                .as_ref()
                .map(|help| format!("{}\n", help.trim_end()));
            finding.help = Some(
                format!(
                    "{}to reproduce it, run:\n{command}",
                    help.unwrap_or_default()
                )
                .into(),
            );
            // A fix is verified by a check, and the editor does not explore while a file is unsaved.
            finding.fix = None;
        }
        result
    }
}

impl Exploring {
    /// Notes the charts of the earlier commit that are the same today, including the files of their dependencies.
    pub(super) fn skip_unchanged(&self, past: &RenderedProject<'_>, today: &Project) {
        let mut unchanged = FxHashSet::default();
        for part in past
            .parts()
            .filter(|part| self.is_enabled && is_maintained_chart(part))
        {
            let rendering = &part.unit.rendering;
            let directory = rendering.directory.clone().unwrap_or_default();
            let is_same = |path: &Arc<str>| past.project.read(path).ok() == today.read(path).ok();
            if Chart::written_files(past.project, &directory)
                == Chart::written_files(today, &directory)
                && rendering.inputs.iter().all(is_same)
            {
                unchanged.insert(directory);
            }
        }
        self.unchanged.get_or_init(|| unchanged);
    }

    /// Why a chart is not explored in this run.
    fn skips(&self, project: &Project, directory: &str) -> Option<&'static str> {
        let is_inside = |path: String| {
            directory.is_empty()
                || path
                    .strip_prefix(directory)
                    .is_some_and(|rest| rest.starts_with('/'))
        };
        if self
            .unchanged
            .get()
            .is_some_and(|unchanged| unchanged.contains(directory))
        {
            Some("the change does not touch it")
        } else {
            let mut unsaved = self.unsaved.iter().filter_map(|file| project.path_of(file));
            unsaved
                .any(is_inside)
                .then_some("one of its files is not saved")
        }
    }
}

/// Adds the findings of branches, except where the other renderings have the same one.
pub(super) fn add_new(findings: &mut Vec<Finding>, mut in_branches: Vec<Finding>) {
    let key = |finding: &Finding| {
        (
            finding.place.path.clone(),
            finding.place.start.line,
            finding.rule.clone(),
        )
    };
    let shown = findings.iter().filter(|finding| {
        !in_branches.is_empty()
            && finding.severity == Severity::Error
            && finding.facts.purpose.is_production()
    });
    let mut known: FxHashSet<_> = shown.map(key).collect();
    in_branches.retain(|finding| known.insert(key(finding)));
    findings.extend(in_branches.into_iter().map(|finding| Finding {
        only_in: Vec::new(),
        ..finding
    }));
}

/// Whether a rendering is the first one of a chart for production, and the repository has the chart's source.
fn is_maintained_chart(part: &SetRendering) -> bool {
    let rendering = &part.unit.rendering;
    let is_first = rendering
        .chart
        .as_ref()
        .is_some_and(|chart| chart.version.is_some());
    let is_source = rendering
        .directory
        .as_ref()
        .is_some_and(|directory| !directory.ends_with(".tgz"));
    part.starts_at_chart
        && part.unit.owner.is_none()
        && is_first
        && is_source
        && part.purpose.is_production()
}

/// Whether a rule can report an object that is invalid or refers to nothing. Sizes and other choices are up to the user.
fn can_report_breakage(rule: &Rule) -> bool {
    let file = &rule.file;
    let is_about_validity = file.class.is_some()
        || file.server.is_some()
        || ["helm", "hygiene", "references", "schema"].contains(&&*rule.group);
    file.severity == Severity::Error
        && matches!(file.concern(), Concern::Function | Concern::Syntax)
        && is_about_validity
        && *rule.group != *super::history::RULE_GROUP
}

fn relates_objects(rule: &Rule) -> bool {
    rule.file.target.is_none()
        || matches!(
            rule.file.class,
            Some(RuleClass::Reference | RuleClass::Selector | RuleClass::Conflict)
        )
}

fn coverage(
    rendered: &RenderedProject<'_>,
    path: &str,
    exploration: &Exploration,
) -> ChartCoverage {
    let unreached = exploration
        .unreached
        .iter()
        .map(|(file, line)| (rendered.shown(file), *line));
    ChartCoverage {
        path: path.into(),
        branches: exploration.branches,
        unreached: unreached.collect(),
        stopped: exploration.stopped,
    }
}

impl Inspector<'_> {
    fn inspect(
        &self,
        project: &Loaded<'_>,
        cluster: &Cluster,
        texts: &[TemplateText<'_>],
    ) -> Inspection {
        let mut inspection = Inspection::default();
        for (engine, is_all) in [(&self.local, false), (&self.relations, true)] {
            let mut set = ObjectSet::of(cluster.clone());
            set.custom = project.scan.kinds.clone();
            for (text, source) in texts
                .iter()
                .zip((0..).map(SourceId))
                .filter(|(text, _)| is_all || text.is_new)
            {
                let templates = Templates::new(text.tree.text(), text.tree);
                for document in text.tree.documents() {
                    set.documents.push((source, document));
                    set.objects
                        .extend(objects(source, document, templates.of(document)));
                }
                set.rendered.push(source);
                set.release_names.extend(
                    text.release_names
                        .iter()
                        .map(|&span| Location { source, span }),
                );
            }
            name_charts(&mut set.objects);
            let is_error = |rule: usize, found: &Violation| {
                self.rules[rule].severity_of(found) == Severity::Error
            };
            // A rule can lower its severity after it has reported.
            let found = engine.check(&set, &|_, _| true).into_iter();
            let found = found.filter(|(rule, found)| {
                is_error(*rule, found) && found.confidence > Confidence::Possible
            });
            inspection
                .defects
                .extend(found.map(|(rule, found)| defect(&self.rules[rule], &set, texts, &found)));
            if !is_all {
                set.graph().existing(|object, _| {
                    inspection
                        .created
                        .push((object.kind.to_owned(), object.name.to_owned()))
                });
            }
        }
        inspection
    }
}

fn defect(
    rule: &Rule,
    set: &ObjectSet<'_>,
    texts: &[TemplateText<'_>],
    found: &Violation,
) -> Defect {
    let index = found.location.source.0 as usize;
    let root = found
        .object
        .map(|object| &set.objects[object])
        .filter(|object| object.source == found.location.source)
        .map(|object| object.root);
    let pointer = root
        .zip(found.node)
        .map(|(root, node)| pointer_to(root, node))
        .unwrap_or_default();
    let mut rests_on: Vec<_> = found
        .labels
        .iter()
        .map(|label| (label.location.source.0 as usize, label.location.span))
        .collect();
    let node = found.node.and_then(|node| texts[index].tree.node(node));
    if found.missing.is_some() {
        // The field is missing in an invented value if that value has the first key of the mapping.
        let start = node.map(|node| node.span().start as usize);
        rests_on.extend(start.map(|start| (index, Span::new(start, start + 1))));
    } else if matches!(rule.file.class, Some(RuleClass::Value | RuleClass::Name)) {
        // A value can be wrong only in combination with one next to it, such as `minAvailable` and `maxUnavailable`.
        let parent = root
            .zip(pointer.rsplit_once('/'))
            .and_then(|(root, (parent, _))| root.at(parent));
        let fields = node.into_iter().chain(parent).flat_map(Node::entries);
        let values = fields
            .filter(|field| field.kind() == Kind::Scalar)
            .chain(node);
        rests_on.extend(values.map(|value| (index, value.span())));
    }
    Defect {
        rule: rule.id.clone(),
        at: (index, found.location.span),
        rests_on,
        pointer,
        is_reference: matches!(
            rule.file.class,
            Some(RuleClass::Reference | RuleClass::Selector)
        ) && rule.file.server.is_none(),
        absent: found
            .absent
            .as_ref()
            .map(|object| (object.kind.clone(), object.name.clone())),
    }
}
