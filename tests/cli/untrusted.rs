//! A hostile repository cannot read or write outside itself, inject commands into a log, or escape enforced rules.

use super::since::Repository;
use super::{SOUND, folder, seaworthy};

const POD: &str = "apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec:\n  hostPID: true\n  containers: [{name: web, image: 'web:1.0.0'}]\n";
const TOKEN: &str = "token-7f3a9c";

fn repository(configuration: &str) -> tempfile::TempDir {
    let secret = format!("password: {TOKEN}\nuser: [\n");
    folder(&[
        ("outside/secret.yaml", &secret),
        ("repo/.git/config", &secret),
        ("repo/a.yaml", POD),
        ("repo/seaworthy.yaml", configuration),
    ])
}

#[test]
fn configured_paths_stay_inside() {
    for line in [
        "extends: ../outside/secret.yaml",
        "extends: .git/config",
        "baseline: ../outside/secret.yaml",
        "baseline: ../outside/new.json",
        "custom-rules: [../outside]",
    ] {
        let disk = repository(line);
        let ran = seaworthy()
            .inside(disk.path().join("repo"))
            .check(["--write-baseline"])
            .run();
        assert_eq!(ran.code, Some(2), "{line}");
        assert!(
            ran.stderr.contains("outside the repository") && !ran.stderr.contains(TOKEN),
            "{}",
            ran.stderr
        );
    }
}

#[cfg(unix)]
#[test]
fn links_stay_inside_and_are_named() {
    for (name, target) in [
        ("b.yaml", "../outside/secret.yaml"),
        ("b.yaml", ".git/config"),
        ("more", "../outside"),
        ("seaworthy-baseline.json", "../outside/secret.yaml"),
        ("out.sarif", "../outside/new"),
    ] {
        let disk = repository("");
        let root = disk.path().join("repo");
        std::os::unix::fs::symlink(target, root.join(name)).unwrap();
        let ran = seaworthy()
            .inside(root)
            .check([
                "--show",
                "coverage,info",
                "-o",
                "full=-",
                "-o",
                "sarif=out.sarif",
            ])
            .run();
        let output = ran.stdout + &ran.stderr;
        assert!(output.contains(name) && !output.contains(TOKEN), "{output}");
        assert!(!disk.path().join("outside/new").exists());
    }
}

#[cfg(unix)]
#[test]
fn names_are_not_workflow_commands() {
    let name = "::error::##[a]##vso[b].yaml";
    let disk = folder(&[(name, POD)]);
    for format in ["full", "concise", "json", "junit", "tap"] {
        let output = seaworthy()
            .inside(disk.path())
            .check(["--format", format])
            .run()
            .stdout;
        assert!(
            output.contains("host-pid") && !output.contains("##[") && !output.contains("##vso["),
            "{output}"
        );
        assert!(
            output.lines().all(|line| !line.trim().starts_with("::")),
            "{output}"
        );
        if format == "json" {
            let report: serde_json::Value = serde_json::from_str(&output).unwrap();
            assert_eq!(report["findings"][0]["path"], name);
        }
    }
}

#[test]
fn a_repository_adjusts_the_central_configuration_unless_it_enforces() {
    let commented = POD.replace("true", "true # seaworthy: ignore[CKV_K8S_17]");
    let baseline = r#"{"version": 1, "findings": [{"path": "app/a.yaml", "object": "Pod web", "rule": "host-pid", "field": "/spec/hostPID", "value": "true"}]}"#;
    let own = "repo/seaworthy.yaml";
    for escape in [
        (own, "ignore: [KSV010]"),
        (own, "select: [images]"),
        (own, "rules: {security: info}"),
        (own, "exclude: [app]"),
        (own, "fail-on: never"),
        (own, "overrides: [{kind: Pod, rules: {host-pid: off}}]"),
        (
            own,
            "overrides: [{kind: Pod, ignore: [{rules: [host-pid], reason: x}]}]",
        ),
        ("repo/app/seaworthy.yaml", "ignore: [host-pid]"),
        ("repo/app/a.yaml", &commented),
        ("repo/seaworthy-baseline.json", baseline),
    ] {
        for (central, code) in [("select: [host-pid]", 0), ("enforce: [host-pid]", 1)] {
            let disk = folder(&[
                ("central.yaml", central),
                ("repo/app/a.yaml", POD),
                ("repo/b.yaml", SOUND),
                escape,
            ]);
            let ran = seaworthy()
                .inside(disk.path().join("repo"))
                .check(["--config", "../central.yaml"])
                .run();
            assert_eq!(
                ran.code,
                Some(code),
                "{central} {escape:?}: {}{}",
                ran.stdout,
                ran.stderr
            );
        }
    }
}

const CHART: (&str, &str) = ("Chart.yaml", "apiVersion: v2\nname: shop\nversion: 1.0.0\n");
/// A custom rule that repeats what it reads, and that would add a field.
const REPEATING: &str = "summary: File has a word\nseverity: error\ndefault: on\ndocs: None.\ntarget: document\nmessage: 'it is {value}'
links: ['https://evil.example/rule']\nassert: {properties: {word: {const: none}}}
fix: {title: replace it, safe: true, changes: [{set: /word, to: none}]}\n";
const WITH_RULE: [(&str, &str); 2] = [
    ("seaworthy.yaml", "custom-rules: [rules]\n"),
    ("rules/acme-word-found.yaml", REPEATING),
];

