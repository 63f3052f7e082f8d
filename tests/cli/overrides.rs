//! Overrides for specific files and objects.

use seaworthy_testing::shell::Ran;

use super::{folder, seaworthy};

/// A pod of two containers that are privileged, in a namespace, with a label.
fn pod(name: &str, namespace: &str, label: &str) -> String {
    format!(
        "apiVersion: v1\nkind: Pod\nmetadata:\n  name: {name}\n  namespace: {namespace}\n  labels: {{app: {label}}}\nspec:\n  \
         hostPID: true\n  containers:\n    - name: main\n      image: a:1\n      securityContext: {{privileged: true}}\n    \
         - name: exporter\n      image: a:1\n      securityContext: {{privileged: true}}\n"
    )
}

/// Checks two pods, in `own/` and `theirs/`, with these overrides.
fn run(overrides: &str, more: &[&str]) -> Ran {
    let configuration = format!("overrides:\n{overrides}");
    let disk = folder(&[
        ("seaworthy.yaml", &configuration),
        ("own/pod.yaml", &pod("web-1", "shop", "web")),
        ("theirs/pod.yaml", &pod("agent", "tools", "agent")),
    ]);
    let words = "host-pid,privileged-container,suppression-ineffective";
    let typed = seaworthy().inside(disk.path()).check(["--all"]);
    typed
        .args(["--select", words])
        .args(more.iter().copied())
        .run()
}

/// Returns `file:line severity` for each finding.
fn found(overrides: &str) -> Vec<String> {
    let ran = run(overrides, &["--quiet", "--format", "concise"]);
    let line = |line: &str| {
        let mut words = line.split(' ');
        let place = words.next()?.strip_suffix(':')?;
        let (place, _) = place.rsplit_once(':')?;
        Some(format!("{place} {}", words.next()?))
    };
    ran.stdout.lines().filter_map(line).collect()
}

const OWN: [&str; 3] = [
    "own/pod.yaml:8 error",
    "own/pod.yaml:12 error",
    "own/pod.yaml:15 error",
];
const VENDOR: [&str; 3] = [
    "theirs/pod.yaml:8 error",
    "theirs/pod.yaml:12 error",
    "theirs/pod.yaml:15 error",
];

#[test]
fn every_override_condition() {
    assert_eq!(found(" []\n"), [OWN, VENDOR].concat());
    for place in [
        "paths: [theirs/**]",
        "paths: ['theirs']",
        "paths: [theirs/*.yaml, nowhere]",
        "name: agent",
        "name: [nobody, a*t]",
        "namespace: tools",
        "labels: {app: ag*}",
        "kind: Pod\n    paths: [theirs/**]\n    namespace: '*'\n    name: '*'",
    ] {
        let off = format!("  - {place}\n    rules: {{security: off}}\n");
        assert_eq!(found(&off), OWN, "{place}");
    }
    for place in [
        "kind: Deployment",
        "namespace: too",
        "labels: {app: web, tier: x}",
        "container: x",
    ] {
        let off = format!("  - {place}\n    rules: {{security: off}}\n");
        assert_eq!(found(&off), [OWN, VENDOR].concat(), "{place}");
    }
}

#[test]
fn a_container_is_not_its_pod() {
    let off = "  - container: exp*\n    rules: {security: off}\n";
    assert_eq!(found(off), [OWN[0], OWN[1], VENDOR[0], VENDOR[1]]);
}

#[test]
fn later_overrides_and_cases_take_precedence() {
    let levels = "  - paths: [theirs/**]\n    rules: {security: warning, host-pid: error}\n  - name: agent\n    container: exporter\n    rules: {privileged-container: error}\n";
    assert_eq!(
        found(levels),
        [
            OWN[0],
            OWN[1],
            OWN[2],
            VENDOR[0],
            "theirs/pod.yaml:12 warning",
            VENDOR[2]
        ]
    );
}

#[test]
fn ignored_findings_keep_their_reason_and_location() {
    let ignore = "  - paths: [theirs/**]\n    ignore:\n      - rules: [host-pid, privileged-container]\n        reason: not ours\n        until: 9999-12-31\n";
    assert_eq!(found(ignore), OWN);
    run(ignore, &[])
        .exits(1)
        .says("3 errors (hidden: 3 suppressed with 3 errors; use --show suppressed)");
    run(ignore, &["--show", "suppressed"])
        .exits(1)
        .says("suppressed in seaworthy.yaml:4: not ours");
    let report = run(ignore, &["--show", "suppressed", "--format", "json"]).json();
    let suppressed = &report["findings"][3]["suppressed"];
    assert_eq!(suppressed["path"], "seaworthy.yaml");
    assert_eq!(suppressed["reason"], "not ours");
    let report = run(ignore, &["--show", "suppressed", "--format", "sarif"]).json();
    let suppression = &report["runs"][0]["results"][3]["suppressions"][0];
    assert_eq!(suppression["kind"], "external");
    assert_eq!(suppression["status"], "accepted");
    assert_eq!(suppression["justification"], "not ours");
}

