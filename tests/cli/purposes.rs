//! What a file is for, and which of its findings are shown.

use serde_json::{Value, json};

use super::since::Repository;

/// It has data on a `hostPath`, no probes and no limits.
const POD: &str = "apiVersion: v1
kind: Pod
metadata: {name: wiki}
spec:
  containers:
    - name: wiki
      image: registry.example/wiki:2.5.0
      ports: [{containerPort: 8080}]
      volumeMounts: [{name: data, mountPath: /data}]
  volumes:
    - name: data
      hostPath: {path: /srv/wiki}
";

const INVALID: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: Web_Here}\n";

const UNFILLED: &str =
    "apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec:\n  ports: [{name: http}]\n";

/// A Flux Kustomization for a directory of this repository.
pub(crate) fn flux(name: &str, path: &str) -> String {
    format!(
        "apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {{name: flux-system, namespace: flux-system}}
spec: {{interval: 1m, url: 'https://git.example/fleet.git', ref: {{branch: main}}}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {{name: {name}, namespace: flux-system}}
spec:
  interval: 1m
  prune: true
  targetNamespace: shop
  path: ./{path}
  sourceRef: {{kind: GitRepository, name: flux-system}}
"
    )
}

/// The `hidden` of the finding of a rule.
#[track_caller]
fn hidden(repository: &Repository, args: &[&str], rule: &str) -> Value {
    let report = repository
        .check(&[args, &["--format", "json", "--show", "all"]].concat())
        .json();
    let mut findings = report["findings"].as_array().unwrap().iter();
    let finding = findings.find(|finding| finding["rule"] == rule);
    finding.unwrap_or_else(|| panic!("no `{rule}` in {report}"))["hidden"].clone()
}

/// Why the `hostPath` of [`POD`] is hidden, and the path of the evidence.
#[track_caller]
fn reason(files: &[(&str, &str)], args: &[&str]) -> Value {
    let hidden = hidden(&Repository::of(files), args, "host-path-volume");
    json!([hidden["reason"], hidden["path"]])
}

fn shown() -> Value {
    json!([null, null])
}

#[test]
fn the_four_rules_report_at_the_root() {
    let repository = Repository::of(&[("k8s/app.yaml", POD)]);
    let found = repository.check(&["--format", "json"]).rules_found();
    assert_eq!(
        found,
        [
            "host-path-volume",
            "naked-pod",
            "probe-missing",
            "resources-missing"
        ]
    );
}

#[test]
fn the_old_ids_select_configure_and_suppress_missing_resources() {
    let repository = Repository::of(&[("app.yaml", POD)]);
    let select = ["--format", "json", "--select", "memory-limit-missing"];
    assert_eq!(
        repository.check(&select).rules_found(),
        ["resources-missing"]
    );
    repository.write(&[("seaworthy.yaml", "rules: {cpu-request-missing: error}\n")]);
    repository
        .check(&[])
        .exits(1)
        .says("error resources-missing");
    repository.write(&[("seaworthy.yaml", "rules: {cpu-request-missing: off}\n")]);
    repository
        .check(&["--all"])
        .says("warning memory-limit-missing")
        .keeps_quiet_about("CPU");
    repository.write(&[("seaworthy.yaml", "")]);
    repository.edit(
        "app.yaml",
        "- name: wiki",
        "- name: wiki # seaworthy: ignore[memory-limit-missing] measured",
    );
    assert_eq!(
        hidden(&repository, &[], "resources-missing")["reason"],
        "suppressed"
    );
}

#[test]
fn only_whole_directory_names_count() {
    assert_eq!(
        reason(&[("docs/app.yaml", POD)], &[]),
        json!(["sample", "docs"])
    );
    assert_eq!(
        reason(&[("docs/testdata/app.yaml", POD)], &[]),
        json!(["test-data", "docs/testdata"])
    );
    assert_eq!(reason(&[("docs-site/app-example.yaml", POD)], &[]), shown());
    let renamed = ("seaworthy.yaml", "directory-names: {sample: [guides]}\n");
    assert_eq!(reason(&[("docs/app.yaml", POD), renamed], &[]), shown());
    assert_eq!(
        reason(&[("guides/app.yaml", POD), renamed], &[])[0],
        "sample"
    );
}

#[test]
fn a_named_path_is_production_unless_the_configuration_says_otherwise() {
    let app = ("examples/wiki/app.yaml", POD);
    for path in ["examples", "examples/wiki", app.0] {
        assert_eq!(reason(&[app], &[path]), shown());
    }
    let configured = ("seaworthy.yaml", "purposes: {sample: [examples]}\n");
    assert_eq!(
        reason(&[app, configured], &[app.0]),
        json!(["sample", "seaworthy.yaml"])
    );
}

#[test]
fn what_flux_deploys_is_production_whatever_its_name() {
    let (app, sync) = (("tests/app.yaml", POD), flux("apps", "tests"));
    assert_eq!(
        reason(&[app, ("clusters/main/sync.yaml", &sync)], &[]),
        shown()
    );
    assert_eq!(
        reason(&[app, ("examples/sync.yaml", &sync)], &[])[0],
        "test-data"
    );
}

#[test]
fn the_role_of_a_cluster_comes_first() {
    let cluster = |role| format!("clusters: [{{name: one, role: {role}, paths: ['**']}}]\n");
    assert_eq!(
        reason(
            &[
                ("dev/app.yaml", POD),
                ("seaworthy.yaml", &cluster("production"))
            ],
            &[]
        ),
        shown()
    );
    assert_eq!(
        reason(
            &[
                ("app.yaml", POD),
                ("seaworthy.yaml", &cluster("development"))
            ],
            &[]
        ),
        json!(["sample", "seaworthy.yaml"])
    );
}

#[test]
fn proof_of_a_vendor_comes_before_flux() {
    let sync = flux("apps", "apps");
    let sync = ("clusters/main/sync.yaml", &*sync);
    let generated = format!("# Code generated by a tool. DO NOT EDIT.\n{POD}");
    assert_eq!(
        reason(&[sync, ("apps/app.yaml", &generated)], &[]),
        json!(["vendored", "apps/app.yaml"])
    );
    let (app, marked) = (
        ("apps/app.yaml", POD),
        (".gitattributes", "apps/** linguist-vendored\n"),
    );
    assert_eq!(
        reason(&[sync, app, marked], &[]),
        json!(["vendored", ".gitattributes"])
    );
    let unset = ("apps/.gitattributes", "app.yaml -linguist-vendored\n");
    assert_eq!(reason(&[sync, app, marked, unset], &[]), shown());
}

#[test]
fn evidence_that_a_change_adds_hides_nothing() {
    let repository = Repository::of(&[(".gitattributes", "old/** linguist-generated\n")]);
    let since = ["--since", "HEAD"];
    repository.write(&[("old/app.yaml", POD)]);
    repository.check(&since).exits(0);
    repository.write(&[
        (".gitattributes", "*.yaml linguist-generated\n"),
        ("new/app.yaml", POD),
    ]);
    repository.check(&since).exits(1).says("new/app.yaml");
    repository.write(&[
        (".gitattributes", ""),
        ("new/app.yaml", &format!("# @generated\n{POD}")),
    ]);
    repository.check(&since).exits(1).says("new/app.yaml");
}

#[test]
fn a_sample_keeps_its_errors_and_hidden_errors_are_counted() {
    let repository = Repository::of(&[("docs/a.yaml", INVALID), ("testdata/b.yaml", INVALID)]);
    let ran = repository.check(&[]);
    ran.exits(1)
        .says("docs/a.yaml:3")
        .says("1 test-data with 1 error")
        .keeps_quiet_about("testdata/b.yaml");
    repository.write(&[("docs/a.yaml", "")]);
    let ran = repository.check(&["--show", "test-data"]);
    ran.exits(0)
        .says("hidden: test-data, because of the name of its directory (testdata)");
}

#[test]
fn the_last_line_marks_a_directory_as_a_template() {
    let other = UNFILLED.replace("web", "api");
    let repository = Repository::of(&[
        ("pkg/objects/a.yaml", UNFILLED),
        ("pkg/objects/b.yaml", &other),
    ]);
    let ran = repository.check(&[]);
    let line = ran
        .exits(1)
        .stdout
        .lines()
        .last()
        .unwrap()
        .rsplit('`')
        .nth(1)
        .unwrap();
    assert_eq!(line, r#"purposes: {template: ["pkg/objects/**"]}"#);
    repository.write(&[("seaworthy.yaml", line)]);
    repository.check(&[]).exits(0).says("template with");
    repository.edit("pkg/objects/a.yaml", "spec:", "sepc:");
    repository.check(&[]).exits(1).says("field-unknown");
}

#[test]
fn an_enforced_rule_is_never_hidden_or_advice() {
    let agent = POD.replace(
        "hostPath: {path: /srv/wiki}",
        "hostPath: {path: /srv/wiki}\n  nodeName: one",
    );
    let enforce = ("seaworthy.yaml", "enforce: [host-path-volume]\n");
    let repository = Repository::of(&[("testdata/app.yaml", &agent), enforce]);
    repository
        .check(&[])
        .says("warning host-path-volume/pinned");
}

#[test]
fn all_reports_count_the_same_findings() {
    let pods: Vec<_> = (0..12)
        .map(|index| {
            (
                format!("app-{index}.yaml"),
                POD.replace("{name: wiki}", &format!("{{name: wiki-{index}}}")),
            )
        })
        .collect();
    let repository = Repository::of(
        &pods
            .iter()
            .map(|(path, text)| (&**path, &**text))
            .collect::<Vec<_>>(),
    );
    let ran = repository.check(&["--statistics"]);
    ran.says("48 warnings")
        .says("12  warning  resources-missing")
        .says("and 9 more like this in 9 files");
    assert_eq!(
        repository.check(&["--format", "json"]).json()["summary"]["warnings"],
        48
    );
    assert_eq!(
        repository.check(&["--format", "sarif"]).json()["runs"][0]["results"]
            .as_array()
            .unwrap()
            .len(),
        48
    );
    repository
        .check(&["--write-baseline"])
        .complains("wrote 48 findings");
}

#[test]
fn a_specific_rule_does_not_replace_an_enforced_one() {
    let dns = POD.replace(
        "registry.example/wiki:2.5.0",
        "registry.k8s.io/coredns/coredns:v1.12.0",
    );
    let configuration =
        "enforce: [memory-limit-missing]\nrules: {platform-pod-best-effort: info}\n";
    let repository = Repository::of(&[("dns.yaml", &dns), ("seaworthy.yaml", configuration)]);
    repository
        .check(&["--all"])
        .says("warning resources-missing");
}
