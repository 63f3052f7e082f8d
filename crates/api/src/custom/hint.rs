//! Suggests what an unknown field of a custom resource was meant to be.

use seaworthy_yaml::{Kind, Node};

use super::lower::{SchemaId, Schemas, ValueSchema};
use super::value::{near_match, wrong_type};
use crate::misplaced::is_metadata_field;

/// The mapping that has an unknown field.
pub(super) struct FieldOwner<'s, 't> {
    pub(super) node: Node<'t>,
    pub(super) schema: &'s ValueSchema,
    pub(super) is_root: bool,
    /// The next mapping above it, and its schema.
    pub(super) above: Option<(Node<'t>, SchemaId)>,
}

/// Returns the level or the spelling that makes the field valid. Without one, it might be a field of another release.
pub(super) fn hint(schemas: &Schemas, owner: &FieldOwner, field: Node) -> Option<String> {
    let name = field.key_text()?;
    if owner.is_root {
        let spec = owner.schema.property("spec").and_then(|id| schemas.get(id));
        if spec.is_some_and(|spec| spec.property(&name).is_some()) {
            return Some(format!("`{name}` belongs under `spec`"));
        }
        if is_metadata_field(&name) {
            return Some(format!("`{name}` belongs under `metadata`"));
        }
    }
    // If both are set, they are probably two fields of another release.
    let has_room = |(node, id): (Node, SchemaId)| {
        let wanted = schemas.get(id).and_then(|schema| schema.property(&name));
        let wanted = wanted.and_then(|id| schemas.get(id));
        let fits = |it: &ValueSchema| it.of.is_none_or(|of| wrong_type(field, of, it).is_none());
        wanted.is_some_and(fits) && node.get(&name).is_none()
    };
    if owner.above.is_some_and(has_room) {
        return Some(format!("`{name}` belongs one level up; indent it less"));
    }
    let parent = owner.schema.properties.iter().find(|(key, id)| {
        let Some(sibling) = owner.node.get_written(key) else {
            return false;
        };
        match sibling.kind() {
            Kind::Sequence => {
                let items = schemas.get(*id).and_then(|list| list.items);
                sibling.items().last().zip(items).is_some_and(has_room)
            }
            _ => has_room((sibling, *id)),
        }
    });
    if let Some((key, _)) = parent {
        return Some(format!("`{name}` belongs under `{key}`"));
    }
    let names = owner.schema.properties.iter().map(|(name, _)| &**name);
    let near = near_match(&name, names).filter(|near| owner.node.get(near).is_none())?;
    Some(format!("did you mean `{near}`?"))
}
