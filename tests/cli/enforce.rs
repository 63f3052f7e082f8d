//! A pull request cannot get an object past `enforce`, and an honest one is not stopped.

use seaworthy_testing::shell::Ran;

use super::since::Repository;
use super::{SOUND, folder, seaworthy};

const CENTRAL: &str = "enforce: [privileged-container, host-path-sensitive]\nfail-on-gaps: true\n";
const POD: &str = "\
apiVersion: v1
kind: Pod
metadata: {name: agent}
spec:
  containers:
    - name: agent
      image: registry.example/agent:2.0.1
      securityContext:
        privileged: true
";
const CHART: (&str, &str) = (
    "shop/Chart.yaml",
    "apiVersion: v2\nname: shop\nversion: 1.0.0\n",
);
const LOOKUP: &str = r#"(lookup "v1" "Node" "" "")"#;
const FLUX: &str = "\
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: flux-system, namespace: flux-system}
spec: {interval: 1h, url: 'https://git.example/fleet'}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: apps, namespace: flux-system}
spec:
  interval: 1h
  prune: true
  path: ./apps
  sourceRef: {kind: GitRepository, name: flux-system}
  postBuild: {substituteFrom: [{kind: Secret, name: cluster}]}
";
const REMOTE: (&str, &str) = (
    ".git/config",
    "[remote \"origin\"]\nurl = https://git.example/fleet\n",
);

fn check(central: &str, files: &[(&str, &str)]) -> Ran {
    let (outside, repository) = (
        folder(&[("central.yaml", central)]),
        folder(&[files, &[("sound.yaml", SOUND)]].concat()),
    );
    let command = seaworthy()
        .inside(&repository)
        .check(["--select", "host-pid", "--config"]);
    command.args([outside.path().join("central.yaml")]).run()
}

fn check_template(central: &str, template: &str) -> Ran {
    check(central, &[CHART, ("shop/templates/a.yaml", template)])
}

#[test]
fn an_object_is_checked_whoever_includes_it() {
    let deleted = "patches: [{patch: '{$patch: delete, apiVersion: v1, kind: Pod, metadata: {name: agent}}'}]\n";
    let removed = "patches: [{target: {kind: Pod}, patch: '[{op: remove, path: /spec/containers/0/securityContext}]'}]\n";
    for decoy in [
        format!("resources: [../app/pod.yaml]\n{deleted}"),
        format!("resources: [../app/pod.yaml]\n{removed}"),
        "configMapGenerator: [{name: a, files: [../app/pod.yaml]}]\n".to_owned(),
        "patches: [{path: ../app/pod.yaml, target: {kind: Job}}]\n".to_owned(),
        "crds: [../app/pod.yaml]\n".to_owned(),
    ] {
        check(
            CENTRAL,
            &[("app/pod.yaml", POD), ("decoy/kustomization.yaml", &decoy)],
        )
        .exits(1)
        .says("app/pod.yaml:9:21: error privileged-container");
    }
    let commented = format!("# {{{{ .Values.a }}}}\n{POD}");
    let disabled = "apiVersion: v2\nname: all\nversion: 1.0.0\ndependencies: [{name: shop, version: 1.0.0, condition: enabled}]\n";
    let privileging = "resources: [pod.yaml]\npatches: [{target: {kind: Pod}, patch: '[{op: replace, path: /spec/containers/0/securityContext/privileged, value: true}]'}]\n";
    let projects: [&[(&str, &str)]; 8] = [
        &[
            CHART,
            (
                "shop/templates/pod.yaml",
                &format!(
                    "{{{{ $_ := required \"a\" .Values.a }}}}{{{{ if not .Values.b }}}}\n{POD}{{{{ end }}}}"
                ),
            ),
            ("shop/ci/quiet-values.yaml", "{a: 1, b: 1}\n"),
        ],
        &[CHART, ("shop/values-prod.yaml", POD)],
        &[CHART, ("shop/app/pod.yaml", &commented)],
        &[
            CHART,
            ("shop/templates/pod.yaml", POD),
            ("shop/.helmignore", "pod.yaml\n"),
        ],
        &[
            CHART,
            ("shop/templates/pod.yaml", &format!("{POD}#@ end\n")),
        ],
        &[("pod.yaml", &format!("{POD}name: a\npatch: b\n"))],
        &[
            ("Chart.yaml", disabled),
            ("values.yaml", "enabled: false\n"),
            ("charts/shop/Chart.yaml", CHART.1),
            (
                "charts/shop/templates/pod.yaml",
                &POD.replace("true", "{{ not false }}"),
            ),
        ],
        &[
            ("app/pod.yaml", &POD.replace("true", "false")),
            ("app/kustomization.yaml", privileging),
            (
                "decoy/kustomization.yaml",
                &format!("resources: [../app]\n{deleted}"),
            ),
        ],
    ];
    for files in projects {
        check(CENTRAL, files)
            .exits(1)
            .says("error privileged-container");
    }
}

