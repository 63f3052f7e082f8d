//! Helm charts: the output against that of Helm, the origins, hostile charts, and the commands.
#![expect(
    clippy::unwrap_used,
    reason = "a helper that fails is a test that fails"
)]

mod archives;
mod commands;
mod hostile;
mod oracle;
mod origins;
#[path = "../support/random.rs"]
mod random;
#[path = "../cli/shell.rs"]
mod shell;
#[path = "../support/mod.rs"]
mod support;
mod usage;

use seaworthy::helm::Chart;
use seaworthy::source::Project;

const METADATA: &str = "apiVersion: v2\nname: t\nversion: 0.1.0\n";

/// A project in memory, with a chart at its root.
fn project(files: &[(&str, &str)]) -> Project {
    let project = Project::default();
    project.insert("Chart.yaml", METADATA);
    files
        .iter()
        .for_each(|(path, text)| project.insert(path, text));
    project
}

fn chart(files: &[(&str, &str)]) -> Chart {
    Chart::load_with_dependencies(&project(files), "").unwrap()
}

/// Every case in an optimized build or with `SEAWORTHY_ALL=1`; otherwise every nth.
fn stride(nth: usize) -> usize {
    if cfg!(debug_assertions) && std::env::var_os("SEAWORTHY_ALL").is_none() {
        nth
    } else {
        1
    }
}

/// A `.tgz` with these files.
fn archive(files: &[(&str, &str)]) -> Vec<u8> {
    let mut archive = tar::Builder::new(flate2::write::GzEncoder::new(
        Vec::new(),
        flate2::Compression::fast(),
    ));
    for (path, text) in files {
        // `set_path` would refuse the hostile names.
        let mut header = tar::Header::new_gnu();
        header.as_old_mut().name[..path.len()].copy_from_slice(path.as_bytes());
        header.set_size(text.len() as u64);
        header.set_cksum();
        archive.append(&header, text.as_bytes()).unwrap();
    }
    archive.into_inner().unwrap().finish().unwrap()
}
