//! The key `environments`, and values files that it does not list.

use std::fs;

use super::{MUTABLE, Repository, TEMPLATE};

const LISTED: &str = "environments:\n  t:\n    staging: [t/values-common.yaml]\n    prod: [t/values-common.yaml, deploy/prod.yaml]\n";
const TYPO: &str = "resources:\n  limts: {memory: 1Gi}\n";
const UNLISTED: &str = "list the file under `environments`";

fn listed(common: &str, prod: &str) -> Repository {
    Repository::with(&[
        ("seaworthy.yaml", LISTED),
        ("t/values-common.yaml", common),
        ("deploy/prod.yaml", prod),
    ])
}

#[test]
fn a_listed_file_is_checked_however_seaworthy_is_called() {
    let repository = listed("", TYPO);
    for path in [".", "t", "deploy/prod.yaml"] {
        let ran = repository.run(&format!("check --format concise {path}"));
        ran.exits(1).keeps_quiet_about(UNLISTED);
        let line = ran
            .stdout
            .lines()
            .find(|line| line.contains("resources.limts"));
        let line = line.unwrap_or_default();
        assert!(
            line.starts_with("deploy/prod.yaml:2:3: error"),
            "{}",
            ran.stdout
        );
        assert!(line.ends_with("(in environment `prod`)"), "{line}");
    }
}

#[test]
fn files_are_layered_in_order_and_the_defaults_are_still_checked() {
    let repository = listed("tag: latest\n", "tag: v2.0.0\n");
    repository.write("t/values.yaml", "tag: main\n");
    repository
        .finds(
            MUTABLE,
            &[
                "t/values-common.yaml:1:6: warning",
                "t/values.yaml:1:6: info",
            ],
        )
        .says("(in environment `staging`)");
}

#[test]
fn a_required_value_is_an_error_only_in_the_environment_that_lacks_it() {
    let repository = listed("", "host: a\n");
    let template = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: {{ required \"set host\" .Values.host }}}\n";
    repository.write(TEMPLATE, template);
    let ran = repository.run("check --format concise");
    ran.exits(1).says("set host (in environment `staging`)");
    repository.write("t/values-common.yaml", "host: b\n");
    repository
        .run("check")
        .exits(0)
        .keeps_quiet_about("not checked");
}

#[test]
fn a_missing_chart_or_file_is_an_error_of_the_configuration() {
    let configuration =
        "environments:\n  t:\n    prod: [t/values-prod.yaml, ../values.yaml]\n  u: {prod: []}\n";
    let ran = Repository::with(&[("seaworthy.yaml", configuration)]).run("check");
    ran.exits(2)
        .complains("`t/values-prod.yaml` does not exist")
        .complains("seaworthy.yaml:3:12")
        .complains("seaworthy.yaml:3:32")
        .complains("`u` has no `Chart.yaml`");
}

#[test]
fn a_file_that_nothing_uses_is_named() {
    for name in [
        "values-prod.yaml",
        "prod-values.yaml",
        "values.prod.yml",
        "values/prod.yaml",
    ] {
        let file = format!("t/{name}");
        let repository = Repository::with(&[(&file, "tag: v2.0.0\n")]);
        let ran = repository.run("check --format concise");
        ran.exits(0)
            .says(&format!("not checked: {file}"))
            .says(UNLISTED);
        repository
            .run(&format!("check --values {file}"))
            .keeps_quiet_about(UNLISTED);
    }
}

#[test]
fn a_release_uses_only_the_files_that_it_names() {
    let application = "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: t}\nspec:\n  project: default\n  \
        destination: {name: in-cluster}\n  source: {repoURL: 'https://git.example/a.git', path: t, helm: {valueFiles: [values-prod.yaml]}}\n";
    let repository = Repository::with(&[
        ("app.yaml", application),
        ("t/values-prod.yaml", ""),
        ("t/values-staging.yaml", ""),
        ("t/values.schema.yaml", ""),
        ("t/ci/a-values.yaml", ""),
    ]);
    let ran = repository.run("check --format concise");
    let gaps: Vec<_> = ran
        .stdout
        .lines()
        .filter(|it| it.contains(UNLISTED))
        .collect();
    assert!(
        matches!(gaps[..], [gap] if gap.contains("values-staging.yaml")),
        "{}",
        ran.stdout
    );
}

#[test]
fn init_proposes_the_environments() {
    let repository = Repository::with(&[
        ("t/values-common.yaml", ""),
        ("t/values-on.yaml", ""),
        ("t/values-prod.yaml", TYPO),
    ]);
    repository
        .run("init")
        .exits(0)
        .complains("review `environments`");
    let text = fs::read_to_string(repository.0.path().join("seaworthy.yaml")).unwrap();
    let proposal = "environments:\n  t:\n    \"on\": [t/values-common.yaml, t/values-on.yaml]\n    prod: [t/values-common.yaml, t/values-prod.yaml]\n";
    assert!(text.ends_with(proposal), "{text}");
    repository
        .run("check")
        .exits(1)
        .says("resources.limts")
        .keeps_quiet_about(UNLISTED);
}
