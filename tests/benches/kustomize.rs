//! All kustomizations of a directory in one process, against one `kustomize build` for each. Both use one at a time.
//!
//! `cargo bench --bench kustomize -- [DIRECTORY]`; the default is the corpus. Needs `kustomize` on the `PATH`.
#![expect(clippy::print_stdout, reason = "prints its measurements")]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};
use std::sync::Arc;
use std::time::Instant;

use seaworthy_base::files::{ProjectFiles, ReadError};
use seaworthy_kustomize::BuildOptions;
use seaworthy_project::source::{read_file, shown};

const REQUIRED_RATIO: f64 = 10.0;

struct Directory(PathBuf);

impl ProjectFiles for Directory {
    fn read(&self, path: &str) -> Result<Arc<[u8]>, ReadError> {
        Ok(read_file(&self.0.join(path))?.into_bytes().into())
    }

    fn list(&self, path: &str) -> Option<Vec<(String, bool)>> {
        let entries = fs::read_dir(self.0.join(path)).ok()?.flatten();
        Some(
            entries
                .map(|entry| (shown(Path::new(&entry.file_name())), entry.path().is_dir()))
                .collect(),
        )
    }
}

fn main() -> ExitCode {
    let named = std::env::args().skip(1).find(|word| !word.starts_with('-'));
    let Some(root) = named
        .map(PathBuf::from)
        .or_else(|| seaworthy_testing::find_shared("corpus"))
    else {
        return ExitCode::SUCCESS;
    };
    let files = Directory(root.clone());
    let (mut ours, mut theirs, mut count, mut equal) = (0.0, 0.0, 0, 0);
    let entries = walkdir::WalkDir::new(&root).into_iter().flatten();
    for entry in entries.filter(|entry| entry.path().join("kustomization.yaml").is_file()) {
        let directory = shown(entry.path().strip_prefix(&root).unwrap_or(entry.path()));
        let start = Instant::now();
        let build = seaworthy_kustomize::build(&files, &directory, BuildOptions::default());
        let middle = Instant::now();
        // Kustomize would download the remote bases.
        if !build.rendered.gaps.is_empty() {
            continue;
        }
        let Ok(output) = Command::new("kustomize")
            .arg("build")
            .arg(entry.path())
            .output()
        else {
            println!("skipped: kustomize is not installed");
            return ExitCode::SUCCESS;
        };
        theirs += middle.elapsed().as_secs_f64();
        ours += (middle - start).as_secs_f64();
        count += 1;
        equal += usize::from(output.stdout == build.rendered.text.as_bytes());
    }
    let ratio = theirs / ours;
    println!(
        "{count} kustomizations, {equal} with identical output: {ours:.2} s against {theirs:.2} s, {ratio:.0} times as fast"
    );
    ExitCode::from(u8::from(ratio < REQUIRED_RATIO))
}
