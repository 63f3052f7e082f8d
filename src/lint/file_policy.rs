//! Finds the policy and the overrides that apply to each file.

use std::path::Path;
use std::sync::{Arc, OnceLock};

use super::coverage::gap;
use super::source_map::SourceMap;
use super::triage::{Evidence, FileSigns};
use super::{Input, Linter};
use crate::config::{Policy, ViolationContext};
use crate::finding::{Entry, Severity, Violation};
use crate::manifest::{ClusterRole, Object, ObjectSet};
use crate::render::{BUILD_FAILED, RENDER_FAILED};
use crate::rule::engine::Engine;
use crate::rule::{self, Rule, RuleViolation};
use crate::source::FilePurpose;
use crate::source::SourceKind;
use crate::span::{Location, SourceId};

/// Marks input for kustomize or kpt that never reaches a cluster: <https://kubernetes.io/docs/reference/labels-annotations-taints/>.
const LOCAL_CONFIG: &str = "config.kubernetes.io/local-config";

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
    own: &'r Variant,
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
    purpose: FilePurpose,
    signs: OnceLock<FileSigns>,
    /// Its path, if triage has lowered one of its errors.
    unfinished: OnceLock<Arc<str>>,
}

/// The policies of all texts of a set.
pub(super) struct SetPolicies<'l> {
    files: Vec<FilePolicy<'l>>,
    pub(super) map: &'l SourceMap<'l>,
}

impl<'l> SetPolicies<'l> {
    /// One entry for each file whose errors triage has lowered, so that the summary names it.
    pub(super) fn unfinished(&self) -> impl Iterator<Item = Entry> {
        let paths = self.files.iter().filter_map(|file| file.unfinished.get());
        paths.map(|path| {
            gap(
                path,
                "some values seem to be filled in later (--show info shows their errors)",
            )
        })
    }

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
            purpose: match set.cluster.role {
                Some(ClusterRole::Production) => FilePurpose::default(),
                _ => self.purpose,
            },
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
                signs: OnceLock::new(),
                unfinished: OnceLock::new(),
                purpose: FilePurpose {
                    is_vendored: is_bundle(input),
                    ..input.purpose
                },
            }
        };
        SetPolicies {
            files: inputs.iter().zip(0..).map(policies).collect(),
            map,
        }
    }

    /// The final severity of a violation that is located in the file with this path and text.
    pub(super) fn severity(
        &self,
        policies: &SetPolicies<'_>,
        set: &ObjectSet<'_>,
        (index, violation, is_suppressed): (usize, &Violation, bool),
        path: &Arc<str>,
        text: &str,
    ) -> Severity {
        let (own, rule) = (policies.at(violation.location), &self.rules[index]);
        let mut about = own.about(set, violation);

        let is_local = |object: &Object| {
            (object.is("", "ConfigMap") || *rule.id == *"schema-not-found")
                && object.annotation(LOCAL_CONFIG).as_deref() == Some("true")
        };
        about.purpose.is_unapplied |=
            *rule.group == *"schema" && about.object.is_some_and(is_local);
        let severity = own.policy.severity(index, self.rules, about);
        // The user chose custom and opt-in rules, so they keep their severity.
        let is_usual = || {
            let case = violation.case.as_deref().and_then(|name| rule.case(name));
            (rule.file.default == rule::Default::On
                || case.is_some_and(|case| case.default == Some(rule::Default::On)))
                && rule::embedded::has(&rule.id)
        };
        let is_open = !is_suppressed
            && severity > Severity::Info
            && set.cluster.role != Some(ClusterRole::Production);
        let Some(triage) = self.triage.as_ref().filter(|_| is_open && is_usual()) else {
            return severity;
        };
        let evidence = Evidence {
            triage,
            rule,
            violation,
            set,
            object: about.object,
            part: policies
                .map
                .owner(violation.location.source)
                .map(|text| text.part),
            purpose: about.purpose,
            rendered: policies.map.rendered,
            path: triage.relative(path),
            text,
            file: own.signs.get_or_init(|| triage.signs(path, text)),
        };
        // The policy still keeps a severity that the user has set.
        about.purpose.is_unapplied |= evidence.is_not_applied();
        about.purpose.is_vendored |= severity == Severity::Warning && evidence.is_accepted();
        let lowered = own.policy.severity(index, self.rules, about);
        // A file that cannot be parsed or built is named anyway.
        let is_named = ["yaml-syntax-error", BUILD_FAILED, RENDER_FAILED].contains(&&*rule.id);
        let is_foreign =
            evidence.part.is_none() && evidence.object.is_none() && evidence.file.is_foreign;
        if severity == Severity::Error && lowered < severity && !is_named && !is_foreign {
            own.unfinished.get_or_init(|| path.clone());
        }
        lowered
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

/// Whether a file that is deployed through a kustomization or GitOps is an installation bundle: a large file that includes CRDs.
fn is_bundle(input: &Input) -> bool {
    let is_bundle =
        |text: &str| text.len() > 30_000 && text.contains("\nkind: CustomResourceDefinition");
    input.kind == SourceKind::Origin && input.text.as_deref().is_ok_and(is_bundle)
}
