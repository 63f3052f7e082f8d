//! The flags of `check`.

use std::path::PathBuf;

use clap::Args;
use seaworthy_base::finding::Applicability;
use seaworthy_base::value::version;
use seaworthy_project::source::{SchemaLocation, Since};
use seaworthy_report::{Format, Show};

use super::RuleSourceArgs;
use super::choices::choice;
use crate::config::{self, Color, FailOn};

/// The last lines of `check --help`.
pub(super) const AFTER_CHECK: &str = "Exit codes: 0 = no findings at or above `--fail-on`, 1 = findings, or nothing to check in the given paths, 2 = seaworthy could not run";

#[derive(Args, Debug)]
pub(super) struct CheckArgs {
    /// Files and directories; `-` is standard input [default: .].
    #[arg(value_name = "PATH")]
    paths: Vec<PathBuf>,

    /// Apply safe fixes, then report what is left.
    #[arg(long, conflicts_with = "write_baseline")]
    fix: bool,

    /// Like `--fix`, but also apply fixes that might change behavior.
    #[arg(long, conflicts_with = "write_baseline")]
    unsafe_fixes: bool,

    /// Print the fixes as a patch and change no files; exit with code 1 if there are any.
    #[arg(long, conflicts_with_all = ["write_baseline", "output"])]
    diff: bool,

    /// Output format [default: full on a terminal, github in GitHub Actions, otherwise concise].
    #[arg(long, value_name = "FORMAT")]
    format: Option<Format>,

    /// Write the report to a file instead of standard output: `out.txt` or `sarif=out.sarif` (repeatable; `-` is standard
    /// output).
    #[arg(long, short, value_name = "[FORMAT=]FILE", value_parser = output)]
    output: Vec<String>,

    /// In Markdown, link each file to its path below this address, such as `https://github.com/acme/shop/blob/main`.
    #[arg(long, value_name = "URL")]
    link_base: Option<String>,

    /// Run the rules of these profiles: `default`, `strict`, `pss-baseline`, `pss-restricted`, `nsa`, `cis`, or another linter's
    /// name.
    #[arg(long, value_name = "NAME,..", value_delimiter = ',')]
    profile: Vec<String>,

    /// Run only these rules: IDs, `id/case`, groups, profiles, `default` or `all`.
    #[arg(long, value_name = "ID,..", value_delimiter = ',')]
    select: Vec<String>,

    /// Skip these rules.
    #[arg(long, value_name = "ID,..", value_delimiter = ',')]
    ignore: Vec<String>,

    /// Report only findings introduced since this commit; `HEAD` checks uncommitted changes.
    #[arg(long, value_name = "REV", conflicts_with = "write_baseline")]
    since: Option<String>,

    /// Like `--since`, but compare with the merge base of this commit and `HEAD`; use `origin/main` for a pull request.
    #[arg(long, value_name = "REV", conflicts_with_all = ["since", "write_baseline"])]
    diff_base: Option<String>,

    /// First download the charts, remote bases and Git repositories that the check needs.
    #[arg(long)]
    download: bool,

    #[command(flatten)]
    network: super::download::NetworkFlags,

    /// Exit with code 1 if a finding has this severity or higher [default: error; warning with `--since` or `--diff-base`].
    #[arg(long, value_parser = choice::<FailOn>(), value_name = "SEVERITY")]
    fail_on: Option<FailOn>,

    /// Also write advice, the findings that are hidden for a reason, or the coverage.
    #[arg(long, value_parser = choice::<Show>(), value_name = "WHAT", value_delimiter = ',')]
    show: Vec<Show>,

    /// Ignore suppressions written for other linters.
    #[arg(long)]
    no_compat: bool,

    /// Show all findings instead of grouping similar ones.
    #[arg(long)]
    all: bool,

    /// Count the findings by rule.
    #[arg(long)]
    statistics: bool,

    /// Show which files were checked together, and why.
    #[arg(long)]
    explain_set: bool,

    /// Exit with code 0 even if no Kubernetes objects are found.
    #[arg(long)]
    allow_empty: bool,

    #[command(flatten)]
    run: RunFlags,

    /// Check the given paths without reading the rest of the project.
    #[arg(long)]
    isolated: bool,

    /// Render charts with this values file (repeatable); a file inside a chart applies only to that chart.
    #[arg(long, value_name = "FILE")]
    values: Vec<PathBuf>,

