//! Checks one set: parses its texts, runs the rules, and builds the findings.

use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::sync::Arc;

use seaworthy_api::CustomKinds;
use seaworthy_base::finding::{
    Concern, Confidence, FileCoverage, FileSetInfo, Outcome, RuleClass, Violation,
};
use seaworthy_base::span::Location;
use seaworthy_engine::{Engine, Reads, Rule, RuleViolation};
use seaworthy_model::change::Deployer;
use seaworthy_model::{ChartValues, ComponentViews, ObjectSet};
use seaworthy_project::source::SourceKind;
use seaworthy_yaml::Tree;

use super::alternatives::Alternatives;
use super::file_policy::SetPolicies;
use super::file_set::{FileSet, GroupedBy};
use super::finding_builder::FindingBuilder;
use super::load::{as_written, describe_renderings, object_set, values_files};
use super::mask::Secrets;
use super::object_index::ObjectIndex;
use super::purpose::Purposes;
use super::rendered::RenderedProject;
use super::source_map::SourceMap;
use super::unbuilt::PendingChanges;
use super::{
    Input, Linter, PlaceOf, SetResult, chart_version, chart_view, coverage, diagnostics,
    directives, history, new_files, oversized,
};

/// Passes a set to a [`super::Observer`].
pub(super) type ShowSet<'s> = dyn FnMut(&ObjectSet<'_>, &str, &PlaceOf<'_>) + 's;

/// Checks the texts as one set. In a directory with alternatives, each of those is checked alone.
pub(super) fn lint(
    linter: &Linter<'_>,
    file_set: &FileSet,
    inputs: &[Input],
    trees: &[Tree],
    custom: Arc<CustomKinds>,
    project @ (rendered, purposes): (&RenderedProject<'_>, &Purposes<'_>),
    show: &mut ShowSet<'_>,
) -> SetResult {
    if file_set.grouped_by == GroupedBy::RemoteChange {
        return lint_remote_change(linter, file_set, inputs, trees, custom, project);
    }
    // They outlive the set, which borrows them.
    let (values, views) = (OnceCell::new(), OnceCell::new());
    let mut set = object_set(file_set, inputs, trees);
    set.custom = custom;
    let map = SourceMap::new(rendered, &file_set.parts, inputs, file_set.sources.len());
    describe_renderings(&mut set, &map);
    let merged = values.get_or_init(|| ChartValues::all(&set, &values_files(file_set, rendered)));
    for (index, values) in merged {
        set.objects[*index].values = Some(values);
    }
    set.component_views = Some(views.get_or_init(|| ComponentViews::of(&set)));
    let policies = linter.policies_of(inputs, &map);
    let written = as_written(inputs, trees, &[SourceKind::Origin, SourceKind::Consumed]);
    let sets = [&set, &written];
    let builder = FindingBuilder::new(linter, inputs, trees, sets, &policies, (file_set, purposes));
    let duplicate = (file_set.grouped_by == GroupedBy::Directory)
        .then(|| Alternatives::find(&set, inputs))
        .flatten();
    let name = file_set.title(match duplicate {
        Some(_) => GroupedBy::Alternative,
        None => file_set.grouped_by,
    });
    let mut outcome = lint_sources(linter, (inputs, trees), &set, &policies, &builder);
    let added = new_files::findings(
        linter,
        file_set,
        (inputs, trees),
        (&set, &policies),
        &builder,
    );
    outcome.findings.extend(added);
    let (mut not_evaluated, mut over_budget) = (Vec::new(), Vec::new());
    let is_unbuilt = file_set.grouped_by == GroupedBy::Unbuilt && !file_set.parts.is_empty();
    let pending = PendingChanges::of(if is_unbuilt { inputs } else { &[] }, rendered.project);
    let mut check_all = |set: &ObjectSet<'_>| {
        let parts = oversized::split(set);
        if let Some((_, large)) = &parts {
            add_findings(
                &builder,
                large,
                oversized::violations(linter, large, &policies),
                &mut outcome,
            );
        }
        let set = parts.as_ref().map_or(set, |(rest, _)| rest);
        let found = violations(linter, set, &policies, &pending);
        add_findings(&builder, set, found, &mut outcome);
        not_evaluated.extend(set.not_evaluated());
        over_budget.extend(set.take_over_budget());
        show(set, &name, &|location| builder.place(location));
    };
    let alternatives = duplicate
        .as_ref()
        .map_or_else(Vec::new, |found| found.split(&set));
    let place = |location| builder.place(location);
    linter.visit_history(file_set, inputs, sets, &alternatives, (&place, &map));
    match duplicate {
        Some(_) => alternatives.iter().for_each(&mut check_all),
        None => check_all(&set),
    }
    let of_directives = directives::violations(linter, &policies, builder.marks()).into_iter();
    let of_directives =
        of_directives.filter(|(rule, found)| linter.enables(&policies, &set, *rule, found));
    let of_directives = of_directives.filter_map(|found| builder.finding(&set, found));
    outcome.findings.extend(of_directives);
    // They stay until all sets are done.
    outcome.findings.shrink_to_fit();
    outcome.used = builder.used();

    outcome.existing = ObjectIndex::of(&set, file_set, inputs);
    outcome
        .existing
        .add_findings(&set, file_set, &outcome.findings);
    if linter.history.is_enabled() {
        outcome.existing.add_deployed(&set, &map);
    }
    outcome.entries = coverage::set_coverage(inputs, trees, &set, &not_evaluated, &name, &map);
    outcome.entries.extend(diagnostics::gaps(&map, inputs));
    outcome
        .entries
        .extend(diagnostics::over_budget(over_budget, inputs));
    outcome
        .entries
        .extend(linter.enforced.gaps(&set, inputs, &map));
    outcome.secrets = Secrets::of([&set, &written], inputs, &map, &outcome);
    if linter.hashes_lines {
        outcome.line_hashes = builder.line_hashes(outcome.findings.iter(), &outcome.secrets);
    }
    outcome.users = users_of(file_set, rendered);
    outcome.together = describe(
        name,
        file_set.reason(duplicate.as_ref().map(|found| &found.first)),
        &outcome.entries,
    );
    outcome
}

