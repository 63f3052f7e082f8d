//! Terminal support: color, hyperlinks, width, progress and messages on standard error.

use std::fmt::Display;
use std::io::{self, IsTerminal, Write};
use std::time::Duration;

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use seaworthy_report::{Format, LogSafe, View, visible};

use crate::config::{Color, ConfigError, Options};

/// Whether to use color. Honors `NO_COLOR`, `CLICOLOR`, `CLICOLOR_FORCE`, `FORCE_COLOR` and `TERM=dumb`.
pub(super) fn uses_color(color: Color) -> bool {
    match color {
        Color::Always => true,
        Color::Never => false,
        Color::Auto if forced() => true,
        Color::Auto => anstream::AutoStream::choice(&io::stdout()) != anstream::ColorChoice::Never,
    }
}

/// GitHub Actions users set it for tools that look for a terminal.
fn forced() -> bool {
    let set = |name| std::env::var_os(name).is_some_and(|value| !value.is_empty() && value != "0");
    set("FORCE_COLOR") && !set("NO_COLOR")
}

/// Whether standard output supports hyperlinks (OSC 8). Honors `FORCE_HYPERLINK`.
pub(super) fn links() -> bool {
    supports_hyperlinks::on(supports_hyperlinks::Stream::Stdout)
}

/// Returns the terminal width in columns, or 0 without a terminal.
pub(super) fn width() -> usize {
    if !io::stdout().is_terminal() {
        return 0;
    }
    terminal_size::terminal_size().map_or(0, |(width, _)| usize::from(width.0))
}

/// Prints a line to standard error, without control characters or workflow commands.
pub(super) fn print_stderr(words: impl Display) {
    // Ignore write errors: there is no other way to report them.
    let _ = writeln!(stderr(), "{}", visible::lines(&words.to_string()));
}

/// A progress bar on standard error. It appears only on a terminal.
pub(super) struct Progress(Option<ProgressBar>);

/// Shorter runs show nothing.
const PROGRESS_DELAY: Duration = Duration::from_millis(500);

impl Progress {
    /// A bar such as `checking … 3/9 files`.
    pub(super) fn new(options: &Options, verb: &str, sources: usize, unit: &str) -> Self {
        if !options.progress || options.quiet || !io::stderr().is_terminal() {
            return Self(None);
        }
        let bar = ProgressBar::with_draw_target(Some(sources as u64), ProgressDrawTarget::hidden());
        if let Ok(style) =
            ProgressStyle::with_template(&format!("{verb} {{bar:30}} {{pos}}/{{len}} {unit}"))
        {
            bar.set_style(style);
        }
        Self(Some(bar))
    }

    /// Shows the bar immediately, for work that waits for others.
    pub(super) fn show(&self) {
        if let Some(bar) = &self.0 {
            bar.set_draw_target(ProgressDrawTarget::stderr());
            bar.tick();
        }
    }

    /// Records that more sources are done.
    pub(super) fn advance(&self, sources: usize) {
        let Some(bar) = &self.0 else { return };
        bar.inc(sources as u64);
        if bar.is_hidden() && bar.elapsed() > PROGRESS_DELAY {
            bar.set_draw_target(ProgressDrawTarget::stderr());
        }
    }

    /// Removes the bar.
    pub(super) fn finish(self) {
        if let Some(bar) = self.0 {
            bar.finish_and_clear();
        }
    }
}

/// Shows what is wrong with the configuration, each problem with its lines.
pub(super) fn show_problems(error: ConfigError) {
    let view = View {
        width: width(),
        ..View::default()
    };
    // Ignore write errors: there is no other way to report them.
    let _ = error.write(&view, &mut stderr());
}

fn stderr() -> impl Write {
    LogSafe::new(io::stderr(), Format::Full)
}
