//! Decides which violations in a rendered chart concern its author, and which its user.

use seaworthy_base::files::is_download;
use seaworthy_base::finding::{
    Concern, FilePurpose, Label, Purpose, RuleClass, Severity, Variance, Violation,
};
use seaworthy_base::span::{Location, OriginRole, Span};
use seaworthy_base::value::placeholder;
use seaworthy_engine::{Rule, RuleViolation, violation_at};
use seaworthy_model::{ObjectSet, pointer_to};
use seaworthy_project::render::{ChartInfo, LINT_FAILED};
use seaworthy_yaml::{Kind, Node};

use super::Linter;
use super::chart_version::is_about_version;
use super::purpose::Purposes;
use super::source_map::{MappedText, SourceMap};

/// A rule with this case reports it if the value comes from the defaults of a chart that is checked as its author's work.
const CHART_DEFAULT: &str = "chart-default";

/// The topic of the rules that an empty `resources` violates.
const RESOURCES: &str = "resource-missing";

const NAMESPACE_HARDCODED: &str = "chart-namespace-hardcoded";

/// Drops what rests on unknown values, and gives the defaults of a chart their own case.
pub(super) fn adjust(
    linter: &Linter<'_>,
    map: &SourceMap<'_>,
    set: &ObjectSet<'_>,
    found: &mut Vec<RuleViolation>,
) {
    let mut without_resources = Vec::new();
    found.retain_mut(|(index, violation)| {
        let Some((text, chart)) = chart_at(map, violation) else {
            return true;
        };
        let rule = &linter.rules[*index];
        if violation.location.source != text.source {
            prefer_editable(text, violation);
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
            violation.message = violation.message.replace(seaworthy_helm::UNKNOWN, "…");
        }
        if !chart.is_authors || rule.case(CHART_DEFAULT).is_none() {
            return true;
        }
        let links = text.links(violation.location.span);
        let is_default = if rule.file.topic.as_deref() == Some(RESOURCES) {
            let is_left_open = has_no_resources(set, violation)
                && links
                    .iter()
                    .any(|link| text.file(link.location).contains(".resources"));
            // Without such a key, it is in the values of a subchart.
            if is_left_open && !chart.empty_resources.is_empty() {
                without_resources.push((*index, text, chart));
                return false;
            }
            is_left_open
        } else {
            links
                .first()
                .is_some_and(|link| link.role == OriginRole::Value)
        };
        if is_default && rule.severity_of(violation) > Severity::Info {
            violation.case = Some(CHART_DEFAULT.into());
        }
        true
    });
    // The rule that combines the others reports it for the whole chart.
    let widest = without_resources
        .into_iter()
        .max_by_key(|(rule, ..)| (linter.rules[*rule].file.combines.len(), *rule));
    found.extend(widest.map(|(rule, text, chart)| (rule, empty_resources(text, chart))));
}

/// The purpose of the part of a chart that a violation is in, unless that is production. `node` is its field in the output.
pub(super) fn purpose(
    map: &SourceMap<'_>,
    purposes: &Purposes<'_>,
    rule: &Rule,
    violation: &Violation,
    node: Option<Node<'_>>,
) -> Option<FilePurpose> {
    let text = map.owner(violation.location.source)?;
    let Some(chart) = &text.rendering.chart else {
        text.rendering.downloads.first_key_value()?;
        let download = text
            .path(map.resolve(violation.location))
            .filter(|path| is_download(path))?;
        return Some(purposes.file_purpose(download, ""));
    };
    let at = |purpose, because, location: Location| {
        let before = text.text_at(Location {
            span: Span {
                start: 0,
                end: location.span.start,
            },
            ..location
        });
        let line = memchr::memchr_iter(b'\n', before.as_bytes()).count() as u32 + 1;
        Some(FilePurpose::new(
            purpose,
            because,
            map.rendered.shown(text.path(location)?),
            Some(line),
        ))
    };
    let is_output = violation.location.source == text.source;
    let links = if is_output {
        text.links(violation.location.span)
    } else {
        Vec::new()
    };
    let places: Vec<_> = links
        .iter()
        .map(|link| link.location)
        .chain((!is_output).then_some(violation.location))
        .collect();
    let first = places.first().copied().unwrap_or_else(|| text.anchor());
    let is_settable = !is_output
        || violation.missing.is_some()
        || links.iter().any(|link| link.role == OriginRole::Value);
    if places.iter().all(|place| text.is_downloaded(*place))
        && (chart.is_authors || !is_settable)
        && was_dependency(text, purposes, first)
    {
        at(
            Purpose::Vendored,
            "it is in a chart that others maintain",
            text.dependency_entry(first)
                .unwrap_or_else(|| text.anchor()),
        )
    } else if *rule.id == *LINT_FAILED {
        purposes.vendored_by_directory(text.path(first)?)
    } else if !is_output {
        None
    } else if text.part.is_replaced {
        at(
            Purpose::Unused,
            "a release installs the chart with other values",
            text.anchor(),
        )
    } else if awaits_value(text, chart, rule, violation, node) {
        at(
            Purpose::Template,
            "each user of the chart sets this value",
            first,
        )
    } else {
        // A test cluster need not be fit for production, but a template that does not work is broken for every user.
        let values = &chart.values.last().filter(|_| chart.is_authors)?.path;
        (rule.file.concern() == Concern::Readiness || text.path(first) == Some(values))
            .then_some(())?;
        Some(FilePurpose::new(
            Purpose::Sample,
            "only the values of a test cause it",
            map.rendered.shown(values),
            None,
        ))
    }
}

