//! `check` in projects with charts.

mod branches;
mod environments;
mod lint;
mod mistakes;
mod oracle;

use std::fs;

use seaworthy_helm::RemoteChart;
use seaworthy_project::source::{CacheRecord, CachedContent, DownloadCache};
use seaworthy_testing::archive;
use seaworthy_testing::shell::{Ran, typed};
use tempfile::TempDir;

const METADATA: &str = "apiVersion: v2\nname: t\nversion: 0.1.0\n";

/// The name of the container is in line 7, the image in line 8.
const POD: &str = "apiVersion: v1
kind: Pod
metadata:
  name: {{ .Release.Name }}
spec:
  containers:
    - name: app
      image: registry.example/app:{{ .Values.tag }}
      resources: {{ toJson .Values.resources }}
";
const TEMPLATE: &str = "t/templates/pod.yaml";
const MUTABLE: &str = "--select image-tag-mutable";
const FAILED: &str = "--select chart-render-failed";
const DEPENDENCY: &str =
    "dependencies:\n  - {name: lib, version: ^1.0.0, repository: 'https://charts.example'}\n";

/// A chart `t` without findings, changed by some files, and its cache.
struct Repository(TempDir, TempDir);

impl Repository {
    fn with(files: &[(&str, &str)]) -> Self {
        let repository = Self(tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
        let base = [
            ("t/Chart.yaml", METADATA),
            ("t/values.yaml", "tag: v1.0.0\nresources: {}\n"),
            (TEMPLATE, POD),
        ];
        base.iter()
            .chain(files)
            .for_each(|(path, text)| repository.write(path, text));
        repository
    }

    fn write(&self, path: &str, bytes: impl AsRef<[u8]>) {
        let path = self.0.path().join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, bytes).unwrap();
    }

    fn run(&self, arguments: &str) -> Ran {
        typed(env!("CARGO_BIN_EXE_seaworthy"))
            .inside(&self.0)
            .env("SEAWORTHY_CACHE_DIR", self.1.path().to_str().unwrap())
            .args(arguments.split(' '))
            .run()
    }

    /// `path:line:column: severity` of each finding.
    #[track_caller]
    fn finds(&self, arguments: &str, expected: &[&str]) -> Ran {
        let ran = self.run(&format!(
            "check --format concise --all --show info {arguments}"
        ));
        let starts = ran
            .stdout
            .lines()
            .map(|line| line.split(' ').take(2).collect::<Vec<_>>().join(" "));
        let found: Vec<_> = starts
            .filter(|start| start.matches(':').count() == 3 && !start.starts_with(' '))
            .collect();
        assert!(
            found == expected && ran.code < Some(2),
            "{}{}",
            ran.stdout,
            ran.stderr
        );
        ran
    }
}

fn release(values: &str) -> String {
    format!(
        "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {{name: shop, namespace: shop}}\nspec:\n  values: {values}\n  \
         interval: 1h\n  chart: {{spec: {{chart: lib, version: 1.2.0, sourceRef: {{kind: HelmRepository, name: all}}}}}}\n---\n\
         apiVersion: source.toolkit.fluxcd.io/v1\nkind: HelmRepository\nmetadata: {{name: all, namespace: shop}}\nspec: {{url: 'https://charts.example'}}\n"
    )
}

fn download(repository: &Repository, name: &str, template: &str) {
    let files = [
        ("lib/Chart.yaml", "{name: lib, version: 1.2.0}"),
        (&format!("lib/templates/{name}"), template),
    ];
    cache(repository, &archive(&files));
}

/// Puts an archive into the cache, as version 1.2.0 of `lib`.
fn cache(repository: &Repository, archive: &[u8]) {
    let (cache, version) = (DownloadCache::at(repository.1.path()), "1.2.0".to_owned());
    let (staging, name) = (cache.stage().unwrap(), DownloadCache::content_name(archive));
    fs::write(staging.path().join("lib.tgz"), archive).unwrap();
    cache.keep(&staging.path().join("lib.tgz"), &name).unwrap();
    let chart = RemoteChart {
        repository: "https://charts.example".to_owned(),
        name: "lib".to_owned(),
        version: version.clone(),
    };
    let content = Some(CachedContent {
        name,
        version,
        is_public: true,
    });
    let record = CacheRecord {
        content,
        failure: None,
    };
    cache.save(&chart.remote(), &record).unwrap();
}

