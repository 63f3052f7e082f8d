//! Presents the flags of a component to declarative rules as a generated document.

use rustc_hash::FxHashMap;
use seaworthy_base::span::SourceId;
use seaworthy_yaml::{Node, Syntax, Tree};
use serde_json::{Map, Value, json};

use super::{Completeness, Component, Program};
use crate::ObjectSet;

/// The views of a set's components: `{program: etcd, complete: true, settings: {auto-tls: false}}`.
///
/// Booleans and integers are typed. Unknown settings become a placeholder, so that rules do not report them as missing.
#[derive(Debug, Default)]
pub struct ComponentViews(FxHashMap<ViewKey, ComponentView>);

/// The source, node and type of a component.
type ViewKey = (SourceId, u32, Program);

#[derive(Debug)]
struct ComponentView {
    tree: Tree,
}

/// The placeholder for an unknown setting.
const UNKNOWN: &str = "${…}";

impl ComponentViews {
    /// Builds the views of all components of a set.
    #[must_use]
    pub fn of(set: &ObjectSet<'_>) -> Self {
        let components = set.components().iter();
        Self(
            components
                .map(|component| (key(component), ComponentView::of(component)))
                .collect(),
        )
    }

    /// The view of a component.
    #[must_use]
    pub fn root(&self, component: &Component<'_>) -> Option<Node<'_>> {
        let view = self.0.get(&key(component))?;
        view.tree.root()
    }
}

fn key(component: &Component<'_>) -> ViewKey {
    (component.source, component.place.id(), component.program)
}

impl ComponentView {
    fn of(component: &Component<'_>) -> Self {
        let is_complete = component.form == Completeness::CommandLine && !component.is_open;
        let settings = component.settings.iter().map(|setting| {
            let value = if setting.is_placeholder() {
                UNKNOWN.into()
            } else {
                value(&setting.value)
            };
            (setting.name.to_string(), value)
        });
        let others = (!is_complete).then(|| (UNKNOWN.to_owned(), UNKNOWN.into()));
        let text = json!({
            "program": component.program.name(),
            "complete": is_complete,
            "settings": settings.chain(others).collect::<Map<_, _>>(),
        })
        .to_string();
        let mut tree = Tree::default();
        tree.parse(&text, Syntax::Json);
        Self { tree }
    }
}

/// Converts only unambiguous booleans. `1` and `t` are booleans only for some flags (Go's `strconv.ParseBool`).
fn value(text: &str) -> Value {
    match (text, text.parse::<i64>()) {
        ("true" | "True" | "TRUE", _) => true.into(),
        ("false" | "False" | "FALSE", _) => false.into(),
        (_, Ok(number)) if number.to_string() == text => number.into(),
        _ => text.into(),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::value;

    #[test]
    fn values() {
        for (text, expected) in [
            ("TRUE", json!(true)),
            ("false", json!(false)),
            ("1", json!(1)),
            ("-1", json!(-1)),
            ("010", json!("010")),
            ("+1", json!("+1")),
            ("10m", json!("10m")),
            ("", json!("")),
        ] {
            assert_eq!(value(text), expected, "{text}");
        }
    }
}
