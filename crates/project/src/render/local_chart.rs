//! Renders a chart of the project without a release: with its defaults, with `ci/*-values.yaml`, for each environment, or with `--values`.

use std::collections::BTreeSet;
use std::sync::Arc;

use rayon::prelude::*;
use seaworthy_base::budget::{Amount, Budget};
use seaworthy_base::files::ProjectFiles;
use seaworthy_base::span::{Gap, Location, RenderedText, Span};
use seaworthy_helm::{Chart, ErrorCause, ErrorKind, FileSpan, Release, ValuesLayer};

use super::chart_findings::{self, ChartInfo};
use super::chart_lint::add_lint_errors;
use super::shares::{Identity, Reserve, StartBudget};
use super::template_findings;
use super::walk::GitOpsWalk;
use super::{Candidate, Renderer, Rendering, Repositories, Resource, Root, StartKind, paths};

/// The name of the release for a chart by itself. It is short, so that names derived from it are not too long only because of it.
pub const RELEASE_NAME: &str = "release";

/// Upper limit for the files in `ci/` that are rendered.
const MAX_CI_FILES: usize = 100;

/// A file given with `--values`.
#[derive(Clone, Debug, Hash)]
pub struct ValuesFile {
    /// Its path in the project, or its absolute path.
    pub path: String,
    /// Its text, for when the project does not have it.
    pub text: String,
}

impl ValuesFile {
    pub(super) fn read(&self, files: &dyn ProjectFiles) -> String {
        files.read(&self.path).map_or_else(
            |_| self.text.clone(),
            |bytes| String::from_utf8_lossy(&bytes).into_owned(),
        )
    }
}

/// A chart and the values to render it with.
#[derive(Clone, Copy, Hash)]
struct ChartVariant<'v> {
    directory: &'v str,
    values: &'v [ValuesFile],
    environment: Option<&'v str>,
    /// Whether it also reports what is the same for all values.
    checks_files: bool,
    is_authors: bool,
    /// Whether the defaults might be incomplete on purpose, for example because the project has other values for the chart.
    expects_values: bool,
    /// Whether another chart of the project depends on it.
    has_parent: bool,
    includes_crds: bool,
}