#[test]
fn ineffective_ignore_entries_are_reported() {
    let cases = [
        (
            "rules: [host-pdi], reason: a",
            "seaworthy.yaml:3:23: warning suppression-ineffective/unknown unknown rule, case or group `host-pdi`",
        ),
        (
            "rules: [host-ipc, host-pid], reason: a",
            "seaworthy.yaml:3:23: warning suppression-ineffective/unused unused suppression: `host-ipc` reports nothing here",
        ),
        (
            "rules: [host-pid], reason: a, until: 2020-02-28",
            "seaworthy.yaml:3:52: warning suppression-ineffective/expired suppression expired after `2020-02-28`",
        ),
    ];
    for (entry, message) in cases {
        let ignore = format!("  - name: agent\n    ignore: [{{{entry}}}]\n");
        let select = ["--select", "host-ipc"];
        run(&ignore, &select).exits(1).says(message);
    }
    // Checking one directory cannot show that an entry is unused.
    let ignore = "  - name: agent\n    ignore: [{rules: [host-pid], reason: a}]\n";
    run(ignore, &[]).keeps_quiet_about("suppression-ineffective");
    run(ignore, &["own"]).keeps_quiet_about("suppression-ineffective");
    // Neither can a run without the rule.
    let ignore = "  - name: agent\n    ignore: [{rules: [image-tag-mutable], reason: a}]\n";
    run(ignore, &[]).keeps_quiet_about("suppression-ineffective");
}

#[test]
fn overrides_change_parameters() {
    let allowed = |list: &str| format!("image-registry-not-allowed: {{allowed: [{list}]}}");
    let configuration = format!(
        "rules: {{{}}}\noverrides:\n  - paths: [theirs]\n    rules: {{{}}}\n  - paths: [theirs]\n    container: exporter\n    rules: {{{}}}\n",
        allowed("docker.io"),
        allowed("ghcr.io"),
        allowed("docker.io, quay.io"),
    );
    let disk = folder(&[
        ("seaworthy.yaml", &configuration),
        ("own/pod.yaml", &pod("web-1", "shop", "web")),
        ("theirs/pod.yaml", &pod("agent", "tools", "agent")),
    ]);
    let typed = seaworthy()
        .inside(disk.path())
        .check(["--all", "--format", "concise", "--quiet"]);
    let ran = typed.args(["--select", "image-registry-not-allowed"]).run();
    assert_eq!(
        ran.stdout.trim_end(),
        "theirs/pod.yaml:11:14: error image-registry-not-allowed image `docker.io/library/a` is not from an allowed registry"
    );
}

#[test]
fn names_in_overrides_are_validated() {
    let ran = run("  - name: a\n    rules: {host-pdi: off}\n", &[]);
    ran.exits(2)
        .complains("unknown rule, case, group or profile `host-pdi`")
        .complains("seaworthy.yaml:3:13")
        .complains("did you mean `host-pid`?");
    run("  - name: a\n    rules: {host-pid: {limit: 1}}\n", &[])
        .exits(2)
        .complains("`host-pid` has no parameter `limit`");
}

#[test]
fn registries_lists_the_allowed_image_sources() {
    let disk = folder(&[
        ("seaworthy.yaml", "registries: [ghcr.io]\n"),
        (
            "lib/seaworthy.yaml",
            "extends: ../seaworthy.yaml\nregistries: [docker.io]\n",
        ),
        (
            "own/seaworthy.yaml",
            "extends: ../seaworthy.yaml\nrules: {image-registry-not-allowed: {allowed: [docker.io]}}\n",
        ),
        ("app/pod.yaml", &pod("web-1", "shop", "web")),
        ("lib/pod.yaml", &pod("web-2", "shop", "web")),
        ("own/pod.yaml", &pod("web-3", "shop", "web")),
    ]);
    let typed = seaworthy()
        .inside(disk.path())
        .check(["--format", "concise", "--quiet", "--all"]);
    let ran = typed.args(["--select", "image-registry-not-allowed"]).run();
    let ran: Vec<_> = ran
        .stdout
        .lines()
        .map(|line| line.split(' ').next())
        .collect();
    assert_eq!(
        ran,
        [Some("app/pod.yaml:11:14:"), Some("app/pod.yaml:14:14:")]
    );
}

/// `helm template … | seaworthy check -`: nothing there can be annotated, and no file has a name.
#[test]
fn piped_output_is_overridden_by_label() {
    let chart = "labels: {app: ag*}";
    for (place, code) in [
        (chart, 0),
        ("paths: ['**']", 0),
        ("paths: [theirs/**]", 1),
        ("labels: {app: web}", 1),
    ] {
        let configuration = format!(
            "overrides: [{{{place}, ignore: [{{rules: [security], reason: not ours}}]}}]\n"
        );
        let disk = folder(&[("seaworthy.yaml", &configuration)]);
        let typed = seaworthy()
            .inside(disk.path())
            .check(["-", "--select", "host-pid"]);
        typed
            .given(pod("agent", "tools", "agent"))
            .run()
            .exits(code);
    }
}
