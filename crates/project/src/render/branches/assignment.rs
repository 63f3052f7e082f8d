//! One change of the values, and how a user makes it with `helm template`.

use std::sync::Arc;

use seaworthy_helm::{KeyStep, ValueKey, ValuesLayer, shell_quoted};
use serde_json::Value;

/// The name of the file that invented values seem to come from. No project has such a path.
pub(super) const INVENTED: &str = "<invented>";

/// Gives one key another value.
#[derive(Debug)]
pub(super) struct ValueAssignment {
    pub(super) key: ValueKey,
    path: Vec<KeyStep>,
    value: Value,
    /// Whether the value is ours. Otherwise the chart names it: `true`, `false`, or one of its choices.
    pub(super) is_invented: bool,
    /// The fields that the value has samples for.
    pub(super) destinations: Vec<String>,
    /// Values of other shapes, if the templates do not show which one is right.
    pub(super) other_shapes: Vec<Value>,
    /// Helm replaces a list as a whole. These are the names up to the first list on the path, and what they are set to.
    replaced: (Vec<Arc<str>>, Value),
    pub(super) layer: ValuesLayer,
}

/// The values of a chart after some assignments.
#[derive(Clone, Copy)]
pub(super) struct CurrentValues<'v> {
    pub(super) defaults: &'v Value,
    pub(super) assignments: &'v [Arc<ValueAssignment>],
}

impl ValueAssignment {
    pub(super) fn new(
        current: CurrentValues<'_>,
        key: ValueKey,
        path: &[KeyStep],
        value: Value,
        is_invented: bool,
    ) -> Option<Self> {
        let names: Vec<_> = path.iter().map_while(name_of).cloned().collect();
        let (outer, inner) = path.split_at(names.len());
        let mut whole = if inner.is_empty() {
            Value::Null
        } else {
            current.at(outer)?.clone()
        };
        let place = inner
            .iter()
            .try_fold(&mut whole, |value, step| match step {
                KeyStep::Item(index) => value.get_mut(index),
                KeyStep::Name(name) => {
                    (value.is_object() || value.is_null()).then(|| &mut value[&**name])
                }
            })?;
        place.clone_from(&value);
        let text = nested(&names, &whole);
        let layer = match is_invented || !inner.is_empty() {
            true => ValuesLayer::file(INVENTED, &text),
            false => ValuesLayer::unwritten(&text),
        };
        Some(Self {
            key,
            path: path.to_vec(),
            value,
            is_invented,
            destinations: Vec::new(),
            other_shapes: Vec::new(),
            replaced: (names, whole),
            layer,
        })
    }

    /// Makes the value take the blame for a defect at the place where it is printed, as an invented one does.
    pub(super) fn taking_blame(self) -> Self {
        let text = nested(&self.replaced.0, &self.replaced.1);
        Self {
            layer: ValuesLayer::file(INVENTED, &text),
            ..self
        }
    }

    /// The same key with another invented value.
    pub(super) fn with_value(&self, current: CurrentValues<'_>, value: Value) -> Option<Self> {
        Self::new(current, self.key, &self.path, value, true)
    }

    /// The layer without origins, so that findings point at the templates.
    pub(super) fn unwritten_layer(&self) -> ValuesLayer {
        ValuesLayer::unwritten(&nested(&self.replaced.0, &self.replaced.1))
    }

    /// Tells assignments apart.
    pub(super) fn identity(&self) -> (ValueKey, String) {
        let chosen = (!self.is_invented).then(|| self.value.to_string());
        (self.key, chosen.unwrap_or_default())
    }

    /// The path as `--set` takes it.
    fn dotted(path: &[KeyStep]) -> String {
        let mut text = String::new();
        for step in path {
            match step {
                KeyStep::Item(index) => text += &format!("[{index}]"),
                KeyStep::Name(name) => {
                    text.extend((!text.is_empty()).then_some('.'));
                    for letter in name.chars() {
                        text.extend(".,=[\\".contains(letter).then_some('\\'));
                        text.push(letter);
                    }
                }
            }
        }
        text
    }
}

