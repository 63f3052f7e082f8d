//! `seaworthy server`: the language server, with the engine of `check`.

use std::io::{self, BufReader};

use seaworthy_base::finding::Report;
use seaworthy_project::render::RenderCache;

use super::check::baseline;
use super::run::Run;
use super::{CLEAN, Error, FOUND, fail};
use crate::config::{ConfigError, Options};
use crate::lint::ResultCache;
use crate::server::{self, CheckProject, ProjectFailure};

/// Serves an editor on standard input and output. As the protocol requires, the exit code is 1 without a `shutdown` request.
///
/// # Errors
/// When the connection fails.
pub fn server() -> Result<u8, Error> {
    let served = server::serve(
        BufReader::new(io::stdin()),
        &mut io::stdout().lock(),
        new_check,
    );
    let is_shut_down = served
        .map_err(|error| fail(format_args!("cannot communicate with the editor: {error}")))?;
    Ok(if is_shut_down { CLEAN } else { FOUND })
}

fn new_check() -> Box<CheckProject> {
    let cache = RenderCache::default();
    let mut results = ResultCache::default();
    Box::new(move |options, has_disk_changed| {
        if has_disk_changed {
            results = ResultCache::default();
        }
        check(options, &cache, &results).map_err(|error| ProjectFailure {
            message: error.to_string(),
            problems: match error {
                Error::Config(ConfigError::Wrong(problems)) => problems,
                _ => Vec::new(),
            },
        })
    })
}

/// Reads the configuration and the rules each time, which is cheap.
fn check(options: &Options, cache: &RenderCache, results: &ResultCache) -> Result<Report, Error> {
    let run = Run::of(options)?;
    let baseline = baseline(options, &run.configuration)?;
    let linter = run
        .linter(options)
        .showing_more(true)
        .caching(cache)
        .with_unsaved(options.buffers.unsaved())
        .with_result_cache(results)
        .with_baseline(baseline.as_ref());
    let report = linter.lint(&run.discovery, &|_| ());
    results.evict_unused();
    cache.evict_unused();
    Ok(report)
}
