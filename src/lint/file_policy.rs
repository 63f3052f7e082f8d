//! Finds the policy and the overrides that apply to each file.

use std::collections::BTreeMap;
use std::iter;
use std::path::Path;

use rustc_hash::FxHashMap;
use seaworthy_base::finding::Violation;
use seaworthy_base::span::{Location, SourceId};
use seaworthy_engine::{Engine, Rule, RuleViolation};
use seaworthy_model::ObjectSet;

use super::source_map::SourceMap;
use super::{Input, Linter};
use crate::config::{Policy, ViolationContext};

/// Rules that have other parameters in one policy, or in one of its overrides.
#[derive(Debug)]
pub struct RuleVariant {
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
    pub(super) own: &'r RuleVariant,
    engine: Engine<'r>,
}

impl<'r> VariantEngine<'r> {
    pub(super) fn new(own: &'r RuleVariant) -> Self {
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
        if self.variants.is_empty() {
            return found;
        }
        let variants = Variants::of(self, set, policies);
        found.retain(|found| variants.at(found).is_none());
        for (index, varied) in variants.to_run() {
            let places = &varied.own.places;
            let wants = |rule: usize, found: &Violation| wants(places[rule], found);
            let own = varied.engine.check(set, &wants).into_iter();
            let own = own.map(|(rule, violation)| (places[rule], violation));
            found.extend(own.filter(|found| variants.at(found) == Some(index)));
        }
        found
    }
}

/// Upper limit for the variants that run on one set. Each one checks the whole set.
const MAX_VARIANTS: usize = 200;

/// The variants that might apply to one set.
struct Variants<'a, 'r, 'l, 't> {
    all: &'a [VariantEngine<'r>],
    set: &'a ObjectSet<'t>,
    policies: &'a SetPolicies<'l>,
    /// By policy and override: the index of the variant, and a text that it might apply to.
    near: BTreeMap<(usize, Option<usize>), (usize, SourceId)>,
}

impl<'a, 'r, 'l, 't> Variants<'a, 'r, 'l, 't> {
    fn of(linter: &'a Linter<'r>, set: &'a ObjectSet<'t>, policies: &'a SetPolicies<'l>) -> Self {
        let (mut texts, mut distinct) = (FxHashMap::default(), BTreeMap::new());
        for (file, source) in policies.files.iter().zip((0..).map(SourceId)) {
            distinct.insert(file.index, file.policy);
            let general = file.policy.overrides_near(None, iter::empty());
            let overrides = general.iter().chain(&file.overrides).copied().map(Some);
            texts.extend(overrides.chain([None]).map(|of| ((file.index, of), source)));
        }
        for (index, object) in set.indexed() {
            for (&at, policy) in &distinct {
                let containers = set
                    .workloads_at(index)
                    .flat_map(|workload| workload.pod.containers());
                let near = policy
                    .overrides_near(Some(object), containers.map(|container| container.name()));
                texts.extend(near.into_iter().map(|of| ((at, Some(of)), object.source)));
            }
        }
        let near = linter
            .variants
            .iter()
            .enumerate()
            .filter_map(|(index, varied)| {
                let key = (varied.own.policy, varied.own.of);
                Some((key, (index, *texts.get(&key)?)))
            });
        Self {
            all: &linter.variants,
            set,
            policies,
            near: near.collect(),
        }
    }

    /// The variants within the limit. The set records the others.
    fn to_run(&self) -> impl Iterator<Item = (usize, &'a VariantEngine<'r>)> {
        for (_, source) in self.near.values().skip(MAX_VARIANTS) {
            self.set
                .add_over_budget(*source, "the list of overrides with parameters".to_owned());
        }
        self.near
            .values()
            .take(MAX_VARIANTS)
            .map(|(index, _)| (*index, &self.all[*index]))
    }

    /// The index of the variant that applies to a violation.
    fn at(&self, (rule, violation): &RuleViolation) -> Option<usize> {
        let own = self.policies.at(violation.location);
        let overrides = own.policy.with_params(own.about(self.set, violation)).rev();
        let variants = overrides
            .map(Some)
            .chain([None])
            .filter_map(|of| self.near.get(&(own.index, of)));
        variants
            .map(|(index, _)| *index)
            .find(|index| self.all[*index].own.places.contains(rule))
    }
}
