//! Secret values never appear in the output, whether they are in a Secret or elsewhere.

use super::{folder, seaworthy};

const FORMATS: [&str; 5] = ["full", "concise", "json", "sarif", "github"];

/// Secrets that parse and that do not, in YAML and in JSON.
const SECRETS: &[(&str, &str)] = &[
    (
        "twice.yaml",
        "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData:\n  key: walrus2-one\n  key: walrus2-two\ndata: {key: aHVudGVyMg-three}\n",
    ),
    (
        "flow.yaml",
        "{apiVersion: v1, kind: Secret, metadata: {name: b, name: c}, stringData: {key: walrus2-four}}\n",
    ),
    (
        "block.yaml",
        "apiVersion: v1\nkind: Secret\nmetadata: {name: d}\nstringData:\n  key: |\n    walrus2-five\n    walrus2-six\n  key: x\n",
    ),
    (
        "list.yaml",
        "apiVersion: v1\nkind: List\nitems:\n- apiVersion: v1\n  kind: Secret\n  metadata: {name: e}\n  stringData: {key: walrus2-seven, key: walrus2-eight}\n",
    ),
    (
        "typed.yaml",
        "apiVersion: v1\nkind: SecretList\nitems:\n- metadata: {name: e}\n  stringData: {key: walrus2-seven, key: walrus2-eight}\n",
    ),
    (
        "applied.yaml",
        "apiVersion: v1\nkind: Secret\nmetadata:\n  name: f\n  annotations:\n    kubectl.kubernetes.io/last-applied-configuration: '{\"stringData\":{\"key\":\"walrus2-nine\"}}'\nstringData:\n  key: x\n  key: y\n",
    ),
    (
        "anchor.yaml",
        "apiVersion: v1\nkind: Secret\nmetadata: {name: g}\nstringData: &values\n  key: walrus2-ten\n  key: &v walrus2-eleven\n  other: *v\n",
    ),
    (
        "unclosed.yaml",
        "apiVersion: v1\nkind: Secret\nmetadata: {name: h}\nstringData:\n  key: \"walrus2-twelve\n  other: walrus2-thirteen\n",
    ),
    (
        "tab.yaml",
        "apiVersion: v1\nkind: Secret\nmetadata: {name: i}\nstringData:\n\tkey: walrus2-fourteen\n",
    ),
    (
        "colon.yaml",
        "apiVersion: v1\nkind: 'Secret'\nmetadata: {name: j}\nstringData:\n  key walrus2-fifteen\n  other: walrus2-sixteen: x\n",
    ),
    (
        "broken.json",
        "{\"kind\": \"Secret\", \"apiVersion\": \"v1\",\n \"stringData\": {\"key\": \"walrus2-seventeen\"\n \"other\": \"walrus2-eighteen\"}}\n",
    ),
    (
        "flow-broken.yaml",
        "{kind: Secret, apiVersion: v1, stringData: {key: walrus2-nineteen\n",
    ),
    (
        "env.yaml",
        "apiVersion: v1\nkind: Pod\nmetadata: {name: k}\nspec:\n  containers:\n    - name: app\n      image: registry.example/app:1.4.2\n      env:\n        - {name: DB_PASSWORD, value: walrus2-Twenty1-x7Kq}\n",
    ),
    (
        "config-map.yaml",
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: l}\ndata:\n  password: walrus2-Twenty2-x7Kq\n",
    ),
    (
        "late.yaml",
        "stringData:\n  key: \"walrus2-twenty\n  other: x\nkind: Secret\napiVersion: v1\n",
    ),
];

#[test]
fn in_no_format() {
    let disk = folder(SECRETS);
    for format in FORMATS {
        let ran = seaworthy()
            .inside(disk.path())
            .check([
                "--select",
                "all",
                "--show",
                "info,possible,suppressed,coverage",
                "--all",
                "--format",
                format,
            ])
            .run();
        ran.exits(1);
        for (name, _) in SECRETS {
            assert!(
                ran.stdout.contains(name),
                "{format} says nothing about {name}"
            );
        }
        for words in ["walrus2-", "aHVudGVyMg-"] {
            let leak = ran
                .stdout
                .lines()
                .chain(ran.stderr.lines())
                .find(|line| line.contains(words));
            assert_eq!(leak, None, "{format}");
        }
    }
}

/// Asserts that a project has a finding in a file, and that no format shows `Walrus2`.
#[track_caller]
fn assert_masked(files: &[(&str, &str)], select: &str, file: &str) {
    let disk = folder(files);
    let formats = seaworthy_report::Format::ALL.iter();
    let ran = seaworthy()
        .inside(&disk)
        .check(["--select", select, "--show", "info,coverage"])
        .args(formats.flat_map(|format| ["--output".to_owned(), format!("{format}=-")]))
        .run();
    ran.says(&format!("{file}:"));
    let mut lines = ran.stdout.lines().chain(ran.stderr.lines());
    assert_eq!(lines.find(|line| line.contains("Walrus2")), None);
}

