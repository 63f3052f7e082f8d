//! Runs a program without a shell, and ends it if it takes too much time, disk space or memory.

use std::fs::{self, File};
use std::io;
use std::path::Path;
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use seaworthy_project::source::{DownloadFailure, MAX_BYTES};

use super::{TransferResult, refuse};

/// Upper limit for all that the programs of one run write.
const MAX_TOTAL_BYTES: u64 = 16 * MAX_BYTES;

/// Upper limit for the memory of a program, in KiB. Helm keeps a whole response in memory, and needs 1 GiB for the largest index.
const MAX_MEMORY: u64 = 2 << 20;

/// All downloads of a run can take so many times as long as one.
const TOTAL_TIME_FACTOR: u32 = 10;

const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// The limits that the programs of one run share.
pub(super) struct Programs {
    timeout: Duration,
    deadline: Instant,
    written: AtomicU64,
}

/// What a program has printed: its standard output if it succeeded, and otherwise its error as one line.
pub(super) type ProgramOutput = Result<String, String>;

impl Programs {
    pub(super) fn new(timeout: Duration) -> Self {
        Self {
            timeout,
            deadline: Instant::now() + timeout * TOTAL_TIME_FACTOR,
            written: AtomicU64::new(0),
        }
    }

    /// Runs a program that writes only below `directory`. Fails if it cannot start or has to be ended.
    pub(super) fn run(
        &self,
        command: &mut Command,
        directory: &Path,
    ) -> TransferResult<ProgramOutput> {
        if Instant::now() > self.deadline {
            return refuse("the downloads take too long together; raise `--download-timeout`");
        }
        if self.written.load(Ordering::Relaxed) > MAX_TOTAL_BYTES {
            let limit = MAX_TOTAL_BYTES >> 30;
            return refuse(format!(
                "the downloads are larger than {limit} GiB together"
            ));
        }
        let name = command.get_program().to_string_lossy().into_owned();
        // A child of the program could keep a pipe open for ever.
        let [stdout, stderr] = ["stdout", "stderr"].map(|name| directory.join(name));
        command.current_dir(directory).stdin(Stdio::null());
        command
            .stdout(File::create(&stdout)?)
            .stderr(File::create(&stderr)?);
        let before = size_of_tree(directory);
        let mut child = command
            .spawn()
            .map_err(|error| cannot_start(&name, &error))?;
        let status = self.wait(&mut child, &name, directory);
        if status.is_err() {
            // It might have ended by itself in the meantime.
            let _ = child.kill().and_then(|()| child.wait());
        }
        let written = size_of_tree(directory).saturating_sub(before);
        self.written.fetch_add(written, Ordering::Relaxed);
        let text = |file| fs::read(file).map(|it| String::from_utf8_lossy(&it).into_owned());
        let status = status?;
        if status.success() {
            return Ok(Ok(text(stdout)?));
        }
        let message = error_line(&text(stderr)?).unwrap_or_else(|| status.to_string());
        Ok(Err(format!("{name}: {message}")))
    }

    fn wait(&self, child: &mut Child, name: &str, directory: &Path) -> TransferResult<ExitStatus> {
        let (start, mut pause) = (Instant::now(), Duration::from_millis(1));
        loop {
            let status = child.try_wait()?;
            if size_of_tree(directory) > MAX_BYTES {
                return refuse(format!("it is larger than {} MiB", MAX_BYTES >> 20));
            }
            if let Some(status) = status {
                return Ok(status);
            }
            if memory_of(child).is_some_and(|memory| memory > MAX_MEMORY) {
                return refuse(format!("`{name}` needs more than {} GiB", MAX_MEMORY >> 20));
            }
            if start.elapsed() > self.timeout {
                let seconds = self.timeout.as_secs();
                return refuse(format!(
                    "`{name}` did not finish in {seconds} s; check the network, or raise `--download-timeout`"
                ));
            }
            thread::sleep(pause);
            pause = POLL_INTERVAL.min(pause * 2);
        }
    }
}

fn cannot_start(name: &str, error: &io::Error) -> DownloadFailure {
    let page = match name {
        "helm" => "https://helm.sh/docs/intro/install/",
        "git" => "https://git-scm.com/downloads",
        _ => "https://curl.se/download.html",
    };
    DownloadFailure::Other(match error.kind() {
        io::ErrorKind::NotFound => format!("`{name}` is not installed; get it from {page}"),
        _ => format!("cannot start `{name}`: {error}"),
    })
}

/// The line that names the cause. Helm prints warnings before it, and Git prints advice after it.
fn error_line(stderr: &str) -> Option<String> {
    let lines = || {
        stderr
            .lines()
            .map(str::trim)
            .filter(|line| !line.is_empty())
    };
    let marked = lines().find_map(|line| {
        let marks = ["Error: ", "fatal: ", "curl: "];
        marks.iter().find_map(|mark| line.strip_prefix(mark))
    });
    // This follows the message of SSH, which says more.
    let marked = marked.filter(|line| !line.starts_with("Could not read from remote"));
    let first = || lines().find(|line| !line.starts_with("Warning"));
    marked.or_else(first).map(str::to_owned)
}

/// The programs create no links and only a few levels of directories.
fn size_of_tree(directory: &Path) -> u64 {
    let entries = fs::read_dir(directory).into_iter().flatten().flatten();
    let size = |entry: fs::DirEntry| match entry.metadata() {
        Ok(metadata) if metadata.is_dir() => size_of_tree(&entry.path()),
        metadata => metadata.map_or(0, |metadata| metadata.len()),
    };
    entries.map(size).sum()
}

/// The resident memory in KiB; only Linux tells it: proc_pid_status(5).
fn memory_of(child: &Child) -> Option<u64> {
    let status = fs::read_to_string(format!("/proc/{}/status", child.id())).ok()?;
    let (_, rest) = status.split_once("VmRSS:")?;
    rest.split_whitespace().next()?.parse().ok()
}
