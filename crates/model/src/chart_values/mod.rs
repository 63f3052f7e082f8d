//! The values of a release that come from embedded text, files, ConfigMaps or single settings.
//!
//! They are merged as Helm does it (<https://helm.sh/docs/chart_template_guide/values_files/>) into a generated text, whose parts
//! map back to their origins.

mod layers;
mod lines;
mod merge;
mod write;

use seaworthy_base::span::{Location, Span};
use seaworthy_yaml::{Node, Tree};

use super::{Object, ObjectSet};
use merge::ValuesBudget;

pub use layers::ValuesFiles;

/// The merged values of one release.
#[derive(Debug, Default)]
pub struct ChartValues {
    text: String,
    tree: Tree,
    /// Sorted by start offset, which is unique.
    parts: Vec<GeneratedPart>,
    is_whole: bool,
}

/// A part of the generated text and its origin.
#[derive(Clone, Copy, Debug)]
struct GeneratedPart {
    span: Span,
    origin: NodeOrigin,
    /// Whether the origin has exactly the same bytes.
    is_same: bool,
}

/// A range of a file, and the node that contains it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NodeOrigin {
    /// The bytes, on one line.
    pub location: Location,
    /// The node, by its [`Node::id`] in the tree of the file.
    pub node: u32,
}

impl ChartValues {
    /// Merges the values of every release that has more than inline values. Each result has the object's index.
    #[must_use]
    pub fn all(set: &ObjectSet<'_>, files: &ValuesFiles) -> Vec<(usize, Self)> {
        let mut budget = ValuesBudget::default();
        let index = layers::ValuesSources::new(set, files);
        let objects = set.indexed();
        let found = objects.filter_map(|(at, object)| {
            let layers = index.layers(object)?;
            Some((at, Self::merged(layers, &mut budget)))
        });
        found.collect()
    }

    /// Returns the known values, if there are any.
    #[must_use]
    pub fn root(&self) -> Option<Node<'_>> {
        self.tree.root()
    }

    /// Whether all values were read.
    #[must_use]
    pub const fn is_whole(&self) -> bool {
        self.is_whole
    }

    fn contains(&self, node: Node<'_>) -> bool {
        std::ptr::eq(self.tree.text().as_ptr(), node.source_text().as_ptr())
    }

    /// Returns the origin of a range of the generated text.
    fn origin(&self, span: Span) -> NodeOrigin {
        let after = self
            .parts
            .partition_point(|part| part.span.start <= span.start);
        let mut before = self.parts[..after].iter().rev();
        let Some(part) = before.find(|part| part.span.contains(span)) else {
            return NodeOrigin::default();
        };
        let mut origin = part.origin;
        if part.is_same {
            let start = origin.location.span.start + span.start - part.span.start;
            origin.location.span = Span::new(start as usize, start as usize + span.len());
        }
        origin
    }
}

impl<'t> Object<'t> {
    /// Returns the origin of a range in a node of the object or of its merged values.
    #[must_use]
    pub fn origin(&self, node: Node<'t>, span: Span) -> NodeOrigin {
        match self.values.filter(|values| values.contains(node)) {
            Some(values) => NodeOrigin {
                node: values.origin(node.span()).node,
                ..values.origin(span)
            },
            None => NodeOrigin {
                location: Location {
                    source: self.source,
                    span,
                },
                node: node.id(),
            },
        }
    }
}

#[cfg(test)]
mod tests {
    use std::cell::OnceCell;

    use super::*;
    use crate::{ChartRelease, objects};
    use seaworthy_base::span::SourceId;

    /// Returns the value at a pointer for the first release, and the source text of its origin.
    fn value(text: &str, pointer: &str) -> Option<(String, String)> {
        let tree = Tree::from_yaml(text);
        let values = OnceCell::new();
        let mut set = ObjectSet::default();
        let source = SourceId(0);
        let documents = tree.documents();
        set.objects = documents
            .flat_map(|document| objects(source, document, None))
            .collect();
        let merged = values.get_or_init(|| ChartValues::all(&set, &ValuesFiles::default()));
        for (index, values) in merged {
            set.objects[*index].values = Some(values);
        }
        let release = &set.objects[0];
        let node = ChartRelease::of(release)?.value(pointer)?;
        let part = release.origin(node, node.span()).location.span;
        Some((node.text().into_owned(), text[part.range()].to_owned()))
    }

    const FLUX: &str = r#"apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: web}
spec:
  chart: {spec: {chart: web}}
  valuesFrom: [{kind: ConfigMap, name: one}, {kind: ConfigMap, name: two, valuesKey: two.yml}, {kind: Secret, name: three}]
  values: {a: {own: 'it is'}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: one}
data:
  values.yaml: |-
    a: {own: x, one: wéb}

    # two
    b: [1.10]
    c: yes
---
apiVersion: v1
kind: ConfigMap
metadata: {name: two}
data: {two.yml: "a: {two: 2}\nb: ~\nc: \"three\""}
"#;

    const ARGO: &str = r#"apiVersion: argoproj.io/v1alpha1
kind: Application
spec:
  source:
    chart: web
    helm:
      values: |
        a: {b: 1, c: {d: [1, 2]}}
        e: |
          one
          two
      parameters:
        - {name: a.b, value: "2"}
        - {name: 'a.x\.y', value: "2", forceString: true}
        - {name: 'a.c.d[0]', value: "3"}
        - {name: f, value: '{g,h}'}
"#;

    const K3S: &str = r#"apiVersion: helm.cattle.io/v1
kind: HelmChart
metadata: {name: web}
spec:
  chart: web
  valuesContent: 'a: 1'
  set: {b.c: "01", b.d: 7}
---
apiVersion: helm.cattle.io/v1
kind: HelmChartConfig
metadata: {name: web}
spec:
  valuesContent: |-
    a: 2
"#;

    #[test]
    fn later_values_win_and_know_their_place() {
        for (text, pointer, expected) in [
            (FLUX, "/a/own", Some(("it is", "'it is'"))),
            (FLUX, "/a/one", Some(("wéb", "wéb"))),
            (FLUX, "/a/two", Some(("2", "2"))),
            (FLUX, "/b", None),
            (
                FLUX,
                "/c",
                Some(("three", r#""a: {two: 2}\nb: ~\nc: \"three\"""#)),
            ),
            (ARGO, "/a/b", Some(("2", "\"2\""))),
            (ARGO, "/a/x.y", Some(("2", "\"2\""))),
            (ARGO, "/a/c/d", Some(("${unknown}", "\"3\""))),
            (ARGO, "/e", Some(("one\ntwo\n", "|"))),
            (ARGO, "/f/1", Some(("h", "'{g,h}'"))),
            (K3S, "/a", Some(("2", "2"))),
            (K3S, "/b/c", Some(("01", "\"01\""))),
            (K3S, "/b/d", Some(("7", "7"))),
        ] {
            let expected = expected.map(|(value, written)| (value.to_owned(), written.to_owned()));
            assert_eq!(value(text, pointer), expected, "{pointer}");
        }
    }

    #[test]
    fn values_below_an_unread_layer_are_unknown() {
        let text = "apiVersion: argoproj.io/v1alpha1
kind: Application
spec:
  source:
    chart: web
    helm:
      valueFiles: [values-production.yaml]
      valuesObject: {a: 1}
      fileParameters: [{name: b, path: b.txt}]
";
        let found = |pointer| value(text, pointer).map(|(value, _)| value);
        assert_eq!(found("/a").as_deref(), Some("1"));
        assert_eq!(found("/b").as_deref(), Some("${unknown}"));
    }
}
