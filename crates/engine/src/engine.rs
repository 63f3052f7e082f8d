//! Runs the selected rules on a set.

use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::budget::Budget;
use seaworthy_json_schema::SchemaFailure;
use seaworthy_model::{Object, ObjectSet};
use seaworthy_yaml::KeySet;

use super::assert::{Assertion, Assertions};
use super::collector::{RuleViolation, ViolationCollector, ViolationFilter};
use super::plan::{Plan, PlanRun};
use super::scope::RuleScope;
use super::shares::{Shares, VIOLATION_STEPS};
use super::violation_builder::Sink;
use super::{Check, CompiledRule, Logic, Rule, SetContext, Subject, Target, for_each_subject};

/// API version and kind.
type VersionAndKind = (Box<str>, Box<str>);

/// The selected rules, prepared for each kind when it first occurs.
#[derive(Debug)]
pub struct Engine<'r> {
    rules: &'r [Rule],
    wanted: Vec<usize>,
    /// By rule.
    disabled_cases: Vec<Vec<&'r str>>,
    kinds: Mutex<FxHashMap<VersionAndKind, Arc<KindRules<'r>>>>,
}

/// The rules for the objects of one kind.
#[derive(Debug, Default)]
struct KindRules<'r> {
    by_target: [OnceLock<TargetRules<'r>>; TARGETS],
}

/// The rules for one target of one kind.
#[derive(Debug)]
struct TargetRules<'r> {
    plan: Plan,
    /// The owner of each schema in the plan.
    schemas: Vec<RuleAssertion<'r>>,
    /// The assertions that the plan cannot express, and those from the input, each with a plan of its own.
    separate: Vec<(RuleAssertion<'r>, Plan)>,
    coded: Vec<(usize, &'r RuleScope, Check)>,
}

/// An assertion and its rule.
#[derive(Debug)]
struct RuleAssertion<'r> {
    /// The index of the rule.
    rule: usize,
    scope: &'r RuleScope,
    assertions: &'r Assertions,
    assertion: &'r Assertion,
}

/// The targets of one kind that are not checked yet.
struct Batches<'s, 't, 'r> {
    rules: Arc<KindRules<'r>>,
    /// By target.
    subjects: [Vec<Subject<'s, 't>>; TARGETS],
}

/// How many targets there are.
const TARGETS: usize = Target::Component as usize + 1;

/// The number of targets that are checked together.
const BATCH_SIZE: usize = 64;

impl<'r> Engine<'r> {
    /// Prepares the rules at these indices.
    #[must_use]
    pub fn new(rules: &'r [Rule], wanted: Vec<usize>) -> Self {
        Self {
            rules,
            wanted,
            disabled_cases: vec![Vec::new(); rules.len()],
            kinds: Mutex::default(),
        }
    }

    /// Lets the rules skip the cases that are not enabled. `is_enabled` takes the index of a rule and the name of a case.
    #[must_use]
    pub fn with_cases(mut self, is_enabled: impl Fn(usize, &str) -> bool) -> Self {
        for (index, rule) in self.rules.iter().enumerate() {
            let cases = rule.file.cases.0.iter().map(|(name, _)| name.as_str());
            self.disabled_cases[index] = cases.filter(|case| !is_enabled(index, case)).collect();
        }
        self
    }

    /// Returns the violations in a set that pass the filter.
    #[must_use]
    pub fn check(&self, set: &ObjectSet<'_>, filter: &ViolationFilter<'_>) -> Vec<RuleViolation> {
        let mut collector = ViolationCollector::new(self.rules, filter);
        let from_input = self
            .wanted
            .iter()
            .filter(|&&rule| self.rules[rule].is_from_input);
        let mut state = (PlanRun::default(), Shares::new(set, from_input.count()));
        let samples = one_of_each_kind(set);
        let mut kinds: FxHashMap<_, Batches<'_, '_, 'r>> = FxHashMap::default();
        for_each_subject(set, |subject| {
            let object = subject.object.map(|(_, object)| object);
            let name = object.map(|object| (&*object.api_version, &*object.kind));
            let kind = kinds.entry(name).or_insert_with(|| Batches {
                rules: self.rules_for(name.unwrap_or_default()),
                subjects: Default::default(),
            });
            let slot = subject.target() as usize;
            kind.subjects[slot].push(*subject);
            if kind.subjects[slot].len() == BATCH_SIZE {
                self.check_batch(kind, slot, &samples, &mut state, &mut collector);
            }
        });
        for kind in kinds.values_mut() {
            for slot in 0..kind.subjects.len() {
                self.check_batch(kind, slot, &samples, &mut state, &mut collector);
            }
        }
        self.check_set(set, &samples, &mut collector);
        collector.all(set)
    }

