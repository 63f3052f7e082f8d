//! Parses text into an [`Expr`]. This is the only module that uses the `cel` crate. Type checking and evaluation are implemented
//! separately, because they need Kubernetes types and a budget.

use ::cel::Env;
use ::cel::common::ast::{EntryExpr, Expr as Parsed, IdedExpr, LiteralValue, operators};
use seaworthy_base::value::pattern::Pattern;

use super::declarations::declarations;
use super::depth::levels;
use super::expression::{Expr, ListItem, Literal, Loop, MapEntry};

/// Longer expressions are skipped; in bytes.
const MAX_LENGTH: usize = 16 * 1024;

/// The recursion limit of the parser.
const MAX_DEPTH: usize = 120;

/// The maximum depth of a syntax tree. The API server's parser allows 250.
const MAX_TREE_DEPTH: u16 = 96;

/// The reason why parsing failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum ParseFailure {
    /// The API server rejects the expression with this message.
    Refused(String),
    /// The expression exceeds the length or depth limit.
    TooLarge,
}

/// Parses an expression.
pub(super) fn parse(text: &str) -> Result<Expr, ParseFailure> {
    if text.len() > MAX_LENGTH || levels(text) > MAX_DEPTH {
        return Err(ParseFailure::TooLarge);
    }
    // Macros are not expanded, so they remain calls.
    let parser = Env::default().parser().max_recursion_depth(MAX_TREE_DEPTH);
    match parser.parse(text) {
        Ok(parsed) => expr(parsed),
        Err(errors) => {
            let first = errors.errors.first().map(|error| error.msg.clone());
            let message = first.unwrap_or_default();
            // Only syntax errors are certain. The API server has other limits than this parser.
            let is_sure = ["Syntax error", "reserved identifier"]
                .iter()
                .any(|words| message.starts_with(words));
            if is_sure {
                Err(ParseFailure::Refused(message))
            } else {
                Err(ParseFailure::TooLarge)
            }
        }
    }
}

fn expr(parsed: IdedExpr) -> Result<Expr, ParseFailure> {
    Ok(match parsed.expr {
        Parsed::Literal(value) => Expr::Literal(literal(&value)),
        Parsed::Ident(name) => Expr::Name(name.into()),
        Parsed::Select(select) => Expr::Select {
            operand: Box::new(expr(*select.operand)?),
            field: select.field.into(),
            is_optional: false,
        },
        Parsed::Call(call) => {
            return self::call(call.func_name, call.target.map(|target| *target), call.args);
        }
        Parsed::List(list) => {
            let is_optional = |at| list.optional_indices.contains(&at);
            let items = list.elements.into_iter().enumerate();
            let items = items.map(|(at, value)| {
                Ok(ListItem {
                    is_optional: is_optional(at),
                    value: expr(value)?,
                })
            });
            Expr::List(items.collect::<Result<_, _>>()?)
        }
        Parsed::Map(map) => {
            let entries = map.entries.into_iter().map(|entry| match entry.expr {
                EntryExpr::MapEntry(entry) => Ok(MapEntry {
                    key: expr(entry.key)?,
                    value: expr(entry.value)?,
                    is_optional: entry.optional,
                }),
                EntryExpr::StructField(_) => Err(ParseFailure::TooLarge),
            });
            Expr::Map(entries.collect::<Result<_, _>>()?)
        }
        Parsed::Struct(_) => Expr::Struct,
        Parsed::Unspecified | Parsed::Comprehension(_) => return Err(ParseFailure::TooLarge),
    })
}

fn literal(value: &LiteralValue) -> Literal {
    match value {
        LiteralValue::Null => Literal::Null,
        LiteralValue::Boolean(value) => Literal::Bool(*value.inner()),
        LiteralValue::Int(value) => Literal::Int(*value.inner()),
        LiteralValue::UInt(value) => Literal::Uint(*value.inner()),
        LiteralValue::Double(value) => Literal::Double(*value.inner()),
        LiteralValue::String(value) => Literal::Text(value.inner().into()),
        LiteralValue::Bytes(value) => Literal::Bytes(value.inner().into()),
    }
}

