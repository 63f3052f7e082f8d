//! On real manifests, every location is correct, and results do not depend on threads or path order.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use seaworthy_testing::shell::typed;
use seaworthy_testing::{needs_shared, shared};
use serde_json::Value;

/// Returns the full report and standard error.
fn report(corpus: &Path, jobs: &str, paths: &[PathBuf]) -> String {
    let ran = typed(env!("CARGO_BIN_EXE_seaworthy"))
        .inside(corpus)
        .args([
            "check",
            "--format",
            "json",
            "--select",
            "all",
            "--show",
            "info,possible,suppressed,coverage",
            "--jobs",
            jobs,
        ])
        .args(paths)
        .run();
    assert!(
        ran.code == Some(0) || ran.code == Some(1),
        "exit code {:?}: {}",
        ran.code,
        ran.stderr
    );
    assert!(!ran.stderr.contains("panicked"), "{}", ran.stderr);
    ran.stdout
}

/// The directories and files at the top, sorted.
fn top(corpus: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(corpus).unwrap();
    let mut paths: Vec<_> = entries
        .map(|entry| PathBuf::from(entry.unwrap().file_name()))
        .collect();
    paths.sort();
    paths
}

#[needs_shared("corpus")]
#[test]
fn every_location_is_valid() {
    let corpus = shared("corpus");
    let report: Value = serde_json::from_str(&report(&corpus, "2", &top(&corpus))).unwrap();
    let findings = report["findings"].as_array().unwrap();
    assert!(report["coverage"]["objects"].as_u64().unwrap() > 1_000);
    assert!(findings.len() > 100, "{} findings", findings.len());
    let mut texts = BTreeMap::new();
    let mut wrong = Vec::new();
    for finding in findings {
        for place in places(finding) {
            let path = place["path"].as_str().unwrap();
            let text = texts
                .entry(path)
                .or_insert_with(|| fs::read_to_string(corpus.join(path)).unwrap());
            if let Err(why) = is_true(place, text) {
                wrong.push(format!(
                    "{} {path} {why}: {} {}",
                    finding["rule"], place["start"], place["end"]
                ));
            }
        }
    }
    assert!(
        wrong.is_empty(),
        "{} places:\n{}",
        wrong.len(),
        wrong.join("\n")
    );
}

#[needs_shared("corpus")]
#[test]
fn threads_and_the_order_of_paths_change_nothing() {
    let corpus = shared("corpus");
    let mut paths = top(&corpus);
    let expected = report(&corpus, "1", &paths);
    paths.reverse();
    assert!(
        report(&corpus, "8", &paths) == expected,
        "8 threads, reversed paths"
    );
    paths.rotate_left(2);
    assert!(
        report(&corpus, "2", &paths) == expected,
        "2 threads, rotated paths"
    );
}

/// Every range that a finding names.
fn places(finding: &Value) -> Vec<&Value> {
    let labels = finding["labels"].as_array().unwrap().iter();
    let edits = finding["fixes"]
        .as_array()
        .unwrap()
        .iter()
        .flat_map(|fix| fix["edits"].as_array().unwrap());
    let suppressed = finding["suppressed"]
        .is_object()
        .then_some(&finding["suppressed"]);
    std::iter::once(finding)
        .chain(labels)
        .chain(edits)
        .chain(suppressed)
        .collect()
}

/// Recomputes line, column and UTF-16 column from the text.
fn is_true(place: &Value, text: &str) -> Result<(), String> {
    let byte = |end: &str| usize::try_from(place[end]["byte"].as_u64().unwrap()).unwrap();
    if byte("start") > byte("end") {
        return Err("ends before it starts".to_owned());
    }
    for end in ["start", "end"] {
        let before = text
            .get(..byte(end))
            .ok_or("is not on a character of the file")?;
        let line_start = before.rfind(['\n', '\r']).map_or(0, |at| at + 1);
        let line = &before[line_start..];
        let ends = before.matches('\n').count() + before.matches('\r').count()
            - before.matches("\r\n").count();
        let counted = [
            ("line", ends + 1),
            ("column", line.chars().count() + 1),
            ("utf16", line.encode_utf16().count() + 1),
        ];
        for (unit, expected) in counted {
            if place[end][unit] != expected {
                return Err(format!("{end}: {unit} is {expected}"));
            }
        }
    }
    // Only the edit of a fix, which has a `text`, can span several lines.
    if place["text"].is_null() && place["start"]["line"] != place["end"]["line"] {
        return Err("goes over more than one line".to_owned());
    }
    Ok(())
}

/// An edit that changes formatting but not content.
type Edit = fn(&str) -> String;
const OF_FORM: [Edit; 4] = [
    |text| format!("# words\n\n{text}"),
    |text| format!("{}\n# the end\n", text.trim_end()),
    |text| text.replace("\r\n", "\n").replace('\n', "\r\n"),
    |text| {
        let mut documents: Vec<_> = text.split("\n---\n").map(str::trim_end).collect();
        documents.reverse();
        documents.join("\n---\n") + "\n"
    },
];

#[needs_shared("corpus")]
#[test]
fn a_baseline_survives_reformatting() {
    let corpus = shared("corpus");
    let disk = tempfile::tempdir().unwrap();
    let mut files = Vec::new();
    for project in ["kubernetes-examples", "online-boutique"] {
        copy_manifests(&corpus, Path::new(project), disk.path(), &mut files);
    }
    let check = |args: &[&str]| {
        let program = typed(env!("CARGO_BIN_EXE_seaworthy")).inside(disk.path());
        program.args(["check"]).args(args).run()
    };
    let written = check(&["--write-baseline"]);
    assert_eq!(written.code, Some(0), "{}", written.stderr);
    for round in 0..OF_FORM.len() {
        for (index, (path, text)) in files.iter().enumerate() {
            // Vary the combination of edits across files and rounds.
            let edit = OF_FORM[(index * (round + 1) + index / 7 + round) % OF_FORM.len()];
            fs::write(disk.path().join(path), edit(text)).unwrap();
        }
        let ran = check(&["--locked", "--fail-on", "warning"]);
        let said = [ran.stdout, ran.stderr].concat();
        assert_eq!(ran.code, Some(0), "round {round}: {said}");
    }
}

/// Copies the YAML files of a directory, and notes their paths and texts.
fn copy_manifests(from: &Path, folder: &Path, to: &Path, files: &mut Vec<(PathBuf, String)>) {
    fs::create_dir_all(to.join(folder)).unwrap();
    for entry in fs::read_dir(from.join(folder)).unwrap() {
        let path = folder.join(entry.unwrap().file_name());
        if from.join(&path).is_dir() {
            copy_manifests(from, &path, to, files);
        } else if path
            .extension()
            .is_some_and(|extension| extension == "yaml")
        {
            let text = fs::read_to_string(from.join(&path)).unwrap();
            fs::write(to.join(&path), &text).unwrap();
            // Reordering the documents of a template changes its meaning.
            if !folder.ends_with("templates") {
                files.push((path, text));
            }
        }
    }
}
