//! Strategic merge as kustomize does it, which differs from `kubectl patch`.
//!
//! The oddities are intended: the items of the patch come first, an item without its merge key removes others, and
//! even the parts of an object that the patch does not mention lose empty fields and duplicate items.

use std::mem;

use super::merge_schema::MergeSchema;
use super::{Builder, MappingEntry, NoteKind, Result, ScalarKind, Value, ValueContent};

const DIRECTIVE: &str = "$patch";

/// Merge keys with the values that one item has for them; the value of a missing key is empty.
type ItemKey<'k> = Vec<(&'k str, String)>;

#[derive(Clone, Copy, PartialEq, Eq)]
enum PatchDirective {
    Merge,
    Replace,
    Delete,
}

struct Merger<'b, 'f, 's> {
    builder: &'b mut Builder<'f>,
    openapi: Option<&'s Value>,
}

impl Builder<'_> {
    /// The patched object; `None` if the patch deletes it.
    pub(super) fn merge(&mut self, object: Value, patch: &Value) -> Result<Option<Value>> {
        self.spend_on(patch, 0)?;
        if let Some(directive) = patch
            .get(DIRECTIVE)
            .filter(|directive| directive.text() == "replace")
        {
            let mistake = self.error(
                directive.origin,
                "`$patch: replace` at the top makes kustomize ignore the patch",
            );
            self.note(
                NoteKind::IgnoredDirective,
                mistake.help("move it into the field to replace, such as `spec`"),
            );
            return Ok(Some(object));
        }
        let openapi = self.openapi.clone();
        Merger {
            builder: self,
            openapi: openapi.as_deref(),
        }
        .merge(Some(object), Some(patch), None)
    }
}

impl<'s> Merger<'_, '_, 's> {
    fn merge(
        &mut self,
        base: Option<Value>,
        patch: Option<&Value>,
        schema: Option<MergeSchema<'s>>,
    ) -> Result<Option<Value>> {
        let base = match (base, patch) {
            (_, Some(patch)) if patch.is_null() => return Ok(None),
            (Some(base), None) if base.is_null() => {
                // Kustomize keeps an explicit `null` of the base, but drops a key that has no value.
                return Ok((!base.spelling().is_empty()).then_some(base));
            }
            (base, _) => base.filter(|base| !base.is_null()),
        };
        if let (Some(base), Some(patch)) = (&base, patch)
            && mem::discriminant(&base.data) != mem::discriminant(&patch.data)
        {
            let message = format!(
                "patch has {} where the object has {}",
                patch.type_name(),
                base.type_name()
            );
            return self.builder.fail(patch, message);
        }
        let Some(either) = base.as_ref().or(patch) else {
            return Ok(None);
        };
        self.builder.spend(10, either.origin)?;
        if either.is_map() {
            let schema = schema.or_else(|| {
                base.iter()
                    .chain(patch)
                    .find_map(|value| MergeSchema::of(value, self.openapi))
            });
            return self.merge_map(base, patch, schema);
        }
        let commented = |list: &Value| self.builder.commented_merge_keys.get(&list.origin).cloned();
        if let Some(key) = base.iter().chain(patch).find_map(commented) {
            let keys = (!key.is_empty()).then_some(&*key);
            return self.merge_list(base, patch, keys.as_slice(), None);
        }
        if let Some(keys) = schema
            .filter(|_| either.is_list())
            .and_then(MergeSchema::merge_keys)
        {
            return self.merge_list(base, patch, &keys, schema.and_then(MergeSchema::items));
        }
        let (Some(old), Some(patch)) = (&base, patch) else {
            return Ok(base.or_else(|| patch.cloned()));
        };
        let mut new = patch.clone();
        if new.origin != old.origin {
            new.origin = self.builder.chain(new.origin, old.origin);
        }
        if let ValueContent::Scalar(scalar) = &mut new.data {
            // kyaml keeps the quoting style of the old value, so a number that replaces `"1"` stays a string.
            scalar.kind = match (old.scalar_kind(), scalar.kind) {
                (Some(ScalarKind::Quoted), _) => ScalarKind::Quoted,
                (_, ScalarKind::Quoted) => ScalarKind::String,
                (_, kind) => kind,
            };
        }
        Ok(Some(new))
    }

