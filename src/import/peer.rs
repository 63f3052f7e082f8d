//! Maps another linter's check IDs to rules.

use seaworthy_base::value::glob;
use seaworthy_engine::RuleDefinition;

/// Another linter, as rules name it.
pub(super) struct Peer<'r> {
    pub(super) name: &'static str,
    rules: &'r [RuleDefinition],
}

impl<'r> Peer<'r> {
    pub(super) fn new(name: &'static str, rules: &'r [RuleDefinition]) -> Self {
        Self { name, rules }
    }

    /// Returns the rules that match a check ID. The ID can use `*` as a wildcard.
    pub(super) fn rules_of(&self, id: &str) -> Vec<&'r RuleDefinition> {
        let asks = |own: &String| {
            let (own, id) = (own.to_ascii_lowercase(), id.to_ascii_lowercase());
            glob::matches(&id, &own)
        };
        let rules = self.rules.iter();
        rules
            .filter(|rule| {
                rule.file
                    .peers
                    .get(self.name)
                    .is_some_and(|ids| ids.iter().any(asks))
            })
            .collect()
    }

    /// Returns the IDs of those rules.
    pub(super) fn rule_ids(&self, id: &str) -> Vec<String> {
        let rules = self.rules_of(id).into_iter();
        rules.map(|rule| rule.id.clone()).collect()
    }

    /// Returns a note with the source ID and the other checks that the rule also covers.
    pub(super) fn note(&self, rule: &RuleDefinition, id: &str, listed: &[String]) -> String {
        let ids = rule.file.peers.get(self.name).into_iter().flatten();
        let is_new = |own: &&String| {
            let mut all = listed.iter().map(String::as_str).chain([id]);
            !all.any(|spoken| {
                glob::matches(&spoken.to_ascii_lowercase(), &own.to_ascii_lowercase())
            })
        };
        let others: Vec<_> = ids.filter(is_new).map(String::as_str).collect();
        if others.is_empty() {
            id.to_owned()
        } else {
            format!("{id}; also covers {}", others.join(", "))
        }
    }

    /// Returns every rule that matches a check of the linter.
    pub(super) fn all(&self) -> impl Iterator<Item = &'r RuleDefinition> {
        self.rules
            .iter()
            .filter(|rule| rule.file.peers.contains_key(self.name))
    }
}
