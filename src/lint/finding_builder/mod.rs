//! Turns a violation into a finding: adds the rule, the source lines and the suppression.

mod facts;

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::files::Lines;
use seaworthy_base::finding::{
    ApiServerAction, Delivery, Edit, Excerpt, Facts, Finding, Fix, ObjectName, Related,
    ResolvedLocation, RuleClass, Severity, Variance, Violation,
};
use seaworthy_base::span::{Location, SourceId};
use seaworthy_engine::{Rule, RuleViolation};
use seaworthy_model::{Object, ObjectSet, pointer_to, push_field};
use seaworthy_project::source::{SourceKind, line_hashes};
use seaworthy_rules::embedded;
use seaworthy_yaml::{Kind, Tree};

use super::coverage::unread;
use super::directives::{TrackedDirective, Used};
use super::file_policy::SetPolicies;
use super::file_set::{FileSet, GroupedBy};
use super::fixes::{FixResolver, document_at};
use super::mask::Secrets;
use super::purpose::Purposes;
use super::{Input, Linter, chart_view};
use crate::{explain, suppress};

/// Lines shown above and below the marked one.
const CONTEXT: usize = 1;

/// Builds the findings of one set.
pub(super) struct FindingBuilder<'a, 'r> {
    linter: &'a Linter<'r>,
    policies: &'a SetPolicies<'a>,
    pub(super) purposes: &'a Purposes<'a>,
    inputs: &'a [Input],
    /// How the objects that are not rendered get into a cluster.
    delivery: Delivery,
    /// Whether the change under review repairs a build of the set. What that build produces affects all other objects.
    was_unbuilt: bool,
    is_unbuilt: bool,
    texts: Vec<SetText<'a>>,
    fixes: FixResolver<'a>,
    marks: RefCell<Vec<TrackedDirective>>,
    directive_index: suppress::DirectiveIndex,
    /// The selectors in the configuration that suppressed a finding.
    accepting: RefCell<FxHashSet<Used>>,
    /// By text and node of the object: its findings share its name.
    names: RefCell<FxHashMap<(SourceId, u32), Arc<ObjectName>>>,
    /// Strings that findings share, such as the help of a rule.
    common: RefCell<FxHashSet<Arc<str>>>,
    /// By text and first line: the findings of one object often show the same lines.
    excerpts: RefCell<FxHashMap<(SourceId, u32), Arc<Excerpt>>>,
}

/// One text of the set.
struct SetText<'a> {
    path: Arc<str>,
    text: &'a str,
    lines: Lines<'a>,
}

