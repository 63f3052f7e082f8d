//! A finding is new only if the change causes it.

use super::purposes::flux;
use super::since::Repository;

const SINCE: [&str; 3] = ["--since", "HEAD", "--all"];

/// It has no probes and no limits, and reads a ConfigMap.
const WEB: &str = "apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: web
          image: registry.example/web:1.0.0
          ports: [{containerPort: 8080}]
          envFrom: [{configMapRef: {name: settings}}]
";

const SETTINGS: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n";

fn fleet(kustomization: &str) -> Repository {
    Repository::of(&[
        ("clusters/main/sync.yaml", &flux("apps", "apps")),
        ("apps/kustomization.yaml", kustomization),
        ("apps/web.yaml", WEB),
        ("apps/settings.yaml", SETTINGS),
    ])
}

#[test]
fn a_repaired_build_has_no_new_findings_in_untouched_files() {
    let repository = fleet("resources: [web.yaml, setings.yaml]\n");
    repository.edit("apps/kustomization.yaml", "setings", "settings");
    repository
        .check(&SINCE)
        .exits(0)
        .says("not compared:")
        .keeps_quiet_about("not checked");
    repository.write(&[(
        "seaworthy.yaml",
        "enforce: [host-pid]\nfail-on-gaps: true\n",
    )]);
    repository.check(&SINCE).exits(1).says("cannot be compared");
}

#[test]
fn a_broken_build_shows_only_its_cause() {
    let repository = fleet("resources: [web.yaml, settings.yaml]\n");
    repository.edit("apps/kustomization.yaml", "settings", "setings");
    let ran = repository.check(&["--since", "HEAD", "--format", "json"]);
    assert_eq!(ran.exits(1).rules_found(), ["build-failed"]);
}

#[test]
fn the_files_of_a_broken_build_get_the_rules_that_no_patch_answers() {
    let patch = "patches:
  - target: {kind: Deployment}
    patch: '[{op: add, path: /spec/template/spec/containers/0/resources, value: {}}]'
";
    let repository = fleet(&format!("resources: [web.yaml, setings.yaml]\n{patch}"));
    assert_eq!(
        repository.check(&["--format", "json"]).rules_found(),
        ["build-failed", "probe-missing"]
    );
}

#[test]
fn an_object_that_was_missing_before_is_not_missed_by_the_change() {
    let repository = Repository::of(&[(
        "web.yaml",
        &WEB.replace("{name: web}", "{name: web, namespace: shop}"),
    )]);
    // A ConfigMap in the same namespace shows that the files define such objects.
    repository.write(&[(
        "other.yaml",
        &SETTINGS.replace("settings", "other, namespace: shop"),
    )]);
    repository
        .check(&["--all"])
        .says("config-map-ref-not-found");
    repository
        .check(&SINCE)
        .exits(0)
        .keeps_quiet_about("config-map-ref-not-found");
}

#[test]
fn an_old_finding_is_new_when_its_object_is_deployed_for_the_first_time() {
    let repository = fleet("resources: [settings.yaml]\n");
    repository.edit(
        "apps/kustomization.yaml",
        "settings.yaml",
        "settings.yaml, web.yaml",
    );
    repository.check(&SINCE).exits(1).says("probe-missing");
}

#[test]
fn an_old_finding_is_new_when_its_file_moves_to_production() {
    let repository = Repository::of(&[("examples/web.yaml", WEB)]);
    repository.git(&["mv", "examples", "docs"]);
    repository.check(&SINCE).exits(0);
    repository.git(&["mv", "docs", "deploy"]);
    repository.check(&SINCE).exits(1).says("probe-missing");
}

#[test]
fn a_repaired_cluster_that_deploys_itself_has_no_new_findings() {
    let sync = [
        flux("flux-system", "main"),
        flux("apps", "apps")
            .split("---\n")
            .nth(1)
            .unwrap()
            .to_owned(),
    ]
    .join("---\n");
    let repository = Repository::of(&[
        (
            "main/sync.yaml",
            &sync.replacen("  targetNamespace: shop\n", "", 1),
        ),
        (
            "main/kustomization.yaml",
            "resources: [sync.yaml, gone.yaml]\n",
        ),
        ("apps/web.yaml", WEB),
    ]);
    repository.edit("main/kustomization.yaml", ", gone.yaml", "");
    repository
        .check(&SINCE)
        .says("not compared:")
        .keeps_quiet_about("apps/web.yaml");
}

#[test]
fn the_new_hash_of_a_generated_object_does_not_make_its_findings_new() {
    let repository = fleet("configMapGenerator: [{name: colors, literals: [MAIN=blue]}]\n");
    repository.edit("clusters/main/sync.yaml", "  targetNamespace: shop\n", "");
    repository.commit("no namespace");
    let select = ["--select", "namespace-not-found"];
    repository.check(&select).exits(1);
    repository.edit("apps/kustomization.yaml", "blue", "green");
    repository.check(&[&select[..], &SINCE].concat()).exits(0);
}
