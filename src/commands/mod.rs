//! The commands, one per file. Each takes plain options and returns an exit code.

mod check;
mod diff;
mod download;
mod error;
mod explain;
mod fix;
mod hook;
mod import;
mod init;
mod new_rule;
mod output;
mod render;
mod render_chart;
mod resolved_rules;
mod rulebook;
mod rules;
mod run;
mod server;
mod since;
mod survey;
mod terminal;
mod test;

use std::io::{self, Write};
use std::path::Path;

use seaworthy_project::source::{confine_named, shown};
use seaworthy_report::{Format, LogSafe, visible};

pub use check::check;
pub use diff::diff;
pub use download::download;
pub use error::Error;
use error::fail;
pub use explain::explain;
pub use import::import;
pub use init::init;
pub use new_rule::new_rule;
pub use render::render;
pub use rules::rules;
pub use server::server;
pub use survey::survey;
pub use test::test;

/// Nothing at or above the threshold.
const CLEAN: u8 = 0;
/// Findings, or nothing to check.
const FOUND: u8 = 1;
/// The work could not be done.
const FAILED: u8 = 2;

/// Writes to standard output.
pub fn print(bytes: &[u8]) -> Result<u8, Error> {
    with_stdout(|out| out.write_all(bytes)).map_err(fail)?;
    Ok(CLEAN)
}

/// Prints text that can contain parts of an untrusted file.
fn print_text(text: &str) -> Result<u8, Error> {
    let mut safe = Vec::new();
    // Writing to memory cannot fail.
    let _ = LogSafe::new(&mut safe, Format::Full).write_all(visible::lines(text).as_bytes());
    print(&safe)
}

/// Writes to standard output through a buffer. A closed pipe (`| head`) is not an error.
fn with_stdout(write: impl FnOnce(&mut dyn Write) -> io::Result<()>) -> Result<(), String> {
    let mut out = io::BufWriter::new(io::stdout().lock());
    match write(&mut out).and_then(|()| out.flush()) {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => {
            Err(format!("cannot write to standard output: {error}"))
        }
        _ => Ok(()),
    }
}

/// Refuses paths on the command line that a link leads out of the repository.
fn confine_all<'p>(paths: impl IntoIterator<Item = &'p Path>) -> Result<(), Error> {
    paths.into_iter().try_for_each(|path| {
        confine_named(path).map_err(|error| {
            let help = "to check the target of a link, pass that target on the command line";
            fail(format_args!("`{}` {error}\n  help: {help}", shown(path)))
        })
    })
}

fn cannot_write(file: &Path, error: &io::Error) -> String {
    format!("cannot write `{}`: {error}", file.display())
}
