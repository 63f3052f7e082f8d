//! Remote bases and files, and the Git repositories that Flux and Argo CD name.

use seaworthy_testing::needs_program;

use super::{DEPLOYMENT, Machine};

const CHECK: &str = "check --download --plain-http --select default --show coverage";

fn settings(name: &str) -> String {
    format!("apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}}}\n")
}

/// Serves a repository with the tag `v1.0.0`. Its `base` has a Deployment `web`, and `chart` has a chart.
fn upstream(machine: &Machine, repository: &str, more_resources: &str) {
    let write = |path, text: &str| machine.write(&format!("served/{repository}/{path}"), text);
    let plain = DEPLOYMENT.replace("{{ .Release.Name }}", "web");
    write(
        "base/web.yaml",
        &plain.replace("{{ .Values.replicas | default 2 }}", "2"),
    );
    write(
        "base/kustomization.yaml",
        &format!("bases: [web.yaml, {more_resources}]"),
    );
    write(
        "chart/Chart.yaml",
        "{apiVersion: v2, name: web, version: 1.0.0}",
    );
    write("chart/templates/web.yaml", DEPLOYMENT);
    machine.commit(&format!("served/{repository}"));
    machine.tool(&format!("served/{repository}"), "git tag -am first v1.0.0");
}

fn application(name: &str, source: &str) -> String {
    format!(
        "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {{name: {name}, namespace: argocd}}\nspec:\n  \
         source: {source}\n  project: default\n  destination: {{name: in-cluster, namespace: {name}}}\n"
    )
}

#[needs_program("git")]
#[needs_program("curl")]
#[test]
fn a_remote_base_is_built_with_what_it_names_in_turn() {
    let machine = Machine::new();
    machine.write("served/extra.yaml", settings("extra"));
    upstream(
        &machine,
        "shop.git",
        &format!("'{}/extra.yaml'", machine.server.url),
    );
    let patch = "patches:\n  - patch: |\n      {apiVersion: apps/v1, kind: Deployment, metadata: {name: web},\n       spec: {replicas: many}}\n";
    machine.add(
        "kustomization.yaml",
        &format!("resources: ['URL/shop.git//base?ref=v1.0.0']\n{patch}"),
    );
    machine
        .run("check")
        .says("1 Git repository is not downloaded");
    let ran = machine.run(CHECK);
    ran.complains("downloads: 2 new")
        .says("kustomization.yaml:5:25: error")
        .says("checked 2 objects")
        .says("shop.git` at commit ")
        .keeps_quiet_about("warning");
    machine.run("render .").says("name: extra");

    machine.add(
        "kustomization.yaml",
        "resources:\n- URL/shop.git//base?ref=v9\n- URL/gone.yaml\n",
    );
    let ran = machine.run(CHECK);
    ran.says("kustomization.yaml:2:3: error build-failed")
        .says("has no revision `v9`");
    ran.says("kustomization.yaml:3:3: error build-failed")
        .says("gone.yaml` does not exist");
}

#[needs_program("git")]
#[test]
fn flux_and_argo_cd_deploy_from_other_repositories() {
    let machine = Machine::new();
    upstream(&machine, "shop.git", "");
    let commit = machine.tool("served/shop.git", "git rev-parse HEAD");
    let source = |revision: &str, rest| {
        format!("{{targetRevision: '{revision}', repoURL: 'URL/shop.git', {rest}}}")
    };
    let chart = source(
        commit.trim(),
        "path: chart, helm: {valuesObject: {replicsa: 3}}",
    );
    machine.add("argo/a.yaml", &application("a", &chart));
    machine.add(
        "argo/b.yaml",
        &application("b", &source("main", "path: later")),
    );
    machine.add(
        "argo/c.yaml",
        &application("c", &source("v7", "path: base")),
    );
    machine.add(
        "flux/shop.yaml",
        "apiVersion: source.toolkit.fluxcd.io/v1\nkind: GitRepository\nmetadata: {name: shop, namespace: shop}\n\
         spec: {url: 'URL/shop.git', interval: 1h, ref: {semver: 1.x}}\n---\n\
         apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: shop, namespace: shop}\n\
         spec: {path: base, interval: 1h, prune: true, sourceRef: {kind: GitRepository, name: shop}}\n",
    );
    machine
        .run(CHECK)
        .complains("downloads: 3 new, 1 failed")
        .says("`replicsa` has no effect")
        .says("path `later` of Application `b` does not exist")
        .says("argo/c.yaml:5:28: error build-failed")
        .says(&format!("at commit {:.12}", commit));

    machine.write("served/shop.git/later/a.yaml", settings("later"));
    machine.commit("served/shop.git");
    let ran = machine.run(CHECK);
    ran.complains("1 new, 2 up to date")
        .keeps_quiet_about("path `later`");
}