impl<'a, 'r> FindingBuilder<'a, 'r> {
    pub(super) fn new(
        linter: &'a Linter<'r>,
        inputs: &'a [Input],
        trees: &'a [Tree],
        [set, written]: [&'a ObjectSet<'a>; 2],
        policies: &'a SetPolicies<'a>,
        (file_set, purposes): (&FileSet, &'a Purposes<'a>),
    ) -> Self {
        let text = |input: &'a Input| {
            let text = input.text.as_deref().unwrap_or_default();
            SetText {
                path: input.path.clone(),
                text,
                lines: Lines::new(text),
            }
        };
        let marks = [(set, false), (written, true)]
            .into_iter()
            .flat_map(|(set, of_origins)| {
                let texts = inputs.iter().map(|input| {
                    input.text.as_deref().ok().filter(|_| {
                        of_origins
                            == matches!(input.kind, SourceKind::Origin | SourceKind::Consumed)
                    })
                });
                let texts: Vec<_> = texts.map(Option::unwrap_or_default).zip(trees).collect();
                suppress::marks(set, &texts, linter.compat)
            });
        let mut marks: Vec<_> = marks.collect();
        let in_yaml = marks.len();
        let templates = (0..)
            .map(SourceId)
            .zip(inputs)
            .filter(|(_, input)| input.is_template());
        let in_templates = templates.flat_map(|(source, input)| {
            suppress::in_template(source, input.text.as_deref().unwrap_or_default())
        });
        marks.extend(in_templates);
        let track = |(index, directive)| {
            if index < in_yaml {
                TrackedDirective::new(directive)
            } else {
                TrackedDirective::in_template(directive)
            }
        };
        let has_kustomization = inputs
            .iter()
            .any(|input| input.kind == SourceKind::Kustomization);
        let is_unlisted = file_set.grouped_by == GroupedBy::Directory && has_kustomization;
        let mut builds = file_set
            .parts
            .iter()
            .filter(|part| part.unit.rendering.chart.is_none());
        Self {
            linter,
            purposes,
            inputs,
            delivery: if is_unlisted {
                Delivery::Unlisted
            } else {
                Delivery::Unknown
            },
            is_unbuilt: file_set.grouped_by == GroupedBy::Unbuilt || file_set.is_in_failed_build,
            was_unbuilt: builds.any(|part| part.was_unbuilt),
            directive_index: suppress::DirectiveIndex::new(&marks),
            policies,
            fixes: FixResolver::new(inputs, set, policies.map),
            texts: inputs.iter().map(text).collect(),
            marks: RefCell::new(marks.into_iter().enumerate().map(track).collect()),
            accepting: RefCell::default(),
            names: RefCell::default(),
            common: RefCell::default(),
            excerpts: RefCell::default(),
        }
    }

    /// The finding for a violation; `None` if it is in a file that the user has excluded.
    pub(super) fn finding(
        &self,
        set: &ObjectSet<'_>,
        (index, mut violation): RuleViolation,
    ) -> Option<Finding> {
        let (rule, map) = (&self.linter.rules[index], self.policies.map);
        let pointer = pointer(set, &violation);
        let is_about_name = pointer.ends_with("/name")
            && (pointer != "/metadata/name" || rule.file.class == Some(RuleClass::Name));
        let fix = self.fix(rule, &violation);
        let node = violation
            .object
            .zip(violation.node)
            .and_then(|(index, node)| {
                let object = &set.objects[index];
                (object.source == violation.location.source && map.text(object.source).is_some())
                    .then_some(())?;
                object.root.at(&pointer_to(object.root, node))
            });
        let in_chart = chart_view::purpose(map, self.purposes, rule, &violation, node);
        let covered = map.relocate(set, &mut violation, is_about_name, rule.file.class);
        if map.is_excluded(violation.location) {
            return None;
        }
        let rendering = map
            .owner(violation.location.source)
            .map(|text| text.part.name.clone());
        let object = violation.object.map(|index| &set.objects[index]);
        let related = violation.labels.iter().map(|label| Related {
            place: self.place(label.location),
            message: label.message.clone(),
        });
        let own = self.policies.at(violation.location);
        let (rules, about) = (self.linter.rules, own.about(set, &violation));
        let severity = own.policy.severity(index, rules, about);
        let (purpose, is_unfilled) = self.purpose(rule, object, &violation, &pointer, in_chart);
        let variance = chart_view::variance(map, rule, &violation);
        let facts = Facts {
            purpose,
            variance,
            is_unfilled,
            delivery: if map.is_deployed(violation.location.source) {
                Delivery::GitOps
            } else {
                self.delivery
            },
            suppression: self
                .suppression(set, index, &violation, &covered)
                .map(Box::new),
            absent: violation.absent.clone(),
            has_set_severity: own.policy.sets_severity(index, rules, about),
            is_enforced: own.policy.enforces(index, rules, violation.case.as_deref()),
            is_unbuilt: self.is_unbuilt && object.is_some(),
            was_unbuilt: variance != Variance::Files
                && (self.was_unbuilt
                    || map
                        .owner(violation.location.source)
                        .is_some_and(|text| text.part.was_unbuilt)),
            ..facts_of(rule)
        };
        let place = self.place(violation.location);
        let common = |text: Option<&str>| text.map(|text| self.text(text));
        Some(Finding {
            only_in: rendering.into_iter().collect(),
            case: common(violation.case.as_deref()),
            help: common(violation.help.as_deref()),
            topic: common(rule.file.topic.as_deref()),
            related: related.collect(),
            pointer,
            object: object.map(|object| self.name_of(object)),
            template: object
                .filter(|object| map.owner(object.source).is_none())
                .and_then(|object| object.template)
                .map(Arc::from),
            fix,
            facts,
            ..bare_finding(self.linter, index, violation, severity, place)
        })
    }

    fn name_of(&self, object: &Object<'_>) -> Arc<ObjectName> {
        let mut names = self.names.borrow_mut();
        let name = names.entry((object.source, object.root.id()));
        name.or_insert_with(|| Arc::new(object.full_name())).clone()
    }

    /// Interns a string.
    fn text(&self, text: &str) -> Arc<str> {
        let mut texts = self.common.borrow_mut();
        if let Some(text) = texts.get(text) {
            return text.clone();
        }
        let text: Arc<str> = text.into();
        texts.insert(text.clone());
        text
    }

    /// The finding of an input that could not be read as text.
    pub(super) fn unread(&self, input: &Input) -> Option<Finding> {
        let error = input
            .text
            .as_ref()
            .err()
            .filter(|error| error.fault != seaworthy_base::files::ReadErrorKind::Encrypted)?;
        let mut finding = unread(self.linter, &input.path, error);
        finding.facts.purpose = input.purpose.clone();
        Some(finding)
    }

    /// The hashes by which GitHub tracks the lines of the findings.
    ///
    /// A line near a secret has none: a short secret could be recovered from the hash.
    pub(super) fn line_hashes<'f>(
        &self,
        findings: impl Iterator<Item = &'f Finding>,
        secrets: &Secrets,
    ) -> BTreeMap<Arc<str>, BTreeMap<u32, String>> {
        let mut by_path: BTreeMap<&str, Vec<&Finding>> = BTreeMap::new();
        for finding in findings {
            by_path
                .entry(&finding.place.path)
                .or_default()
                .push(finding);
        }
        let of_text = |text: &SetText<'_>| {
            let findings = by_path.get(&*text.path)?;
            let lines: BTreeSet<u32> = findings
                .iter()
                .map(|finding| finding.place.start.line)
                .collect();
            let mut hashes = line_hashes(text.text, &lines);
            hashes.retain(|_, hash| !secrets.touches(&text.path, hash.span));
            let hashes = hashes.into_iter().map(|(line, hash)| (line, hash.text));
            Some((text.path.clone(), hashes.collect()))
        };
        let is_file = |source| {
            self.policies
                .map
                .owner(source)
                .is_none_or(|text| text.source != source)
        };
        let files = self
            .texts
            .iter()
            .zip(0..)
            .filter(|(_, source)| is_file(SourceId(*source)));
        files
            .filter(|(text, _)| !text.text.is_empty())
            .filter_map(|(text, _)| of_text(text))
            .collect()
    }

    /// The directives of the set, and which of their selectors were used.
    pub(super) fn marks(&self) -> Vec<TrackedDirective> {
        self.marks.borrow().clone()
    }

    /// The selectors in directives and in the configuration that suppressed a finding.
    pub(super) fn used(&self) -> Vec<Used> {
        let marks = self.marks.borrow();
        let used = marks.iter().flat_map(|tracked| {
            tracked.used_selectors().map(|word| {
                let at = self.policies.map.resolve(Location {
                    span: word.span,
                    ..tracked.directive.location
                });
                (self.texts[at.source.0 as usize].path.clone(), at.span.start)
            })
        });
        used.chain(self.accepting.take()).collect()
    }

    /// There is no fix if its edits would change an excluded file, or one that is not for Kubernetes.
    fn fix(&self, rule: &Rule, violation: &Violation) -> Option<Box<Fix<Edit>>> {
        let fix = violation.fix.as_ref()?;
        let edit = |(at, text): (Location, String)| {
            let is_editable = self.fixes.is_editable(at, embedded::has(&rule.id));
            (is_editable && !self.policies.map.is_excluded(at)).then(|| Edit {
                location: self.place(at),
                text,
            })
        };
        let edits = self.fixes.edits(&fix.edits, violation.location)?;
        Some(Box::new(Fix {
            title: fix.title.clone(),
            applicability: fix.applicability,
            edits: edits.into_iter().map(edit).collect::<Option<_>>()?,
        }))
    }

    /// Interns an excerpt.
    fn shared(&self, source: SourceId, excerpt: Excerpt) -> Arc<Excerpt> {
        let mut excerpts = self.excerpts.borrow_mut();
        let known = excerpts.get(&(source, excerpt.line));
        if let Some(known) = known.filter(|known| ***known == excerpt) {
            return known.clone();
        }
        let excerpt = Arc::new(excerpt);
        excerpts.insert((source, excerpt.line), excerpt.clone());
        excerpt
    }

    /// Resolves a location to its file and lines.
    pub(super) fn place(&self, location: Location) -> ResolvedLocation {
        let location = self
            .policies
            .map
            .shared(self.policies.map.resolve(location));
        let text = &self.texts[location.source.0 as usize];
        let (start, end) = text.lines.positions(location.span);
        let excerpt = text.lines.excerpt(location.span, CONTEXT);
        ResolvedLocation {
            path: text.path.clone(),
            start,
            end,
            excerpt: self.shared(location.source, excerpt),
        }
    }
}

