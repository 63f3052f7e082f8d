//! Finds the policy and the overrides that apply to each file.

use std::path::Path;

use super::source_map::SourceMap;

use super::{Input, Linter};
use crate::config::{Policy, ViolationContext};
use crate::finding::Violation;
use crate::manifest::ObjectSet;

use crate::rule::engine::Engine;
use crate::rule::{Rule, RuleViolation};

use crate::span::{Location, SourceId};

/// Rules that have other parameters in one policy, or in one of its overrides.
#[derive(Debug)]
pub struct Variant {
    /// The index of the policy.
    pub policy: usize,
    /// The index of the override in the policy; `None` for the whole policy.
    pub of: Option<usize>,
    /// The index of each rule among all rules.
    pub places: Vec<usize>,
    /// The rules, in the same order.
    pub rules: Vec<Rule>,
}

/// A variant and the engine for its rules.
#[derive(Debug)]
pub(super) struct VariantEngine<'r> {
    pub(super) own: &'r Variant,
    engine: Engine<'r>,
}

impl<'r> VariantEngine<'r> {
    pub(super) fn new(own: &'r Variant) -> Self {
        let engine = Engine::new(&own.rules, (0..own.rules.len()).collect());
        Self { own, engine }
    }
}

/// The policy of one file.
#[derive(Clone, Debug)]
pub(super) struct FilePolicy<'l> {
    /// The index of the policy.
    index: usize,
    pub(super) policy: &'l Policy,
    /// The overrides whose paths match the file.
    overrides: Vec<usize>,
}

/// The policies of all texts of a set.
pub(super) struct SetPolicies<'l> {
    files: Vec<FilePolicy<'l>>,
    pub(super) map: &'l SourceMap<'l>,
}

impl<'l> SetPolicies<'l> {
    /// The policy of the file in which a location was written.
    pub(super) fn at(&self, location: Location) -> &FilePolicy<'l> {
        &self.files[self.map.resolve(location).source.0 as usize]
    }
}

impl FilePolicy<'_> {
    /// The context in which overrides match a violation.
    pub(super) fn about<'a, 't>(
        &'a self,
        set: &'a ObjectSet<'t>,
        violation: &'a Violation,
    ) -> ViolationContext<'a, 't> {
        ViolationContext {
            overrides: &self.overrides,
            object: violation.object.and_then(|index| set.objects.get(index)),
            violation,
        }
    }
}

impl Linter<'_> {
    /// Finds the policy of each text.
    pub(super) fn policies_of<'l>(
        &'l self,
        inputs: &[Input],
        map: &'l SourceMap<'l>,
    ) -> SetPolicies<'l> {
        let policies = |(input, source): (&Input, u32)| {
            let file = Path::new(&*input.path);
            let index = self.policy_of(file);
            let policy = &self.policies[index];
            let mut overrides = policy.overrides_for(file);
            // An override for an overlay also covers what the overlay takes from its bases.
            if let Some(text) = map.owner(SourceId(source)) {
                overrides.extend(policy.overrides_for(Path::new(&*text.part.file)));
                overrides.sort_unstable();
                overrides.dedup();
            }
            FilePolicy {
                index,
                policy,
                overrides,
            }
        };
        SetPolicies {
            files: inputs.iter().zip(0..).map(policies).collect(),
            map,
        }
    }

    /// Whether the policy of its file enables a violation.
    pub(super) fn enables(
        &self,
        policies: &SetPolicies<'_>,
        set: &ObjectSet<'_>,
        rule: usize,
        violation: &Violation,
    ) -> bool {
        let own = policies.at(violation.location);
        own.policy
            .enables(rule, self.rules, own.about(set, violation))
    }

    /// Runs the enabled rules, each with the parameters that apply where it reports.
    pub(super) fn violations(
        &self,
        set: &ObjectSet<'_>,
        policies: &SetPolicies<'_>,
    ) -> Vec<RuleViolation> {
        let wants = |rule: usize, found: &Violation| self.enables(policies, set, rule, found);
        let mut found = self.engine.check(set, &wants);
        if !self.variants.is_empty() {
            found.retain(|found| self.variant_at(policies, set, found).is_none());
            for (index, varied) in self.variants.iter().enumerate() {
                if !policies
                    .files
                    .iter()
                    .any(|own| own.index == varied.own.policy)
                {
                    continue;
                }
                let places = &varied.own.places;
                let wants = |rule: usize, found: &Violation| wants(places[rule], found);
                let own = varied.engine.check(set, &wants).into_iter();
                let own = own.map(|(rule, violation)| (places[rule], violation));
                found.extend(
                    own.filter(|found| self.variant_at(policies, set, found) == Some(index)),
                );
            }
        }
        found
    }

    /// The index of the variant that applies to a violation.
    fn variant_at(
        &self,
        policies: &SetPolicies<'_>,
        set: &ObjectSet<'_>,
        found: &RuleViolation,
    ) -> Option<usize> {
        let (rule, violation) = found;
        let own = policies.at(violation.location);
        let variants = self.variants.iter().enumerate();
        let of_rule = variants.filter(|(_, varied)| {
            varied.own.policy == own.index && varied.own.places.contains(rule)
        });
        let of_rule: Vec<_> = of_rule
            .map(|(index, varied)| (index, varied.own.of))
            .collect();
        let overrides: Vec<usize> = of_rule.iter().filter_map(|(_, of)| *of).collect();
        let about = own.about(set, violation);
        let last = own.policy.last_matching(&overrides, about);
        let holds = |(_, of): &&(usize, Option<usize>)| *of == last;
        of_rule.iter().find(holds).map(|(index, _)| *index)
    }
}
