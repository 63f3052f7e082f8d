//! Compares the `pss-baseline` and `pss-restricted` profiles with Pod Security Admission. `oracle/pod-security/main.go`
//! recorded its results in `verdicts.tsv`.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use seaworthy::config::{Configuration, Options, Policy};
use seaworthy::lint::{Input, Linter};
use seaworthy_base::value::Version;
use seaworthy_engine::Rule;
use seaworthy_model::Cluster;
use seaworthy_project::source::SourceKind;

const VERDICTS: &str = include_str!("oracle/pod-security/verdicts.tsv");

/// Upstream's checks, and our names of the controls. Where `restricted` has a stricter check of its own, it is the same control.
const CONTROLS: &[(&str, &str)] = &[
    ("allowPrivilegeEscalation", "privilege-escalation"),
    ("appArmorProfile", "apparmor"),
    ("capabilities_baseline", "capabilities"),
    ("capabilities_restricted", "capabilities"),
    ("hostNamespaces", "host-namespaces"),
    ("hostPathVolumes", "host-path"),
    ("hostPorts", "host-ports"),
    ("hostProbesAndHostLifecycle", "host-probes"),
    ("privileged", "privileged"),
    ("procMount", "proc-mount"),
    ("procMount_restricted", "proc-mount"),
    ("restrictedVolumes", "volume-types"),
    ("runAsNonRoot", "run-as-non-root"),
    ("runAsUser", "run-as-user"),
    ("seLinuxOptions", "selinux"),
    ("seccompProfile_baseline", "seccomp"),
    ("seccompProfile_restricted", "seccomp"),
    ("sysctls", "sysctls"),
    ("windowsHostProcess", "host-process"),
];

/// The upstream checks that forbid a pod, by level and minor version.
struct Case {
    pod: &'static str,
    forbidding: BTreeMap<(&'static str, u8), Vec<&'static str>>,
}

fn cases() -> Vec<Case> {
    let mut cases: Vec<Case> = Vec::new();
    for line in VERDICTS.lines().filter(|line| !line.starts_with('#')) {
        let words: Vec<_> = line.split('\t').collect();
        match words[..] {
            ["pod", pod] => cases.push(Case {
                pod,
                forbidding: BTreeMap::new(),
            }),
            [level, first, last, checks] => {
                let case = cases.last_mut().unwrap();
                let checks = checks.split(',').filter(|check| *check != "-");
                let checks: Vec<_> = checks.collect();
                for minor in first.parse().unwrap()..=last.parse().unwrap() {
                    case.forbidding.insert((level, minor), checks.clone());
                }
            }
            _ => panic!("{line}"),
        }
    }
    cases
}

#[test]
fn the_profiles_match_pod_security_admission() {
    let cases = cases();
    assert!(cases.len() > 300, "{} pods", cases.len());
    let rules = seaworthy_rules::rules().unwrap();
    let mut judged = 0;
    let mut wrong = Vec::new();
    for level in ["baseline", "restricted"] {
        for minor in 11..=37 {
            let found = found(&rules, &cases, level, minor);
            for (case, found) in cases.iter().zip(found) {
                judged += 1;
                let forbidding = case.forbidding[&(level, minor)].iter();
                let expected: BTreeSet<_> = forbidding.map(|check| control(check)).collect();
                if found
                    .iter()
                    .map(|control| &**control)
                    .ne(expected.iter().copied())
                {
                    let pod = case.pod;
                    wrong.push(format!(
                        "{level} 1.{minor}: {found:?}, not {expected:?}: {pod}"
                    ));
                }
            }
        }
    }
    let first = wrong.first();
    assert!(wrong.is_empty(), "{} of {judged}: {first:#?}", wrong.len());
}

fn control(check: &str) -> &'static str {
    let named = CONTROLS.iter().find(|(id, _)| *id == check);
    named.unwrap_or_else(|| panic!("no control is {check}")).1
}

/// The controls that forbid each pod.
fn found(rules: &[Rule], cases: &[Case], level: &str, minor: u8) -> Vec<BTreeSet<Arc<str>>> {
    let options = Options {
        profile: vec![format!("pss-{level}")],
        ..Options::default()
    };
    let policy = Policy::new(rules, &Configuration::default(), &options).unwrap();
    let linter = Linter::new(
        rules,
        policy.on(Cluster {
            versions: vec![Version::from_minor(minor)],
            ..Cluster::default()
        }),
    );
    let inputs = cases.iter().enumerate().map(|(index, case)| Input {
        path: Arc::from(index.to_string()),
        kind: SourceKind::Manifest,
        purpose: Default::default(),
        syntax: seaworthy_yaml::Syntax::Json,
        text: Ok(case.pod.into()),
    });
    let mut found = vec![BTreeSet::new(); cases.len()];
    for finding in linter.lint_texts(inputs.collect()).findings {
        let index: usize = finding.place.path.parse().unwrap();
        found[index].extend(finding.case);
    }
    found
}
