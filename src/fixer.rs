//! Applies the fixes of a report to buffers and checks again, until nothing changes.

use std::cell::LazyCell;
use std::collections::{BTreeMap, HashMap, HashSet};
use std::path::Path;
use std::sync::Arc;

use seaworthy_base::finding::{Applicability, Edit, Finding, Report};
use seaworthy_base::span::Span;
use seaworthy_engine::fix::apply;
use seaworthy_project::source::Buffers;

/// Limits how often the project is checked for fixes that conflict or lead to more fixes.
const MAX_ROUNDS: usize = 20;

/// Limits how often fixing starts over without the fixes that caused new findings.
const MAX_ATTEMPTS: usize = 8;

/// Which fixes to apply.
pub(crate) struct Fixer<'a> {
    /// The texts that the report was made from.
    pub(crate) buffers: &'a Buffers,
    /// The least safe fixes to apply.
    pub(crate) applicability: Applicability,
    /// Whether the user sees a finding. Others are not fixed.
    pub(crate) is_shown: &'a dyn Fn(&Finding) -> bool,
    /// Given the path and text of a file, why it must not be changed.
    pub(crate) protection: &'a dyn Fn(&str, &str) -> Option<&'static str>,
    /// Finds broken files and builds that the report does not cover, because it is limited to some rules or paths.
    pub(crate) find_breakage: &'a dyn Fn(&Buffers) -> Report,
}

/// The result of fixing. Nothing has been written.
#[derive(Debug, Default)]
pub(crate) struct FixResult {
    /// The changed files, by their paths in the report.
    pub(crate) files: BTreeMap<Arc<str>, ChangedFile>,
    /// The findings that were fixed.
    pub(crate) fixed: Vec<Finding>,
    /// The findings whose fixes were not applied, each with the reason.
    pub(crate) skipped: Vec<(Finding, String)>,
    /// The report on the changed files. It does not offer the skipped fixes again.
    pub(crate) report: Report,
}

/// The text of a file before and after all fixes.
#[derive(Debug)]
pub(crate) struct ChangedFile {
    /// Before.
    pub(crate) old: String,
    /// After.
    pub(crate) new: String,
}

/// The file, the kind and name of the object, and the rule: what identifies findings while their lines move.
type FixKey = (Arc<str>, Option<(String, String)>, Arc<str>);

impl Fixer<'_> {
    /// Fixes the findings of a report. `check` makes the same report for other texts.
    ///
    /// A fix is skipped if its finding stays, or if it breaks a file or a build. Unless unsafe fixes are wanted, it is also
    /// skipped if it leads to any new finding.
    ///
    /// # Errors
    ///
    /// When `check` fails.
    pub(crate) fn fix<E>(
        &self,
        report: &Report,
        check: &mut dyn FnMut(&Buffers) -> Result<Report, E>,
    ) -> Result<FixResult, E> {
        let mut blocked = HashMap::new();
        let breakage = LazyCell::new(|| (self.find_breakage)(self.buffers));
        let mut result = FixResult {
            report: report.clone(),
            ..FixResult::default()
        };
        for _ in 0..MAX_ATTEMPTS {
            let (attempt, buffers) = self.attempt(report, &mut blocked, check)?;
            let mut harmful = self.harmful(report, &attempt.report, &attempt.fixed);
            if harmful.is_empty() && !attempt.files.is_empty() {
                harmful = self.harmful(&breakage, &(self.find_breakage)(&buffers), &attempt.fixed);
            }
            if harmful.is_empty() {
                result = attempt;
                break;
            }
            blocked.extend(harmful);
        }
        let skipped = self.fixable(&result.report).map(|(finding, _)| {
            let reason = blocked.get(&key(finding)).map_or(
                "too many fixes for one run; run again, or fix fewer files at once",
                String::as_str,
            );
            (finding.clone(), reason.to_owned())
        });
        result.skipped = skipped.collect();
        for finding in &mut result.report.findings {
            if blocked.contains_key(&key(finding)) {
                finding.fix = None;
            }
        }
        Ok(result)
    }

    fn attempt<E>(
        &self,
        report: &Report,
        blocked: &mut HashMap<FixKey, String>,
        check: &mut dyn FnMut(&Buffers) -> Result<Report, E>,
    ) -> Result<(FixResult, Buffers), E> {
        let mut result = FixResult {
            report: report.clone(),
            ..FixResult::default()
        };
        let mut buffers = self.buffers.clone();
        let mut protections = HashMap::new();
        for _ in 0..MAX_ROUNDS {
            let mut round = Round::default();
            for (finding, edits) in self.fixable(&result.report) {
                for path in edits.iter().map(|edit| &edit.location.path) {
                    let protection = protections
                        .entry(path.clone())
                        .or_insert_with(|| self.open(path, &mut result.files));
                    blocked.extend(protection.map(|reason| (key(finding), reason.to_owned())));
                }
                if !blocked.contains_key(&key(finding)) && round.add(edits) {
                    result.fixed.push(finding.clone());
                }
            }
            if round.0.is_empty() {
                break;
            }
            for (path, edits) in round.0 {
                if let Some(file) = result.files.get_mut(&path)
                    && let Some(new) = apply(&file.new, edits.into_iter().collect())
                {
                    buffers.insert(Path::new(&*path), new.as_str().into());
                    file.new = new;
                }
            }
            result.report = check(&buffers)?;
        }
        result.files.retain(|_, file| file.old != file.new);
        Ok((result, buffers))
    }

    /// Reads a file into `files`, and returns why it must not be changed.
    fn open(
        &self,
        path: &Arc<str>,
        files: &mut BTreeMap<Arc<str>, ChangedFile>,
    ) -> Option<&'static str> {
        let Ok(old) = self.buffers.read(Path::new(&**path)) else {
            return Some("the file cannot be read");
        };
        let protection = (self.protection)(path, &old);
        let is_generated = is_generated(&old);
        files.insert(
            path.clone(),
            ChangedFile {
                new: old.clone(),
                old,
            },
        );
        protection.or(is_generated.then_some("the file is generated"))
    }

    fn fixable<'r>(&self, report: &'r Report) -> impl Iterator<Item = (&'r Finding, &'r [Edit])> {
        report.findings.iter().filter_map(|finding| {
            let fix = finding.fix.as_ref()?;
            let is_wanted = fix.applicability >= self.applicability
                && finding.suppression().is_none()
                && (self.is_shown)(finding);
            is_wanted.then_some((finding, &*fix.edits))
        })
    }

    /// Returns the fixes to leave out of the next attempt, each with the reason.
    fn harmful(
        &self,
        before: &Report,
        after: &Report,
        applied: &[Finding],
    ) -> Vec<(FixKey, String)> {
        let identity = |finding: &Finding| {
            (
                key(finding),
                finding.pointer.clone(),
                finding.message.clone(),
            )
        };
        let fixed: HashSet<_> = applied.iter().map(identity).collect();
        let mut existing = HashMap::<_, isize>::new();
        let open = |finding: &&Finding| {
            finding.suppression().is_none()
                && (finding.object.is_none() || (self.is_shown)(finding))
        };
        for finding in before.findings.iter().filter(open) {
            *existing.entry(key(finding)).or_default() += 1;
        }
        let at_start: HashSet<_> = before.findings.iter().map(identity).collect();
        for finding in applied
            .iter()
            .filter(|finding| at_start.contains(&identity(finding)))
        {
            existing.entry(key(finding)).and_modify(|count| *count -= 1);
        }
        let mut harmful = Vec::new();
        for finding in after.findings.iter().filter(open) {
            let count = existing.entry(key(finding)).or_default();
            *count -= 1;
            // Findings without an object are syntax errors, failed builds, and patches that no longer match.
            let matters = self.applicability == Applicability::Safe || finding.object.is_none();
            if *count < 0 && fixed.contains(&identity(finding)) {
                harmful.push((
                    key(finding),
                    "the fix does not resolve the finding".to_owned(),
                ));
            } else if *count < 0 && matters {
                let reason = format!("the fix leads to `{}`: {}", finding.rule, finding.message);
                harmful.extend(
                    suspects(finding, applied).map(|suspect| (key(suspect), reason.clone())),
                );
            }
        }
        harmful
    }
}

