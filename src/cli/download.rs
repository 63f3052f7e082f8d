//! The flags of `download`.

use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use seaworthy_project::source::Since;

use super::RuleSourceArgs;
use crate::config::{self, NetworkOptions};

/// The last lines of `download --help`.
pub(super) const AFTER_DOWNLOAD: &str = "It runs your `helm`, `git` and `curl`. The cache is `SEAWORTHY_CACHE_DIR`, or else `seaworthy` in your cache directory.

Exit codes: 0 = everything is downloaded, 1 = a download failed, 2 = seaworthy could not run";

#[derive(Args, Debug)]
pub(super) struct DownloadArgs {
    /// Files and directories of the project.
    #[arg(value_name = "PATH", default_value = ".")]
    paths: Vec<PathBuf>,

    /// Also download what this commit needs.
    #[arg(long, value_name = "REV")]
    since: Option<String>,

    /// Like `--since`, but for the merge base of this commit and `HEAD`; new addresses get no logins.
    #[arg(long, value_name = "REV", conflicts_with = "since")]
    diff_base: Option<String>,

    #[command(flatten)]
    network: NetworkFlags,

    /// Skip paths that match this glob.
    #[arg(long, value_name = "GLOB")]
    exclude: Vec<String>,

    #[command(flatten)]
    rules: RuleSourceArgs,

    /// Hide the progress bar.
    #[arg(long)]
    no_progress: bool,

    /// Print only the failures.
    #[arg(long, short)]
    quiet: bool,
}

// The flags of every command that downloads. clap would show a doc comment as the description of the command.
#[derive(Args, Debug)]
pub(super) struct NetworkFlags {
    /// Allow downloads without encryption.
    #[arg(long)]
    plain_http: bool,

    /// Give up on a download after this time.
    #[arg(long, value_name = "SECONDS", default_value_t = 120, value_parser = clap::value_parser!(u32).range(1..=86_400))]
    download_timeout: u32,
}

impl DownloadArgs {
    pub(super) fn into_options(self) -> config::Options {
        let since = self.since.map(config::since_for_here);
        config::Options {
            paths: self.paths,
            since: since.or(self.diff_base.map(Since::MergeBase)),
            download: Some(self.network.into()),
            exclude: self.exclude,
            rules: self.rules.into(),
            progress: !self.no_progress,
            quiet: self.quiet,
            ..config::Options::default()
        }
    }
}

impl From<NetworkFlags> for NetworkOptions {
    fn from(flags: NetworkFlags) -> Self {
        Self {
            plain_http: flags.plain_http,
            timeout: Duration::from_secs(flags.download_timeout.into()),
        }
    }
}