    fn directive(&self, map: Option<&Value>) -> Result<PatchDirective> {
        let Some(directive) = map.and_then(|map| map.get(DIRECTIVE)) else {
            return Ok(PatchDirective::Merge);
        };
        match directive.text() {
            "merge" => Ok(PatchDirective::Merge),
            "replace" => Ok(PatchDirective::Replace),
            "delete" => Ok(PatchDirective::Delete),
            _ => self
                .builder
                .fail(directive, "`$patch` must be `delete`, `replace` or `merge`"),
        }
    }

    fn merge_map(
        &mut self,
        base: Option<Value>,
        patch: Option<&Value>,
        schema: Option<MergeSchema<'s>>,
    ) -> Result<Option<Value>> {
        let start = match self.directive(patch)? {
            PatchDirective::Delete => None,
            PatchDirective::Replace => patch.cloned(),
            PatchDirective::Merge => base.or_else(|| patch.cloned()),
        };
        let Some(Value {
            data: ValueContent::Map(old),
            origin,
        }) = start
        else {
            return Ok(None);
        };
        let changes = patch.map_or(&[][..], Value::entries);
        self.builder
            .spend((old.len() + changes.len()) * changes.len(), origin)?;
        let mut fields: Vec<_> = old
            .into_iter()
            .map(|old| (old.key, old.origin, Some(old.value)))
            .collect();
        for change in changes {
            self.note_unsupported(change);
            if fields.iter().all(|(key, ..)| *key != change.key) {
                fields.push((change.key.clone(), change.origin, None));
            }
        }
        let mut entries = Vec::with_capacity(fields.len());
        for (key, key_origin, old) in fields {
            let change = patch.and_then(|patch| patch.entry(&key));
            if change.is_some() && &*key == DIRECTIVE {
                continue;
            }
            let old_origin = old.as_ref().map(|old| old.origin);
            let schema = schema.and_then(|schema| schema.field(&key));
            match (
                self.merge(old, change.map(|change| &change.value), schema)?,
                change,
            ) {
                (Some(value), _) => {
                    let is_replaced = Some(value.origin) != old_origin
                        && !self.builder.unwritable.contains_key(&key_origin);
                    let origin = change
                        .filter(|_| is_replaced)
                        .map_or(key_origin, |change| change.origin);
                    entries.push(MappingEntry { key, origin, value });
                }
                (None, Some(change)) if old_origin.is_some() => {
                    self.builder.record_removal(origin, &key, change.origin)
                }
                (None, _) => {}
            }
        }
        Ok(Some(Value {
            data: ValueContent::Map(entries),
            origin,
        }))
    }

    fn note_unsupported(&mut self, entry: &MappingEntry) {
        let (name, help) = match entry.key.split('/').next() {
            Some(name @ "$retainKeys") => {
                (name, "remove it, and set each unwanted field to `null`")
            }
            Some(name @ "$setElementOrder") => (
                name,
                "remove it, and list the items in the order that you want",
            ),
            Some(name @ "$deleteFromPrimitiveList") => (name, "use a JSON patch with `op: remove`"),
            _ => return,
        };
        let message = format!("kustomize does not support `{name}` and copies it into the object");
        let mistake = self.builder.error(entry.origin, message).help(help);
        self.builder.note(NoteKind::IgnoredDirective, mistake);
    }

