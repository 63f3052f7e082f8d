//! Which values the templates of a chart can read, in any branch. In doubt, a value counts as read.

mod analysis;
mod key_usage;
mod misplaced;
mod reads;

use seaworthy_base::budget::Budget;
use seaworthy_base::value::near;

use super::template::{WrittenContent, WrittenEntry, WrittenValue};
use super::{Chart, FileSpan, ValuesLayer};
use reads::{ANY, KeyId, ROOT};

pub use key_usage::KeyUsage;
pub(super) use reads::ValueReads;

/// Upper limit for the results per values file, each of which needs a search for similar keys.
const MAX_RESULTS: usize = 200;

/// A key that only the values or only the templates have.
#[derive(Clone, Debug)]
pub struct UnmatchedKey {
    /// Such as `image.tga`.
    pub path: String,
    /// The key in the values, or the expression in the template.
    pub place: FileSpan,
    /// The path that was probably meant. It equals `path` for a key with dots that was meant as a path.
    pub suggestion: Option<String>,
    /// Where a template reads the suggestion, if the mistake can as well be there.
    pub read: Option<FileSpan>,
}

impl Chart {
    /// The keys in the chart's own `values.yaml` that no template can read.
    #[must_use]
    pub fn unused_defaults(&self) -> Vec<UnmatchedKey> {
        let mut keys = unused(self.reads(), self.root.values.as_slice(), false);
        if let Some(defaults) = self
            .root
            .values
            .iter()
            .flat_map(ValuesLayer::documents)
            .next()
        {
            misplaced::pair_with_undefined(self.reads(), defaults, &mut keys);
        }
        keys
    }

    /// The keys in the user's values that no template can read.
    #[must_use]
    pub fn unused_values(&self, layers: &[ValuesLayer]) -> Vec<UnmatchedKey> {
        let mut reads = std::borrow::Cow::Borrowed(self.reads());
        for document in layers.iter().flat_map(ValuesLayer::documents) {
            each_template(document, &mut |text| reads.to_mut().add_mentions(text));
        }
        unused(&reads, layers, true)
    }

    /// The values that the chart's templates use without a test or default, and that are not in `values.yaml`, its comments or the schema.
    #[must_use]
    pub fn undefined_values(&self) -> Vec<UnmatchedKey> {
        let (reads, empty) = (self.reads(), WrittenValue::default());
        let documented = self.documented_names();
        let defaults = self.defaults().unwrap_or(&empty);
        let (mut pending, mut found) = (vec![(ROOT, defaults, String::new())], Vec::new());
        while let Some((parent, defined, prefix)) = pending.pop() {
            let is_optional = reads[parent].is_tested && defined.entries().is_empty();
            for (name, &id) in
                reads[parent]
                    .children
                    .iter()
                    .take(if is_optional || reads.has_other_defaults {
                        0
                    } else {
                        1000
                    })
            {
                let (key, path) = (&reads[id], format!("{prefix}{name}"));
                match (defined.get(name), &key.first_use) {
                    _ if &**name == ANY
                        || id == reads::GLOBAL
                        || reads.charts.contains(&id)
                        || found.len() == MAX_RESULTS => {}
                    (Some(value), _) => pending.push((id, value, path + ".")),
                    _ if key.is_tested || documented.contains(&**name) => {}
                    (None, Some(place)) if key.is_whole => {
                        let similar = defined
                            .entries()
                            .iter()
                            .find(|entry| is_misspelling(name, &entry.key));
                        found.push(UnmatchedKey {
                            path,
                            place: place.clone(),
                            suggestion: similar.map(|entry| format!("{prefix}{}", entry.key)),
                            read: None,
                        });
                    }
                    (None, _) => pending.push((id, &empty, path + ".")),
                }
            }
        }
        found
    }