#[test]
fn a_finding_points_at_the_value_and_at_the_template() {
    let repository = Repository::with(&[
        ("t/values.yaml", "tag: latest\n"),
        ("t/ci/a-values.yaml", "resources: {}\n"),
        ("t/ci/b-values.yaml", ""),
    ]);
    for path in [".", "t", TEMPLATE, "t/values.yaml"] {
        repository.finds(&format!("{MUTABLE} {path}"), &["t/values.yaml:1:6: info"]);
    }
    assert!(
        repository
            .run(&format!("check --format full --show info {MUTABLE}"))
            .stdout
            .contains("t/templates/pod.yaml:8:")
    );
}

#[test]
fn only_ci_values_are_used_without_the_flag() {
    let repository = Repository::with(&[
        ("t/ci/edge-values.yaml", "tag: latest\n"),
        ("t/values-prod.yaml", "\ntag: main\n"),
    ]);
    let ran = repository.finds(
        &format!("{MUTABLE} --show sample"),
        &["t/ci/edge-values.yaml:1:6: info"],
    );
    assert!(ran.stdout.contains("only the values of a test cause it"));
    repository.finds(
        &format!("{MUTABLE} --values t/values-prod.yaml"),
        &["t/values-prod.yaml:2:6: warning"],
    );
}

#[test]
fn one_helper_that_breaks_ten_objects_is_one_finding() {
    let pods = "{{ range 10 }}\n---\napiVersion: v1\nkind: Pod\nmetadata: {name: p{{ . }}}\nspec: {{ include \"spec\" . | nindent 2 }}\n{{ end }}";
    let helper =
        "{{ define \"spec\" }}\nhostPID: true\ncontainers: [{name: a, image: 'a:1'}]\n{{ end }}";
    let repository = Repository::with(&[(TEMPLATE, pods), ("t/templates/_h.tpl", helper)]);
    repository.finds("--select host-pid", &["t/templates/_h.tpl:2:10: error"]);
    repository.finds(
        "--select host-pid t/templates/_h.tpl",
        &["t/templates/_h.tpl:2:10: error"],
    );
}

#[test]
fn an_error_shows_the_chain_of_includes() {
    let repository = Repository::with(&[
        ("t/templates/a.yaml", "\n\na: {{ include \"h\" . }}"),
        (
            "t/templates/_h.tpl",
            "{{ define \"h\" }}\n{{ .Values.a.b }}{{ end }}",
        ),
    ]);
    assert_eq!(
        repository
            .finds(FAILED, &["t/templates/_h.tpl:2:4: error"])
            .code,
        Some(1)
    );
    assert!(
        repository
            .run(&format!("check --format full {FAILED}"))
            .stdout
            .contains("t/templates/a.yaml:3:7")
    );
}

#[test]
fn bad_indentation_points_at_the_call_that_made_it() {
    for (template, place) in [
        ("a:\n  b: 1\n  {{- toYaml .Values | nindent 4 }}\n", "3:24"),
        ("a:\n  {{- toYaml .Values | nindent 4 }}\n  b: 1\n", "2:24"),
        ("a:\n  {{ toYaml .Values | indent 2 }}\n", "2:23"),
        ("a:\n  {{- toYaml .Values | nindent 2 }}\nb: c: d\n", "3:5"),
    ] {
        Repository::with(&[(TEMPLATE, template)])
            .finds(FAILED, &[&format!("{TEMPLATE}:{place}: error")]);
    }
}

#[test]
fn required_is_an_error_only_with_the_values_of_a_user() {
    let template = format!("{POD}  hostname: {{{{ required \"set host\" .Values.host }}}}\n");
    let repository = Repository::with(&[
        (TEMPLATE, &template),
        ("t/values.yaml", "tag: latest\n"),
        ("own.yaml", "tag: v2\n"),
    ]);
    let ran = repository.finds(
        &format!("{FAILED},image-tag-mutable"),
        &["t/values.yaml:1:6: info"],
    );
    assert!(ran.stdout.contains("needs values") && ran.code == Some(0));
    repository.finds(
        &format!("{FAILED} --values own.yaml"),
        &["t/templates/pod.yaml:10:16: error"],
    );
    repository.write("t/ci/a-values.yaml", "host: a\n");
    assert!(
        !repository
            .finds(FAILED, &[])
            .stdout
            .contains("needs values")
    );
}