    fn merge_list(
        &mut self,
        base: Option<Value>,
        patch: Option<&Value>,
        keys: &[&str],
        schema: Option<MergeSchema<'s>>,
    ) -> Result<Option<Value>> {
        let mut changes = patch.map_or(&[][..], Value::items).to_vec();
        let marker = changes.iter().find(|item| item.get(DIRECTIVE).is_some());
        let marker = marker
            .filter(|item| item.entries().len() == 1 && base.is_some())
            .cloned();
        let is_kept = |item: &Value| {
            marker
                .as_ref()
                .is_none_or(|marker| marker.text_of(DIRECTIVE) != item.text_of(DIRECTIVE))
        };
        let start = match self.directive(marker.as_ref())? {
            PatchDirective::Delete => None,
            PatchDirective::Replace => patch.cloned(),
            PatchDirective::Merge => base.or_else(|| patch.cloned()),
        };
        let Some(Value {
            data: ValueContent::List(mut items),
            origin,
        }) = start
        else {
            return Ok(None);
        };
        changes.retain(is_kept);
        items.retain(is_kept);
        let count = items.len() + changes.len();
        self.builder
            .spend(count.saturating_pow(2).saturating_mul(20), origin)?;
        if keys.is_empty() {
            let mut set: Vec<Value> = Vec::new();
            // Kustomize merges a list without merge keys, such as `finalizers`, as a set with the patch's items first.
            for item in changes.into_iter().chain(items) {
                self.builder.expect(item.is_scalar(), &item, "a string")?;
                if !item.is_null() && set.iter().all(|other| other.text() != item.text()) {
                    set.push(item);
                }
            }
            return Ok(Some(Value::list(set, origin)));
        }
        Ok(Some(Value::list(
            self.merge_items(items, changes, keys, schema)?,
            origin,
        )))
    }

    fn merge_items(
        &mut self,
        mut items: Vec<Value>,
        mut changes: Vec<Value>,
        keys: &[&str],
        schema: Option<MergeSchema<'s>>,
    ) -> Result<Vec<Value>> {
        let item_keys = item_keys(changes.iter().chain(&items), keys);
        self.note_lost_items(&items, &changes, &item_keys);
        let mut merged = Vec::new();
        for key in &item_keys {
            let index = items.iter().position(|item| has_key(item, key));
            let change = changes.iter_mut().find(|item| has_key(item, key));
            let is_replaced = self.directive(change.as_deref())? == PatchDirective::Replace;
            let old = index.map(|index| items[index].clone());
            let new = self.merge(old, change.as_deref(), schema)?;
            if let Some(change) = change {
                change.remove(DIRECTIVE);
            }
            let Some(mut new) = new.filter(|new| !new.is_empty()) else {
                set_item(&mut items, key, None);
                continue;
            };
            let old = index.map(|index| &mut items[index]);
            if let Some(old) = old.filter(|old| !is_replaced || old.origin == new.origin) {
                // The patch only repeats the merge keys. The base defines them.
                for entry in keys.iter().filter_map(|key| old.entry(key)) {
                    if new.get(&entry.key).is_some_and(|value| {
                        value.text() == entry.value.text()
                            && value.is_string() == entry.value.is_string()
                    }) {
                        new.insert(entry.clone());
                    }
                }
                *old = new.clone();
            }
            set_item(&mut merged, key, Some(new));
        }
        let names: Vec<&str> = item_keys
            .first()
            .into_iter()
            .flatten()
            .map(|(name, _)| *name)
            .collect();
        for item in items {
            self.builder
                .expect(item.is_map() || item.is_null(), &item, "a mapping")?;
            let values = names.iter().filter_map(|name| item.entry(name));
            let key: ItemKey<'_> = names
                .iter()
                .copied()
                .zip(values.map(|entry| entry.value.text().to_owned()))
                .collect();
            // In kustomize, a base item without its merge key discards all items merged so far.
            if key.is_empty() {
                merged.clear();
            } else if names.len() > 1 {
                set_item(&mut merged, &key, None);
            }
            set_item(&mut merged, &key, Some(item));
        }
        Ok(merged)
    }