    /// The keys with this name in the chart's own `values.yaml` that are left empty for users to fill, with their paths.
    #[must_use]
    pub fn empty_defaults(&self, name: &str) -> Vec<(String, FileSpan)> {
        let Some((layer, file)) = self
            .root
            .values
            .as_ref()
            .and_then(|layer| Some((layer, layer.path.as_ref()?)))
        else {
            return Vec::new();
        };
        let (mut pending, mut found): (Vec<_>, _) = (
            layer
                .documents()
                .map(|document| (document, String::new()))
                .collect(),
            Vec::new(),
        );
        while let Some((parent, prefix)) = pending.pop() {
            for entry in parent.entries() {
                if &*entry.key == name && is_empty(&entry.value) {
                    found.push((
                        format!("{prefix}{name}"),
                        FileSpan {
                            path: file.clone(),
                            span: entry.key_span,
                        },
                    ));
                } else if !entry.value.entries().is_empty() && prefix.len() < 1000 {
                    pending.push((&entry.value, format!("{prefix}{}.", entry.key)));
                }
            }
        }
        found.sort_by_key(|(_, place)| place.span);
        found
    }

    /// Whether the line of a template at `place` reads a value that `values.yaml` sets to `null`, for users to fill.
    #[must_use]
    pub fn reads_null_default(&self, place: &FileSpan) -> bool {
        let text = self.text_of(&place.path).unwrap_or_default();
        let start = text
            .get(..place.span.start as usize)
            .and_then(|before| before.rfind('\n'))
            .map_or(0, |end| end + 1);
        let defaults = self
            .root
            .values
            .iter()
            .flat_map(ValuesLayer::documents)
            .next();
        reads::mentions(text[start..].lines().next().unwrap_or_default()).any(|path| {
            let value = defaults.and_then(|defaults| {
                path.split('.')
                    .skip(1)
                    .try_fold(defaults, WrittenValue::get)
            });
            value.is_some_and(|value| matches!(value.content, WrittenContent::Null))
        })
    }

    fn reads(&self) -> &ValueReads {
        self.reads_within(&Budget::unlimited())
    }

    /// The first call analyzes the templates, and charges its budget.
    pub(super) fn reads_within(&self, budget: &Budget) -> &ValueReads {
        self.reads
            .get_or_init(|| super::render::with_large_stack(|| analysis::analyze(self, budget)))
    }
}

fn is_empty(value: &WrittenValue) -> bool {
    matches!(value.content, WrittenContent::Null | WrittenContent::Map(_))
        && value.entries().iter().all(|entry| is_empty(&entry.value))
}

/// Visits the strings that `tpl` might execute.
fn each_template<'w>(value: &'w WrittenValue, visit: &mut impl FnMut(&'w str)) {
    match &value.content {
        WrittenContent::Str(text, _) if text.contains("{{") => visit(text),
        _ => value
            .items()
            .iter()
            .chain(value.entries().iter().map(|entry| &entry.value))
            .for_each(|inner| each_template(inner, visit)),
    }
}

fn unused(reads: &ValueReads, layers: &[ValuesLayer], is_from_user: bool) -> Vec<UnmatchedKey> {
    let mut all = Vec::new();
    for (layer, file) in layers
        .iter()
        .filter_map(|layer| Some((layer, layer.path.as_ref()?)))
    {
        let mut search = KeySearch {
            reads,
            file,
            is_from_user,
            path: Vec::new(),
            found: Vec::new(),
        };
        layer
            .documents()
            .for_each(|document| search.visit(document, &[ROOT]));
        all.append(&mut search.found);
    }
    all
}

struct KeySearch<'s> {
    reads: &'s ValueReads,
    file: &'s std::sync::Arc<str>,
    is_from_user: bool,
    path: Vec<&'s str>,
    found: Vec<UnmatchedKey>,
}

impl<'s> KeySearch<'s> {
    /// `keys` are all reads that match the path of `value`.
    fn visit(&mut self, value: &'s WrittenValue, keys: &[KeyId]) {
        let reads = self.reads;
        if keys.len() > 64
            || keys.iter().any(|&key| reads[key].is_whole)
            || keys.iter().all(|&key| reads[key].children.is_empty())
        {
            return;
        }
        let below = |name: &str| -> Vec<KeyId> {
            let mut found: Vec<_> = keys
                .iter()
                .flat_map(|&key| [name, ANY].map(|name| reads[key].children.get(name)))
                .flatten()
                .copied()
                .collect();
            found.dedup();
            found
        };
        self.path.push("[]");
        value
            .items()
            .iter()
            .for_each(|item| self.visit(item, &below(ANY)));
        self.path.pop();
        for entry in value.entries().iter().filter(|entry| !entry.is_shared) {
            let matching = below(&entry.key);
            if !matching.is_empty() {
                self.path.push(&entry.key);
                self.visit(&entry.value, &matching);
                self.path.pop();
            } else if self.found.len() < MAX_RESULTS && !self.is_excused(entry) {
                let suggestion = self.suggestion(&entry.key, value, keys);
                // Globals are often meant for other charts.
                if suggestion.is_some() || !self.path.contains(&"global") {
                    let place = FileSpan {
                        path: self.file.clone(),
                        span: entry.key_span,
                    };
                    self.found.push(UnmatchedKey {
                        path: self.path_to(&entry.key),
                        place,
                        suggestion,
                        read: None,
                    });
                }
            }
        }
    }

