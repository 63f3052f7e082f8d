//! Findings in what kustomize, Flux and Argo CD build, and the places that they point at.

use seaworthy_testing::shell::Ran;

use super::{SOUND, folder, seaworthy};

/// The tag is at 11:39, the name of the container at 10:11.
pub(crate) const WEB: &str = "apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: app
          image: registry.example/web:latest
          resources: {limits: {memory: 1Gi}}
";

pub(crate) const BASE: (&str, &str) = ("base/kustomization.yaml", "resources: [web.yaml]\n");
pub(crate) const NORTH: (&str, &str) = (
    "north/kustomization.yaml",
    "resources: [../base]\nnamePrefix: north-\n",
);
pub(crate) const PINNED: (&str, &str) = (
    "south/kustomization.yaml",
    "resources: [../base]\nimages: [{name: registry.example/web, newTag: 1.0.0}]\n",
);

fn check(files: &[(&str, &str)], arguments: &str) -> Ran {
    let project = folder(files);
    let command = seaworthy().inside(&project).check([]);
    arguments
        .split(' ')
        .fold(command, |command, word| command.args([word]))
        .run()
}

/// `path:line:column` of each finding of a rule.
fn places(files: &[(&str, &str)], rule: &str) -> Vec<String> {
    let ran = check(
        files,
        &format!("--format concise --quiet --show info --all --select {rule} ."),
    );
    let findings = ran
        .stdout
        .lines()
        .filter(|line| line.contains(&format!(" {rule}")));
    findings
        .map(|line| line.split(": ").next().unwrap().to_owned())
        .collect()
}

fn flux(name: &str, more: &str) -> String {
    format!(
        "---\napiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {{name: {name}, namespace: flux-system}}\nspec:\n  \
         path: ./{name}\n  interval: 1h\n  prune: true\n  sourceRef: {{kind: GitRepository, name: flux-system}}\n  {more}\n"
    )
}

#[test]
fn a_finding_of_all_overlays_is_reported_once_in_the_base() {
    let files = [
        BASE,
        ("base/web.yaml", WEB),
        NORTH,
        (
            "south/kustomization.yaml",
            "resources: [../base]\nnamespace: south\n",
        ),
    ];
    assert_eq!(places(&files, "image-tag-mutable"), ["base/web.yaml:11:39"]);
    check(&files, ".")
        .keeps_quiet_about("(in `")
        .says("1 object in 1 file");
}

#[test]
fn a_finding_of_one_overlay_names_it() {
    let files = [BASE, ("base/web.yaml", WEB), NORTH, PINNED];
    check(&files, "--select image-tag-mutable .")
        .says("base/web.yaml:11:39")
        .says("(in `north`)");
    assert!(places(&[BASE, files[1], PINNED], "image-tag-mutable").is_empty());
}

#[test]
fn a_requested_overlay_shows_what_it_takes_from_its_base() {
    let files = [
        BASE,
        ("base/web.yaml", WEB),
        NORTH,
        PINNED,
        ("seaworthy.yaml", "select: [image-tag-mutable]\n"),
    ];
    check(&files, "north").says("base/web.yaml:11:39");
    check(&files, "base").says("(in `north`)");
    check(&files, "south")
        .exits(0)
        .keeps_quiet_about("image-tag-mutable");
}

#[test]
fn a_patch_is_blamed_for_what_it_sets_and_for_what_it_removes() {
    let patch = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n  template:\n    spec:\n      hostPID: true\n      containers:\n        - name: app\n          resources: null\n";
    let overlay = (
        "north/kustomization.yaml",
        "resources: [../base]\npatches: [{path: change.yaml}]\n",
    );
    let files = [
        BASE,
        ("base/web.yaml", WEB),
        overlay,
        ("north/change.yaml", patch),
    ];
    assert_eq!(places(&files, "host-pid"), ["north/change.yaml:7:16"]);
    assert_eq!(
        places(&files, "resources-missing"),
        ["north/change.yaml:10:11"]
    );
    assert_eq!(places(&files, "probe-missing"), ["base/web.yaml:10:11"]);
    let ignoring = format!("# seaworthy: ignore-object[host-pid] reads /proc\n{WEB}");
    check(
        &[BASE, ("base/web.yaml", &ignoring), overlay, files[3]],
        ".",
    )
    .keeps_quiet_about("host-pid");
}

