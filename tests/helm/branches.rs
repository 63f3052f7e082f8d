//! Branches that the defaults do not reach.

use seaworthy_testing::needs_program;
use seaworthy_testing::shell::typed;
use serde_json::Value;

use super::{METADATA, Repository, TEMPLATE};

/// The text of a case starts in line 10, inside the container.
const POD: &str = "apiVersion: v1
kind: Pod
metadata:
  name: {{ .Release.Name }}
spec:
  volumes: [{name: data, emptyDir: {}}]
  containers:
    - name: app
      image: registry.example/app:1.0.0
";

/// A chart with one mistake.
struct BrokenChart {
    values: &'static str,
    template: &'static str,
    /// The line and the rule.
    finding: (u64, &'static str),
    /// The fewest values that show it.
    with: &'static str,
    /// What Helm prints with those values, and not without them.
    helm_prints: &'static str,
}

#[rustfmt::skip]
const BROKEN: &[BrokenChart] = &[
    BrokenChart {
        values: "{cache: {enabled: false}, debug: false}",
        template: "{{- if .Values.debug }}\n      args: [-v]\n{{- end }}{{ if .Values.cache.enabled }}\n      volumeMounts: [{name: cache, mountPath: /cache}]\n{{- end }}",
        finding: (13, "volume-mount-invalid"),
        with: "`cache.enabled=true`",
        helm_prints: "mountPath: /cache",
    },
    BrokenChart {
        values: "secure: true",
        template: "{{- if not .Values.secure }}\n      args: [{{ .Values.plain.port }}]\n{{- end }}",
        finding: (11, "chart-render-failed"),
        with: "`secure=false`",
        helm_prints: "nil pointer evaluating",
    },
    BrokenChart {
        values: "mode: server",
        template: "{{- if eq .Values.mode \"batch job\" }}\n  restartPolicy: Once\n{{- end }}",
        finding: (11, "schema-violated"),
        with: "`mode=batch job`",
        helm_prints: "restartPolicy: Once",
    },
    BrokenChart {
        values: "nodeSelector: {}",
        template: "{{- with .Values.nodeSelector }}\n  nodeSelector:\n    {{ toYaml . | indent 4 }}\n{{- end }}",
        finding: (12, "chart-render-failed"),
        with: "`nodeSelector` set",
        helm_prints: "YAML parse error",
    },
    // The sample is valid, but it lands beside its field.
    BrokenChart {
        values: "affinity: {}",
        template: "{{- with .Values.affinity }}\n  affinity:\n  {{- toYaml . | nindent 2 }}\n{{- end }}",
        finding: (12, "field-unknown"),
        with: "`affinity` set",
        helm_prints: "  affinity:\n  nodeAffinity:",
    },
    BrokenChart {
        values: "{metrics: {enabled: false, tls: false}, other: false}",
        template: "{{- if .Values.other }}{{ end }}{{ if .Values.metrics.enabled }}{{ if .Values.metrics.tls }}\n      ports: [{containerPort: https}]\n{{- end }}{{ end }}",
        finding: (11, "schema-violated"),
        with: "`metrics.enabled=true` and `metrics.tls=true`",
        helm_prints: "containerPort: https",
    },
    BrokenChart {
        values: "{login: false, user: ''}",
        template: "{{- if .Values.login }}\n      args: [{{ required \"set user\" .Values.user }}]\n      stdin: always\n{{- end }}",
        finding: (12, "schema-violated"),
        with: "`login=true` and `user` set",
        helm_prints: "stdin: always",
    },
    // Only the key with the dot is there to set.
    BrokenChart {
        values: "a.b: false",
        template: "{{- if index .Values \"a.b\" }}\n      tty: maybe\n{{- end }}",
        finding: (11, "schema-violated"),
        with: "`a\\.b=true`",
        helm_prints: "tty: maybe",
    },
    BrokenChart {
        values: "settings: false",
        template: "{{- if .Values.settings }}\n      envFrom: [{secretRef: {name: {{ .Release.Name }}-settings}}]\n{{- end }}",
        finding: (11, "secret-ref-not-found"),
        with: "`settings=true`",
        helm_prints: "release-settings",
    },
];

/// Charts that have no mistake, and why.
#[rustfmt::skip]
const SOUND: &[(&str, &str, &str)] = &[
    ("advice", "host: false", "{{- if .Values.host }}\n  hostNetwork: true\n  hostPID: true\n{{- end }}"),
    ("refused on purpose", "old: false", "{{- if .Values.old }}{{ fail \"use new\" }}\na: b: c\n{{- end }}"),
    ("an empty neighbor", "{tls: {enabled: false, name: ''}}", "{{- if .Values.tls.enabled }}\n      env: [{name: {{ .Values.tls.name | quote }}}]\n{{- end }}"),
    ("an invented value", "policy: ''", "{{- with .Values.policy }}\n      imagePullPolicy: {{ . }}\n{{- end }}"),
    ("an invented mount", "mounts: []", "{{- with .Values.mounts }}\n      volumeMounts: {{ toJson . }}\n{{- end }}"),
    ("a name that users bring", "own: false", "{{- if .Values.own }}\n      envFrom: [{secretRef: {name: settings}}]\n{{- end }}"),
    (
        "an object that users bring",
        "create: true",
        "  serviceAccountName: {{ .Release.Name }}\n{{- if .Values.create }}\n---\n{apiVersion: v1, kind: ServiceAccount, metadata: {name: {{ .Release.Name }} }}\n{{- end }}",
    ),
    ("items that get a name", "extra: []", "{{- range $i, $c := .Values.extra }}\n    - tty: true\n      {{- toYaml $c | nindent 6 }}\n{{- end }}"),
    ("more fields of an item", "extra: {}", "{{- with .Values.extra }}\n      {{- toYaml . | nindent 6 }}\n{{- end }}"),
    (
        "a mapping that is passed on",
        "context: {privileged: false, allowPrivilegeEscalation: false}",
        "      securityContext: {{ toJson .Values.context }}\n{{- if or .Values.context.privileged .Values.context.seLinuxOptions }}\n      tty: true\n{{- end }}",
    ),
    ("a list with a known item", "apis: []", "{{- if or (has \"v1\" .Values.apis) .Values.apis }}\n      tty: true\n{{- end }}"),
    ("more fields of an item, without a default", "extra:", "{{- with .Values.extra }}\n      {{- toYaml . | nindent 6 }}\n{{- end }}"),
    ("a text that is still null", "{enabled: false, text: null}", "{{- if .Values.enabled }}\n      workingDir: |\n{{ .Values.text | indent 8 }}\n{{- end }}"),
    ("a text with a grammar", "port: ''", "{{- with .Values.port }}\n      workingDir: /{{ (urlParse (printf \"http://a:%s\" .)).hostname }}\n{{- end }}"),
    ("a text of YAML", "extra: ''", "{{- with .Values.extra }}\n      env:\n        {{- tpl . $ | nindent 8 }}\n{{- end }}"),
];

fn chart(values: &str, template: &str) -> Repository {
    Repository::with(&[
        ("t/values.yaml", values),
        (TEMPLATE, &format!("{POD}{template}\n")),
    ])
}

fn errors(repository: &Repository) -> Vec<Value> {
    let report = repository.run("check --format json").json();
    let findings = report["findings"].as_array().unwrap().iter();
    findings
        .filter(|finding| finding["severity"] == "error")
        .cloned()
        .collect()
}

fn only_error(case: &BrokenChart) -> (Repository, Value) {
    let repository = chart(case.values, case.template);
    let mut errors = errors(&repository);
    assert_eq!(errors.len(), 1, "{}\n{errors:#?}", case.template);
    (repository, errors.remove(0))
}

#[test]
fn a_finding_has_the_line_of_the_template_and_the_fewest_values() {
    for case in BROKEN {
        let (_, finding) = only_error(case);
        let (line, rule) = case.finding;
        let message = finding["message"].as_str().unwrap();
        assert!(
            finding["path"] == TEMPLATE
                && finding["start"]["line"] == line
                && finding["rule"] == rule
                && message.ends_with(&format!("(with {})", case.with)),
            "{}\n{finding:#}",
            case.template
        );
    }
}

#[needs_program("helm")]
#[needs_program("sh")]
#[test]
fn the_command_in_the_help_shows_the_mistake_with_helm() {
    for case in BROKEN {
        let (repository, finding) = only_error(case);
        let shows = |command: &str| {
            let ran = typed("sh")
                .inside(&repository.0)
                .args(["-c", command])
                .run();
            (ran.stdout + &ran.stderr).contains(case.helm_prints)
        };
        let command = finding["help"].as_str().unwrap().lines().last().unwrap();
        assert!(shows(command), "{command}");
        assert!(!shows("helm template release ./t"), "{}", case.template);
    }
}

#[test]
fn only_what_is_broken_is_reported() {
    for (why, values, template) in SOUND {
        let ran = chart(values, template).run("check --format concise --all --show coverage");
        let is_explored = ran.stdout.contains("reached 1 of 1 branches");
        assert!(
            ran.code == Some(0) && is_explored && !ran.stdout.contains("(with "),
            "{why}\n{}",
            ran.stdout
        );
    }
}

#[test]
fn the_schema_limits_the_values_and_coverage_names_what_is_left() {
    let repository = chart(BROKEN[2].values, BROKEN[2].template);
    let schema = r#"{"properties": {"mode": {"enum": ["server"]}}}"#;
    repository.write("t/values.schema.json", schema);
    repository
        .run("check --format concise --show coverage")
        .exits(0)
        .says("chart `t`: reached 0 of 1 branches\n  not reached: t/templates/pod.yaml, line 11\n");
}

#[test]
fn a_chart_that_needs_values_starts_from_those_that_it_has() {
    let demand =
        "{{ if not (hasPrefix \"eu-\" .Values.region) }}{{ fail \"set region\" }}{{ end }}";
    let repository = chart(
        "{region: '', mode: server}",
        &format!("{}{demand}", BROKEN[2].template),
    );
    repository.write(
        "t/templates/a.yaml",
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}",
    );
    repository
        .run("check --show coverage")
        .exits(0)
        .says("; it does not render");
    repository.write("t/ci/a-values.yaml", "region: eu-north");
    let command = "./t --values t/ci/a-values.yaml --set-json 'mode=\"batch job\"'";
    repository.run("check --format full").exits(1).says(command);
}

