//! `seaworthy init`: a first `seaworthy.yaml`, for what is found in the current folder.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::path::{Path, PathBuf};

use super::{CLEAN, Error, fail, import, terminal};
use crate::config::Policy;
use crate::finding::{Coverage, Entry, Outcome};
use crate::lint::Linter;
use crate::report::{counted, schema_comment};
use crate::source::{self, Discovery, Excludes, shown};

/// Names of folders that hold what other people wrote.
const VENDORED: [&str; 5] = [
    "vendor",
    "third_party",
    "third-party",
    "node_modules",
    "charts",
];
/// How many paths are listed as examples.
const LISTED: usize = 5;

/// Writes a `seaworthy.yaml` that says little and shows what can be said; one that is there stays as it is.
pub fn init() -> Result<u8, Error> {
    let here = [PathBuf::from(".")];
    let discovery = source::discover(&here, &Excludes::default(), None).map_err(fail)?;
    let found = Found::of(&discovery);
    import::write(&found.text()).map_err(fail)?;
    found.tell();
    Ok(CLEAN)
}

/// What there is in the folder.
struct Found {
    objects: usize,
    files: usize,
    /// What was not understood, such as charts and kustomizations that must be rendered: why, and the inputs of which that is so.
    not_understood: BTreeMap<String, Vec<Entry>>,
    vendored: BTreeSet<String>,
    others: Vec<String>,
}

impl Found {
    fn of(discovery: &Discovery) -> Self {
        // Without a rule there are no findings, and the ledger says what is there.
        let ledger = Linter::new(&[], Policy::default())
            .lint(discovery, &|_| {})
            .coverage;
        let vendored = discovery
            .sources
            .iter()
            .filter_map(|source| vendored(&source.path));
        let others = import::there(Path::new("")).into_iter();
        Self {
            objects: ledger.objects(),
            files: ledger.count(Outcome::Linted),
            not_understood: not_understood(&ledger),
            vendored: vendored.collect(),
            others: others.map(|file| shown(&file)).collect(),
        }
    }

    /// The file.
    fn text(&self) -> String {
        let mut text = schema_comment("seaworthy");
        text.push_str(
            "# The lowest severity that fails the run.\n\
             fail-on: warning\n\n\
             # Change the severity of a rule or group, or set the parameters of a rule.\n\
             # rules:\n#   cpu-limit-set: off\n#   security: error\n\n\
             # Skip these paths.\n",
        );
        let vendored: Vec<_> = self
            .vendored
            .iter()
            .take(LISTED)
            .map(|folder| format!("{folder}/**"))
            .collect();
        let vendored = if vendored.is_empty() {
            vec!["vendor/**".to_owned()]
        } else {
            vendored
        };
        comment_list(&mut text, "exclude", &vendored);
        text.push_str(
            "\n# Suppress findings, with a reason.\n# overrides:\n#   - paths: [vendor/**]\n#     ignore:\n\
             #       - rules: [host-network]\n#         reason: it is not ours\n\n\
             # Check the files of a cluster together, to find missing objects.\n# clusters:\n\
             #   - name: production\n#     paths: [clusters/production/**]\n",
        );
        text
    }

    /// Says what was found, and what to do next.
    fn tell(&self) {
        let Self { objects, files, .. } = self;
        terminal::say(format_args!(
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
            let Entry { path, reason, .. } = first;
            terminal::say(format_args!("found {path}{more}: {reason}"));
        }
        if !self.others.is_empty() {
            let names = self.others.join(" ");
            terminal::say(format_args!(
                "found {names}: run `seaworthy import {names}` to convert it"
            ));
        }
        terminal::say(
            "next: run `seaworthy check`; to accept the existing findings, add `--write-baseline`",
        );
    }
}

/// The inputs that were not understood, by the reason.
fn not_understood(ledger: &Coverage) -> BTreeMap<String, Vec<Entry>> {
    let mut alike: BTreeMap<_, Vec<_>> = BTreeMap::new();
    let entries = ledger.entries.iter();
    for entry in entries.filter(|entry| entry.outcome == Outcome::NotUnderstood) {
        alike
            .entry(entry.shared_reason())
            .or_default()
            .push(entry.clone());
    }
    alike
}

/// The folder of other people's in which a file lies.
fn vendored(path: &str) -> Option<String> {
    let (folders, _) = path.rsplit_once('/')?;
    let mut at = 0;
    for name in folders.split('/') {
        at += name.len();
        if VENDORED.contains(&name) {
            return path.get(..at).map(str::to_owned);
        }
        at += 1;
    }
    None
}

fn comment_list(text: &mut String, key: &str, items: &[String]) {
    let _ = writeln!(text, "# {key}:");
    for item in items {
        let _ = writeln!(text, "#   - {item:?}");
    }
}
