//! `seaworthy init`: creates `seaworthy.yaml` in the current directory.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::path::{Path, PathBuf};

use seaworthy_base::finding::{Coverage, FileCoverage, Outcome};
use seaworthy_project::render::RenderCache;
use seaworthy_project::source::{self, Discovery, Excludes, shown};
use seaworthy_report::{counted, schema_comment};
use seaworthy_yaml::{Node, Tree};

use super::{CLEAN, Error, fail, import, terminal};
use crate::config::{DIRECTORY_NAMES, Policy};
use crate::lint::{Linter, UnlistedValues};

/// Creates a short `seaworthy.yaml` with commented examples. It never overwrites a file.
pub fn init() -> Result<u8, Error> {
    let here = [PathBuf::from(".")];
    let discovery = source::discover(&here, &Excludes::default(), None).map_err(fail)?;
    let found = ProjectSummary::of(&discovery);
    import::write(&found.text()).map_err(fail)?;
    found.print_summary();
    Ok(CLEAN)
}

/// The contents of the current directory.
struct ProjectSummary {
    objects: usize,
    files: usize,
    /// The inputs that could not be checked, by reason.
    not_understood: BTreeMap<String, Vec<FileCoverage>>,
    /// The values files that no release uses.
    values: Vec<UnlistedValues>,
    others: Vec<String>,
}

impl ProjectSummary {
    fn of(discovery: &Discovery) -> Self {
        // A run without rules still lists the inputs.
        let cache = RenderCache::default();
        let linter = Linter::new(&[], Policy::default()).caching(&cache);
        let mut coverage = linter.lint(discovery, &|_| {}).coverage;
        let values = linter.unlisted_values(discovery);
        let listed: BTreeSet<_> = values.iter().map(|it| &it.file).collect();
        coverage.entries.retain(|it| !listed.contains(&it.path));

        let others = import::find_configurations(Path::new("")).into_iter();
        Self {
            objects: coverage.objects(),
            files: coverage.count(Outcome::Linted),
            not_understood: not_understood(&coverage),
            values,
            others: others.map(|file| shown(&file)).collect(),
        }
    }

    /// Returns the text of the new file.
    fn text(&self) -> String {
        let mut text = schema_comment("seaworthy");
        text.push_str(
            "# The lowest severity that fails the run.\n\
             fail-on: warning\n\n\
             # Change the severity of a rule or group, or set the parameters of a rule.\n\
             # rules:\n#   cpu-limit-set: off\n#   security: error\n\n\
             # Skip these paths.\n# exclude: [build/**]\n\n\
             # Say what files are for. This takes precedence over the names below.\n\
             # purposes:\n#   template: [pkg/manifests/**]\n#   production: [docs/site/**]\n\n\
             # Files below a directory with one of these names are not for production, unless Flux or Argo CD deploys them.\n\
             directory-names:\n",
);
        for (purpose, names) in DIRECTORY_NAMES {
            let _ = writeln!(text, "  {}: [{}]", purpose.name(), names.join(", "));
        }
        text.push_str(
            "\n# Suppress findings, with a reason.\n# overrides:\n#   - paths: [monitoring/**]\n#     ignore:\n\
             #       - rules: [host-network]\n#         reason: it measures the network of the node\n\n\
             # Check the files of a cluster together, to find missing objects.\n# clusters:\n\
             #   - name: production\n#     paths: [clusters/production/**]\n",
        );
        text + &environments(&self.values)
    }

    /// Prints a summary and the next step.
    fn print_summary(&self) {
        let Self { objects, files, .. } = self;
        terminal::print_stderr(format_args!(
            "found {} in {}",
            counted(*objects, "object"),
            counted(*files, "file")
        ));
        for alike in self.not_understood.values() {
            let Some(first) = alike.first() else { continue };
            let more = match alike.len() - 1 {
                0 => String::new(),
                more => format!(", and {more} more like it"),
            };
            let FileCoverage { path, reason, .. } = first;
            terminal::print_stderr(format_args!("found {path}{more}: {reason}"));
        }
        if !self.values.is_empty() {
            terminal::print_stderr(format_args!(
                "found {}: review `environments` in the new file",
                counted(self.values.len(), "values file")
            ));
        }
        if !self.others.is_empty() {
            let names = self.others.join(" ");
            terminal::print_stderr(format_args!(
                "found {names}: run `seaworthy import {names}` to convert it"
            ));
        }
        terminal::print_stderr(
            "next: run `seaworthy check`; to accept the existing findings, add `--write-baseline`",
        );
    }
}

/// Proposes the key `environments`.
fn environments(values: &[UnlistedValues]) -> String {
    /// The usual names of a file that all environments start with.
    const SHARED: [&str; 4] = ["base", "common", "global", "shared"];
    let mut charts = BTreeMap::<_, BTreeMap<_, Vec<_>>>::new();
    for own in values {
        let chart = if own.chart.is_empty() {
            "."
        } else {
            &own.chart
        };
        let files = charts.entry(chart).or_default().entry(&*own.environment);
        files.or_default().push(scalar(&own.file));
    }
    let mut text = String::new();
    if !charts.is_empty() {
        text += "\n# The values files of each environment of a chart, in the order in which you pass them to Helm.\nenvironments:\n";
    }
    for (chart, all) in charts {
        let (mut shared, mut own): (Vec<_>, Vec<_>) =
            all.into_iter().partition(|(name, _)| SHARED.contains(name));
        if own.is_empty() {
            own = std::mem::take(&mut shared);
        }
        let _ = writeln!(text, "  {}:", scalar(chart));
        for (name, files) in own {
            let shared = shared.iter().flat_map(|(_, files)| files.clone());
            let files: Vec<_> = shared.chain(files).collect();
            let _ = writeln!(text, "    {}: [{}]", scalar(name), files.join(", "));
        }
    }
    text
}

/// Quotes a text unless YAML reads it as it is, also in a flow sequence.
fn scalar(text: &str) -> String {
    let is_simple = |it: char| it.is_ascii_alphanumeric() || "-_./".contains(it);
    let is_string = |root: Node<'_>| root.as_str().is_some_and(|read| read == text);
    if text.chars().all(is_simple) && Tree::from_yaml(text).root().is_some_and(is_string) {
        text.to_owned()
    } else {
        serde_json::Value::from(text).to_string()
    }
}

/// Groups the inputs that could not be checked by their reason.
fn not_understood(coverage: &Coverage) -> BTreeMap<String, Vec<FileCoverage>> {
    let mut alike: BTreeMap<_, Vec<_>> = BTreeMap::new();
    let entries = coverage.entries.iter();
    for entry in entries.filter(|entry| entry.outcome == Outcome::NotChecked) {
        alike
            .entry(entry.shared_reason())
            .or_default()
            .push(entry.clone());
    }
    alike
}