fn call(
    function: String,
    target: Option<IdedExpr>,
    mut arguments: Vec<IdedExpr>,
) -> Result<Expr, ParseFailure> {
    let Some(target) = target else {
        return match (function.as_str(), arguments.len()) {
            ("has", 1) => has(arguments.remove(0)),
            (operators::OPT_SELECT, 2) => optional_select(arguments),
            _ => plain(function, None, arguments),
        };
    };
    let target = expr(target)?;
    // `optional.of(x)` is a function of its own, not `of` called on `optional`.
    let qualified = target
        .qualified_name()
        .map(|name| format!("{}.{function}", name.trim_start_matches('.')));
    if let Some(qualified) = qualified.filter(|name| declarations().has(name)) {
        return plain(qualified, None, arguments);
    }
    if let Some((kind, has_two_names)) = macro_of(&function, arguments.len()) {
        return comprehension(kind, target, has_two_names, arguments);
    }
    if matches!(function.as_str(), "optMap" | "optFlatMap") && arguments.len() == 2 {
        let body = arguments.pop();
        let (Some(body), Some(name)) = (body, arguments.pop()) else {
            return Err(ParseFailure::TooLarge);
        };
        return Ok(Expr::OptMap {
            operand: Box::new(target),
            name: name_of(name)?,
            body: Box::new(expr(body)?),
            is_flat: function == "optFlatMap",
        });
    }
    plain(function, Some(target), arguments)
}

fn has(argument: IdedExpr) -> Result<Expr, ParseFailure> {
    match expr(argument)? {
        Expr::Select {
            operand,
            field,
            is_optional: false,
        } => Ok(Expr::Has { operand, field }),
        _ => Err(ParseFailure::Refused(
            "invalid argument to has() macro".into(),
        )),
    }
}

fn optional_select(mut arguments: Vec<IdedExpr>) -> Result<Expr, ParseFailure> {
    let field = arguments.pop().map(|field| field.expr);
    match (arguments.pop(), field) {
        (Some(operand), Some(Parsed::Literal(LiteralValue::String(field)))) => Ok(Expr::Select {
            operand: Box::new(expr(operand)?),
            field: field.inner().into(),
            is_optional: true,
        }),
        _ => Err(ParseFailure::TooLarge),
    }
}

fn plain(
    function: String,
    target: Option<Expr>,
    arguments: Vec<IdedExpr>,
) -> Result<Expr, ParseFailure> {
    let is_member = target.is_some();
    let mut all: Vec<_> = target.into_iter().collect();
    for argument in arguments {
        all.push(expr(argument)?);
    }
    let pattern = match (function.as_str(), all.get(1)) {
        ("matches" | "find" | "findAll", Some(Expr::Literal(Literal::Text(text)))) => {
            Pattern::checked(text).ok()
        }
        _ => None,
    };
    Ok(Expr::Call {
        function: function.into(),
        is_member,
        arguments: all,
        pattern,
    })
}

/// Returns the comprehension for this function and argument count, and whether it has two variables.
fn macro_of(function: &str, arguments: usize) -> Option<(Loop, bool)> {
    Some(match (function, arguments) {
        ("all", 2 | 3) => (Loop::All, arguments == 3),
        ("exists", 2 | 3) => (Loop::Exists, arguments == 3),
        ("exists_one", 2 | 3) => (Loop::ExistsOne, arguments == 3),
        ("existsOne", 3) => (Loop::ExistsOne, true),
        ("map", 2 | 3) => (Loop::Map, false),
        ("filter", 2) => (Loop::Filter, false),
        ("transformList", 3 | 4) => (Loop::Map, true),
        ("transformMap", 3 | 4) => (Loop::TransformMap, true),
        ("transformMapEntry", 3 | 4) => (Loop::TransformMapEntry, true),
        ("sortBy", 2) => (Loop::SortBy, false),
        _ => return None,
    })
}

fn comprehension(
    kind: Loop,
    range: Expr,
    has_two_names: bool,
    arguments: Vec<IdedExpr>,
) -> Result<Expr, ParseFailure> {
    let mut arguments = arguments.into_iter();
    let mut next = || arguments.next().ok_or(ParseFailure::TooLarge);
    let first = name_of(next()?)?;
    let second = if has_two_names {
        Some(name_of(next()?)?)
    } else {
        None
    };
    let (before_last, last) = (next()?, arguments.next());
    let (filter, body) = match last {
        Some(last) => (Some(Box::new(expr(before_last)?)), last),
        None => (None, before_last),
    };
    Ok(Expr::Loop {
        kind,
        range: Box::new(range),
        names: (first, second),
        filter,
        body: Box::new(expr(body)?),
    })
}

fn name_of(argument: IdedExpr) -> Result<Box<str>, ParseFailure> {
    match argument.expr {
        Parsed::Ident(name) => Ok(name.into()),
        _ => Err(ParseFailure::Refused(
            "argument must be a simple name".into(),
        )),
    }
}