    /// Returns the rules for a kind. Documents have the empty kind.
    fn rules_for(&self, (api_version, kind): (&str, &str)) -> Arc<KindRules<'r>> {
        let mut kinds = self.kinds.lock().unwrap_or_else(PoisonError::into_inner);
        let name = (api_version.into(), kind.into());
        kinds.entry(name).or_default().clone()
    }

    /// Runs the rules that check a whole set.
    fn check_set(
        &self,
        set: &ObjectSet<'_>,
        samples: &[&Object],
        collector: &mut ViolationCollector<'_>,
    ) {
        let mut keys = KeySet::default();
        for documents in set.documents.chunk_by(|one, other| one.0 == other.0) {
            if let Some(root) = documents.iter().find_map(|(_, document)| document.root()) {
                keys.add_all(root.keys_of_text());
            }
        }
        let mut sink = Sink::default();
        for &index in &self.wanted {
            let rule = &self.rules[index];
            let applies = || {
                let holds = |it: &CompiledRule| it.scope.matches_version(&set.cluster);
                rule.file.kubernetes.is_none() || rule.compiled().is_ok_and(holds)
            };
            let context = SetContext {
                set,
                params: rule.params(),
                disabled_cases: &self.disabled_cases[index],
                sink: &sink,
            };
            match rule.check {
                Some(Check::Set(check)) if rule.needs.might_be_met(&keys, samples) && applies() => {
                    check(&context)
                }
                None if !rule.file.flags.is_empty() && applies() => {
                    super::flags::check(&context, &rule.file.flags)
                }
                _ => continue,
            }
            for violation in sink.drain() {
                collector.add(index, violation, None);
            }
        }
    }

    /// Checks one batch and empties it.
    fn check_batch<'t>(
        &self,
        kind: &mut Batches<'_, 't, 'r>,
        slot: usize,
        samples: &[&Object],
        (run, shares): &mut (PlanRun<'_, 't>, Shares),
        collector: &mut ViolationCollector<'_>,
    ) {
        let subjects = &mut kind.subjects[slot];
        let Some(first) = subjects.first() else {
            return;
        };
        let rules = kind.rules.by_target[slot].get_or_init(|| self.prepare(first));
        check_planned(rules, subjects, run, collector);
        check_separate(rules, subjects, shares, collector);
        check_coded(rules, &self.disabled_cases, subjects, samples, collector);
        subjects.clear();
    }

    /// Collects the rules for the subject's target and kind.
    fn prepare(&self, subject: &Subject<'_, '_>) -> TargetRules<'r> {
        let object = subject.object.map(|(_, object)| object);
        let mut schemas = Vec::new();
        let mut separate = Vec::new();
        let mut coded = Vec::new();
        for &index in &self.wanted {
            let rule = &self.rules[index];
            if rule.file.target != Some(subject.target()) || !rule.kinds.hold(object) {
                continue;
            }
            let Ok(CompiledRule { scope, logic }) = rule.compiled() else {
                continue;
            };
            match logic {
                Logic::Coded(check) => coded.push((index, scope, *check)),
                Logic::Flags => {}
                Logic::Declared(assertions) => {
                    let all = assertions.all.iter();
                    for assertion in all.filter(|assertion| assertion.matches_kind(subject)) {
                        let declared = RuleAssertion {
                            rule: index,
                            scope,
                            assertions,
                            assertion,
                        };
                        if assertion.beyond_plan.is_some() || rule.is_from_input {
                            let plan = Plan::new([(0, &assertion.schema)]);
                            separate
                                .push((declared, plan.unwrap_or_else(|_| Plan::without_checks())));
                        } else {
                            schemas.push(declared);
                        }
                    }
                }
            }
        }
        let numbered = schemas
            .iter()
            .enumerate()
            .map(|(id, declared)| (id as u32, &declared.assertion.schema));
        let plan = Plan::new(numbered).unwrap_or_else(|_| Plan::without_checks());
        TargetRules {
            plan,
            schemas,
            separate,
            coded,
        }
    }
}

