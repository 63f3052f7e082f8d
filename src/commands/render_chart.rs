//! `seaworthy render [NAME] CHART`: prints what `helm template` prints.

use std::path::Path;

use seaworthy_helm::{Chart, ErrorKind, SetKind, ValuesLayer};
use seaworthy_project::source::{Project, confine_named, read_file, read_text, shown};

use super::{Error, FOUND, fail, print};
use crate::config::{RenderOptions, ValuesArgument};

/// `path` is the path of the chart in the project.
pub(super) fn render_chart(
    options: &RenderOptions,
    project: &Project,
    path: &str,
) -> Result<u8, Error> {
    let mut release = options.release.clone();
    for argument in &options.values {
        match argument {
            ValuesArgument::File(file) => release
                .values
                .push(ValuesLayer::file(&shown(file), &read_values(file)?)),
            ValuesArgument::Set(kind, assignments) => {
                release
                    .values
                    .push(ValuesLayer::set(*kind, assignments, None))
            }
            ValuesArgument::SetFile(assignment) => {
                let (key, file) = assignment
                    .split_once('=')
                    .ok_or_else(|| fail("`--set-file` expects KEY=FILE"))?;
                let escaped = read_values(Path::new(file))?
                    .replace('\\', r"\\")
                    .replace(',', r"\,")
                    .replace('{', r"\{");
                release.values.push(ValuesLayer::set(
                    SetKind::String,
                    &format!("{key}={escaped}"),
                    None,
                ));
            }
        }
    }
    let rendering = Chart::load(project, path).map(|chart| chart.render(&release));
    match rendering.and_then(|rendering| {
        rendering
            .errors
            .into_iter()
            .next()
            .map_or(Ok(rendering.output.text), Err)
    }) {
        Ok(text) => print(text.as_bytes()),
        Err(error) => Ok(refuse(&error)),
    }
}

/// Reads a file that is named on the command line; `-` is standard input.
pub(super) fn read_values(file: &Path) -> Result<String, Error> {
    let text = if file == Path::new("-") {
        read_text(std::io::stdin().lock())
    } else {
        confine_named(file).and_then(|()| read_file(file))
    };
    text.map_err(|error| fail(format_args!("`{}` {error}", shown(file))))
}

/// Prints the error as Helm does, so that scripts can use either program.
fn refuse(error: &seaworthy_helm::Error) -> u8 {
    if error.kind == ErrorKind::MissingDependency {
        super::terminal::print_stderr("run `seaworthy download` to get the dependencies");
    }
    super::terminal::print_stderr(format_args!("Error: {error}"));
    FOUND
}
