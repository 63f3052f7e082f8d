//! Parses the command line into plain options. This is the only module that uses clap.

mod check;
mod choices;
mod diff;
mod download;
mod helm;
mod render;

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::path::{Path, PathBuf};

use clap::builder::PossibleValuesParser;
use clap::error::ErrorKind;
use clap::{Args, CommandFactory, FromArgMatches, Parser, Subcommand};
use seaworthy_report::Format;
use seaworthy_rules::embedded;

use crate::config::{self, Listing, Page};
use crate::survey;
use check::{AFTER_CHECK, CheckArgs, RunFlags};
use choices::choice;

/// A parsed command line.
#[derive(Clone, Debug)]
pub enum Invocation {
    /// Check manifests.
    Check(Box<config::Options>),
    /// Print what a change does to the cluster.
    Diff {
        /// The files, and the commit to compare them with.
        options: Box<config::Options>,
        /// The output format.
        format: seaworthy_report::DiffFormat,
        /// Whether a difference sets the exit code.
        has_exit_code: bool,
    },
    /// Download what a check needs.
    Download(Box<config::Options>),
    /// Print rendered objects.
    Render(Box<config::RenderOptions>),
    /// Write one page about a platform.
    Survey {
        /// The files and rules to check.
        options: Box<config::Options>,
        /// The output format.
        format: survey::SurveyFormat,
        /// The output file, or `None` for standard output.
        file: Option<PathBuf>,
    },
    /// Show the page of a rule.
    Explain(String, config::Page, config::RuleSource),
    /// Translate the configurations of other linters.
    Import(config::ImportOptions),
    /// Write a first configuration.
    Init,
    /// Run the language server.
    Server,
    /// List the rules.
    Rules(config::Listing, config::RuleSource),
    /// Create a custom rule.
    NewRule(String, config::RuleSource),
    /// Test the rules at these paths against their examples.
    Test(Vec<PathBuf>, config::RuleSource),
    /// Write this to standard output: a completion script, a manual page.
    Print(Vec<u8>),
}

/// Parses the command line.
///
/// # Errors
///
/// When it is invalid or asks for help. Print the result with [`UsageError::print`].
pub fn parse(arguments: impl IntoIterator<Item = OsString>) -> Result<Invocation, UsageError> {
    let arguments: Vec<OsString> = arguments.into_iter().collect();
    let mut program = program(arguments.first());
    let cli = program
        .try_get_matches_from_mut(arguments)
        .and_then(|matches| Cli::from_arg_matches(&matches))
        .map_err(UsageError)?;
    Ok(match cli.command {
        Command::Check(check) => Invocation::Check(Box::new(check.into_options())),
        Command::Diff(diff) => diff.into_request(),
        Command::Survey(survey) => survey.into_request(),
        Command::Explain {
            rule,
            format,
            rules,
        } => Invocation::Explain(rule, format, rules.into()),
        Command::Rules {
            format,
            rules,
            command,
        } => match command {
            Some(RulesCommand::New { id, rules }) => Invocation::NewRule(id, rules.into()),
            None => Invocation::Rules(format, rules.into()),
        },
        Command::Test { paths, rules } => Invocation::Test(paths, rules.into()),
        Command::Import(import) => Invocation::Import(config::ImportOptions {
            files: import.files,
            kubeconform: import.kubeconform,
            write: import.write,
        }),
        Command::Render(render) => Invocation::Render(Box::new(render.into_options())),
        Command::Server => Invocation::Server,
        Command::Download(download) => Invocation::Download(Box::new(download.into_options())),
        Command::Init => Invocation::Init,
        Command::Completions { shell } => {
            let mut script = Vec::new();
            clap_complete::generate(shell, &mut with_completions(), "seaworthy", &mut script);
            Invocation::Print(script)
        }
        Command::Man { command } => {
            Invocation::Print(manual(command.as_deref()).map_err(UsageError)?)
        }
    })
}

