//! Custom rules are loaded, tested, run, explained and suppressed like built-in rules.

use std::fs;
use std::path::Path;

use seaworthy_testing::shell::Ran;
use tempfile::TempDir;

use super::{folder, seaworthy};

/// A rule about the label `team` of anything.
const RULE: &str = "\
summary: An object names no team
severity: warning
default: on
docs: Nobody knows whom to call.
links: [https://acme.example/teams]
target: object
params: {teams: [shop]}
message: '{kind} `{object}` names no team'
assert:
  properties:
    metadata:
      required: [team]
      properties: {team: {enum: {param: teams}}}
examples:
  bad:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata:
      #^^^^^^^ ConfigMap `settings` names no team
        name: settings
  good:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings, team: shop}
";

const OBJECT: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\n";

/// A project with that rule, that object, and a configuration.
fn project(configuration: &str) -> TempDir {
    folder(&[
        ("policies/acme-team-missing.yaml", RULE),
        ("deploy/settings.yaml", OBJECT),
        ("seaworthy.yaml", configuration),
    ])
}

const CONFIGURATION: &str = "custom-rules: [policies]\n";

fn check<const N: usize>(project: &TempDir, args: [&str; N]) -> Ran {
    let format = ["--format", "concise"];
    seaworthy()
        .check(args)
        .args(format)
        .inside(project.path())
        .run()
}

const FOUND: &str =
    "deploy/settings.yaml:3:1: warning acme-team-missing ConfigMap `settings` names no team";

#[test]
fn the_configured_directory_is_relative_to_the_configuration() {
    let project = project(CONFIGURATION);
    check(&project, ["deploy"]).exits(0).says(FOUND);
    let below = project.path().join("deploy");
    let ran = seaworthy().check(["."]).inside(below).run();
    ran.exits(0)
        .says("settings.yaml:3:1: warning acme-team-missing");
}

#[test]
fn the_command_line_sets_the_rule_directory() {
    let project = project("{}\n");
    check(&project, ["deploy"])
        .exits(0)
        .keeps_quiet_about("acme");
    check(&project, ["deploy", "--rules", "policies"]).says(FOUND);
    let none = check(&project, ["deploy", "--rules", "polices"]);
    none.exits(2).complains("`polices` does not exist");
}

#[test]
fn rule_files_are_not_manifests() {
    let project = project(CONFIGURATION);
    let ran = check(&project, [".", "--show", "coverage"]);
    ran.exits(0).says("checked 1 object in 1 file");
}

#[test]
fn custom_rules_are_selected_configured_and_suppressed() {
    let configured = |more: &str| project(&format!("{CONFIGURATION}{more}"));
    let error = configured("rules: {acme-team-missing: error}\n");
    check(&error, ["deploy"])
        .exits(1)
        .says(": error acme-team-missing");
    let off = configured("rules: {custom: off}\n");
    check(&off, ["deploy"]).exits(0).keeps_quiet_about("acme");
    let ignored = configured("ignore: [acme-team-missing]\n");
    check(&ignored, ["deploy"]).keeps_quiet_about("acme");
    let project = configured("rules: {acme-team-missing: {teams: [search]}}\n");
    let object = format!("{OBJECT}  team: shop\n");
    fs::write(project.path().join("deploy/settings.yaml"), object).unwrap();
    check(&project, ["deploy"]).says("settings.yaml:5:9: warning acme-team-missing");
    let object = OBJECT.replace(
        "metadata:",
        "metadata: # seaworthy: ignore[acme-team-missing] all know",
    );
    fs::write(project.path().join("deploy/settings.yaml"), object).unwrap();
    let ran = check(&project, ["deploy", "--show", "suppressed"]);
    ran.says("all know").says("1 hidden");
}

#[test]
fn an_unknown_name_is_reported_with_its_location() {
    let project = project("custom-rules: [policies]\nignore: [acme-team-mising]\n");
    let ran = check(&project, ["deploy"]);
    ran.exits(2)
        .complains("seaworthy.yaml:2:10")
        .complains("did you mean `acme-team-missing`?");
}

