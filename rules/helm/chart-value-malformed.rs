//! Parts of Kubernetes objects in the values of a release that are wrong for every chart.

use rustc_hash::FxHashSet;
use seaworthy_base::span::SourceId;
use seaworthy_base::value::{Grammar, Quantity, placeholder};
use seaworthy_engine::{Anchor, SetContext, Site};
use seaworthy_model::{ChartRelease, mappings_within};
use seaworthy_yaml::{Kind, Node};

use super::chart_file;

const TIMINGS: &[&str] = &[
    "failureThreshold",
    "initialDelaySeconds",
    "periodSeconds",
    "successThreshold",
    "timeoutSeconds",
];
const HANDLERS: &[&str] = &["exec", "grpc", "httpGet", "tcpSocket"];
const PROBES: &[&str] = &["livenessProbe", "readinessProbe", "startupProbe"];
const BOUNDS: &[&str] = &["limits", "requests"];
const RESOURCES: &[&str] = &["cpu", "ephemeral-storage", "memory"];

/// Keys, and fields that they have in the Kubernetes API. Those of `image` are from the chart that `helm create` writes.
const CHILDREN: &[(&[&str], &[&str])] = &[
    (&["image"], &["pullPolicy", "repository", "tag"]),
    (&["resources"], BOUNDS),
    (BOUNDS, RESOURCES),
    (PROBES, HANDLERS),
    (PROBES, TIMINGS),
    (&["httpGet"], &["httpHeaders", "path", "port"]),
    (&["tcpSocket"], &["port"]),
    (&["exec"], &["command"]),
    (
        &["valueFrom"],
        &[
            "configMapKeyRef",
            "fieldRef",
            "resourceFieldRef",
            "secretKeyRef",
        ],
    ),
    (&["configMapKeyRef", "secretKeyRef"], &["key"]),
    (&["fieldRef"], &["fieldPath"]),
    (&["persistentVolumeClaim"], &["claimName"]),
    (&["capabilities"], &["add", "drop"]),
];

/// Keys, and the fields that are their siblings in the Kubernetes API.
const SIBLINGS: &[(&[&str], &[&str])] = &[
    (BOUNDS, BOUNDS),
    (&["exec", "httpGet", "tcpSocket"], TIMINGS),
];

/// Mappings whose keys have the form `example.org/name`.
const QUALIFIED: &[&str] = &[
    "annotations",
    "labels",
    "nodeSelector",
    "podAnnotations",
    "podLabels",
];

/// The values of one release, or one values file.
struct CheckedValues<'c, 's, 't> {
    context: &'c SetContext<'s, 't>,
    source: SourceId,
    object: Option<usize>,
}

pub(crate) fn check(context: &SetContext) {
    let releases = context.indexed().filter_map(|(index, object)| {
        Some((
            object.source,
            Some(index),
            ChartRelease::of(object)?.values?,
        ))
    });
    let files = values_files(context).into_iter();
    for (source, object, root) in releases.chain(files.map(|(source, root)| (source, None, root))) {
        let values = CheckedValues {
            context,
            source,
            object,
        };
        for mapping in mappings_within(root) {
            values.check_too_shallow(mapping);
            values.check_too_deep(mapping);
            values.check_sources(mapping);
            values.check_quantities(mapping);
        }
    }
}

/// Returns the parts of values files that are for another's chart. A chart is free to read its own values in any form.
fn values_files<'t>(context: &SetContext<'_, 't>) -> Vec<(SourceId, Node<'t>)> {
    if context.values_files.is_empty() {
        return Vec::new();
    }
    let documents = context.plain_documents();
    let (files, others): (Vec<_>, Vec<_>) =
        documents.partition(|(source, _)| context.values_files.binary_search(source).is_ok());
    let charts: Vec<_> = others
        .into_iter()
        .filter(|(_, root)| chart_file::is_one(*root))
        .collect();
    if charts.is_empty() {
        return files;
    }
    let dependencies = charts
        .iter()
        .flat_map(|(_, chart)| chart.items_at("dependencies"));
    let names: FxHashSet<_> = dependencies
        .filter_map(|it| it.text_at("alias").or(it.text_at("name")))
        .collect();
    let sections = files
        .into_iter()
        .flat_map(|(source, root)| root.entries().map(move |it| (source, it)));
    sections
        .filter(|(_, it)| it.key_text().is_some_and(|key| names.contains(&key)))
        .collect()
}