/// The edits that are applied together, by file.
#[derive(Default)]
struct Round(BTreeMap<Arc<str>, BTreeMap<Span, String>>);

impl Round {
    /// Adds the edits of one fix, unless one of them touches a different edit. That fix is computed again in the next round.
    fn add(&mut self, edits: &[Edit]) -> bool {
        let conflicts = |edit: &Edit| {
            let span = edit.location.span();
            let up_to = Span {
                start: span.end,
                end: u32::MAX,
            };
            let nearest = self
                .0
                .get(&edit.location.path)
                .and_then(|edits| edits.range(..=up_to).next_back());
            nearest.is_some_and(|(other, text)| {
                other.end >= span.start && (*other, text) != (span, &edit.text)
            })
        };
        if edits.iter().any(conflicts) {
            return false;
        }
        for Edit { location, text } in edits {
            self.0
                .entry(location.path.clone())
                .or_default()
                .insert(location.span(), text.clone());
        }
        true
    }
}

fn key(finding: &Finding) -> FixKey {
    let object = finding
        .object
        .as_ref()
        .map(|object| (object.kind.clone(), object.name.clone()));
    (finding.place.path.clone(), object, finding.rule.clone())
}

/// Returns the fixed findings that are closest to a new one: by file, then by object, then by field.
fn suspects<'f>(new: &'f Finding, fixed: &'f [Finding]) -> impl Iterator<Item = &'f Finding> {
    let closeness = move |fixed: &Finding| {
        let segments = fixed.place.path.split('/').zip(new.place.path.split('/'));
        let is_same_object = match (&fixed.object, &new.object) {
            (Some(one), Some(other)) => one.kind == other.kind && one.name == other.name,
            _ => false,
        };
        let parent = fixed
            .pointer
            .rsplit_once('/')
            .map_or("", |(parent, _)| parent);
        (
            segments.take_while(|(one, other)| one == other).count(),
            is_same_object,
            new.pointer.starts_with(parent),
        )
    };
    let closest = fixed.iter().map(closeness).max();
    fixed
        .iter()
        .filter(move |fixed| Some(closeness(fixed)) == closest)
}

/// Returns whether the comments at the top ask readers not to edit the file, as those of Flux and Argo CD do.
fn is_generated(text: &str) -> bool {
    let mut header = text
        .lines()
        .take_while(|line| line.is_empty() || line.starts_with(['#', '-']));
    header.any(|line| {
        line.to_ascii_lowercase().contains("do not edit") || line.contains("@generated")
    })
}
