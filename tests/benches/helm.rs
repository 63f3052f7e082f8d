//! One `seaworthy check` of all public charts, against one `helm template` for each. Needs `../shared` and `helm`.
#![expect(
    clippy::print_stdout,
    clippy::unwrap_used,
    reason = "a benchmark prints its result, and stops if it cannot run"
)]

use std::path::Path;
use std::process::{Command, ExitCode};
use std::time::Instant;

use walkdir::WalkDir;

const ROOTS: [&str; 2] = ["../shared/helm/charts", "../shared/corpus"];
/// How many times faster the check must be.
const GOAL: f64 = 10.0;

fn main() -> ExitCode {
    let files = ROOTS
        .iter()
        .flat_map(WalkDir::new)
        .flatten()
        .filter(|file| file.file_name() == "Chart.yaml");
    let charts = files.map(|file| file.path().parent().unwrap().to_owned());
    let is_subchart = |chart: &Path| {
        chart
            .ancestors()
            .skip(1)
            .any(|above| above.join("Chart.yaml").exists())
    };
    let charts: Vec<_> = charts.filter(|chart| !is_subchart(chart)).collect();
    if charts.is_empty() || Command::new("helm").arg("version").output().is_err() {
        println!("skipped: needs `../shared` and `helm`");
        return ExitCode::SUCCESS;
    }

    let start = Instant::now();
    for chart in &charts {
        Command::new("helm")
            .arg("template")
            .arg(chart)
            .output()
            .unwrap();
    }
    let helm = start.elapsed();

    let start = Instant::now();
    let check = Command::new(env!("CARGO_BIN_EXE_seaworthy"))
        .args(["check", "--no-config"])
        .args(&charts)
        .output()
        .unwrap();
    let own = start.elapsed();
    assert!(
        matches!(check.status.code(), Some(0 | 1)),
        "{}",
        String::from_utf8_lossy(&check.stderr)
    );

    let ratio = helm.div_duration_f64(own);
    println!(
        "{} charts: helm template {helm:.1?}, seaworthy check {own:.1?}, {ratio:.1} times faster",
        charts.len()
    );
    if ratio >= GOAL {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    }
}