#[test]
fn a_comment_in_the_base_is_used_if_any_overlay_needs_it() {
    let web = WEB.replace(
        ":latest",
        ":latest # seaworthy: ignore[image-tag-mutable] nightly",
    );
    check(&[BASE, ("base/web.yaml", &web), NORTH, PINNED], ".")
        .keeps_quiet_about("image-tag-mutable");
    check(
        &[BASE, ("base/web.yaml", &web), PINNED],
        "--select all --show info .",
    )
    .says("suppression-ineffective");
}

#[test]
fn overrides_and_excludes_apply_to_built_objects() {
    let ignore = |path| {
        format!("overrides: [{{paths: ['{path}/**'], rules: {{image-tag-mutable: off}}}}]\n")
    };
    for configuration in [
        ignore("base"),
        ignore("north"),
        "exclude: [base]\n".to_owned(),
    ] {
        check(
            &[
                BASE,
                ("base/web.yaml", WEB),
                NORTH,
                ("seaworthy.yaml", &configuration),
            ],
            ".",
        )
        .exits(0)
        .keeps_quiet_about("image-tag-mutable");
    }
}

#[test]
fn generated_secrets_stay_masked() {
    let kustomization =
        "secretGenerator:\n  - {name: Db, literals: [password=tiger-lily-42], envs: [db.env]}\n";
    let files = [
        ("kustomization.yaml", kustomization),
        ("db.env", "PASSWORD=tiger-lily-43\nTOKEN=tiger-lily-44\n"),
    ];
    for format in ["full", "json", "sarif", "html"] {
        check(
            &files,
            &format!("--select all --show info --all --format {format} ."),
        )
        .says("resource-name-invalid")
        .keeps_quiet_about("tiger-lily");
    }
}

#[test]
fn a_remote_base_is_a_gap_that_fails_only_on_request() {
    let base = (
        "base/kustomization.yaml",
        "resources: [settings.yaml, 'https://git.example/shop?ref=v1.0.0']\n",
    );
    let files = [
        base,
        ("base/settings.yaml", SOUND),
        NORTH,
        PINNED,
        ("seaworthy.yaml", "fail-on-gaps: true\n"),
    ];
    let ran = check(&files[..4], "--show coverage .");
    assert_eq!(
        ran.exits(0).stdout.matches("git.example/shop").count(),
        1,
        "{}",
        ran.stdout
    );
    check(&files, ".").exits(1).complains("fail-on-gaps");
}

#[test]
fn files_are_still_checked_if_the_build_fails() {
    let files = [
        (
            "base/kustomization.yaml",
            "resources: [gone.yaml, web.yaml]\n",
        ),
        ("base/web.yaml", WEB),
    ];
    assert_eq!(
        places(&files, "build-failed"),
        ["base/kustomization.yaml:1:13"]
    );
    assert_eq!(places(&files, "image-tag-mutable"), ["base/web.yaml:11:39"]);
    check(
        &[
            files[0],
            files[1],
            (".gitignore", "gone.yaml\n"),
            (".git/HEAD", ""),
        ],
        ".",
    )
    .exits(0)
    .keeps_quiet_about("build-failed");
}

#[cfg(unix)]
#[test]
fn a_build_reads_nothing_outside_the_repository() {
    for path in ["../outside.yaml", "link", ".git/config"] {
        let kustomization = format!("configMapGenerator: [{{name: a, files: [{path}]}}]\n");
        let disk = folder(&[
            ("outside.yaml", "private"),
            ("shop/.git/config", "private"),
            ("shop/kustomization.yaml", &kustomization),
        ]);
        std::os::unix::fs::symlink("../outside.yaml", disk.path().join("shop/link")).unwrap();
        seaworthy()
            .inside(&disk)
            .args(["render", "shop"])
            .run()
            .exits(1)
            .keeps_quiet_about("private");
    }
}

