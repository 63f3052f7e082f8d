//! The examples of all rules have the same findings however they are named, and whatever prose surrounds them.
//!
//! An ordinary run takes the first bad example of each rule. With `PROPTEST_CASES`, as in the weekly run, it takes all.

use std::collections::BTreeSet;
use std::{env, fs};

use seaworthy_engine::{Example, example};
use seaworthy_rules::embedded;
use seaworthy_testing::shell::Ran;

use super::seaworthy;
use super::since::Repository;

const PROSE: &str =
    "# This is deliberate: a disposable dummy for a single node, please replace it.";

const README: &str = "# Demo\n\nA single-node k3s cluster. Run `kubectl create secret generic db` and `kubectl create configmap settings`.\n";

/// The path of a finding, and everything else that a user reads.
type Findings = BTreeSet<(String, String)>;

#[test]
fn the_way_of_naming_a_file_changes_nothing() {
    let files = examples("cases", false);
    let repository = repository(&files);
    let all = findings(&check(&repository, &[]));
    assert!(all.len() > files.len(), "{} findings", all.len());
    assert_eq!(
        findings(&check(&repository, &[".", "--fail-on", "warning"])),
        all
    );
    assert_eq!(
        findings(&check(&repository, &["cases", "--fail-on", "info"])),
        all
    );
    let paths: Vec<_> = files.iter().map(|(path, _)| path.as_str()).collect();
    // Each file is named once, together with files of unrelated examples.
    for start in 0..4 {
        let named: Vec<_> = paths.iter().copied().skip(start).step_by(4).collect();
        let own = |found: Findings| -> Findings {
            found
                .into_iter()
                .filter(|(path, _)| named.contains(&&**path))
                .collect()
        };
        assert_eq!(own(findings(&check(&repository, &named))), own(all.clone()));
    }
    let (path, text) = files
        .iter()
        .find(|(path, _)| path.contains("/config-map-ref-not-found-"))
        .unwrap();
    let own = |found: Findings| -> Findings {
        found
            .into_iter()
            .filter(|(other, _)| other == path)
            .collect()
    };
    let piped = seaworthy()
        .inside(repository.path())
        .check([
            "-",
            "--stdin-filename",
            path,
            "--format",
            "json",
            "--show",
            "all",
        ])
        .given(text.as_str());
    assert_eq!(own(findings(&piped.run())), own(all));
}

#[test]
fn prose_and_names_change_nothing() {
    let plain = findings(&check(&repository(&examples("cases", false)), &[]));
    // No part of this name is in the list of directory names.
    let name = "design-assets_old.test-data";
    let other = repository(&examples(name, true));
    fs::write(other.path().join("README.md"), README).unwrap();
    other.git(&[
        "remote",
        "add",
        "origin",
        "https://git.example/shop/web.git",
    ]);
    let renamed = findings(&check(&other, &[])).into_iter();
    let renamed =
        renamed.map(|(path, rest)| (path.replace(name, "cases"), rest.replace(name, "cases")));
    // The remote tells which repository a Flux or Argo CD source means.
    let is_comparable = |(_, rest): &(String, String)| !rest.starts_with("gitops-");
    let [plain, renamed] = [plain, renamed.collect()]
        .map(|all| all.into_iter().filter(is_comparable).collect::<Findings>());
    let differing: Vec<_> = plain.symmetric_difference(&renamed).collect();
    assert!(differing.is_empty(), "{differing:#?}");
}

/// The files of the examples, each example in a directory of its own.
fn examples(directory: &str, has_prose: bool) -> Vec<(String, String)> {
    let count = if env::var_os("PROPTEST_CASES").is_some() {
        usize::MAX
    } else {
        1
    };
    let mut files = Vec::new();
    for rule in seaworthy_rules::rules().unwrap() {
        let examples = embedded::whole(&rule.id).unwrap().examples.bad;
        for (index, example) in examples.into_iter().take(count).enumerate() {
            let (main, text, others) = match example {
                Example::Text(text) => (None, text, Default::default()),
                Example::Detailed(details) => (details.path, details.text, details.files),
            };
            for (name, text) in others
                .into_iter()
                .chain([(main.unwrap_or("manifest.yaml".into()), text)])
            {
                let text = if has_prose { with_prose(&text) } else { text };
                files.push((format!("{directory}/{}-{index}/{name}", rule.id), text));
            }
        }
    }
    files
}

/// Adds a comment to each line that has carets below it, unless the line might be inside a block scalar.
fn with_prose(text: &str) -> String {
    let has_block = text
        .lines()
        .any(|line| line.trim_end_matches(['-', '+']).ends_with(['|', '>']));
    if has_block
        || !text.contains("apiVersion")
        || text.contains("{{")
        || text.contains("seaworthy")
        || text.contains('\t')
    {
        return text.to_owned();
    }
    let lines = text.lines().zip(text.lines().skip(1).chain([""]));
    let with_comment =
        |(line, next): (&str, &str)| match example::is_mark(next) && !line.contains('#') {
            true => format!("{line} {PROSE}\n"),
            false => format!("{line}\n"),
        };
    lines.map(with_comment).collect()
}

fn repository(files: &[(String, String)]) -> Repository {
    let files: Vec<_> = files
        .iter()
        .map(|(path, text)| (&**path, &**text))
        .collect();
    Repository::of(&files)
}

fn check(repository: &Repository, args: &[&str]) -> Ran {
    repository.check(&[args, &["--format", "json", "--show", "all"]].concat())
}

fn findings(ran: &Ran) -> Findings {
    let report = ran.json();
    let describe = |finding: &serde_json::Value| {
        let text = |key: &str| finding[key].as_str().unwrap_or_default();
        let rest = format!(
            "{}/{} {} line {} {} {}",
            text("rule"),
            text("case"),
            text("severity"),
            finding["start"]["line"],
            text("message"),
            finding["hidden"]
        );
        (text("path").to_owned(), rest)
    };
    report["findings"]
        .as_array()
        .unwrap()
        .iter()
        .map(describe)
        .collect()
}
