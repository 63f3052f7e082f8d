//! `seaworthy render` against the recorded answers of Flux and Argo CD.
//!
//! The scorer next to the cases does the same with this `--cmd`:
//!
//! ```text
//! seaworthy render {dir}/{render} --root {dir} --cluster {cluster} --controller {options} --repository https://git.example/other.git=other-repo
//! ```

use std::fs;
use std::process::Command;

use seaworthy_testing::{needs_shared, shared};
use serde::Deserialize;
use serde_json::Value;

/// The keys of a case that configure the controller.
const SETTINGS: [&str; 8] = [
    "strict",
    "source_ignore",
    "chart",
    "upgrade",
    "tracking",
    "kustomize_build_options",
    "new_git_file_globbing",
    "owner_labels",
];

#[needs_shared("gitops/cases.jsonl")]
#[test]
fn renders_what_the_controllers_render() {
    let path = shared("gitops/cases.jsonl");
    let cases = fs::read_to_string(path).unwrap();
    let cases = cases
        .lines()
        .map(|line| serde_json::from_str::<Value>(line).unwrap());
    // Jsonnet is not evaluated.
    let cases = cases.filter(|case| !case["id"].as_str().unwrap().contains("jsonnet"));
    let wrong: Vec<_> = cases
        .filter_map(|case| Some(format!("{}: {}", case["id"], difference(&case)?)))
        .collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn difference(case: &Value) -> Option<String> {
    let text = |key: &str| case[key].as_str().unwrap_or_default();
    let disk = tempfile::tempdir().unwrap();
    let repository = disk.path().join("repo");
    for (path, content) in case["files"].as_object().unwrap() {
        fs::create_dir_all(repository.join(path).parent().unwrap()).unwrap();
        fs::write(repository.join(path), content.as_str().unwrap()).unwrap();
    }
    fs::write(disk.path().join("cluster.yaml"), text("cluster")).unwrap();
    let settings: Value = SETTINGS
        .into_iter()
        .filter_map(|key| Some((key, case.get(key)?.clone())))
        .collect();
    let output = Command::new(env!("CARGO_BIN_EXE_seaworthy"))
        .current_dir(repository)
        .args([
            "render",
            text("render"),
            "--cluster=../cluster.yaml",
            "--repository=https://git.example/other.git=other-repo",
        ])
        .arg(format!("--controller={settings}"))
        .output()
        .unwrap();
    let [stdout, stderr] =
        [&output.stdout, &output.stderr].map(|bytes| String::from_utf8_lossy(bytes));
    let agrees = match case.get("error").is_some() && case.get("output").is_none() {
        true => output.status.code() == Some(1),
        false => output.status.success() && documents(&stdout) == documents(text("output")),
    };
    (!agrees).then(|| {
        format!(
            "{stderr:?} {stdout:?}\n  expected {:?} {:?}",
            text("error"),
            text("output")
        )
    })
}

fn documents(text: &str) -> Vec<Value> {
    let documents = serde_yaml::Deserializer::from_str(text)
        .map(|document| Value::deserialize(document).unwrap());
    let mut documents: Vec<_> = documents.filter(|document| !document.is_null()).collect();
    documents.sort_by_cached_key(Value::to_string);
    documents
}