    fn is_excused(&self, entry: &WrittenEntry) -> bool {
        fn has_anchor(value: &WrittenValue) -> bool {
            value
                .entries()
                .iter()
                .any(|entry| entry.is_shared || has_anchor(&entry.value))
                || value.items().iter().any(has_anchor)
        }
        // A parent chart can use `enabled` as the condition of its dependency.
        self.path.is_empty() && &*entry.key == "enabled"
            || entry.key.contains(['$', '{'])
            || self.reads.path_words.contains(&entry.key)
            || has_anchor(&entry.value)
    }

    fn path_to(&self, key: &str) -> String {
        [&self.path[..], &[key]]
            .concat()
            .join(".")
            .replace(".[]", "[]")
    }

    /// A key that templates read and that this file does not set: a sibling with nearly this name, or one level deeper.
    fn suggestion(&self, name: &str, parent: &WrittenValue, keys: &[KeyId]) -> Option<String> {
        // A key that is written as for `--set`.
        let follow = |key: KeyId, part| match &self.reads[key] {
            read if read.is_whole => Some(key),
            read => read.children.get(part).copied(),
        };
        if name.contains('.')
            && keys
                .iter()
                .any(|&key| name.split('.').try_fold(key, follow).is_some())
        {
            return Some(self.path_to(name));
        }
        let siblings = || {
            keys.iter()
                .flat_map(|&key| &self.reads[key].children)
                .filter(|(sibling, _)| &***sibling != ANY)
                .take(1000)
        };
        if let Some((sibling, _)) = siblings()
            .find(|(sibling, _)| is_misspelling(name, sibling) && parent.get(sibling).is_none())
        {
            return Some(self.path_to(sibling));
        }
        let deeper = siblings()
            .flat_map(|(sibling, &id)| {
                self.reads[id]
                    .children
                    .keys()
                    .map(move |inner| (sibling, inner))
            })
            .take(10_000);
        let mut candidates = deeper.filter(|(sibling, inner)| {
            let rest = name
                .strip_prefix(&***sibling)
                .map(|rest| rest.trim_start_matches(['.', '_']));
            let is_misplaced =
                self.is_from_user && name == &***inner && !COMMON_KEYS.contains(&name);
            is_misplaced || rest.is_some_and(|rest| rest.eq_ignore_ascii_case(inner))
        });
        let (sibling, inner) = candidates.next().filter(|_| candidates.next().is_none())?;
        parent
            .get(sibling)
            .and_then(|sibling| sibling.get(inner))
            .is_none()
            .then(|| self.path_to(&format!("{sibling}.{inner}")))
    }
}

/// Names that occur under so many keys that finding one elsewhere means nothing.
const COMMON_KEYS: [&str; 8] = [
    "enabled",
    "create",
    "name",
    "namespace",
    "type",
    "port",
    "labels",
    "annotations",
];

fn is_misspelling(written: &str, known: &str) -> bool {
    let is_swapped = matches!((written.as_bytes(), known.as_bytes()), ([a, b, c], [x, y, z]) if [a, c, b] == [x, y, z] || [b, a, c] == [x, y, z]);
    let is_extended = |long: &str, short: &str| {
        short.len() > 2
            && long.strip_prefix(short).is_some_and(|rest| {
                rest == "s" || rest == "Name" || rest.len() == 1 && short.ends_with(rest)
            })
    };
    let is_synonym = matches!(
        (written, known),
        ("replicas", "replicaCount") | ("replicaCount", "replicas")
    );
    near::is_typo(written, known)
        || written.eq_ignore_ascii_case(known)
        || is_swapped
        || is_synonym
        || is_extended(written, known)
        || is_extended(known, written)
}