/// Reports what reading and rendering revealed, and checks the inputs of builds as they are written.
fn lint_sources(
    linter: &Linter<'_>,
    (inputs, trees): (&[Input], &[Tree]),
    set: &ObjectSet<'_>,
    policies: &SetPolicies<'_>,
    builder: &FindingBuilder<'_, '_>,
) -> SetResult {
    let map = policies.map;
    let unread = inputs.iter().filter_map(|input| builder.unread(input));
    let mut outcome = SetResult {
        findings: unread.collect(),
        ..SetResult::default()
    };
    let mut revealed = diagnostics::violations(linter, map);
    chart_view::adjust(linter, map, set, &mut revealed);
    revealed.extend(chart_view::hardcoded_namespaces(linter, map, set));
    revealed.extend(chart_version::violations(linter, map));
    revealed.retain(|(rule, found)| linter.enables(policies, set, *rule, found));
    add_findings(builder, set, revealed, &mut outcome);
    if inputs
        .iter()
        .any(|input| input.kind == SourceKind::Consumed)
    {
        let consumed = as_written(inputs, trees, &[SourceKind::Consumed]);
        let wants = |rule, found: &_| linter.enables(policies, &consumed, rule, found);
        add_findings(
            builder,
            &consumed,
            linter.as_written.check(&consumed, &wants),
            &mut outcome,
        );
    }
    outcome
}

/// Each file that a rendering of the set uses, with the name of that rendering.
fn users_of(file_set: &FileSet, rendered: &RenderedProject<'_>) -> Vec<(Arc<str>, Arc<str>)> {
    let users = file_set.parts.iter().flat_map(|part| {
        part.unit
            .rendering
            .consumed()
            .iter()
            .map(|file| (rendered.shown(file), part.name.clone()))
    });
    users.collect()
}

