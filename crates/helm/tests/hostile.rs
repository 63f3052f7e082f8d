//! Charts that try to use up time, memory or the stack.

use seaworthy_base::files::MemoryFiles;
use seaworthy_helm::{Chart, ErrorKind, Release};
use seaworthy_testing::{archive, stride};

use crate::{METADATA, chart, project};

fn kind(files: &[(&str, &str)]) -> Option<ErrorKind> {
    let chart = chart(files);
    assert!(chart.unused_defaults().is_empty());
    chart
        .render(&Release::default())
        .errors
        .first()
        .map(|error| error.kind)
}

#[test]
fn work_and_memory_are_limited() {
    let quick = [
        r#"{{ repeat 9000000000 "a" }}"#,
        r#"{{ indent 9000000000 "a" }}"#,
        "{{ randAlphaNum 9000000000 }}",
        r#"{{ $x := dict }}{{ $_ := set $x "x" $x }}{{ toYaml $x }}"#,
        r#"{{ $x := dict }}{{ $y := dict }}{{ merge (set $x "a" $x) (set $y "a" $y) }}"#,
        r#"{{ $x := repeat 100000 "a" }}{{ replace "a" $x $x }}"#,
    ];
    let slow = [
        "{{ range 9000000000 }}{{ end }}",
        "{{ until 9000000000 }}",
        "{{ seq 9000000000 }}",
        r#"{{ $x := "a" }}{{ range 99 }}{{ $x = print $x $x }}{{ end }}"#,
        "{{ $x := list }}{{ range 99 }}{{ $x = list $x $x }}{{ end }}{{ $x }}",
        r#"{{ range 9000000 }}{{ regexMatch (print .) "" }}{{ end }}"#,
        "{{ uniq (until 1000000) }}",
    ];
    for template in quick.iter().chain(slow.iter().filter(|_| stride(2) == 1)) {
        assert_eq!(
            kind(&[("templates/a.yaml", template)]),
            Some(ErrorKind::Limit),
            "{template}"
        );
    }
}

#[test]
fn the_stack_is_limited() {
    let parentheses = format!(
        r#"{{{{ define "a" }}}}{{{{ {}include "a" .{} }}}}{{{{ end }}}}{{{{ template "a" }}}}"#,
        "print (".repeat(300),
        ")".repeat(300)
    );
    for template in [
        r#"{{ include .Template.Name . }}"#,
        r#"{{ tpl "{{ tpl . . }}" "{{ tpl . . }}" }}"#,
        r#"{{ block "a" . }}{{ template "a" }}{{ end }}"#,
        &parentheses,
    ] {
        assert_eq!(
            kind(&[("templates/a.yaml", template)]),
            Some(ErrorKind::Execution),
            "{template}"
        );
    }
    for template in [
        "{{ if 1 }}".repeat(10_000),
        format!("{{{{ {}", "(".repeat(10_000)),
    ] {
        assert_eq!(
            kind(&[("templates/a.yaml", &template)]),
            Some(ErrorKind::Syntax)
        );
    }
}

#[test]
fn a_chart_cannot_depend_on_itself() {
    let metadata = format!("{METADATA}dependencies: [{{name: t, repository: 'file://.'}}]");
    assert_eq!(
        Chart::load_with_dependencies(&project(&[("Chart.yaml", &metadata)]), "")
            .unwrap_err()
            .kind,
        ErrorKind::Limit
    );
}

#[test]
fn an_archive_stays_inside_its_directory() {
    let packed = archive(&[("t/Chart.yaml", METADATA), ("t/../../a", "")]);
    assert!(
        Chart::load(&MemoryFiles::from_iter([("t.tgz", packed)]), "t.tgz")
            .unwrap_err()
            .message
            .contains("outside")
    );
}