/// Evaluates the schemas that share a plan.
fn check_planned<'t>(
    rules: &TargetRules<'_>,
    subjects: &[Subject<'_, 't>],
    run: &mut PlanRun<'_, 't>,
    collector: &mut ViolationCollector<'_>,
) {
    let budget = Budget::unlimited();
    for subject in subjects {
        run.evaluate(&rules.plan, subject.node, subject.inherited());
        for (schema, failure) in run.failures.drain(..) {
            let declared = &rules.schemas[schema as usize];
            if declared.scope.matches_target(subject, &budget) {
                add_failure(declared, subject, &failure, &budget, collector);
            }
        }
    }
}

/// Evaluates the other schemas and the expressions, each within the budget of its rule.
fn check_separate(
    rules: &TargetRules<'_>,
    subjects: &[Subject<'_, '_>],
    shares: &mut Shares,
    collector: &mut ViolationCollector<'_>,
) {
    for (declared, plan) in &rules.separate {
        let rule = (declared.rule, &collector.rules[declared.rule]);
        for subject in subjects {
            shares.check(rule, subject, |budget| {
                if budget.spend(10).is_err() || !declared.scope.matches_target(subject, budget) {
                    return;
                }
                let failures = match &declared.assertion.beyond_plan {
                    Some(matcher) => matcher.failures(subject, budget),
                    None => {
                        let mut run = PlanRun::within(budget);
                        run.evaluate(plan, subject.node, subject.inherited());
                        run.failures
                            .into_iter()
                            .map(|(_, failure)| failure)
                            .collect()
                    }
                };
                for failure in failures.iter().take_while(|_| !budget.is_exhausted()) {
                    add_failure(declared, subject, failure, budget, collector);
                }
            });
        }
    }
}

fn add_failure<'t>(
    declared: &RuleAssertion<'_>,
    subject: &Subject<'_, 't>,
    failure: &SchemaFailure<'t>,
    budget: &Budget,
    collector: &mut ViolationCollector<'_>,
) {
    let RuleAssertion {
        rule,
        assertions,
        assertion,
        ..
    } = declared;
    let file = &collector.rules[*rule].file;
    if let Some(violation) = assertions.violation(file, assertion, subject, failure, budget)
        && budget
            .spend(
                VIOLATION_STEPS
                    + violation.message.len()
                    + violation.help.as_ref().map_or(0, String::len),
            )
            .is_ok()
    {
        collector.add(*rule, violation, Some(subject));
    }
}

/// Runs each rule on the whole batch before the next, because all rules together exceed the instruction cache.
fn check_coded(
    rules: &TargetRules<'_>,
    disabled_cases: &[Vec<&str>],
    subjects: &[Subject<'_, '_>],
    samples: &[&Object],
    collector: &mut ViolationCollector<'_>,
) {
    let (mut sink, budget) = (Sink::default(), Budget::unlimited());
    for (index, scope, check) in &rules.coded {
        let rule = &collector.rules[*index];
        let params = rule.params();
        for subject in subjects {
            let keys = subject.node.keys_of_text();
            if rule.needs.might_be_met(keys, samples) && scope.matches_target(subject, &budget) {
                check.call(
                    SetContext {
                        set: subject.set,
                        params,
                        disabled_cases: &disabled_cases[*index],
                        sink: &sink,
                    },
                    subject,
                );
                if !sink.is_empty() {
                    for violation in sink.drain() {
                        collector.add(*index, violation, Some(subject));
                    }
                }
            }
        }
    }
}

fn one_of_each_kind<'s, 't>(set: &'s ObjectSet<'t>) -> Vec<&'s Object<'t>> {
    let mut seen = FxHashSet::default();
    let is_new = |object: &&'s Object| seen.insert((object.group(), &*object.kind));
    set.objects.iter().filter(is_new).collect()
}