#[needs_program("git")]
#[needs_program("curl")]
#[test]
fn a_pull_request_cannot_read_with_the_logins_of_git_and_curl() {
    let machine = Machine::new();
    machine.write(
        "home/.netrc",
        "machine 127.0.0.1 login user password secret\n",
    );
    machine.write("served/private/a.yaml", settings("a"));
    upstream(&machine, "private/known.git", "");
    upstream(&machine, "private/other.git", "");
    machine.add(
        "a/kustomization.yaml",
        "resources: ['URL/private/known.git//base?ref=v1.0.0']",
    );
    machine.commit("project");
    machine.add(
        "a/kustomization.yaml",
        "resources: ['URL/private/known.git//base?ref=main']",
    );
    let others =
        "resources: ['URL/private/other.git//base', URL/private/a.yaml, 'git@127.0.0.1:a/b']";
    machine.add("b/kustomization.yaml", others);
    let header = format!(
        "'http.extraheader=Authorization: Basic {}'",
        super::servers::BASIC
    );
    let change = machine.seaworthy("download --plain-http --diff-base main");
    let ran = change.env("GIT_CONFIG_PARAMETERS", &header).run();
    ran.complains("3 failed").complains("SSH needs a login");
    machine.add(
        "b/kustomization.yaml",
        &others.replace(", 'git@127.0.0.1:a/b'", ""),
    );
    machine
        .run("download --plain-http --since main")
        .exits(0)
        .complains("2 new");
}

#[cfg(unix)]
#[needs_program("git")]
#[test]
fn a_link_in_a_repository_does_not_lead_out_of_it() {
    let machine = Machine::new();
    machine.write("home/secret.yaml", settings("from-outside"));
    machine.write("served/shop.git/base/inside.yaml", settings("from-inside"));
    for (name, target) in [
        ("in", "inside.yaml".into()),
        ("out", machine.path("home/secret.yaml")),
    ] {
        let directory = format!("served/shop.git/{name}");
        machine.write(
            &format!("{directory}/kustomization.yaml"),
            "resources: [link.yaml]",
        );
        let target = std::path::Path::new("../base").join(target);
        std::os::unix::fs::symlink(target, machine.path(&format!("{directory}/link.yaml")))
            .unwrap();
        machine.add(
            &format!("{name}/kustomization.yaml"),
            &format!("resources: ['URL/shop.git//{name}']"),
        );
    }
    machine.commit("served/shop.git");
    machine.run("download --plain-http").exits(0);
    machine.run("render in").says("from-inside");
    machine
        .run("render out")
        .exits(1)
        .keeps_quiet_about("from-outside");
}

#[needs_program("git")]
#[needs_program("curl")]
#[test]
fn a_download_cannot_replace_a_file_of_another() {
    let machine = Machine::new();
    upstream(&machine, "shop.git", "");
    let commit = machine.tool("served/shop.git", "git rev-parse HEAD");
    let namesake = format!("shop@{commit:.12}/base/web.yaml");
    machine.write(&format!("served/{namesake}"), settings("namesake"));
    let resources = format!("resources: ['URL/{namesake}', 'URL/shop.git//base']");
    machine.add("kustomization.yaml", &resources);
    machine.run("download --plain-http").exits(0);
    machine
        .run("render .")
        .says("name: namesake")
        .says("kind: Deployment");
}
