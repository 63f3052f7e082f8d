//! `seaworthy download` and `check --download`: renders the project, downloads what is missing, and repeats that until nothing is.

use std::collections::BTreeMap;

use seaworthy_base::files::{Download, Remote};
use seaworthy_project::render::RenderCache;
use seaworthy_project::source::{self, Discovery, Logins, Project, Since};

use super::run::Run;
use super::terminal::{self, Progress};
use super::{CLEAN, Error, FOUND, cannot_write, fail};
use crate::config::{Configuration, Options};
use crate::download::{DownloadOutcome, Downloader};

/// Upper limit for downloads that name other downloads. What is nested more deeply remains a gap.
const MAX_ROUNDS: usize = 16;

/// How many failures are printed before a report, which has them as gaps.
const MAX_NAMED: usize = 5;

/// The outcome of each download that was tried.
type DownloadOutcomes = BTreeMap<Remote, DownloadOutcome>;

/// Runs the command and returns the exit code.
///
/// # Errors
/// If the configuration is invalid, a path does not exist, or the cache cannot be used.
pub fn download(options: &Options) -> Result<u8, Error> {
    let outcomes = download_rounds(options, &Run::of(options)?, &RenderCache::default())?;
    let is_complete = print_outcomes(&outcomes, options, usize::MAX);
    Ok(if is_complete { CLEAN } else { FOUND })
}

/// Downloads what both sides of a run need, if the options ask for that. Returns whether nothing failed.
pub(super) fn download_for(
    options: &Options,
    run: &Run,
    renderings: &RenderCache,
) -> Result<bool, Error> {
    let outcomes = download_rounds(options, run, renderings)?;
    Ok(options.download.is_none() || print_outcomes(&outcomes, options, MAX_NAMED))
}

fn download_rounds(
    options: &Options,
    run: &Run,
    renderings: &RenderCache,
) -> Result<DownloadOutcomes, Error> {
    let Some(network) = options.download else {
        return Ok(DownloadOutcomes::new());
    };
    let cache = run.discovery.project.downloads.cache().map_err(fail)?;
    let unwritable = |error| fail(cannot_write(cache.path(), &error));
    let downloader = Downloader::new(cache, network, &run.configuration).map_err(unwritable)?;
    let linter = run.linter(options).caching(renderings);
    let mut outcomes = DownloadOutcomes::new();
    let mut complete = |side: &Discovery, logins: &Logins| {
        let downloads = &side.project.downloads;
        for _ in 0..MAX_ROUNDS {
            downloads.reset(logins.clone());
            drop(linter.renderings(side));
            let mut wanted = downloads.wanted();
            wanted.retain(|remote| !outcomes.contains_key(remote));
            let progress = Progress::new(options, "downloading", wanted.len(), "sources");
            progress.show();
            let new = downloader.download_all(wanted, logins, &|| progress.advance(1));
            progress.finish();
            let new = new.map_err(unwritable)?;
            let is_done = new
                .iter()
                .all(|(_, it)| matches!(it, DownloadOutcome::Cached));
            outcomes.extend(new);
            if is_done {
                return Ok(());
            }
        }
        downloads.reset(logins.clone());
        Ok::<_, Error>(())
    };
    let mut allowed = Logins::All;
    if let Some(past) = &run.past {
        let base = source::discover_snapshot(&run.projects, &options.paths, &run.excludes, past);
        let base = base.map_err(fail)?;
        complete(&base, &Logins::All)?;
        allowed = logins(options, &base.project)?;
    }
    complete(&run.discovery, &allowed)?;
    Ok(outcomes)
}

/// The addresses for which the change can use logins. Call it after `base` was rendered.
pub(super) fn logins(options: &Options, base: &Project) -> Result<Logins, Error> {
    if !matches!(options.since, Some(Since::MergeBase(_))) {
        return Ok(Logins::All);
    }
    let central = options.rules.config.as_deref().map(Configuration::load);
    Ok(Logins::Only {
        addresses: base
            .downloads
            .wanted()
            .iter()
            .map(Remote::address)
            .collect(),
        prefixes: central.transpose()?.unwrap_or_default().download_logins(),
    })
}

/// Prints up to `limit` failures and the totals. Returns whether nothing failed.
fn print_outcomes(outcomes: &DownloadOutcomes, options: &Options, limit: usize) -> bool {
    let (mut new, mut cached) = (0, 0);
    // One cause, such as a missing program, can stop many downloads.
    let mut failures: BTreeMap<String, (String, usize)> = BTreeMap::new();
    for (remote, outcome) in outcomes {
        match outcome {
            DownloadOutcome::New => new += 1,
            DownloadOutcome::Cached => cached += 1,
            DownloadOutcome::Failed(failure) => {
                let state = Download::from(failure.clone());
                let message = remote.status(&state);
                let cause = match state {
                    Download::Failed(reason) => reason,
                    _ => message.clone(),
                };
                failures.entry(cause).or_insert((message, 0)).1 += 1;
            }
        }
    }
    for (message, count) in failures.values().take(limit) {
        match count - 1 {
            0 => terminal::print_stderr(message),
            more => terminal::print_stderr(format_args!("{message} (and {more} more)")),
        }
    }
    if failures.len() > limit {
        terminal::print_stderr("more downloads failed; `seaworthy download` lists them all");
    }
    let failed = outcomes.len() - new - cached;
    if !options.quiet {
        let counts = [(new, "new"), (cached, "up to date"), (failed, "failed")];
        let counts = counts.into_iter().filter(|(count, _)| *count > 0);
        let counts: Vec<_> = counts
            .map(|(count, word)| format!("{count} {word}"))
            .collect();
        match counts.is_empty() {
            true => terminal::print_stderr("nothing to download"),
            false => terminal::print_stderr(format_args!("downloads: {}", counts.join(", "))),
        }
    }
    failed == 0
}
