//! Prepares a run: loads the configuration and the rules, and finds the files.

use std::env;
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use seaworthy_api::{NEWEST, OLDEST, UserSchemas};
use seaworthy_base::finding::{Outcome, Report};
use seaworthy_base::value::Version;
use seaworthy_project::source::{self, Discovery, Excludes, GitSnapshot, SchemaLocation, Since};

use super::resolved_rules::ResolvedRules;
use super::rulebook::CustomRules;
use super::{CLEAN, Error, FOUND, confine_all, fail, terminal};
use crate::config::{Configuration, Options};
use crate::lint::Linter;

/// The files, rules and settings of one run.
pub(super) struct Run {
    pub(super) configuration: Configuration,
    pub(super) discovery: Discovery,
    /// The projects around the requested paths. References are resolved in them.
    pub(super) projects: Vec<PathBuf>,
    /// The paths to skip.
    pub(super) excludes: Excludes,
    /// The commit to compare with.
    pub(super) past: Option<Arc<GitSnapshot>>,
    resolved: ResolvedRules,
    /// The files of `--values`, with their texts.
    values: Vec<(PathBuf, String)>,
}

impl Run {
    /// Reads the configurations, makes the rules, and finds the files.
    pub(super) fn of(options: &Options) -> Result<Self, Error> {
        let flags = options.rules.directories.iter().chain(&options.values);
        let paths = options.paths.iter().chain(flags).map(PathBuf::as_path);
        let schemas = options.schemas.iter().map(SchemaLocation::root);
        let stdin = options.stdin_filename.as_ref().map(Path::new);
        confine_all(paths.chain(schemas).chain(stdin))?;
        let past = past(options)?;
        let (schemas, schema_warnings) =
            seaworthy_project::source::read_schemas(options.schemas.clone());
        let schemas = Arc::new(schemas);
        let with_flags =
            |configuration: Configuration| with_flags(configuration, options, &schemas);
        let configuration = with_flags(Configuration::for_options(options)?);
        let projects = configuration.projects(options);
        let Inputs {
            discovery,
            nested,
            excludes,
        } = found(options, &configuration, &projects, past.as_deref())?;
        let nested: Vec<_> = nested.into_iter().map(with_flags).collect();
        if !options.quiet {
            warn_unsupported(&configuration, &nested);
            schema_warnings.iter().for_each(terminal::print_stderr);
        }
        let own = CustomRules::read(&configuration, &nested, &options.rules.directories)?;
        let resolved = ResolvedRules::new(&configuration, &nested, &own, options)?;
        if !options.values.is_empty() && discovery.charts.is_empty() {
            return Err(fail(
                "`--values` needs a chart, but no `Chart.yaml` was found",
            ));
        }
        let values = options.values.iter().map(|file| {
            Ok((
                seaworthy_project::source::resolved(file),
                super::render_chart::read_values(file)?,
            ))
        });
        Ok(Self {
            values: values.collect::<Result<_, Error>>()?,
            configuration,
            discovery,
            projects,
            excludes,
            past,
            resolved,
        })
    }

    /// Returns the default rules that the configuration disables.
    pub(super) fn switched_off(&self) -> Vec<&str> {
        let ResolvedRules {
            rules, policies, ..
        } = &self.resolved;
        let runs = |index| {
            let mut policies = policies.iter();
            policies.any(|policy| policy.selection.has(index, rules))
        };
        let off = rules.iter().enumerate().filter(|(index, rule)| {
            rule.file.default == seaworthy_engine::Activation::On && !runs(*index)
        });
        off.map(|(_, rule)| &*rule.id).collect()
    }

    /// The linter.
    pub(super) fn linter(&self, options: &Options) -> Linter<'_> {
        let ResolvedRules {
            rules,
            policies,
            variants,
        } = &self.resolved;
        let linter = Linter::with_policies(rules, policies.clone())
            .with_clusters(&self.configuration.clusters)
            .with_helm(options.helm_version, &self.values)
            .with_typed_paths(options.are_paths_typed && !is_hook())
            .exploring_charts(self.configuration.explores_charts())
            .showing_more(!options.show.is_empty())
            .with_variants(variants);
        let linter = if options.isolated {
            linter
        } else {
            linter.finding_charts_in(Path::new("."))
        };
        if options.compat {
            linter
        } else {
            linter.without_compat()
        }
    }
}

/// Applies the flags that affect every configuration.
fn with_flags(
    mut configuration: Configuration,
    options: &Options,
    schemas: &Arc<UserSchemas>,
) -> Configuration {
    configuration.pin(&options.kubernetes);
    configuration.find_schemas(schemas);
    configuration
}

