//! The output against that of Helm, the origins, and hostile charts.
#![expect(
    clippy::unwrap_used,
    reason = "a helper that fails is a test that fails"
)]

mod archives;
mod functions;
mod hostile;
mod oracle;
mod origins;
mod usage;

use seaworthy_base::files::MemoryFiles;
use seaworthy_helm::Chart;

const METADATA: &str = "apiVersion: v2\nname: t\nversion: 0.1.0\n";

/// A project with a chart at its root.
fn project(files: &[(&str, &str)]) -> MemoryFiles {
    let metadata = [("Chart.yaml", METADATA)];
    metadata.iter().chain(files).copied().collect()
}

fn chart(files: &[(&str, &str)]) -> Chart {
    Chart::load_with_dependencies(&project(files), "").unwrap()
}
