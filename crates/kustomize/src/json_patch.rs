//! JSON patches (RFC 6902) with the leniencies of kustomize: `replace` adds a missing key, and negative indices count from the end.

use super::{Builder, MappingEntry, Result, ScalarKind, Value, ValueContent, emit};

impl Builder<'_> {
    pub(super) fn apply_json_patch(&mut self, object: &mut Value, operations: &Value) -> Result {
        self.check_writable(object)?;
        let name = super::resource::ResourceId::of(object).to_string();
        for operation in operations.items() {
            self.apply_operation(object, operation, &name)?;
        }
        let count = round_trip(object);
        self.spend(10 * count, operations.origin)
    }

    fn apply_operation(&mut self, object: &mut Value, operation: &Value, name: &str) -> Result {
        let op = self.require(operation, "op")?;
        let Some(path) = operation.get("path") else {
            return self.fail(op, "operation has no `path`");
        };
        let missing = |builder: &Self, pointer: &Value| {
            builder.error(
                pointer.origin,
                format!(
                    "cannot {} `{}`: {name} has no such path",
                    op.text(),
                    pointer.text()
                ),
            )
        };
        let null = Value::plain("null", path.origin);
        let given = operation.entry("value").map_or(&null, |entry| &entry.value);
        let value = match op.text() {
            "add" | "replace" => given.clone(),
            "remove" => {
                return self
                    .take(object, path)
                    .map(drop)
                    .ok_or_else(|| missing(self, path));
            }
            "move" => {
                let from = self.require(operation, "from")?;
                self.take(object, from).ok_or_else(|| missing(self, from))?
            }
            "copy" => {
                let from = self.require(operation, "from")?;
                read(object, from.text(), &null)
                    .ok_or_else(|| missing(self, from))?
                    .clone()
            }
            "test" => {
                let found = read(object, path.text(), &null).ok_or_else(|| missing(self, path))?;
                if emit::to_json(found) == emit::to_json(given) {
                    return Ok(());
                }
                return self.fail(
                    given,
                    format!("test fails: {name} has another value at `{}`", path.text()),
                );
            }
            other => return self.fail(op, format!("unknown JSON patch operation `{other}`")),
        };
        self.spend_on(&value, path.text().matches('/').count())?;
        if path.text().is_empty() && op.text() == "replace" {
            *object = value;
            return Ok(());
        }
        self.put(object, path, value, op.text() == "replace")
            .ok_or_else(|| missing(self, path))
    }

    fn take(&mut self, object: &mut Value, pointer: &Value) -> Option<Value> {
        let (parent, key) = parent_of(object, pointer.text())?;
        if let ValueContent::List(items) = &mut parent.data {
            return Some(items.remove(index(&key, items.len())?));
        }
        self.record_removal(parent.origin, &key, pointer.origin);
        parent.remove(&key)
    }

    fn put(
        &mut self,
        object: &mut Value,
        pointer: &Value,
        mut value: Value,
        replaces: bool,
    ) -> Option<()> {
        let (parent, key) = parent_of(object, pointer.text())?;
        if (replaces || parent.is_map())
            && let Some(old) = child(parent, &key)
        {
            value.origin = self.chain(value.origin, old.origin);
        }
        match &mut parent.data {
            ValueContent::List(_) if replaces => *child(parent, &key)? = value,
            ValueContent::List(items) if key == "-" => items.push(value),
            ValueContent::List(items) => items.insert(index(&key, items.len() + 1)?, value),
            _ => parent.insert(MappingEntry {
                key: key.into(),
                origin: pointer.origin,
                value,
            }),
        }
        Some(())
    }
}

/// The value at a pointer; `null` if only its last key is missing.
fn read<'v>(object: &'v mut Value, pointer: &str, null: &'v Value) -> Option<&'v Value> {
    if pointer.is_empty() {
        return Some(object);
    }
    let (parent, key) = parent_of(object, pointer)?;
    let fallback = parent.is_map().then_some(null);
    child(parent, &key).map(|value| &*value).or(fallback)
}

/// The collection that a pointer leads into, and its last token. Text before the first `/` is ignored.
fn parent_of<'v>(object: &'v mut Value, pointer: &str) -> Option<(&'v mut Value, String)> {
    let mut tokens = pointer
        .split_once('/')?
        .1
        .split('/')
        .map(|token| token.replace("~1", "/").replace("~0", "~"));
    let last = tokens.next_back()?;
    let parent = tokens.try_fold(object, |value, token| child(value, &token))?;
    (!parent.is_scalar()).then_some((parent, last))
}

fn child<'v>(parent: &'v mut Value, token: &str) -> Option<&'v mut Value> {
    if parent.is_map() {
        return parent.get_mut(token);
    }
    let items = parent.items_mut();
    items.get_mut(index(token, items.len())?)
}

fn index(token: &str, length: usize) -> Option<usize> {
    let index: isize = token.parse().ok()?;
    let start = if index < 0 { length } else { 0 };
    start
        .checked_add_signed(index)
        .filter(|&index| index < length)
}

/// Does to scalars what the way through JSON does: spellings and needless quotes are lost, and large integers are rounded.
///
/// Returns the number of values.
fn round_trip(value: &mut Value) -> usize {
    const EXACT: u64 = 1 << 53;
    if let ValueContent::Scalar(scalar) = &mut value.data {
        match (
            scalar.kind,
            seaworthy_yaml::Scalar::from_plain(&scalar.text),
        ) {
            (ScalarKind::Null, _) => scalar.text = "null".into(),
            (ScalarKind::Typed, seaworthy_yaml::Scalar::Int(number))
                if number.unsigned_abs() > EXACT =>
            {
                scalar.text = (number as f64).to_string().into();
            }
            (ScalarKind::Typed, seaworthy_yaml::Scalar::UInt(number)) => {
                scalar.text = (number as f64).to_string().into()
            }
            (ScalarKind::Typed, _) => {}
            (_, seaworthy_yaml::Scalar::Str(_)) => scalar.kind = ScalarKind::String,
            _ => scalar.kind = ScalarKind::Quoted,
        }
    }
    1 + value.children_mut().map(round_trip).sum::<usize>()
}
