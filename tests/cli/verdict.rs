//! Exit codes.

use std::fs;

use super::{SOUND, folder, seaworthy};

#[test]
fn nothing_found_is_0() {
    let ran = seaworthy()
        .check(["--format", "full", "fixtures/store/checkout.yaml"])
        .run();
    ran.exits(0)
        .says("no findings: checked 2 objects in 1 file\n");
}

#[test]
fn an_error_is_1() {
    let ran = seaworthy().check(["fixtures/store/web.yaml"]).run();
    ran.exits(1).says("probe-port-undeclared");
}

#[test]
fn a_warning_exits_0_by_default() {
    let check = || seaworthy().check(["--select", "image-tag-mutable", "fixtures/store/web.yaml"]);
    check().run().exits(0).says("image-tag-mutable");
    check().args(["--fail-on", "warning"]).run().exits(1);
    check().args(["--fail-on", "info"]).run().exits(1);
}

#[test]
fn info_that_fails_the_run_gets_a_hint() {
    let check = || seaworthy().check(["--select", "cpu-limit-missing", "fixtures/store/web.yaml"]);
    let quiet = check().args(["--fail-on", "warning"]).run();
    quiet.exits(0).says("1 info");
    let told = check().args(["--fail-on", "info"]).run();
    told.exits(1).complains("add `--show info`");
    assert_eq!(told.stdout, quiet.stdout);
}

#[test]
fn fail_on_never_always_exits_0() {
    let ran = seaworthy()
        .check(["--fail-on", "never", "fixtures/store"])
        .run();
    ran.exits(0).says("privileged-container");
}

#[test]
fn a_syntax_error_exits_1() {
    let ran = seaworthy().check(["fixtures/broken/tab.yaml"]).run();
    ran.exits(1)
        .says("fixtures/broken/tab.yaml:4:1")
        .says("yaml-syntax-error");
}

#[test]
fn a_path_that_does_not_exist_is_2_and_named() {
    let ran = seaworthy()
        .check(["fixtures/store", "fixtures/harbor"])
        .run();
    ran.exits(2).complains("`fixtures/harbor` does not exist");
    assert_eq!(ran.stdout, "");
}

#[test]
fn an_unknown_flag_is_2() {
    seaworthy()
        .check(["--fix-everything"])
        .run()
        .exits(2)
        .complains("--fix-everything");
}

#[test]
fn a_report_that_cannot_be_written_is_2() {
    let ran = seaworthy()
        .check(["--output", "no/such/folder/report.txt", "fixtures/store"])
        .run();
    ran.exits(2).complains("no/such/folder/report.txt");
}

#[test]
fn a_configuration_of_nodes_is_linted() {
    let k3s = folder(&[(
        "config.yaml",
        "cluster-init: true\nkubelet-arg: [read-only-port=10255]\n",
    )]);
    let ran = seaworthy()
        .inside(k3s.path())
        .check(["--show", "coverage", "."])
        .run();
    ran.exits(0)
        .says("kubelet-read-only-port-enabled")
        .says("node configuration, not a Kubernetes object");
}

#[test]
fn an_empty_directory_is_1_unless_allowed() {
    let empty = folder(&[]);
    let bare = seaworthy().inside(empty.path()).check([]).run();
    bare.exits(0).complains("no Kubernetes object was found");
    let check = || seaworthy().inside(empty.path()).check(["."]);
    check()
        .run()
        .exits(1)
        .says("checked nothing")
        .complains("nothing was checked");
    check()
        .args(["--allow-empty"])
        .run()
        .exits(0)
        .says("checked nothing");
}

#[test]
fn a_directory_without_kubernetes_is_1() {
    let other = folder(&[
        ("ci.yaml", "on: push\njobs: {}\n"),
        ("words.txt", "hello\n"),
    ]);
    let ran = seaworthy().inside(other.path()).check(["."]).run();
    ran.exits(1)
        .complains("nothing was checked")
        .says("1 file holds no Kubernetes object");
}

#[test]
fn a_named_file_without_kubernetes_is_1_except_in_a_hook() {
    let other = folder(&[("ci.yaml", "on: push\njobs: {}\n")]);
    let check = || seaworthy().inside(other.path()).check(["ci.yaml"]);
    check().run().exits(1).says("checked nothing");
    check().env("PRE_COMMIT", "1").run().exits(0);
}

#[test]
fn an_empty_stream_is_1() {
    seaworthy()
        .check(["-"])
        .given("")
        .run()
        .exits(1)
        .complains("nothing was checked");
}

#[test]
fn a_chart_that_needs_values_is_1_and_says_what_to_type() {
    seaworthy()
        .check(["fixtures/helm/needs-values"])
        .run()
        .exits(1)
        .says("use `--values`");
}

#[test]
fn a_chart_that_needs_values_next_to_valid_manifests_exits_0() {
    let both = folder(&[
        ("checkout.yaml", SOUND),
        (
            "chart/Chart.yaml",
            "apiVersion: v2\nname: web\nversion: 1.0.0\n",
        ),
        ("chart/templates/web.yaml", "{{ fail \"set host\" }}\n"),
    ]);
    let ran = seaworthy().inside(both.path()).check(["."]).run();
    ran.exits(0)
        .says("checked 1 object in 1 file; 1 input could not be checked (use --show coverage)");
}

#[test]
fn help_and_version_are_0() {
    seaworthy().args(["--help"]).run().exits(0).says("check");
    seaworthy()
        .args(["check", "--help"])
        .run()
        .exits(0)
        .says("Exit codes: 0 = no findings");
    let version = format!("seaworthy {}\n", env!("CARGO_PKG_VERSION"));
    assert_eq!(seaworthy().args(["--version"]).run().stdout, version);
}

#[test]
#[cfg(unix)]
fn a_closed_pipe_is_not_an_error() {
    use std::process::{Command, Stdio};

    let many = folder(&[]);
    let pods: String = (0..3000)
        .map(|n| format!("---\napiVersion: v1\nkind: Pod\nmetadata: {{name: p{n}}}\nspec: {{hostPID: true, containers: [{{name: c, image: web}}]}}\n"))
        .collect();
    fs::write(many.path().join("pods.yaml"), pods).unwrap();
    let mut child = Command::new(env!("CARGO_BIN_EXE_seaworthy"))
        .args(["check", "--all", "--format", "concise"])
        .arg(many.path())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    drop(child.stdout.take());
    let output = child.wait_with_output().unwrap();
    assert_eq!(
        output.status.code(),
        Some(1),
        "the verdict stays what it is"
    );
    assert_eq!(String::from_utf8_lossy(&output.stderr), "");
}
