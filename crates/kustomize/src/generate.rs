//! `configMapGenerator` and `secretGenerator`, and the hash in the names that they generate.

use std::slice;

use data_encoding::{BASE64, HEXLOWER};
use rustc_hash::FxHashSet;
use seaworthy_base::span::{Location, OriginId, OriginRole, Span};
use seaworthy_base::value::path::base_name;
use sha2::{Digest, Sha256};

use super::accumulate::{Accumulation, Layer};
use super::builder::VALUE_WORK;
use super::resource::{BuildResource, ResourceId};
use super::{Builder, MappingEntry, Result, Value, ValueContent, emit};

/// One key of the generated object.
struct GeneratedKey {
    key: String,
    key_origin: OriginId,
    content: Vec<u8>,
    origin: OriginId,
}

impl Builder<'_> {
    pub(super) fn run_generators(&mut self, layer: &Layer<'_>, set: &mut Accumulation) -> Result {
        for (field, kind) in [
            ("configMapGenerator", "ConfigMapGenerator"),
            ("secretGenerator", "SecretGenerator"),
        ] {
            for entry in layer.file.items_of(field) {
                let mut resource =
                    self.generate(layer, kind, entry, layer.file.get("generatorOptions"))?;
                self.extend_trails(
                    layer,
                    layer.file.origin,
                    ResourceId::from_kind(kind),
                    slice::from_mut(&mut resource),
                )?;
                self.absorb(resource, entry.text_of("behavior"), set)?;
            }
        }
        for field in ["helmCharts", "helmChartInflationGenerator"] {
            for entry in layer.file.items_of(field) {
                self.inflate_chart(layer, entry, set)?;
            }
        }
        self.run_generator_plugins(layer, set)
    }

    /// The ConfigMap or Secret of one entry. `generator` is `ConfigMapGenerator` or `SecretGenerator`.
    pub(super) fn generate(
        &mut self,
        layer: &Layer<'_>,
        generator: &str,
        entry: &Value,
        defaults: Option<&Value>,
    ) -> Result<BuildResource> {
        let kind = generator.trim_end_matches("Generator");
        let holder = |key| {
            entry
                .get("metadata")
                .filter(|_| entry.non_empty(key).is_none())
                .unwrap_or(entry)
        };
        let name = self.require(holder("name"), "name")?;
        let mut resource = new_object(kind, name, holder("namespace").non_empty("namespace"));
        let (mut data, mut binary, mut keys) = (Vec::new(), Vec::new(), FxHashSet::default());
        for pair in self.load_pairs(layer, entry)? {
            if !keys.insert(pair.key.clone()) {
                return Err(self.error(
                    pair.key_origin,
                    format!("{} has the key `{}` twice", resource.id(), pair.key),
                ));
            }
            let (entries, text) = match str::from_utf8(&pair.content) {
                _ if kind == "Secret" => (&mut data, wrapped_base64(&pair.content)),
                Ok(text) => (&mut data, text.to_owned()),
                Err(_) => (&mut binary, wrapped_base64(&pair.content)),
            };
            entries.push(MappingEntry {
                key: pair.key.into(),
                origin: pair.key_origin,
                value: Value::string(text, pair.origin),
            });
        }
        for (key, entries) in [("data", data), ("binaryData", binary)] {
            // Kustomize gives an empty Secret `data: {}`, but an empty ConfigMap no `data`. The hash depends on this.
            if !entries.is_empty() || kind == "Secret" && key == "data" {
                resource.value.set(
                    key,
                    Value {
                        data: ValueContent::Map(entries),
                        origin: name.origin,
                    },
                );
            }
        }
        if kind == "Secret" {
            resource.value.set(
                "type",
                entry
                    .non_empty("type")
                    .cloned()
                    .unwrap_or(Value::string("Opaque", name.origin)),
            );
        }
        resource.needs_hash = true;
        resource.metadata_map("annotations", name.origin);
        // Kustomize combines these flags with OR, so `false` in an entry does not override `true` in `generatorOptions`.
        for options in defaults.into_iter().chain(entry.get("options")) {
            resource.needs_hash &= !options.flag("disableNameSuffixHash");
            if let Some(immutable) = options
                .entry("immutable")
                .filter(|_| options.flag("immutable"))
            {
                resource.value.insert(immutable.clone());
            }
            self.add_metadata(&mut resource, options)?;
        }
        Ok(resource)
    }

    /// Adds the `labels` and `annotations` of `from`.
    fn add_metadata(&mut self, resource: &mut BuildResource, from: &Value) -> Result {
        for pairs in ["labels", "annotations"]
            .iter()
            .filter_map(|key| from.entry(key))
        {
            if !pairs.value.is_empty()
                && let Some(map) = resource.metadata_map(&pairs.key, pairs.origin)
            {
                self.insert_strings(map, pairs.value.entries())?;
            }
        }
        Ok(())
    }

    /// Adds a generated object, or merges it into the one with its name, or replaces that one.
    pub(super) fn absorb(
        &mut self,
        mut new: BuildResource,
        behavior: &str,
        set: &mut Accumulation,
    ) -> Result {
        let id = new.id();
        // Kustomize treats an unknown `behavior` as `create`.
        let updates = matches!(behavior, "merge" | "replace");
        let old = match self.find_one(set, id, new.name(), |other| other.is_same(id))? {
            Some(index) if updates => &mut set.resources[index],
            None if updates => return self.not_found(set, id.effective(), new.name()),
            Some(_) => {
                let error = self.error(new.name().origin, format!("{id} already exists"));
                return Err(error.help("set `behavior: merge` or `behavior: replace`"));
            }
            None => {
                set.resources.push(new);
                return Ok(());
            }
        };
        // Kustomize keeps the old labels and annotations, even with `behavior: replace`.
        self.stringify(&mut old.value, "labels");
        if let Some(metadata) = new.value.get("metadata") {
            self.add_metadata(old, metadata)?;
        }
        if let Some(mut metadata) = old.value.entry("metadata").cloned() {
            if let ValueContent::Map(entries) = &mut metadata.value.data {
                entries.retain(|entry| {
                    matches!(&*entry.key, "name" | "namespace" | "labels" | "annotations")
                });
            }
            new.value.insert(metadata);
        }
        for key in ["data", "binaryData"]
            .into_iter()
            .filter(|_| behavior == "merge")
        {
            let mut merged = Value::map(new.value.origin);
            for entry in old.value.entries_of(key) {
                self.unwritable.remove(&entry.origin);
            }
            self.insert_strings(&mut merged, old.value.entries_of(key))?;
            self.insert_strings(&mut merged, new.value.entries_of(key))?;
            new.value.remove(key);
            if !merged.is_empty() {
                new.value.set(key, merged);
            }
        }
        if behavior == "replace"
            && let Some((first, generator)) = old.trail.first_mut().zip(new.trail.pop())
        {
            *first = generator;
        }
        old.value = new.value;
        // Kustomize adds the hash only if both the old and the new generator enable it.
        old.needs_hash &= new.needs_hash;
        Ok(())
    }

    fn load_pairs(&mut self, layer: &Layer<'_>, entry: &Value) -> Result<Vec<GeneratedKey>> {
        let mut pairs = Vec::new();
        for file in entry.items_of("envs").iter().chain(entry.non_empty("env")) {
            self.load_env_file(layer, file, &mut pairs)?;
        }
        for literal in entry.items_of("literals") {
            let Some((key, value)) = literal
                .text()
                .split_once('=')
                .filter(|(key, _)| !key.is_empty())
            else {
                return self.fail(literal, "literal must have the form `key=value`");
            };
            // Kustomize removes one pair of quotes from a literal, but not from a line of an env file.
            let unquoted = ['"', '\'']
                .iter()
                .find_map(|&quote| value.strip_prefix(quote)?.strip_suffix(quote));
            let [key_origin, origin] = self.split_origin(self.location(literal.origin), key, value);
            pairs.push(GeneratedKey {
                key: key.to_owned(),
                key_origin,
                content: unquoted.unwrap_or(value).into(),
                origin,
            });
        }
        for file in entry.items_of("files") {
            let (key, path) = file
                .text()
                .split_once('=')
                .unwrap_or((base_name(file.text()), file.text()));
            if key.is_empty() || path.contains('=') {
                return self.fail(file, "entry must have the form `path` or `key=path`");
            }
            let (mut content, mut origin) = (Vec::new(), file.origin);
            if let Some(path) = self.resolve_file(layer.directory, &Value::string(path, origin))? {
                content = self.read_bytes(&path, Some(origin))?.to_vec();
                let location = Location {
                    source: self.source(&path),
                    span: Span::new(0, content.len()),
                };
                if str::from_utf8(&content).is_ok() {
                    let whole = self.new_origin(location, OriginRole::Generator);
                    origin = self.chain(whole, origin);
                }
            }
            pairs.push(GeneratedKey {
                key: key.to_owned(),
                key_origin: file.origin,
                content,
                origin,
            });
        }
        Ok(pairs)
    }

    fn load_env_file(
        &mut self,
        layer: &Layer<'_>,
        file: &Value,
        pairs: &mut Vec<GeneratedKey>,
    ) -> Result {
        let Some(path) = self.resolve_file(layer.directory, file)? else {
            return Ok(());
        };
        let bytes = self.read_bytes(&path, Some(file.origin))?;
        let Ok(text) = str::from_utf8(&bytes) else {
            return self.fail(file, format!("`{}` is not valid UTF-8", file.text()));
        };
        let (source, mut end) = (self.source(&path), 0);
        for line in text.split_inclusive('\n') {
            end += line.len();
            let line = line.trim_start_matches('\u{feff}').trim_start();
            let start = end - line.len();
            let line = line.lines().next().unwrap_or_default();
            // Kustomize keeps quotes, trailing spaces and a trailing `#` in the value. A key without `=` gets an empty value.
            let (key, value) = line.split_once('=').unwrap_or((line, ""));
            if !key.is_empty() && !key.starts_with('#') {
                self.spend(2 * VALUE_WORK, file.origin)?;
                let location = Location {
                    source,
                    span: Span::new(start, start + line.len()),
                };
                let [key_origin, origin] = self.split_origin(location, key, value);
                pairs.push(GeneratedKey {
                    key: key.to_owned(),
                    key_origin,
                    content: value.into(),
                    origin,
                });
            }
        }
        Ok(())
    }

    /// The origins of both sides of `key=value`; all of it if it is written with quotes or escapes.
    fn split_origin(&mut self, whole: Location, key: &str, value: &str) -> [OriginId; 2] {
        let range = whole.span.range();
        let spans = if range.len() == key.len() + 1 + value.len() && !value.is_empty() {
            [
                Span::new(range.start, range.start + key.len()),
                Span::new(range.end - value.len(), range.end),
            ]
        } else {
            [whole.span; 2]
        };
        spans.map(|span| self.new_origin(Location { span, ..whole }, OriginRole::Generator))
    }
}

