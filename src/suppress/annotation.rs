//! Reads suppressions from annotations. Unlike comments, they survive rendering.

use seaworthy_base::span::{Location, SourceId, Span};
use seaworthy_model::ObjectSet;
use seaworthy_yaml::Node;

use super::{Directive, DirectiveScope, RuleSelector, wording};

/// Applies to the whole object.
const OBJECT: &str = "seaworthy/ignore";
/// Applies to the container whose name follows.
const CONTAINER: &str = "container.ignore.seaworthy/";

/// Collects the directives in the annotations of an object and its pod template.
pub(super) fn marks(set: &ObjectSet<'_>, index: usize, marks: &mut Vec<Directive>) {
    let object = &set.objects[index];
    let pod = set.workload(index).map(|workload| workload.pod);
    let metadata = object.root.get("metadata");
    let of_pod = pod.and_then(|pod| pod.metadata);
    let of_pod = of_pod.filter(|pod| Some(pod.span()) != metadata.map(Node::span));
    let annotations = metadata.into_iter().chain(of_pod);
    let annotations = annotations.filter_map(|metadata| metadata.get("annotations"));
    for value in annotations.flat_map(Node::entries) {
        let key = value.key().map(Node::text).unwrap_or_default();
        let annotation = Annotation {
            source: object.source,
            value,
            scope: object.root.span(),
        };
        if key == OBJECT {
            annotation.own(marks);
        } else if let Some(name) = key.strip_prefix(CONTAINER) {
            let mut containers = pod.into_iter().flat_map(|pod| pod.containers());
            let container = containers.find(|container| container.name() == name);
            // An unknown container gets an empty scope, so the directive is reported as unused.
            let scope = container.map_or_else(Span::default, |one| one.node.span());
            Annotation {
                scope,
                ..annotation
            }
            .own(marks);
        } else {
            annotation.add_peer_directive(&key, marks);
        }
    }
}

struct Annotation<'t> {
    source: SourceId,
    value: Node<'t>,
    scope: Span,
}

impl Annotation<'_> {
    /// Reads one directive per line: `id, id reason`. A colon after the IDs is optional.
    fn own(&self, marks: &mut Vec<Directive>) {
        for line in self.value.text().lines().map(str::trim) {
            if line.is_empty() {
                continue;
            }
            let (list, rest) = line.split_at(wording::list_length(line));
            let (until, reason) = wording::reason(rest.strip_prefix(':').unwrap_or(rest));
            marks.push(Directive {
                until,
                ..self.directive(list, &reason, None)
            });
        }
    }

    /// kube-linter: <https://docs.kubelinter.io/#/configuring-kubelinter>, kube-score:
    /// <https://github.com/zegl/kube-score#ignoring-a-test>, polaris:
    /// <https://polaris.docs.fairwinds.com/customization/exemptions/>, checkov:
    /// <https://www.checkov.io/2.Basics/Suppressing%20and%20Skipping%20Policies.html>, datree:
    /// <https://hub.datree.io/configuration/suppressing-a-rule>.
    fn add_peer_directive(&self, key: &str, marks: &mut Vec<Directive>) {
        let value = self.value.text();
        let (prefix, name) = key.split_once('/').unwrap_or((key, ""));
        let (peer, ids, reason) = match (prefix, name) {
            ("ignore-check.kube-linter.io", check) => ("kube-linter", check, &*value),
            ("kube-linter.io", "ignore-all") => ("kube-linter", "", &*value),
            ("kube-score", "ignore") => ("kube-score", &*value, ""),
            ("polaris.fairwinds.com", "exempt") if value == "true" => ("polaris", "", ""),
            ("polaris.fairwinds.com", name) if value == "true" => {
                match name.strip_suffix("-exempt") {
                    Some(check) => ("polaris", check, ""),
                    None => return,
                }
            }
            ("checkov.io", name) if name.starts_with("skip") => {
                let (id, reason) = value.split_once('=').unwrap_or((&value, ""));
                ("checkov", id, reason)
            }
            ("datree.skip", id) => ("datree", id, &*value),
            _ => return,
        };
        if matches!(name, "ignore-all" | "exempt") || !wording::split_selectors(ids, 0).is_empty() {
            marks.push(self.directive(ids, reason.trim(), Some(peer)));
        }
    }

    fn directive(&self, ids: &str, reason: &str, peer: Option<&'static str>) -> Directive {
        let span = self.value.span();
        let mut words = wording::split_selectors(ids, 0);
        for word in &mut words {
            word.span = self.span_of_id(&word.text);
        }
        // An annotation without an id is about everything that the other linter checks.
        if words.is_empty() && peer.is_some() {
            let text = String::new();
            words.push(RuleSelector { text, span });
        }
        Directive {
            location: Location {
                source: self.source,
                span,
            },
            scope: DirectiveScope::Bytes(self.scope),
            words,
            reason: reason.to_owned(),
            until: None,
            peer,
        }
    }

    /// Finds an ID in the value. If it is escaped, returns the whole value.
    fn span_of_id(&self, word: &str) -> Span {
        let span = self.value.span();
        let text = self.value.source_text().get(span.range());
        let at = text.and_then(|text| text.find(word));
        at.map_or(span, |at| {
            let start = span.start as usize + at;
            Span::new(start, start + word.len())
        })
    }
}