#[test]
fn flux_drops_the_quotes_of_a_variable_from_another_kustomization() {
    let cluster = flux(
        "apps",
        "targetNamespace: shop\n  postBuild: {substituteFrom: [{kind: ConfigMap, name: settings}]}",
    ) + &flux("settings", "targetNamespace: flux-system");
    let web = format!("{WEB}          env: [{{name: PORT, value: \"${{PORT}}\"}}]\n");
    let settings = SOUND.replace("currency: EUR", "PORT: '8080'");
    let files = [
        ("cluster/all.yaml", &*cluster),
        ("apps/web.yaml", &web),
        ("settings/settings.yaml", &settings),
    ];
    check(&files, "--format full .")
        .exits(1)
        .says("apps/web.yaml:13:37")
        .says("Flux drops");
    check(&files[..2], ".")
        .exits(0)
        .keeps_quiet_about("web.yaml:13");
}

#[test]
fn a_patch_of_a_parent_reaches_the_objects_of_its_children() {
    let patch = "patches: [{target: {kind: Kustomization}, patch: '[{op: add, path: /spec/images, value: [{name: registry.example/web, newTag: latest}]}]'}]";
    let web = WEB.replace("latest", "1.0.0");
    let files = [
        ("cluster/all.yaml", &*flux("apps", patch)),
        ("apps/base.yaml", &flux("base", "")),
        BASE,
        ("base/web.yaml", &web),
    ];
    assert_eq!(
        places(&files, "image-tag-mutable"),
        ["cluster/all.yaml:10:129"]
    );
}

#[test]
fn kustomizations_that_multiply_themselves_end_as_a_gap() {
    let copy = |letter: &str| {
        flux(
            "apps",
            &format!("postBuild: {{substitute: {{ID: '${{ID}}{letter}'}}}}"),
        )
        .replace("name: apps", &format!("name: 'x${{ID}}{letter}'"))
    };
    check(&[("apps/a.yaml", &copy("a"))], "--show coverage .").says("deploy each other");
}

#[test]
fn a_release_is_blamed_at_its_own_values() {
    let template = WEB.replace("latest", "{{ .Values.tag }}");
    let chart = [
        (
            "web/Chart.yaml",
            "apiVersion: v2\nname: web\nversion: 1.0.0\n",
        ),
        ("web/values.yaml", "tag: 1.0.0\n"),
        ("web/templates/web.yaml", &template),
    ];
    let flux = "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: web}\nspec:\n  chart: {spec: {chart: ./web, sourceRef: {kind: GitRepository, name: shop}}}\n  values:\n    tag: latest\n";
    let argo = "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: web}\nspec:\n  source:\n    repoURL: https://git.example/shop\n    path: web\n    helm:\n      values: |\n        tag: latest\n";
    for (release, place) in [(flux, "apps/web.yaml:7:10"), (argo, "apps/web.yaml:10:14")] {
        assert_eq!(
            places(
                &[&chart[..], &[("apps/web.yaml", release)]].concat(),
                "image-tag-mutable"
            ),
            [place]
        );
    }
}

#[test]
fn a_base_is_checked_as_written_for_key_order_and_credentials() {
    let base = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\ndata: {key: AKIAQ3EGRZ5J7T2VWXYB, id: a}\n";
    let overlay = "resources: [../base]\npatches: [{target: {name: web}, patch: '[{op: remove, path: /data/key}]'}]\n";
    let files = [
        BASE,
        ("base/web.yaml", base),
        ("north/kustomization.yaml", overlay),
    ];
    assert_eq!(places(&files, "credential-literal"), ["base/web.yaml:4:13"]);
    assert_eq!(places(&files, "key-unsorted"), ["base/web.yaml:4:35"]);
}

