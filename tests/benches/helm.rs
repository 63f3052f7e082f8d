//! The processor time of `seaworthy check` with all branches, against that of `helm lint` with the defaults, for each public chart.
//! Needs `../shared`, `helm` and `bash`.
#![expect(
    clippy::print_stdout,
    clippy::unwrap_used,
    reason = "a benchmark prints its result, and stops if it cannot run"
)]

use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};

use walkdir::WalkDir;

const ROOT: &str = "../shared/helm/charts";
/// The upper limit for the median of the ratios.
const GOAL: f64 = 2.0;

fn main() -> ExitCode {
    let files = WalkDir::new(ROOT)
        .into_iter()
        .filter_entry(|entry| entry.file_name() != "synthetic")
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

    let own = [
        env!("CARGO_BIN_EXE_seaworthy"),
        "check",
        "--no-config",
        "--isolated",
    ];
    let ratio = |chart: &PathBuf| seconds(&own, chart) / seconds(&["helm", "lint"], chart);
    let mut ratios: Vec<_> = charts.iter().map(ratio).collect();
    ratios.sort_by(f64::total_cmp);
    let [median, high, most] = [50, 90, 100].map(|share| ratios[(ratios.len() - 1) * share / 100]);
    println!(
        "{} charts, as multiples of `helm lint`: median {median:.2}, 90 % below {high:.1}, at most {most:.1}",
        charts.len()
    );
    if median <= GOAL {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    }
}

/// The processor time of a command, in user and in system mode.
fn seconds(command: &[&str], chart: &Path) -> f64 {
    let script = r#"TIMEFORMAT='%3U %3S'; time "$@" >/dev/null 2>&1"#;
    let mut bash = Command::new("bash");
    bash.env("LC_ALL", "C").args(["-c", script, "bash"]);
    let times = bash.args(command).arg(chart).output().unwrap().stderr;
    let times = String::from_utf8_lossy(&times);
    times
        .split_whitespace()
        .map(|time| time.parse::<f64>().unwrap())
        .sum()
}
