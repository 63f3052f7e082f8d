//! Configuration files embedded in strings, such as `config.conf` in the kube-proxy ConfigMap.

use std::borrow::Cow;

use seaworthy_base::span::{SourceId, Span};
use seaworthy_base::value::contains;
use seaworthy_yaml::{Kind, Node, Tree};

use super::{Completeness, Component, Program, Setting, setting};

/// Returns the component for the kind of a configuration file.
pub(super) fn program_of(kind: &str) -> Option<Program> {
    match kind {
        "KubeletConfiguration" => Some(Program::Kubelet),
        "KubeProxyConfiguration" => Some(Program::KubeProxy),
        "KubeSchedulerConfiguration" => Some(Program::Scheduler),
        "KubeControllerManagerConfiguration" => Some(Program::ControllerManager),
        _ => None,
    }
}

/// Returns the component that an embedded file configures.
pub(super) fn component<'t>(
    (source, object): (SourceId, Option<usize>),
    value: Node<'t>,
) -> Option<Component<'t>> {
    let (program, settings) = read(value)?;
    Some(Component {
        program,
        form: Completeness::File,
        source,
        object,
        container: None,
        place: value,
        settings,
        is_open: false,
    })
}

/// Upper limit for the fields of one file; twice the size of the largest real one.
const MAX_COUNT: usize = 256;

/// Reads a text that is a configuration file.
fn read<'t>(value: Node<'t>) -> Option<(Program, Vec<Setting<'t>>)> {
    contains!(value.raw(), "config.k8s.io").then_some(())?;
    let text = value.text();
    let tree = Tree::from_yaml(&text);
    let roots = tree.documents().filter_map(|document| document.root());
    let (program, root) = roots
        .filter_map(|root| Some((program_of(&root.get("kind")?.text())?, root)))
        .next()?;
    let settings = setting::field_settings(root);
    let settings = settings.into_iter().take(MAX_COUNT).map(|inner| Setting {
        value: Cow::Owned(value_of(&inner)),
        name: Cow::Owned(inner.name.into_owned()),
        written: Cow::Owned(inner.written.into_owned()),
        span: source_span(value, &text, inner.node.span()),
        node: value,
    });
    Some((program, settings.collect()))
}

/// Returns an owned value, because the nodes do not outlive the text. A mapping is converted to flag syntax.
fn value_of(setting: &Setting<'_>) -> String {
    let pairs = setting.pairs().into_iter();
    match setting.node.kind() {
        Kind::Mapping => {
            let pairs: Vec<_> = pairs
                .map(|pair| format!("{}={}", pair.name, pair.value))
                .collect();
            pairs.join(",")
        }
        _ => setting.value.to_string(),
    }
}

/// Maps a range of a decoded scalar to the file by finding the same occurrence of its text; `None` if the source differs.
#[must_use]
pub fn source_span(value: Node<'_>, text: &str, part: Span) -> Option<Span> {
    let words = text.get(part.range()).filter(|words| !words.is_empty())?;
    let before = text.get(..part.start as usize)?.matches(words).count();
    let (at, _) = value.raw().match_indices(words).nth(before)?;
    let start = value.span().start as usize + at;
    Some(Span::new(start, start + words.len()))
}