/// The inputs, the configurations of subdirectories, and their combined excludes.
struct Inputs {
    discovery: Discovery,
    nested: Vec<Configuration>,
    excludes: Excludes,
}

fn found(
    options: &Options,
    configuration: &Configuration,
    projects: &[PathBuf],
    past: Option<&GitSnapshot>,
) -> Result<Inputs, Error> {
    let mut excludes = configuration.excludes(options).map_err(fail)?;
    let mut discovery = discover(options, projects, &excludes, past)?;
    let nested = configuration.nested(options, &discovery)?;
    if nested.iter().any(Configuration::excludes_something) {
        for own in &nested {
            excludes = own.add_excludes(excludes);
        }
        discovery = discover(options, projects, &excludes, past)?;
    }
    Ok(Inputs {
        discovery,
        nested,
        excludes,
    })
}

/// Warns about unsupported target versions. The nearest supported version is used instead.
fn warn_unsupported(configuration: &Configuration, nested: &[Configuration]) {
    let all = std::iter::once(configuration).chain(nested);
    let mut versions: Vec<_> = all.flat_map(Configuration::versions).collect();
    versions.sort();
    let known = [OLDEST, NEWEST].map(Version::from_minor);
    let ends = [versions.first(), versions.last()];
    let beyond = |version: &&Version| !(known[0]..=known[1]).contains(*version);
    let mut unknown: Vec<_> = ends.into_iter().flatten().filter(beyond).collect();
    unknown.dedup();
    for version in unknown {
        let nearest = version.clamp(&known[0], &known[1]);
        let words = "is not supported; using the API of";
        terminal::print_stderr(format!("Kubernetes {version} {words} {nearest}"));
    }
}

/// Explains why nothing was checked, and returns the exit code.
///
/// A path or a stream without objects is usually a typo or a failed command. A project without manifests is not a mistake.
pub(super) fn nothing_linted(options: &Options, discovery: &Discovery, report: &Report) -> u8 {
    let mut entries = report.coverage.entries.iter();
    let unread = entries.find(|entry| entry.outcome == Outcome::NotChecked);
    let mut message = "nothing was checked: no Kubernetes object was found".to_owned();
    if let Some(entry) = unread {
        let _ = write!(message, "; {}: {}", entry.path, entry.reason);
    } else if discovery.ignored > 0 {
        message.push_str("; some files are ignored by `.gitignore` or `--exclude`");
    }
    terminal::print_stderr(message);
    // A hook passes every changed file, whatever it contains.
    let are_hook_files = is_hook() && options.paths.iter().all(|path| path.is_file());
    // A gap must not stop every commit.
    let is_about_change = options.since.is_some() || is_hook();
    if (unread.is_none() || is_about_change) && (options.is_default_path || are_hook_files) {
        CLEAN
    } else {
        FOUND
    }
}

/// pre-commit and prek set this variable. They stash unstaged changes, but leave untracked files in place.
const HOOK: &str = "PRE_COMMIT";

/// Whether pre-commit or prek started this run.
pub(super) fn is_hook() -> bool {
    env::var_os(HOOK).is_some_and(|value| value == "1")
}

/// Opens the commit to compare with.
pub(super) fn past(options: &Options) -> Result<Option<Arc<GitSnapshot>>, Error> {
    let past = options
        .since
        .as_ref()
        .map(|since| GitSnapshot::open(since, &options.paths));
    let Some(past) = past.transpose().map_err(fail)?.map(Arc::new) else {
        return Ok(None);
    };
    if past.later().is_some() && options.fix.is_some() {
        return Err(fail("cannot fix a commit that is not checked out"));
    }
    // `--since` also covers the user's own uncommitted files.
    if !matches!(options.since, Some(Since::Revision(_))) {
        past.check_ignored().map_err(fail)?;
    }
    Ok(Some(past))
}

/// Finds the inputs. A hook skips untracked files, because the commit will not contain them.
pub(super) fn discover(
    options: &Options,
    projects: &[PathBuf],
    excludes: &Excludes,
    past: Option<&GitSnapshot>,
) -> Result<Discovery, Error> {
    let (paths, stdin) = (&options.paths, options.stdin_filename.as_deref());
    if let Some(later) = past.and_then(GitSnapshot::later) {
        return source::discover_snapshot(projects, paths, excludes, later).map_err(fail);
    }
    let discovery = match past.filter(|_| is_hook()) {
        Some(past) => source::discover_tracked(projects, paths, excludes, past, &options.buffers),
        None => source::discover_in(
            projects,
            paths,
            excludes,
            stdin.map(Path::new),
            &options.buffers,
        ),
    };
    discovery.map_err(fail)
}
