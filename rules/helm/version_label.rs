//! Recognizes labels that change with each chart version.

use std::borrow::Cow;

use seaworthy_base::value::placeholder;
use seaworthy_model::Object;
use seaworthy_yaml::Node;

/// Labels that hold name and version of the chart (<https://helm.sh/docs/chart_best_practices/labels/>).
const CHART: &[&str] = &["helm.sh/chart", "chart", "app.kubernetes.io/chart"];

/// Whether a source comment or label shows that Helm rendered the object.
pub(super) fn is_helm_output(object: &Object) -> bool {
    let is_managed = label(object, "app.kubernetes.io/managed-by").or(label(object, "heritage"));
    object.template.is_some()
        || label(object, "helm.sh/chart").is_some()
        || is_managed.is_some_and(|by| matches!(&*by, "Helm" | "Tiller"))
}

/// Returns the label's value if it contains the chart or application version.
pub(super) fn unstable<'t>(object: &Object, label_node: Node<'t>) -> Option<Cow<'t, str>> {
    let key = label_node.key_text()?;
    let text = label_node.text();
    if placeholder::is_placeholder(&text) {
        return None;
    }
    let changes = match &*key {
        "app.kubernetes.io/version" => is_version(&text),
        // Other values separate two versions on purpose.
        "version" => {
            is_version(&text)
                && label(object, "app.kubernetes.io/version").is_some_and(|version| version == text)
        }
        key => CHART.contains(&key) && ends_in_version(&text),
    };
    changes.then_some(text)
}

/// `web-1.4.2`; neither `consul-helm` nor `web`.
fn ends_in_version(text: &str) -> bool {
    let after_hyphens = text.match_indices('-').map(|(at, _)| &text[at + 1..]);
    let mut versions = after_hyphens.filter(|rest| is_version(rest));
    versions.next().is_some()
}

/// `1.4.2`, `v1.4`.
fn is_version(text: &str) -> bool {
    let digits = text.strip_prefix('v').unwrap_or(text);
    digits.starts_with(|c: char| c.is_ascii_digit()) && digits.contains('.')
}

fn label<'t>(object: &Object<'t>, key: &str) -> Option<Cow<'t, str>> {
    let labels = object.root.at("/metadata/labels")?;
    labels.get(key).map(Node::text)
}
