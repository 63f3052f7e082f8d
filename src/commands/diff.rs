//! `seaworthy diff`: prints what a change does to the cluster.

use seaworthy_base::finding::Changes;
use seaworthy_project::render::RenderCache;
use seaworthy_report::{DiffFormat, write_diff};

use super::download::download_for;
use super::run::Run;
use super::terminal::{self, Progress};
use super::{CLEAN, Error, FOUND, fail, since, with_stdout};
use crate::config::Options;

/// Runs the command and returns the exit code.
pub fn diff(options: &Options, format: DiffFormat, has_exit_code: bool) -> Result<u8, Error> {
    crate::lint::use_threads(options.jobs).map_err(fail)?;
    let (run, cache) = (Run::of(options)?, RenderCache::default());
    download_for(options, &run, &cache)?;
    let linter = run.linter(options).caching(&cache);
    let mut linter = linter.exploring_charts(false).making_diffs(true);
    let mut changes = Changes::default();
    if let Some(past) = &run.past
        && since::has_changed(past, &linter, &run)
    {
        since::lint_past(options, &mut linter, &run, past)?;
        let asked = run.discovery.sources.iter().filter(|it| it.is_requested);
        let progress = Progress::new(options, "comparing", asked.count(), "files");
        let report = linter.lint(&run.discovery, &|sources| progress.advance(sources));
        progress.finish();
        changes = report.changes.unwrap_or_default();
    }
    let color = terminal::uses_color(options.color);
    with_stdout(|out| write_diff(format, &changes, color, out)).map_err(fail)?;
    let is_same = changes.sets.values().all(Vec::is_empty)
        && changes.unknown.is_empty()
        && changes.withheld.is_empty();
    Ok(if has_exit_code && !is_same {
        FOUND
    } else {
        CLEAN
    })
}