#[test]
fn they_are_in_every_list() {
    let project = project(CONFIGURATION);
    let run = |args: &[&str]| seaworthy().args(args).inside(project.path()).run();
    run(&["rules"]).exits(0).says("acme-team-missing");
    let page = run(&["explain", "acme-team-missing"]);
    page.exits(0)
        .says("Nobody knows whom to call.")
        .says("- https://acme.example/teams");
    page.keeps_quiet_about("seaworthy.dev")
        .keeps_quiet_about("since");
    let sarif = run(&["check", "deploy", "--format", "sarif"]).json();
    let rules = sarif["runs"][0]["tool"]["driver"]["rules"]
        .as_array()
        .unwrap();
    let rule = rules
        .iter()
        .find(|rule| rule["id"] == "acme-team-missing")
        .unwrap();
    assert_eq!(rule["help"]["text"], page.stdout);
    assert_eq!(rule["helpUri"], "https://acme.example/teams");
    let json = run(&["check", "deploy", "--format", "json"]).json();
    assert_eq!(json["findings"][0]["url"], "https://acme.example/teams");
    let listing = run(&["rules", "--format", "json"]).json();
    let rules = listing["rules"].as_array().unwrap();
    let rule = rules
        .iter()
        .find(|rule| rule["id"] == "acme-team-missing")
        .unwrap();
    assert_eq!(rule["group"], "custom");
}

#[test]
fn a_subdirectory_is_a_group() {
    let project = project(CONFIGURATION);
    fs::create_dir(project.path().join("policies/network")).unwrap();
    let [from, to] = ["policies", "policies/network"].map(|folder| project.path().join(folder));
    fs::rename(
        from.join("acme-team-missing.yaml"),
        to.join("acme-team-missing.yaml"),
    )
    .unwrap();
    check(&project, ["deploy", "--select", "network"]).says(FOUND);
    check(&project, ["deploy", "--select", "storage"]).keeps_quiet_about("acme");
}

/// Returns the output for a rule file with this name and content.
fn refused(name: &str, text: &str) -> Ran {
    let project = folder(&[(&format!("policies/{name}"), text), ("a.yaml", OBJECT)]);
    let ran = check(&project, ["a.yaml", "--rules", "policies"]);
    ran.exits(2);
    ran
}

#[test]
fn an_invalid_rule_is_reported_with_its_location() {
    let wrong = |from: &str, to: &str| refused("acme-a.yaml", &RULE.replacen(from, to, 1));
    let table = [
        (
            "severity",
            "sevrity",
            ":2:1",
            "a rule has no key `sevrity`",
            "did you mean `severity`?",
        ),
        (
            "warning",
            "warnin",
            ":2:11",
            "`warnin` must be one of",
            "did you mean `warning`?",
        ),
        (
            "target: object",
            "target: objects",
            ":6:9",
            "`objects` must be one of",
            "did you mean `object`?",
        ),
        (
            "{teams: [shop]}",
            "{}",
            ":9:1",
            "unknown parameter `teams`",
            "",
        ),
        (
            "`{object}`",
            "`{obejct}`",
            ":8:1",
            "`{obejct}` must be one of",
            "",
        ),
        (
            "summary: An object names no team\n",
            "",
            ":1:1",
            "a rule has no `summary`",
            "",
        ),
        (
            "required: [team]",
            "required: 7",
            ":9:1",
            "invalid JSON Schema",
            "",
        ),
        (
            "required: [team]",
            "$ref: https://acme.example/x",
            ":9:1",
            "invalid JSON Schema",
            "",
        ),
        (
            "links: [",
            "links: [[",
            ":5:8",
            "did not find",
            "never closed",
        ),
        (
            "docs:",
            "---\ndocs:",
            ":5:1",
            "a rule must be a single YAML document",
            "",
        ),
        (
            "links: [https://acme.example/teams]",
            "kinds: [ConfigMap]",
            ":5:1",
            "ConfigMap",
            "",
        ),
    ];
    for (from, to, place, says, help) in table {
        let ran = wrong(from, to);
        let place = format!("policies/acme-a.yaml{place}");
        ran.complains(&place).complains(says).complains(help);
    }
    let (before, rest) = RULE.split_once("assert:\n").unwrap();
    let (_, examples) = rest.split_once("examples:\n").unwrap();
    let without = format!("{before}examples:\n{examples}");
    refused("acme-a.yaml", &without).complains("a rule needs an `assert`, a `cel` or `flags`");
}