/// An object of the core group with nothing but its identity.
pub(super) fn new_object(kind: &str, name: &Value, namespace: Option<&Value>) -> BuildResource {
    let mut metadata = Value::map(name.origin);
    metadata.set("name", name.clone());
    if let Some(namespace) = namespace {
        metadata.set("namespace", namespace.clone());
    }
    let mut object = Value::map(name.origin);
    object.set("apiVersion", Value::string("v1", name.origin));
    object.set("kind", Value::string(kind, name.origin));
    object.set("metadata", metadata);
    BuildResource::new(object)
}

/// Appends the hash of its content to the name of each generated object.
pub(super) fn add_hashes(resources: &mut [BuildResource]) {
    for resource in resources.iter_mut().filter(|resource| resource.needs_hash) {
        resource.record_id();
        let hash = hash(&resource.value);
        if let Some(name) = resource
            .value
            .get_mut("metadata")
            .and_then(|metadata| metadata.get_mut("name"))
        {
            *name = Value::string(format!("{}-{hash}", name.text()), name.origin);
        }
    }
}

fn hash(object: &Value) -> String {
    let (always, if_set): (&[&str], _) = match object.text_of("kind") {
        "Secret" => (&["kind", "name", "data", "type"], "stringData"),
        _ => (&["kind", "name", "data"], "binaryData"),
    };
    // The name is looked up at the top of the object, as kustomize does, so it is always empty.
    let mut content = Value::map(object.origin);
    for key in always.iter().chain(object.get(if_set).map(|_| &if_set)) {
        content.set(
            key,
            object
                .get(key)
                .cloned()
                .unwrap_or(Value::string("", object.origin)),
        );
    }
    let digest = Sha256::digest(emit::go_json(&content, false));
    // Kustomize's `hasher.encode` replaces these characters, so that a hash does not spell a word.
    let without_vowels = |digit| match digit {
        '0' => 'g',
        '1' => 'h',
        '3' => 'k',
        'a' => 'm',
        'e' => 't',
        other => other,
    };
    HEXLOWER
        .encode(&digest[..5])
        .chars()
        .map(without_vowels)
        .collect()
}

fn wrapped_base64(bytes: &[u8]) -> String {
    // Kustomize breaks Base64 into lines of this length, and the line breaks are part of the hash.
    const WIDTH: usize = 70;
    let text = BASE64.encode(bytes);
    if text.len() < WIDTH {
        return text;
    }
    let lines = text.as_bytes().chunks(WIDTH);
    lines
        .flat_map(|line| line.iter().map(|&byte| char::from(byte)).chain(['\n']))
        .collect()
}
