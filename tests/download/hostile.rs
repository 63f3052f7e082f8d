//! What is refused before any program runs, and what happens without the programs.

use super::{Machine, release};

/// Without a `PATH`, any attempt to run a program shows as "is not installed".
fn download(machine: &Machine) -> seaworthy_testing::shell::Ran {
    machine.seaworthy("download").env("PATH", "/nowhere").run()
}

#[test]
fn unsafe_addresses_reach_no_program() {
    let machine = Machine::new();
    let dependencies = r#"[{name: a, version: "1;id", repository: "https://h.example"},
        {name: --flag, repository: "https://h.example"}, {name: b, repository: "https://h.example/$(id)"},
        {name: c, repository: "s3://bucket"}, {name: d, repository: "http://h.example"},
        {name: e, repository: "https://h.example#@h.example"}, {name: f, repository: "oci://h.example@other.test"}]"#;
    machine.add(
        "t/Chart.yaml",
        &format!("apiVersion: v2\nname: t\nversion: 1.0.0\ndependencies: {dependencies}"),
    );
    let bases = r#"["file:///etc/a.git", "git::ext::sh -c id", "git::/etc/a.git", "ssh://-oProxyCommand=id/a/b",
        "https://h.example/a/b?ref=--upload-pack=id"]"#;
    machine.add("k/kustomization.yaml", &format!("resources: {bases}"));
    machine.add(
        "seaworthy.yaml",
        "download-hosts: ['*.example', other.test]",
    );
    machine.write("central.yaml", "download-hosts: ['*.example']");
    let command = machine.seaworthy("download --config ../central.yaml");
    let ran = command.env("PATH", "/nowhere").run();
    ran.exits(1)
        .complains("downloads: 12 failed")
        .complains("plain HTTP needs `--plain-http`")
        .complains("`download-hosts` does not list `other.test`");
    assert!(!ran.stderr.contains("is not installed"), "{}", ran.stderr);
}

#[test]
fn a_missing_program_is_named_once() {
    let machine = Machine::new();
    machine.add(
        "a.yaml",
        &release("a", "https://charts.example", "1.0.0", "{}"),
    );
    machine.add(
        "b.yaml",
        &release("b", "oci://charts.example", "1.0.0", "{}"),
    );
    machine.add(
        "c.yaml",
        &release("c", "oci://charts.example", "${VERSION}", "{}"),
    );
    download(&machine).exits(1).complains(
        "`helm` is not installed; get it from https://helm.sh/docs/intro/install/ (and 1 more)",
    );
    machine
        .run("check")
        .exits(0)
        .says("c.yaml: chart `web` could not be downloaded: its address or version has a variable");
}

#[test]
fn a_pull_request_cannot_supply_the_downloads() {
    let machine = Machine::new();
    machine.add(".git/HEAD", "ref: refs/heads/main\n");
    machine.add(
        "a.yaml",
        &release("a", "https://charts.example", "1.0.0", "{}"),
    );
    let inside = machine
        .seaworthy("download")
        .env("SEAWORTHY_CACHE_DIR", "cache");
    inside.run().exits(2).complains("is in the repository");
    let beside = machine
        .seaworthy("check")
        .env("SEAWORTHY_CACHE_DIR", "../cache");
    beside.run().says("1 chart is not downloaded");
    if cfg!(unix) {
        machine.add("<downloads>/charts.example/web-1.0.0.tgz", "");
        download(&machine).exits(2).complains("is reserved");
    }
}

#[cfg(unix)]
#[seaworthy_testing::needs_program("git")]
#[test]
fn a_pull_request_cannot_make_the_base_name_an_address() {
    let machine = Machine::new();
    machine.add("t/Chart.yaml", "{apiVersion: v2, name: t, version: 1.0.0}");
    machine.commit("project");
    let metadata = "{apiVersion: v2, name: a, version: 1.0.0, dependencies: [{name: b, version: 1.0.0, repository: '@own'}]}";
    machine.write(
        "project/new/a.tgz",
        seaworthy_testing::archive(&[("a/Chart.yaml", metadata)]),
    );
    std::os::unix::fs::symlink("../new", machine.path("project/t/charts")).unwrap();
    machine.tool("project", "git add .");
    machine
        .run("download --diff-base main")
        .complains("no login was used");
}
