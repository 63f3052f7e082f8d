//! `replacements`: copies a field of one object into fields of others.

use std::slice;

use super::accumulate::{Accumulation, Layer};
use super::fields::{REPLACEMENT, Strictness};
use super::resource::ResourceId;
use super::{Builder, Result, ScalarKind, Value, ValueContent, field_path};

const DEFAULT_PATH: &str = "metadata.name";

impl Builder<'_> {
    pub(super) fn replace_all(
        &mut self,
        layer: &Layer<'_>,
        entries: &[Value],
        set: &mut Accumulation,
    ) -> Result {
        for entry in entries {
            let Some(path) = entry.non_empty("path") else {
                self.replace(entry, set)?;
                continue;
            };
            if entry.get("source").is_some() || !entry.items_of("targets").is_empty() {
                return self.fail(
                    path,
                    "a replacement with `path` cannot have `source` or `targets`",
                );
            }
            let mut file = self.load_config(layer.directory, path)?;
            for entry in if file.is_list() {
                file.items_mut()
            } else {
                slice::from_mut(&mut file)
            } {
                self.check_shape(entry, REPLACEMENT, Strictness::Lenient)?;
                self.replace(entry, set)?;
            }
        }
        Ok(())
    }

    fn replace(&mut self, entry: &Value, set: &mut Accumulation) -> Result {
        if entry.items_of("targets").is_empty() {
            return self.fail(entry, "replacement has no `targets`");
        }
        let value = match (entry.get("source"), entry.get("sourceValue")) {
            (Some(source), None) => self.read_source(source, set)?,
            (None, Some(value)) => Some(value.clone()),
            _ => {
                return self.fail(
                    entry,
                    "replacement must have exactly one of `source` and `sourceValue`",
                );
            }
        };
        let Some(value) = value else {
            return Ok(());
        };
        for target in entry.items_of("targets") {
            let select = self.selector(self.require(target, "select")?)?;
            let rejects = target
                .items_of("reject")
                .iter()
                .map(|reject| self.selector(reject));
            let rejects = rejects.collect::<Result<Vec<_>>>()?;
            self.spend(
                20 * set.resources.len() * (1 + rejects.len()),
                target.origin,
            )?;
            let default = [Value::string(DEFAULT_PATH, target.origin)];
            let paths = Some(target.items_of("fieldPaths")).filter(|paths| !paths.is_empty());
            for resource in &mut set.resources {
                if resource.ids().any(|id| select.matches_id(id))
                    && select.matches_metadata(&resource.value)
                    && !rejects.iter().any(|reject| reject.rejects(resource))
                {
                    for path in paths.unwrap_or(&default) {
                        self.write_target(
                            &mut resource.value,
                            path,
                            &value,
                            target.get("options"),
                        )?;
                    }
                }
            }
        }
        Ok(())
    }

    /// The value to copy; `None` if its object might be in a gap.
    fn read_source(&mut self, source: &Value, set: &Accumulation) -> Result<Option<Value>> {
        let (wanted, at) = (
            ResourceId::from_selector(source),
            source.get("name").unwrap_or(source),
        );
        let Some(index) = self.find_one(set, wanted, at, |id| wanted.selects(id))? else {
            return self.not_found(set, wanted, at).map(|()| None);
        };
        let written = source.non_empty("fieldPath");
        let (resource, path) = (
            &set.resources[index],
            written.map_or(DEFAULT_PATH, Value::text),
        );
        let found = field_path::lookup(&resource.value, &field_path::parse(path));
        let Some(value) = found.filter(|value| !value.is_empty()) else {
            return self.fail(
                written.unwrap_or(at),
                format!("{} has no `{path}`", resource.id()),
            );
        };
        let Some((delimiter, index)) = delimiter(source.get("options")) else {
            return Ok(Some(value.clone()));
        };
        self.expect(value.is_scalar(), value, "a string")?;
        match usize::try_from(index)
            .ok()
            .and_then(|index| value.text().split(delimiter.text()).nth(index))
        {
            Some(part) => Ok(Some(Value::string(part, value.origin))),
            None => self.fail(
                delimiter,
                format!("`{path}` of {} has no part {index}", resource.id()),
            ),
        }
    }

    fn write_target(
        &mut self,
        object: &mut Value,
        path: &Value,
        value: &Value,
        options: Option<&Value>,
    ) -> Result {
        let blank = if value.is_scalar() {
            Value::blank(path.origin)
        } else {
            Value::map(path.origin)
        };
        let blank = options
            .is_some_and(|options| options.flag("create"))
            .then_some(&blank);
        let (steps, mut is_found) = (field_path::parse(path.text()), false);
        self.visit_field_path(object, &steps, path, blank, &mut |builder, field| {
            is_found = true;
            builder.spend_on(value, steps.len())?;
            let ValueContent::Scalar(old) = &field.data else {
                builder.expect(delimiter(options).is_none(), field, "a string")?;
                return builder.overwrite(field, value.clone());
            };
            let text = match delimiter(options) {
                Some((delimiter, index)) => {
                    splice(&old.text, delimiter.text(), index, value.text())
                }
                None => value.text().to_owned(),
            };
            // The field keeps its type, and only a created field takes the type of the text.
            let (was, plain) = (field.type_name(), Value::plain(&text, value.origin));
            let is_created = old.kind == ScalarKind::Typed && old.text.is_empty();
            let fits = is_created || field.is_string() || was == plain.type_name();
            let new = if field.is_string() {
                Value::scalar(text, old.kind, value.origin)
            } else {
                plain
            };
            builder.overwrite(field, new)?;
            if !fits {
                builder.unwritable.insert(
                    field.origin,
                    format!("replacement target `{}` needs {was}", path.text()),
                );
            }
            Ok(())
        })?;
        if is_found {
            return Ok(());
        }
        let error = self.error(
            path.origin,
            format!("{} has no `{}`", ResourceId::of(object), path.text()),
        );
        Err(error.help("correct the path, or set `options.create: true`"))
    }
}

fn delimiter(options: Option<&Value>) -> Option<(&Value, i64)> {
    Some((
        options?.non_empty("delimiter")?,
        options?.integer_of("index"),
    ))
}

/// Replaces one part of a text. An index before the first part prepends, and one after the last part appends.
fn splice(text: &str, delimiter: &str, index: i64, part: &str) -> String {
    let mut parts: Vec<&str> = text.split(delimiter).collect();
    match usize::try_from(index) {
        Ok(index) if index < parts.len() => parts[index] = part,
        Ok(_) => parts.push(part),
        Err(_) => parts.insert(0, part),
    }
    parts.join(delimiter)
}
