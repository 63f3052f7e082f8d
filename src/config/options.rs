//! The command line, as plain data.

use std::io::IsTerminal;
use std::path::PathBuf;

use seaworthy_base::finding::Applicability;
use seaworthy_project::source::{Buffers, SchemaLocation, Since};
use seaworthy_report::{Format, Show};

use super::values::{FailOn, Versions};

/// The options of `check`.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// The paths to check; `-` is standard input.
    pub paths: Vec<PathBuf>,
    /// Unsaved texts, which are checked instead of their files.
    pub buffers: Buffers,
    /// The least safe fixes to apply; `None` to fix nothing.
    pub fix: Option<Applicability>,
    /// Whether fixes are printed as a patch instead of written.
    pub diff: bool,
    /// Whether the command line has no path, so that `paths` is the current directory.
    pub is_default_path: bool,
    /// Whether a person chose the paths, and not a hook or an editor. A path inside `examples` is then checked as production.
    pub are_paths_typed: bool,
    /// The reports to write; at least one.
    pub outputs: Vec<Output>,
    /// Profiles that replace the default selection.
    pub profile: Vec<String>,
    /// Selectors that replace the default rules, or add to the profiles.
    pub select: Vec<String>,
    /// Selectors of the rules to skip.
    pub ignore: Vec<String>,
    /// The lowest severity that fails the run, if the flag is set.
    pub fail_on: Option<FailOn>,
    /// The commit to compare with. Without it, all findings are reported.
    pub since: Option<Since>,
    /// How to download what the check needs. Without it, only the cache is used.
    pub download: Option<NetworkOptions>,
    /// Globs of paths to skip.
    pub exclude: Vec<String>,
    /// Target versions that replace those of the configuration; can be empty.
    pub kubernetes: Versions,
    /// The locations of schemas for custom resources.
    pub schemas: Vec<SchemaLocation>,
    /// The hidden output to include.
    pub show: Vec<Show>,
    /// The file name for standard input.
    pub stdin_filename: Option<String>,
    /// The configuration and the directories with custom rules.
    pub rules: RuleSource,
    /// The baseline to use instead of the configured one.
    pub baseline: Option<PathBuf>,
    /// Whether to write the baseline instead of a report.
    pub write_baseline: bool,
    /// Whether stale baseline entries fail the run.
    pub locked: bool,
    /// Whether to ignore the project around the paths.
    pub isolated: bool,
    /// Values files for the charts, instead of their defaults alone and their `ci/` files.
    pub values: Vec<PathBuf>,
    /// The version of Helm to imitate.
    pub helm_version: seaworthy_helm::HelmVersion,
    /// The number of threads; 0 uses one per core.
    pub jobs: usize,
    /// When to use color.
    pub color: Color,
    /// Whether a run without objects succeeds.
    pub allow_empty: bool,
    /// Whether suppressions for other linters apply.
    pub compat: bool,
    /// Whether findings are counted by rule.
    pub statistics: bool,
    /// Whether to list the file sets.
    pub explain_set: bool,
    /// Whether to show similar findings one by one.
    pub all: bool,
    /// Whether only findings are written.
    pub quiet: bool,
    /// The address below which the Markdown report links to files.
    pub link_base: Option<String>,
    /// Whether to show a progress bar.
    pub progress: bool,
}

/// The flags that affect downloads.
#[derive(Clone, Copy, Debug)]
pub struct NetworkOptions {
    /// Whether addresses without encryption are allowed.
    pub plain_http: bool,
    /// The time that one program can take.
    pub timeout: std::time::Duration,
}

/// The sources of settings and custom rules.
#[derive(Clone, Debug, Default)]
pub struct RuleSource {
    /// The central configuration, which the repository's files extend.
    pub config: Option<PathBuf>,
    /// Whether to ignore the repository's configuration files.
    pub no_config: bool,
    /// Additional directories with custom rules.
    pub directories: Vec<PathBuf>,
}

/// The options of `import`.
#[derive(Clone, Debug, Default)]
pub struct ImportOptions {
    /// The configurations of other linters; those of the current directory when there are none.
    pub files: Vec<PathBuf>,
    /// The flags of kubeconform, as a shell has them.
    pub kubeconform: Option<String>,
    /// Whether `seaworthy.yaml` is written.
    pub write: bool,
}

/// One report to write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Output {
    /// The output format.
    pub format: Format,
    /// The file, or `None` for standard output.
    pub file: Option<PathBuf>,
}

impl Output {
    /// Parses the values of `--output`: `FORMAT=FILE` or `FILE`. Without values, the report goes to standard output.
    #[must_use]
    pub fn read(words: &[String], format: Format) -> Vec<Self> {
        let output = |word: &String| {
            let (named, file) = match word.split_once('=') {
                Some((name, file)) if name.parse::<Format>().is_ok() => (name.parse().ok(), file),
                _ => (None, word.as_str()),
            };
            Self {
                format: named.unwrap_or(format),
                file: (file != "-").then(|| file.into()),
            }
        };
        if words.is_empty() {
            return vec![Self { format, file: None }];
        }
        words.iter().map(output).collect()
    }
}

/// Returns the default format: `github` in GitHub Actions, `full` on a terminal, otherwise `concise`.
#[must_use]
pub fn format_for_here() -> Format {
    if std::env::var_os("GITHUB_ACTIONS").is_some_and(|value| value == "true") {
        return Format::Github;
    }
    if std::io::stdout().is_terminal() {
        Format::Full
    } else {
        Format::Concise
    }
}

/// Interprets `--since`. For `HEAD`, the range of `pre-commit run --from-ref` or of a push takes precedence:
/// <https://pre-commit.com/#pre-push>.
#[must_use]
pub fn since_for_here(revision: String) -> Since {
    let variable = |name| std::env::var(name).ok().filter(|value| !value.is_empty());
    match variable("PRE_COMMIT_FROM_REF").zip(variable("PRE_COMMIT_TO_REF")) {
        Some((from, to)) if revision == "HEAD" => Since::Range(from, to),
        _ => Since::Revision(revision),
    }
}

/// How rules are listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Listing {
    /// One line per rule.
    Text,
    /// For programs.
    Json,
    /// A table.
    Markdown,
}

/// How the page of a rule is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Page {
    /// For people.
    Markdown,
    /// For programs.
    Json,
}

/// When to use color.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Color {
    /// If the terminal supports it.
    #[default]
    Auto,
    /// Always.
    Always,
    /// Never.
    Never,
}

/// The options of `seaworthy render`.
#[derive(Clone, Debug)]
pub struct RenderOptions {
    /// A directory with a kustomization, or a file with Flux or Argo CD objects.
    pub path: PathBuf,
    /// The root of the repository, if it is not the Git work tree.
    pub root: Option<PathBuf>,
    /// Files with objects that the cluster has.
    pub cluster: Vec<PathBuf>,
    /// The URLs of other repositories, each with its directory below the root.
    pub repositories: Vec<(String, String)>,
    /// How the tools are configured.
    pub settings: seaworthy_project::render::RenderSettings,
    /// Whether a release is named, which makes `path` a chart.
    pub has_name: bool,
    /// For a chart: the flags of `helm template`, without the values.
    pub release: seaworthy_helm::Release,
    /// For a chart: the values. Later ones take precedence.
    pub values: Vec<ValuesArgument>,
}

/// A flag that sets values of a chart.
#[derive(Clone, Debug)]
pub enum ValuesArgument {
    /// `--values FILE`.
    File(PathBuf),
    /// `--set` or one of its variants.
    Set(seaworthy_helm::SetKind, String),
    /// `--set-file KEY=FILE`.
    SetFile(String),
}
