//! Finds the secrets in the texts of one set.

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::finding::{Finding, Outcome};
use seaworthy_base::span::{Location, SourceId, Span};
use seaworthy_model::{ObjectSet, select_all};
use seaworthy_rules::{credentials_by_form, credentials_by_name, secret_data};
use seaworthy_yaml::{Document, Kind, Node, base64};

use super::{Secrets, merge_overlapping, span_of};
use crate::lint::source_map::SourceMap;
use crate::lint::{Input, SetResult};

/// The fields of a Secret that are not secret.
const PUBLIC: [&str; 5] = ["apiVersion", "kind", "metadata", "type", "immutable"];
/// The fields of a Secret's generator that are not secret.
const PUBLIC_IN_GENERATOR: [&str; 11] = [
    "apiVersion",
    "kind",
    "metadata",
    "type",
    "name",
    "namespace",
    "behavior",
    "options",
    "files",
    "envs",
    "env",
];
/// Secret values in the metadata: the copy that `kubectl apply` keeps, and data that is indented too far.
const IN_METADATA: [&str; 3] = [
    "/metadata/annotations/kubectl.kubernetes.io~1last-applied-configuration",
    "/metadata/data",
    "/metadata/stringData",
];

impl Secrets {
    /// Finds the secrets of a set, as it is rendered and as it is written. It does not depend on the rules that run.
    ///
    /// In a `Secret`, all values outside its metadata are secret, even under a misspelled field, and so is everything that they
    /// are rendered from. The files that `result` shows are also searched for credentials.
    pub(in crate::lint) fn of(
        sets: [&ObjectSet<'_>; 2],
        inputs: &[Input],
        map: &SourceMap<'_>,
        result: &SetResult,
    ) -> Self {
        let mut secrets = Self::default();
        let findings = || result.findings.iter();
        let gaps = result
            .entries
            .iter()
            .filter(|entry| entry.outcome == Outcome::NotChecked);
        let shown: FxHashSet<&str> = findings()
            .flat_map(files_of)
            .chain(gaps.map(|gap| &*gap.path))
            .collect();
        let mut reported: FxHashMap<&str, Vec<Span>> = FxHashMap::default();
        for Finding { place, .. } in findings().filter(|finding| *finding.group == *"secrets") {
            reported.entry(&place.path).or_default().push(place.span());
        }
        let all = inputs.iter().zip(in_secrets(sets, inputs, map)).zip(0..);
        for ((input, mut spans), source) in all {
            let text = input.text.as_deref().unwrap_or_default();
            let is_file = map.text(SourceId(source)).is_none();
            merge_overlapping(&mut spans);
            let mut named = Vec::new();
            if is_file && shown.contains(&*input.path) && !text.is_empty() {
                spans.extend(unparsed_data(text, &spans));
                spans.extend(credentials_by_form(text).into_iter().map(span_of));
                // The origins of a finished build show which patches end up in a Secret.
                let is_built = map
                    .owner(SourceId(source))
                    .is_some_and(|text| text.part.is_built());
                named.extend(
                    credentials_by_name(text, !is_built)
                        .into_iter()
                        .map(span_of),
                );
                let is_key = |span: &Span| {
                    text.get(span.end as usize..)
                        .is_some_and(|rest| rest.trim_start_matches(' ').starts_with(':'))
                };
                let own = reported.get(&*input.path).into_iter().flatten();
                named.extend(own.filter(|span| !is_key(span)));
            }
            for (spans, is_certain) in [(&spans, true), (&named, false)] {
                for value in spans.iter().filter_map(|span| text.get(span.range())) {
                    secrets.add_lines(value, is_certain);
                    let decoded = base64(value.trim_matches(['"', '\'']))
                        .and_then(|bytes| String::from_utf8(bytes).ok());
                    secrets.add_lines(&decoded.unwrap_or_default(), is_certain);
                }
            }
            spans.extend(named.into_iter().chain(undecodable(input)));
            if is_file && !spans.is_empty() {
                secrets
                    .spans
                    .entry(input.path.clone())
                    .or_default()
                    .extend(spans);
            }
        }
        secrets.spans.values_mut().for_each(merge_overlapping);
        secrets
    }
}

/// The files whose lines a finding shows.
fn files_of(finding: &Finding) -> impl Iterator<Item = &str> {
    let related = finding.related.iter().map(|related| &related.place);
    let edits = finding.fix.iter().flat_map(|fix| &fix.edits);
    let places = related
        .chain(edits.map(|edit| &edit.location))
        .chain([&finding.place]);
    places.map(|place| &*place.path)
}

/// For each input, the bytes that are part of a Secret or become one.
pub(super) fn in_secrets(
    sets: [&ObjectSet<'_>; 2],
    inputs: &[Input],
    map: &SourceMap<'_>,
) -> Vec<Vec<Span>> {
    let mut all = vec![Vec::new(); inputs.len()];
    let mut secret_files = FxHashSet::default();
    let objects = sets.iter().flat_map(|set| &set.objects);
    for object in objects.filter(|object| object.is("", "Secret")) {
        all[object.source.0 as usize].extend(secret_values(object.root));
    }
    for (source, document) in sets.iter().flat_map(|set| &set.documents) {
        let spans = &mut all[source.0 as usize];
        match document.root().filter(|_| document.error().is_none()) {
            // Patches and manifests without `apiVersion` are not objects.
            Some(root) if root.text_or_empty("kind").eq_ignore_ascii_case("Secret") => {
                spans.extend(secret_values(root))
            }
            Some(root) => {
                spans.extend(inline_patch_values(root));
                for generator in generators(root) {
                    spans.extend(
                        scalars(generator, &PUBLIC_IN_GENERATOR)
                            .into_iter()
                            .map(after_key),
                    );
                    let paths = ["/envs/*", "/env", "/files/*"]
                        .map(|pointer| select_all(generator, pointer));
                    secret_files.extend(
                        paths
                            .iter()
                            .flatten()
                            .map(|path| file_name(&path.text()).to_owned()),
                    );
                }
            }
            None if mentions_secret(*document) => spans.push(document.span()),
            None => {}
        }
    }
    // These stay secret even if the build fails before they become a Secret.
    for (input, spans) in inputs.iter().zip(&mut all) {
        if secret_files.contains(file_name(&input.path)) {
            spans.push(Span::new(0, input.text.as_deref().map_or(0, str::len)));
        }
    }
    for source in map.texts.iter().map(|text| text.source) {
        for span in all[source.0 as usize].clone() {
            for piece in map.pieces(Location { source, span }) {
                all[map.shared(piece).source.0 as usize].push(piece.span);
            }
        }
    }
    all
}

fn secret_values(root: Node<'_>) -> impl Iterator<Item = Span> {
    let in_metadata = IN_METADATA
        .iter()
        .filter_map(move |pointer| root.at(pointer));
    let values = scalars(root, &PUBLIC)
        .into_iter()
        .chain(in_metadata.flat_map(|node| scalars(node, &[])));
    values.map(Node::span)
}

/// The scalars within a node, except under its public fields. A key counts if it has swallowed its value, as in `{pin:1234}`.
fn scalars<'t>(root: Node<'t>, public: &[&str]) -> Vec<Node<'t>> {
    let is_public = |field: &Node<'_>| field.key_text().is_some_and(|key| public.contains(&&*key));
    let mut pending: Vec<_> = match root.kind() {
        Kind::Mapping => root
            .entries_written()
            .filter(|field| !is_public(field))
            .collect(),
        _ => vec![root],
    };
    let (mut found, mut seen) = (Vec::new(), FxHashSet::default());
    while let Some(node) = pending.pop() {
        if node.kind() == Kind::Scalar {
            let has_value = |key: &Node<'_>| node.is_null() && key.text().contains([':', '=', ' ']);
            found.push(node.key().filter(has_value).unwrap_or(node));
        } else if seen.insert(node.id()) {
            pending.extend(node.entries_written().chain(node.items()));
        }
    }
    found
}