/// The JSON pointer of the marked or missing field, from its object or else its document.
fn pointer(set: &ObjectSet<'_>, violation: &Violation) -> String {
    let source = violation.location.source;
    let object = violation.object.map(|index| &set.objects[index]);
    let of_object = object.filter(|object| object.source == source);
    let of_object = of_object.map(|object| object.root);
    let root = of_object.or_else(|| document_at(set, violation.location)?.root());
    let mut pointer = match root.zip(violation.node) {
        Some((root, node)) => pointer_to(root, node),
        None => String::new(),
    };
    // A field that is missing in embedded text has no pointer of its own.
    let is_in_text = || {
        let node = root.and_then(|root| root.at(&pointer));
        node.is_some_and(|node| node.kind() == Kind::Scalar)
    };
    if let Some(field) = violation.missing.as_ref().filter(|_| !is_in_text()) {
        push_field(&mut pointer, field);
    }
    pointer
}

/// The API server's reaction to the object. A case that is milder than its rule is never refused.
fn server(rule: &Rule, violation: &Violation) -> Option<ApiServerAction> {
    let mut cases = rule.file.cases.0.iter();
    let case = cases.find(|(name, _)| violation.case.as_deref() == Some(name));
    let case = case.map(|(_, case)| case);
    if let Some(server) = case.and_then(|case| case.server) {
        return Some(server);
    }
    let severity = violation.severity.or(case.and_then(|case| case.severity));
    let is_mild = severity.is_some_and(|severity| severity < rule.file.severity);
    rule.file
        .server
        .filter(|server| *server != ApiServerAction::Refuses || !is_mild)
}