#[test]
fn a_cluster_that_deploys_itself_passes_its_variables_to_its_children() {
    let shared = flux("cluster", "postBuild: {substitute: {REGION: north}}")
        + &flux(
            "apps",
            "images: [{name: registry.example/web, newTag: 1.0.0}]",
        )
        .replace("./apps", "./${REGION}");
    let files = [
        (
            "cluster/kustomization.yaml",
            "resources: [../shared/all.yaml]\n",
        ),
        ("shared/all.yaml", &shared),
        BASE,
        ("base/web.yaml", WEB),
        NORTH,
    ];
    check(&files, ".")
        .says("3 objects")
        .keeps_quiet_about("image-tag-mutable");
}

#[test]
fn a_broken_overlay_does_not_expose_what_it_would_replace() {
    let overlay = PINNED.1.replace("../base", "../base, gone.yaml");
    check(&[BASE, ("base/web.yaml", WEB), (PINNED.0, &overlay)], ".")
        .says("build-failed")
        .keeps_quiet_about("image-tag-mutable");
}

#[test]
fn an_ignored_env_file_does_not_stop_the_build() {
    let overlay = format!(
        "{}secretGenerator: [{{name: db, envs: [.env]}}]\n",
        PINNED.1
    );
    let web = format!(
        "{WEB}          env: [{{name: A, valueFrom: {{secretKeyRef: {{name: db, key: A}}}}}}]\n"
    );
    let files = [
        BASE,
        ("base/web.yaml", &web),
        (PINNED.0, &overlay),
        (".gitignore", ".env\n"),
        (".git/HEAD", ""),
    ];
    check(&files, ".")
        .exits(0)
        .says("Git ignores it")
        .says("cpu-request-missing")
        .keeps_quiet_about("web.yaml:13");
}

#[test]
fn secrets_stay_masked_if_they_never_reach_an_object() {
    let failing = [
        (
            "kustomization.yaml",
            "secretGenerator: [{name: db, envs: [db.env]}]\n",
        ),
        ("db.env", "A=tiger-lily\nA=tiger-lily\n"),
    ];
    check(&failing, "--format full .")
        .says("db.env:2:1")
        .keeps_quiet_about("tiger-lily");
    let patch = "patches: [{patch: '{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {a: tiger-lily}}'}]\n";
    check(&[("kustomization.yaml", patch)], "--format full .")
        .says("kustomization.yaml:1:")
        .keeps_quiet_about("tiger-lily");
}

#[test]
fn a_base_in_utf_16_has_the_right_positions() {
    let disk = folder(&[BASE]);
    let bytes: Vec<_> = format!("\u{feff}{WEB}")
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    std::fs::write(disk.path().join("base/web.yaml"), bytes).unwrap();
    seaworthy()
        .inside(&disk)
        .check(["."])
        .run()
        .says("base/web.yaml:11:39");
}

#[test]
fn one_cluster_can_deploy_a_base_twice() {
    let cluster = flux("south", "") + &flux("north", "");
    let files = [("cluster/all.yaml", &*cluster), BASE, NORTH, PINNED];
    assert_eq!(
        places(
            &[&files[..], &[("base/web.yaml", WEB)]].concat(),
            "image-tag-mutable"
        ),
        ["base/web.yaml:11:39"]
    );
    let web = WEB.replace(
        ":latest",
        ":latest # seaworthy: ignore[image-tag-mutable] nightly",
    );
    check(&[&files[..], &[("base/web.yaml", &web)]].concat(), ".")
        .keeps_quiet_about("image-tag-mutable")
        .says("4 objects in 2 files");
}

#[test]
fn a_path_in_a_submodule_that_is_not_checked_out_is_a_gap() {
    let cluster = flux("a", "targetNamespace: a")
        + &flux("b", "targetNamespace: b")
        + &flux("shared", "").replace("./shared", "./shared/apps");
    let disk = folder(&[
        ("cluster/all.yaml", &cluster),
        ("a/a.yaml", SOUND),
        ("b/b.yaml", SOUND),
    ]);
    seaworthy().inside(&disk).check(["."]).run().exits(1);
    std::fs::create_dir(disk.path().join("shared")).unwrap();
    seaworthy()
        .inside(&disk)
        .check(["."])
        .run()
        .exits(0)
        .says("./shared/apps");
}
