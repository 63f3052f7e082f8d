//! Converts a lowered schema to CEL types (`k8s.io/apiserver/pkg/cel/common/schemas.go`). A shape has the index of its schema.

use seaworthy_cel::{ListOrder, Shape, ShapeField, ShapeId, ShapeKind, Shapes, escaped};

use super::format::StringFormat;
use super::lower::{Additional, ListType, SchemaType, ValueSchema};

/// Returns the shapes of all schemas, followed by implicit shapes.
pub(super) fn of(schemas: &[ValueSchema]) -> Shapes {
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
        if is_whole && matches!(schema.of, Some(SchemaType::Object)) {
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

fn shape(schema: &ValueSchema, id: ShapeId) -> ShapeKind {
    match schema.of {
        Some(SchemaType::IntOrString) => ShapeKind::Anything,
        Some(SchemaType::Array) => match schema.items {
            Some(items) if items > id => ShapeKind::List(items, order(&schema.list)),
            _ => ShapeKind::Hidden,
        },
        Some(SchemaType::Object) => match schema.additional {
            Additional::Each(below) if below > id => ShapeKind::Map(below),
            _ => ShapeKind::Object(fields(schema).collect()),
        },
        Some(SchemaType::String) => match schema.checks.format {
            Some(StringFormat::Byte) => ShapeKind::Bytes,
            Some(StringFormat::Duration) => ShapeKind::Duration,
            Some(StringFormat::Date | StringFormat::DateTime) => ShapeKind::Timestamp,
            _ => ShapeKind::String,
        },
        Some(SchemaType::Integer) => ShapeKind::Int,
        Some(SchemaType::Number) => ShapeKind::Double,
        Some(SchemaType::Boolean) => ShapeKind::Bool,
        None => ShapeKind::Hidden,
    }
}

fn fields(schema: &ValueSchema) -> impl Iterator<Item = (Box<str>, ShapeField)> {
    schema.properties.iter().filter_map(|(key, shape)| {
        let field = ShapeField {
            key: key.clone(),
            shape: *shape,
        };
        Some((escaped(key)?.into(), field))
    })
}

/// Adds the fields that every object has, regardless of its schema.
fn whole(shapes: &mut Shapes, schema: &ValueSchema) -> ShapeKind {
    let text = shapes.add(Shape {
        of: ShapeKind::String,
        ..Shape::default()
    });
    let texts = |names: &[&str]| {
        let named = names.iter().map(|name| {
            let field = ShapeField {
                key: (*name).into(),
                shape: text,
            };
            (Box::from(*name), field)
        });
        named.collect::<Vec<_>>()
    };
    // In CEL rules, the API server exposes only `name` and `generateName` of the metadata.
    let metadata = shapes.add(Shape {
        of: ShapeKind::Object(texts(&["name", "generateName"]).into_iter().collect()),
        ..Shape::default()
    });
    let metadata = ShapeField {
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
