//! Writes a report to standard output or to a file.

use std::io::{BufWriter, Write};

use seaworthy_base::finding::Report;
use seaworthy_project::source;
use seaworthy_report::View;

use super::{cannot_write, with_stdout};
use crate::config::Output;

pub(super) fn write(output: &Output, report: &Report, view: &View) -> Result<(), String> {
    let Some(file) = &output.file else {
        return with_stdout(|out| seaworthy_report::write(output.format, report, view, out));
    };
    let plain = View {
        color: false,
        hyperlinks: false,
        width: 0,
        ..view.clone()
    };
    let mut out =
        BufWriter::new(source::create_file(file).map_err(|error| cannot_write(file, &error))?);
    let written =
        seaworthy_report::write(output.format, report, &plain, &mut out).and_then(|()| out.flush());
    written.map_err(|error| cannot_write(file, &error))
}
