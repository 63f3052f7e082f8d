//! All wanted rules on the objects of a set. The seam between rules and what judges their schemas.

use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use rustc_hash::{FxHashMap, FxHashSet};

use super::assert::{Assertion, Assertions};
use super::collector::{RuleViolation, ViolationCollector, ViolationFilter};
use super::diagnostic::Sink;
use super::plan::{Plan, Run};
use super::scope::Scope;
use super::{Check, CompiledRule, Logic, Rule, SetContext, Subject, Target, for_each_subject};
use crate::json_schema::Failure;
use crate::manifest::{Object, ObjectSet};
use crate::yaml::KeySet;

/// API version and kind.
type KindName = (Box<str>, Box<str>);

/// The wanted rules, prepared for every kind of object that was met.
#[derive(Debug)]
pub struct Engine<'r> {
    rules: &'r [Rule],
    wanted: Vec<usize>,
    kinds: Mutex<FxHashMap<KindName, Arc<KindRules<'r>>>>,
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
    /// What each schema of the plan belongs to.
    schemas: Vec<Declared<'r>>,
    /// What the plan cannot express.
    beyond_plan: Vec<Declared<'r>>,
    coded: Vec<(usize, &'r Scope, Check)>,
}

/// One schema, and whose it is.
#[derive(Debug)]
struct Declared<'r> {
    /// The place of the rule.
    rule: usize,
    scope: &'r Scope,
    assertions: &'r Assertions,
    assertion: &'r Assertion,
}

/// What is still to be asked about the objects of one kind.
struct Waiting<'s, 't, 'r> {
    rules: Arc<KindRules<'r>>,
    /// By target.
    subjects: [Vec<Subject<'s, 't>>; TARGETS],
}

/// How many targets there are.
const TARGETS: usize = Target::Component as usize + 1;

/// How many subjects of one kind are judged together.
const TOGETHER: usize = 64;

impl<'r> Engine<'r> {
    /// Prepares the wanted rules, by their place.
    #[must_use]
    pub fn new(rules: &'r [Rule], wanted: Vec<usize>) -> Self {
        Self {
            rules,
            wanted,
            kinds: Mutex::default(),
        }
    }

    /// Everything the rules have to say about a set that somebody wants to hear.
    #[must_use]
    pub fn check(&self, set: &ObjectSet<'_>, wants: &ViolationFilter<'_>) -> Vec<RuleViolation> {
        let mut heard = ViolationCollector::new(self.rules, wants);
        let mut run = Run::default();
        let samples = one_of_each_kind(set);
        let mut kinds: FxHashMap<_, Waiting<'_, '_, 'r>> = FxHashMap::default();
        for_each_subject(set, |subject| {
            let object = subject.object.map(|(_, object)| object);
            let name = object.map(|object| (&*object.api_version, &*object.kind));
            let kind = kinds.entry(name).or_insert_with(|| Waiting {
                rules: self.rules_for(name.unwrap_or_default()),
                subjects: Default::default(),
            });
            let slot = subject.target() as usize;
            kind.subjects[slot].push(*subject);
            if kind.subjects[slot].len() == TOGETHER {
                self.check_waiting(kind, slot, &samples, &mut run, &mut heard);
            }
        });
        for kind in kinds.values_mut() {
            for slot in 0..kind.subjects.len() {
                self.check_waiting(kind, slot, &samples, &mut run, &mut heard);
            }
        }
        self.check_set(set, &samples, &mut heard);
        heard.all(set)
    }