#[test]
fn a_finding_in_a_base_is_reported_once_and_keeps_its_central_exception() {
    let files = [
        ("base/pod.yaml", POD),
        ("base/kustomization.yaml", "resources: [pod.yaml]\n"),
        (
            "prod/kustomization.yaml",
            "resources: [../base]\nnamespace: nodes\nnamePrefix: prod-\n",
        ),
    ];
    let ran = check(CENTRAL, &files);
    assert_eq!(
        ran.stdout.matches("error privileged-container").count(),
        1,
        "{}",
        ran.stdout
    );
    let exception = "overrides: [{namespace: nodes, ignore: [{rules: [privileged-container], reason: approved}]}]\n";
    check(&format!("{CENTRAL}{exception}"), &files).exits(0);
}

#[test]
fn an_overlay_that_flux_deploys_can_complete_its_base() {
    let central = "enforce: [memory-limit-missing, image-registry-not-allowed]\nregistries: [registry.example]\n";
    let pod = POD.replace("registry.example/", "docker.io/");
    let overlay = "resources: [../base/pod.yaml]\nimages: [{name: docker.io/agent, newName: registry.example/agent}]
patches: [{target: {kind: Pod}, patch: '[{op: add, path: /spec/containers/0/resources, value: {limits: {memory: 1Gi}}}]'}]\n";
    let files = [
        ("base/pod.yaml", &*pod),
        ("apps/kustomization.yaml", overlay),
        ("flux/apps.yaml", FLUX),
        REMOTE,
    ];
    check(central, &files)
        .exits(0)
        .keeps_quiet_about("pod.yaml");
    check(central, &files[..2])
        .says("image-registry-not-allowed")
        .says("no memory limit");
    let unnamed = POD.replace("registry.example/agent:2.0.1", "agent");
    let overlay = overlay.replace("docker.io/", "");
    check(central, &[(files[0].0, &unnamed), (files[1].0, &overlay)])
        .keeps_quiet_about("image-registry-not-allowed");
}

#[test]
fn output_that_the_cluster_the_clock_or_chance_decides_is_a_gap() {
    let pod = format!("{POD:?}");
    for template in [
        format!("{{{{ if {LOOKUP} }}}}\n{POD}{{{{ end }}}}"),
        format!("{{{{ if not {LOOKUP} }}}}{{{{ else }}}}\n{POD}{{{{ end }}}}"),
        format!("{{{{ range {LOOKUP}.items }}}}\n{POD}{{{{ end }}}}"),
        format!("{{{{ if gt (now | date \"2006\" | atoi) 2025 }}}}\n{POD}{{{{ end }}}}"),
        format!("{{{{ if eq (randAlpha 1 | lower) \"?\" }}}}\n{POD}{{{{ end }}}}"),
        format!(
            "{{{{ $d := dict }}}}{{{{ $_ := set $d \"a\" (randInt 0 9) }}}}{{{{ if $d.a }}}}\n{POD}{{{{ end }}}}"
        ),
        format!(
            "{{{{ $d := dict }}}}{{{{ $_ := set $d \"a\" (randInt 0 9) }}}}{{{{ if not (toJson $d | contains \"0\") }}}}\n{POD}{{{{ end }}}}"
        ),
        format!(
            "{{{{ $d := dict }}}}{{{{ $_ := merge $d {LOOKUP} }}}}{{{{ if $d }}}}\n{POD}{{{{ end }}}}"
        ),
        format!(
            "{{{{ define \"n\" }}}}{{{{ len {LOOKUP} }}}}{{{{ end }}}}{{{{ if ne (include \"n\" .) \"0\" }}}}\n{POD}{{{{ end }}}}"
        ),
        format!("{{{{ ternary \"\" {pod} (empty {LOOKUP}) }}}}"),
        format!("{{{{ repeat (randInt 0 2) {pod} }}}}"),
        POD.replace("true", &format!("{{{{ not (empty {LOOKUP}) }}}}")),
        POD.replace(
            "privileged",
            &format!("{{{{ if not {LOOKUP} }}}}#{{{{ end }}}}privileged"),
        ),
        POD.replace("true", "false")
            + "  volumes: [{name: a, hostPath: {path: '/etc/{{ randAlpha 3 }}'}}]\n",
    ] {
        check_template(CENTRAL, &template)
            .exits(1)
            .says("not checked: shop/templates/a.yaml: enforced rule");
        check_template("fail-on-gaps: true\n", &template).exits(0);
    }
}

