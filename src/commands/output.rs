//! Writes a report to standard output or to a file.

use std::io::{BufWriter, Write};

use super::{cannot_write, with_stdout};
use crate::config::Output;
use crate::finding::Report;
use crate::report::{self, View};
use crate::source;

pub(super) fn write(output: &Output, report: &Report, view: &View) -> Result<(), String> {
    let Some(file) = &output.file else {
        return with_stdout(|out| report::write(output.format, report, view, out));
    };
    let plain = View {
        color: false,
        hyperlinks: false,
        width: 0,
        ..view.clone()
    };
    let mut out =
        BufWriter::new(source::create_file(file).map_err(|error| cannot_write(file, &error))?);
    let written = report::write(output.format, report, &plain, &mut out).and_then(|()| out.flush());
    written.map_err(|error| cannot_write(file, &error))
}
