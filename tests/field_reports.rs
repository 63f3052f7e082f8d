//! Runs the cases in `fixtures/field-reports`: false alarms and missed mistakes from real repositories.
//!
//! Each case is a [txtar](https://pkg.go.dev/golang.org/x/tools/txtar) archive. It starts with a [`Case`] in YAML, followed by the files.

#![expect(
    clippy::unwrap_used,
    reason = "a helper that fails is a test that fails"
)]

use std::fs::{self, File};
use std::path::Path;
use std::process::{Command, ExitCode};

use libtest_mimic::{Arguments, Failed, Trial};
use serde::Deserialize;
use serde_json::Value;

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Case {
    /// The user's situation.
    why: String,
    /// The arguments; `check .` by default.
    command: Option<String>,
    /// The file that is piped in.
    stdin: Option<String>,
    /// `true` commits the files to a new repository. A URL also becomes its `origin`.
    git: Option<Value>,
    gitignore: Vec<String>,
    untracked: Vec<String>,
    deleted: Vec<String>,
    /// Words, optionally after `FILE`, `FILE:LINE` or `FILE:FROM-TO`. In a nested list, one match is enough.
    says: Vec<Value>,
    does_not_say: Vec<Value>,
    exit: Option<i32>,
}

fn main() -> ExitCode {
    let trial = |entry: std::io::Result<fs::DirEntry>| {
        let path = entry.unwrap().path();
        let name = path.file_stem().unwrap().to_string_lossy().into_owned();
        Trial::test(name, move || check(&fs::read_to_string(path)?))
    };
    let trials = fs::read_dir("fixtures/field-reports").unwrap().map(trial);
    libtest_mimic::run(&Arguments::from_args(), trials.collect()).exit_code()
}

fn check(archive: &str) -> Result<(), Failed> {
    let temporary = tempfile::tempdir()?;
    let root = temporary.path().join("project");
    let mut parts = archive.split("\n-- ");
    let case: Case = serde_yaml::from_str(parts.next().unwrap())?;
    for part in parts {
        let (name, text) = part.split_once(" --").unwrap();
        let path = root.join(name);
        fs::create_dir_all(path.parent().unwrap())?;
        fs::write(path, format!("{}\n", text.trim_matches('\n')))?;
    }
    commit(&case, &root);
    let (output, code) = run(&case, &root);
    let missing = case.says.iter().filter(|words| !says(&output, words));
    let unwanted = case
        .does_not_say
        .iter()
        .filter(|words| says(&output, words));
    let mut faults: Vec<_> = missing.map(|words| format!("missing {words}")).collect();
    faults.extend(unwanted.map(|words| format!("unwanted {words}")));
    if !matches!(code, Some(0..=2)) || case.exit.is_some_and(|exit| Some(exit) != code) {
        faults.push(format!("exit code {code:?}"));
    }
    if faults.is_empty() {
        return Ok(());
    }
    Err(format!("{}\n{}\n{output}", faults.join("; "), case.why).into())
}

fn commit(case: &Case, root: &Path) {
    let Some(origin) = &case.git else { return };
    let git = |arguments: &str| {
        let line = format!(
            "-c user.name=test -c user.email=test@example.com -c commit.gpgsign=false {arguments}"
        );
        let output = Command::new("git")
            .args(line.split(' '))
            .current_dir(root)
            .output();
        assert!(output.unwrap().status.success(), "git {arguments}");
    };
    fs::write(root.join(".gitignore"), case.gitignore.join("\n")).unwrap();
    git("init -b main");
    git("add --all --force");
    for name in &case.untracked {
        git(&format!("rm --cached {name}"));
    }
    git("commit -m Begin");
    if let Some(url) = origin.as_str() {
        git(&format!("remote add origin {url}"));
    }
    for name in &case.deleted {
        fs::remove_file(root.join(name)).unwrap();
    }
}

/// Returns the output, followed by one line with the help of each finding, and the exit code.
fn run(case: &Case, root: &Path) -> (String, Option<i32>) {
    let line = case.command.as_deref().unwrap_or("check .");
    let report = root.with_file_name("report.jsonl");
    let mut command = Command::new(env!("CARGO_BIN_EXE_seaworthy"));
    command
        .args(line.split(' '))
        .current_dir(root)
        .env_remove("GITHUB_ACTIONS")
        .env("NO_COLOR", "1");
    if !line.contains("--format") && !line.contains("--output") {
        command.args(["--all", "--output", "concise=-", "--output"]);
        command.arg(format!("json-lines={}", report.display()));
    }
    if let Some(name) = &case.stdin {
        let moved = root.with_file_name("stdin");
        fs::rename(root.join(name), &moved).unwrap();
        command.stdin(File::open(moved).unwrap());
    }
    let output = command.output().unwrap();
    let mut text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    for line in fs::read_to_string(report).unwrap_or_default().lines() {
        let finding: Value = serde_json::from_str(line).unwrap();
        let path = finding["path"].as_str().unwrap();
        text += &format!(
            "{path}:{}:1: help {}\n",
            finding["start"]["line"], finding["help"]
        );
    }
    (text.to_lowercase(), output.status.code())
}

fn says(output: &str, expected: &Value) -> bool {
    if let Some(alternatives) = expected.as_array() {
        return alternatives.iter().any(|words| says(output, words));
    }
    let expected = expected.as_str().unwrap().to_lowercase();
    let (location, words) = expected.split_once(' ').unwrap_or((&expected, ""));
    let (file, lines) = location.split_once(':').unwrap_or((location, "1-99999"));
    if !file.contains('.') || file == expected {
        return output.contains(&expected);
    }
    let (first, last) = lines.split_once('-').unwrap_or((lines, lines));
    let range = first.parse::<u32>().unwrap()..=last.parse().unwrap();
    output.lines().any(|line| {
        let [path, number, _, rest] = line.splitn(4, ':').collect::<Vec<_>>()[..] else {
            return false;
        };
        let has_words = match words {
            "error" | "warning" | "info" => rest.trim_start().starts_with(words),
            _ => rest.contains(words),
        };
        path == file && has_words && number.parse().is_ok_and(|number| range.contains(&number))
    })
}