#[test]
fn an_invalid_expression_is_reported() {
    let (before, rest) = RULE.split_once("assert:\n").unwrap();
    let (_, examples) = rest.split_once("examples:\n").unwrap();
    for (cel, says) in [
        ("self.a ==", "invalid expression: "),
        ("sefl.a == 1", "undeclared reference to `sefl`"),
        ("self.a.startsWith(1)", "startsWith"),
        ("params.tems.size() > 0", "undeclared reference to `params`"),
        ("'team'", "the expression must be true or false"),
    ] {
        let text = format!("{before}cel: \"{cel}\"\nexamples:\n{examples}");
        let ran = refused("acme-a.yaml", &text);
        ran.complains("policies/acme-a.yaml:9:1").complains(says);
    }
}

#[test]
fn an_expression_compares_manifest_values() {
    let rule = "\
summary: A disruption budget keeps every pod
severity: warning
default: on
target: object
kinds: [autoscaling/HorizontalPodAutoscaler]
params: {spare: 2}
message: \"{kind} `{object}` may add fewer than two pods to `{value}`\"
cel: self.spec.maxReplicas - self.spec.minReplicas >= params.spare
mark: spec.minReplicas
cases:
  none:
    cel: \"!has(object.spec.minReplicas) || object.spec.minReplicas > 0\"
    message: \"{kind} `{object}` may have no pod\"
";
    let scaler = |name: &str, spec: &str| {
        format!(
            "apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: {{name: {name}}}\nspec: {{{spec}}}\n---\n"
        )
    };
    let objects = [
        scaler("narrow", "minReplicas: 3, maxReplicas: 4"),
        scaler("wide", "minReplicas: 3, maxReplicas: 5"),
        scaler("open", "maxReplicas: 5"),
        scaler("filled", "minReplicas: \"${MIN}\", maxReplicas: 1"),
        scaler("none", "minReplicas: 0, maxReplicas: 5"),
    ];
    let project = folder(&[("p/acme-a.yaml", rule), ("a.yaml", &objects.concat())]);
    let ran = check(&project, ["a.yaml", "--rules", "p", "--select", "acme-a"]);
    ran.says("a.yaml:4:21: warning acme-a HorizontalPodAutoscaler `narrow` may add fewer than two pods to `3`")
        .says("warning acme-a/none HorizontalPodAutoscaler `none` may have no pod")
        .says("2 warnings");
    fs::write(
        project.path().join("seaworthy.yaml"),
        "rules: {acme-a: {spare: 3}}\n",
    )
    .unwrap();
    let ran = check(&project, ["a.yaml", "--rules", "p", "--select", "acme-a"]);
    ran.says("`wide` may add fewer").says("3 warnings");
}

#[test]
fn an_expression_without_a_result_is_explained() {
    let (before, rest) = RULE.split_once("assert:\n").unwrap();
    let (_, examples) = rest.split_once("examples:\n").unwrap();
    let rule = format!("{before}cel: self.metadata.labels.team != ''\nexamples:\n{examples}");
    let project = folder(&[("p/acme-a.yaml", &rule)]);
    let ran = test(project.path(), &["p"]);
    ran.exits(1)
        .says("bad example 1 failed")
        .says("its `cel` cannot be evaluated here: no such key: labels");
}

#[test]
fn all_invalid_files_are_reported_together() {
    let wrong = RULE.replace("severity", "sevrity");
    let project = folder(&[
        ("p/acme-a.yaml", &*wrong),
        ("p/acme-b.yaml", &wrong),
        ("a.yaml", OBJECT),
    ]);
    let ran = check(&project, ["a.yaml", "--rules", "p"]);
    ran.exits(2)
        .complains("p/acme-a.yaml:2:1")
        .complains("p/acme-b.yaml:2:1");
}

#[test]
fn an_id_must_be_valid_and_unused() {
    refused("host-pid.yaml", RULE)
        .complains("rule `host-pid` already exists")
        .complains("rename the file");
    refused("security.yaml", RULE).complains("`security` is the name of a group or profile");
    refused("all.yaml", RULE).complains("`all` is the name of a group");
    refused("Acme Team.yaml", RULE).complains("`Acme Team` cannot be the name of a rule");
    refused("My Group/acme-a.yaml", RULE).complains("`My Group` cannot be the name of a group");
    let twice = folder(&[
        ("p/acme-a.yaml", RULE),
        ("q/acme-a.yaml", RULE),
        ("a.yaml", OBJECT),
    ]);
    let ran = check(&twice, ["a.yaml", "--rules", "p", "--rules", "q"]);
    ran.exits(2)
        .complains("q/acme-a.yaml:1:1")
        .complains("rule `acme-a` already exists");
}

