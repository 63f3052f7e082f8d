//! Which keys count as read.

use seaworthy_helm::ValuesLayer;

use crate::chart;

fn unused(files: &[(&str, &str)], values: &str) -> String {
    let keys = chart(files).unused_values(&[ValuesLayer::file("own.yaml", values)]);
    let keys = keys.into_iter().map(|key| {
        key.suggestion
            .map_or(key.path.clone(), |meant| format!("{}>{meant}", key.path))
    });
    keys.collect::<Vec<_>>().join(" ")
}

#[test]
fn keys_are_followed_through_the_template_language() {
    for template in [
        "{{ if false }}{{ .Values.a.b }}{{ end }}",
        "{{ with .Values.a }}{{ .b }}{{ end }}",
        "{{ $x := dict }}{{ if .Release.IsUpgrade }}{{ $x = $.Values.a }}{{ end }}{{ $x.b }}",
        r#"{{ index .Values "a" "b" }}"#,
        r#"{{ dig "a" "b" 1 .Values.AsMap }}"#,
        "{{ (.Values.a | default dict).b }}",
        "{{ range $name, $item := .Values }}{{ $item.b }}{{ end }}",
        r#"{{ define "h" }}{{ index .root.Values .name "b" }}{{ end }}{{ include "h" (dict "root" $ "name" "a") }}"#,
        "{{ (mergeOverwrite (deepCopy .Values.other) .Values.a).b }}",
        r#"{{ tpl "{{ .Values.a.b }}" . }}"#,
    ] {
        assert_eq!(
            unused(&[("templates/a.yaml", template)], "a: {b: 1, c: 2}"),
            "a.c",
            "{template}"
        );
    }
}

#[test]
fn in_doubt_a_key_is_read() {
    for template in [
        "{{ toYaml .Values.a }}",
        "{{ index .Values.a .Release.Name }}",
        "{{ $x := dict }}{{ $_ := merge $x .Values.a }}{{ $x.c }}",
        r#"{{ include (print "h" .Release.Name) .Values.a }}"#,
        r#"{{ define "h" }}{{ range . }}{{ include "h" . }}{{ end }}{{ end }}{{ include "h" .Values }}"#,
        r#"{{ $x := .Values }}{{ range splitList "." "a.c" }}{{ $x = index $x . }}{{ end }}{{ $x }}"#,
        "{{ broken",
    ] {
        assert_eq!(
            unused(
                &[
                    ("templates/a.yaml", template),
                    ("templates/b.yaml", "{{ .Values.a.b }}")
                ],
                "a: {b: 1, c: 2}"
            ),
            "",
            "{template}"
        );
    }
    assert_eq!(
        unused(
            &[("templates/a.yaml", "{{ tpl .Values.a . }}")],
            "{a: '{{ .Values.b }}', b: 1, c: 2}"
        ),
        "c"
    );
}

#[test]
fn subcharts_read_their_section_and_missing_ones_anything() {
    let files = [
        (
            "Chart.yaml",
            "{name: t, version: 1.0.0, dependencies: [{name: db, alias: store, version: 1.0.0, condition: store.enabled}, {name: gone}]}",
        ),
        ("charts/db/Chart.yaml", "{name: db, version: 1.0.0}"),
        ("charts/db/templates/a.yaml", "{{ .Values.size }}"),
    ];
    assert_eq!(
        unused(
            &files,
            "{store: {enabled: true, size: 1, color: red}, db: {size: 1}, gone: {a: 1}}"
        ),
        "store.color db"
    );
}

#[test]
fn a_suggestion_is_a_key_that_is_read_and_not_set() {
    let files = [(
        "templates/a.yaml",
        "{{ .Values.image.tag }}{{ .Values.replicaCount }}",
    )];
    for (values, expected) in [
        ("image: {Tag: a}", "image.Tag>image.tag"),
        ("tag: a", "tag>image.tag"),
        ("imageTag: a", "imageTag>image.tag"),
        ("replicas: 2", "replicas>replicaCount"),
        ("image: {tag: a, tags: b}", "image.tags"),
    ] {
        assert_eq!(unused(&files, values), expected);
    }
}
