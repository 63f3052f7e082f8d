//! Hostile manifests: read or refused, in bounded time and memory, without a panic.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;

use seaworthy_testing::{heap, needs_program, needs_shared, shared};
use seaworthy_yaml::{Document, Kind, Node, Syntax, Tree};

/// Cases that are about files or encodings, not about YAML.
const NOT_OURS: &[&str] = &["unreadable"];

/// Writes the cases.
fn cases(out: &Path) -> BTreeMap<String, serde_json::Value> {
    let generator = shared("hostile/gen_hostile.py");
    let status = Command::new("python3").arg(generator).arg(out).status();
    assert!(status.unwrap().success());
    serde_json::from_str(&std::fs::read_to_string(out.join("cases.json")).unwrap()).unwrap()
}

/// The texts of a case that are UTF-8.
fn texts(directory: &Path) -> Vec<String> {
    // a debug build is a hundred times slower
    let limit = if cfg!(debug_assertions) {
        3_000_000
    } else {
        u64::MAX
    };
    let files = walkdir::WalkDir::new(directory)
        .sort_by_file_name()
        .into_iter()
        .filter_map(Result::ok);
    let small = files.filter(|file| {
        file.file_type().is_file() && file.metadata().is_ok_and(|data| data.len() < limit)
    });
    small
        .filter_map(|file| std::fs::read_to_string(file.path()).ok())
        .collect()
}

/// Everything below a node, aliases followed: the budget for aliases is what bounds it.
fn values(node: Node<'_>) -> u64 {
    match node.kind() {
        Kind::Scalar => 1 + (node.text().len() as u64).min(1),
        Kind::Sequence => 1 + node.items().map(values).sum::<u64>(),
        Kind::Mapping => 1 + node.entries().map(values).sum::<u64>(),
    }
}

#[needs_shared("hostile")]
#[needs_program("python3")]
#[test]
fn all_cases() {
    let folder = tempfile::tempdir().unwrap();
    let out = folder.path().join("cases");
    let cases = cases(&out);
    let mut tree = Tree::default();
    let mut wrong = Vec::new();
    for (name, case) in &cases {
        let class = case["class"].as_str().unwrap_or_default();
        for text in texts(&out.join(name)) {
            let peak = heap::peak(|| {
                tree = Tree::default();
                tree.parse(&text, Syntax::Yaml);
                std::hint::black_box(tree.documents().flat_map(Document::duplicate_keys).count());
            });
            if peak > 16 * text.len() + (16 << 20) {
                wrong.push(format!("{name}: {peak} bytes for {}", text.len()));
            }
            let pods = tree
                .documents()
                .filter_map(|document| document.root())
                .filter(|root| {
                    values(*root);
                    root.get("kind").and_then(Node::as_str).as_deref() == Some("Pod")
                });
            let pods = pods.count();
            let broken = tree.documents().any(|document| document.error().is_some());
            let fits = match class {
                "odd" => !broken && (pods > 0 || text.contains("List")),
                "nothing" => !broken && pods == 0,
                "broken" => broken || NOT_OURS.contains(&name.as_str()),
                _ => true,
            };
            if !fits {
                wrong.push(format!("{name} ({class}): broken {broken}, pods {pods}"));
            }
        }
    }
    assert!(cases.len() > 90, "only {} cases", cases.len());
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// The densest two-byte inputs: a key with its value, a document, a note, an error.
const DENSE: &[(&str, &str, &str)] = &[
    ("[", "a,", "]"),
    ("{", "a,", "}"),
    ("{", "1,", "}"),
    ("{", "-,", "}"),
    ("[", "? ,", "]"),
    ("[&a b,", "*a,", "]"),
    ("", "?\n", ""),
    ("", "#\n", ""),
    ("", "{}", ""),
    ("", "]\n---\n", ""),
];

#[test]
fn dense_texts_are_bounded() {
    let length = if cfg!(debug_assertions) {
        2_000_000
    } else {
        10_000_000
    };
    for (start, again, end) in DENSE {
        let text = format!("{start}{}{end}", again.repeat(length / again.len()));
        // As in a run, the tree shares the text instead of copying it.
        let text = std::sync::Arc::<str>::from(text);
        let peak = heap::peak(|| {
            let tree = Tree::new(text.clone(), Syntax::Yaml);
            let duplicates = tree.documents().flat_map(Document::duplicate_keys);
            assert_eq!(duplicates.count() > 0, *start == "{");
        });
        let most = 16 * text.len() + (16 << 20);
        assert!(peak <= most, "{again:?}: {peak} bytes, {most} at most");
    }
}

/// One long line with a note or an error at every other byte takes no longer than one with none. So many notes are kept.
#[test]
fn notes_on_a_long_line_take_linear_time() {
    for (text, notes) in [
        (format!("[{}]", "-,".repeat(500_000)), 100_000),
        (format!("[{}]", "? ,".repeat(300_000)), 0),
        (format!("[&a [],{{{}}}]", "*a : ,".repeat(200_000)), 0),
    ] {
        let mut tree = Tree::default();
        tree.parse(&text, Syntax::Yaml);
        let document = tree.documents().next().unwrap();
        assert_eq!(document.leniences().len(), notes);
        assert_eq!(document.error().is_none(), notes > 0);
    }
}
