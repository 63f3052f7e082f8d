//! Finds the configuration file and reports its errors.

use std::path::{Path, PathBuf};
use std::{env, io};

use seaworthy_base::files::ReadError;
use seaworthy_base::finding::{Problem, ResolvedLocation};
use seaworthy_project::source::{CONFIGURATION, nearest, relative_path, resolved, shown};
use seaworthy_report::{View, visible};

use super::file::Configuration;
use super::options::Options;

/// The reason why a configuration cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum ConfigError {
    /// One directory has two files.
    #[error("found both `{}` and `{}`; remove one of them", shown(.0), shown(.1))]
    Two(PathBuf, PathBuf),
    /// The file cannot be read.
    #[error("`{}` {}", shown(.0), .1)]
    Unreadable(PathBuf, ReadError),
    /// The file is invalid. The problems are in file order, and there is at least one.
    #[error("{}", .0.iter().map(|problem| &*problem.message).collect::<Vec<_>>().join("\n"))]
    Wrong(Vec<Problem>),
}

impl Configuration {
    /// Reads the repository's configuration on top of the file of `--config`. It is empty if there is neither.
    ///
    /// # Errors
    ///
    /// When one of the files is invalid.
    pub fn for_options(options: &Options) -> Result<Self, ConfigError> {
        let own = if options.rules.no_config {
            None
        } else {
            Self::for_run(options)?
        };
        own.unwrap_or_default().on_central(options)
    }

    /// Reads the nearest configuration above the checked paths, or else above the current directory.
    ///
    /// # Errors
    ///
    /// See [`Configuration::find`].
    pub fn for_run(options: &Options) -> Result<Option<Self>, ConfigError> {
        let here = env::current_dir().unwrap_or_default();
        let stdin = options.stdin_filename.as_ref().map(Path::new);
        let directories = options.paths.iter().map(|path| match path.to_str() {
            Some("-") => stdin.map_or_else(|| here.clone(), directory_around),
            _ => directory_around(path),
        });
        let common = directories.reduce(|one, other| {
            let mut above = one.ancestors();
            let holds = |directory: &&Path| other.starts_with(directory);
            above.find(holds).unwrap_or(Path::new("")).to_owned()
        });
        match common {
            Some(directory) if directory != here => match Self::find(&directory)? {
                None => Self::find(&here),
                found => Ok(found),
            },
            _ => Self::find(&here),
        }
    }

    /// Reads the nearest `seaworthy.yaml` or `seaworthy.yml` in a directory or its parents, up to the repository root.
    ///
    /// # Errors
    ///
    /// When both files exist, or the file is invalid.
    pub fn find(directory: &Path) -> Result<Option<Self>, ConfigError> {
        match &nearest(directory, &CONFIGURATION)[..] {
            [] => Ok(None),
            [file] => {
                let current = env::current_dir().unwrap_or_default();
                Self::load(&relative_path(&current, file)).map(Some)
            }
            [first, second, ..] => Err(ConfigError::Two(first.clone(), second.clone())),
        }
    }
}

/// Resolves a path and returns its directory, or the path itself if it is one.
pub(super) fn directory_around(path: &Path) -> PathBuf {
    let place = resolved(path);
    if place.is_dir() {
        return place;
    }
    place.parent().unwrap_or(&place).to_owned()
}

/// How many problems are shown.
const SHOWN: usize = 20;

impl ConfigError {
    /// Writes it for people, each problem with its lines.
    ///
    /// # Errors
    /// Only those of `out`.
    pub fn write(&self, view: &View, out: &mut dyn io::Write) -> io::Result<()> {
        let Self::Wrong(problems) = self else {
            return writeln!(out, "error: {}", visible::line(&self.to_string()));
        };
        for (index, problem) in problems.iter().take(SHOWN).enumerate() {
            if index > 0 {
                writeln!(out)?;
            }
            seaworthy_report::write_problem(problem, view, out)?;
        }
        match problems.len().saturating_sub(SHOWN) {
            0 => Ok(()),
            more => writeln!(out, "\n… and {more} more problems"),
        }
    }

    pub(super) fn from_text(file: &Path, error: ReadError) -> Self {
        let Some(spot) = error.spot else {
            return Self::Unreadable(file.to_owned(), error);
        };
        let path = shown(file);
        Self::Wrong(vec![Problem {
            message: format!("`{path}` {}", error.message),
            help: error.help,
            place: ResolvedLocation {
                path: path.into(),
                start: spot.start,
                end: spot.end,
                excerpt: spot.excerpt.into(),
            },
            related: Vec::new(),
        }])
    }
}
