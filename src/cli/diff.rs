//! The flags of `diff`.

use std::path::PathBuf;

use clap::Args;
use seaworthy_project::source::Since;
use seaworthy_report::DiffFormat;

use super::Invocation;
use super::check::RunFlags;
use super::choices::choice;
use crate::config;

/// The last lines of `diff --help`.
pub(super) const AFTER_DIFF: &str = "Chart labels, checksums and generated values are left out, and secrets are masked.\n\nExit codes: 0 = success, 1 = with `--exit-code`, an object changes or cannot be compared, 2 = seaworthy could not run";

#[derive(Args, Debug)]
pub(super) struct DiffArgs {
    /// Compare the work tree with the merge base of this commit and `HEAD`: `origin/main` for a branch, `HEAD` for uncommitted changes.
    #[arg(value_name = "BASE")]
    base: String,

    /// Show only the file sets that use these files and directories.
    #[arg(value_name = "PATH", default_value = ".")]
    paths: Vec<PathBuf>,

    /// Output format.
    #[arg(long, value_parser = choice::<DiffFormat>(), value_name = "FORMAT", default_value = "text")]
    format: DiffFormat,

    /// First download the charts, remote bases and Git repositories of both sides.
    #[arg(long)]
    download: bool,

    #[command(flatten)]
    network: super::download::NetworkFlags,

    /// Exit with code 1 if an object changes or cannot be compared.
    #[arg(long)]
    exit_code: bool,

    /// Render charts with this values file (repeatable); a file inside a chart applies only to that chart.
    #[arg(long, value_name = "FILE")]
    values: Vec<PathBuf>,

    /// Render charts as this major version of Helm does.
    #[arg(long, value_name = "MAJOR", default_value = "4", value_parser = choice::<seaworthy_helm::HelmVersion>())]
    helm_version: seaworthy_helm::HelmVersion,

    #[command(flatten)]
    run: RunFlags,
}

impl DiffArgs {
    pub(super) fn into_request(self) -> Invocation {
        let options = config::Options {
            paths: self.paths,
            since: Some(Since::MergeBase(self.base)),
            download: self.download.then(|| self.network.into()),
            values: self.values,
            helm_version: self.helm_version,
            // No finding is shown, and this is the group with the least work.
            select: vec!["changes".to_owned()],
            ..self.run.into_options()
        };
        Invocation::Diff {
            options: Box::new(options),
            format: self.format,
            has_exit_code: self.exit_code,
        }
    }
}