#[test]
fn the_configuration_turns_exploring_off() {
    let (repository, _) = only_error(&BROKEN[0]);
    repository.write("seaworthy.yaml", "explore-charts: false");
    repository.run("check").exits(0);
}

#[test]
fn a_comment_suppresses_a_finding_in_a_branch() {
    let comment = "Once {{/* seaworthy: ignore[schema-violated] a webhook replaces it */}}";
    let template = BROKEN[2].template.replace("Once", comment);
    chart(BROKEN[2].values, &template).run("check").exits(0);
}

#[test]
fn charts_of_others_are_not_explored() {
    let (repository, _) = only_error(&BROKEN[0]);
    repository.write("seaworthy.yaml", "purposes: {vendored: [t/**]}");
    repository.run("check").exits(0);

    let repository = Repository::with(&[
        (
            "t/charts/sub/Chart.yaml",
            &METADATA.replace("name: t", "name: sub"),
        ),
        (
            "t/charts/sub/templates/a.yaml",
            "{{ if .Values.on }}a: b: c{{ end }}",
        ),
        (
            "t/Chart.yaml",
            &format!(
                "{METADATA}dependencies: [{{name: sub, version: 0.1.0, repository: 'https://charts.example'}}]"
            ),
        ),
    ]);
    repository.run("check").exits(0);
}

