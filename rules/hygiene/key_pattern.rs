//! Label and annotation patterns from a rule's parameters.

use seaworthy_base::value::{glob, placeholder};
use seaworthy_engine::Params;
use seaworthy_model::Object;
use seaworthy_yaml::Node;
use serde_json::{Map, Value};

/// A pattern for a label or annotation.
#[derive(Clone, Copy)]
pub(super) struct KeyPattern<'p> {
    /// A glob of its key.
    pub(super) key: &'p str,
    /// A glob for its value; `None` matches any value.
    value: Option<&'p str>,
    /// The kinds that it applies to; `None` means all.
    kinds: Option<&'p Vec<Value>>,
    /// Whether it also applies to pod templates.
    pub(super) on_templates: bool,
    /// Whether it applies to a StatefulSet's claim templates.
    pub(super) on_claims: bool,
}

impl<'p> KeyPattern<'p> {
    /// Parses a list of keys, or of mappings with `key` and optional `value`, `kinds` and `on`.
    pub(super) fn all(params: Params<'p>, list: &'p str) -> Vec<Self> {
        let of_key = |key| Self {
            key,
            value: None,
            kinds: None,
            on_templates: false,
            on_claims: false,
        };
        let keys = params.strings(list).map(of_key);
        let rows = params.rows(list).filter_map(|row: &'p Map<String, Value>| {
            let text = |name: &str| row.get(name).and_then(Value::as_str);
            let on = text("on");
            Some(Self {
                value: text("value"),
                kinds: row.get("kinds").and_then(Value::as_array),
                on_templates: on == Some("template"),
                on_claims: on == Some("claim-template"),
                ..of_key(text("key")?)
            })
        });
        keys.chain(rows).collect()
    }

    /// Whether the pattern applies to the object.
    pub(super) fn is_about(&self, object: &Object) -> bool {
        let is_kind = |kind: &Value| kind.as_str().is_some_and(|kind| is_of_kind(object, kind));
        self.kinds.is_none_or(|kinds| kinds.iter().any(is_kind))
    }

    /// Returns the matching entry of a mapping.
    pub(super) fn find<'t>(&self, map: Option<Node<'t>>) -> Option<Node<'t>> {
        let mut entries = map.into_iter().flat_map(Node::entries);
        entries.find(|entry| glob::matches(self.key, &entry.key_text().unwrap_or_default()))
    }

    /// Whether the value matches. A placeholder always does.
    pub(super) fn takes(&self, value: &str) -> bool {
        placeholder::is_placeholder(value)
            || self.value.is_none_or(|wanted| glob::matches(wanted, value))
    }

    /// Returns the value pattern for a message.
    pub(super) fn value(&self) -> &'p str {
        self.value.unwrap_or("*")
    }
}

/// Whether an object is of the kind: `Kind`, `group/Kind` or `group/version/Kind`, with globs; `core` is the core group.
pub(super) fn is_of_kind(object: &Object, pattern: &str) -> bool {
    let group = match object.group() {
        "" => "core",
        group => group,
    };
    let version = object.api_version.rsplit('/').next().unwrap_or_default();
    let is = |part: &str, own: &str| glob::matches(part, own);
    match pattern.split('/').collect::<Vec<_>>()[..] {
        [kind] => is(kind, &object.kind),
        [wanted, kind] => is(wanted, group) && is(kind, &object.kind),
        [wanted, wanted_version, kind] => {
            is(wanted, group) && is(wanted_version, version) && is(kind, &object.kind)
        }
        _ => false,
    }
}
