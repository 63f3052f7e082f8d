//! After any edits, the server reports what a new `seaworthy check` reports on the same texts.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

use seaworthy_testing::{Random, needs_shared, shared};
use serde_json::{Value, json};

use super::editor::{Editor, program};
use super::{project, write};

/// `SEAWORTHY_EDIT_SECONDS=600` makes it a long run.
#[needs_shared("corpus")]
#[test]
#[expect(clippy::print_stderr, reason = "shows how far a long run got")]
fn random_edits_give_the_findings_of_a_fresh_run() {
    let seconds = std::env::var("SEAWORTHY_EDIT_SECONDS").map_or(0, |text| text.parse().unwrap());
    let part = if cfg!(debug_assertions) && seconds == 0 {
        "corpus/kubernetes-examples/web"
    } else {
        "corpus"
    };
    let corpus = shared(part);
    let deadline = Instant::now() + Duration::from_secs(seconds);
    // The server's files stay as they are, so it can know the edits only from the editor.
    let (unsaved, saved) = (project(&[]), project(&[]));
    let mut files = Vec::new();
    for entry in walkdir::WalkDir::new(&corpus)
        .sort_by_file_name()
        .into_iter()
        .flatten()
    {
        let Ok(text) = fs::read_to_string(entry.path()) else {
            continue;
        };
        let name = entry
            .path()
            .strip_prefix(&corpus)
            .unwrap()
            .to_str()
            .unwrap()
            .to_owned();
        write(&unsaved.path().join(&name), &text);
        write(&saved.path().join(&name), &text);
        files.push(name);
    }
    let mut editor = Editor::start(unsaved.path(), &json!({}));
    let (mut random, mut open) = (Random(0x5EA), BTreeMap::new());
    for step in (1..).take_while(|step| *step <= 10 || Instant::now() < deadline) {
        let file = match open.keys().nth(random.below(16)) {
            Some(file) => *file,
            None => &files[random.below(files.len())],
        };
        let original = fs::read_to_string(corpus.join(file)).unwrap();
        let text = open.entry(file).or_insert_with(|| {
            editor.open(file, &original);
            original.clone()
        });
        let line = edit(text, &mut random);
        editor.change(file, text);
        write(&saved.path().join(file), text);
        let range =
            json!({"start": {"line": 0, "character": 0}, "end": {"line": line, "character": 0}});
        assert!(
            editor
                .ask("codeAction", file, json!({"range": range, "context": {}}))
                .is_array()
        );
        if step % 10 == 0 {
            eprintln!("step {step}");
            let (served, checked) = (served(&mut editor, &files), checked(saved.path()));
            assert_eq!(served.symmetric_difference(&checked).next(), None);
        }
        if open.len() > 8 && random.below(3) == 0 {
            open.remove(file);
            editor.close(file);
            write(&saved.path().join(file), original);
        }
    }
    assert_eq!(editor.received, [""; 0], "a check failed");
}

/// Replaces a few characters, and returns their line.
fn edit(text: &mut String, random: &mut Random) -> usize {
    const TYPED: [&str; 14] = [
        "", "", "x", "x", "1", " ", "\n", ": ", "- ", "\"", "{{", "😀", "\r\n", "\n---\n",
    ];
    let offsets: Vec<_> = text
        .char_indices()
        .map(|(at, _)| at)
        .chain([text.len()])
        .collect();
    let first = random.below(offsets.len());
    let last = (first + [0, 0, 1, 30][random.below(4)]).min(offsets.len() - 1);
    text.replace_range(
        offsets[first]..offsets[last],
        TYPED[random.below(TYPED.len())],
    );
    text[..offsets[first]].matches('\n').count()
}

fn served(editor: &mut Editor, files: &[String]) -> BTreeSet<String> {
    let of_file = |file: &String| -> Vec<_> {
        let findings = editor
            .pull(file)
            .into_iter()
            .filter(|item| item["code"].is_string());
        findings
            .map(|item| {
                json!([
                    file.replace('\\', "/"),
                    item["range"]["start"],
                    item["code"],
                    item["message"]
                ])
                .to_string()
            })
            .collect()
    };
    files.iter().flat_map(of_file).collect()
}

fn checked(root: &Path) -> BTreeSet<String> {
    let output = Command::new(program())
        .current_dir(root)
        // The editor shows what a review does.
        .args(["check", "--format", "json", "--fail-on", "warning"])
        .output();
    let report: Value = serde_json::from_slice(&output.unwrap().stdout).unwrap();
    let findings = report["findings"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|it| root.join(it["path"].as_str().unwrap()).is_file());
    let row = |it: &Value| {
        let [line, character] =
            ["line", "utf16"].map(|unit| it["start"][unit].as_u64().unwrap() - 1);
        json!([it["path"], {"line": line, "character": character}, it["rule"], it["message"]])
            .to_string()
    };
    findings.map(row).collect()
}