impl Renderer<'_> {
    /// One root for each rendering of each chart. The charts come with their shares; `deployed` are those that releases use.
    pub(super) fn chart_roots(
        &self,
        candidates: &[Candidate],
        shares: &[(Arc<str>, Amount)],
        repositories: &Repositories,
        deployed: &BTreeSet<&str>,
        reserve: &mut Reserve<'_>,
    ) -> Vec<Root> {
        let charts = charts_among(candidates);
        let is_gitops = candidates
            .iter()
            .flat_map(|file| &file.resources)
            .any(Resource::deploys);
        let dependencies = template_findings::local_dependencies(self.files, &charts);
        let roots = reserve.render(shares, |chart, account| {
            let file: Arc<str> = paths::below(chart, "Chart.yaml").into();
            let is_deployed = deployed.contains(&**chart);
            let has_parent = dependencies.contains(&**chart);
            let renderings =
                self.local_chart(chart, &charts, is_deployed, is_gitops, has_parent, account);
            let root = |(index, (rendering, left)): (usize, (Arc<Rendering>, Amount))| {
                // A chart of Applications that is installed by hand starts a cluster.
                let is_start =
                    index == 0 && !is_deployed && Resource::may_be_in(&rendering.output.text);
                let resources = if is_start {
                    Resource::in_rendering(&rendering)
                } else {
                    Vec::new()
                };
                let walk = GitOpsWalk::new(self, account, repositories, true);
                Root {
                    start: StartKind::Chart,
                    files: vec![file.clone()],
                    listed: BTreeSet::new(),
                    units: walk.run(Some(rendering), resources, left),
                }
            };
            renderings
                .into_iter()
                .enumerate()
                .map(root)
                .collect::<Vec<_>>()
        });
        roots.into_iter().flatten().collect()
    }

    /// All renderings of the chart in a directory. `charts` are all charts of the project; `is_deployed` says whether a
    /// release uses this one, and `is_gitops` whether the project has releases at all. Some of them cannot be rendered.
    /// Each rendering comes with the rest of its share.
    fn local_chart(
        &self,
        directory: &str,
        charts: &[Arc<str>],
        is_deployed: bool,
        is_gitops: bool,
        has_parent: bool,
        account: &StartBudget,
    ) -> Vec<(Arc<Rendering>, Amount)> {
        let render = |variant: ChartVariant<'_>, share| {
            let mut identity = Identity::for_file(&paths::below(directory, "Chart.yaml"));
            identity.object[1] = variant.values.last().map_or("", |file| &file.path).into();
            identity.object[2] = variant.environment.unwrap_or_default().into();
            account.pay(identity, share, |budget| self.variant(variant, budget))
        };
        let given = self.given_values(directory, charts);
        let variant = ChartVariant {
            directory,
            values: &given,
            environment: None,
            checks_files: !given.is_empty(),
            is_authors: given.is_empty(),
            expects_values: false,
            has_parent,
            includes_crds: false,
        };
        if !given.is_empty() {
            return vec![render(variant, account.share)];
        }
        let names = |directory: &str| {
            self.files
                .list(directory)
                .into_iter()
                .flatten()
                .map(|(name, _)| name)
        };
        let ci = paths::below(directory, "ci");
        let tests = names(&ci)
            .filter(|name| name.ends_with("-values.yaml"))
            .take(MAX_CI_FILES);
        let tests: Vec<_> = tests
            .map(|name| ValuesFile {
                path: paths::below(&ci, &name),
                text: String::new(),
            })
            .collect();
        let is_layer = |name: String| {
            name.contains("values") && !name.starts_with("values.schema") && name != "values.yaml"
        };
        let supplies_values = |name: String| {
            name.starts_with("helmfile") || name.ends_with(".tf") || name.starts_with("values-")
        };
        let has_empty_defaults = || {
            let values = self.files.read(&paths::below(directory, "values.yaml"));
            values.is_ok_and(|bytes| bytes.trim_ascii().is_empty())
        };
        let environments = self.environments_of(directory);
        let has_other_values = || {
            !tests.is_empty()
                || !environments.is_empty()
                || names(directory).any(is_layer)
                || paths::ancestors(directory)
                    .flat_map(names)
                    .any(supplies_values)
        };
        let expects_values = is_deployed || is_gitops || has_empty_defaults() || has_other_values();
        let share = account.share / (1 + tests.len() + environments.len());
        let mut all = vec![render(
            ChartVariant {
                expects_values,
                checks_files: true,
                ..variant
            },
            share,
        )];
        all.par_extend(
            tests
                .par_chunks(1)
                .map(|values| render(ChartVariant { values, ..variant }, share)),
        );
        let (mut all, left): (Vec<_>, Vec<_>) = all.into_iter().unzip();
        let needs_values = |rendering: &Arc<Rendering>| {
            rendering
                .chart
                .as_ref()
                .is_some_and(|chart| chart.needs_values)
        };
        let is_covered = is_deployed || !environments.is_empty() || !all.iter().all(needs_values);
        for index in 0..all.len() {
            let own = &all[index].output;
            let is_repeated = all[..index].iter().any(|other| {
                other.output.text == own.text && other.output.gaps.len() == own.gaps.len()
            });
            if is_repeated || index == 0 && is_covered && needs_values(&all[0]) {
                all[index] = Arc::new(without_objects(&all[index]));
            }
        }
        let mut all: Vec<_> = all.into_iter().zip(left).collect();
        all.par_extend(environments.par_iter().map(|(name, values)| {
            let variant = ChartVariant {
                values,
                environment: Some(name),
                is_authors: false,
                ..variant
            };
            render(variant, share)
        }));
        all
    }

    /// The files of `--values` for the chart in a directory. A file inside a chart belongs to that chart.
    fn given_values(&self, directory: &str, charts: &[Arc<str>]) -> Vec<ValuesFile> {
        let contains =
            |chart: &str, file: &ValuesFile| paths::relative(chart, &file.path).is_some();
        let given = self.settings.values.iter().filter(|file| {
            contains(directory, file) || !charts.iter().any(|chart| contains(chart, file))
        });
        given.cloned().collect()
    }

    /// Renders the chart in a directory with its defaults and with `crds/`, even if it is a dependency or needs values.
    pub(super) fn chart(&self, directory: &str, budget: &Budget) -> Arc<Rendering> {
        self.variant(
            ChartVariant {
                directory,
                values: &[],
                environment: None,
                checks_files: false,
                is_authors: true,
                expects_values: true,
                has_parent: false,
                includes_crds: true,
            },
            budget,
        )
    }

    fn variant(&self, variant: ChartVariant<'_>, budget: &Budget) -> Arc<Rendering> {
        self.cached(variant, budget, |files, budget| {
            let chart =
                self.cache
                    .charts
                    .get_within(variant.directory, files, budget, |files, budget| {
                        Chart::load_within(files, variant.directory, budget)
                    });
            let mut rendering = Rendering {
                directory: Some(variant.directory.to_owned()),
                ..Rendering::default()
            };
            match &*chart {
                Ok(chart) => self.render_variant(chart, variant, files, budget, &mut rendering),
                Err(error) => {
                    let start = FileSpan {
                        path: paths::below(variant.directory, "Chart.yaml").into(),
                        span: Span::default(),
                    };
                    rendering.anchor = Some(locate(&mut rendering.output, &start));
                    add_errors(&mut rendering, std::slice::from_ref(error), variant);
                }
            }
            rendering
        })
    }

    fn render_variant(
        &self,
        chart: &Chart,
        variant: ChartVariant<'_>,
        files: &dyn ProjectFiles,
        budget: &Budget,
        rendering: &mut Rendering,
    ) {
        let mut release = Release {
            name: RELEASE_NAME.to_owned(),
            include_crds: variant.includes_crds,
            ..Release::default()
        };
        for file in variant.values {
            let text = file.read(files);
            release.values.push(ValuesLayer::file(&file.path, &text));
            rendering.archived.insert(file.path.as_str().into(), text);
        }
        self.settings.describe_cluster(chart, &mut release);
        let seaworthy_helm::ChartOutput {
            mut output,
            errors,
            incomplete,
            lint_errors,
            random,
            misprinted,
            undecided,
            ..
        } = chart.render_within(&release, budget);
        keep_used_files(&mut output, variant);
        rendering.anchor = Some(locate(&mut output, &chart.name_place()));
        rendering.output = output;
        // Without its dependencies, the schema that might demand values is not checked.
        let has_unchecked_schema = chart.has_schema() && !rendering.output.gaps.is_empty();
        let meets_null_default = errors
            .iter()
            .filter(|error| error.cause == ErrorCause::ArgumentUnset)
            .flat_map(|error| &error.place)
            .any(|place| chart.reads_null_default(place));
        let expects_values = variant.expects_values
            || variant.has_parent && variant.values.is_empty()
            || variant.is_authors && has_unchecked_schema
            || variant.values.is_empty() && meets_null_default;
        let needs_values = add_errors(
            rendering,
            &errors,
            ChartVariant {
                expects_values,
                ..variant
            },
        );

        let (warnings, locate) = (&mut rendering.warnings, &mut |place: &FileSpan| {
            locate(&mut rendering.output, place)
        });
        let review = chart.review_templates(budget);
        let unreached =
            template_findings::add_review(&review, variant.has_parent, warnings, locate);
        warnings.extend(template_findings::mistake_problems(&misprinted, locate));
        let mut unused = chart.unused_values(&release.values);
        if variant.values.is_empty() || !variant.is_authors {
            unused.extend(chart.unused_defaults());
            warnings.extend(
                chart
                    .undefined_values()
                    .iter()
                    .map(|key| chart_findings::undefined_value_problem(key, locate)),
            );
        }
        warnings.extend(
            unused
                .iter()
                .map(|key| chart_findings::unused_key_problem(chart, key, false, locate)),
        );
        warnings.extend(chart_findings::random_value_problems(
            chart, &random, true, locate,
        ));
        let undecided = undecided
            .iter()
            .map(|place| chart_findings::undecided_gap(place, locate));
        rendering.undecided = undecided.collect();
        let info = rendering.chart.insert(ChartInfo {
            is_authors: variant.is_authors,
            values: variant.values.to_vec(),
            environment: variant.environment.map(Into::into),
            version: variant.checks_files.then(|| locate(&chart.version_place())),
            needs_values,
            unreached,
            expects_values: expects_values || needs_values,
            empty_resources: chart
                .empty_defaults("resources")
                .into_iter()
                .map(|(path, place)| (path, locate(&place)))
                .collect(),
            ..ChartInfo::default()
        });
        info.add(chart, incomplete, locate);
        keep_archived(rendering, chart);
        add_lint_errors(rendering, chart, lint_errors, variant.checks_files, budget);
    }
}