#[test]
fn when_a_build_fails() {
    let secret = (
        "db.yaml",
        "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\n",
    );
    let patched = (
        "kustomization.yaml",
        "resources: [db.yaml]\npatches: [{path: a.yaml, target: {name: db}}]\n",
    );
    for patch in [
        "- op: add\n  path: /data/pin\n  value: Walrus2a\n",
        "- value: Walrus2a\n  op: replace\n  path: /stringData/pin\n",
        "[{\"op\": \"test\", \"path\": \"/stringData\", \"value\": {\"pin\": \"Walrus2a\"}}]\n",
        "- {op: add, path: /stringData/pin, value: Walrus2a\n",
    ] {
        assert_masked(&[secret, patched, ("a.yaml", patch)], "default", "a.yaml");
    }
    for kustomization in [
        "secretGenerator:\n- name: db\n  literals: [pin=Walrus2a\n",
        "secretGenerator:\n- name: db\n  literals: [Walrus2a]\n",
        "secretGenerator:\n- name: db\n  literal: [pin=Walrus2a]\n",
        "secretGenerator:\n- name: db\n  literals:\n  - pin: Walrus2a\n",
        "secretgenerator: [{name: db, literals: [pin=Walrus2a, pin=Walrus2b]}]\n",
        "resources: ['https://shop:Walrus2a@git.example/base', missing.yaml]\n",
    ] {
        assert_masked(
            &[("kustomization.yaml", kustomization)],
            "default",
            "kustomization.yaml",
        );
    }
    let chart = [
        ("Chart.yaml", "apiVersion: v2\nname: shop\nversion: 1.0.0\n"),
        (
            "templates/a.yaml",
            "kind: Secret\ndata:\n  pin: Walrus2a\n  b: {{ .Values.a.b }}\n",
        ),
    ];
    assert_masked(&chart, "default", "templates/a.yaml");
    let values = ("values.yaml", "password: Walrus2a\nreplicas: [\n");
    assert_masked(&[chart[0], chart[1], values], "default", "values.yaml");
}

#[test]
fn next_to_another_finding_whatever_is_selected() {
    let pod =
        "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec:\n  containers:\n    - name: a\n";
    for neighbor in [
        "env:\n        - name: DB_PASSWORD\n          value: Walrus2a",
        "env: [{name: DATABASE, value: 'postgres://shop:Walrus2a@db/shop'}]",
        "args: [--api-token=Walrus2a]",
    ] {
        let text = format!("{pod}      {neighbor}\n      image: web:latest\n");
        assert_masked(&[("a.yaml", &text)], "image-tag-mutable", "a.yaml");
    }
    let disk = folder(&[(
        "a.yaml",
        &format!("{pod}      env: [{{name: API_TOKEN, value: 4711}}]\n"),
    )]);
    seaworthy()
        .inside(&disk)
        .check(["--format", "json"])
        .run()
        .says("must be a string")
        .keeps_quiet_about("4711");
    let fixable = "{apiVersion: v1, kind: Secret, metadata: {name: a, labels: {a: 1}}, stringData: {pin: Walrus2a}}\n";
    assert_masked(&[("a.yaml", fixable)], "default", "a.yaml");
}

#[test]
fn in_what_a_custom_rule_quotes_or_copies() {
    let rule = "summary: Variable is set\nseverity: error\ndefault: on\ndocs: None.\ntarget: container\nmessage: 'it is {value}'
assert: {properties: {env: {items: {properties: {value: {const: x}}}}}}\n";
    let pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {containers: [{name: a, env: [{name: TOKEN, value: Walrus2a}]}]}\n";
    let files = [
        ("seaworthy.yaml", "custom-rules: [rules]\n"),
        ("rules/acme-variable-set.yaml", rule),
        ("a.yaml", pod),
    ];
    assert_masked(&files, "acme-variable-set", "a.yaml");
}

#[test]
fn in_a_file_that_is_not_utf_8() {
    let disk = folder(&[]);
    std::fs::write(
        disk.path().join("a.yaml"),
        b"kind: Secret\nstringData:\n  a: b\n  c: d\n  pin: Walrus2\xe9\n",
    )
    .unwrap();
    seaworthy()
        .inside(&disk)
        .check(["--format", "full"])
        .run()
        .says("a.yaml:5:")
        .keeps_quiet_about("Walrus2");
}

#[test]
fn in_a_summary_of_changes() {
    let objects = "apiVersion: acme.example/v1\nkind: Shop\nmetadata: {name: a}\nspec:\n  secret: {stringData: {version: OLD}}
  version: https://shop:OLD@git.example\n";
    let shop = super::since::Repository::of(&[("a.yaml", &objects.replace("OLD", "Walrus2a"))]);
    shop.write(&[("a.yaml", &objects.replace("OLD", "Walrus2b"))]);
    shop.check(&["--since", "HEAD", "-o", "markdown=-", "-o", "json=-"])
        .says("spec.version")
        .keeps_quiet_about("Walrus2");
}
