//! Mistakes in branches that the defaults do not reach, and failures that must not become gaps.

use super::{DEPENDENCY, FAILED, METADATA, POD, Repository, download, release};

const OTHER: &str = "t/templates/a.yaml";
const HELPERS: &str = "t/templates/_h.tpl";
const LOOKUP: &str = r#"(lookup "v1" "Secret" "a" "b")"#;
const CONFIG_MAP: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n";

/// The lines of `a.yaml` with a finding of `chart-render-failed`.
fn failing_lines(files: &[(&str, &str)]) -> Vec<u32> {
    let ran = Repository::with(files).run(&format!("check --format concise --all {FAILED}"));
    assert!(ran.code < Some(2), "{}", ran.stderr);
    let findings = ran
        .stdout
        .lines()
        .filter(|line| line.contains(" error chart-"));
    let line = |finding: &str| {
        let rest = finding.strip_prefix("t/templates/a.yaml:").expect(finding);
        rest.split(':').next().unwrap().parse().unwrap()
    };
    findings.map(line).collect()
}

#[test]
fn values_inside_range_are_one_finding_whether_it_runs_or_not() {
    for values in ["hosts: []", "hosts: [a]", "hosts: [{a: b}]"] {
        let repository = Repository::with(&[
            (
                OTHER,
                "{{ range .Values.hosts }}\n# {{ .Values.tag }}\n{{ end }}",
            ),
            ("t/values.yaml", &format!("tag: v1\n{values}")),
            ("t/ci/a-values.yaml", "hosts: [b]"),
        ]);
        repository.finds(FAILED, &["t/templates/a.yaml:2:6: error"]);
        let ran = repository.run(&format!("check --format full {FAILED}"));
        assert!(ran.stdout.contains("write `$.Values`"), "{}", ran.stdout);
    }
}

