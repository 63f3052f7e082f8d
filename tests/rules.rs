//! Runs every rule example as a test named `<rule>::<bad|good>::<n>`.
//!
//! Bad examples have carets, and good examples have none. The findings must match the carets exactly, in location and
//! text.

use std::fs;
use std::path::Path;

use libtest_mimic::{Arguments, Failed, Trial};
use seaworthy::lint::run_example;
use seaworthy_engine::{Example, Rule};
use seaworthy_rules::embedded;
use seaworthy_testing::shared;
use walkdir::WalkDir;

const CATALOGUE: &str = "catalogue/index.yaml";

fn main() {
    let rules: &'static [Rule] = seaworthy_rules::rules().expect("every rule loads").leak();
    let mut trials: Vec<_> = rules.iter().flat_map(trials_of).collect();
    trials.push(Trial::test(
        "every rule has two examples of each kind",
        || every_rule_has_two_of_each(rules),
    ));
    trials.push(Trial::test("every file is a rule", || {
        every_file_is_a_rule(rules)
    }));
    trials.push(
        Trial::test("rules are what the catalogue says", || {
            as_in_the_catalogue(rules)
        })
        .with_ignored_flag(seaworthy_testing::find_shared(CATALOGUE).is_none()),
    );
    libtest_mimic::run(&Arguments::from_args(), trials).exit();
}

fn trials_of(rule: &'static Rule) -> Vec<Trial> {
    let whole = embedded::whole(&rule.id).expect("a rule has a page");
    let mut trials = Vec::new();
    for (kind, examples) in [("bad", whole.examples.bad), ("good", whole.examples.good)] {
        for (n, example) in examples.into_iter().enumerate() {
            let name = format!("{}::{kind}::{n}", rule.id);
            trials.push(Trial::test(name, move || check(rule, kind, &example)));
        }
    }
    trials
}

fn check(rule: &Rule, kind: &str, example: &Example) -> Result<(), Failed> {
    let tried = run_example(rule, kind == "bad", example);
    tried.map_err(|why| format!("\n{why}").into())
}

/// A second example shows the rule's scope. Custom rules need only one of each.
fn every_rule_has_two_of_each(rules: &[Rule]) -> Result<(), Failed> {
    let has_few = |rule: &&Rule| {
        let whole = embedded::whole(&rule.id).expect("a rule has a page");
        whole.examples.bad.len() < 2 || whole.examples.good.len() < 2
    };
    let few: Vec<_> = rules.iter().filter(has_few).map(|rule| &*rule.id).collect();
    if few.is_empty() {
        return Ok(());
    }
    Err(format!(
        "fewer than two bad or two good examples: {}",
        few.join(", ")
    )
    .into())
}

fn every_file_is_a_rule(rules: &[Rule]) -> Result<(), Failed> {
    for file in WalkDir::new("rules") {
        let file = file?;
        let name = file.file_name().to_string_lossy();
        if let Some(id) = name.strip_suffix(".yaml")
            && rules.iter().all(|rule| *rule.id != *id)
        {
            let path = file.path().display();
            return Err(format!("{path} is not built in; move it to `rules/<group>/`").into());
        }
    }
    Ok(())
}

