//! Runs seaworthy in an environment without color or CI settings.

use std::ffi::OsStr;
use std::path::Path;
use std::time::Duration;

use assert_cmd::Command;
use serde_json::Value;

/// A command under construction.
pub struct Typed(pub Command);

/// The result of a command.
pub struct Ran {
    /// The exit code; none when a signal or the time limit ended it.
    pub code: Option<i32>,
    /// Standard output.
    pub stdout: String,
    /// Standard error.
    pub stderr: String,
}

/// A program, in the project's directory.
pub fn typed(program: impl AsRef<OsStr>) -> Typed {
    let mut command = Command::new(program);
    for name in [
        "CI",
        "CLICOLOR",
        "CLICOLOR_FORCE",
        "FORCE_COLOR",
        "FORCE_HYPERLINK",
        "GITHUB_ACTIONS",
        "NO_COLOR",
        "RAYON_NUM_THREADS",
    ] {
        command.env_remove(name);
    }
    // The downloads of the real user must not change a result.
    command.env(
        "SEAWORTHY_CACHE_DIR",
        std::env::temp_dir().join("seaworthy-tests-have-no-cache"),
    );
    // A generous timeout that stops hanging runs.
    command.timeout(Duration::from_secs(120));
    Typed(command)
}

impl Typed {
    /// In another directory.
    pub fn inside(mut self, folder: impl AsRef<Path>) -> Self {
        self.0.current_dir(folder);
        self
    }

    /// Adds arguments.
    pub fn args(mut self, args: impl IntoIterator<Item = impl AsRef<OsStr>>) -> Self {
        self.0.args(args);
        self
    }

    /// Runs it to its end.
    pub fn run(mut self) -> Ran {
        let output = self.0.output().unwrap();
        let text = |bytes| String::from_utf8(bytes).expect("seaworthy writes UTF-8");
        Ran {
            code: output.status.code(),
            stdout: text(output.stdout),
            stderr: text(output.stderr),
        }
    }

    /// Runs `check` with these arguments.
    pub fn check<const N: usize>(self, args: [&str; N]) -> Self {
        self.args(["check"]).args(args)
    }

    /// With this variable set.
    pub fn env(mut self, name: &str, value: &str) -> Self {
        self.0.env(name, value);
        self
    }

    /// With this text on standard input.
    pub fn given(mut self, text: impl Into<Vec<u8>>) -> Self {
        self.0.write_stdin(text);
        self
    }
}

impl Ran {
    /// Checks the exit code.
    #[track_caller]
    pub fn exits(&self, code: i32) -> &Self {
        assert_eq!(self.code, Some(code), "{}{}", self.stdout, self.stderr);
        self
    }

    /// Asserts that standard output contains this text.
    #[track_caller]
    pub fn says(&self, words: &str) -> &Self {
        assert!(
            self.stdout.contains(words),
            "`{words}` is not in:\n{}",
            self.stdout
        );
        self
    }

    /// Asserts that standard output does not contain this text.
    #[track_caller]
    pub fn keeps_quiet_about(&self, words: &str) -> &Self {
        assert!(
            !self.stdout.contains(words),
            "`{words}` is in:\n{}",
            self.stdout
        );
        self
    }

    /// Asserts that standard error contains this text.
    #[track_caller]
    pub fn complains(&self, words: &str) -> &Self {
        assert!(
            self.stderr.contains(words),
            "`{words}` is not in:\n{}",
            self.stderr
        );
        self
    }

    /// Standard output, read as JSON.
    #[track_caller]
    pub fn json(&self) -> Value {
        serde_json::from_str(&self.stdout)
            .unwrap_or_else(|error| panic!("{error}:\n{}{}", self.stdout, self.stderr))
    }

    /// Returns the rule IDs of a JSON report in order, without consecutive duplicates.
    #[track_caller]
    pub fn rules_found(&self) -> Vec<String> {
        let report = self.json();
        let findings = report["findings"].as_array().unwrap().iter();
        let mut ids: Vec<_> = findings
            .map(|finding| finding["rule"].as_str().unwrap().to_owned())
            .collect();
        ids.sort();
        ids.dedup();
        ids
    }
}