impl<'t> CheckedValues<'_, '_, 't> {
    /// Reports fields beside the empty key that they belong to.
    fn check_too_shallow(&self, mapping: Node<'t>) {
        let mut reported = FxHashSet::default();
        for parent in mapping.nulls() {
            let key = parent.key_text().unwrap_or_default();
            let rows = CHILDREN.iter().filter(|(keys, _)| keys.contains(&&*key));
            let is_qualified = QUALIFIED.contains(&&*key);
            if rows.clone().next().is_none() && !is_qualified || !reported.insert(key.clone()) {
                continue;
            }
            let is_child = |name: &str| {
                rows.clone().any(|(_, children)| children.contains(&name))
                    || is_qualified
                        && name.contains('/')
                        && Grammar::Qualified.fault(name).is_none()
            };
            let mut siblings = mapping.entries().filter(|it| is_set(*it));
            if let Some(child) =
                siblings.find(|it| it.key_text().is_some_and(|name| is_child(&name)))
            {
                self.report_beside(child, parent);
            }
        }
        // These are unmistakable, even if the parent has other fields or is `{}`.
        if let Some(parent) = mapping
            .get("resources")
            .filter(|it| it.kind() == Kind::Mapping)
        {
            let mut bounds = mapping.each_of(["limits", "requests"]);
            if let Some(child) = bounds.find(|it| it.has_any(RESOURCES)) {
                self.report_beside(child, parent);
            }
        }
        if let Some((child, parent)) = mapping.get("httpHeaders").zip(mapping.get("httpGet")) {
            self.report_beside(child, parent);
        }
    }

    /// Reports fields inside what should be their sibling.
    fn check_too_deep(&self, mapping: Node<'t>) -> Option<()> {
        let key = mapping.key_text()?;
        let (_, siblings) = SIBLINGS.iter().find(|(keys, _)| keys.contains(&&*key))?;
        let is_probe_or_bound =
            |it: &Node| it.kind() == Kind::Scalar && *siblings == TIMINGS || it.has_any(RESOURCES);
        let field = siblings
            .iter()
            .filter_map(|name| mapping.get(name))
            .find(is_probe_or_bound)?;
        let name = field.key_text()?;
        self.context
            .report(
                self.site(Anchor::Key(field)),
                format!("`{name}` is below `{key}`, not beside it"),
            )
            .case("indentation")
            .help(format!("indent `{name}` as far as `{key}`"));
        Some(())
    }

    /// Reports items of `envFrom`, under any name, whose `name` is beside their source.
    fn check_sources(&self, mapping: Node<'t>) -> Option<()> {
        let name = mapping.get("name").filter(|_| mapping.key().is_none())?;
        let mut sources = ["configMapRef", "secretRef"]
            .iter()
            .filter_map(|key| mapping.get_written(key));
        let source = sources.find(|it| it.is_null())?;
        // With other fields, the item is something else that has a name, such as a repository.
        mapping
            .entries()
            .all(|it| {
                matches!(
                    it.key_text().as_deref(),
                    Some("name" | "optional" | "prefix")
                )
            })
            .then(|| self.report_beside(name, source))
    }

    fn check_quantities(&self, mapping: Node<'t>) -> Option<()> {
        mapping.key_text().filter(|key| key == "resources")?;
        let bounds = mapping.each_of(["limits", "requests"]);
        for value in bounds.flat_map(|it| RESOURCES.iter().filter_map(move |name| it.get(name))) {
            let text = value.as_str().unwrap_or_default();
            // Charts give words such as `none` their own meaning.
            if text.starts_with(|first: char| first.is_ascii_digit())
                && Quantity::parse(text.trim()).is_none()
                && !placeholder::looks_like_placeholder(&text)
            {
                self.context
                    .report(
                        self.site(value.into()),
                        format!("`{text}` is not a valid quantity"),
                    )
                    .case("quantity");
            }
        }
        Some(())
    }

    fn report_beside(&self, child: Node<'t>, parent: Node<'t>) {
        let [name, key] = [child, parent].map(|it| it.key_text().unwrap_or_default());
        self.context
            .report(
                self.site(Anchor::Key(child)),
                format!("`{name}` is beside `{key}`, not below it"),
            )
            .case("indentation")
            .help(format!("indent the fields of `{key}` further"))
            .label(self.site(Anchor::Key(parent)), "belongs below this key");
    }

    fn site(&self, mark: Anchor<'static, 't>) -> Site<'t> {
        Site::new(self.source, self.object, mark)
    }
}

/// Whether a field has content. A copy of a chart's defaults has many that do not.
fn is_set(node: Node) -> bool {
    !node.is_empty() || node.kind() == Kind::Scalar && !node.text().is_empty()
}