/// Rules that are not in the catalogue of other linters' checks, with the reason.
const OWN: &[(&str, &str)] = &[
    (
        "resources-missing",
        "it combines three rules of the catalogue",
    ),
    ("chart-template-doubtful", "no other linter has it"),
    ("arguments-not-split", "it comes from a field report"),
    ("chart-value-malformed", "it comes from a field report"),
    ("chart-version-invalid", "no other linter has it"),
    ("embedded-file-invalid", "it comes from a field report"),
    ("host-name-invalid", "it comes from a field report"),
    ("secret-template-invalid", "it comes from a field report"),
    ("chart-value-unused", "no other linter has it"),
    (
        "chart-hook-dependency-missing",
        "it comes from a field report",
    ),
    (
        "argo-cd-application-invalid",
        "it comes from a field report",
    ),
    ("argo-cd-project-violated", "it comes from a field report"),
    ("argo-cd-wave-blocked", "no other linter has it"),
    ("listen-address-loopback", "it comes from a field report"),
    ("chart-lint-failed", "it replaces `helm lint`"),
    (
        "namespace-not-found",
        "others do not follow Flux and Argo CD",
    ),
    ("build-failed", "others do not build"),
    (
        "flux-variable-undefined",
        "others do not substitute the variables of Flux",
    ),
    ("kubeadm-arguments-invalid", "it comes from a field report"),
    ("probe-command-removed", "it comes from a field report"),
    (
        "database-data-dir-not-empty",
        "it comes from a field report",
    ),
    (
        "image-reference-invalid",
        "the catalogue has it with `image-missing`, though there is an image, and another thing to do",
    ),
    (
        "object-doubtful",
        "others do not ask what the API server warns about",
    ),
    (
        "object-type-missing",
        "others pass over what does not say its `apiVersion` or its `kind`",
    ),
    (
        "pod-security-baseline-violated",
        "it is a level of a standard as a whole, whose controls the catalogue has one by one",
    ),
    (
        "pod-security-restricted-violated",
        "it is a level of a standard as a whole, whose controls the catalogue has one by one",
    ),
    (
        "suppression-ineffective",
        "it is about marks that only this linter reads",
    ),
    (
        "yaml-not-portable",
        "it takes a parser that knows both what Kubernetes accepts and what YAML 1.2 forbids",
    ),
];

/// Rules that are `info` here, because nearly all of their findings in public repositories were of no interest.
const ADVICE: &[&str] = &[
    // `chart-lint-failed` has its severe cases.
    "chart-metadata-invalid",
    "rbac-default-service-account-bound",
    "rollback-history-missing",
];

/// Rules that are errors here, because a missing object is a fact where the files show all that could create it.
const PROVEN: &[&str] = &[
    "config-map-ref-not-found",
    "role-ref-not-found",
    "service-account-not-found",
    "volume-claim-ref-not-found",
];

/// Id, group, severity and default of every rule are decided in one list.
fn as_in_the_catalogue(rules: &[Rule]) -> Result<(), Failed> {
    let path = shared(CATALOGUE);
    let index = index(&path)?;
    let mut wrong = Vec::new();
    // Other linters neither compare commits nor build kustomizations.
    for rule in rules
        .iter()
        .filter(|rule| !["changes", "kustomize"].contains(&&*rule.group))
    {
        let entry = index.iter().find(|entry| entry["id"] == *rule.id);
        if let Some((_, why)) = OWN.iter().find(|(id, _)| *id == &*rule.id) {
            if entry.is_some() {
                wrong.push(format!("`{}` is in the catalogue, though {why}", rule.id));
            }
            continue;
        }
        let Some(entry) = entry else {
            wrong.push(format!(
                "`{}` is not in the catalogue; add it to `OWN` in tests/rules.rs",
                rule.id
            ));
            continue;
        };
        let severity = format!("{:?}", rule.file.severity).to_lowercase();
        let default = if rule.file.default == seaworthy_engine::Activation::On {
            "on"
        } else {
            "opt-in"
        };
        for (what, ours) in [
            ("group", &*rule.group),
            ("severity", &*severity),
            ("default", default),
        ] {
            // A change can name a case that is more severe than its rule.
            let changes = entry["changes"].to_string();
            let is_changed = what == "severity"
                && [": ", ": on, "]
                    .iter()
                    .any(|before| changes.contains(&format!("{before}{ours}")));
            let is_listed = what == "severity" && [ADVICE, PROVEN].concat().contains(&&*rule.id);
            if entry[what] != ours && !is_changed && !is_listed {
                wrong.push(format!(
                    "`{}`: {what} is {ours} here and {} there",
                    rule.id, entry[what]
                ));
            }
        }
    }
    if wrong.is_empty() {
        Ok(())
    } else {
        Err(wrong.join("\n").into())
    }
}

fn index(path: &Path) -> Result<Vec<serde_json::Value>, Failed> {
    Ok(serde_yaml::from_str(&fs::read_to_string(path)?)?)
}
