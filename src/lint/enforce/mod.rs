//! Applies `enforce`: whatever keeps one of its rules from being decided is a gap.

mod included;

use std::collections::BTreeSet;

pub(super) use included::add_unreported;

use super::coverage::gap;
use super::source_map::SourceMap;
use super::{Input, Linter};
use crate::config::Policy;
use seaworthy_base::finding::{Concern, FileCoverage};
use seaworthy_base::span::Location;
use seaworthy_engine::{DecidingFields, Rule};
use seaworthy_model::ObjectSet;
use seaworthy_yaml::Node;

/// The enforced rules for which a value from the cluster can hide a finding.
#[derive(Debug, Default)]
pub(super) struct Enforced<'r> {
    fields: Vec<(&'r Rule, DecidingFields<'r>)>,
}

impl<'r> Enforced<'r> {
    pub(super) fn new(all: &'r [Rule], policies: &[Policy]) -> Self {
        let rules: BTreeSet<_> = policies.iter().flat_map(Policy::enforced_rules).collect();
        // A placeholder is what the rules about secrets ask for.
        let others = rules
            .iter()
            .map(|&index| &all[index])
            .filter(|rule| rule.file.concern() != Concern::Disclosure);
        Self {
            fields: others.map(|rule| (rule, fields_of(rule))).collect(),
        }
    }

    /// The gaps where only the cluster decides: in the templates of a set, and in the fields of its objects.
    pub(super) fn gaps(
        &self,
        set: &ObjectSet<'_>,
        inputs: &[Input],
        map: &SourceMap<'_>,
    ) -> Vec<FileCoverage> {
        let path = |location: Location| &inputs[location.source.0 as usize].path;
        let mut gaps = Vec::new();
        for text in map.texts.iter().filter(|_| !self.fields.is_empty()) {
            gaps.extend(text.rendering.undecided.iter().map(|undecided| {
                let reason = format!("enforced rules cannot be decided: {}", undecided.reason);
                gap(path(text.locate(undecided.location)), &reason)
            }));
        }
        for (index, object) in set.indexed().filter(|_| !self.fields.is_empty()) {
            let path_of = |node: Node<'_>| {
                path(map.resolve(Location {
                    source: object.source,
                    span: node.span(),
                }))
            };
            // `kubectl` takes anything with `items` for a list.
            if let Some(item) = object.root.items_at("items").next() {
                gaps.push(gap(
                    path_of(item),
                    &format!("the `items` of {object} might be applied as objects"),
                ));
            }
            let is_generated = |node: Node<'_>| {
                map.text(object.source)
                    .is_some_and(|text| text.is_placeholder(node.span()))
            };
            gaps.extend(self.fields.iter().find_map(|(rule, fields)| {
                let node = fields.placeholder_in(set, index, &is_generated)?;
                let field = node
                    .key_text()
                    .map_or_else(|| "a field".to_owned(), |key| format!("`{key}`"));
                let reason = format!(
                    "enforced rule `{}` cannot be decided: {field} of {object} is known only in the cluster",
                    rule.id
                );
                Some(gap(path_of(node), &reason))
            }));
        }
        gaps
    }
}

impl Linter<'_> {
    pub(super) fn is_enforcing(&self) -> bool {
        self.policies.iter().any(Policy::is_enforcing)
    }
}

/// The fields that decide a rule. A loaded built-in rule lacks the examples that name them.
fn fields_of(rule: &Rule) -> DecidingFields<'_> {
    let built_in = seaworthy_rules::embedded::whole(&rule.id).ok();
    DecidingFields::new(rule, built_in.as_ref().unwrap_or(&rule.file))
}
