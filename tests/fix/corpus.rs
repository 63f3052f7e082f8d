//! Fixing real manifests removes findings, adds none, and changes only the fields that the findings are about.

use std::collections::BTreeSet;
use std::fs;

use seaworthy_testing::{needs_shared, shared};
use serde::Deserialize;
use serde_json::Value;

use super::{check, write};

#[needs_shared("corpus")]
#[test]
fn fixing_the_corpus_only_removes_findings() {
    let part = if cfg!(debug_assertions) {
        "corpus/kubernetes-examples/_archived/elasticsearch"
    } else {
        "corpus"
    };
    let corpus = shared(part);
    let copy = tempfile::tempdir().unwrap();
    let files = walkdir::WalkDir::new(&corpus)
        .into_iter()
        .flatten()
        .filter(|entry| entry.file_type().is_file());
    let files: Vec<_> = files
        .map(|entry| entry.path().strip_prefix(&corpus).unwrap().to_owned())
        .collect();
    for file in &files {
        write(
            &copy.path().join(file),
            fs::read(corpus.join(file)).unwrap(),
        );
    }
    let findings = || -> BTreeSet<[String; 4]> {
        let report: Value =
            serde_json::from_str(&check(copy.path(), "--show info --format json").stdout).unwrap();
        let key = |it: &Value| {
            [
                &it["path"],
                &it["rule"],
                &it["pointer"],
                &it["object"]["name"],
            ]
            .map(|it| it.as_str().unwrap_or_default().to_owned())
        };
        report["findings"]
            .as_array()
            .unwrap()
            .iter()
            .map(key)
            .collect()
    };
    let before = findings();
    check(copy.path(), "--show info --fix");
    let after = findings();
    assert!(after.len() < before.len());
    assert_eq!(after.difference(&before).next(), None);
    assert_eq!(check(copy.path(), "--show info --diff").stdout, "");

    for file in &files {
        let [old, new] = [&*corpus, copy.path()]
            .map(|root| fs::read_to_string(root.join(file)).unwrap_or_default());
        if old == new || old.contains("{{") {
            continue;
        }
        assert_eq!(
            old.matches('#').count(),
            new.matches('#').count(),
            "{file:?}"
        );
        // One finding covers the images of several files.
        let (old, new) = (
            leaves(&old.replace("k8s.gcr.io", "registry.k8s.io")),
            leaves(&new.replace("k8s.gcr.io", "registry.k8s.io")),
        );
        for (pointer, value) in old.difference(&new) {
            let mut fixed = before
                .difference(&after)
                .filter(|[path, ..]| file.as_os_str() == &**path);
            let is_intended =
                pointer.ends_with("/image") || fixed.any(|[_, _, at, _]| pointer.contains(at));
            let has_moved = new.difference(&old).any(|(_, other)| other == value);
            assert!(is_intended || has_moved, "{file:?}: {pointer} was {value}");
        }
    }
}

/// Returns the pointer and value of each scalar, as an independent parser reads them.
fn leaves(text: &str) -> BTreeSet<(String, String)> {
    let documents = serde_yaml::Deserializer::from_str(text)
        .map(|document| Value::deserialize(document).unwrap());
    let (mut pending, mut leaves) = (
        vec![(String::new(), documents.collect::<Value>())],
        BTreeSet::new(),
    );
    while let Some((pointer, value)) = pending.pop() {
        match value {
            Value::Array(items) => pending.extend(
                (0..)
                    .zip(items)
                    .map(|(index, item)| (format!("{pointer}/{index}"), item)),
            ),
            Value::Object(entries) => pending.extend(
                entries
                    .into_iter()
                    .map(|(key, value)| (format!("{pointer}/{}", key.replace('/', "~1")), value)),
            ),
            scalar => leaves.extend([(pointer, scalar.to_string())]),
        }
    }
    leaves
}