/// What a located violation depends on.
pub(super) fn variance(map: &SourceMap<'_>, rule: &Rule, violation: &Violation) -> Variance {
    let case = violation.case.as_deref();
    if *rule.id == *LINT_FAILED && case.is_none() || is_about_version(&rule.id, case) {
        Variance::Files
    } else if chart_at(map, violation).is_some_and(|(_, chart)| chart.environment.is_some()) {
        Variance::Environment
    } else {
        Variance::Rendering
    }
}

fn chart_at<'m>(
    map: &'m SourceMap<'m>,
    violation: &Violation,
) -> Option<(&'m MappedText<'m>, &'m ChartInfo)> {
    let text = map.owner(violation.location.source)?;
    Some((text, text.rendering.chart.as_ref()?))
}

/// Whether the chart of others that contains a location was there before the change under review.
fn was_dependency(text: &MappedText<'_>, purposes: &Purposes<'_>, location: Location) -> bool {
    let entry = text
        .dependency_entry(location)
        .filter(|entry| !text.is_downloaded(*entry));
    let path = text.path(entry.unwrap_or(location)).unwrap_or_default();
    let archive = path
        .find(".tgz/")
        .map_or(path, |at| &path[..at + ".tgz".len()]);
    purposes.was_there(archive, entry.map_or("", |entry| text.text_at(entry)))
}

/// Whether the container of a violation has neither requests nor limits.
fn has_no_resources(set: &ObjectSet<'_>, violation: &Violation) -> bool {
    let workload = violation.object.and_then(|index| set.workload(index));
    let mut containers = workload
        .into_iter()
        .flat_map(|workload| workload.pod.containers());
    let container =
        containers.find(|container| Some(&*container.name()) == violation.container.as_deref());
    container.is_some_and(|container| {
        !container.node.is_filled("/resources/requests")
            && !container.node.is_filled("/resources/limits")
    })
}

/// Whether the defaults of a chart leave a value empty, or have an example for it, because each user must set it.
fn awaits_value(
    text: &MappedText<'_>,
    chart: &ChartInfo,
    rule: &Rule,
    violation: &Violation,
    node: Option<Node<'_>>,
) -> bool {
    let is_about_value = matches!(rule.file.class, Some(RuleClass::Value | RuleClass::Name));
    let has_own_values =
        chart.is_authors || text.part.starts_at_chart && text.part.unit.owner.is_some();
    let default = text
        .links(violation.location.span)
        .first()
        .filter(|link| link.role == OriginRole::Value)
        .map(|link| text.text_at(link.location));
    let is_blank = default
        .is_some_and(|value| matches!(value, "\"\"" | "''") || placeholder::might_be_marker(value));
    let is_example_host =
        *rule.group == *"network" && node.is_some_and(|node| is_example_domain(&node.text()));
    let is_incomplete = chart.expects_values
        && chart.values.is_empty()
        && (node.is_none() || rule.severity_of(violation) < Severity::Error);
    is_about_value && has_own_values && node.is_some_and(|node| is_left_blank(text, chart, node))
        || chart.is_authors && (is_example_host || is_about_value && (is_blank || is_incomplete))
}

/// Whether a host is in a domain that RFC 2606 reserves for examples.
fn is_example_domain(host: &str) -> bool {
    let mut labels = host.rsplit('.');
    matches!(
        (labels.next(), labels.next()),
        (Some("example"), Some(_)) | (Some("com" | "net" | "org"), Some("example"))
    )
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
                    && text.text_at(link.location) == node.raw()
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

/// Moves a problem in a dependency's template to the value or the include that leads there.
fn prefer_editable(text: &MappedText<'_>, violation: &mut Violation) {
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
    if scalar.is_some_and(|scalar| text.is_placeholder(scalar.span())) {
        return true;
    }
    let compares_objects = rule.file.target.is_none() && !chart.incomplete.is_empty();
    let is_own_value = scalar.is_some_and(|scalar| {
        !scalar.text().is_empty() && !matches!(scalar.key_text().as_deref(), Some("name" | "kind"))
    });
    let looks_elsewhere = matches!(
        rule.file.class,
        Some(RuleClass::Reference | RuleClass::Selector)
    ) || !violation.labels.is_empty();
    compares_objects || is_incomplete(violation.location.span) && (!is_own_value || looks_elsewhere)
}

/// Whether a field is invalid because a value is empty by default, as in the image `:latest`. A misspelled value does not count.
fn is_left_blank(text: &MappedText<'_>, chart: &ChartInfo, node: Node<'_>) -> bool {
    let has_hole = |field: &Node<'_>| {
        let value = field.text();
        let is_empty = field.is_null() || value.is_empty();
        // `-1` is a number, and only the reported field itself counts.
        let lacks_start = value.starts_with([':', '.', '-', '/'])
            && field.as_i64().is_none()
            && field.id() == node.id();
        let lacks_end = value.ends_with([':', '-', '.']);
        let lacks_middle = || {
            ["/:", "-.", ".."].iter().any(|seam| value.contains(seam))
                || has_empty_segment(text, *field)
        };
        is_empty || lacks_start || lacks_end || lacks_middle()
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
        (key.role == OriginRole::Value || text.text_at(around).contains("{{"))
            && (chart.expects_values || !is_misspelled)
    };
    let fields = std::iter::once(node)
        .chain(node.entries_and_nulls())
        .filter(|field| field.kind() == Kind::Scalar);
    fields.filter(has_hole).any(is_from_value)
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
            !text.text_at(link.location).contains(mistake)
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
        case: Some(CHART_DEFAULT.into()),
        help: Some("set default requests, or document that users must set them".to_owned()),
        labels: others.collect(),
        ..violation_at(
            text.locate(*location),
            format!("`{path}` is empty, so users must set requests and limits"),
        )
    }
}
