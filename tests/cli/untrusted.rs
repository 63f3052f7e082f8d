//! A hostile repository cannot read or write outside itself, inject commands into a log, or escape enforced rules.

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
