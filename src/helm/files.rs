//! Reads the files of a chart from a directory or an archive.

use std::io::{self, Read};
use std::sync::{Arc, OnceLock};

use super::glob::{Glob, clean_path};
use super::template::{self, SyntaxError, Template};
use super::{Error, ErrorKind, FileSpan};
use crate::source::ProjectFiles;
use crate::span::Span;
use crate::value::path::base_name;

/// Helm's limit for an unpacked chart.
const MAX_BYTES: usize = 100 << 20;
/// Helm's limit for one file.
const MAX_FILE_BYTES: usize = 5 << 20;
/// The minimum size that a file or directory counts as. It limits their number to about 25,000.
const ENTRY_BYTES: usize = 4096;
/// Upper limit for nested directories. A link can form a loop.
const MAX_DEPTH: usize = 32;

/// The start of a pointer file: <https://github.com/git-lfs/git-lfs/blob/main/docs/spec.md>.
const LFS_POINTER: &[u8] = b"version https://git-lfs.";

/// A file of a loaded chart.
#[derive(Debug)]
pub(super) struct File {
    pub path: Arc<str>,
    pub text: String,
    template: OnceLock<Result<Arc<Template>, SyntaxError>>,
}

impl File {
    pub(super) fn new(path: &str, bytes: &[u8]) -> Self {
        let text = template::from_bytes(bytes);
        Self {
            path: path.into(),
            text,
            template: OnceLock::new(),
        }
    }

    pub(super) fn at(&self, span: Span) -> FileSpan {
        FileSpan {
            path: self.path.clone(),
            span,
        }
    }

    pub(super) fn template(&self) -> &Result<Arc<Template>, SyntaxError> {
        self.template
            .get_or_init(|| template::parse(&self.text).map(Arc::new))
    }
}

/// Files by their paths inside a chart.
pub(super) type Contents = Vec<(String, Arc<[u8]>)>;

/// Reads a chart and its dependencies within one limit.
pub(super) struct Reader<'f> {
    pub project: &'f dyn ProjectFiles,
    used_bytes: usize,
}

pub(super) fn join(directory: &str, name: &str) -> String {
    if directory.is_empty() || name.is_empty() {
        [directory, name].concat()
    } else {
        format!("{directory}/{name}")
    }
}

impl<'f> Reader<'f> {
    pub(super) fn new(project: &'f dyn ProjectFiles) -> Self {
        Self {
            project,
            used_bytes: 0,
        }
    }

    pub(super) fn read(&mut self, path: &str) -> Result<Contents, Error> {
        if self.project.list(path).is_none() {
            return self.unpack(path, &self.file(path)?);
        }
        let rules = join(path, ".helmignore");
        let rules = ignore_rules(&File::new(
            &rules,
            &self.project.read(&rules).unwrap_or_default(),
        ))?;
        let mut contents = Vec::new();
        self.walk(path, "", &rules, &mut contents)?;
        Ok(contents)
    }

    pub(super) fn unpack(&mut self, path: &str, bytes: &[u8]) -> Result<Contents, Error> {
        if bytes.starts_with(LFS_POINTER) {
            let message = format!(
                "`{}` is a Git LFS pointer; run `git lfs pull`",
                base_name(path)
            );
            return Err(Error::new(ErrorKind::LfsPointer, message, None));
        }
        let invalid = |error: io::Error| {
            Error::new(
                ErrorKind::Chart,
                format!("`{path}` is not a chart archive: {error}"),
                None,
            )
        };
        let room = MAX_BYTES.saturating_sub(self.used_bytes) as u64;
        let mut archive = tar::Archive::new(flate2::bufread::GzDecoder::new(bytes).take(room));
        let mut contents = Vec::new();
        for entry in archive.entries().map_err(invalid)? {
            let mut entry = entry.map_err(invalid)?;
            let name = String::from_utf8_lossy(&entry.path_bytes()).replace('\\', "/");
            self.spend(&name, entry.size() as usize)?;
            if !entry.header().entry_type().is_file() {
                continue;
            }
            let name = clean_path(name.split_once('/').map_or("..", |(_, inside)| inside));
            if name.starts_with("..") || name.starts_with('/') {
                return Err(invalid(io::Error::other(
                    "it has a file outside its directory",
                )));
            }
            let mut bytes = Vec::new();
            entry.read_to_end(&mut bytes).map_err(invalid)?;
            contents.push((name, bytes.into()));
        }
        Ok(contents)
    }