impl<'v> CurrentValues<'v> {
    /// The value at a path; `None` if it is absent.
    pub(super) fn at(self, path: &[KeyStep]) -> Option<&'v Value> {
        for assignment in self.assignments.iter().rev() {
            let (names, whole) = &assignment.replaced;
            if let Some((outer, inner)) = path.split_at_checked(names.len())
                && outer.iter().map(name_of).eq(names.iter().map(Some))
            {
                return descend(whole, inner);
            }
        }
        descend(self.defaults, path)
    }

    /// Whether an assignment has set this key, or a key below it.
    pub(super) fn has_changed(self, path: &[KeyStep]) -> bool {
        self.assignments
            .iter()
            .any(|assignment| assignment.path.starts_with(path))
    }

    /// Whether the key is inside an invented value.
    pub(super) fn is_invented(self, path: &[KeyStep]) -> bool {
        self.assignments
            .iter()
            .any(|assignment| assignment.is_invented && path.starts_with(&assignment.path))
    }
}

/// Whether a template takes the value as false, and a user is expected to put something there.
pub(super) fn is_empty(value: Option<&Value>) -> bool {
    match value {
        None | Some(Value::Null) => true,
        Some(Value::String(text)) => text.is_empty(),
        Some(Value::Array(items)) => items.is_empty(),
        Some(Value::Object(fields)) => fields.is_empty(),
        Some(Value::Bool(_) | Value::Number(_)) => false,
    }
}

/// The assignments in few words.
pub(super) fn describe(assignments: &[Arc<ValueAssignment>]) -> String {
    let one = |assignment: &Arc<ValueAssignment>| {
        let path = ValueAssignment::dotted(&assignment.path);
        match &assignment.value {
            _ if assignment.is_invented => format!("`{path}` set"),
            Value::String(text) => format!("`{path}={text}`"),
            value => format!("`{path}={value}`"),
        }
    };
    let words: Vec<_> = assignments.iter().map(one).collect();
    match &words[..] {
        [first @ .., last] if !first.is_empty() => format!("{} and {last}", first.join(", ")),
        _ => words.concat(),
    }
}

/// The flags of `helm template` that make the assignments.
pub(super) fn arguments(
    assignments: &[Arc<ValueAssignment>],
    kube_version: Option<&str>,
) -> String {
    let mut flags = Vec::from_iter(
        kube_version.map(|version| format!("--kube-version {}", shell_quoted(version))),
    );
    for (index, assignment) in assignments.iter().enumerate() {
        let (names, value) = &assignment.replaced;
        if assignments[index + 1..]
            .iter()
            .any(|later| later.replaced.0 == *names)
        {
            continue;
        }
        let path: Vec<_> = names.iter().cloned().map(KeyStep::Name).collect();
        // `--set` gives `true`, `null` and numbers another type.
        let is_word = |text: &str| {
            text.starts_with(|letter: char| letter.is_ascii_alphabetic())
                && text
                    .chars()
                    .all(|letter| letter.is_ascii_alphanumeric() || "-._/".contains(letter))
                && !["true", "false", "null"].contains(&&*text.to_ascii_lowercase())
        };
        let (flag, text) = match value {
            Value::Bool(value) => ("--set", value.to_string()),
            Value::String(text) if is_word(text) => ("--set", text.clone()),
            _ => ("--set-json", value.to_string()),
        };
        flags.push(format!(
            "{flag} {}",
            shell_quoted(&format!("{}={text}", ValueAssignment::dotted(&path)))
        ));
    }
    flags.join(" ")
}

const fn name_of(step: &KeyStep) -> Option<&Arc<str>> {
    match step {
        KeyStep::Name(name) => Some(name),
        KeyStep::Item(_) => None,
    }
}

fn descend<'v>(value: &'v Value, path: &[KeyStep]) -> Option<&'v Value> {
    path.iter().try_fold(value, |value, step| match step {
        KeyStep::Name(name) => value.get(&**name),
        KeyStep::Item(index) => value.get(index),
    })
}

/// A values file with one value.
fn nested(names: &[Arc<str>], value: &Value) -> String {
    let nest = |inner, name: &Arc<str>| format!("{{{}: {inner}}}", Value::from(&**name));
    names.iter().rev().fold(value.to_string(), nest)
}