/// Creates a finding without case, help and topic, which the caller interns.
pub(super) fn bare_finding(
    linter: &Linter<'_>,
    index: usize,
    violation: Violation,
    severity: Severity,
    place: ResolvedLocation,
) -> Finding {
    let rule = &linter.rules[index];
    Finding {
        rule: rule.id.clone(),
        group: rule.group.clone(),
        url: explain::url(&rule.id, &rule.file).map(Arc::from),
        severity,
        confidence: violation.confidence,
        server: server(rule, &violation),
        case: None,
        message: violation.message,
        help: None,
        place,
        related: Vec::new(),
        hops: violation.hops,
        pointer: String::new(),
        is_missing: violation.missing.is_some(),
        object: None,
        container: violation.container,
        template: None,
        only_in: Vec::new(),
        topic: None,
        fix: None,
        hidden: None,
        facts: facts_of(rule),
    }
}

/// The facts that a rule states about all of its findings.
pub(super) fn facts_of(rule: &Rule) -> Facts {
    Facts {
        concern: rule.file.concern(),
        class: rule.file.class,
        is_custom: !embedded::has(&rule.id),
        is_requested: true,
        ..Facts::default()
    }
}

/// Whether two findings are the same. A file that is applied to two namespaces is reported once.
pub(super) fn is_same(first: &Finding, later: &Finding) -> bool {
    let key = |finding: &Finding| {
        let place = (finding.place.start.byte, finding.place.end.byte);
        (place, finding.rule.clone(), finding.case.clone())
    };
    let kind = |finding: &Finding| finding.object.as_ref().map(|object| object.kind.clone());
    first.place.path == later.place.path
        && key(first) == key(later)
        && first.message == later.message
        && first.pointer == later.pointer
        && kind(first) == kind(later)
}

/// The sort key of a finding: path, location, ID, and then all other fields that can differ.
pub(super) fn order(finding: &Finding) -> impl Ord + '_ {
    let place = &finding.place;
    let object: Option<&ObjectName> = finding.object.as_deref();
    (
        (&*place.path, place.start.byte, place.end.byte),
        (&*finding.rule, finding.case.as_deref()),
        (&finding.message, &finding.pointer, object),
    )
}
