//! `seaworthy server`, as editors use it.

mod editor;
mod protocol;
mod random_edits;
#[cfg(unix)]
mod real_editors;

use std::fs;
use std::path::Path;

use tempfile::TempDir;

const TEMPLATE: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {{ .Values.name }}
  labels:\n    {{- toYaml .Values.labels | nindent 4 }}\ndata: {a: é, port: 8080}\n";

const CHART: [(&str, &str); 3] = [
    ("Chart.yaml", "apiVersion: v2\nname: shop\nversion: 1.0.0\n"),
    ("values.yaml", "labels: {tier: web}\nname: shop\n"),
    ("templates/settings.yaml", TEMPLATE),
];

/// A repository whose URI needs escapes.
fn project(files: &[(&str, &str)]) -> TempDir {
    let directory = TempDir::with_prefix("café shop").unwrap();
    fs::create_dir(directory.path().join(".git")).unwrap();
    for (name, text) in files {
        write(&directory.path().join(name), text);
    }
    directory
}

fn write(file: &Path, content: impl AsRef<[u8]>) {
    fs::create_dir_all(file.parent().unwrap()).unwrap();
    fs::write(file, content).unwrap();
}
