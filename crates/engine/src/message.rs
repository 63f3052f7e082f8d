//! Fills the placeholders in the messages of declared rules.

use seaworthy_yaml::{Kind, Node};

use super::Subject;

/// The placeholders of `message` and `help`.
pub(super) const PLACEHOLDERS: &[&str] = &["name", "key", "value", "kind", "object"];

/// Checks a template when its rule is loaded.
pub(super) fn check(template: &str) -> Result<(), String> {
    for name in names(template) {
        if !PLACEHOLDERS.contains(&name) {
            return Err(format!(
                "`{{{name}}}` must be one of {}",
                PLACEHOLDERS.join(", ")
            ));
        }
    }
    Ok(())
}

/// `{name}` is the target's name, `{key}` and `{value}` those of the failing node, `{kind}` and `{object}` the object's
/// kind and name.
pub(super) fn fill(template: &str, subject: &Subject<'_, '_>, failing: Node<'_>) -> String {
    let mut filled = String::with_capacity(template.len() + 16);
    let mut rest = template;
    while let Some((before, after)) = rest.split_once('{') {
        filled.push_str(before);
        let Some((name, after)) = after
            .split_once('}')
            .filter(|(name, _)| PLACEHOLDERS.contains(name))
        else {
            filled.push('{');
            rest = after;
            continue;
        };
        filled.push_str(&value_of(name, subject, failing));
        rest = after;
    }
    filled.push_str(rest);
    filled
}

fn value_of(name: &str, subject: &Subject<'_, '_>, failing: Node<'_>) -> String {
    let object = subject.object.map(|(_, object)| object);
    let setting = subject.setting(failing);
    match name {
        "name" => subject.name().into_owned(),
        "key" => match setting {
            Some(setting) => setting.written.clone().into_owned(),
            None => failing.key_text().unwrap_or_default().into_owned(),
        },
        "value" if failing.kind() == Kind::Scalar => failing.text().into_owned(),
        "kind" => object
            .map(|object| object.kind.clone().into_owned())
            .unwrap_or_default(),
        "object" => object
            .map(|object| object.name.clone().into_owned())
            .unwrap_or_default(),
        _ => String::new(),
    }
}

/// Returns the placeholders of a template, but not the braces of YAML in a help text.
fn names(template: &str) -> impl Iterator<Item = &str> {
    template.split('{').skip(1).filter_map(|rest| {
        let (name, _) = rest.split_once('}')?;
        (!name.is_empty() && name.bytes().all(|byte| byte.is_ascii_lowercase())).then_some(name)
    })
}
