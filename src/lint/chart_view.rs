//! Decides which violations in a rendered chart concern its author, and which its user.

use super::Linter;
use super::source_map::{MappedText, SourceMap};
use crate::finding::{Label, Severity, Violation};
use crate::helm;
use crate::manifest::{ObjectSet, pointer_to};
use crate::render::ChartInfo;
use crate::rule::{Rule, RuleViolation, violation_at};
use crate::span::{Location, OriginRole, Span};
use crate::yaml::{Kind, Node};

/// The rules that an empty `resources` violates. The first one that does reports it for the whole chart.
const RESOURCES: [&str; 4] = [
    "memory-request-missing",
    "cpu-request-missing",
    "memory-limit-missing",
    "platform-pod-best-effort",
];
/// The groups and rules that do not matter for `ci/*-values.yaml`: a test cluster keeps no data and no real secrets.
const NOT_FOR_TESTS: [&str; 7] = [
    "hpa-metric-request-missing",
    "secrets",
    "backup",
    "chart-default-credential",
    "database-storage-ephemeral",
    "monitoring-storage-ephemeral",
    "image-pull-policy-never",
];
const NAMESPACE_HARDCODED: &str = "chart-namespace-hardcoded";

/// Drops what rests on placeholders, and lowers what the reader cannot or should not change.
pub(super) fn adjust(
    linter: &Linter<'_>,
    map: &SourceMap<'_>,
    set: &ObjectSet<'_>,
    found: &mut Vec<RuleViolation>,
) {
    let mut unfilled = Vec::new();
    found.retain_mut(|(index, violation)| {
        let Some((text, chart)) = map
            .owner(violation.location.source)
            .and_then(|text| Some((text, text.rendering.chart.as_ref()?)))
        else {
            return true;
        };
        let rule = &linter.rules[*index];
        if violation.location.source != text.source {
            prefer_editable(text, chart, rule, violation);
            return true;
        }
        let object = violation
            .object
            .map(|index| &set.objects[index])
            .filter(|object| object.source == text.source);
        let node = object
            .zip(violation.node)
            .and_then(|(object, node)| object.root.at(&pointer_to(object.root, node)));
        if depends_on_unknown(text, chart, rule, violation, node) {
            return false;
        }
        if !chart.incomplete.is_empty() {
            violation.message = violation.message.replace(helm::UNKNOWN, "…");
        }
        if let Some(value) = node.filter(|_| *rule.id == *"chart-default-credential") {
            // The password is what has to change, and it is usually in another file than its key.
            violation.location.span = value.span();
        }
        let has_own_values =
            chart.is_authors || text.part.starts_at_chart && text.part.unit.owner.is_some();
        if has_own_values && node.is_some_and(|node| is_left_blank(text, chart, rule, node)) {
            violation.severity = Some(Severity::Info);
        }
        let links = text.links(violation.location.span);
        let offers_resources = || {
            links
                .iter()
                .any(|link| text.file(link.location).contains(".resources"))
        };
        if let Some(rank) = RESOURCES.iter().position(|id| **id == *rule.id)
            && violation.case.as_deref() != Some("priority")
            && chart.is_authors
            && offers_resources()
        {
            // The key can also be in the values of a subchart.
            if chart.empty_resources.is_empty() {
                violation.severity = Some(Severity::Info);
                return true;
            }
            unfilled.push((rank, *index, text, chart));
            return false;
        }
        let is_own = links.iter().any(|link| !text.is_downloaded(link.location));
        let is_settable =
            violation.missing.is_some() || links.iter().any(|link| link.role == OriginRole::Value);
        let is_fine_in_test = chart.is_authors
            && chart.values_file.is_some()
            && NOT_FOR_TESTS
                .iter()
                .any(|name| [&*rule.id, &*rule.group].contains(name));
        // The author leaves a value empty that every user must set.
        let is_left_to_user = chart.is_authors
            && *rule.group == *"schema"
            && links.first().is_some_and(|link| {
                let written = text.written(link.location);
                link.role == OriginRole::Value && matches!(written, "\"\"" | "''")
            });
        let is_incomplete = chart.is_authors
            && chart.values_file.is_none()
            && chart.expects_values
            && *rule.group == *"schema"
            && (*rule.id == *"schema-violated" && (!is_error(rule, violation) || node.is_none())
                || rule.id.ends_with("-invalid")
                    && links
                        .first()
                        .is_some_and(|link| link.role == OriginRole::Value));
        // Every user sets their own hosts.
        let is_example = chart.is_authors
            && (*rule.id == *"placeholder-value" && violation.case.as_deref() == Some("word")
                || *rule.group == *"network" && violation.message.contains("example."));
        if text.part.is_replaced
            || is_example
            || is_incomplete
            || is_fine_in_test
            || is_left_to_user
            || !is_own && (chart.is_authors || !is_settable) && !is_error(rule, violation)
        {
            violation.severity = Some(Severity::Info);
        }
        true
    });
    if let Some((_, rule, text, chart)) = unfilled.into_iter().min_by_key(|(rank, ..)| *rank) {
        found.push((rule, empty_resources(text, chart)));
    }
}