    /// The rules for the objects of a kind; of a document as such, for the kind without a name.
    fn rules_for(&self, (api_version, kind): (&str, &str)) -> Arc<KindRules<'r>> {
        let mut kinds = self.kinds.lock().unwrap_or_else(PoisonError::into_inner);
        let name = (api_version.into(), kind.into());
        kinds.entry(name).or_default().clone()
    }

    /// Everything the rules about whole sets have to say.
    fn check_set(
        &self,
        set: &ObjectSet<'_>,
        samples: &[&Object],
        heard: &mut ViolationCollector<'_>,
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
            let is_meant = || {
                let holds = |it: &CompiledRule| it.scope.holds_version(&set.cluster);
                rule.file.kubernetes.is_none() || rule.judging().is_ok_and(holds)
            };
            let context = SetContext {
                set,
                params: rule.params(),
                sink: &sink,
            };
            match rule.check {
                Some(Check::Set(check))
                    if rule.needs.might_be_met(&keys, samples) && is_meant() =>
                {
                    check(&context)
                }
                None if !rule.file.flags.is_empty() && is_meant() => {
                    super::flags::check(&context, &rule.file.flags)
                }
                _ => continue,
            }
            for violation in sink.drain() {
                heard.add(index, violation, None);
            }
        }
    }

    /// Everything the rules have to say about the subjects that wait in a slot.
    fn check_waiting<'t>(
        &self,
        kind: &mut Waiting<'_, 't, 'r>,
        slot: usize,
        samples: &[&Object],
        run: &mut Run<'t>,
        heard: &mut ViolationCollector<'_>,
    ) {
        let subjects = &mut kind.subjects[slot];
        let Some(first) = subjects.first() else {
            return;
        };
        let rules = kind.rules.by_target[slot].get_or_init(|| self.prepare(first));
        check_declared(rules, subjects, run, heard);
        check_coded(rules, subjects, samples, heard);
        subjects.clear();
    }

    /// Gathers the rules that look at such targets in objects of such a kind.
    fn prepare(&self, subject: &Subject<'_, '_>) -> TargetRules<'r> {
        let object = subject.object.map(|(_, object)| object);
        let mut schemas = Vec::new();
        let mut beyond_plan = Vec::new();
        let mut coded = Vec::new();
        for &index in &self.wanted {
            let rule = &self.rules[index];
            if rule.file.target != Some(subject.target()) || !rule.kinds.hold(object) {
                continue;
            }
            let Ok(CompiledRule { scope, logic }) = rule.judging() else {
                continue;
            };
            match logic {
                Logic::Coded(check) => coded.push((index, scope, *check)),
                Logic::Flags => {}
                Logic::Declared(assertions) => {
                    let all = assertions.all.iter();
                    for assertion in all.filter(|assertion| assertion.holds_kind(subject)) {
                        let list = if assertion.beyond_plan.is_some() {
                            &mut beyond_plan
                        } else {
                            &mut schemas
                        };
                        list.push(Declared {
                            rule: index,
                            scope,
                            assertions,
                            assertion,
                        });
                    }
                }
            }
        }
        let numbered = schemas
            .iter()
            .enumerate()
            .map(|(id, declared)| (id as u32, &declared.assertion.schema));
        let plan = Plan::new(numbered).unwrap_or_else(|_| Plan::of_nothing());
        TargetRules {
            plan,
            schemas,
            beyond_plan,
            coded,
        }
    }
}

/// Asks what schemas and expressions ask.
fn check_declared<'t>(
    rules: &TargetRules<'_>,
    subjects: &[Subject<'_, 't>],
    run: &mut Run<'t>,
    heard: &mut ViolationCollector<'_>,
) {
    for subject in subjects {
        run.judge(&rules.plan, subject.node, subject.inherited());
        for (schema, failure) in run.failures.drain(..) {
            let declared = &rules.schemas[schema as usize];
            if declared.scope.holds_in_kind(subject) {
                add_failure(declared, subject, &failure, heard);
            }
        }
    }
    for declared in &rules.beyond_plan {
        let Some(judge) = &declared.assertion.beyond_plan else {
            continue;
        };
        let meant = |subject: &&Subject<'_, 't>| declared.scope.holds_in_kind(subject);
        for subject in subjects.iter().filter(meant) {
            for failure in judge.failures(subject) {
                add_failure(declared, subject, &failure, heard);
            }
        }
    }
}

/// Adds what a failure of a schema is to its rule.
fn add_failure<'t>(
    declared: &Declared<'_>,
    subject: &Subject<'_, 't>,
    failure: &Failure<'t>,
    heard: &mut ViolationCollector<'_>,
) {
    let Declared {
        rule,
        assertions,
        assertion,
        ..
    } = declared;
    let file = &heard.rules[*rule].file;
    if let Some(violation) = assertions.violation(file, assertion, subject, failure) {
        heard.add(*rule, violation, Some(subject));
    }
}

/// Asks one rule after the other about all subjects: the code of all rules together is larger than what a processor keeps at hand.
fn check_coded(
    rules: &TargetRules<'_>,
    subjects: &[Subject<'_, '_>],
    samples: &[&Object],
    heard: &mut ViolationCollector<'_>,
) {
    let mut sink = Sink::default();
    for (index, scope, check) in &rules.coded {
        let rule = &heard.rules[*index];
        let params = rule.params();
        for subject in subjects {
            let keys = subject.node.keys_of_text();
            if rule.needs.might_be_met(keys, samples) && scope.holds_in_kind(subject) {
                check.call(
                    SetContext {
                        set: subject.set,
                        params,
                        sink: &sink,
                    },
                    subject,
                );
                for violation in sink.drain() {
                    heard.add(*index, violation, Some(subject));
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
