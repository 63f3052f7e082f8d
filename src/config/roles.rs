//! `roles`: identifies workloads that the built-in tables do not know.

use seaworthy_model::{CustomRole, WorkloadRole};
use seaworthy_yaml::{Kind, Node};
use serde_json::{Value, json};

use super::read::{ConfigReader, Noun, Read, suggestion};

/// The configured roles, in file order.
#[derive(Clone, Debug, Default)]
pub(super) struct Roles(pub(super) Vec<CustomRole>);

impl Read for Roles {
    fn noun() -> Noun {
        Noun::new(
            "a mapping from roles to lists of images, charts and kinds",
            "mappings from roles to lists of images, charts and kinds",
        )
    }

    fn schema() -> Value {
        let signs = Vec::<RoleMarker>::schema();
        let roles = WorkloadRole::names().map(|name| (name.to_owned(), signs.clone()));
        let roles: serde_json::Map<String, Value> = roles.collect();
        json!({"type": "object", "properties": roles, "additionalProperties": false})
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        if node.kind() != Kind::Mapping {
            reader.wrong_type(node, &Self::noun().one);
            return None;
        }
        let mut found = Vec::new();
        for value in node.entries() {
            let name = value.key_text().unwrap_or_default();
            let Some(role) = WorkloadRole::named(&name) else {
                let span = value.key().map_or(value.span(), Node::span);
                let help = suggestion(&name, WorkloadRole::names());
                reader.problem(span, format!("unknown role `{name}`")).help = help;
                continue;
            };
            let signs = Vec::<RoleMarker>::read(value, reader).into_iter().flatten();
            found.extend(signs.map(|sign| CustomRole {
                sign: sign.0.into(),
                role,
            }));
        }
        Some(Self(found))
    }
}

/// An image, a chart or a kind.
struct RoleMarker(String);

impl Read for RoleMarker {
    fn noun() -> Noun {
        Noun::new(
            "an image such as `team/registry`, a chart, or a kind such as `example.com/Registry`",
            "images, charts and kinds",
        )
    }

    fn schema() -> Value {
        json!({"type": "string", "minLength": 1})
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        let text = reader.string(node, &Self::noun().one)?;
        Some(Self(text.into_owned()))
    }
}