/// Runs only the rules about changes. It keeps only the Flux and Argo CD objects of the deploying cluster.
fn lint_remote_change(
    linter: &Linter<'_>,
    file_set: &FileSet,
    inputs: &[Input],
    trees: &[Tree],
    custom: Arc<CustomKinds>,
    (rendered, purposes): (&RenderedProject<'_>, &Purposes<'_>),
) -> SetResult {
    let map = SourceMap::new(rendered, &file_set.parts, inputs, file_set.sources.len());
    let is_remote = |source| {
        map.owner(source)
            .is_some_and(|text| text.part.unit.destination.is_some())
    };
    let mut set = object_set(file_set, inputs, trees);
    set.custom = custom;
    set.objects
        .retain(|object| is_remote(object.source) || Deployer::of(0, object).is_some());
    describe_renderings(&mut set, &map);
    let policies = linter.policies_of(inputs, &map);
    let written = as_written(inputs, trees, &[SourceKind::Origin, SourceKind::Consumed]);
    let builder = FindingBuilder::new(
        linter,
        inputs,
        trees,
        [&set, &written],
        &policies,
        (file_set, purposes),
    );
    let place = |location| builder.place(location);
    linter.visit_history(file_set, inputs, [&set, &written], &[], (&place, &map));
    let mut outcome = SetResult::default();
    if set.change().is_some() {
        let rules = (0..linter.rules.len())
            .filter(|&rule| *linter.rules[rule].group == *history::RULE_GROUP && linter.runs(rule));
        let wants = |rule, found: &_| linter.enables(&policies, &set, rule, found);
        add_findings(
            &builder,
            &set,
            Engine::new(linter.rules, rules.collect()).check(&set, &wants),
            &mut outcome,
        );
        outcome.used = builder.used();
        outcome.secrets = Secrets::of([&set, &written], inputs, &map, &outcome);
    }
    outcome
}

/// Reports the defects that exploring has found in a rendering of a chart, and nothing else.
pub(super) fn lint_branch(
    linter: &Linter<'_>,
    file_set: &FileSet,
    (inputs, trees): (&[Input], &[Tree]),
    custom: Arc<CustomKinds>,
    (rendered, purposes): (&RenderedProject<'_>, &Purposes<'_>),
) -> SetResult {
    let map = SourceMap::new(rendered, &file_set.parts, inputs, 0);
    let mut set = object_set(file_set, inputs, trees);
    set.custom = custom;
    describe_renderings(&mut set, &map);
    let policies = linter.policies_of(inputs, &map);
    let written = as_written(inputs, trees, &[SourceKind::Origin]);
    let builder = FindingBuilder::new(
        linter,
        inputs,
        trees,
        [&set, &written],
        &policies,
        (file_set, purposes),
    );
    let mut found = violations(
        linter,
        &set,
        &policies,
        &PendingChanges::of(&[], rendered.project),
    );
    found.retain(|(rule, found)| {
        let text = map.text(found.location.source).map(|text| text.rendering);
        let branch =
            text.and_then(|text| Some((text.chart.as_ref()?.branch.as_ref()?, &text.output)));
        branch.is_some_and(|(branch, output)| {
            branch.has_defect(&linter.rules[*rule].id, output, found.location.span)
        })
    });
    let mut failures = diagnostics::violations(linter, &map);
    chart_view::adjust(linter, &map, &set, &mut failures);
    found.extend(
        failures
            .into_iter()
            .filter(|(rule, found)| linter.enables(&policies, &set, *rule, found)),
    );
    let mut outcome = SetResult::default();
    add_findings(&builder, &set, found, &mut outcome);
    outcome.used = builder.used();
    outcome.secrets = Secrets::of([&set, &written], inputs, &map, &outcome);
    if linter.hashes_lines {
        outcome.line_hashes = builder.line_hashes(outcome.findings.iter(), &outcome.secrets);
    }
    outcome
}