    fn note_lost_items(&mut self, items: &[Value], changes: &[Value], item_keys: &[ItemKey<'_>]) {
        let Some(first) = item_keys.first() else {
            return;
        };
        for item in changes.iter().chain(items) {
            let Some(start) = item.entries().first() else {
                continue;
            };
            let Some((missing, _)) = first.iter().find(|(name, _)| item.get(name).is_none()) else {
                continue;
            };
            // It is meant to be dropped.
            if item.text_of("$patch") == "delete" {
                continue;
            }
            let (primary, _) = first[0];
            let is_twin = |other: &Value| other.text_of(primary) == item.text_of(primary);
            // With two keys, the patch is lost only where one side spells out the second key and the other does not.
            let is_lost = *missing == primary && (!changes.is_empty() || items.len() > 1)
                || changes.iter().any(|change| {
                    is_twin(change)
                        && change.entries().len()
                            > first.len() - usize::from(change.get(missing).is_none())
                }) && !item_keys.iter().any(|key| has_key(item, key));
            if is_lost {
                let effect = if *missing == primary {
                    "drops items of this list"
                } else {
                    "drops the patch for it"
                };
                let mistake = self.builder.error(
                    start.origin,
                    format!("list item has no `{missing}`, so kustomize {effect}"),
                );
                self.builder.note(
                    NoteKind::MissingMergeKey,
                    mistake.help(format!("set `{missing}` in both the patch and the base")),
                );
            }
        }
    }
}

/// The distinct keys of the items. A missing part is filled from an item that agrees in the other parts.
fn item_keys<'v, 'k>(
    items: impl Iterator<Item = &'v Value>,
    names: &[&'k str],
) -> Vec<ItemKey<'k>> {
    let mut rows: Vec<Vec<&str>> = Vec::new();
    for item in items {
        let row = names.iter().map(|name| item.text_of(name)).collect();
        if !rows.contains(&row) {
            rows.push(row);
        }
    }
    for one in (0..rows.len()).filter(|_| names.len() > 1) {
        let row = rows[one].clone();
        for other in 0..rows.len() {
            let pairs = || row.iter().zip(&rows[other]);
            if pairs().any(|(a, b)| a == b)
                && pairs().all(|(a, b)| a == b || a.is_empty() || b.is_empty())
            {
                rows[one] = pairs().map(|(a, b)| *a.max(b)).collect();
                rows[other] = rows[one].clone();
            }
        }
    }
    let mut used: Vec<usize> = (0..names.len())
        .filter(|&part| rows.iter().any(|row| !row[part].is_empty()))
        .collect();
    if used.is_empty() {
        used.extend(0..names.len());
    }
    let key = |row: &Vec<&str>| {
        used.iter()
            .map(|&part| (names[part], row[part].to_owned()))
            .collect()
    };
    rows.iter().map(key).collect()
}

/// Whether an item has the parts of a key that are set.
fn has_key(item: &Value, key: &ItemKey<'_>) -> bool {
    let is_blank = key.iter().all(|(_, value)| value.is_empty());
    let mut parts = key
        .iter()
        .filter(|(_, value)| is_blank || !value.is_empty());
    parts.all(|(name, value)| {
        item.entry(name)
            .is_some_and(|entry| entry.value.text() == value)
    })
}

/// Replaces or removes the items with a key, or appends the new one. An empty part matches every item that has the field.
fn set_item(items: &mut Vec<Value>, key: &ItemKey<'_>, new: Option<Value>) {
    let matches = |item: &Value| {
        key.iter().all(|(name, value)| {
            item.entry(name)
                .is_some_and(|entry| value.is_empty() || entry.value.text() == value)
        })
    };
    items.retain(|item| !item.is_empty() && (new.is_some() || !matches(item)));
    match new {
        Some(new) if items.iter().any(matches) => {
            items
                .iter_mut()
                .filter(|item| matches(item))
                .for_each(|item| *item = new.clone());
        }
        new => items.extend(new.filter(|new| !new.is_null())),
    }
}