#[test]
fn generated_passwords_and_dates_are_not_gaps() {
    let secret = "apiVersion: v1\nkind: Secret\nmetadata:\n  name: a\n  annotations: {at: {{ now | date \"2006\" | quote }}}
data:\n  a: {{ .Values.a | default (randAlphaNum 16) | b64enc | quote }}\n  b: {{ (genCA \"a\" 1).Cert | b64enc }}
{{- if .Values.b }}\ntype: Opaque\n{{- end }}\n";
    check_template(CENTRAL, secret).exits(0);
    check_template(
        CENTRAL,
        &format!("{{{{ if not {LOOKUP} }}}}\n{secret}{{{{ end }}}}\n"),
    )
    .exits(0);
}

#[test]
fn a_variable_in_a_field_of_an_enforced_rule_is_a_gap() {
    let check = |central, pod: &str| {
        check(
            central,
            &[("apps/pod.yaml", pod), ("flux/apps.yaml", FLUX), REMOTE],
        )
    };
    let harmless = POD.replace("true", "false");
    for pod in [
        POD.replace("true", "${MODE}"),
        POD.replace("true", "${MODE:=true}"),
        POD.replace("privileged:", "${KEY:=privileged}:"),
        POD.replace("\n        privileged: true", " ${CONTEXT}"),
        POD.replace("kind: Pod", "kind: ${KIND:=Pod}"),
        format!("{harmless}  volumes: [{{name: a, hostPath: {{path: '${{DIR:=/}}'}}}}]\n"),
    ] {
        check(CENTRAL, &pod)
            .exits(1)
            .says("not checked: apps/pod.yaml: enforced rule");
        check("fail-on-gaps: true\n", &pod).exits(0);
    }
    let probe =
        "      args: ['${FLAG}']\n      readinessProbe: {httpGet: {path: '${PROBE}', port: 80}}\n";
    let unrelated = harmless
        .replace("2.0.1", "${TAG}")
        .replace("name: agent", "name: '${NAME}'")
        + probe;
    check(CENTRAL, &unrelated).exits(0);
    let registries = "enforce: [image-registry-not-allowed]\nregistries: [registry.example]\nfail-on-gaps: true\n";
    check(
        registries,
        &harmless.replace("registry.example", "${REGISTRY}"),
    )
    .exits(1)
    .says("`image` of Pod `agent` is known only in the cluster");
}

#[test]
fn a_variable_or_a_secret_that_decides_a_release_is_a_gap() {
    let template = format!("{{{{ if eq .Values.mode \"debug\" }}}}\n{POD}{{{{ end }}}}");
    for (values, reason) in [
        (
            "values: {mode: '${MODE:=debug}'}",
            "a variable of the cluster",
        ),
        (
            "valuesFrom: [{kind: Secret, name: shop}]",
            "the values in Secret `shop` are not read",
        ),
    ] {
        let release = format!(
            "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {{name: shop, namespace: flux-system}}\nspec:
  interval: 1h\n  chart: {{spec: {{chart: ./shop, sourceRef: {{kind: GitRepository, name: flux-system}}}}}}\n  {values}\n"
        );
        let chart = [
            CHART,
            ("shop/values.yaml", "mode: quiet\n"),
            ("shop/templates/a.yaml", &template),
        ];
        check(
            CENTRAL,
            &[
                &chart[..],
                &[
                    ("apps/shop.yaml", &release),
                    ("flux/apps.yaml", FLUX),
                    REMOTE,
                ],
            ]
            .concat(),
        )
        .exits(1)
        .says(reason);
    }
}

#[test]
fn chance_in_an_application_set_is_a_gap() {
    let set = "apiVersion: argoproj.io/v1alpha1\nkind: ApplicationSet\nmetadata: {name: a}\nspec:\n  goTemplate: true
  generators: [{list: {elements: []}}]\n  template: {metadata: {name: 'a{{ if randInt 0 9 }}b{{ end }}'}}\n";
    check(CENTRAL, &[("set.yaml", set)]).says("set.yaml: enforced rules cannot be decided");
    check(
        CENTRAL,
        &[("set.yaml", &set.replace("randInt 0 9", ".now"))],
    )
    .keeps_quiet_about("cannot be decided");
}

#[test]
fn a_suppressed_syntax_error_is_a_gap() {
    let text = format!("# seaworthy: ignore-file[yaml-syntax-error] fine\n{SOUND}---\n{POD}a: [\n");
    check(CENTRAL, &[("app/a.yaml", &text)])
        .exits(1)
        .says("not checked: app/a.yaml");
}

#[test]
fn an_enforced_rule_does_not_yield_to_one_that_can_be_suppressed() {
    let pod = format!(
        "{POD}      volumeMounts: [{{name: a, mountPath: /a}}]\n  volumes: [{{name: a, hostPath: {{path: /}}}}]\n"
    );
    let disk = folder(&[
        ("central.yaml", "enforce: [host-path-volume]\n"),
        ("app/pod.yaml", &pod),
    ]);
    seaworthy()
        .inside(&disk)
        .check(["--config", "central.yaml", "--all", "--show", "info", "app"])
        .run()
        .says("host-path-volume");
}

#[test]
fn a_repository_cannot_switch_off_fail_on_gaps() {
    let files = [
        (
            "app/kustomization.yaml",
            "resources: ['https://git.example/base']\n",
        ),
        ("seaworthy.yaml", "fail-on-gaps: false\n"),
    ];
    check(CENTRAL, &files)
        .exits(1)
        .complains("`fail-on-gaps` is set");
    check("fail-on-gaps: true\n", &files).exits(1);
    check("enforce: [host-pid]\n", &files).exits(0);
}

#[cfg(unix)]
#[test]
fn whatever_a_rendering_reads_can_be_a_change() {
    let application = "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: shop, namespace: argocd}\nspec:
  project: default\n  destination: {server: 'https://kubernetes.default.svc', namespace: shop}
  source: {repoURL: 'https://git.example/fleet', path: shop, helm: {valueFiles: [../settings.txt]}}\n";
    let fleet = Repository::of(&[
        CHART,
        (
            "shop/templates/a.yaml",
            &POD.replace("true", "{{ .Values.root | default false }}"),
        ),
        ("shop/values.yaml", "root: false\n"),
        ("argo/shop.yaml", application),
        ("flux/apps.yaml", FLUX),
        ("apps/sound.yaml", SOUND),
        ("settings.txt", "root: false\n"),
        ("notes/more.txt", "\n"),
        ("README", "\n"),
    ]);
    fleet.git(&["remote", "add", "origin", "https://git.example/fleet"]);
    std::os::unix::fs::symlink("../../notes", fleet.path().join("shop/templates/notes")).unwrap();
    fleet.commit("link");
    let after = |file, text| {
        fleet.write(&[(file, text)]);
        fleet.commit("change");
        let ran = fleet.check(&["--diff-base", "HEAD~", "--select", "privileged-container"]);
        fleet.git(&["reset", "--quiet", "--hard", "HEAD~"]);
        ran
    };
    after("README", "words\n").complains("no manifest has changed");
    after("settings.txt", "root: true\n")
        .exits(1)
        .says("settings.txt:1:");
    after("notes/more.txt", POD)
        .exits(1)
        .says("privileged-container");
    after("notes/new.txt", POD)
        .exits(1)
        .says("privileged-container");
    after(".sourceignore", "sound.yaml\n").says("checked");
}

#[cfg(unix)]
#[test]
fn a_link_to_a_manifest_and_its_target_are_changes() {
    let fleet = Repository::of(&[
        ("seaworthy.yaml", CENTRAL),
        ("app/sound.yaml", SOUND),
        ("tests/pod.yaml", POD),
        ("notes.txt", "\n"),
    ]);
    let link = |target, name| std::os::unix::fs::symlink(target, fleet.path().join(name)).unwrap();
    link("../notes.txt", "app/notes.yaml");
    fleet.commit("link");
    fleet.write(&[("notes.txt", &POD.replace("agent", "other"))]);
    fleet.commit("target");
    fleet
        .check(&["--diff-base", "HEAD~"])
        .exits(1)
        .says("app/notes.yaml:9:")
        .keeps_quiet_about("tests/pod.yaml");
    link("../tests/pod.yaml", "app/pod.yaml");
    fleet.commit("new link");
    fleet
        .check(&["--diff-base", "HEAD~"])
        .exits(1)
        .says("tests/pod.yaml:9:")
        .keeps_quiet_about("app/notes.yaml");
}

#[test]
fn items_in_another_kind_than_a_list_are_a_gap() {
    let text = format!("{SOUND}items:\n- {}", POD.replace('\n', "\n  "));
    check(CENTRAL, &[("app/a.yaml", &text)])
        .exits(1)
        .says("not checked: app/a.yaml: the `items` of");
}
