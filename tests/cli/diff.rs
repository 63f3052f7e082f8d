//! `seaworthy diff`, and the diffs in the Markdown report.

use seaworthy_testing::shell::Ran;

use super::seaworthy;
use super::since::Repository;

const SYNC: &str = "apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: flux-system, namespace: flux-system}
spec: {interval: 1m, path: ./apps, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
";
const RELEASE: &str = "apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: web, namespace: shop}
spec:
  interval: 1m
  chart: {spec: {chart: ./chart, reconcileStrategy: Revision, sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}}}
  values: {memory: 64Mi, code: marten, pin: otter, apiToken: badger}
";
const WORKER: &str = "apiVersion: acme.example/v1
kind: Worker
metadata:
  name: {{ .Release.Name }}
  labels: {helm.sh/chart: 'web-{{ .Chart.Version }}'}
  annotations: {checksum/config: '{{ toYaml .Values | sha256sum }}'}
spec:
  containers:
    - name: web
      image: web:1
      args: ['--pin={{ .Values.pin }}', '{{ .Values.apiToken }}', '--id={{ randAlpha 8 }}']
      resources: {limits: {memory: {{ .Values.memory }}}}
";
const SECRET: &str = "apiVersion: v1
kind: Secret
metadata: {name: {{ .Release.Name }}}
data: {pin: {{ .Values.pin | b64enc }}, host: {{ .Release.Name | b64enc }}}
stringData:
  db.ini: |
    [db]
    code = {{ .Values.code }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
  labels: {helm.sh/chart: 'web-{{ .Chart.Version }}'}
data:
  app.ini: |
    [web]
    pin = {{ .Values.pin }}
    threads = 4
";

fn shop() -> Repository {
    Repository::of(&[
        ("cluster/sync.yaml", SYNC),
        ("apps/web.yaml", RELEASE),
        (
            "chart/Chart.yaml",
            "apiVersion: v2\nname: web\nversion: 1.0.0\n",
        ),
        ("chart/values.yaml", "memory: 32Mi\npin: ''\napiToken: ''\n"),
        ("chart/templates/worker.yaml", WORKER),
        ("chart/templates/secret.yaml", SECRET),
    ])
}

fn diff(repository: &Repository, args: &[&str]) -> Ran {
    let typed = seaworthy().inside(repository.path());
    typed.args(["diff", "HEAD"]).args(args).run()
}

fn config_map(data: &str) -> String {
    format!("apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: settings}}\ndata: {data}\n")
}

#[test]
fn a_value_is_followed_to_the_objects_of_its_release() {
    let shop = shop();
    diff(&shop, &["--exit-code"])
        .exits(0)
        .says("no object changes");
    shop.edit("apps/web.yaml", "64Mi", "128Mi");
    diff(&shop, &[]).exits(0).says(
        "=== HelmRelease shop/web in cluster

changed Worker shop/web
@@ -13,4 +13,4 @@ spec.containers.resources.limits
       name: web
       resources:
         limits:
-          memory: 64Mi
+          memory: 128Mi
",
    );
    diff(&shop, &["--exit-code", "--color", "always"])
        .exits(1)
        .says("\x1b[32m+          memory: 128Mi\x1b[0m");
    let json = diff(&shop, &["--format", "json"]).json();
    let changes = json["changes"].as_array().unwrap();
    let worker = changes
        .iter()
        .find(|it| it["object"]["kind"] == "Worker")
        .unwrap();
    assert!(worker["action"] == "changed" && worker["deployer"]["kind"] == "HelmRelease");
    assert!(
        worker["diff"]
            .as_str()
            .unwrap()
            .ends_with("+          memory: 128Mi\n")
    );
}

#[test]
fn chart_labels_checksums_and_generated_values_are_left_out() {
    let shop = shop();
    shop.edit("chart/Chart.yaml", "1.0.0", "1.1.0");
    shop.edit("chart/values.yaml", "pin:", "unused: 1\npin:");
    shop.edit("chart/templates/worker.yaml", "randAlpha 8", "randAlpha 9");
    diff(&shop, &[])
        .says("only chart labels")
        .keeps_quiet_about("@@");
    shop.edit("chart/templates/worker.yaml", "--id=", "--key=");
    diff(&shop, &[]).says("-        - --id=(generated)\n+        - --key=(generated)\n");
    diff(&shop, &["--format", "markdown"])
        .keeps_quiet_about("helm.sh/chart")
        .keeps_quiet_about("checksum/");
}

#[test]
fn a_secret_is_masked_wherever_the_chart_prints_it() {
    let shop = shop();
    shop.edit(
        "apps/web.yaml",
        "otter, apiToken: badger",
        "stoat, apiToken: weasel",
    );
    let hides_all = |ran: &Ran| {
        for secret in [
            "marten", "otter", "stoat", "badger", "weasel", "b3R0ZXI", "c3RvYXQ",
        ] {
            ran.keeps_quiet_about(secret);
        }
    };
    for format in ["text", "markdown", "json"] {
        hides_all(
            diff(&shop, &["--format", format])
                .says("-  pin: ***")
                .says("threads = 4"),
        );
    }
    hides_all(
        shop.check(&["--diff-base", "HEAD", "--format", "markdown"])
            .says("+  pin: ***"),
    );
    // The name of the release is also in the Secret.
    diff(&shop, &[]).says("   name: web\n");
    // Only the base shows that the value becomes a Secret.
    shop.edit(
        "chart/templates/worker.yaml",
        "kind: Worker",
        "kind: {{ fail }}",
    );
    hides_all(diff(&shop, &[]).says("changed HelmRelease"));
}

#[test]
fn secrets_in_manifests_are_masked() {
    let secret =
        |fields| format!("apiVersion: v1\nkind: Secret\nmetadata: {{name: a}}\n{fields}\n");
    let custom = |spec| {
        format!("apiVersion: acme.example/v1\nkind: Shop\nmetadata: {{name: a}}\nspec: {spec}\n")
    };
    for text in [
        secret("stringData: {a: ANIMAL}"),
        secret("stringdata: {a: \"one\\nANIMAL\\n\"}"),
        secret("stringData: {pin:ANIMAL}"),
        secret("stringData: {a: Copy4ANIMAL}\n---") + &config_map("{a: 'see Copy4ANIMAL'}"),
        config_map("{a: \"user: b\\npassword: ANIMAL\\n\"}"),
        config_map("{a: \"{\\t\\\"password\\\": \\\"ANIMAL\\\"}\"}"),
        config_map("{a: 'postgres://shop:ANIMAL@db/shop'}"),
        custom("{env: [{value: ANIMAL, name: DB_PASSWORD}]}"),
        custom("{values: {secrets: {db: {a: ANIMAL}}}}"),
        custom("{extra: [{kind: Secret, data: {a: ANIMAL}}]}"),
        custom("{password: &a ANIMAL, args: [*a]}"),
    ] {
        let shop = Repository::of(&[("a.yaml", &text.replace("ANIMAL", "otter"))]);
        shop.write(&[("a.yaml", &text.replace("ANIMAL", "stoat"))]);
        diff(&shop, &[])
            .says("***")
            .keeps_quiet_about("otter")
            .keeps_quiet_about("stoat");
        shop.git(&["rm", "--quiet", "--force", "a.yaml"]);
        diff(&shop, &[]).says("deleted").keeps_quiet_about("otter");
    }
}

#[test]
fn objects_of_a_side_that_is_not_rendered_are_named_and_not_deleted() {
    let shop = shop();
    shop.edit(
        "chart/templates/worker.yaml",
        "kind: Worker",
        "kind: {{ fail }}",
    );
    let ran = diff(&shop, &["--exit-code"]);
    ran.exits(1)
        .says("not compared: Worker shop/web in cluster")
        .keeps_quiet_about("deleted");

    let base = [
        ("kustomization.yaml", "resources: [a.yaml]\n"),
        ("a.yaml", super::SOUND),
    ];
    let shop = Repository::of(&base);
    shop.edit("kustomization.yaml", "a.yaml", "a.yaml, missing.yaml");
    diff(&shop, &["--format", "markdown"])
        .says("one side could not be rendered: `ConfigMap settings`")
        .keeps_quiet_about("deleted");
}

#[test]
fn formatting_is_no_change_but_an_unknown_field_is_shown() {
    let shop = Repository::of(&[("a.yaml", &config_map("{a: b, c: d}"))]);
    shop.write(&[("a.yaml", &config_map("\n  c: 'd' # note\n  a: b"))]);
    diff(&shop, &["--exit-code"]).exits(0);
    shop.edit("a.yaml", "kind:", "imutable: true\nkind:");
    diff(&shop, &[])
        .says("rewritten ConfigMap")
        .says("+imutable: true");
}

#[test]
fn a_generated_config_map_is_compared_with_its_predecessor() {
    let generator = "configMapGenerator: [{name: settings, literals: [A=1, B=2]}]\n";
    let shop = Repository::of(&[("kustomization.yaml", generator)]);
    shop.edit("kustomization.yaml", "B=2", "B=3");
    diff(&shop, &[])
        .says("   A: \"1\"\n-  B: \"2\"\n+  B: \"3\"\n")
        .keeps_quiet_about("-kind:");
}

#[test]
fn a_password_in_a_generated_file_hides_only_its_line() {
    let generator = "configMapGenerator: [{name: settings, files: [app.yaml]}]\n";
    let file = "db:\n  password: otter\n  pool: 4\n";
    let shop = Repository::of(&[("kustomization.yaml", generator), ("app.yaml", file)]);
    shop.edit("app.yaml", "4", "8");
    diff(&shop, &[])
        .says("+      pool: 8")
        .keeps_quiet_about("otter");
}

#[test]
fn text_from_the_repository_is_never_markup_or_a_command() {
    let text = r#"{a: "```\n````\n</details><img src=x>\n::error::a\n##[group]a\n\e[2Ja\rb\n"}"#;
    let name = "<img src=x>\n\n@team/a.yaml";
    let shop = Repository::of(&[(name, &config_map(text))]);
    shop.write(&[(name, &config_map(&text.replace("</", "x\\n</")))]);
    for format in ["text", "markdown", "json"] {
        let ran = diff(&shop, &["--format", format]);
        ran.says("error").keeps_quiet_about("##[");
        assert!(!ran.stdout.contains(['\x1b', '\r']));
        assert!(!ran.stdout.lines().any(|line| line.trim().starts_with("::")));
    }
    let markdown = diff(&shop, &["--format", "markdown"]).stdout;
    let parts: Vec<_> = markdown.split("\n`````").collect();
    assert!(
        parts.len() == 3 && !parts[0].contains("<img") && !parts[2].contains("<img"),
        "{markdown}"
    );
}

#[test]
fn a_huge_diff_is_cut_off_and_leaves_room_for_a_small_one() {
    let lines: String = (0..4000)
        .map(|at| format!("\n  key-{at}: old ##[ value"))
        .collect();
    let small = config_map("{a: old}").replace("settings", "z");
    let both = format!("{}---\n{small}", config_map(&lines));
    let shop = Repository::of(&[("a.yaml", &both)]);
    shop.edit("a.yaml", "old", "new");
    let ran = shop.check(&["--diff-base", "HEAD", "--format", "markdown"]);
    ran.says("more lines; run `seaworthy diff`")
        .says("+  a: new\n");
    assert!(
        (30_000..65_000).contains(&ran.stdout.len()),
        "{}",
        ran.stdout.len()
    );
}

#[test]
fn aliases_cannot_make_a_diff_endless() {
    let level = |at: usize| format!("a{at}: &a{at} [*a{0}, *a{0}, *a{0}]", at - 1);
    let levels: Vec<_> = (1..8).map(level).collect();
    let spec = format!("{{a0: &a0 {}, {}}}", "x".repeat(500), levels.join(", "));
    let shop = Repository::of(&[("a.yaml", super::SOUND)]);
    shop.write(&[(
        "b.yaml",
        &format!("apiVersion: acme.example/v1\nkind: Shop\nmetadata: {{name: a}}\nspec: {spec}\n"),
    )]);
    assert!(diff(&shop, &[]).exits(0).stdout.len() < 1000);
}