#[test]
fn the_schema_is_checked_at_the_value() {
    let repository = Repository::with(&[
        (
            "t/values.schema.json",
            r#"{"properties": {"tag": {"type": "string"}}}"#,
        ),
        ("own.yaml", "tag: 2\n"),
    ]);
    repository.finds(
        &format!("{FAILED} --values own.yaml"),
        &["own.yaml:1:6: error"],
    );
}

#[test]
fn empty_resources_are_advice_for_the_author_and_a_warning_for_the_user() {
    let repository = Repository::with(&[
        (
            "t/templates/other.yaml",
            &POD.replace("Name }}", "Name }}-b"),
        ),
        ("own.yaml", "tag: v2\n"),
    ]);
    let select = "--select memory-request-missing,cpu-request-missing,memory-limit-missing";
    repository.finds(select, &["t/values.yaml:2:1: info"]);
    assert!(
        repository
            .run(&format!(
                "check --format concise {select} --values own.yaml"
            ))
            .stdout
            .contains(" warning ")
    );
}

#[test]
fn comments_in_templates_and_values_suppress() {
    let (comment, select) = (
        "seaworthy: ignore[image-tag-mutable] nightly",
        format!("{MUTABLE},suppression-ineffective"),
    );
    for template in [
        POD.replace(
            "      image",
            &format!("      {{{{- /* {comment} */}}}}\n      image"),
        ),
        POD.replace("tag }}", &format!("tag }}}} {{{{/* {comment} */}}}}")),
        POD.replace("tag }}", &format!("tag }}}} # {comment}")),
        format!(
            "{{{{/* {} */}}}}\n{POD}",
            comment.replace("ignore", "ignore-object")
        ),
    ] {
        Repository::with(&[(TEMPLATE, &template), ("t/values.yaml", "tag: latest\n")])
            .finds(&select, &[]);
    }
    let values = format!(
        "tag: latest # {comment}\nold: 1 # seaworthy: ignore[chart-value-unused] for a script\n"
    );
    Repository::with(&[("t/values.yaml", &values)])
        .finds(&format!("{select},chart-value-unused"), &[]);
    let elsewhere = format!("{{{{/* {comment} */}}}}\n{POD}");
    Repository::with(&[(TEMPLATE, &elsewhere), ("t/values.yaml", "tag: latest\n")])
        .finds(&select, &["t/values.yaml:1:6: info"]);
}

#[test]
fn a_missing_dependency_is_a_gap_until_it_is_downloaded() {
    let template = POD.replace(
        "resources: {{ toJson .Values.resources }}",
        "{{- include \"lib.rest\" . | nindent 6 }}",
    );
    let repository = Repository::with(&[
        ("t/Chart.yaml", &format!("{METADATA}{DEPENDENCY}")),
        (
            "t/Chart.lock",
            "dependencies: [{name: lib, version: 1.2.0}]",
        ),
        ("t/values.yaml", "tag: latest\n"),
        (TEMPLATE, &template),
    ]);
    let select = format!("{FAILED},image-tag-mutable,memory-limit-missing");
    let ran = repository.finds(&select, &["t/values.yaml:1:6: info"]);
    assert!(ran.stdout.contains("1 chart is not downloaded") && ran.code == Some(0));
    repository.write("seaworthy.yaml", "fail-on-gaps: true\n");
    assert_eq!(repository.run("check").code, Some(1));

    download(
        &repository,
        "_h.tpl",
        "{{ define \"lib.rest\" }}args: [a]{{ end }}",
    );
    assert_eq!(
        repository
            .finds(
                &select,
                &[
                    "t/templates/pod.yaml:7:7: warning",
                    "t/values.yaml:1:6: info"
                ]
            )
            .code,
        Some(0)
    );
}

#[test]
fn a_release_is_checked_at_its_inline_values() {
    let repository = Repository::with(&[("shop.yaml", &release("{tag: latest, resorces: {}}"))]);
    download(&repository, "pod.yaml", POD);
    repository.finds(
        &format!("{MUTABLE},chart-value-unused"),
        &["shop.yaml:5:17: warning", "shop.yaml:5:25: warning"],
    );
    download(
        &repository,
        "a.yaml",
        "{{ required \"set host\" .Values.host }}",
    );
    repository.finds(FAILED, &["shop.yaml:3:18: error"]);
    // The cluster might well have this CRD.
    download(
        &repository,
        "a.yaml",
        "{{ if not (.Capabilities.APIVersions.Has \"monitoring.coreos.com/v1\") }}{{ fail \"no CRD\" }}{{ end }}",
    );
    repository.finds(FAILED, &[]);
}