    /// Render charts as this major version of Helm does.
    #[arg(long, value_name = "MAJOR", default_value = "4", value_parser = choice::<seaworthy_helm::HelmVersion>())]
    helm_version: seaworthy_helm::HelmVersion,

    /// Suppress the findings listed in this baseline file [default: `baseline` in the configuration, or
    /// `seaworthy-baseline.json`].
    #[arg(long, value_name = "FILE")]
    baseline: Option<PathBuf>,

    /// Write the findings of this run to the baseline file and exit.
    #[arg(long)]
    write_baseline: bool,

    /// Exit with code 1 if the baseline lists findings that no longer occur.
    #[arg(long)]
    locked: bool,

    /// Print only the findings.
    #[arg(long, short)]
    quiet: bool,
}

// The flags that `check` and `survey` share. clap would show a doc comment as the description of the command.
#[derive(Args, Debug)]
pub(super) struct RunFlags {
    /// Target Kubernetes versions: `1.34`, `1.31..1.34` [default: latest supported version].
    #[arg(long, value_name = "X.Y,..", value_delimiter = ',', value_parser = versions)]
    kubernetes_version: Vec<config::Versions>,

    /// Load CRDs or JSON Schemas from a file, a directory, or a kubeconform template such as `{{.ResourceKind}}.json`.
    #[arg(long, value_name = "PATH")]
    schema_location: Vec<SchemaLocation>,

    /// Skip paths that match this glob.
    #[arg(long, value_name = "GLOB")]
    exclude: Vec<String>,

    /// File name to report for standard input.
    #[arg(long, value_name = "PATH")]
    stdin_filename: Option<String>,

    #[command(flatten)]
    rules: RuleSourceArgs,

    /// Number of threads; 0 uses one per CPU core.
    #[arg(long, short, value_name = "N", default_value_t = 0)]
    jobs: usize,

    /// When to use color.
    #[arg(long, value_parser = choice::<Color>(), value_name = "WHEN", default_value = "auto")]
    color: Color,

    /// Hide the progress bar.
    #[arg(long)]
    no_progress: bool,
}

/// Refuses a file that is named like a format, because the user probably forgot the file name.
fn output(text: &str) -> Result<String, String> {
    if text.parse::<Format>().is_ok() {
        return Err(format!(
            "`{text}` is a format: write `--format {text}`, `--output {text}=FILE`, or `./{text}` for a file of that name"
        ));
    }
    if let Some((name, _)) = text.split_once('=')
        && !name.contains(['/', '\\', '.'])
        && let Err(unknown) = name.parse::<Format>()
    {
        return Err(format!(
            "{unknown}; for a file with this name, write `./{text}`"
        ));
    }
    Ok(text.to_owned())
}

fn versions(text: &str) -> Result<config::Versions, String> {
    version::range(text.trim()).map(config::Versions)
}

impl CheckArgs {
    pub(super) fn into_options(self) -> config::Options {
        let format = self.format.unwrap_or_else(config::format_for_here);
        let since = self.since.map(config::since_for_here);
        config::Options {
            fix: self
                .unsafe_fixes
                .then_some(Applicability::Unsafe)
                .or((self.fix || self.diff).then_some(Applicability::Safe)),
            diff: self.diff,
            download: self.download.then(|| self.network.into()),
            is_default_path: self.paths.is_empty(),
            paths: if self.paths.is_empty() {
                vec![".".into()]
            } else {
                self.paths
            },
            outputs: config::Output::read(&self.output, format),
            link_base: self.link_base,
            profile: self.profile,
            select: self.select,
            ignore: self.ignore,
            fail_on: self.fail_on,
            since: since.or(self.diff_base.map(Since::MergeBase)),
            show: self.show,
            isolated: self.isolated,
            values: self.values,
            helm_version: self.helm_version,
            baseline: self.baseline,
            write_baseline: self.write_baseline,
            locked: self.locked,
            allow_empty: self.allow_empty,
            statistics: self.statistics,
            explain_set: self.explain_set,
            compat: !self.no_compat,
            all: self.all,
            quiet: self.quiet,
            ..self.run.into_options()
        }
    }
}

impl RunFlags {
    pub(super) fn into_options(self) -> config::Options {
        config::Options {
            are_paths_typed: true,
            exclude: self.exclude,
            schemas: self.schema_location,
            kubernetes: self.kubernetes_version.into_iter().collect(),
            stdin_filename: self.stdin_filename,
            rules: self.rules.into(),
            jobs: self.jobs,
            color: self.color,
            progress: !self.no_progress,
            ..config::Options::default()
        }
    }
}
