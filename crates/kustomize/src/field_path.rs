//! The paths of replacements and vars, such as `spec.containers.[name=app].args.0`.

use seaworthy_base::span::OriginRole;

use super::field_spec::Visitor;
use super::parse::YamlVersion;
use super::{Builder, Result, Value, emit};

/// Splits at each `separator` that does not follow a backslash.
pub(super) fn split(path: &str, separator: char) -> Vec<String> {
    let mut steps: Vec<String> = Vec::new();
    for part in path
        .strip_prefix(separator)
        .unwrap_or(path)
        .split(separator)
    {
        match steps.last_mut() {
            Some(last) if last.ends_with('\\') => {
                last.pop();
                last.push(separator);
                last.push_str(part);
            }
            _ => steps.push(part.to_owned()),
        }
    }
    steps
}

/// Splits at dots, except inside brackets: `[a.b/c]` is one key.
pub(super) fn parse(path: &str) -> Vec<String> {
    let mut steps: Vec<String> = Vec::new();
    for part in split(path, '.') {
        match steps.last_mut() {
            Some(last) if last.starts_with('[') && !last.ends_with(']') => {
                last.extend([".", &part]);
                if last.ends_with(']') && !last.contains('=') {
                    *last = last.trim_matches(['[', ']']).to_owned();
                }
            }
            _ => steps.push(part),
        }
    }
    steps
}

/// The one value that a path leads to. Here `[key=value]` compares exactly.
pub(super) fn lookup<'v>(object: &'v Value, steps: &[String]) -> Option<&'v Value> {
    let mut steps = steps
        .iter()
        .map(|step| step.trim())
        .filter(|step| !step.is_empty());
    steps.try_fold(object, |value, step| {
        match (step.parse::<usize>(), condition(step)) {
            (Ok(index), _) => value.items().get(index),
            (_, Some((key, wanted))) => value
                .items()
                .iter()
                .find(|item| compared(item, key) == Some(wanted)),
            _ if step == "-" => value.items().last(),
            _ => value.get(step),
        }
    })
}

fn condition(step: &str) -> Option<(&str, &str)> {
    step.strip_prefix('[')?.strip_suffix(']')?.split_once('=')
}

/// The text of an item that `[key=…]` looks at; with `[=…]` the item itself.
fn compared<'v>(item: &'v Value, key: &str) -> Option<&'v str> {
    if key.is_empty() {
        Some(item)
    } else {
        item.get(key)
    }
    .map(Value::text)
}

fn is_list_step(step: &str) -> bool {
    step.starts_with('[') && step.ends_with(']') || step.parse::<usize>().is_ok()
}

impl<'f> Builder<'f> {
    /// Visits all values that a path leads to. Here the value of `[key=value]` is a regular expression without anchors.
    ///
    /// With a `blank`, missing fields and items are created. Errors are reported at `written`.
    pub(super) fn visit_field_path(
        &mut self,
        value: &mut Value,
        steps: &[String],
        written: &Value,
        blank: Option<&Value>,
        visit: &mut Visitor<'_, 'f>,
    ) -> Result {
        self.check_depth(steps.len(), written.origin)?;
        self.spend(10 + value.children().count(), written.origin)?;
        let Some((step, rest)) = steps.split_first() else {
            return visit(self, value);
        };
        if value.is_string() {
            return self.visit_inside_string(value, steps, written, blank, visit);
        }
        let created = blank.map(|blank| match rest.first() {
            Some(next) if is_list_step(next) => Value::list(Vec::new(), written.origin),
            Some(_) => Value::map(written.origin),
            None => blank.clone(),
        });
        let children: Vec<&mut Value> = if step == "*" {
            value.items_mut().iter_mut().collect()
        } else if let Ok(index) = step.parse::<usize>() {
            if let Some(created) = created.filter(|_| index == value.items().len()) {
                value.push(created);
            }
            Vec::from_iter(value.items_mut().get_mut(index))
        } else if let Some((key, wanted)) = condition(step) {
            let matcher = self.matcher(wanted, ["", ""], written)?;
            let matches =
                |item: &Value| compared(item, key).is_some_and(|text| matcher.is_found_in(text));
            if blank.is_some() && !value.items().iter().any(matches) {
                let (text, mut item) = (
                    Value::plain(wanted, written.origin),
                    Value::map(written.origin),
                );
                item.set(key, text.clone());
                value.push(if key.is_empty() { text } else { item });
            }
            value
                .items_mut()
                .iter_mut()
                .filter(|item| matches(item))
                .collect()
        } else if is_list_step(step) {
            return self.fail(
                written,
                format!("`{step}` must have the form `[key=value]`"),
            );
        } else {
            if let Some(created) = created.filter(|_| value.entry(step).is_none()) {
                value.set(step, created);
            }
            Vec::from_iter(value.get_mut(step))
        };
        children
            .into_iter()
            .try_for_each(|child| self.visit_field_path(child, rest, written, blank, visit))
    }

    /// Follows a path into a string that holds JSON or YAML, and writes the string again.
    fn visit_inside_string(
        &mut self,
        string: &mut Value,
        steps: &[String],
        written: &Value,
        blank: Option<&Value>,
        visit: &mut Visitor<'_, 'f>,
    ) -> Result {
        let documents = self.parse_inline(string, OriginRole::Manifest, YamlVersion::Object)?;
        let Some(mut content) = documents
            .into_iter()
            .next()
            .filter(|content| !content.is_scalar())
        else {
            return Ok(());
        };
        self.visit_field_path(&mut content, steps, written, blank, visit)?;
        let old = string.text();
        let new = if old.trim_start().starts_with(['{', '[']) {
            emit::go_json(&content, old.contains('\n') && old.contains("  "))
        } else {
            emit::embedded_yaml(&content)
        };
        *string = Value::string(new, self.chain(string.origin, written.origin));
        Ok(())
    }
}