#[test]
fn charts_see_the_apis_of_a_real_cluster() {
    let template = "{{ $apis := .Capabilities.APIVersions }}{{ if or ($apis.Has \"policy/v1beta1\") (not ($apis.Has \"policy/v1/PodDisruptionBudget\")) }}{{ .a.b }}{{ end }}";
    let repository = Repository::with(&[("t/templates/a.yaml", template)]);
    repository.finds(FAILED, &[]);
    assert_eq!(
        repository
            .run(&format!("check {FAILED} --kubernetes-version 1.24"))
            .code,
        Some(1)
    );
}

#[test]
fn an_archive_is_checked_by_itself() {
    let repository = Repository::with(&[]);
    repository.write(
        "t.tgz",
        archive(&[
            ("t/Chart.yaml", METADATA),
            ("t/values.yaml", "tag: latest\n"),
            (TEMPLATE, POD),
        ]),
    );
    repository.finds(
        &format!("{MUTABLE} t.tgz"),
        &["t.tgz/values.yaml:1:6: info"],
    );
}

#[test]
fn a_changed_helper_of_a_library_leads_to_its_charts() {
    let helper = |value| format!("{{{{ define \"pid\" }}}}{value}{{{{ end }}}}");
    let repository = Repository::with(&[
        (
            "t/Chart.yaml",
            &format!(
                "{METADATA}{}",
                DEPENDENCY.replace("https://charts.example", "file://../lib")
            ),
        ),
        ("t/values.yaml", "tag: latest\n"),
        (
            TEMPLATE,
            &format!("{POD}  hostPID: {{{{ include \"pid\" . }}}}\n"),
        ),
        (
            "lib/Chart.yaml",
            "{apiVersion: v2, name: lib, version: 1.0.0, type: library}",
        ),
        ("lib/templates/_h.tpl", &helper(false)),
    ]);
    for arguments in [
        "init -q",
        "add .",
        "-c user.name=a -c user.email=a@example.com -c commit.gpgsign=false commit -qm first",
    ] {
        assert_eq!(
            typed("git")
                .inside(&repository.0)
                .args(arguments.split(' '))
                .run()
                .code,
            Some(0)
        );
    }
    repository.write("lib/templates/_h.tpl", helper(true));
    repository.finds(
        &format!("{MUTABLE},host-pid --since HEAD"),
        &["lib/templates/_h.tpl:1:19: error"],
    );
}

#[test]
fn a_default_that_users_must_fill_is_not_an_error_but_a_typo_is() {
    let select = "--select image-reference-invalid,chart-render-failed";
    let template = POD.replace("registry.example/app", "{{ .Values.image }}");
    let repository = Repository::with(&[
        (TEMPLATE, &template),
        ("t/values.yaml", "tag: v1\nimage: ''\nuser:\n"),
    ]);
    repository.finds(select, &[]);
    repository.finds(
        &format!("{select} --show template"),
        &["t/values.yaml:1:6: error"],
    );
    repository.write("t/templates/a.yaml", "a: {{ .Values.user | b64enc }}");
    assert!(
        repository
            .finds(select, &[])
            .stdout
            .contains("needs values")
    );
    Repository::with(&[(TEMPLATE, &template)]).finds(select, &["t/values.yaml:1:6: error"]);
}

#[test]
fn an_incomplete_release_is_not_followed() {
    let template = release("{}").replace("chart: {spec", "{{ include \"lib.chart\" . }} {spec");
    Repository::with(&[
        ("t/Chart.yaml", &format!("{METADATA}{DEPENDENCY}")),
        ("t/templates/a.yaml", &template),
    ])
    .finds("--select build-failed", &[]);
}

#[test]
fn a_default_password_is_marked_in_the_values_and_not_shown() {
    let secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata:\n  password: {{ .Values.password | b64enc }}\n";
    let repository = Repository::with(&[
        (TEMPLATE, secret),
        ("t/values.yaml", "password: changeme\n"),
    ]);
    repository.finds(
        "--select chart-default-credential",
        &["t/values.yaml:1:11: warning"],
    );
    assert!(
        !repository
            .run("check --format full")
            .stdout
            .contains("changeme")
    );
}
