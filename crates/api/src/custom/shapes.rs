//! Converts a lowered schema to CEL types (`k8s.io/apiserver/pkg/cel/common/schemas.go`). A shape has the index of its schema.

use seaworthy_cel::{Field, ListOrder, Shape, ShapeId, ShapeKind, Shapes, escaped};

use super::format::Format;
use super::lower::{Additional, JsonType, ListType, Schema};

/// Returns the shapes of all schemas, followed by implicit shapes.
pub(super) fn of(schemas: &[Schema]) -> Shapes {
    let mut shapes = Shapes::default();
    for (id, schema) in schemas.iter().enumerate() {
        shapes.add(Shape {
            of: self::shape(schema, id),
            is_nullable: schema.is_nullable,
            default: schema.default.clone(),
        });
    }
    for (id, schema) in schemas.iter().enumerate() {
        let is_whole = id == 0 || schema.is_embedded;
        if is_whole && matches!(schema.of, Some(JsonType::Object)) {
            let of = whole(&mut shapes, schema);
            shapes.replace(
                id,
                Shape {
                    of,
                    is_nullable: schema.is_nullable,
                    default: schema.default.clone(),
                },
            );
        }
    }
    shapes
}

fn shape(schema: &Schema, id: ShapeId) -> ShapeKind {
    match schema.of {
        Some(JsonType::IntOrString) => ShapeKind::Anything,
        Some(JsonType::Array) => match schema.items {
            Some(items) if items > id => ShapeKind::List(items, order(&schema.list)),
            _ => ShapeKind::Hidden,
        },
        Some(JsonType::Object) => match schema.additional {
            Additional::Each(below) if below > id => ShapeKind::Map(below),
            _ => ShapeKind::Object(fields(schema).collect()),
        },
        Some(JsonType::String) => match schema.checks.format {
            Some(Format::Byte) => ShapeKind::Bytes,
            Some(Format::Duration) => ShapeKind::Duration,
            Some(Format::Date | Format::DateTime) => ShapeKind::Timestamp,
            _ => ShapeKind::String,
        },
        Some(JsonType::Integer) => ShapeKind::Int,
        Some(JsonType::Number) => ShapeKind::Double,
        Some(JsonType::Boolean) => ShapeKind::Bool,
        None => ShapeKind::Hidden,
    }
}

fn fields(schema: &Schema) -> impl Iterator<Item = (Box<str>, Field)> {
    schema.properties.iter().filter_map(|(key, shape)| {
        let field = Field {
            key: key.clone(),
            shape: *shape,
        };
        Some((escaped(key)?.into(), field))
    })
}

/// Adds the fields that every object has, regardless of its schema.
fn whole(shapes: &mut Shapes, schema: &Schema) -> ShapeKind {
    let text = shapes.add(Shape {
        of: ShapeKind::String,
        ..Shape::default()
    });
    let texts = |names: &[&str]| {
        let named = names.iter().map(|name| {
            let field = Field {
                key: (*name).into(),
                shape: text,
            };
            (Box::from(*name), field)
        });
        named.collect::<Vec<_>>()
    };
    let metadata = shapes.add(Shape {
        of: ShapeKind::Object(texts(&["name", "generateName"]).into_iter().collect()),
        ..Shape::default()
    });
    let metadata = Field {
        key: "metadata".into(),
        shape: metadata,
    };
    let all = fields(schema).chain(texts(&["apiVersion", "kind"]));
    ShapeKind::Object(all.chain([("metadata".into(), metadata)]).collect())
}

fn order(list: &ListType) -> ListOrder {
    match list {
        ListType::Atomic => ListOrder::Atomic,
        ListType::Set => ListOrder::Set,
        ListType::Map(keys) => ListOrder::Keys(keys.clone()),
    }
}