/// Returns the program under the name that started it: `kubectl seaworthy` runs the file `kubectl-seaworthy`.
///
/// <https://kubernetes.io/docs/tasks/extend-kubectl/kubectl-plugins/>
fn program(called: Option<&OsString>) -> clap::Command {
    let name = called.and_then(|path| Path::new(path).file_stem()?.to_str());
    let program = Cli::command();
    match name {
        Some("kubectl-seaworthy" | "kubectl_seaworthy") => program.bin_name("kubectl seaworthy"),
        _ => program,
    }
}

/// Returns the program with the rule IDs, groups, profiles and formats as possible values.
///
/// Only completion scripts use them: the parser must also accept custom rules.
fn with_completions() -> clap::Command {
    let rules = embedded::all().unwrap_or_default();
    let ids = || rules.iter().map(|rule| rule.id.clone());
    let profiles = || config::profiles().map(|profile| profile.name.to_owned());
    let groups = rules.iter().map(|rule| rule.group.clone());
    let selectors: BTreeSet<_> = ids()
        .chain(groups)
        .chain(profiles())
        .chain(["all".to_owned()])
        .collect();
    let formats = Format::ALL.iter().map(|format| format.name());
    let offer =
        |values: PossibleValuesParser| move |argument: clap::Arg| argument.value_parser(values);
    Cli::command()
        .mut_subcommand("explain", |explain| {
            explain.mut_arg("rule", offer(ids().into()))
        })
        .mut_subcommand("check", |check| {
            check
                .mut_arg("select", offer(selectors.clone().into()))
                .mut_arg("ignore", offer(selectors.into()))
                .mut_arg("profile", offer(profiles().into()))
                .mut_arg("format", offer(formats.into()))
        })
}

/// A manual page, of one command or of all.
fn manual(command: Option<&str>) -> Result<Vec<u8>, clap::Error> {
    let mut program = Cli::command();
    program.build();
    let shown = match command {
        None => program,
        Some(name) => program
            .find_subcommand(name)
            .cloned()
            .ok_or_else(|| unknown(&mut program, name))?,
    };
    let mut page = Vec::new();
    clap_mangen::Man::new(shown).render(&mut page)?;
    Ok(page)
}

fn unknown(program: &mut clap::Command, name: &str) -> clap::Error {
    let names: Vec<_> = program
        .get_subcommands()
        .map(clap::Command::get_name)
        .collect();
    let message = format!(
        "unknown command `{name}`; the commands are: {}",
        names.join(", ")
    );
    program.error(ErrorKind::InvalidSubcommand, message)
}

/// An invalid command line, or a request for help.
#[derive(Debug)]
pub struct UsageError(clap::Error);

impl UsageError {
    /// Prints it where it belongs and returns the exit code: 0 for help, 2 for an error.
    #[must_use]
    pub fn print(&self) -> u8 {
        // Ignore write errors: there is no other way to report them.
        let _ = self.0.print();
        u8::try_from(self.0.exit_code()).unwrap_or(2)
    }
}

