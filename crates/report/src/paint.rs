//! The colors of the formats for people.

use anstyle::{AnsiColor, Style};
use seaworthy_base::finding::Severity;

/// Puts color on words, or leaves them as they are.
#[derive(Clone, Copy)]
pub struct Paint {
    color: bool,
}

impl Paint {
    /// Without `color`, it leaves all text as it is.
    pub const fn new(color: bool) -> Self {
        Self { color }
    }

    /// In the color of a severity.
    pub fn severity(self, severity: Severity, text: &str) -> String {
        let color = match severity {
            Severity::Error => AnsiColor::Red,
            Severity::Warning => AnsiColor::Yellow,
            Severity::Info => AnsiColor::Cyan,
        };
        self.styled(color.on_default().bold(), text)
    }

    /// The word that begins a line below a finding.
    pub(crate) fn word(self, text: &str) -> String {
        self.styled(AnsiColor::Cyan.on_default(), text)
    }

    /// Colors a success.
    pub fn good(self, text: &str) -> String {
        self.styled(AnsiColor::Green.on_default().bold(), text)
    }

    /// Colors a line of a unified diff by its first character.
    pub(crate) fn diff_line(self, line: &str) -> String {
        match line.as_bytes().first() {
            Some(b'+') => self.styled(AnsiColor::Green.on_default(), line),
            Some(b'-') => self.styled(AnsiColor::Red.on_default(), line),
            Some(b'@') => self.word(line),
            _ => line.to_owned(),
        }
    }

    /// Makes a heading stand out.
    pub(crate) fn bold(self, text: &str) -> String {
        self.styled(Style::new().bold(), text)
    }

    /// Dims secondary text.
    pub fn dim(self, text: &str) -> String {
        self.styled(Style::new().dimmed(), text)
    }

    fn styled(self, style: Style, text: &str) -> String {
        if self.color {
            format!("{style}{text}{style:#}")
        } else {
            text.to_owned()
        }
    }
}