    fn file(&self, path: &str) -> Result<Arc<[u8]>, Error> {
        self.project
            .read(path)
            .map_err(|error| Error::new(ErrorKind::Chart, format!("`{path}` {error}"), None))
    }

    fn spend(&mut self, name: &str, bytes: usize) -> Result<(), Error> {
        self.used_bytes = self.used_bytes.saturating_add(bytes.max(ENTRY_BYTES));
        let problem = if self.used_bytes > MAX_BYTES
            || name.len() > ENTRY_BYTES
            || name.matches('/').count() > MAX_DEPTH
        {
            "the chart is larger than 100 MiB or has too many files".to_owned()
        } else if bytes > MAX_FILE_BYTES {
            format!("chart file `{name}` is larger than 5 MiB")
        } else {
            return Ok(());
        };
        Err(Error::new(ErrorKind::Limit, problem, None))
    }

    fn walk(
        &mut self,
        root: &str,
        directory: &str,
        rules: &[IgnoreRule],
        contents: &mut Contents,
    ) -> Result<(), Error> {
        for (base, is_directory) in self
            .project
            .list(&join(root, directory))
            .unwrap_or_default()
        {
            let name = join(directory, &base);
            let is_hidden = matches!(base.as_str(), ".git" | ".seaworthy")
                || directory == "templates" && base.starts_with('.');
            if is_hidden
                || rules
                    .iter()
                    .any(|rule| rule.ignores(&name, &base, is_directory))
            {
                continue;
            }
            if is_directory {
                self.spend(&name, 0)?;
                self.walk(root, &name, rules, contents)?;
            } else {
                let bytes = self.file(&join(root, &name))?;
                self.spend(&name, bytes.len())?;
                contents.push((name, bytes));
            }
        }
        Ok(())
    }
}

/// A line of `.helmignore`.
struct IgnoreRule {
    glob: Glob,
    is_negated: bool,
    is_for_directories: bool,
    is_for_whole_path: bool,
}

impl IgnoreRule {
    /// Unlike in Git, a negated rule ignores everything that it does not match.
    fn ignores(&self, path: &str, base: &str, is_directory: bool) -> bool {
        let matches = (is_directory || !self.is_for_directories)
            && self
                .glob
                .matches(if self.is_for_whole_path { path } else { base });
        matches != self.is_negated
    }
}

fn ignore_rules(file: &File) -> Result<Vec<IgnoreRule>, Error> {
    let lines = file
        .text
        .lines()
        .map(str::trim)
        .filter(|line| !line.is_empty() && !line.starts_with('#'));
    let rules = lines.take(1000).map(|line| {
        let range = template::Text::new(&file.text, template::Source::default()).range_of(line);
        let fail = |message| {
            Error::new(
                ErrorKind::Chart,
                message,
                Some(file.at(Span::new(range.start, range.end))),
            )
        };
        if line.contains("**") {
            return Err(fail("double-star (**) syntax is not supported"));
        }
        let pattern = line.trim_start_matches('!').trim_end_matches('/');
        Ok(IgnoreRule {
            glob: Glob::parse(pattern.trim_start_matches('/'), false)
                .ok_or_else(|| fail("syntax error in pattern"))?,
            is_negated: line.starts_with('!'),
            is_for_directories: line.ends_with('/'),
            is_for_whole_path: pattern.contains('/'),
        })
    });
    rules.collect()
}
