//! Work that outgrows the input is a gap that names its file, and the other files are still checked.

use super::{Ran, SOUND, folder, seaworthy};

const POD: &str = "apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec:\n  hostPID: true\n  containers: [{name: web, image: 'web:1.0.0'}]\n";
const METADATA: &str = "apiVersion: v2\nname: web\nversion: 1.0.0\n";
/// Takes about four million steps, and little time.
const EXPENSIVE: &str = r#"{{ $_ := repeat 4000000 "a" }}"#;

/// Checks the files with one thread and with four, which must give the same report.
fn check(files: &[(impl AsRef<str>, impl AsRef<str>)]) -> Ran {
    let files: Vec<_> = files
        .iter()
        .map(|(name, text)| (name.as_ref(), text.as_ref()))
        .collect();
    let disk = folder(&files);
    let [one, four] = ["1", "4"].map(|jobs| {
        let arguments = [
            "--format", "concise", "--show", "coverage", "--jobs", jobs, ".",
        ];
        seaworthy().inside(disk.path()).check(arguments).run()
    });
    assert_eq!((&one.stdout, &one.stderr), (&four.stdout, &four.stderr));
    one
}

fn output(ran: &Ran) -> String {
    format!("{}{}", ran.stdout, ran.stderr)
}

/// The coverage has one paragraph for each reason, with its files.
fn is_over_budget(ran: &Ran, file: &str) -> bool {
    let output = output(ran);
    let mut paragraphs = output.split("\n\n");
    paragraphs.any(|paragraph| {
        let files = paragraph.split_once("too large for its share");
        files.is_some_and(|(_, files)| files.contains(file))
    })
}

fn reports_the_pod(ran: &Ran, file: &str) -> bool {
    output(ran)
        .lines()
        .any(|line| line.starts_with(file) && line.contains("host-pid"))
}

fn chart(directory: &str, template: &str) -> [(String, String); 2] {
    [
        (format!("{directory}/Chart.yaml"), METADATA.to_owned()),
        (format!("{directory}/templates/a.yaml"), template.to_owned()),
    ]
}

/// `count` lines or items, in which `@` is the index.
fn repeated(text: &str, count: usize) -> String {
    (0..count)
        .map(|index| text.replace('@', &index.to_string()))
        .collect()
}

fn with_rule(assertion: &str, manifest: &str) -> Ran {
    let rule = format!(
        "summary: It is wrong\nseverity: error\ndefault: on\ndocs: It is.\ntarget: object\nmessage: it is wrong\n{assertion}\n"
    );
    check(&[
        ("seaworthy.yaml", "custom-rules: [policies]\n"),
        ("policies/acme-a.yaml", &rule),
        ("a.yaml", manifest),
    ])
}

#[test]
fn expensive_charts_share_one_budget() {
    let expensive = (0..40).flat_map(|index| chart(&format!("slow-{index}"), EXPENSIVE));
    let ran = check(&expensive.chain(chart("web", POD)).collect::<Vec<_>>());
    assert!(
        is_over_budget(&ran, "slow-7/Chart.yaml"),
        "{}",
        output(&ran)
    );
    assert!(
        reports_the_pod(&ran, "web/templates/a.yaml"),
        "{}",
        output(&ran)
    );
}

#[test]
fn one_expensive_chart_gets_the_reserve() {
    let cheap = (0..40).flat_map(|index| chart(&format!("cheap-{index}"), SOUND));
    let ran = check(
        &cheap
            .chain(chart("web", &format!("{EXPENSIVE}\n{POD}")))
            .collect::<Vec<_>>(),
    );
    assert!(
        reports_the_pod(&ran, "web/templates/a.yaml"),
        "{}",
        output(&ran)
    );
    assert!(!is_over_budget(&ran, ""), "{}", output(&ran));
}

#[test]
fn an_application_set_cannot_starve_another_file() {
    let spec = |path: &str| {
        format!(
            "{{project: default, destination: {{name: in-cluster}}, source: {{repoURL: 'https://git.example/a.git', path: {path}}}}}"
        )
    };
    let set = format!(
        "apiVersion: argoproj.io/v1alpha1\nkind: ApplicationSet\nmetadata: {{name: all}}\nspec:\n  generators: [{{list: {{elements: [{}]}}}}]\n  template: {{metadata: {{name: '{{{{name}}}}'}}, spec: {}}}\n",
        repeated("{name: a@},", 50),
        spec("slow")
    );
    let single = format!(
        "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {{name: web}}\nspec: {}\n",
        spec("web")
    );
    let remote = "[remote \"origin\"]\n\turl = https://git.example/a.git\n".to_owned();
    let own = [
        (".git/config", remote),
        ("argo/all.yaml", set),
        ("argo/web.yaml", single),
    ]
    .map(|(name, text)| (name.to_owned(), text));
    let ran = check(
        &[
            &own[..],
            &chart("slow", EXPENSIVE),
            &chart("web", &format!("{EXPENSIVE}\n{POD}")),
        ]
        .concat(),
    );
    assert!(is_over_budget(&ran, "argo/all.yaml"), "{}", output(&ran));
    assert!(!is_over_budget(&ran, "argo/web.yaml"), "{}", output(&ran));
}

