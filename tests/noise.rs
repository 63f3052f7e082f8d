//! Limits the number of findings on public manifests.
//!
//! The manifests are kept outside the project, and the test is skipped without them. `SEAWORTHY_WRITE=1` writes the
//! counts to `docs/noise.md`.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::{env, fs};

use seaworthy::config::Selection;
use seaworthy::lint::{Input, Linter};
use seaworthy_base::finding::{Report, Severity};
use seaworthy_engine::Rule;
use seaworthy_project::source::{self, Excludes, SourceKind};
use seaworthy_report::{Format, View, shown};
use seaworthy_testing::{needs_shared, shared};

const PAGE: &str = "docs/noise.md";

/// The page is generated from this heading on.
const TABLE_HEADING: &str = "## Findings by rule";

/// Corpus directories, each checked like a repository.
const PROJECTS: &[&str] = &[
    "argo-cd",
    "home-ops",
    "kubernetes-examples",
    "online-boutique",
    "rook",
];

/// The counts for one rule.
#[derive(Clone, Debug, Default)]
struct Row {
    /// Errors and warnings in each project.
    projects: [usize; PROJECTS.len()],
    /// Errors and warnings in charts, and in how many.
    charts: (usize, usize),
    /// All `info` findings, which are hidden by default.
    advice: usize,
}

#[needs_shared("corpus")]
#[needs_shared("helm")]
#[test]
fn charts_with_default_values_have_few_findings() {
    let (corpus, charts) = (shared("corpus"), shared("helm/expected"));
    let rules = seaworthy_rules::rules().unwrap();
    let selection = Selection::default_of(&rules);
    let linter = Linter::new(&rules, &selection);
    let mut rows = BTreeMap::new();
    let outputs = outputs(&charts);
    let mut errors = 0;
    let mut per_chart = Vec::new();
    for output in &outputs {
        let report = linter.lint_texts(vec![input(output)]);
        let text = concise(&report);
        let (wrong, doubtful) = (text.matches(": error "), text.matches(": warning "));
        errors += wrong.clone().count();
        per_chart.push(wrong.count() + doubtful.count());
        for (rule, count) in counts(&report, &mut rows) {
            let charts = &mut rows.entry(rule).or_default().charts;
            *charts = (charts.0 + count, charts.1 + 1);
        }
    }
    per_chart.sort_unstable();
    let charts = outputs.len();
    assert!(charts > 100, "{charts} charts");
    assert!(errors * 4 <= charts, "{errors} errors in {charts} charts");
    assert!(per_chart[charts / 2] <= 1, "half of them: {per_chart:?}");
    assert!(per_chart[charts * 9 / 10] <= 4, "a tenth: {per_chart:?}");
    if env::var_os("SEAWORTHY_WRITE").is_some() {
        count_projects(&linter, &corpus, &mut rows);
        fs::write(PAGE, page(&rows, &rules, charts)).unwrap();
    }
}

fn count_projects(linter: &Linter, corpus: &Path, rows: &mut BTreeMap<String, Row>) {
    for (index, project) in PROJECTS.iter().enumerate() {
        let exclude = Excludes::new(&[] as &[&str]).unwrap();
        let discovery = source::discover(&[corpus.join(project)], &exclude, None).unwrap();
        let report = linter.lint(&discovery, &|_| ());
        for (rule, count) in counts(&report, rows) {
            rows.entry(rule).or_default().projects[index] += count;
        }
    }
}

/// The sorted `helm template` output of each chart with default values.
fn outputs(charts: &Path) -> Vec<PathBuf> {
    let folders = |path: &Path| -> Vec<PathBuf> {
        let entries = fs::read_dir(path).unwrap();
        entries.map(|entry| entry.unwrap().path()).collect()
    };
    let owners = folders(charts).into_iter();
    // These charts only test the renderer.
    let owners = owners.filter(|owner| !owner.ends_with("synthetic"));
    let charts = owners.flat_map(|owner| folders(&owner));
    let mut outputs: Vec<_> = charts.map(|chart| chart.join("default.yaml")).collect();
    outputs.retain(|output| output.is_file());
    outputs.sort();
    outputs
}

fn input(path: &Path) -> Input {
    Input {
        path: Arc::from("chart.yaml"),
        kind: SourceKind::Manifest,
        purpose: Default::default(),
        syntax: seaworthy_yaml::Syntax::Yaml,
        text: Ok(fs::read_to_string(path).unwrap().into()),
    }
}

/// Returns the default output: one line per error or warning.
fn concise(report: &Report) -> String {
    let mut text = Vec::new();
    seaworthy_report::write(Format::Concise, report, &View::default(), &mut text).unwrap();
    String::from_utf8(text).unwrap()
}

/// Returns errors and warnings by rule, and adds `info` counts to the rows.
fn counts(report: &Report, rows: &mut BTreeMap<String, Row>) -> BTreeMap<String, usize> {
    let view = View {
        show: vec![seaworthy_report::Show::Info],
        ..View::default()
    };
    let mut counts = BTreeMap::new();
    for finding in shown(report, &view) {
        let rule = finding.rule.to_string();
        if finding.severity == Severity::Info {
            rows.entry(rule).or_default().advice += 1;
        } else {
            *counts.entry(rule).or_default() += 1;
        }
    }
    counts
}

fn page(rows: &BTreeMap<String, Row>, rules: &[Rule], charts: usize) -> String {
    let current = fs::read_to_string(PAGE).unwrap();
    let (handwritten, _) = current.split_once(TABLE_HEADING).unwrap();
    let mut page = format!(
        "{handwritten}{TABLE_HEADING}\n\n\
         Errors and warnings of the default rules on five public projects, and on the `helm template` output of {charts} public charts\n\
         with default values. Correct findings are counted too. `advice` counts `info` findings, which are hidden by default.\n\n\
         `SEAWORTHY_WRITE=1 cargo test --test program noise::` writes this section.\n\n"
    );
    let projects = PROJECTS.join(" | ");
    writeln!(
        page,
        "| rule | charts hit | in charts | {projects} | advice |"
    )
    .unwrap();
    writeln!(page, "|---|{}", "---:|".repeat(PROJECTS.len() + 3)).unwrap();
    let mut sorted: Vec<_> = rows.iter().collect();
    sorted.sort_by_key(|(rule, row)| {
        let all: usize = row.projects.iter().sum::<usize>() + row.charts.0;
        (usize::MAX - row.charts.1, usize::MAX - all, *rule)
    });
    for (rule, row) in &sorted {
        let projects = row.projects.map(|count| count.to_string()).join(" | ");
        let (findings, hit) = row.charts;
        writeln!(
            page,
            "| `{rule}` | {hit} | {findings} | {projects} | {} |",
            row.advice
        )
        .unwrap();
    }
    let is_on = |rule: &&Rule| rule.file.default == seaworthy_engine::Activation::On;
    let quiet = rules
        .iter()
        .filter(is_on)
        .filter(|rule| !rows.contains_key(&*rule.id));
    writeln!(
        page,
        "\n{} more rules are on by default and report nothing there.",
        quiet.count()
    )
    .unwrap();
    page
}