/// Check Kubernetes manifests, Helm charts and kustomizations for production readiness.
#[derive(Debug, Parser)]
#[command(
    name = "seaworthy",
    version,
    propagate_version = true,
    max_term_width = 100
)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Check manifests and report problems.
    #[command(after_help = AFTER_CHECK)]
    Check(Box<CheckArgs>),
    /// Show what a change does to the cluster, as a diff of each rendered object
    #[command(after_help = diff::AFTER_DIFF)]
    Diff(Box<diff::DiffArgs>),
    /// Print the objects of a chart or kustomization, or those that a Flux or Argo CD object deploys
    #[command(after_help = render::AFTER_RENDER)]
    Render(Box<render::Render>),
    /// Download the charts, remote bases and Git repositories that a check needs.
    #[command(after_help = download::AFTER_DOWNLOAD)]
    Download(Box<download::DownloadArgs>),
    /// Write a one-page production-readiness report for a cluster.
    ///
    /// The report covers installation, control plane, monitoring, backup, registry, CI and Git, storage, Ceph, debugging and
    /// workloads. It also lists what the files do not show.
    #[command(after_help = AFTER_SURVEY)]
    Survey(Box<SurveyArgs>),
    /// Explain a rule: the problem, its impact and the fix.
    Explain {
        /// A rule ID, or another linter's ID such as `CKV_K8S_16`.
        rule: String,

        /// Output format.
        #[arg(long, value_parser = choice::<Page>(), default_value = "markdown")]
        format: Page,

        #[command(flatten)]
        rules: RuleSourceArgs,
    },
    /// Run the language server for editors, on standard input and output.
    Server,
    /// Create `seaworthy.yaml` in the current directory.
    Init,
    /// Convert another linter's configuration to `seaworthy.yaml`.
    Import(Import),
    /// List all rules, or create a custom rule.
    #[command(args_conflicts_with_subcommands = true)]
    Rules {
        /// Output format.
        #[arg(long, value_parser = choice::<Listing>(), default_value = "text")]
        format: Listing,

        #[command(flatten)]
        rules: RuleSourceArgs,

        #[command(subcommand)]
        command: Option<RulesCommand>,
    },
    /// Test rules against their examples.
    #[command(after_help = AFTER_TEST)]
    Test {
        /// Rule files or directories [default: `custom-rules` and `--rules`].
        #[arg(value_name = "PATH")]
        paths: Vec<PathBuf>,

        #[command(flatten)]
        rules: RuleSourceArgs,
    },
    /// Generate a shell completion script.
    Completions {
        /// The shell.
        #[arg(value_enum)]
        shell: clap_complete::Shell,
    },
    /// Generate a manual page; read it with `man -l -`.
    Man {
        /// The command to describe, such as `check` [default: the overview].
        command: Option<String>,
    },
}

#[derive(Debug, Subcommand)]
enum RulesCommand {
    /// Create a custom rule in the first directory of `--rules` or `custom-rules`.
    New {
        /// The rule ID, such as `acme-owner-missing`.
        id: String,

        #[command(flatten)]
        rules: RuleSourceArgs,
    },
}

#[derive(Args, Debug)]
struct RuleSourceArgs {
    /// Also load custom rules from this directory.
    #[arg(long, value_name = "DIR")]
    rules: Vec<PathBuf>,

    /// Use this central configuration; the repository's `seaworthy.yaml` extends it.
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,

    /// Ignore the repository's configuration files.
    #[arg(long)]
    no_config: bool,
}

const AFTER_TEST: &str =
    "Exit codes: 0 = all examples pass, 1 = an example fails, 2 = a rule file is invalid";

#[derive(Args, Debug)]
struct Import {
    /// `.kube-linter.yaml`, `.checkov.yaml`, `polaris.yaml`, `.trivyignore`, `.trivyignore.yaml` or Kubescape exceptions
    /// [default: those in the current directory].
    #[arg(value_name = "FILE")]
    files: Vec<PathBuf>,

    /// Convert these kubeconform flags, in quotes: `'-strict -skip CustomResourceDefinition'`.
    #[arg(long, value_name = "FLAGS", allow_hyphen_values = true)]
    kubeconform: Option<String>,

    /// Create `seaworthy.yaml` instead of printing it.
    #[arg(long)]
    write: bool,
}

const AFTER_SURVEY: &str =
    "Exit codes: 0 = no errors, 1 = errors, or nothing to check, 2 = seaworthy could not run";

#[derive(Args, Debug)]
struct SurveyArgs {
    /// Files and directories; `-` is standard input.
    #[arg(value_name = "PATH", default_value = ".")]
    paths: Vec<PathBuf>,

    /// Output format.
    #[arg(long, value_parser = choice::<survey::SurveyFormat>(), value_name = "FORMAT", default_value = "text")]
    format: survey::SurveyFormat,

    /// Write the report to a file.
    #[arg(long, short, value_name = "FILE")]
    output: Option<PathBuf>,

    #[command(flatten)]
    run: RunFlags,
}

impl SurveyArgs {
    fn into_request(self) -> Invocation {
        let options = config::Options {
            paths: self.paths,
            compat: true,
            ..self.run.into_options()
        };
        Invocation::Survey {
            options: Box::new(options),
            format: self.format,
            file: self.output,
        }
    }
}

impl From<RuleSourceArgs> for config::RuleSource {
    fn from(source: RuleSourceArgs) -> Self {
        Self {
            config: source.config,
            no_config: source.no_config,
            directories: source.rules,
        }
    }
}