/// The namespaces that the templates of a chart spell out.
pub(super) fn hardcoded_namespaces(
    linter: &Linter<'_>,
    map: &SourceMap<'_>,
    set: &ObjectSet<'_>,
) -> Vec<RuleViolation> {
    let rules = linter
        .rules
        .iter()
        .take(if map.texts.is_empty() { 0 } else { usize::MAX });
    let Some((index, rule)) = rules
        .enumerate()
        .find(|(index, rule)| *rule.id == *NAMESPACE_HARDCODED && linter.runs(*index))
    else {
        return Vec::new();
    };
    let mut found = Vec::new();
    for (position, object) in set.objects.iter().enumerate() {
        let Some(text) = map
            .owner(object.source)
            .filter(|text| text.rendering.chart.is_some())
        else {
            continue;
        };
        let holders = object
            .root
            .get("metadata")
            .into_iter()
            .chain(object.root.items_at("subjects"));
        for node in holders
            .filter_map(|holder| holder.get("namespace"))
            .filter(|node| !node.text().starts_with("kube-"))
        {
            let link = text.links(node.span()).first().copied();
            if link.is_some_and(|link| {
                link.role == OriginRole::Template
                    && text.written(link.location) == node.raw()
                    && !text.is_downloaded(link.location)
            }) {
                let at = Location {
                    source: object.source,
                    span: node.span(),
                };
                let violation = Violation {
                    object: Some(position),
                    node: Some(node.id()),
                    ..violation_at(
                        at,
                        format!("{object} has the fixed namespace `{}`", node.text()),
                    )
                };
                found.push((index, rule.with_help(violation, None)));
            }
        }
    }
    found
}

fn is_error(rule: &Rule, violation: &Violation) -> bool {
    let of_case = violation
        .case
        .as_deref()
        .and_then(|name| rule.case(name)?.severity);
    violation.severity.or(of_case).unwrap_or(rule.file.severity) == Severity::Error
}

/// Moves a problem in a dependency's template to the value or the include that leads there.
fn prefer_editable(
    text: &MappedText<'_>,
    chart: &ChartInfo,
    rule: &Rule,
    violation: &mut Violation,
) {
    if !text.is_downloaded(violation.location) {
        return;
    }
    if let Some(label) = violation
        .labels
        .iter_mut()
        .find(|label| !text.is_downloaded(label.location))
    {
        std::mem::swap(&mut label.location, &mut violation.location);
        "fails here".clone_into(&mut label.message);
    } else if chart.is_authors && !is_error(rule, violation) {
        violation.severity = Some(Severity::Info);
    }
}