#[test]
fn output_and_patterns_of_a_chart_count() {
    let containers = format!("{POD}  initContainers:\n{{{{ repeat 200000 \"  - name: a\\n\" }}}}");
    assert!(is_over_budget(
        &check(&chart("web", &containers)),
        "web/Chart.yaml"
    ));
    let schema = format!(
        r#"{{"anyOf": [{}true]}}"#,
        repeated(r#"{"pattern": "\\pL{100}@"},"#, 100)
    );
    let files = [
        &chart("web", SOUND)[..],
        &[("web/values.schema.json".to_owned(), schema)],
    ]
    .concat();
    assert!(is_over_budget(&check(&files), "web/Chart.yaml"));
}

#[test]
fn a_rule_that_refers_to_itself_is_a_gap_and_other_rules_run() {
    let manifest = format!("{POD}x: {}1{}\n", "{x: ".repeat(50), "}".repeat(50));
    let ran = with_rule(
        "assert: {allOf: [{properties: {x: {$ref: '#'}}}, {properties: {x: {$ref: '#'}}}]}",
        &manifest,
    );
    assert!(
        is_over_budget(&ran, "a.yaml") && output(&ran).contains("rule `acme-a`"),
        "{}",
        output(&ran)
    );
    assert!(reports_the_pod(&ran, "a.yaml"));
    let ran = with_rule(
        "assert: {required: [kind], properties: {x: {$ref: '#'}}}",
        &format!("{SOUND}x: {{}}\n"),
    );
    assert!(
        ran.stdout.contains("acme-a") && !is_over_budget(&ran, ""),
        "{}",
        output(&ran)
    );
}

#[test]
fn an_expression_that_runs_out_is_a_gap() {
    let ran = with_rule(
        "cel: lists.range(5000).all(a, lists.range(5000).all(b, a + b >= 0))",
        SOUND,
    );
    assert!(is_over_budget(&ran, "a.yaml"), "{}", output(&ran));
}

#[test]
fn a_rule_that_cannot_be_bounded_is_refused() {
    let patterns = format!(
        "assert: {{allOf: [{}]}}",
        repeated(r"{pattern: '\pL{30}@'},", 50)
    );
    for (assertion, problem) in [
        (&*patterns, "patterns take too much memory"),
        (
            "assert: {$defs: {a: {$anchor: a}}, $ref: '#a'}",
            "must be a pointer",
        ),
        (
            "assert: {allOf: [{$ref: '#'}], unevaluatedProperties: false}",
            "nested too deeply",
        ),
    ] {
        let ran = with_rule(assertion, SOUND);
        assert!(
            ran.code == Some(2) && ran.stderr.contains(problem),
            "{}",
            output(&ran)
        );
    }
}

#[test]
fn a_pod_with_thousands_of_volumes_is_a_gap_and_its_access_to_the_node_is_reported() {
    let pod = POD.replace("}]", ", volumeMounts: [{name: node, mountPath: /node}]}]");
    let volumes = repeated("  - {name: v@, emptyDir: {}}\n", 2000);
    let ran = check(&[(
        "a.yaml",
        format!("{pod}  volumes:\n{volumes}  - {{name: node, hostPath: {{path: /}}}}\n"),
    )]);
    assert!(
        is_over_budget(&ran, "a.yaml") && reports_the_pod(&ran, "a.yaml"),
        "{}",
        output(&ran)
    );
    assert!(
        ran.stdout.contains("host-path-sensitive"),
        "{}",
        output(&ran)
    );
}

#[test]
fn aliases_of_a_long_text_are_limited() {
    let manifest = format!(
        "{SOUND}x: [&a {}{}]\n",
        "a".repeat(100_000),
        ", *a".repeat(90)
    );
    let ran = check(&[("a.yaml", manifest)]);
    assert!(
        ran.stdout.contains("aliases expand to more text"),
        "{}",
        output(&ran)
    );
}

#[test]
fn each_of_many_overrides_applies_to_its_own_object() {
    let ignore = "ignore: [{rules: [host-pid], reason: needed}]";
    let by_name = repeated(&format!("- {{name: '*-@', {ignore}}}\n"), 300);
    let configuration = format!("overrides:\n{by_name}- {{paths: ['{{b,c}}.yaml'], {ignore}}}\n");
    let pods = repeated(
        &format!("---\n{}", POD.replace("{name: web}", "{name: web-@}")),
        301,
    );
    let ran = check(&[
        ("seaworthy.yaml", &*configuration),
        ("a.yaml", &pods),
        ("b.yaml", POD),
    ]);
    let reported: Vec<_> = ran
        .stdout
        .lines()
        .filter(|line| line.contains("error host-pid"))
        .collect();
    assert!(
        reported.len() == 1 && reported[0].contains("web-300"),
        "{reported:?}"
    );
}