/// Keeps only the files that play a part. Others, such as those in `crds/`, are checked as they are written.
fn keep_used_files(output: &mut RenderedText, variant: ChartVariant<'_>) {
    let templates = paths::below(variant.directory, "templates") + "/";
    let own: Vec<_> = output
        .files
        .iter()
        .filter(|path| {
            path.starts_with(&templates)
                || ***path == *paths::below(variant.directory, "values.yaml")
        })
        .cloned()
        .collect();
    output.relocate(|path, span| (path.clone(), span));
    for path in own
        .iter()
        .map(|path| &**path)
        .chain(variant.values.iter().map(|file| &*file.path))
    {
        output.add_file(path);
    }
}

/// Keeps the texts of the files that the output has from archives.
pub(super) fn keep_archived(rendering: &mut Rendering, chart: &Chart) {
    let archived = rendering
        .output
        .files
        .iter()
        .filter(|path| path.contains(".tgz/"));
    rendering.archived.extend(archived.map(|path| {
        (
            path.clone(),
            chart.text_of(path).unwrap_or_default().to_owned(),
        )
    }));
}

pub(super) fn charts_among(candidates: &[Candidate]) -> Vec<Arc<str>> {
    let charts = candidates
        .iter()
        .filter(|one| one.start == Some(StartKind::Chart));
    charts.map(|one| one.path.clone()).collect()
}