/// In an incomplete document, only a value that is there can be wrong, and only by itself.
fn depends_on_unknown(
    text: &MappedText<'_>,
    chart: &ChartInfo,
    rule: &Rule,
    violation: &Violation,
    node: Option<Node<'_>>,
) -> bool {
    let output = &text.rendering.output;
    let is_incomplete = |span: Span| {
        output
            .first_written(span)
            .is_some_and(|at| chart.incomplete.contains(text.rendering.path_of(at)))
    };
    let scalar = node.filter(|node| node.kind() == Kind::Scalar && violation.missing.is_none());
    let origins = &output.origins;
    let is_placeholder = |span| {
        origins.within(span).any(|(_, id)| {
            origins
                .chain(id)
                .any(|origin| origin.role == OriginRole::Placeholder)
        })
    };
    if scalar.is_some_and(|scalar| is_placeholder(scalar.span())) {
        return true;
    }
    let compares_objects = rule.file.target.is_none() && !chart.incomplete.is_empty();
    let is_own_value = scalar.is_some_and(|scalar| {
        !scalar.text().is_empty() && !matches!(scalar.key_text().as_deref(), Some("name" | "kind"))
    });
    let looks_elsewhere = rule.id.ends_with("-not-found")
        || rule.id.ends_with("-undeclared")
        || rule.id.contains("selector")
        || rule.id.starts_with("database-")
        || !violation.labels.is_empty();
    compares_objects || is_incomplete(violation.location.span) && (!is_own_value || looks_elsewhere)
}

/// Whether a field is invalid because a value is empty by default, as in the image `:latest`. A misspelled value does not count.
fn is_left_blank(text: &MappedText<'_>, chart: &ChartInfo, rule: &Rule, node: Node<'_>) -> bool {
    let is_about_content = ["-invalid", "-violated", "-null", "-unpinned"]
        .iter()
        .any(|end| rule.id.ends_with(end))
        || ["image-missing", "volume-source-missing"].contains(&&*rule.id);
    let has_hole = |field: &Node<'_>| {
        let value = field.text();
        field.is_null()
            || value.is_empty()
            || value.starts_with([':', '.', '-', '/'])
                && field.as_i64().is_none()
                && field.id() == node.id()
            || value.ends_with([':', '-', '.'])
            || has_empty_segment(text, *field)
            || ["/:", "-.", ".."].iter().any(|seam| value.contains(seam))
    };
    let is_from_value = |field: Node<'_>| {
        let start = field.key().unwrap_or(field).span().start as usize;
        // An empty list item has no characters of its own.
        let start = start.saturating_sub(usize::from(field.key().is_none()));
        let Some(&key) = text.links(Span::new(start, start + 1)).first() else {
            return false;
        };
        // The action can be in the next line, as with `range`.
        let rest = text
            .file(key.location)
            .get(key.location.span.start as usize..)
            .unwrap_or_default();
        let lines = rest
            .split_inclusive('\n')
            .take(if field.is_null() { 2 } else { 1 });
        let around = Location {
            span: Span::new(0, lines.map(str::len).sum()).after(key.location.span.start),
            ..key.location
        };
        let undefined = text
            .rendering
            .warnings
            .iter()
            .filter(|warning| warning.rule == "chart-value-undefined");
        let is_misspelled = undefined
            .map(|warning| text.locate(warning.location))
            .any(|at| at.source == around.source && around.span.contains(at.span));
        (key.role == OriginRole::Value || text.written(around).contains("{{"))
            && (chart.expects_values || !is_misspelled)
    };
    let fields = std::iter::once(node)
        .chain(node.entries_and_nulls())
        .filter(|field| field.kind() == Kind::Scalar);
    is_about_content && fields.filter(has_hole).any(is_from_value)
}

/// Whether an image has `//`, because a value between two slashes of the template is empty.
fn has_empty_segment(text: &MappedText<'_>, field: Node<'_>) -> bool {
    let at = field
        .raw()
        .find("//")
        .filter(|_| !field.raw().contains("://"));
    let links = at.map(|at| text.links(Span::new(at, at + 2).after(field.span().start)));
    links.is_some_and(|links| {
        links.first().is_some_and(|link| {
            let mistake = if link.role == OriginRole::Value {
                "/"
            } else {
                "//"
            };
            !text.written(link.location).contains(mistake)
        })
    })
}

fn empty_resources(text: &MappedText<'_>, chart: &ChartInfo) -> Violation {
    let (path, location) = &chart.empty_resources[0];
    let others = chart
        .empty_resources
        .iter()
        .skip(1)
        .take(5)
        .map(|(path, location)| Label {
            location: text.locate(*location),
            message: format!("`{path}` is also empty"),
        });
    Violation {
        severity: Some(Severity::Info),
        help: Some("set default requests, or document that users must set them".to_owned()),
        labels: others.collect(),
        ..violation_at(
            text.locate(*location),
            format!("`{path}` is empty, so users must set requests and limits"),
        )
    }
}
