//! An editor creates and drops the engine for hours, so a run must free all its memory.
//!
//! This is the only test of its program, because it counts the memory of all threads.

use std::fs;

use seaworthy::config::Selection;
use seaworthy::lint::{self, Linter};
use seaworthy_project::source::{self, Excludes};
use seaworthy_testing::heap;

const POD: &str = "apiVersion: v1
kind: Pod
metadata: {name: web-ROUND}
spec: {hostPID: true, containers: [{name: web, image: 'web:ROUND'}]}
";

const CUSTOM_RESOURCE: &str = "apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: boats.rROUND.example.com}
spec:
  group: rROUND.example.com
  scope: Namespaced
  names: {kind: Boat, plural: boats}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            flag: {type: string, pattern: '^f+$'}
            masts: {type: integer, x-kubernetes-validations: [{rule: self > ROUND}]}
---
{apiVersion: rROUND.example.com/v1, kind: Boat, metadata: {name: boat}, flag: x, masts: 1}
";

/// `ROUND` differs in each run, so that a cache of the input would grow. The cache of CRD patterns has its own limit.
const FILES: &[(&str, &str)] = &[
    ("plain/pod.yaml", POD),
    ("plain/boat.yaml", CUSTOM_RESOURCE),
    ("overlay/pod.yaml", POD),
    (
        "overlay/kustomization.yaml",
        "{namePrefix: rROUND-, resources: [pod.yaml]}",
    ),
    (
        "chart/Chart.yaml",
        "{apiVersion: v2, name: web, version: 1.0.ROUND}",
    ),
    ("chart/values.schema.json", r#"{"maxProperties": ROUND}"#),
    ("chart/templates/pod.yaml", POD),
    (
        "chart/templates/NOTES.txt",
        r#"{{ regexMatch "a+ROUND" "a" }}"#,
    ),
];

#[test]
fn repeated_runs_do_not_grow() {
    lint::use_threads(1).unwrap();
    // The first runs fill the tables that are built once per process.
    (100..105).for_each(run);
    let before = heap::total();
    (105..145).for_each(run);
    let growth = heap::total().saturating_sub(before);
    // The thread pool frees its queues in blocks of 1.5 kB.
    assert!(growth < 4096, "40 runs left {growth} bytes behind");
}

/// Loads all rules, checks a project, and drops everything.
fn run(round: usize) {
    let project = tempfile::tempdir().expect("a temporary directory");
    for (path, text) in FILES {
        let path = project.path().join(path);
        fs::create_dir_all(path.with_file_name("")).expect("the directory is created");
        fs::write(path, text.replace("ROUND", &round.to_string())).expect("the file is written");
    }
    let rules = seaworthy_rules::rules().expect("every rule loads");
    let all = Selection::new(&rules, &["all".to_owned()], &[]).expect("`all` is a selector");
    let discovery = source::discover(&[project.path().into()], &Excludes::default(), None);
    let report = Linter::new(&rules, &all).lint(&discovery.expect("the project exists"), &|_| ());
    for (path, _) in FILES.iter().filter(|(_, text)| text.contains("kind:")) {
        let mut findings = report.findings.iter();
        assert!(
            findings.any(|finding| finding.place.path.ends_with(path)),
            "{path} was not checked"
        );
    }
}

#[global_allocator]
static ALLOCATOR: seaworthy_testing::heap::Counting = seaworthy_testing::heap::Counting;
