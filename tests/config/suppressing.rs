//! Suppressing a finding never changes another finding.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::path::Path;
use std::sync::LazyLock;

use proptest::prelude::*;
use proptest::sample::{Index, select};
use seaworthy::config::{Configuration, Policy};
use seaworthy::lint::{Input, Linter};
use seaworthy_base::finding::Finding;
use seaworthy_engine::Rule;
use seaworthy_project::source::SourceKind;

use super::options;

static RULES: LazyLock<Vec<Rule>> = LazyLock::new(|| seaworthy_rules::rules().unwrap());

/// Pod fields that cause findings.
const OF_POD: &[&str] = &[
    "hostPID: true",
    "hostNetwork: true",
    "serviceAccountName: nobody",
    "terminationGracePeriodSeconds: -1",
    "unknownField: 1",
];

/// Container fields that cause findings.
const OF_CONTAINER: &[&str] = &[
    "image: nginx",
    "image: nginx:latest",
    "imagePullPolicy: Sometimes",
    "securityContext: {privileged: true}",
    "resources: {limits: {memory: 1Gi}, requests: {memory: 2Gi}}",
    "ports: [{containerPort: 99999}]",
    "env: [{name: PASSWORD, value: hunter2hunter2}]",
];

/// Deployments, some of one name, with some of these fields.
fn manifests() -> impl Strategy<Value = String> {
    let containers =
        proptest::collection::vec(proptest::sample::subsequence(OF_CONTAINER, 0..4), 1..3);
    let one = (
        select(&["web", "db", "agent"][..]),
        proptest::sample::subsequence(OF_POD, 0..3),
        containers,
    );
    proptest::collection::vec(one, 1..4).prop_map(|all| {
        let mut text = String::new();
        for (name, pod, containers) in all {
            let _ = write!(
                text,
                "---\napiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: {name}\nspec:\n  selector:\n    matchLabels: {{app: {name}}}\n  \
                 template:\n    metadata:\n      labels: {{app: {name}}}\n    spec:\n"
            );
            for field in pod {
                let _ = writeln!(text, "      {field}");
            }
            let _ = writeln!(text, "      containers:");
            for (index, fields) in containers.into_iter().enumerate() {
                let _ = writeln!(text, "        - name: c{index}");
                let mut known = BTreeSet::new();
                for field in fields.into_iter().filter(|field| known.insert(field.split(':').next())) {
                    let _ = writeln!(text, "          {field}");
                }
            }
        }
        text
    })
}

/// Returns the findings in report order.
fn lint(text: &str, configuration: &str) -> Vec<Finding> {
    let read = Configuration::read(Path::new("seaworthy.yaml"), configuration.to_owned()).unwrap();
    let policy = Policy::new(&RULES, &read, &options()).unwrap();
    let input = Input {
        path: "a.yaml".into(),
        kind: SourceKind::Manifest,
        purpose: Default::default(),
        syntax: seaworthy_yaml::Syntax::Yaml,
        text: Ok(text.into()),
    };
    let mut found = Linter::new(&RULES, policy).lint_texts(vec![input]).findings;
    // Findings about suppressions do not describe the manifests.
    found.retain(|finding| *finding.rule != *"suppression-ineffective");
    found
}

/// The parts of a finding that a suppression comment does not change.
fn parts(finding: &Finding) -> impl PartialEq + std::fmt::Debug {
    let place = (
        finding.place.path.clone(),
        finding.place.start.line,
        finding.place.start.column,
        finding.place.end.column,
    );
    let said = (
        finding.message.clone(),
        finding.help.clone(),
        finding.severity,
        finding.confidence,
    );
    let about = (
        finding.object.clone(),
        finding.container.clone(),
        finding.pointer.clone(),
        finding.is_missing,
    );
    let related = finding
        .related
        .iter()
        .map(|one| (one.place.start.line, one.message.clone()));
    (
        finding.rule.clone(),
        finding.case.clone(),
        place,
        said,
        about,
        related.collect::<Vec<_>>(),
    )
}