/// The entries of `secretGenerator`, whose case kustomize ignores, or the configuration of the plugin.
fn generators(root: Node<'_>) -> Vec<Node<'_>> {
    if root.has_text("kind", "SecretGenerator") {
        return vec![root];
    }
    let is_generator = |field: &Node<'_>| {
        field
            .key_text()
            .is_some_and(|key| key.eq_ignore_ascii_case("secretGenerator"))
    };
    let fields = root.entries_written().filter(is_generator);
    fields
        .flat_map(|field| {
            field
                .items()
                .chain((field.kind() != Kind::Sequence).then_some(field))
        })
        .collect()
}

/// The value of `key=value`.
fn after_key(literal: Node<'_>) -> Span {
    let key = literal.raw().find('=').filter(|_| literal.key().is_none());
    Span {
        start: literal.span().start + key.map_or(0, |at| at as u32 + 1),
        ..literal.span()
    }
}

/// The data in the patches for Secrets that a kustomization has as strings.
fn inline_patch_values(root: Node<'_>) -> impl Iterator<Item = Span> {
    let entries = root.get("patches").or(root.at("/spec/patches"));
    entries
        .into_iter()
        .flat_map(Node::items)
        .filter_map(|entry| {
            let patch = entry.get("patch")?;
            let is_secret =
                patch.raw().contains("kind: Secret") || entry.has_text("/target/kind", "Secret");
            let keys = ["stringData", " data:", "{data:", "/data"].iter();
            let at = keys.filter_map(|key| patch.raw().find(key)).min()?;
            is_secret.then(|| Span {
                start: patch.span().start + at as u32,
                ..patch.span()
            })
        })
}

