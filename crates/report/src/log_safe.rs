//! Keeps text from a manifest from acting as a command in the log of a CI job.
//!
//! The GitHub runner obeys `::` at the start of a line and `##[` anywhere (`src/Runner.Common/ActionCommand.cs` in
//! actions/runner). The Azure Pipelines agent obeys `##vso[`.

use std::io::{self, Write};

use super::Format;

/// The most bytes that a text in Markdown has after [`LogSafe`] has written it.
pub(super) fn written_length(text: &str) -> usize {
    let commands = ["##[", "##vso[", "::"].map(|start| text.matches(start).count());
    text.len() + commands.iter().sum::<usize>()
}

/// A writer that breaks up workflow commands. JSON and XML still parse to the same values.
pub struct LogSafe<W> {
    out: W,
    /// Replaces the `[` that would start a command.
    bracket: &'static str,
    /// Whether the format consists of `::` commands, which it escapes itself.
    has_commands: bool,
    /// The last eight bytes, the newest in the lowest position.
    recent: u64,
    /// The number of bytes in the current line that are not blank.
    visible: usize,
}

impl<W: Write> LogSafe<W> {
    /// Wraps the stream that a report in this format is written to.
    pub fn new(out: W, format: Format) -> Self {
        let bracket = match format {
            Format::Json | Format::JsonLines | Format::Sarif | Format::Gitlab | Format::Rdjson => {
                "\\u005b"
            }
            Format::Junit | Format::Checkstyle | Format::Html => "&#91;",
            Format::Full | Format::Concise | Format::Github | Format::Markdown | Format::Tap => {
                " ["
            }
        };
        Self {
            out,
            bracket,
            has_commands: format == Format::Github,
            recent: 0,
            visible: 0,
        }
    }

    fn replacement(&self, byte: u8) -> Option<&'static str> {
        let follows = |text: &[u8]| self.recent.to_be_bytes().ends_with(text);
        match byte {
            b'[' if follows(b"##") || follows(b"##vso") => Some(self.bracket),
            b':' if self.visible == 1 && follows(b":") && !self.has_commands => Some(" :"),
            _ => None,
        }
    }
}

impl<W: Write> Write for LogSafe<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let mut written = 0;
        for (at, &byte) in bytes.iter().enumerate() {
            if let Some(replacement) = self.replacement(byte) {
                self.out.write_all(&bytes[written..at])?;
                self.out.write_all(replacement.as_bytes())?;
                written = at + 1;
            }
            self.recent = self.recent << 8 | u64::from(byte);
            // The runner trims Unicode spaces, so only ASCII counts as visible.
            self.visible = if byte == b'\n' {
                0
            } else {
                self.visible + usize::from(byte.is_ascii_graphic())
            };
        }
        self.out.write_all(&bytes[written..])?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.out.flush()
    }
}
