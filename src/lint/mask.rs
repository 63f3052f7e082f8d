//! Secret values, which are never shown.

use rustc_hash::FxHashSet;

use super::Input;
use super::source_map::SourceMap;
use crate::finding::Excerpt;
use crate::manifest::{ObjectSet, every};
use crate::span::{Location, Span};
use crate::yaml::{Document, Kind, Node};

/// The fields of a Secret that are not secret.
const PUBLIC: [&str; 5] = ["apiVersion", "kind", "metadata", "type", "immutable"];
/// Secret values in the metadata: the copy that `kubectl apply` keeps, and data that is indented too far.
const IN_METADATA: [&str; 3] = [
    "/metadata/annotations/kubectl.kubernetes.io~1last-applied-configuration",
    "/metadata/data",
    "/metadata/stringData",
];
/// Shorter values occur in messages by chance.
const MIN_QUOTED: usize = 6;

/// The bytes of one text that are never shown, in order.
#[derive(Clone, Debug, Default)]
pub(super) struct Masks {
    spans: Vec<Span>,
}

impl Masks {
    /// The masks of every text of a set.
    ///
    /// In a `Secret`, all values outside its metadata are masked, even under a misspelled field. So is the annotation in which `kubectl apply` keeps
    /// a copy of them. An invalid document that contains `kind: Secret` is masked completely.
    pub(super) fn of(
        sets: [&ObjectSet<'_>; 2],
        inputs: &[Input],
        map: &SourceMap<'_>,
    ) -> Vec<Self> {
        let mut masks = vec![Self::default(); inputs.len()];
        let mut secret_files = FxHashSet::default();
        for object in sets
            .iter()
            .flat_map(|set| &set.objects)
            .filter(|object| object.is("", "Secret"))
        {
            masks[object.source.0 as usize].add_secret(object.root);
        }
        for (source, document) in sets.iter().flat_map(|set| &set.documents) {
            let masks = &mut masks[source.0 as usize];
            match document.root().filter(|_| document.error().is_none()) {
                // Patches and manifests without `apiVersion` are not objects.
                Some(root)
                    if root
                        .get("kind")
                        .is_some_and(|kind| kind.text().eq_ignore_ascii_case("Secret")) =>
                {
                    masks.add_secret(root)
                }
                Some(root) => {
                    masks.add_generated_secrets(root);
                    secret_files.extend(generator_files(root));
                }
                None if mentions_secret(*document) => masks.spans.push(document.span()),
                None => {}
            }
        }
        // These stay secret even if the build fails before they become a Secret.
        for (input, masks) in inputs.iter().zip(&mut masks) {
            if secret_files.contains(file_name(&input.path)) {
                masks
                    .spans
                    .push(Span::new(0, input.text.as_deref().map_or(0, str::len)));
            }
        }
        for source in map.texts.iter().map(|text| text.source) {
            let spans = masks[source.0 as usize].spans.clone();
            for piece in spans
                .into_iter()
                .flat_map(|span| map.pieces(Location { source, span }))
            {
                masks[map.shared(piece).source.0 as usize]
                    .spans
                    .push(piece.span);
            }
        }
        for mask in &mut masks {
            mask.spans.sort();
            mask.spans.dedup_by(|later, first| {
                let overlaps = later.start < first.end;
                first.end = if overlaps {
                    first.end.max(later.end)
                } else {
                    first.end
                };
                overlaps
            });
        }
        masks
    }

    /// The mask of one span.
    pub(super) fn one(span: Span) -> Self {
        Self { spans: vec![span] }
    }

    /// Whether one of these bytes is never shown.
    pub(super) fn touches(&self, span: Span) -> bool {
        let spans = self.spans.iter();
        spans
            .take_while(|masked| masked.start < span.end)
            .any(|masked| masked.end > span.start)
    }

    /// Replaces the secret value at `span` wherever a message quotes it.
    pub(super) fn hide_in(&self, message: &mut String, text: &str, span: Span) {
        let first = self
            .spans
            .partition_point(|masked| masked.end <= span.start);
        for masked in self.spans[first..]
            .iter()
            .take_while(|masked| masked.start < span.end)
        {
            let lines = text.get(masked.range()).unwrap_or_default().lines();
            for value in lines
                .map(|line| line.trim().trim_matches(['"', '\'']))
                .filter(|value| value.len() >= MIN_QUOTED)
            {
                *message = message.replace(value, "***");
            }
        }
    }

    /// Masks what a kustomization puts into Secrets.
    fn add_generated_secrets(&mut self, root: Node<'_>) {
        for entry in root
            .get("patches")
            .or(root.at("/spec/patches"))
            .into_iter()
            .flat_map(Node::items)
        {
            let Some(patch) = entry.get("patch") else {
                continue;
            };
            let is_secret =
                patch.raw().contains("kind: Secret") || entry.has_text("/target/kind", "Secret");
            let data = ["stringData", " data:", "{data:", "/data"]
                .iter()
                .filter_map(|key| patch.raw().find(key))
                .min();
            if let Some(at) = data.filter(|_| is_secret) {
                self.spans.push(Span {
                    start: patch.span().start + at as u32,
                    ..patch.span()
                });
            }
        }
        for literal in root
            .get("secretGenerator")
            .into_iter()
            .flat_map(|generators| every(generators, "/*/literals/*"))
        {
            let key = literal.raw().find('=').map_or(0, |at| at + 1);
            self.spans.push(Span {
                start: literal.span().start + key as u32,
                ..literal.span()
            });
        }
    }

    fn add_secret(&mut self, root: Node<'_>) {
        let is_public =
            |field: &Node<'_>| field.key_text().is_some_and(|key| PUBLIC.contains(&&*key));
        let mut pending: Vec<_> = root
            .entries_written()
            .filter(|field| !is_public(field))
            .collect();
        pending.extend(IN_METADATA.iter().filter_map(|pointer| root.at(pointer)));
        while let Some(node) = pending.pop() {
            if node.kind() == Kind::Scalar {
                self.spans
                    .extend(Some(node.span()).filter(|span| !span.is_empty()));
            } else {
                pending.extend(node.entries_written().chain(node.items()));
            }
        }
    }

    /// Replaces each byte of a masked character with `*`. Whitespace is kept.
    pub(super) fn apply(&self, excerpt: &mut Excerpt) {
        let start = excerpt.start as usize;
        let end = start + excerpt.text.len();
        let first = self
            .spans
            .partition_point(|span| span.end as usize <= start);
        let mut masked = String::new();
        let mut copied = 0;
        for span in self.spans[first..]
            .iter()
            .take_while(|span| (span.start as usize) < end)
        {
            let from = (span.start as usize).saturating_sub(start).max(copied);
            let to = (span.end as usize - start)
                .min(excerpt.text.len())
                .max(from);
            masked.push_str(&excerpt.text[copied..from]);
            masked.extend(excerpt.text[from..to].chars().flat_map(stars));
            copied = to;
        }
        if copied > 0 {
            masked.push_str(&excerpt.text[copied..]);
            excerpt.text = masked.into();
        }
    }
}

/// One star per byte, so that spans stay valid.
fn stars(character: char) -> impl Iterator<Item = char> {
    let (shown, count) = if character.is_whitespace() {
        (character, 1)
    } else {
        ('*', character.len_utf8())
    };
    std::iter::repeat_n(shown, count)
}

/// Whether a broken document contains `kind: Secret`, in YAML or JSON.
fn mentions_secret(document: Document<'_>) -> bool {
    let text = document
        .source_text()
        .get(document.span().range())
        .unwrap_or_default();
    text.lines().any(|line| {
        let line: String = line
            .chars()
            .filter(|c| !c.is_whitespace() && !matches!(c, '"' | '\'' | ','))
            .collect();
        line.contains("kind:Secret")
    })
}

/// The names of the files that a kustomization makes Secrets of.
fn generator_files(root: Node<'_>) -> Vec<String> {
    let Some(generators) = root.get("secretGenerator") else {
        return Vec::new();
    };
    let paths = ["/*/envs/*", "/*/env", "/*/files/*"]
        .into_iter()
        .flat_map(|pointer| every(generators, pointer));
    paths
        .map(|path| file_name(&path.text()).to_owned())
        .collect()
}

fn file_name(path: &str) -> &str {
    path.rsplit(['/', '=']).next().unwrap_or(path)
}
