//! `--since` and `--diff-base`: checks the work tree and an earlier commit, and reports only the new findings.

use std::sync::Arc;

use seaworthy_base::finding::{Changes, Report};
use seaworthy_project::source::{self, GitSnapshot, Since};
use seaworthy_report::View;

use super::output::write;
use super::run::{Run, is_hook};
use super::{CLEAN, Error, fail, hook, terminal};
use crate::config::Options;
use crate::lint::Linter;

/// Whether the change can affect any object.
pub(super) fn has_changed(past: &GitSnapshot, linter: &Linter<'_>, run: &Run) -> bool {
    past.differs(&run.discovery) || {
        // Only rendering shows which other files matter.
        drop(linter.renderings(&run.discovery));
        past.differs_in(&run.discovery.project)
    }
}

/// Writes empty reports when nothing has changed.
pub(super) fn unchanged(options: &Options, linter: &Linter<'_>, view: &View) -> Result<u8, Error> {
    let quiet = View {
        quiet: true,
        ..view.clone()
    };
    let report = Report {
        changes: Some(Changes::default()),
        ..linter.empty_report()
    };
    for output in &options.outputs {
        write(output, &report, &quiet).map_err(fail)?;
    }
    if is_hook() {
        hook::print_nothing_compared(&name(options));
    } else if !options.quiet {
        terminal::print_stderr(format_args!(
            "no manifest has changed since {}",
            name(options)
        ));
    }
    Ok(CLEAN)
}

/// Checks the earlier commit, which the linter then compares the work tree with.
pub(super) fn lint_past(
    options: &Options,
    linter: &mut Linter<'_>,
    run: &Run,
    past: &Arc<GitSnapshot>,
) -> Result<(), Error> {
    let discovery = source::discover_snapshot(&run.projects, &options.paths, &run.excludes, past);
    let (discovery, today) = (discovery.map_err(fail)?, &run.discovery.project);
    linter.lint_past(&discovery, past, name(options), today);
    let logins = super::download::logins(options, &discovery.project)?;
    today.downloads.reset(logins);
    past.trouble().map_or(Ok(()), |trouble| Err(fail(trouble)))
}

/// Describes the earlier commit for messages.
fn name(options: &Options) -> String {
    match &options.since {
        Some(Since::Revision(word)) => format!("`{word}`"),
        Some(Since::MergeBase(word)) => format!("the merge base of `{word}` and `HEAD`"),
        Some(Since::Range(from, to)) => format!("the merge base of `{from}` and `{to}`"),
        None => String::new(),
    }
}
