//! Collects violations and drops those that the configuration disables.

use std::mem;

use rustc_hash::FxHashMap;
use seaworthy_base::finding::{Label, Violation};
use seaworthy_model::ObjectSet;
use seaworthy_model::access::{self, Access};

use super::{Rule, SetPlace as _, Subject, Target};

/// The index of a rule, and one of its violations.
pub type RuleViolation = (usize, Violation);

/// Decides whether to keep a violation of the rule at an index.
pub type ViolationFilter<'w> = dyn Fn(usize, &Violation) -> bool + 'w;

/// The violations of one set.
pub(super) struct ViolationCollector<'a> {
    pub(super) rules: &'a [Rule],
    filter: &'a ViolationFilter<'a>,
    found: Vec<RuleViolation>,
}

impl<'a> ViolationCollector<'a> {
    pub(super) fn new(rules: &'a [Rule], filter: &'a ViolationFilter<'a>) -> Self {
        Self {
            rules,
            filter,
            found: Vec::new(),
        }
    }

    /// Adds a violation and its help. Those in roles are filtered later, because their bindings need them.
    pub(super) fn add(
        &mut self,
        index: usize,
        violation: Violation,
        subject: Option<&Subject<'_, '_>>,
    ) {
        if self.is_about_roles(index) || (self.filter)(index, &violation) {
            let violation = self.rules[index].with_help(violation, subject);
            self.found.push((index, violation));
        }
    }

    /// Whether the rule checks RBAC rules. Managed roles are not reported, but bindings to them are.
    fn is_about_roles(&self, index: usize) -> bool {
        self.rules[index].file.target == Some(Target::RbacRule)
    }

    /// Returns the violations after all rules have run.
    pub(super) fn all(mut self, set: &ObjectSet<'_>) -> Vec<RuleViolation> {
        self.report_bindings(set);
        let is_managed = |violation: &Violation| {
            let role = violation.object.and_then(|role| set.objects.get(role));
            role.is_some_and(access::is_managed)
        };
        let mut found = mem::take(&mut self.found);
        found.retain(|(index, violation)| {
            !self.is_about_roles(*index)
                || !is_managed(violation) && (self.filter)(*index, violation)
        });
        // In a large set, this list is still alive while the findings are built.
        found.shrink_to_fit();
        found
    }

    /// Repeats a role's violations at its bindings, once for each rule that has a `bound` case.
    fn report_bindings(&mut self, set: &ObjectSet<'_>) {
        let mut by_role: FxHashMap<_, Vec<usize>> = FxHashMap::default();
        for (place, (index, violation)) in self.found.iter().enumerate() {
            let rule = &self.rules[*index];
            let applies = self.is_about_roles(*index) && rule.case(BOUND).is_some();
            if let Some(role) = violation.object.filter(|_| applies) {
                let role = access::name_of(&set.objects[role]);
                by_role.entry(role).or_default().push(place);
            }
        }
        if by_role.is_empty() {
            return;
        }
        let access = Access::of(set);
        for (index, binding) in set.objects.iter().enumerate() {
            let role = access::is_binding(binding).then(|| access.bound_by(binding));
            let Some(role) = role.flatten() else {
                continue;
            };
            let parts = access.rules(role).into_iter();
            let mut found: Vec<_> = parts
                .filter_map(|(part, _)| by_role.get(&access::name_of(part)))
                .flatten()
                .map(|place| (self.found[*place].0, *place))
                .collect();
            found.sort_unstable();
            found.dedup_by_key(|(rule, _)| *rule);
            for (rule, place) in found {
                let violation = at_binding(set, index, &self.found[place].1);
                self.add(rule, violation, None);
            }
        }
    }
}

/// The case for a violation that is repeated at a binding.
const BOUND: &str = "bound";

/// Restates a role's violation for the binding at `index`.
fn at_binding(set: &ObjectSet<'_>, index: usize, found: &Violation) -> Violation {
    let binding = &set.objects[index];
    let name = binding.root.at("/roleRef/name").unwrap_or(binding.root);
    let message = format!("bound to {}: {}", access::holders(binding), found.message);
    let granted = Label {
        location: found.location,
        message: "granted here".to_owned(),
    };
    Violation {
        labels: vec![granted],
        case: Some(BOUND.into()),
        ..(index, name).locate_in(&set.objects).violation(message)
    }
}