fn all_parts(found: &[Finding]) -> Vec<impl PartialEq + std::fmt::Debug> {
    found.iter().map(parts).collect()
}

/// Whether an ID names the rule of a finding. `resources-missing` also has the IDs of the rules that it combines.
fn is_called(finding: &Finding, id: &str) -> bool {
    let combined = [
        "cpu-request-missing",
        "memory-limit-missing",
        "memory-request-missing",
    ];
    *finding.rule == *id || *finding.rule == *"resources-missing" && combined.contains(&id)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(32))]

    #[test]
    fn by_a_trailing_comment(text in manifests(), chosen in any::<Index>()) {
        let before = lint(&text, "");
        prop_assume!(!before.is_empty());
        let one = &before[chosen.index(before.len())];
        let (rule, line) = (one.rule.clone(), one.place.start.line);
        let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
        let _ = write!(lines[line as usize - 1], " # seaworthy: ignore[{rule}] why not");
        let after = lint(&(lines.join("\n") + "\n"), "");
        prop_assert_eq!(all_parts(&before), all_parts(&after));
        for finding in &after {
            let is_meant = finding.rule == rule && finding.place.start.line == line;
            prop_assert_eq!(finding.suppression().is_some(), is_meant, "{} in line {}", finding.rule, finding.place.start.line);
        }
    }

    #[test]
    fn by_the_configuration(
        text in manifests(),
        chosen in any::<Index>(),
        name in prop::option::of(select(&["web", "db", "w*", "nobody"][..])),
        container in prop::option::of(select(&["c0", "c*"][..])),
    ) {
        let before = lint(&text, "");
        prop_assume!(!before.is_empty());
        let rule = before[chosen.index(before.len())].rule.clone();
        let place = |key: &str, value: Option<&str>| value.map_or_else(String::new, |value| format!("{key}: '{value}', "));
        let configuration = format!(
            "overrides: [{{kind: '*', {}{}ignore: [{{rules: [{rule}], reason: why not}}]}}]\n",
            place("name", name),
            place("container", container),
        );
        let after = lint(&text, &configuration);
        prop_assert_eq!(all_parts(&before), all_parts(&after));
        for finding in &after {
            let own = finding.object.as_ref().map_or("", |object| &object.name);
            let is_named = match name {
                None => finding.object.is_some(),
                Some("w*") => own.starts_with('w'),
                Some(name) => own == name,
            };
            let is_in = match (container, finding.container.as_deref()) {
                (None, _) => true,
                (Some("c*"), own) => own.is_some(),
                (Some(name), own) => own == Some(name),
            };
            prop_assert_eq!(finding.suppression().is_some(), is_called(finding, &rule) && is_named && is_in, "{:?}", parts(finding));
        }
    }

    #[test]
    fn disabling_a_rule_removes_only_its_findings(text in manifests(), chosen in any::<Index>()) {
        let mut before = lint(&text, "");
        prop_assume!(!before.is_empty());
        let rule = before[chosen.index(before.len())].rule.clone();
        let after = lint(&text, &format!("overrides: [{{kind: Deployment, rules: {{{rule}: off}}}}]\n"));
        before.retain(|finding| !is_called(finding, &rule) || finding.object.is_none());
        // A general rule takes over when the specific rule is off.
        let general: Vec<_> = RULES.iter().filter(|own| own.id == rule || own.file.combines.iter().any(|id| **id == *rule)).flat_map(|own| own.file.replaced_rules()).collect();
        let is_general = |finding: &Finding| general.iter().any(|id| **id == *finding.rule);
        let after: Vec<_> = after.into_iter().filter(|finding| !is_general(finding)).collect();
        before.retain(|finding| !is_general(finding));
        prop_assert_eq!(all_parts(&before), all_parts(&after));
    }
}