/// Turns errors into findings and one gap. Returns whether the chart only lacks values.
fn add_errors(
    rendering: &mut Rendering,
    errors: &[seaworthy_helm::Error],
    variant: ChartVariant<'_>,
) -> bool {
    let anchor = rendering.anchor.unwrap_or_default();
    let asks_for_values = |error: &seaworthy_helm::Error| {
        variant.is_authors
            && (error.kind == ErrorKind::Required || error.cause == ErrorCause::ValueUnset)
    };
    // Templates can rely on the values that another template or the schema demands.
    let expects_values = variant.expects_values || errors.iter().any(asks_for_values);
    let needs_values = |error: &&seaworthy_helm::Error| {
        asks_for_values(error) || expects_values && error.may_need_values()
    };
    for error in errors
        .iter()
        .filter(|error| !needs_values(error) && !chart_findings::is_inconclusive(error))
        .filter(|error| !variant.has_parent || error.cause != ErrorCause::UndefinedTemplate)
    {
        rendering
            .warnings
            .push(chart_findings::error_problem(error, anchor, &mut |place| {
                locate(&mut rendering.output, place)
            }));
    }
    let lacking = errors
        .iter()
        .find(|error| asks_for_values(error))
        .or_else(|| errors.iter().find(needs_values));
    let reason = match (lacking, errors.first()) {
        (Some(error), _) => format!(
            "the chart needs values; use `--values` ({})",
            chart_findings::summary(error)
        ),
        (None, Some(error)) => format!("not fully rendered: {}", chart_findings::summary(error)),
        (None, None) => return false,
    };
    let values = variant.values.last().filter(|_| lacking.is_some());
    let location = values.map_or(anchor, |file| Location {
        source: rendering.output.add_file(&file.path),
        span: Span::default(),
    });
    rendering.output.gaps.push(Gap { location, reason });
    lacking.is_some()
}

pub(super) fn locate(output: &mut RenderedText, place: &FileSpan) -> Location {
    Location {
        source: output.add_file(&place.path),
        span: place.span,
    }
}

/// Only the findings about templates and values, for a rendering whose objects are checked elsewhere.
fn without_objects(rendering: &Rendering) -> Rendering {
    Rendering {
        output: RenderedText {
            files: rendering.output.files.clone(),
            ..RenderedText::default()
        },
        directory: rendering.directory.clone(),
        anchor: rendering.anchor,
        warnings: rendering.warnings.clone(),
        undecided: rendering.undecided.clone(),
        archived: rendering.archived.clone(),
        chart: rendering.chart.clone(),
        ..Rendering::default()
    }
}
