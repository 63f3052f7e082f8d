//! Adding a rule is adding its file: a copy of the project gets one, and the program built from it knows it.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use seaworthy_testing::shell;
use seaworthy_testing::shell::typed;
use walkdir::WalkDir;

const RULE: &str = r#"
summary: A container starts late
severity: error
default: on
since: 0.1.0
docs: Who starts late is found late.
peers: {nobody: [LATE-1]}
target: container
message: container `{name}` starts at `{value}`
assert: {properties: {workingDir: {not: {const: /late}}}}
examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers:
          - name: app
            workingDir: /late
      #                 ^^^^^ container `app` starts at `/late`
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec: {containers: [{name: app, workingDir: /soon}]}
"#;

const POD: &str = "apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec:\n  containers:\n    - name: app\n      image: web:1.0\n      workingDir: /late\n";

#[test]
#[cfg_attr(
    debug_assertions,
    ignore = "builds the program again; the weekly run includes it"
)]
fn a_rule_is_one_file() {
    let disk = tempfile::tempdir().unwrap();
    let pod = disk.path().join("pod.yaml");
    fs::write(&pod, POD).unwrap();
    let ours = Path::new(env!("CARGO_BIN_EXE_seaworthy"));
    assert_eq!(explain(ours).code, Some(2), "the rule is not there before");

    let copy = Path::new(env!("CARGO_TARGET_TMPDIR")).join("new-rule");
    copy_project(&copy);
    let built = build(&copy);

    let ran = typed(&built)
        .inside(disk.path())
        .args(["check", "--format", "concise", "pod.yaml"])
        .run();
    assert!(
        ran.stdout
            .contains("pod.yaml:8:19: error container-late container `app` starts at `/late`"),
        "{}",
        ran.stdout
    );
    assert_eq!(ran.code, Some(1));
    let page = explain(&built);
    assert!(
        page.stdout.contains("Who starts late is found late."),
        "{}{}",
        page.stdout,
        page.stderr
    );
    let selected = typed(&built)
        .inside(disk.path())
        .args(["check", "--select", "punctuality", "pod.yaml"])
        .run();
    assert_eq!(
        selected.code,
        Some(1),
        "its folder is a group: {}",
        selected.stderr
    );
}

fn explain(program: &Path) -> shell::Ran {
    typed(program).args(["explain", "LATE-1"]).run()
}

/// Copies the workspace with one extra rule. Unchanged files are kept, to avoid rebuilds.
fn copy_project(copy: &Path) {
    let parts = [
        "Cargo.toml",
        "Cargo.lock",
        "src",
        "rules",
        "crates",
        "tests",
    ];
    let files = parts.into_iter().flat_map(|part| {
        WalkDir::new(part)
            .into_iter()
            .filter_entry(|entry| entry.path() != Path::new("tests/fuzz"))
    });
    let files = files
        .map(|file| file.unwrap().into_path())
        .filter(|path| path.is_file());
    let mut files: BTreeMap<_, _> = files
        .map(|path| (copy.join(&path), fs::read(path).unwrap()))
        .collect();
    files.insert(
        copy.join("rules/punctuality/container-late.yaml"),
        RULE.into(),
    );
    for old in WalkDir::new(copy).into_iter().flatten() {
        if old.path().is_file() && !files.contains_key(old.path()) {
            fs::remove_file(old.path()).unwrap();
        }
    }
    for (path, bytes) in files {
        if fs::read(&path).ok().as_ref() != Some(&bytes) {
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, bytes).unwrap();
        }
    }
}

/// Builds the copy in a directory of its own, because its packages have the same names as ours.
fn build(copy: &Path) -> PathBuf {
    let target = copy.with_extension("target");
    let mut cargo = Command::new(env!("CARGO"));
    cargo
        .args(["build", "--offline", "--locked", "--quiet", "--target-dir"])
        .arg(&target);
    let output = cargo.current_dir(copy).output().unwrap();
    assert!(
        output.status.success(),
        "{}",
        String::from_utf8_lossy(&output.stderr)
    );
    target.join(format!("debug/seaworthy{}", env::consts::EXE_SUFFIX))
}
