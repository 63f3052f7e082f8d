//! Charts from HTTP repositories and OCI registries.

use std::process::{Command, Stdio};
use std::{fs, thread};

use seaworthy_testing::{archive, needs_program};

use super::servers::{OciRegistry, wait_until};
use super::{DEPLOYMENT, Machine, chart, release};

const DOWNLOAD: &str = "download --plain-http";
const CHECK: &str = "check --download --plain-http";

/// Commits a release of version 1.0.0, changes it to `version`, and checks the change with an empty cache.
fn bump(template: &str, values: &str) -> seaworthy_testing::shell::Ran {
    let machine = Machine::new();
    machine.publish("charts", &[("1.0.0", DEPLOYMENT), ("2.0.0", template)]);
    machine.add("web.yaml", &release("web", "URL/charts", "1.0.0", values));
    machine.commit("project");
    machine.add("web.yaml", &release("web", "URL/charts", "2.0.0", values));
    let ran = machine.run(&format!("{CHECK} --diff-base main"));
    assert_eq!(machine.server.count("index.yaml"), 1);
    assert_eq!(
        machine.tool("project", "git status --short"),
        " M web.yaml\n"
    );
    ran
}

#[needs_program("helm")]
#[test]
fn a_bump_that_changes_the_selector_fails() {
    let ran = bump(&DEPLOYMENT.replace("app: web", "name: web"), "{}");
    ran.exits(1).says("error update-refused/immutable");
}

#[needs_program("helm")]
#[test]
fn a_bump_that_brings_an_error_fails() {
    let ran = bump(&format!("{DEPLOYMENT}      hostPID: true\n"), "{}");
    ran.exits(1).says("error host-pid");
}

#[needs_program("helm")]
#[test]
fn a_harmless_bump_passes_despite_old_findings() {
    let ran = bump(DEPLOYMENT, "{replicas: 3, obsolete: 1}");
    ran.exits(0).says("existing").complains("downloads: 2 new");
}

#[needs_program("helm")]
#[test]
fn a_key_that_the_new_version_does_not_read_is_a_warning() {
    let template = DEPLOYMENT.replace(".Values.replicas", ".Values.scale");
    bump(&template, "{replicas: 3, obsolete: 1}")
        .exits(1)
        .says("web.yaml:10:12: warning chart-value-unused/dropped")
        .keeps_quiet_about("obsolete");
}

#[needs_program("helm")]
#[test]
fn a_base_that_is_not_downloaded_is_a_gap() {
    let machine = Machine::new();
    machine.publish("charts", &[("2.0.0", DEPLOYMENT)]);
    machine.add("seaworthy.yaml", "fail-on-gaps: true");
    machine.add("web.yaml", &release("web", "URL/charts", "1.0.0", "{}"));
    machine.commit("project");
    machine.add(
        "web.yaml",
        &release("web", "URL/charts", "2.0.0", "{obsolete: 1}"),
    );
    machine.run(DOWNLOAD).exits(0);
    let change = "--diff-base main --fail-on error";
    let ran = machine.run(&format!("check {change}"));
    ran.exits(1)
        .says("1 chart is not downloaded")
        .says("web.yaml:10:12: warning chart-value-unused/unsupported");
    // The old version no longer exists.
    machine
        .run(&format!("{CHECK} {change}"))
        .exits(0)
        .says("not compared");
}

#[needs_program("helm")]
#[test]
fn a_range_is_resolved_again_and_an_exact_version_is_not() {
    let machine = Machine::new();
    machine.publish("charts", &[("1.0.0", DEPLOYMENT)]);
    machine.add("a.yaml", &release("a", "URL/charts", "1.x", "{}"));
    machine.add("b.yaml", &release("b", "URL/charts", "1.0.0", "{}"));
    let summary = "not checked: 2 charts are not downloaded; add `--download`";
    machine
        .run("check")
        .says(summary)
        .keeps_quiet_about("a.yaml: chart");
    assert_eq!(machine.server.count(""), 0);
    thread::scope(|scope| {
        for _ in 0..2 {
            scope.spawn(|| machine.run(DOWNLOAD).exits(0).code);
        }
    });
    machine.publish("charts", &[("1.1.0", DEPLOYMENT)]);
    let before = machine.server.count("web-1.0.0");
    machine.run(DOWNLOAD).complains("1 new, 1 up to date");
    assert_eq!(machine.server.count("web-1.0.0"), before);
    // A failure does not discard the last resolution.
    fs::remove_dir_all(machine.path("served")).unwrap();
    machine.run(DOWNLOAD).exits(1).complains("404");
    let ran = machine.run("check --show coverage");
    ran.says("uses chart `web` 1.1.0")
        .says("uses chart `web` 1.0.0");
}

