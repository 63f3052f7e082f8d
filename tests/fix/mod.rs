//! `check --fix` changes what it says, and nothing else.

mod corpus;

use std::fs;
use std::path::Path;

use seaworthy_testing::shell::{Ran, typed};
use serde_json::Value;

const BEFORE: &str =
    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {a: 😀, port: 80}\n";

fn check(directory: &Path, flags: &str) -> Ran {
    typed(env!("CARGO_BIN_EXE_seaworthy"))
        .inside(directory)
        .args(["check"])
        .args(flags.split_whitespace())
        .run()
}

fn write(file: &Path, content: impl AsRef<[u8]>) {
    fs::create_dir_all(file.parent().unwrap()).unwrap();
    fs::write(file, content).unwrap();
}

#[test]
fn files_change_as_the_cases_say() {
    let mut failures = Vec::new();
    for case in include_str!("cases.txt").split("\n$ ").skip(1) {
        let mut parts = case.split("\n> ");
        let mut header = parts.next().unwrap().lines();
        let (name, flags) = header.next().unwrap().split_once(' ').unwrap();
        let files: Vec<_> = parts.map(|part| part.split_once('\n').unwrap()).collect();
        let side = |text: &str, sign: char| -> String {
            text.lines()
                .filter_map(|line| line.strip_prefix([' ', sign]))
                .flat_map(|line| [line, "\n"])
                .collect()
        };
        let directory = tempfile::tempdir().unwrap();
        for (path, text) in &files {
            write(&directory.path().join(path), side(text, '-'));
        }
        let Ran {
            stdout,
            stderr,
            code,
        } = check(directory.path(), flags);
        if code > Some(1) || !header.all(|line| stderr.contains(&line[2..])) {
            failures.push(format!("{name}:\n{stdout}{stderr}"));
        }
        for (path, text) in &files {
            let actual = fs::read_to_string(directory.path().join(path)).unwrap();
            if actual != side(text, '+') {
                failures.push(format!("{name}: {path}\n{actual}{stdout}{stderr}"));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn diff_shows_the_changes_and_writes_nothing() {
    let directory = tempfile::tempdir().unwrap();
    let (directory, file) = (directory.path(), directory.path().join("a.yaml"));
    write(&file, BEFORE);
    let ran = check(directory, "--fix --diff");
    let patch = "--- a/a.yaml\n+++ b/a.yaml\n@@ -1,4 +1,4 @@\n apiVersion: v1\n kind: ConfigMap\n metadata: {name: a}\n\
                 -data: {a: 😀, port: 80}\n+data: {a: 😀, port: \"80\"}\n";
    assert_eq!((ran.code, &*ran.stdout), (Some(1), patch));
    assert_eq!(fs::read_to_string(file).unwrap(), BEFORE);
    assert_eq!(check(directory, "--fix").code, Some(0));
    let ran = check(directory, "--diff");
    assert_eq!((ran.code, &*ran.stdout), (Some(0), ""));
    assert_eq!(check(directory, "--fix -").code, Some(2));
}

#[test]
fn all_formats_carry_the_same_edit() {
    let directory = tempfile::tempdir().unwrap();
    write(&directory.path().join("a.yaml"), BEFORE);
    let sarif = "/runs/0/results/0/fixes/0/artifactChanges/0/replacements/0";
    // The emoji is one character, two UTF-16 units and four bytes.
    for (format, edit, text, column, expected) in [
        (
            "json",
            "/findings/0/fixes/0/edits/0",
            "/text",
            "/start/column",
            20,
        ),
        (
            "sarif",
            sarif,
            "/insertedContent/text",
            "/deletedRegion/startColumn",
            21,
        ),
        (
            "rdjson",
            "/diagnostics/0/suggestions/0",
            "/text",
            "/range/start/column",
            23,
        ),
    ] {
        let report: Value =
            serde_json::from_str(&check(directory.path(), &format!("--format {format}")).stdout)
                .unwrap();
        let edit = report.pointer(edit).expect(format);
        assert_eq!(edit.pointer(text), Some(&"\"80\"".into()), "{edit}");
        assert_eq!(edit.pointer(column), Some(&expected.into()), "{edit}");
    }
}

#[cfg(unix)]
#[test]
fn links_permissions_and_encodings_are_respected() {
    use std::os::unix::fs::{PermissionsExt, symlink};

    let directory = tempfile::tempdir().unwrap();
    let path = |name| directory.path().join(name);
    let utf16: Vec<_> = format!("\u{feff}{BEFORE}")
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    write(&path("outside.yaml"), BEFORE);
    write(&path("project/private.yaml"), BEFORE);
    write(&path("project/wide.yaml"), &utf16);
    symlink("../outside.yaml", path("project/link.yaml")).unwrap();
    fs::set_permissions(
        path("project/private.yaml"),
        fs::Permissions::from_mode(0o640),
    )
    .unwrap();
    assert!(
        check(&path("project"), "--fix")
            .stderr
            .contains("not UTF-8")
    );
    check(&path("project"), "--fix link.yaml");
    assert_eq!(fs::read_to_string(path("outside.yaml")).unwrap(), BEFORE);
    assert_eq!(fs::read(path("project/wide.yaml")).unwrap(), utf16);
    assert_eq!(
        fs::read_to_string(path("project/private.yaml")).unwrap(),
        BEFORE.replace("80", "\"80\"")
    );
    assert_eq!(
        path("project/private.yaml")
            .metadata()
            .unwrap()
            .permissions()
            .mode()
            & 0o777,
        0o640
    );
}
