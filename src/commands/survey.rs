//! `seaworthy survey`: writes the production-readiness report.

use std::io::{self, Write};
use std::path::Path;

use seaworthy_base::finding::Outcome;
use seaworthy_project::source::create_file;
use seaworthy_report::LogSafe;

use super::run::{Run, nothing_linted};
use super::terminal::{self, Progress};
use super::{CLEAN, Error, FOUND, cannot_write, fail, print};
use crate::config::Options;
use crate::survey::{self, Screen, Survey, SurveyFormat, Verdict};

/// Runs the command and returns the exit code. Only errors fail a survey.
pub fn survey(options: &Options, format: SurveyFormat, file: Option<&Path>) -> Result<u8, Error> {
    crate::lint::use_threads(options.jobs).map_err(fail)?;
    let run = Run::of(options)?;
    let progress = Progress::new(options, "checking", run.discovery.sources.len(), "files");
    let baseline = super::check::baseline(options, &run.configuration)?;
    let (report, set_surveys) = run
        .linter(options)
        .exploring_charts(false)
        .with_baseline(baseline.as_ref())
        .observe(
            &run.discovery,
            &|sources| progress.advance(sources),
            &|set, name, place| survey::collect(set, name, place),
        );
    progress.finish();
    let survey = Survey::of(&report, set_surveys, &run.switched_off());
    write(&survey, options, format, file)?;
    if survey.assessment.verdict == Verdict::NotFit {
        return Ok(FOUND);
    }
    if report.coverage.count(Outcome::Linted) == 0 {
        return Ok(nothing_linted(options, &run.discovery, &report));
    }
    Ok(CLEAN)
}

fn write(
    survey: &Survey<'_>,
    options: &Options,
    format: SurveyFormat,
    file: Option<&Path>,
) -> Result<(), Error> {
    let screen = match file {
        None => Screen {
            color: terminal::uses_color(options.color),
            width: terminal::width(),
        },
        Some(_) => Screen::default(),
    };
    let mut page = Vec::new();
    let escaping = match format {
        SurveyFormat::Json => seaworthy_report::Format::Json,
        SurveyFormat::Html => seaworthy_report::Format::Html,
        SurveyFormat::Text | SurveyFormat::Markdown => seaworthy_report::Format::Full,
    };
    let written = survey::write(
        format,
        survey,
        screen,
        &mut LogSafe::new(&mut page, escaping),
    );
    written.map_err(|error: io::Error| fail(error))?;
    let Some(file) = file else {
        return print(&page).map(drop);
    };
    create_file(file)
        .and_then(|mut out| out.write_all(&page))
        .map_err(|error| fail(cannot_write(file, &error)))?;
    let assessment = &survey.assessment;
    let sentence = assessment.verdict.sentence();
    terminal::print_stderr(format_args!("{sentence}: {}", assessment.reason));
    Ok(())
}