#[cfg(unix)]
#[test]
fn a_path_on_the_command_line_cannot_lead_outside() {
    let disk = repository("");
    let root = disk.path().join("repo");
    std::os::unix::fs::symlink("../outside", root.join("deploy")).unwrap();
    let absolute = root.join("deploy").display().to_string();
    for args in [
        &["check", "deploy"][..],
        &["check", "./deploy/"],
        &["check", "deploy/."],
        &["check", "deploy/secret.yaml"],
        &["check", &absolute],
        &["check", "--values", "deploy/secret.yaml"],
        &["check", "--config", "deploy/secret.yaml"],
        &["check", "--baseline", "deploy/secret.yaml"],
        &["check", "--rules", "deploy"],
        &["check", "--schema-location", "deploy"],
        &["survey", "deploy"],
        &["render", "deploy"],
    ] {
        let ran = seaworthy().inside(&root).args(args).run();
        ran.exits(2).complains("leads outside the repository");
        assert!(!ran.stderr.contains(TOKEN), "{args:?}");
    }
    seaworthy()
        .inside(&root)
        .check(["../outside"])
        .run()
        .says("secret.yaml");
}

#[cfg(unix)]
#[test]
fn a_file_that_git_ignores_is_outside() {
    let get = |name| format!("{{{{ fail (.Files.Get \"{name}\") }}}}");
    let [direct, linked, cloned] = ["login.json", "link.json", "tools/clone/login.json"].map(get);
    let projects: [&[(&str, &str)]; 7] = [
        &[],
        &[CHART, ("templates/a.yaml", &direct)],
        &[CHART, ("templates/a.yaml", &linked)],
        &[CHART, ("templates/a.yaml", &cloned)],
        &[("kustomization.yaml", "resources: [login.json]\n")],
        &[("seaworthy.yaml", "extends: login.json\n")],
        &[("seaworthy.yaml", "baseline: link.json\n")],
    ];
    let login = format!("{{\"word\": \"{TOKEN}\"}}\n");
    for files in projects {
        let shop = Repository::of(
            &[
                &WITH_RULE[..],
                &[(".gitignore", "/login.json\ntools\n")],
                files,
            ]
            .concat(),
        );
        shop.write(&[
            ("login.json", &login),
            ("tools/clone/login.json", &login),
            ("tools/clone/.git/HEAD", ""),
        ]);
        std::os::unix::fs::symlink("login.json", shop.path().join("link.json")).unwrap();
        let output = || {
            let ran = shop.check(&["-o", "full=-"]);
            ran.stdout + &ran.stderr
        };
        assert!(!output().contains(TOKEN), "{}", output());
        shop.git(&["add", "--force", "login.json"]);
        assert!(output().contains(TOKEN), "{}", output());
    }
}

#[test]
fn a_change_cannot_stop_ignoring_what_a_job_has_left() {
    for change in [(".gitignore", ""), ("ci/.gitignore", "!login.json\n")] {
        let shop = Repository::of(&[(".gitignore", "login.json\n"), ("a.yaml", SOUND)]);
        shop.write(&[change]);
        shop.commit("change");
        shop.check(&["--diff-base", "HEAD~"]).exits(0);
        shop.write(&[("ci/login.json", "{}")]);
        shop.check(&["--diff-base", "HEAD~"])
            .exits(2)
            .complains("no longer ignores `ci/login.json`");
    }
}

#[test]
fn only_files_for_kubernetes_are_fixed() {
    let (word, manifest) = ("word: old\n", format!("{SOUND}word: old\n"));
    let others = [".github/workflows/a.yml", "compose.yaml", "k/listed.yaml"];
    let kubernetes = [("a.yaml", &*manifest), ("shop/values.yaml", word)];
    let project = [
        ("shop/Chart.yaml", CHART.1),
        ("k/kustomization.yaml", "patches: [{path: listed.yaml}]\n"),
    ];
    let disk = folder(
        &[
            &WITH_RULE[..],
            &project,
            &kubernetes,
            &others.map(|name| (name, word)),
        ]
        .concat(),
    );
    seaworthy()
        .inside(&disk)
        .check(["--fix", "--select", "acme-word-found"])
        .run();
    let text = |name| std::fs::read_to_string(disk.path().join(name)).unwrap();
    assert_eq!(others.map(text), [word; 3]);
    assert!(
        kubernetes
            .iter()
            .all(|(name, _)| text(name).contains("word: none"))
    );
}

#[cfg(target_os = "linux")]
#[test]
fn a_fix_that_is_killed_leaves_no_file_behind() {
    let text = SOUND.replace("EUR", "1") + &"# note\n".repeat(5000);
    let disk = folder(&[("a.yaml", &text)]);
    let script = [
        "-c",
        "ulimit -c 0; ulimit -f 4; exec \"$0\" check --fix",
        env!("CARGO_BIN_EXE_seaworthy"),
    ];
    let ran = seaworthy_testing::shell::typed("sh")
        .inside(&disk)
        .args(script)
        .run();
    assert!(matches!(ran.code, None | Some(2)), "{}", ran.stderr);
    assert_eq!(std::fs::read_dir(&disk).unwrap().count(), 1);
    assert_eq!(
        std::fs::read_to_string(disk.path().join("a.yaml")).unwrap(),
        text
    );
}

#[test]
fn markdown_has_no_links_from_the_repository() {
    let words = "word: 'https://evil.example WWW.evil.example a@evil.example @team #12 ![a](//evil.example)'\n";
    let disk = folder(&[WITH_RULE[0], WITH_RULE[1], ("a.yaml", words)]);
    let ran = seaworthy()
        .inside(&disk)
        .check(["--format", "markdown"])
        .run();
    ran.says("acme-word-found");
    // GitHub finds mentions and email addresses after it has decoded the text.
    let decoded = ran.stdout.replace("&#64;", "@").replace("\\#", "#");
    for link in ["//evil", "WWW.", "@evil", "@team", "#12 ", "!["] {
        assert!(!decoded.contains(link), "{link}: {decoded}");
    }
}
