//! Lists the YAML files of a directory that is not an input, such as one with custom rules.

use std::path::{Path, PathBuf};
use std::{fs, io};

use super::path::{has_extension, shown};
use super::read::OsText;

/// Why a directory cannot be listed.
#[derive(Debug, thiserror::Error)]
#[error("`{path}` {cause}")]
pub struct DirectoryError {
    /// As reports show it.
    pub path: String,
    /// The reason, such as `does not exist`.
    pub cause: String,
}

/// The YAML files of a directory and of those below it, sorted. Links to directories are not followed.
///
/// # Errors
/// The first directory that cannot be listed.
pub fn yaml_files(directory: &Path) -> Result<Vec<PathBuf>, DirectoryError> {
    let mut files = Vec::new();
    let mut pending = vec![directory.to_owned()];
    while let Some(directory) = pending.pop() {
        let entries = fs::read_dir(&directory).map_err(|error| failure(&directory, &error))?;
        for entry in entries {
            let entry = entry.map_err(|error| failure(&directory, &error))?;
            let path = entry.path();
            match entry.file_type() {
                Ok(kind) if kind.is_dir() => pending.push(path),
                _ if has_extension(&path, &["yaml", "yml"]) && path.is_file() => files.push(path),
                _ => {}
            }
        }
    }
    files.sort();
    Ok(files)
}

fn failure(directory: &Path, error: &io::Error) -> DirectoryError {
    let cause = match error.kind() {
        io::ErrorKind::NotFound => "does not exist".to_owned(),
        io::ErrorKind::NotADirectory => "is not a directory".to_owned(),
        _ => format!("cannot be listed: {}", OsText(error)),
    };
    DirectoryError {
        path: shown(directory),
        cause,
    }
}