/// Runs the rules, and drops what does not apply to rendered or unbuilt objects.
fn violations(
    linter: &Linter<'_>,
    set: &ObjectSet<'_>,
    policies: &SetPolicies<'_>,
    pending: &PendingChanges,
) -> Vec<RuleViolation> {
    let map = policies.map;
    let mut found = linter.violations(set, policies);
    found.retain(|(rule, found)| {
        linter.rules[*rule].file.reads != Some(Reads::Written)
            || map.owner(found.location.source).is_none()
    });
    found.retain(|(rule, found)| {
        linter.rules[*rule].file.class != Some(RuleClass::Conflict)
            || !collides_with_itself(set, found)
    });
    if !linter.selects_all() {
        let is_enforced = |(rule, found): &RuleViolation| {
            policies
                .at(found.location)
                .policy
                .enforces(*rule, linter.rules, found.case.as_deref())
        };
        found = without_general(linter.rules, found, &is_enforced);
    }
    for (rule, violation) in &mut found {
        let (concern, object) = (
            linter.rules[*rule].file.concern(),
            violation.object.map(|index| &set.objects[index]),
        );
        if concern != Concern::Disclosure
            && object.is_some_and(|object| pending.might_resolve(object, violation, concern))
        {
            violation.confidence = Confidence::Possible;
        }
    }
    if !map.texts.is_empty() {
        chart_view::adjust(linter, map, set, &mut found);
        // It can have changed the case.
        found.retain(|(rule, found)| linter.enables(policies, set, *rule, found));
    }
    found
}

/// Describes the set for `--explain-set`; `None` if no file of the set was checked.
fn describe(set: Arc<str>, why: String, entries: &[FileCoverage]) -> Option<FileSetInfo> {
    let checked = entries
        .iter()
        .filter(|entry| entry.outcome == Outcome::Linted);
    let inputs: BTreeSet<_> = checked.map(|entry| entry.path.clone()).collect();
    (!inputs.is_empty()).then(|| FileSetInfo {
        set,
        why,
        inputs: inputs.into_iter().collect(),
    })
}

/// Adds the findings for violations to the result.
fn add_findings(
    builder: &FindingBuilder<'_, '_>,
    set: &ObjectSet<'_>,
    found: Vec<RuleViolation>,
    outcome: &mut SetResult,
) {
    outcome.findings.extend(
        found
            .into_iter()
            .filter_map(|found| builder.finding(set, found)),
    );
}

/// Indexes the objects of a set that was not requested.
pub(super) fn existing(file_set: &FileSet, inputs: &[Input], trees: &[Tree]) -> ObjectIndex {
    ObjectIndex::of(&object_set(file_set, inputs, trees), file_set, inputs)
}

/// Drops the finding of a general rule if a specific rule reports the same location.
///
/// Only an enforced rule replaces an enforced one, because the finding of any other can be suppressed.
fn without_general(
    rules: &[Rule],
    found: Vec<RuleViolation>,
    is_enforced: &dyn Fn(&RuleViolation) -> bool,
) -> Vec<RuleViolation> {
    let replaced = |specific: &RuleViolation| rules[specific.0].file.replaced_rules();
    let yields = |general: &RuleViolation, specific: &RuleViolation| {
        replaced(specific).any(|id| *id == *rules[general.0].id)
            && (!is_enforced(general) || is_enforced(specific))
    };
    let has_pairs = found.iter().any(|one| replaced(one).next().is_some());
    if !has_pairs {
        return found;
    }
    let mut at_place: rustc_hash::FxHashMap<_, Vec<&RuleViolation>> =
        rustc_hash::FxHashMap::default();
    for one in &found {
        at_place.entry(one.1.location).or_default().push(one);
    }
    let quiet: Vec<bool> = found
        .iter()
        .map(|one| {
            at_place[&one.1.location]
                .iter()
                .any(|other| yields(one, other))
        })
        .collect();
    let mut quiet = quiet.into_iter();
    let mut kept = found;
    kept.retain(|_| !quiet.next().unwrap_or(false));
    kept
}

/// Whether a violation compares two copies of one object. The cluster has it only once.
fn collides_with_itself(set: &ObjectSet<'_>, violation: &Violation) -> bool {
    let object_at = |at: Location| {
        let after = set.objects.partition_point(|object| {
            (object.source, object.root.span().start) <= (at.source, at.span.start)
        });
        set.objects.get(after.checked_sub(1)?)
    };
    let mut others = violation
        .labels
        .iter()
        .filter_map(|label| object_at(label.location));
    object_at(violation.location).is_some_and(|own| {
        others.any(|other| !std::ptr::eq(other, own) && other.full_name() == own.full_name())
    })
}
