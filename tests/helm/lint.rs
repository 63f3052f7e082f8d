//! `seaworthy check` fails wherever `helm lint` does.

use seaworthy_testing::shell::typed;
use seaworthy_testing::{archive, needs_program};

use super::{METADATA, Repository};

/// Files of the chart `t`. A text that starts with `+` is appended to a valid `Chart.yaml`.
type ChartFiles = &'static [(&'static str, &'static str)];

const CHART: &str = "Chart.yaml";
const SETTINGS: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n";
const SUBCHART: &str = "apiVersion: v2\nname: sub\nversion: 0.1.0\n";
const DECLARED: (&str, &str) = (CHART, "+dependencies: [{name: sub, version: 0.1.0}]");

#[rustfmt::skip]
const BROKEN: &[ChartFiles] = &[
    &[(CHART, "")],
    &[(CHART, "{name: t, version: 0.1.0}")],
    &[(CHART, "{apiVersion: v9, name: t, version: 0.1.0}")],
    &[(CHART, "{apiVersion: v2, version: 0.1.0}")],
    &[(CHART, "{apiVersion: v2, name: a/t, version: 0.1.0}")],
    &[(CHART, "{apiVersion: v2, name: .., version: 0.1.0}")],
    &[(CHART, "{apiVersion: v2, name: t}")],
    &[(CHART, "{apiVersion: v2, name: t, version: devel}")],
    &[(CHART, "{apiVersion: v2, name: t, version: 1.0.0-01}")],
    &[(CHART, "{apiVersion: v2, name: t, version: 0.0.0-0}")],
    &[(CHART, "{apiVersion: v2, name: t, version: 1.2}")],
    &[(CHART, "{apiVersion: v1, name: t, version: 0.1.0, type: application}")],
    &[(CHART, "{apiVersion: v1, name: t, version: 0.1.0, dependencies: [{name: sub}]}")],
    &[(CHART, "+type: app")],
    &[(CHART, "+appVersion: 2.5")],
    &[(CHART, "+appVersion:")],
    &[(CHART, "+keywords: [{a: b}]")],
    &[(CHART, "+annotations: {a: [b]}")],
    &[(CHART, "+icon: logo.png")],
    &[(CHART, "+icon: https://shop example/logo.png")],
    &[(CHART, "+sources: ['git@git.example:shop/t.git']")],
    &[(CHART, "+sources: ['https://git.example:shop/t.git']")],
    &[(CHART, "+sources: ['']")],
    &[(CHART, "+maintainers: [Kim]")],
    &[(CHART, "+maintainers: [null]")],
    &[(CHART, "+maintainers: [{email: kim@shop.example}]")],
    &[(CHART, "+maintainers: [{name: Kim, email: kim@localhost}]")],
    &[(CHART, "+maintainers: [{name: Kim, email: kim at shop.example}]")],
    &[(CHART, "+maintainers: [{name: Kim, url: kim}]")],
    &[(CHART, "+maintainers: [{name: Kim, url: 'git://shop.example'}]")],
    &[(CHART, "+dependencies: [sub]")],
    &[(CHART, "+dependencies: [{name: sub, tags: a}]")],
    &[(CHART, "+dependencies: [{name: sub}, {name: sub}]")],
    &[(CHART, "+dependencies: [{name: sub, alias: a.b}]")],
    &[("Chart.lock", "a: [")],
    &[(".helmignore", "**/a")],
    &[("values.yaml", "a: [")],
    &[("values.yaml", "- a")],
    &[("values.schema.json", r#"{"type": 3}"#)],
    &[("charts/README.md", "a")],
    &[("charts/sub/Chart.yaml", SUBCHART)],
    &[DECLARED, ("charts/sub/Chart.yaml", "{apiVersion: v2, name: sub}")],
    &[("crds", "a")],
    &[("crds/a.yaml", SETTINGS)],
    &[("crds/a.yaml", "a: b")],
    &[("crds/a.yaml", "{{- if .Values.a }}\na: b\n{{- end }}")],
    &[DECLARED, ("charts/sub/Chart.yaml", SUBCHART), ("charts/sub/crds/a.yaml", SETTINGS), ("crds/a.yaml", "")],
    &[("templates/a.json", "")],
    &[("templates/README", "")],
    &[("templates/a.yaml", "{{ if }}")],
    &[("templates/a.yaml", "{{ include \"a\" . }}")],
    &[("templates/a.yaml", "text")],
    &[("templates/a.yaml", "---\n{{- if true -}}\napiVersion: v1\nkind: Secret\nmetadata: {name: a}\n{{ end }}")],
    &[("templates/a.yaml", "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: a}\nspec: {template: {}}")],
    &[("templates/a.yaml", "apiVersion: v1\nkind: List\nitems: [{apiVersion: v1, kind: Secret, metadata: {name: a, annotations: {helm.sh/resource-policy: keep}}}]")],
];

#[rustfmt::skip]
const SOUND: &[ChartFiles] = &[
    &[],
    &[(CHART, "{apiVersion: v1, name: t, version: v2024.01}")],
    &[(CHART, "+appVersion: 2024-01-02\nannotations: {a: true}\nicon: 'data:image/png;base64,AA=='")],
    &[(CHART, "+sources: ['oci://registry.example:5000/t', 'https://git.example/a b?c=%']")],
    &[(CHART, "+maintainers: [{Name: Kim, email: kim+t@mail.shop.example, url: shop.example/kim}]")],
    &[(CHART, "+maintainers: [{name: Kim, email: '', url: 'mailto:kim@shop.example'}]")],
    &[DECLARED, ("charts/sub/Chart.yaml", "{name: sub, version: 0.1.0, icon: a}"), ("charts/sub/templates/a.json", "")],
    &[("crds/README.md", "a: b"), ("crds/a.yaml", "# Nothing yet.\n---\n")],
    &[("templates/a.json", ""), ("templates/.gitkeep", ""), (".helmignore", "a.json")],
    &[("templates/a.yaml", "--- # Nothing yet.\n")],
    &[("templates/a.yaml", "# {{ required \"set a\" .Values.a }}")],
];

fn chart(files: ChartFiles) -> Repository {
    let repository = Repository::with(&[(super::TEMPLATE, &SETTINGS.replace("settings", "t"))]);
    for (name, text) in files {
        let added = text.strip_prefix('+').map(|it| format!("{METADATA}{it}\n"));
        repository.write(&format!("t/{name}"), added.as_deref().unwrap_or(text));
    }
    repository
}

/// Asserts that a command exits with 1 for each broken chart, and with 0 for each sound one.
fn assert_verdicts(program: &str, arguments: &[&str]) {
    let mut wrong = Vec::new();
    for (table, code) in [(BROKEN, 1), (SOUND, 0)] {
        for files in table {
            let repository = chart(files);
            let ran = typed(program).inside(&repository.0).args(arguments).run();
            if ran.code != Some(code) {
                wrong.push(format!("{files:?}\n{}{}", ran.stdout, ran.stderr));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn check_fails_on_the_broken_charts() {
    // With `--allow-empty`, only an error fails the run.
    let arguments = ["check", "--allow-empty", "t"];
    assert_verdicts(env!("CARGO_BIN_EXE_seaworthy"), &arguments);
}

#[needs_program("helm")]
#[test]
fn helm_lint_fails_on_the_same_charts() {
    assert_verdicts("helm", &["lint", "t"]);
}

#[test]
fn charts_of_others_do_not_fail() {
    let metadata = "{apiVersion: v2, name: lib, version: 1.2.0, icon: logo.png}";
    let files = [
        ("lib/Chart.yaml", metadata),
        ("lib/templates/a.json", SETTINGS),
    ];
    let unpacked = |directory: &str, others: &[(&str, &str)]| {
        let repository = Repository::with(others);
        for (name, text) in files {
            repository.write(&format!("{directory}/{name}"), text);
        }
        repository.run("check")
    };
    unpacked("charts", &[]).exits(1).says("chart-lint-failed");
    unpacked("charts/lib-1.2.0", &[]).exits(0);
    unpacked(
        "t/charts",
        &[("t/Chart.yaml", &format!("{METADATA}{}", super::DEPENDENCY))],
    )
    .exits(0);
    unpacked(
        "charts",
        &[(".gitattributes", "charts/** linguist-vendored")],
    )
    .exits(0);
    unpacked(
        "charts",
        &[("seaworthy.yaml", "purposes: {vendored: [charts/**]}")],
    )
    .exits(0);
    let application = "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: lib}\nspec:\n  project: default\n  \
        destination: {name: in-cluster}\n  source: {repoURL: 'https://git.example/a.git', path: vendor/lib}\n";
    unpacked("vendor", &[("lib.yaml", application)]).exits(0);

    let repository = Repository::with(&[("release.yaml", &super::release("{}"))]);
    repository.write("lib-1.2.0.tgz", archive(&files));
    super::cache(&repository, &archive(&files));
    repository.run("check").exits(0);
}

#[test]
fn a_file_in_crds_is_still_checked_as_written() {
    let pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {hostPID: true, containers: [{name: a, image: 'a:1'}]}\n";
    let repository = Repository::with(&[
        ("t/crds/a.yaml", pod),
        ("t/ci/a-values.yaml", "tag: v2.0.0"),
    ]);
    let expected = ["t/crds/a.yaml:2:7: error", "t/crds/a.yaml:4:17: error"];
    repository
        .finds("--select host-pid,chart-lint-failed", &expected)
        .keeps_quiet_about("(in ");
}
