//! What the rules have found, as far as somebody wants to hear it.

use std::mem;

use rustc_hash::FxHashMap;

use super::SetPlace as _;
use super::{Rule, Subject, Target};
use crate::finding::{Label, Violation};
use crate::manifest::ObjectSet;
use crate::manifest::access::{self, Access};

/// A violation and the rule, by its place among the rules, that found it.
pub type RuleViolation = (usize, Violation);

/// Whether somebody wants to hear what a rule, by its place, has found.
pub type ViolationFilter<'w> = dyn Fn(usize, &Violation) -> bool + 'w;

/// What was found in a set so far.
pub(super) struct ViolationCollector<'a> {
    pub(super) rules: &'a [Rule],
    wants: &'a ViolationFilter<'a>,
    found: Vec<RuleViolation>,
}

impl<'a> ViolationCollector<'a> {
    /// Nothing so far.
    pub(super) fn new(rules: &'a [Rule], wants: &'a ViolationFilter<'a>) -> Self {
        Self {
            rules,
            wants,
            found: Vec::new(),
        }
    }

    /// Adds what a rule has found, with its help. What is found in a role is kept until its bindings have told it.
    pub(super) fn add(
        &mut self,
        index: usize,
        violation: Violation,
        subject: Option<&Subject<'_, '_>>,
    ) {
        if self.is_about_roles(index) || (self.wants)(index, &violation) {
            let violation = self.rules[index].with_help(violation, subject);
            self.found.push((index, violation));
        }
    }

    /// Whether the rule looks at what roles grant. Roles that nobody may change are not told, but who binds one is.
    fn is_about_roles(&self, index: usize) -> bool {
        self.rules[index].file.target == Some(Target::RbacRule)
    }

    /// All of it, when every rule was asked about the set.
    pub(super) fn all(mut self, set: &ObjectSet<'_>) -> Vec<RuleViolation> {
        self.tell_bindings(set);
        let is_managed = |violation: &Violation| {
            let role = violation.object.and_then(|role| set.objects.get(role));
            role.is_some_and(access::is_managed)
        };
        let mut found = mem::take(&mut self.found);
        found.retain(|(index, violation)| {
            !self.is_about_roles(*index)
                || !is_managed(violation) && (self.wants)(*index, violation)
        });
        // Of a large set, findings are made beside them.
        found.shrink_to_fit();
        found
    }

    /// Tells at every binding what was found in the role that it gives, once a rule, for the rules that have a case for it.
    fn tell_bindings(&mut self, set: &ObjectSet<'_>) {
        let mut by_role: FxHashMap<_, Vec<usize>> = FxHashMap::default();
        for (place, (index, violation)) in self.found.iter().enumerate() {
            let rule = &self.rules[*index];
            let is_meant = self.is_about_roles(*index) && rule.case(BOUND).is_some();
            if let Some(role) = violation.object.filter(|_| is_meant) {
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
                let told = at_binding(set, index, &self.found[place].1);
                self.add(rule, told, None);
            }
        }
    }
}

/// The case of a rule about roles for what a binding gives.
const BOUND: &str = "bound";

/// What was found in a role, at the binding at `index`, which gives it to somebody.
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