/// The data of the Secrets that `known` does not cover: those in templates, in values and in strings.
pub(super) fn unparsed_data(text: &str, known: &[Span]) -> Vec<Span> {
    let mut found = Vec::new();
    for data in secret_data(text) {
        let first = known.partition_point(|span| span.end as usize <= data.start);
        let is_known = known
            .get(first)
            .is_some_and(|span| (span.start as usize) < data.end);
        if is_known && !text[data.clone()].contains("{{") {
            continue;
        }
        let mut start = data.start;
        for line in text[data].split_inclusive('\n') {
            let is_key = |key: &str| {
                key.trim_start()
                    .bytes()
                    .all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte))
            };
            let key = line
                .split_once(':')
                .filter(|(key, value)| is_key(key) && value.starts_with(char::is_whitespace));
            let value = key.map_or(line, |(_, value)| value);
            let end = start + line.len();
            found.extend((!line.contains("{{")).then(|| Span::new(end - value.len(), end)));
            start += line.len();
        }
    }
    found
}

/// The secrets in the lines around bytes that are not text.
fn undecodable(input: &Input) -> Vec<Span> {
    let Some(spot) = input
        .text
        .as_ref()
        .err()
        .and_then(|error| error.spot.as_ref())
    else {
        return Vec::new();
    };
    let text = &spot.excerpt.text;
    let mut found = [credentials_by_form(text), credentials_by_name(text, true)].concat();
    found.extend(spot.mentions_secret.then_some(0..text.len()));
    found
        .into_iter()
        .map(|range| span_of(range).after(spot.excerpt.start))
        .collect()
}

/// Whether a broken document has `kind: Secret` or a generator of Secrets, in YAML or JSON.
fn mentions_secret(document: Document<'_>) -> bool {
    let text = document
        .source_text()
        .get(document.span().range())
        .unwrap_or_default();
    text.lines().any(|line| {
        let letters = line
            .chars()
            .filter(|c| !c.is_whitespace() && !matches!(c, '"' | '\'' | ','));
        let line = letters.collect::<String>().to_ascii_lowercase();
        line.contains("kind:secret") || line.contains("secretgenerator")
    })
}

fn file_name(path: &str) -> &str {
    path.rsplit(['/', '=']).next().unwrap_or(path)
}
