//! Finds the CEL rules of a CRD that the API server cannot compile.

use seaworthy_cel::{CelType, CompileError, Expression, TypeScope};
use seaworthy_yaml::Node;

use super::lower::{Additional, ListType, ValueSchema, ruled};
use super::shapes;
use crate::plain::ComplexSchema;

/// Returns the rules and messages that do not compile, with their errors. Unsupported expressions are skipped. `others` are the
/// non-trivial schemas of `root`.
pub(crate) fn uncompiled<'t>(
    root: Node<'t>,
    others: &[ComplexSchema<'t>],
    minor: u8,
) -> Vec<(Node<'t>, String)> {
    let Some(table) = ruled(root, others) else {
        return Vec::new();
    };
    let (schemas, nodes): (Vec<_>, Vec<_>) = table.into_iter().unzip();
    let shapes = shapes::of(&schemas);
    let apart = apart(&schemas);
    let mut found = Vec::new();
    for (id, node) in nodes.iter().enumerate() {
        let rules = node.get("x-kubernetes-validations");
        let Some((rules, of)) = rules.and_then(|rules| Some((rules, shapes.type_of(id)?))) else {
            continue;
        };
        for rule in rules.items() {
            let is_optional = rule.bool_at("optionalOldSelf") == Some(true);
            let variables = super::rules::variables(&of, is_optional);
            let scope = TypeScope {
                shapes: &shapes,
                variables: &variables,
                // The API server allows only the features of the previous version, so that it can be rolled back.
                minor: minor.saturating_sub(1),
            };
            let fault = fault(rule, scope, apart.get(id) == Some(&true));
            found.extend(fault);
        }
    }
    found
}

/// Returns the first error of a rule.
fn fault<'t>(rule: Node<'t>, scope: TypeScope<'_>, is_apart: bool) -> Option<(Node<'t>, String)> {
    let written = rule
        .get("rule")
        .filter(|text| !text.text().trim().is_empty())?;
    let expression = match compiled(written, scope) {
        Ok((expression, CelType::Bool)) => expression,
        Ok(_) => return Some((written, "cel expression must evaluate to a bool".into())),
        Err(CompileError::Refused(words)) => {
            return Some((written, format!("compilation failed: {words}")));
        }
        Err(CompileError::Unsupported) => return None,
    };
    let has_old_self = expression.mentions("oldSelf");
    if has_old_self && is_apart {
        return Some((
            written,
            "oldSelf cannot be used on the uncorrelatable portion of the schema: within a list without keys".into(),
        ));
    }
    if let Some(optional) = rule.get("optionalOldSelf").filter(|_| !has_old_self) {
        return Some((
            optional,
            "may not be set if oldSelf is not used in rule".into(),
        ));
    }
    let message = rule
        .get("messageExpression")
        .filter(|text| !text.text().trim().is_empty())?;
    match compiled(message, scope) {
        Ok((_, CelType::String)) | Err(CompileError::Unsupported) => None,
        Ok(_) => Some((
            message,
            "messageExpression must evaluate to a string".into(),
        )),
        Err(CompileError::Refused(words)) => Some((
            message,
            format!("messageExpression compilation failed: {words}"),
        )),
    }
}

fn compiled(
    written: Node<'_>,
    scope: TypeScope<'_>,
) -> Result<(Expression, CelType), CompileError> {
    let text = written.as_str().ok_or(CompileError::Unsupported)?;
    let expression = Expression::parse(&text)?;
    let of = expression.type_in(scope)?;
    Ok((expression, of))
}

/// Returns for each schema whether it is inside a list without keys, where values cannot be matched with the old object.
fn apart(schemas: &[ValueSchema]) -> Vec<bool> {
    let mut apart = vec![false; schemas.len()];
    for (id, schema) in schemas.iter().enumerate() {
        let is_apart = apart.get(id) == Some(&true);
        let items_are = is_apart || !matches!(schema.list, ListType::Map(_));
        let additional = match schema.additional {
            Additional::Each(id) => Some(id),
            _ => None,
        };
        let below = schema
            .properties
            .iter()
            .map(|(_, id)| *id)
            .chain(additional);
        let below = below
            .map(|id| (id, is_apart))
            .chain(schema.items.map(|id| (id, items_are)));
        for (id, is_apart) in below {
            if let Some(place) = apart.get_mut(id) {
                *place = is_apart;
            }
        }
    }
    apart
}