#[test]
fn a_helper_that_gets_an_item_asks_for_the_root() {
    let ran = Repository::with(&[
        (OTHER, r#"{{ range list 1 }}{{ include "h" . }}{{ end }}"#),
        (HELPERS, r#"{{ define "h" }}{{ .Chart.Name }}{{ end }}"#),
    ])
    .run(&format!("check --format full {FAILED}"));
    assert!(
        ran.stdout.contains("pass `$` to `include`"),
        "{}",
        ran.stdout
    );
}

#[test]
fn a_dot_that_can_be_the_root_is_not_reported() {
    for (start, expected) in [
        ("{{ with .Values.a | default .Values.b }}", &[2][..]),
        ("{{ $x := .Values.a }}{{ range $x }}", &[2]),
        ("{{ range until 2 }}", &[2]),
        ("{{ with $ }}", &[]),
        ("{{ range list $ }}", &[]),
        ("{{ with .Values.a | default . }}", &[]),
        ("{{ with .Values.a }}{{ else }}", &[]),
        (r#"{{ with dict "Values" .Values }}"#, &[]),
        ("{{ $x := .Values.a }}{{ $x = $ }}{{ with $x }}", &[]),
        ("{{ with .Values.a }}{{ $_ := merge . $ }}", &[]),
        (
            r#"{{ range .Values.a }}{{ $_ := set . "Values" $.Values }}"#,
            &[],
        ),
    ] {
        let template = format!(
            "{{{{ if .Values.on }}}}{start}\n# {{{{ .Values.tag }}}}{{{{ end }}}}{{{{ end }}}}"
        );
        assert_eq!(failing_lines(&[(OTHER, &template)]), expected, "{start}");
    }
}

#[test]
fn a_name_is_undefined_only_if_no_other_chart_can_define_it() {
    let call = r#"{{ if .Values.on }}{{ template "x" . }}{{ end }}"#;
    assert_eq!(failing_lines(&[(OTHER, call)]), [1]);
    let helper = format!(r#"{{{{ define "h" }}}}{call}{{{{ end }}}}"#);
    Repository::with(&[(HELPERS, &helper), (OTHER, r#"{{ include "h" . }}"#)])
        .finds(FAILED, &["t/templates/_h.tpl:1:48: error"]);
    let with_missing = format!("{METADATA}{DEPENDENCY}");
    let library = format!("{METADATA}type: library\n");
    let parent = "{name: p, version: 1.0.0, dependencies: [{name: t, version: 0.1.0, repository: 'file://../t'}]}";
    let sub = "{name: lib, version: 1.2.0}";
    for files in [
        &[(HELPERS, &*helper)][..],
        &[(OTHER, call), ("t/Chart.yaml", &with_missing)],
        &[(HELPERS, &helper), ("t/Chart.yaml", &library)],
        &[
            (OTHER, r#"{{ template "x" . }}"#),
            ("p/Chart.yaml", parent),
            ("p/templates/_h.tpl", r#"{{ define "x" }}{{ end }}"#),
        ],
        &[
            ("t/Chart.yaml", &with_missing),
            ("t/charts/lib/Chart.yaml", sub),
            ("t/charts/lib/templates/a.yaml", call),
        ],
    ] {
        Repository::with(files).finds(FAILED, &[]);
    }
    Repository::with(&[
        ("t/charts/lib/Chart.yaml", sub),
        ("t/charts/lib/templates/a.yaml", call),
    ])
    .finds(FAILED, &["t/charts/lib/templates/a.yaml:1:32: error"]);
}

#[test]
fn an_exponent_in_a_downloaded_chart_is_marked_at_the_value() {
    let repository = Repository::with(&[("shop.yaml", &release("{size: 2000000}"))]);
    let template = format!("{CONFIG_MAP}  size: {{{{ quote .Values.size }}}}\n");
    download(&repository, "a.yaml", &template);
    repository.finds(
        "--select chart-template-doubtful",
        &["shop.yaml:5:18: warning"],
    );
}

#[test]
fn a_lookup_excuses_only_the_failures_that_depend_on_it() {
    for (template, expected) in [
        (
            "# {{ L | toJson }}{{ if L }}a{{ end }}\n{{ .Values.tag | atoi | upper }}",
            &[2][..],
        ),
        ("{{ $old := L }}{{ $old.data.password }}", &[]),
        ("{{ if not L }}{{ .Values.a.b }}{{ end }}", &[]),
        ("{{ or L .Values.a.b }}", &[]),
        (
            "{{ $x := 1 }}{{ if L }}{{ $x = `a` }}{{ end }}{{ upper $x }}",
            &[],
        ),
        ("{{ $x := dict }}{{ $_ := merge $x L }}{{ $x.a.b }}", &[]),
    ] {
        let text = template.replace('L', LOOKUP);
        assert_eq!(failing_lines(&[(OTHER, &text)]), expected, "{template}");
    }
}

#[test]
fn a_missing_dependency_excuses_only_the_failures_that_depend_on_it() {
    let metadata = format!("{METADATA}{DEPENDENCY}");
    for (data, expected) in [
        ("  a: {{ U }}\n  b: {{ .Values.a.b }}", &[6][..]),
        ("  a: {{ U }}\n  b: -", &[6]),
        ("  a: {{ U }}\nb:\n    c: 1\n  d: 2", &[8]),
        ("  a: {{ (U | fromYaml).a.b }}", &[]),
        ("  a: {{ semverCompare `>1` (U) }}", &[]),
        ("  {{ $_ := U }}{{ .Values.a.b }}", &[]),
        ("  a: b\n  {{ if U }}c:{{ else }}d:{{ end }}\n    e: f", &[]),
        ("  a: b\n  {{ U }}\n    e: f", &[]),
        ("  {{ U }}.conf: |\n    server {\n      a: b: c", &[]),
    ] {
        let text = CONFIG_MAP.to_owned() + &data.replace('U', r#"include "lib.x" ."#);
        let files = [(OTHER, &*text), ("t/Chart.yaml", &metadata)];
        assert_eq!(failing_lines(&files), expected, "{data}");
    }
    // A library can prepare the values.
    let text = r#"{{ include "lib.init" . }}{{ .Values.a.b }}"#;
    assert!(failing_lines(&[(OTHER, text), ("t/Chart.yaml", &metadata)]).is_empty());
}

#[test]
fn defaults_must_match_the_schema_unless_they_are_left_to_the_user() {
    let schema =
        r#"{"required": ["tag"], "properties": {"tag": {"type": "string", "pattern": "^v"}}}"#;
    for metadata in [METADATA.to_owned(), format!("{METADATA}{DEPENDENCY}")] {
        for (values, expected) in [
            ("tag: 2", &["t/values.yaml:1:6: error"][..]),
            ("tag: main", &["t/values.yaml:1:6: error"]),
            ("tag: ''", &[]),
            ("tag: <your tag>", &[]),
            ("other: 1", &[]),
        ] {
            Repository::with(&[
                ("t/Chart.yaml", &metadata),
                ("t/values.schema.json", schema),
                ("t/values.yaml", values),
            ])
            .finds(FAILED, expected);
        }
    }
}

#[test]
fn a_subchart_must_allow_global() {
    Repository::with(&[
        ("t/charts/lib/Chart.yaml", "{name: lib, version: 1.2.0}"),
        (
            "t/charts/lib/values.schema.json",
            r#"{"additionalProperties": false, "properties": {"a": {}}}"#,
        ),
    ])
    .finds(FAILED, &["t/charts/lib/values.schema.json:1:26: error"]);
}

#[test]
fn a_fragment_without_a_kind_is_reported() {
    let select = "--select object-type-missing";
    let fragment = "{{ if false }}\nkind: Service\n{{ end }}\nports: [80]\n";
    Repository::with(&[(OTHER, fragment)]).finds(select, &["t/templates/a.yaml:4:1: error"]);
    Repository::with(&[("t/templates/pod.yaml", fragment)])
        .finds(select, &["t/templates/pod.yaml:4:1: error"]);
    Repository::with(&[(OTHER, &format!("# nothing\n---\n{POD}"))]).finds(select, &[]);
}

#[test]
fn a_dependency_can_read_the_globals_of_its_parent() {
    let parent = "{name: p, version: 1.0.0, dependencies: [{name: t, version: 0.1.0, repository: 'file://../t'}]}";
    let repository = Repository::with(&[
        (OTHER, "# {{ .Values.global.zone.name }}"),
        ("p/Chart.yaml", parent),
        ("p/values.yaml", "global: {zone: {name: north}}"),
    ]);
    repository.finds(FAILED, &[]);
    repository.write("p/values.yaml", "global: {}");
    repository.finds(FAILED, &["t/templates/a.yaml:1:6: error"]);
}

#[test]
fn a_chart_that_needs_values_does_not_stop_a_hook() {
    let repository = Repository::with(&[("t/templates/pod.yaml", r#"{{ fail "set host" }}"#)]);
    let hook = seaworthy_testing::shell::typed(env!("CARGO_BIN_EXE_seaworthy"))
        .inside(&repository.0)
        .env("PRE_COMMIT", "1");
    assert_eq!(hook.args(["check"]).run().code, Some(0));
    assert_eq!(repository.run("check").code, Some(1));
}
