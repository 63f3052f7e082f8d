//! Globs that are relative to a directory. The only module that uses `globset`.

use std::env;
use std::path::{MAIN_SEPARATOR, Path, PathBuf};

pub(super) use globset::GlobSet;
use globset::{GlobBuilder, GlobSetBuilder};

use super::path::{lexical, shown};

/// Globs of paths below one directory.
///
/// `*` stays inside a segment, `**` does not; a pattern without `/` is matched against every name. A directory that matches
/// stands for everything below it.
#[derive(Clone, Debug, Default)]
pub struct Globs {
    set: GlobSet,
    directory: PathBuf,
    current: PathBuf,
}

/// An invalid pattern.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("`{pattern}` is not a valid glob: {cause}")]
pub struct GlobError {
    /// As the user wrote it.
    pub pattern: String,
    /// The reason why it is invalid.
    pub cause: String,
}

impl Globs {
    /// Compiles patterns that are relative to `directory`.
    ///
    /// # Errors
    ///
    /// The first invalid pattern.
    pub fn new(directory: &Path, patterns: &[impl AsRef<str>]) -> Result<Self, GlobError> {
        let current = env::current_dir().unwrap_or_default();
        Ok(Self {
            set: compile(patterns)?,
            directory: lexical(&current.join(directory)),
            current,
        })
    }

    /// Whether a path or one of its parents matches. Paths outside the directory of the globs never do.
    #[must_use]
    pub fn matches(&self, path: &Path) -> bool {
        if self.set.is_empty() {
            return false;
        }
        let path = lexical(&self.current.join(path));
        let Ok(below) = path.strip_prefix(&self.directory) else {
            return false;
        };
        below.ancestors().any(|part| self.set.is_match(shown(part)))
    }
}

/// One glob that must match a whole path. An invalid one matches nothing.
#[derive(Debug)]
pub struct PathPattern(GlobSet);

impl PathPattern {
    /// `*` stays inside a name, `**` does not.
    #[must_use]
    pub fn new(pattern: &str) -> Self {
        Self::compile(pattern, true)
    }

    /// `*` also matches `/`, so `**/` needs a directory.
    #[must_use]
    pub(crate) fn across_directories(pattern: &str) -> Self {
        Self::compile(&pattern.replace("**", "*"), false)
    }

    /// Whether a path with `/` between its names matches.
    #[must_use]
    pub fn matches(&self, path: &str) -> bool {
        self.0.is_match(path)
    }

    fn compile(pattern: &str, literal_separator: bool) -> Self {
        // Nested braces are compiled recursively.
        let pattern = if pattern.matches('{').count() > 64 {
            ""
        } else {
            pattern
        };
        let glob = GlobBuilder::new(pattern)
            .literal_separator(literal_separator)
            .build();
        Self(
            glob.and_then(|glob| GlobSetBuilder::new().add(glob).build())
                .unwrap_or_default(),
        )
    }
}

/// One matcher of all patterns.
pub(super) fn compile(patterns: &[impl AsRef<str>]) -> Result<GlobSet, GlobError> {
    let error = |pattern: &str, cause: &globset::Error| GlobError {
        pattern: pattern.to_owned(),
        cause: cause.kind().to_string(),
    };
    let mut globs = GlobSetBuilder::new();
    for pattern in patterns.iter().map(AsRef::as_ref) {
        for glob in variants(pattern) {
            let glob = GlobBuilder::new(&glob).literal_separator(true).build();
            globs.add(glob.map_err(|cause| error(pattern, &cause))?);
        }
    }
    globs.build().map_err(|cause| {
        let all: Vec<_> = patterns.iter().map(AsRef::as_ref).collect();
        error(&all.join(","), &cause)
    })
}

/// The globs that a pattern stands for. `x/**` means the directory `x` too, so that it is not even entered.
fn variants(pattern: &str) -> Vec<String> {
    let mut pattern = pattern.to_owned();
    if MAIN_SEPARATOR != '/' {
        pattern = pattern.replace(MAIN_SEPARATOR, "/");
    }
    let glob = pattern.strip_prefix("./").unwrap_or(&pattern);
    let glob = glob.strip_suffix('/').unwrap_or(glob);
    let mut globs = vec![glob.to_owned()];
    if let Some(directory) = glob.strip_suffix("/**") {
        globs.push(directory.to_owned());
    }
    if !glob.contains('/') {
        globs.push(format!("**/{glob}"));
    }
    globs
}
