//! Writes a report to standard output or to a file.

use std::io::{self, BufWriter, Write};

use super::cannot_write;
use crate::config::Output;
use crate::finding::Report;
use crate::report::{self, View};
use crate::source;

pub(super) fn write(output: &Output, report: &Report, view: &View) -> Result<(), String> {
    let Some(file) = &output.file else {
        let mut out = BufWriter::new(io::stdout().lock());
        let written =
            report::write(output.format, report, view, &mut out).and_then(|()| out.flush());
        return match written {
            Err(error) if error.kind() != io::ErrorKind::BrokenPipe => {
                Err(format!("cannot write to standard output: {error}"))
            }
            _ => Ok(()),
        };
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
