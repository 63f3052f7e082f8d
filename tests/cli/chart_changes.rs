//! `--since` with charts: versions that were not raised, and environments.

use seaworthy_testing::needs_program;

use super::since::Repository;

const METADATA: &str = "charts/shop/Chart.yaml";
const TEMPLATE: &str = "charts/shop/templates/settings.yaml";
const README: &str = "charts/shop/README.md";
const SINCE: &[&str] = &["--since", "HEAD", "--format", "concise"];
const BRANCH: &[&str] = &["--diff-base", "HEAD", "--format", "concise"];
const RELEASE: &str = "apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop, namespace: shop}
spec:
  interval: 1h
  values: {currency: USD}
  chart:
    spec:
      chart: charts/shop
      sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}
";

fn chart_with(files: &[(&str, &str)]) -> Repository {
    let template = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: shop}\ndata: {size: small, currency: {{ .Values.currency }}}\n";
    let chart = [
        (METADATA, "apiVersion: v2\nname: shop\nversion: 1.1.0\n"),
        ("charts/shop/values.yaml", "currency: EUR\n"),
        (README, "A shop.\n"),
        (TEMPLATE, template),
    ];
    Repository::of(&[&chart, files].concat())
}

#[needs_program("git")]
#[test]
fn flux_needs_a_new_version_for_a_changed_chart() {
    let repository = chart_with(&[("release.yaml", RELEASE)]);
    repository.edit(README, "A", "The");
    repository.edit("release.yaml", "USD", "CHF");
    repository.check(SINCE).exits(0);
    repository.commit("values");
    repository.edit("charts/shop/values.yaml", "EUR", "EUR # ISO 4217");
    repository.check(SINCE).exits(0);

    repository.edit(TEMPLATE, "small", "large");
    let finding = "charts/shop/Chart.yaml:3:10: warning change-not-applied/chart-version";
    repository
        .check(SINCE)
        .exits(1)
        .says(finding)
        .keeps_quiet_about("(in ");
    repository.hook().exits(1);
    repository.edit(METADATA, "1.1.0", "1.1.1");
    repository.check(SINCE).exits(0);
}

#[needs_program("git")]
#[test]
fn flux_needs_no_new_version_for_a_new_release_or_with_revisions() {
    let repository = chart_with(&[]);
    repository.edit(TEMPLATE, "small", "large");
    repository.write(&[("release.yaml", RELEASE)]);
    repository.check(SINCE).exits(0);
    repository.commit("release");
    repository.edit(TEMPLATE, "large", "small");
    repository.write(&[(
        "release.yaml",
        &format!("{RELEASE}      reconcileStrategy: Revision\n"),
    )]);
    repository.check(SINCE).exits(0);
}

#[needs_program("git")]
#[test]
fn the_configuration_of_chart_testing_decides_which_charts_need_a_new_version() {
    for (path, text, code) in [
        ("ct.yaml", "", 1),
        (".ct/ct.yml", "target-branch: main", 1),
        (".github/ct.yaml", "chart-dirs: 'stable,charts/'", 1),
        ("other.yaml", "", 0),
        ("ct.yaml", "check-version-increment: false", 0),
        ("ct.yaml", "all: true", 0),
        ("ct.yaml", "chart-dirs: [stable]", 0),
        ("ct.yaml", "excluded-charts: [shop]", 0),
        ("ct.yaml", "use-helmignore: true", 0),
    ] {
        let repository = chart_with(&[(path, text), ("charts/shop/.helmignore", "*.md\n")]);
        repository.edit(README, "A", "The");
        assert_eq!(repository.check(BRANCH).code, Some(code), "{path}: {text}");
    }
}

#[needs_program("git")]
#[test]
fn chart_testing_needs_a_higher_version_only_for_a_chart_that_changed() {
    let repository = chart_with(&[("ct.yaml", "")]);
    let new = "apiVersion: v2\nname: new\nversion: 0.1.0\n";
    repository.write(&[
        ("charts/new/Chart.yaml", new),
        ("charts/shop/Chart.lock", ""),
    ]);
    repository.check(BRANCH).exits(0);
    repository.edit(METADATA, "1.1.0", "1.0.9");
    repository
        .check(BRANCH)
        .exits(1)
        .says("`ct.yaml` requires a version above `1.1.0`");
    repository.hook().exits(0);
    repository.edit(METADATA, "1.0.9", "1.10.0");
    repository.check(BRANCH).exits(0);
}

#[needs_program("git")]
#[test]
fn each_environment_is_compared_with_itself() {
    let claim = "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: shop}\n\
        spec: {accessModes: [ReadWriteOnce], storageClassName: {{ .Values.class | default \"slow\" }}}\n";
    let claim = claim.replace("spec: {", "spec: {resources: {requests: {storage: 1Gi}}, ");
    let repository = chart_with(&[
        (
            "seaworthy.yaml",
            "environments: {charts/shop: {a: [a.yaml], b: [b.yaml]}}",
        ),
        ("charts/shop/templates/claim.yaml", &claim),
        ("a.yaml", "class: fast\n"),
        ("b.yaml", "class: shared\n"),
    ]);
    repository.edit(TEMPLATE, "small", "large");
    repository.hook().exits(0);
    repository.edit("a.yaml", "fast", "faster");
    repository.hook().exits(1).says("(in environment `a`)");
}

#[needs_program("git")]
#[test]
fn a_new_environment_has_new_findings() {
    let repository = chart_with(&[]);
    repository.write(&[
        (
            "seaworthy.yaml",
            "environments: {charts/shop: {a: [a.yaml]}}",
        ),
        ("a.yaml", "currency: 12\n"),
    ]);
    repository.check(SINCE).exits(1).says("a.yaml:1:11: error");
    repository.git(&["add", "seaworthy.yaml"]);
    let ran = repository.hook();
    assert!((ran.stdout + &ran.stderr).contains("it is not added to Git"));
}

#[needs_program("git")]
#[test]
fn only_changed_charts_are_explored_and_only_new_defects_stop_a_commit() {
    let branch = |key| format!("{{{{ if .Values.{key} }}}}\na: b: c\n{{{{ end }}}}\n");
    let repository = chart_with(&[
        ("charts/shop/templates/old.yaml", &branch("old")),
        (
            "charts/other/Chart.yaml",
            "{apiVersion: v2, name: other, version: 1.0.0}",
        ),
        ("charts/other/templates/a.yaml", &branch("other")),
    ]);
    repository.edit(TEMPLATE, "small", "large");
    repository
        .check(&[SINCE, &["--show", "coverage"]].concat())
        .exits(0)
        .says("chart `charts/other`: not explored, because the change does not touch it")
        .says("chart `charts/shop`: reached 1 of 1 branches");
    repository.write(&[("charts/shop/templates/new.yaml", &branch("new"))]);
    repository
        .check(SINCE)
        .exits(1)
        .says("(with `new=true`)")
        .keeps_quiet_about("old.yaml");
}