#[needs_program("helm")]
#[test]
fn what_does_not_exist_is_an_error_and_other_failures_are_gaps() {
    let machine = Machine::new();
    let versions = ["1.0.0", "2.0.0", "3.0.0"].map(|version| (version, DEPLOYMENT));
    machine.publish("charts", &versions);
    let whole = chart("2.0.0", DEPLOYMENT);
    machine.write("served/charts/web-2.0.0.tgz", &whole[..whole.len() / 2]);
    for (name, url, version) in [
        ("good", "URL/charts", "1.0.0"),
        ("truncated", "URL/charts", "2.0.0"),
        ("version", "URL/charts", "9.0.0"),
        ("login", "URL/private/charts", "1.0.0"),
    ] {
        machine.add(&format!("{name}.yaml"), &release(name, url, version, "{}"));
    }
    let dependency = "dependencies:\n  - {name: wbe, version: 1.0.0, repository: 'URL/charts'}\n";
    machine.add(
        "t/Chart.yaml",
        &format!("apiVersion: v2\nname: t\nversion: 1.0.0\n{dependency}"),
    );
    let ran = machine.run(CHECK);
    ran.exits(1)
        .complains("downloads: 1 new, 4 failed")
        .says("version.yaml:8:16: error chart-render-failed")
        .says("has no version `9.0.0` of chart `web`")
        .says("t/Chart.yaml:5:12: error chart-render-failed")
        .says("2 errors")
        .says(
            "truncated.yaml: chart `web` could not be downloaded: `web.tgz` is not a chart archive",
        )
        .says("401");
    assert_eq!(machine.run("check").stdout, ran.stdout);
}

#[needs_program("helm")]
#[test]
fn a_download_that_hangs_or_is_killed_leaves_nothing_behind() {
    let machine = Machine::new();
    machine.publish("charts", &[("1.0.0", DEPLOYMENT)]);
    machine.write("served/charts/web-1.0.0.tgz", "hang");
    machine.add("web.yaml", &release("web", "URL/charts", "1.0.0", "{}"));
    let mut command = Command::new(env!("CARGO_BIN_EXE_seaworthy"));
    command.args(DOWNLOAD.split(' ')).envs(machine.variables());
    command
        .current_dir(machine.path("project"))
        .stderr(Stdio::null());
    let mut killed = command.spawn().unwrap();
    wait_until(|| machine.server.count("web-1.0.0") == 1);
    killed.kill().unwrap();
    killed.wait().unwrap();
    machine.run("check").says("1 chart is not downloaded");

    let ran = machine.run(&format!("{CHECK} --download-timeout 1"));
    ran.exits(0).says("`helm` did not finish in 1 s");

    machine.publish("charts", &[("1.0.0", DEPLOYMENT)]);
    machine
        .run(CHECK)
        .complains("1 new")
        .keeps_quiet_about("not checked");
}

#[needs_program("helm")]
#[test]
fn the_login_of_an_added_repository_is_used_also_through_its_alias() {
    let machine = Machine::new();
    machine.publish("private/charts", &[("1.0.0", DEPLOYMENT)]);
    let url = format!("{}/private/charts", machine.server.url);
    machine.tool(
        "home",
        &format!("helm repo add own {url} --username user --password secret"),
    );
    machine.commit("project");
    machine.add("web.yaml", &release("web", &url, "1.0.0", "{}"));
    let dependency = "dependencies: [{name: web, version: 1.0.0, repository: '@own'}]";
    machine.add(
        "t/Chart.yaml",
        &format!("apiVersion: v2\nname: t\nversion: 1.0.0\n{dependency}"),
    );
    machine
        .run(&format!("{DOWNLOAD} --diff-base main"))
        .complains("downloads: 2 failed");
    machine.run(DOWNLOAD).exits(0).complains("downloads: 2 new");
}

