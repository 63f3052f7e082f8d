//! Why a command could not do its work.

use std::fmt::Display;

use super::{FAILED, terminal};
use crate::config::ConfigError;

/// Why a command could not do its work. Nothing is printed until the caller asks for it.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The configuration, the baseline or a custom rule is invalid.
    #[error(transparent)]
    Config(#[from] ConfigError),
    /// A name on the command line is not a rule, a group or a profile.
    #[error("{0}")]
    UnknownRule(String),
    /// Anything else, as a message for the user.
    #[error("{0}")]
    Other(String),
}

impl Error {
    /// Prints the error to standard error and returns the exit code.
    #[must_use]
    pub fn print(self) -> u8 {
        match self {
            Self::Config(error) => terminal::show_problems(error),
            Self::Other(message) => terminal::print_stderr(format_args!("error: {message}")),
            Self::UnknownRule(message) => {
                terminal::print_stderr(format_args!("error: {message}"));
                terminal::print_stderr("`seaworthy rules` lists every rule, group and profile");
            }
        }
        FAILED
    }
}

pub(super) fn fail(message: impl Display) -> Error {
    Error::Other(message.to_string())
}