#[test]
fn a_name_with_that_of_the_release_must_come_from_the_chart() {
    let ingress = "---\n{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: a}, spec: {defaultBackend: {service: {name: NAME, port: {number: 80}}}}}";
    let autoscaler = "---\n{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: a}, spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: NAME}}}";
    let binding = "---\n{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: a}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: NAME}}";
    for (rule, template) in [
        (
            "config-map-ref-not-found",
            "      envFrom: [{configMapRef: {name: NAME}}]",
        ),
        (
            "secret-ref-not-found",
            "      envFrom: [{secretRef: {name: NAME}}]",
        ),
        ("service-account-not-found", "  serviceAccountName: NAME"),
        ("ingress-backend-not-found", ingress),
        ("hpa-target-not-found", autoscaler),
        ("role-ref-not-found", binding),
    ] {
        for (name, expected) in [("{{ .Release.Name }}-x", &[rule][..]), ("release-x", &[])] {
            let errors = errors(&chart("", &template.replace("NAME", name)));
            let rules: Vec<_> = errors.iter().map(|error| &error["rule"]).collect();
            assert_eq!(rules, expected, "{name}");
        }
    }
}

#[test]
fn many_switches_end_at_a_limit_that_is_named() {
    let branch = |index| {
        format!("{{{{ if .Values.s{index} }}}}# {{{{ range 300 }}}}a{{{{ end }}}}{{{{ end }}}}\n")
    };
    let template: String = (0..1500).map(branch).collect();
    chart("", &template)
        .run("check --format concise --show coverage")
        .exits(0)
        .says("the search reached its limit");
}