#[needs_program("helm")]
#[needs_program("docker-registry")]
#[test]
fn a_pull_request_gets_the_login_of_a_registry_only_for_known_addresses() {
    let machine = Machine::new();
    let registry = OciRegistry::start(&machine.path("home"));
    let host = &registry.host;
    let auth = super::servers::BASIC;
    machine.write(
        "home/.docker/config.json",
        format!(r#"{{"auths": {{"{host}": {{"auth": "{auth}"}}}}}}"#),
    );
    for (team, version) in [("own", "1.0.0"), ("own", "1.1.0+a"), ("other", "1.0.0")] {
        machine.write("home/web.tgz", chart(version, DEPLOYMENT));
        machine.tool(
            "home",
            &format!("helm push web.tgz oci://{host}/{team} --plain-http"),
        );
    }
    let add = |team: &str, tag: &str| {
        let text = format!(
            "apiVersion: source.toolkit.fluxcd.io/v1\nkind: OCIRepository\nmetadata: {{name: {team}, namespace: shop}}\n\
             spec:\n  ref: {{tag: {tag}}}\n  url: oci://{host}/{team}/web\n  interval: 1h\n---\n\
             apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {{name: {team}, namespace: shop}}\n\
             spec: {{interval: 1h, chartRef: {{kind: OCIRepository, name: {team}}}}}\n"
        );
        machine.add(&format!("{team}.yaml"), &text);
    };
    add("own", "1.0.0");
    machine.commit("project");
    add("own", "1.1.0_a");
    add("other", "1.0.0");
    let logins = format!("download-logins: ['{host}/other']");
    machine.add("seaworthy.yaml", &logins);
    // Not even the cache gives away what a login has fetched.
    machine.run(&format!("{DOWNLOAD} --since main")).exits(0);
    machine
        .run("check --diff-base main")
        .says("1 chart is not downloaded");
    let change = format!("{CHECK} --diff-base main --show coverage");
    let ran = machine.run(&change);
    ran.says("uses chart `web` 1.1.0+a")
        .says("no login was used");

    machine.write("central.yaml", logins);
    add("own", "2.0.0");
    let ran = machine.run(&format!("{change} --config ../central.yaml"));
    ran.says("uses chart `web` 1.0.0")
        .says("own.yaml:5:14: error chart-render-failed");
}

#[needs_program("helm")]
#[test]
fn the_schema_and_the_crds_of_a_chart_apply() {
    let machine = Machine::new();
    let id = "https://schemas.example/lib-1.0.0/values.schema.json";
    let schema = format!(
        r#"{{"$id": "{id}", "properties": {{"replicas": {{"$ref": "parts/a.json#/count"}}}}}}"#
    );
    let crd = "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: gears.acme.example}\n\
        spec: {group: acme.example, scope: Namespaced, names: {kind: Gear, plural: gears}, versions: [{name: v1, served: true, \
        storage: true, schema: {openAPIV3Schema: {type: object, properties: {teeth: {type: integer}}}}}]}\n";
    let files = [
        (
            "web/Chart.yaml",
            "{apiVersion: v2, name: web, version: 1.0.0}",
        ),
        ("web/templates/web.yaml", DEPLOYMENT),
        ("web/crds/gear.yaml", crd),
        ("web/values.schema.json", &format!(r#"{{"$ref": "{id}"}}"#)),
        (
            "web/charts/lib/Chart.yaml",
            "{apiVersion: v2, name: lib, version: 1.0.0, type: library}",
        ),
        ("web/charts/lib/values.schema.json", &schema),
        (
            "web/charts/lib/parts/a.json",
            r##"{"count": {"$ref": "#/small"}, "small": {"maximum": 5}}"##,
        ),
    ];
    machine.write("served/charts/web-1.0.0.tgz", archive(&files));
    machine.publish("charts", &[]);
    machine.add(
        "a.yaml",
        &release("a", "URL/charts", "1.0.0", "{replicas: 5}"),
    );
    machine.add(
        "b.yaml",
        &release("b", "URL/charts", "1.0.0", "{replicas: 6}"),
    );
    machine.add(
        "gear.yaml",
        "apiVersion: acme.example/v1\nkind: Gear\nmetadata: {name: a}\nteeth: many\n",
    );
    let ran = machine.run(CHECK);
    ran.says("b.yaml:10:22: error")
        .says("gear.yaml:4:8: error")
        .says("2 errors");
}
