//! Measures the language server's CPU time and memory per keystroke, on Linux: `cargo bench --bench keystroke`.
//!
//! The goals are 100 ms in a GitOps repository and 200 ms in a repository with 20 charts.
#![expect(
    clippy::print_stdout,
    clippy::unwrap_used,
    reason = "a benchmark prints its results or fails"
)]

#[expect(dead_code, reason = "the tests use the rest")]
#[path = "../server/editor.rs"]
mod editor;

use std::fs;
use std::path::Path;

use editor::Editor;

const KEYSTROKES: usize = 50;

fn main() {
    for (project, file, word) in [
        (
            "corpus/home-ops",
            "apps/default/plex/app/helmrelease.yaml",
            "repository: ",
        ),
        (
            "helm/charts/prometheus-community",
            "prometheus-node-exporter/values.yaml",
            "repository: ",
        ),
        (
            "helm/charts/prometheus-community",
            "kube-state-metrics/templates/deployment.yaml",
            "mountPath: /",
        ),
    ] {
        if let Some(root) = seaworthy_testing::find_shared(project) {
            measure(&root.canonicalize().unwrap(), file, word);
        }
    }
}

/// Types letters after the first occurrence of `word`.
fn measure(root: &Path, file: &str, word: &str) {
    let mut text = fs::read_to_string(root.join(file)).unwrap();
    let at = text.find(word).unwrap() + word.len();
    let mut editor = Editor::start(root, &serde_json::json!({}));
    editor.open(file, &text);
    editor.pull(file);
    let (first, memory_before) = usage(&editor);
    for _ in 0..KEYSTROKES {
        text.insert(at, 'x');
        editor.change(file, &text);
        editor.pull(file);
    }
    let (total, memory) = usage(&editor);
    let each = (total - first) / KEYSTROKES;
    println!(
        "{file}: {each} ms per keystroke, {} % of the first check; {memory_before} MB, then {memory} MB",
        100 * each / first
    );
}

/// Returns the server's CPU time in milliseconds and its resident memory in MB. See `proc_pid_stat(5)`.
fn usage(editor: &Editor) -> (usize, usize) {
    let stat = fs::read_to_string(format!("/proc/{}/stat", editor.server.id())).unwrap();
    let field = |number: usize| {
        stat.split(' ')
            .nth(number - 1)
            .unwrap()
            .parse::<usize>()
            .unwrap()
    };
    ((field(14) + field(15)) * 10, field(24) / 256)
}
