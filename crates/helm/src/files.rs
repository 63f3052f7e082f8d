//! Reads the files of a chart from a directory or an archive.

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use seaworthy_base::budget::Budget;
use seaworthy_base::files::ProjectFiles;
use seaworthy_base::span::Span;
use seaworthy_base::value::path::base_name;

use super::archive::{Archive, ArchiveError};
use super::glob::FileGlob;
use super::template::{self, SyntaxError, Template};
use super::{Error, ErrorKind, FileSpan};

/// Helm's limit for an unpacked chart.
const MAX_BYTES: usize = 100 << 20;
/// Helm's limit for one file.
const MAX_FILE_BYTES: usize = 5 << 20;
/// Upper limit for how much larger than its files a chart is once it is unpacked, beyond [`FREE_BYTES`]. Gzip reaches 1,000.
const MAX_RATIO: usize = 64;
const FREE_BYTES: usize = 2 << 20;
/// The minimum size that a file or directory counts as. It limits their number to about 25,000.
const ENTRY_BYTES: usize = 4096;
/// Upper limit for nested directories. A link can form a loop.
const MAX_DEPTH: usize = 32;

/// The start of a pointer file: <https://github.com/git-lfs/git-lfs/blob/main/docs/spec.md>.
const LFS_POINTER: &[u8] = b"version https://git-lfs.";

/// A file of a loaded chart.
#[derive(Debug)]
pub(super) struct ChartFile {
    pub path: Arc<str>,
    pub text: String,
    template: OnceLock<Result<Arc<Template>, SyntaxError>>,
}

impl ChartFile {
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
pub(super) struct ChartReader<'f> {
    pub project: &'f dyn ProjectFiles,
    pub budget: &'f Budget,
    used_bytes: usize,
    /// The bytes that archives can still unpack to.
    room: usize,
}

pub(super) fn join(directory: &str, name: &str) -> String {
    if directory.is_empty() || name.is_empty() {
        [directory, name].concat()
    } else {
        format!("{directory}/{name}")
    }
}

impl<'f> ChartReader<'f> {
    pub(super) fn new(project: &'f dyn ProjectFiles, budget: &'f Budget) -> Self {
        Self {
            project,
            budget,
            used_bytes: 0,
            room: FREE_BYTES,
        }
    }

    pub(super) fn read(&mut self, path: &str) -> Result<Contents, Error> {
        if self.project.list(path).is_none() {
            let bytes = self.file(path)?;
            return self.unpack(path, &bytes);
        }
        let rules = join(path, ".helmignore");
        let rules = ignore_rules(&ChartFile::new(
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
        let unsupported = |problem: &str| {
            let message = format!("`{path}` {problem}; package the chart with `helm package`");
            Error::new(ErrorKind::Limit, message, None)
        };
        self.budget.spend_bytes(bytes.len())?;
        let (mut archive, mut contents) = (Archive::new(bytes), Contents::new());
        let mut seen = BTreeMap::new();
        loop {
            let mut admitted = Ok(());
            let file = archive.next_file(&mut |name, size| {
                admitted = self
                    .make_room(path, size)
                    .and_then(|()| self.spend(name, size));
                admitted.is_ok()
            });
            admitted?;
            let (name, bytes): (_, Arc<[u8]>) = match file {
                Ok(Some((name, bytes))) => (name, bytes.into()),
                Ok(None) | Err(ArchiveError::TooLarge) => return Ok(contents),
                Err(ArchiveError::Unsupported(problem)) => return Err(unsupported(problem)),
                Err(ArchiveError::Invalid(problem)) => {
                    let message = format!("`{path}` is not a chart archive: {problem}");
                    return Err(Error::new(ErrorKind::Chart, message, None));
                }
            };
            match seen.insert(name.clone(), bytes.clone()) {
                Some(earlier) if earlier == bytes => {}
                Some(_) if !is_replaced_by_later(&name) => {
                    return Err(unsupported(&format!("has two files named `{name}`")));
                }
                _ => contents.push((name, bytes)),
            }
        }
    }

    fn file(&mut self, path: &str) -> Result<Arc<[u8]>, Error> {
        let read = self.project.read(path);
        let bytes =
            read.map_err(|error| Error::new(ErrorKind::Chart, format!("`{path}` {error}"), None))?;
        self.room = self
            .room
            .saturating_add(bytes.len().saturating_mul(MAX_RATIO));
        Ok(bytes)
    }

    fn make_room(&mut self, archive: &str, bytes: usize) -> Result<(), Error> {
        self.room = self.room.checked_sub(bytes).ok_or_else(|| {
            let message = format!(
                "`{}` is too large: it unpacks to over {MAX_RATIO} times its size",
                base_name(archive)
            );
            Error::new(ErrorKind::Limit, message, None)
        })?;
        Ok(())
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
            // The bytes, and the text that is decoded from them.
            return Ok(self.budget.keep(ENTRY_BYTES.max(bytes * 2))?);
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
            self.budget.spend(20 + rules.len() * (1 + name.len() / 8))?;
            // Helm always adds the rule `templates/.?*`, which does not apply to subdirectories or subcharts.
            let is_hidden = base == ".git" || directory == "templates" && base.starts_with('.');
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

/// Whether Helm uses only the last of several files with this name. It merges metadata, installs all CRDs, and unpacks the first archive.
fn is_replaced_by_later(name: &str) -> bool {
    !matches!(base_name(name), "Chart.yaml" | "requirements.yaml")
        && !name.ends_with(".tgz")
        && name.split('/').all(|part| part != "crds")
}

/// A line of `.helmignore`.
struct IgnoreRule {
    glob: FileGlob,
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

fn ignore_rules(file: &ChartFile) -> Result<Vec<IgnoreRule>, Error> {
    let lines = file
        .text
        .lines()
        .map(str::trim)
        .filter(|line| !line.is_empty() && !line.starts_with('#'));
    let rules = lines.take(1000).map(|line| {
        let range =
            template::TracedText::new(&file.text, template::TextSource::default()).range_of(line);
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
            glob: FileGlob::parse(pattern.trim_start_matches('/'), false)
                .ok_or_else(|| fail("syntax error in pattern"))?,
            is_negated: line.starts_with('!'),
            is_for_directories: line.ends_with('/'),
            is_for_whole_path: pattern.contains('/'),
        })
    });
    rules.collect()
}

/// Estimates the memory that a file takes once it is parsed.
pub(super) fn parsed_size(name: &str, bytes: &[u8]) -> usize {
    match name {
        "Chart.yaml" | "Chart.lock" | "requirements.yaml" | "requirements.lock" | "values.yaml"
        | "values.schema.json" => 8 * bytes.len(),
        // Each action, operand and field is a node.
        _ if name.starts_with("templates/") => {
            let actions = memchr::memmem::find_iter(bytes, b"{{").count();
            200 * actions + 8 * bytes.len()
        }
        _ => 0,
    }
}
