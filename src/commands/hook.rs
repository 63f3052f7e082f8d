//! The messages that a pre-commit hook prints despite `--quiet`, so that passing never hides that nothing was checked.

use std::collections::HashSet;
use std::path::Path;

use seaworthy_base::finding::{FileCoverage, Outcome, Report};
use seaworthy_project::source::GitSnapshot;
use seaworthy_report::visible;

use super::run::is_hook;
use super::terminal;

/// `base` describes the earlier commit.
pub(super) fn print_nothing_compared(base: &str) {
    terminal::print_stderr(format_args!(
        "nothing was compared: no manifest has changed since {base}; the hook `seaworthy-all` checks all files"
    ));
}

/// Names the gaps in changed files, and the changed renderings that are incomplete.
pub(super) fn print_unchecked(report: &Report, past: &GitSnapshot) {
    if !is_hook() {
        return;
    }
    let mut named = HashSet::new();
    let entries = report.coverage.entries.iter();
    for FileCoverage { path, reason, .. } in
        entries.filter(|entry| entry.outcome == Outcome::NotChecked)
    {
        if past.has_changed(Path::new(&**path)) {
            terminal::print_stderr(visible::line(&format!("not checked: {path}: {reason}")));
            named.insert(&**path);
        }
    }
    let incomplete = report.changes.iter().flat_map(|changes| &changes.unknown);
    for name in incomplete.filter(|name| !named.contains(name.trim_matches('`'))) {
        terminal::print_stderr(visible::line(&format!(
            "not checked: {name} has changed, and could not be fully rendered"
        )));
    }
}
