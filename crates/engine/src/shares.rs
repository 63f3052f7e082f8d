//! Divides the budget for each text among the rules that come from the input.
//!
//! Each rule has an equal share that no other rule can use. A rule that needs more draws on a reserve of the same size.

use rustc_hash::FxHashMap;
use seaworthy_base::budget::{Amount, Budget};
use seaworthy_base::span::SourceId;
use seaworthy_model::ObjectSet;

use super::{Rule, Subject};

/// The steps of a violation, which stays in memory as a finding.
pub(super) const VIOLATION_STEPS: usize = 1500;

/// The steps that are left for the texts of one set.
pub(super) struct Shares {
    texts: FxHashMap<SourceId, TextShares>,
}

#[derive(Default)]
struct TextShares {
    share: usize,
    reserve: usize,
    /// By the index of the rule.
    spent: FxHashMap<usize, usize>,
}

impl Shares {
    /// `rules` is the number of rules that divide the budget.
    pub(super) fn new(set: &ObjectSet<'_>, rules: usize) -> Self {
        let mut texts = FxHashMap::default();
        for (source, document) in set.documents.iter().filter(|_| rules > 0) {
            // Even a short file can have a few dozen findings.
            let length = document.source_text().len();
            // Rendered text can be a hundred times as long as its input.
            let is_rendered = set.rendered.binary_search(source).is_ok();
            let steps = Amount::for_input(100 + length / if is_rendered { 16 } else { 4 }).steps;
            texts.entry(*source).or_insert_with(|| TextShares {
                share: steps / rules,
                reserve: steps,
                spent: FxHashMap::default(),
            });
        }
        Self { texts }
    }

    /// Runs `check` with the budget of a rule for the subject's text, unless that is used up. The set records if it runs out.
    pub(super) fn check(
        &mut self,
        (index, rule): (usize, &Rule),
        subject: &Subject<'_, '_>,
        check: impl FnOnce(&Budget),
    ) {
        let Some(text) = self
            .texts
            .get_mut(&subject.source)
            .filter(|_| rule.is_from_input)
        else {
            return check(&Budget::unlimited());
        };
        let spent = text.spent.entry(index).or_default();
        if *spent == usize::MAX {
            return;
        }
        let own = text.share.saturating_sub(*spent);
        let budget = Budget::with_steps(own + text.reserve);
        check(&budget);
        text.reserve = text.reserve.min(budget.left().steps);
        *spent = spent.saturating_add(budget.charged().steps);
        if budget.is_exhausted() {
            *spent = usize::MAX;
            subject
                .set
                .add_over_budget(subject.source, format!("rule `{}`", rule.id));
        }
    }
}