#[test]
fn a_subdirectory_has_its_own_and_inherited_rules() {
    let project = folder(&[
        ("seaworthy.yaml", "custom-rules: [policies]\n"),
        ("policies/acme-team-missing.yaml", RULE),
        ("a.yaml", OBJECT),
        ("alone/seaworthy.yaml", "custom-rules: [own]\n"),
        ("alone/own/acme-other-missing.yaml", RULE),
        ("alone/b.yaml", OBJECT),
        (
            "with/seaworthy.yaml",
            "extends: ../seaworthy.yaml\ncustom-rules: [../alone/own]\n",
        ),
        ("with/c.yaml", OBJECT),
    ]);
    let found = |file: &str, ids: &[&str]| {
        for (args, prefix) in [([file], file), (["."], file)] {
            let ran = check(&project, args);
            let lines = ran.stdout.lines().filter(|line| line.starts_with(prefix));
            let lines: Vec<_> = lines.filter(|line| line.contains("acme-")).collect();
            assert_eq!(lines.len(), ids.len(), "{args:?}: {}", ran.stdout);
            for id in ids {
                assert!(lines.iter().any(|line| line.contains(id)), "{lines:?}");
            }
        }
    };
    found("a.yaml", &["acme-team-missing"]);
    found("alone/b.yaml", &["acme-other-missing"]);
    found("with/c.yaml", &["acme-team-missing", "acme-other-missing"]);
    let everywhere = check(&project, [".", "--rules", "alone/own"]);
    everywhere.says("a.yaml:3:1: warning acme-other-missing");
    let gone = folder(&[
        ("seaworthy.yaml", "extends: base/seaworthy.yaml\n"),
        ("base/seaworthy.yaml", "custom-rules: [nowhere]\n"),
        ("a.yaml", OBJECT),
    ]);
    check(&gone, ["a.yaml"])
        .exits(2)
        .complains("base/seaworthy.yaml:1:16")
        .complains("`base/nowhere` does not exist");
}

#[test]
fn a_missing_directory_is_reported_with_its_location() {
    let project = project("custom-rules:\n  - polices\n");
    let ran = check(&project, ["deploy"]);
    ran.exits(2)
        .complains("seaworthy.yaml:2:5")
        .complains("`polices` does not exist");
}

fn test(project: impl AsRef<Path>, args: &[&str]) -> Ran {
    seaworthy().args(["test"]).args(args).inside(project).run()
}

#[test]
fn passing_examples_are_counted() {
    let project = project(CONFIGURATION);
    let path = project.path();
    test(path, &[])
        .exits(0)
        .says("1 rule, 2 examples: all passed");
    test(path, &["policies"])
        .exits(0)
        .says("1 rule, 2 examples: all passed");
    test(path, &["policies/acme-team-missing.yaml"]).exits(0);
    test(path, &["--no-config"])
        .exits(2)
        .complains("no rule was found");
    test(path, &["--no-config", "--rules", "policies"]).exits(0);
    test(path, &["nowhere"])
        .exits(2)
        .complains("`nowhere` does not exist");
}

#[test]
fn a_failing_example_shows_a_diff() {
    let moved = RULE.replace(
        "metadata:\n      #^^^^^^^ ConfigMap `settings` names no team\n        name: settings\n",
        "metadata:\n        name: settings\n      #       ^^^^^^^^ ConfigMap `settings` is nobody's\n",
    );
    assert_ne!(moved, RULE);
    let project = folder(&[("p/acme-a.yaml", &*moved)]);
    let ran = test(project.path(), &["p"]);
    let difference = "\
p/acme-a.yaml:16: bad example 1 failed
  apiVersion: v1
  kind: ConfigMap
  metadata:
+ #^^^^^^^ ConfigMap `settings` names no team
    name: settings
-   #     ^^^^^^^^ ConfigMap `settings` is nobody's

1 rule, 2 examples: 1 failed
";
    ran.exits(1);
    assert_eq!(ran.stdout, difference);
}

