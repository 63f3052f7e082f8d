//! `seaworthy check`: runs the rules, writes the reports and sets the exit code.

use std::io::Write;

use seaworthy_base::finding::{Finding, Outcome, Problem, Report, Severity};
use seaworthy_project::source::{self, Discovery, resolved};
use seaworthy_report::{Format, View};

use super::output::write;
use super::run::{Run, nothing_linted};
use super::terminal::{self, Progress};
use super::{CLEAN, Error, FOUND, cannot_write, fail, fix, since};
use crate::config::{Baseline, Configuration, Options, Output};

/// Runs the command and returns the exit code.
pub fn check(options: &Options) -> Result<u8, Error> {
    crate::lint::use_threads(options.jobs).map_err(fail)?;
    let run = Run::of(options)?;
    let baseline = baseline(options, &run.configuration)?;
    let (configuration, discovery) = (&run.configuration, &run.discovery);
    let is_sarif = |output: &Output| output.format == Format::Sarif;
    let cache = seaworthy_project::render::RenderCache::default();
    super::download::download_for(options, &run, &cache)?;
    let accepted = baseline.as_ref().filter(|_| !options.write_baseline);
    let linter = run.linter(options).caching(&cache).with_baseline(accepted);
    let is_markdown = |output: &Output| output.format == Format::Markdown;
    let linter = linter.making_diffs(options.outputs.iter().any(is_markdown));
    let mut linter = linter.hashing_lines(options.outputs.iter().any(is_sarif));
    let threshold = configuration.threshold(options);

    let view = view(options);
    let changed = run
        .past
        .as_ref()
        .filter(|past| since::has_changed(past, &linter, &run));
    if options.since.is_some() && changed.is_none() {
        return since::unchanged(options, &linter, &view);
    }
    if let Some(past) = changed {
        since::lint_past(options, &mut linter, &run, past)?;
    }
    let asked = discovery
        .sources
        .iter()
        .filter(|source| source.is_requested);
    let progress = Progress::new(options, "checking", asked.count(), "files");
    let mut report = linter.lint(discovery, &|sources| progress.advance(sources));
    progress.finish();
    if options.write_baseline {
        return renew(baseline, options, discovery, &report, &view, configuration);
    }
    let gone = std::mem::take(&mut report.stale);
    if let Some(applicability) = options.fix {
        let result = fix::compute(
            options,
            &run,
            applicability,
            &report,
            &view,
            &mut |buffers| {
                let options = Options {
                    buffers: buffers.clone(),
                    quiet: true,
                    ..options.clone()
                };
                let discovery = super::run::discover(
                    &options,
                    &run.projects,
                    &run.excludes,
                    run.past.as_deref(),
                )?;
                Ok(linter.lint(&discovery, &|_| ()))
            },
        )?;
        if options.diff {
            return Ok(
                fix::show(&result, options)?.max(verdict(options, None, discovery, &report, &view))
            );
        }
        fix::save(&result, options)?;
        report = result.report;
    }
    for output in &options.outputs {
        write(output, &report, &view).map_err(fail)?;
    }
    if let Some(past) = changed.filter(|_| options.quiet) {
        super::hook::print_unchecked(&report, past);
    }
    let code = verdict(options, threshold, discovery, &report, &view);
    let has_gaps = configuration.fails_on_gaps() && report.coverage.count(Outcome::NotChecked) > 0;
    if has_gaps {
        terminal::print_stderr("`fail-on-gaps` is set, and some inputs could not be checked");
    }
    let code = if has_gaps { FOUND.max(code) } else { code };
    print_stale(&gone, options);
    Ok(if options.locked && !gone.is_empty() {
        FOUND.max(code)
    } else {
        code
    })
}

/// Loads the baseline, if there is one. The file must exist unless this run writes it.
pub(super) fn baseline(
    options: &Options,
    configuration: &Configuration,
) -> Result<Option<Baseline>, Error> {
    let Some(file) = configuration.baseline(options) else {
        return Ok(None);
    };
    if options.write_baseline && !file.exists() {
        return Ok(Some(Baseline::new(&file)));
    }
    Baseline::load(&file).map(Some).map_err(Error::from)
}

/// Writes the baseline. A run that checked nothing leaves it unchanged.
fn renew(
    baseline: Option<Baseline>,
    options: &Options,
    discovery: &Discovery,
    report: &Report,
    view: &View,
    configuration: &Configuration,
) -> Result<u8, Error> {
    let Some(baseline) = baseline.filter(|_| report.coverage.objects() > 0) else {
        return Ok(nothing_linted(options, discovery, report));
    };
    let baseline = baseline.renewed(report, view);
    let file = baseline.path();
    source::create_file(file)
        .and_then(|mut out| out.write_all(baseline.to_string().as_bytes()))
        .map_err(|error| fail(cannot_write(file, &error)))?;
    let shown = source::shown(file);
    let count = seaworthy_report::counted(baseline.count(), "finding");
    let standing = configuration.default_baseline(options);
    if standing.is_some_and(|standing| resolved(&standing) == resolved(file)) {
        terminal::print_stderr(format_args!(
            "wrote {count} to `{shown}`; commit it, and later runs report only new findings"
        ));
    } else {
        terminal::print_stderr(format_args!(
            "wrote {count} to `{shown}`; to use it, set `baseline: {shown}` in seaworthy.yaml or pass `--baseline {shown}`"
        ));
    }
    Ok(CLEAN)
}

/// Prints the stale entries of the baseline.
fn print_stale(gone: &[Problem], options: &Options) {
    let Some(first) = gone.first().filter(|_| !options.quiet || options.locked) else {
        return;
    };
    for problem in gone {
        let place = &problem.place;
        terminal::print_stderr(format_args!(
            "{}:{}: {}",
            place.path, place.start.line, problem.message
        ));
    }
    terminal::print_stderr(format_args!(
        "run `--write-baseline` to remove stale entries from `{}`",
        first.place.path
    ));
}

/// Returns the display settings.
fn view(options: &Options) -> View {
    let color = terminal::uses_color(options.color);
    View {
        color,
        hyperlinks: color && terminal::links(),
        width: terminal::width(),
        show: options.show.clone(),
        show_sets: options.explain_set,
        all: options.all,
        statistics: options.statistics,
        quiet: options.quiet,
        link_base: options.link_base.clone(),
    }
}

/// The exit code.
fn verdict(
    options: &Options,
    threshold: Option<Severity>,
    discovery: &Discovery,
    report: &Report,
    view: &View,
) -> u8 {
    let counts = |finding: &&Finding| {
        finding.hidden.is_none() && threshold.is_some_and(|severity| finding.severity >= severity)
    };
    let mut failures = report.findings.iter().filter(counts).peekable();
    if failures.peek().is_some() {
        if !failures.any(|finding| view.writes(finding)) {
            terminal::print_stderr(
                "findings of severity `info` fail this run; add `--show info` to list them",
            );
        }
        return FOUND;
    }
    if report.coverage.count(Outcome::Linted) == 0 && !options.allow_empty {
        return nothing_linted(options, discovery, report);
    }
    CLEAN
}
