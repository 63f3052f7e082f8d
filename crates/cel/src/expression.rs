//! The syntax tree of an expression, with macros resolved.

use std::sync::Arc;

use seaworthy_base::value::pattern::Pattern;

/// One node of an expression.
#[derive(Debug)]
pub(super) enum Expr {
    Literal(Literal),
    /// A variable or a type.
    Name(Box<str>),
    /// `operand.field`, or `operand.?field`.
    Select {
        operand: Box<Expr>,
        field: Box<str>,
        is_optional: bool,
    },
    /// `has(operand.field)`
    Has {
        operand: Box<Expr>,
        field: Box<str>,
    },
    /// A function or operator call. The receiver of a member call is the first argument.
    Call {
        function: Box<str>,
        is_member: bool,
        arguments: Vec<Expr>,
        /// The regular expression of `matches` and similar functions, if it is a literal.
        pattern: Option<Pattern>,
    },
    List(Vec<ListItem>),
    Map(Vec<MapEntry>),
    /// A comprehension over a list or a map.
    Loop {
        kind: Loop,
        range: Box<Expr>,
        names: (Box<str>, Option<Box<str>>),
        filter: Option<Box<Expr>>,
        body: Box<Expr>,
    },
    /// `operand.optMap(name, body)`, or `optFlatMap`.
    OptMap {
        operand: Box<Expr>,
        name: Box<str>,
        body: Box<Expr>,
        is_flat: bool,
    },
    /// `Type{field: …}`, which is not supported.
    Struct,
}

/// A list item; `?item` is optional.
#[derive(Debug)]
pub(super) struct ListItem {
    pub(super) value: Expr,
    pub(super) is_optional: bool,
}

/// An entry of a map.
#[derive(Debug)]
pub(super) struct MapEntry {
    pub(super) key: Expr,
    pub(super) value: Expr,
    pub(super) is_optional: bool,
}

/// The comprehensions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Loop {
    All,
    Exists,
    ExistsOne,
    /// `map`, `transformList`
    Map,
    Filter,
    TransformMap,
    TransformMapEntry,
    SortBy,
}

#[derive(Clone, Debug)]
pub(super) enum Literal {
    Null,
    Bool(bool),
    Int(i64),
    Uint(u64),
    Double(f64),
    Text(Arc<str>),
    Bytes(Arc<[u8]>),
}

impl Expr {
    /// Returns `a.b.c` if the expression consists only of a name and selections.
    pub(super) fn qualified_name(&self) -> Option<String> {
        match self {
            Self::Name(name) => Some(name.to_string()),
            Self::Select {
                operand,
                field,
                is_optional: false,
            } => Some(format!("{}.{field}", operand.qualified_name()?)),
            _ => None,
        }
    }

    /// Returns whether the expression uses this name.
    pub(super) fn mentions(&self, name: &str) -> bool {
        let in_any = |all: &[&Expr]| all.iter().any(|expr| expr.mentions(name));
        match self {
            Self::Literal(_) | Self::Struct => false,
            Self::Name(own) => &**own == name,
            Self::Select { operand, .. } | Self::Has { operand, .. } => operand.mentions(name),
            Self::Call { arguments, .. } => arguments.iter().any(|expr| expr.mentions(name)),
            Self::List(items) => items.iter().any(|item| item.value.mentions(name)),
            Self::Map(entries) => entries
                .iter()
                .any(|entry| in_any(&[&entry.key, &entry.value])),
            Self::Loop {
                range,
                filter,
                body,
                ..
            } => in_any(&[range, body]) || filter.as_ref().is_some_and(|expr| expr.mentions(name)),
            Self::OptMap { operand, body, .. } => in_any(&[operand, body]),
        }
    }
}
