//! `check --fix` and `check --diff`.

use std::collections::BTreeMap;
use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use seaworthy_base::finding::{Applicability, Report};
use seaworthy_engine::fix::unified_diff;
use seaworthy_project::source::{Buffers, confine_link, repository, resolved};
use seaworthy_report::{View, counted, visible};
use tempfile::{NamedTempFile, TempPath};

use super::run::Run;
use super::{CLEAN, Error, FOUND, cannot_write, fail, print, print_text, terminal};
use crate::config::Options;
use crate::fixer::{ChangedFile, FixResult, Fixer};

/// Computes the fixed files in memory. `check` makes the report for other texts.
pub(super) fn compute(
    options: &Options,
    run: &Run,
    applicability: Applicability,
    report: &Report,
    view: &View,
    check: &mut dyn FnMut(&Buffers) -> Result<Report, Error>,
) -> Result<FixResult, Error> {
    if options.paths.iter().any(|path| path.as_os_str() == "-") {
        return Err(fail(
            "standard input cannot be fixed; name a file, or read the edits from `--format json`",
        ));
    }
    let roots = roots(&options.paths);
    let fixer = Fixer {
        buffers: &options.buffers,
        applicability,
        find_breakage: &|buffers| find_breakage(options, run, buffers),
        is_shown: &|finding| view.writes(finding),
        protection: &|path, text| {
            protection(&resolved(Path::new(path)), text, &roots, !options.diff)
        },
    };
    fixer.fix(report, check)
}

/// Prints the changes as a patch, and returns the exit code.
pub(super) fn show(result: &FixResult, options: &Options) -> Result<u8, Error> {
    let patches = result
        .files
        .iter()
        .map(|(path, file)| unified_diff(&visible::line(path), &file.old, &file.new));
    // The patch must keep CRLF, but not what a terminal or a CI runner would obey.
    for (index, part) in patches.collect::<String>().split("\r\n").enumerate() {
        print(if index == 0 { b"" } else { b"\r\n" })?;
        print_text(part)?;
    }
    summarize("would fix", result, options);
    Ok(if result.files.is_empty() {
        CLEAN
    } else {
        FOUND
    })
}

pub(super) fn save(result: &FixResult, options: &Options) -> Result<(), Error> {
    for (path, file) in &result.files {
        let path = Path::new(&**path);
        replace(&resolved(path), file).map_err(|error| fail(cannot_write(path, &error)))?;
    }
    summarize("fixed", result, options);
    Ok(())
}

/// Checks that all files of the project parse and build, and that all patches apply.
fn find_breakage(options: &Options, run: &Run, buffers: &Buffers) -> Report {
    let rules = [
        "yaml-syntax-error",
        "yaml-key-duplicate",
        "build-failed",
        "chart-render-failed",
        "kustomize-patch-unmatched",
    ];
    let options = Options {
        paths: [&*run.projects, &options.paths].concat(),
        select: rules.map(String::from).into(),
        profile: Vec::new(),
        ignore: Vec::new(),
        since: None,
        buffers: buffers.clone(),
        quiet: true,
        ..options.clone()
    };
    Run::of(&options)
        .map(|run| run.linter(&options).lint(&run.discovery, &|_| ()))
        .unwrap_or_default()
}

/// Returns where files can be changed: in the current directory, the given paths, and their repositories.
///
/// A hook passes whatever a commit contains, so a link among the paths does not make its target writable.
fn roots(paths: &[PathBuf]) -> Vec<PathBuf> {
    let named = paths.iter().map(PathBuf::as_path).filter(|path| {
        path.ancestors()
            .all(|part| part.parent() == Some(Path::new("/")) || confine_link(part).is_ok())
    });
    let named = named.chain([Path::new(".")]).map(resolved);
    named
        .map(|path| repository(&path).unwrap_or(&path).to_owned())
        .collect()
}

/// Why a file must not be fixed. Its permissions matter only if it is written.
fn protection(file: &Path, text: &str, roots: &[PathBuf], writes: bool) -> Option<&'static str> {
    let is_internal = file.iter().any(|name| name == ".git");
    if is_internal || !roots.iter().any(|root| file.starts_with(root)) {
        return Some("the file is outside the project");
    }
    if writes
        && file
            .metadata()
            .is_ok_and(|metadata| metadata.permissions().readonly())
    {
        return Some("the file is read-only");
    }
    fs::read(file)
        .is_ok_and(|bytes| bytes != text.as_bytes())
        .then_some("the file is not UTF-8")
}

/// Replaces a file in one step, so that a full disk or an interrupt cannot leave half of it.
fn replace(path: &Path, file: &ChangedFile) -> io::Result<()> {
    let metadata = path.metadata()?;
    let new = temporary_file(path.parent().unwrap_or(path), &file.new)?;
    #[cfg(unix)]
    {
        use std::os::unix::fs::{MetadataExt, chown};
        // For root in a container. Other users cannot give a file away.
        let _ = chown(&new, Some(metadata.uid()), Some(metadata.gid()));
    }
    fs::set_permissions(&new, metadata.permissions())?;
    if fs::read(path)? != file.old.as_bytes() {
        return Err(io::Error::other(
            "it changed during the run; run the command again",
        ));
    }
    new.persist(path)?;
    Ok(())
}

/// Writes a file that is deleted when it is dropped. On Linux it gets its name only when it is complete, so that a process that
/// is killed while it writes leaves nothing behind.
fn temporary_file(directory: &Path, text: &str) -> io::Result<TempPath> {
    #[cfg(target_os = "linux")]
    {
        use rustix::fs::{AtFlags, CWD, linkat};
        use std::os::fd::AsRawFd;
        let mut file = tempfile::tempfile_in(directory)?;
        file.write_all(text.as_bytes())?;
        // See `O_TMPFILE` in open(2). Not every file system supports it.
        let open = format!("/proc/self/fd/{}", file.as_raw_fd());
        let link = |name: &Path| Ok(linkat(CWD, &open, CWD, name, AtFlags::SYMLINK_FOLLOW)?);
        if let Ok(named) = tempfile::Builder::new().make_in(directory, link) {
            return Ok(named.into_temp_path());
        }
    }
    let mut file = NamedTempFile::new_in(directory)?;
    file.write_all(text.as_bytes())?;
    Ok(file.into_temp_path())
}

fn summarize(verb: &str, result: &FixResult, options: &Options) {
    if options.quiet {
        return;
    }
    let mut counts = BTreeMap::<_, usize>::new();
    for finding in &result.fixed {
        *counts.entry(&finding.rule).or_default() += 1;
    }
    let (findings, files) = (
        counted(result.fixed.len(), "finding"),
        counted(result.files.len(), "file"),
    );
    if counts.is_empty() {
        terminal::print_stderr(format_args!("{verb} nothing"));
    } else {
        terminal::print_stderr(format_args!("{verb} {findings} in {files}"));
    }
    for (rule, count) in counts {
        terminal::print_stderr(format_args!("{count:>5}  {}", visible::line(rule)));
    }
    for (finding, reason) in &result.skipped {
        let (place, rule) = (&finding.place, &finding.rule);
        terminal::print_stderr(visible::line(&format!(
            "not fixed: {}:{}: {rule}: {reason}",
            place.path, place.start.line
        )));
    }
}