#[test]
fn an_invalid_example_is_reported() {
    let tried = |from: &str, to: &str| {
        let text = RULE.replacen(from, to, 1);
        assert_ne!(text, RULE);
        let project = folder(&[("p/acme-a.yaml", &*text)]);
        test(project.path(), &["p"])
    };
    let mark = "      #^^^^^^^ ConfigMap `settings` names no team\n";
    tried(mark, "")
        .exits(1)
        .says("a bad example must have carets");
    tried("{name: settings, team: shop}", "{name: settings}")
        .exits(1)
        .says("acme-a.yaml:23: good example 1 failed")
        .says("+ #^^^^^^^ ConfigMap `settings` names no team");
    tried("name: settings\n", "name: [settings\n")
        .exits(1)
        .says("line 5 of the example: ");
    let (rule, _) = RULE.split_once("examples:").unwrap();
    let project = folder(&[("p/acme-a.yaml", rule)]);
    let ran = test(project.path(), &["p"]);
    ran.exits(1)
        .says("there is no bad example")
        .says("there is no good example");
}

#[test]
fn a_complex_schema_uses_the_fallback_engine() {
    let beyond = "patternProperties: {'^tea': {enum: [shop]}}\n      required: [team]";
    let text = RULE.replace("required: [team]", beyond);
    let project = folder(&[("p/acme-a.yaml", &*text), ("a.yaml", OBJECT)]);
    test(project.path(), &["p"])
        .exits(0)
        .says("note: this rule uses JSON Schema keywords");
    let found = check(&project, ["a.yaml", "--rules", "p"]);
    found.says("a.yaml:3:1: warning acme-a ConfigMap `settings` names no team");
}

#[test]
fn a_generated_rule_passes_its_examples() {
    let project = folder(&[("seaworthy.yaml", "custom-rules: [policies]\n")]);
    let new = |args: &[&str]| {
        seaworthy()
            .args(["rules", "new"])
            .args(args)
            .inside(project.path())
            .run()
    };
    new(&["acme-owner-missing"])
        .exits(0)
        .complains("created `policies/acme-owner-missing.yaml`");
    test(project.path(), &[])
        .exits(0)
        .says("1 rule, 2 examples: all passed");
    new(&["acme-owner-missing"])
        .exits(2)
        .complains("cannot write `policies/acme-owner-missing.yaml`");
    new(&["Acme"])
        .exits(2)
        .complains("`Acme` cannot be the name of a rule");
    new(&["host-pid"])
        .exits(2)
        .complains("rule `host-pid` already exists");
    let other = new(&["acme-other", "--rules", "more"]);
    other.exits(0).complains("set `custom-rules: [more]`");
    let nowhere = folder(&[]);
    let ran = seaworthy()
        .args(["rules", "new", "acme-a"])
        .inside(nowhere.path())
        .run();
    ran.exits(2).complains("pass `--rules DIR`");
}

/// The worked examples of the documentation are the fixtures, whole.
#[test]
fn documented_rules_pass_their_examples() {
    let page = fs::read_to_string("docs/own-rules.md").unwrap();
    let mut shown = 0;
    for file in fs::read_dir("fixtures/policies").unwrap() {
        let path = file.unwrap().path();
        let text = fs::read_to_string(&path).unwrap();
        assert!(
            page.contains(&format!("```yaml\n{text}```")),
            "{} is not in docs/own-rules.md",
            path.display()
        );
        shown += 1;
    }
    assert_eq!(shown, 5);
    test(".", &["fixtures/policies"])
        .exits(0)
        .says("5 rules, 14 examples: all passed");
}

#[test]
fn the_command_line_can_replace_a_built_in_rule() {
    let coded = include_str!("../../rules/images/image-missing.yaml");
    let pod = "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a}]}}";
    let edited = coded.replacen("severity: error", "severity: warning", 1);
    let project = folder(&[
        ("rules/images/image-missing.yaml", &edited),
        ("rules/security/host-pid.yaml", RULE),
        ("a.yaml", pod),
    ]);
    check(&project, ["a.yaml"]).says("error image-missing");
    check(&project, ["a.yaml", "--rules", "rules"])
        .says("warning image-missing")
        .says("warning host-pid Pod `a` names no team");
    test(&project, &["rules"]).exits(0).says("2 rules");
    test(&project, &["rules/images/image-missing.yaml"]).exits(0);
    let configuration = project.path().join("seaworthy.yaml");
    fs::write(configuration, "custom-rules: [rules]\n").unwrap();
    check(&project, ["a.yaml"]).exits(2).complains("already");
}
