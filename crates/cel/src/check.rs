//! Type-checks an expression as `cel-go` does in the Kubernetes environment.

use super::declarations::{Overload, declarations};
use super::expression::{Expr, ListItem, Literal, Loop, MapEntry};
use super::functions;
use super::infer::Inference;
use super::shape::Shapes;
use super::types::{CelType, ShapeId};

/// The types, variables and functions that an expression can use.
#[derive(Clone, Copy)]
pub struct TypeScope<'s> {
    /// The types of objects.
    pub shapes: &'s Shapes,
    /// Variables and their types.
    pub variables: &'s [(&'s str, CelType)],
    /// The Kubernetes minor version, which determines the available functions.
    pub minor: u8,
}

/// The reason why type checking failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Mismatch {
    /// The API server rejects the expression with this message.
    Refused(String),
    /// The types exceed the size limit.
    TooLarge,
}

/// Returns the result type of the expression.
pub(super) fn check(expr: &Expr, scope: TypeScope<'_>) -> Result<CelType, Mismatch> {
    let mut checker = Checker {
        scope,
        locals: Vec::new(),
        types: Inference::default(),
        faults: Vec::new(),
        is_in_format: false,
        is_unsure: false,
    };
    let of = checker.expr(expr);
    let of = checker.types.resolved(&of, true);
    if checker.is_unsure || checker.types.is_spent() {
        return Err(Mismatch::TooLarge);
    }
    match checker.faults.into_iter().next() {
        Some(fault) => Err(Mismatch::Refused(fault)),
        None => Ok(of),
    }
}

struct Checker<'s> {
    scope: TypeScope<'s>,
    locals: Vec<(Box<str>, CelType)>,
    types: Inference,
    faults: Vec<String>,
    /// Whether the checker is in the arguments of `format`, where lists can mix types.
    is_in_format: bool,
    /// Whether the expression uses an unsupported feature.
    is_unsure: bool,
}

impl Checker<'_> {
    fn expr(&mut self, expr: &Expr) -> CelType {
        match expr {
            Expr::Literal(literal) => type_of(literal),
            Expr::Name(name) => self
                .name(name)
                .unwrap_or_else(|| self.refuse(format!("undeclared reference to `{name}`"))),
            Expr::Select {
                operand,
                field,
                is_optional,
            } => {
                let qualified = expr.qualified_name().and_then(|name| self.name(&name));
                qualified.unwrap_or_else(|| self.select(operand, field, *is_optional))
            }
            Expr::Has { operand, field } => {
                self.select(operand, field, false);
                CelType::Bool
            }
            Expr::Call {
                function,
                is_member,
                arguments,
                ..
            } => self.call(function, *is_member, arguments),
            Expr::List(items) => self.list(items),
            Expr::Map(entries) => self.map(entries),
            Expr::Loop {
                kind,
                range,
                names,
                filter,
                body,
            } => self.comprehension(*kind, range, names, filter.as_deref(), body),
            Expr::OptMap {
                operand,
                name,
                body,
                is_flat,
            } => self.opt_map(operand, name, body, *is_flat),
            Expr::Struct => {
                self.is_unsure = true;
                CelType::Error
            }
        }
    }

    fn refuse(&mut self, fault: String) -> CelType {
        self.faults.push(fault);
        CelType::Error
    }

    fn name(&self, name: &str) -> Option<CelType> {
        let global = name.strip_prefix('.');
        if global.is_none()
            && let Some((_, of)) = self.locals.iter().rev().find(|(local, _)| **local == *name)
        {
            return Some(of.clone());
        }
        let name = global.unwrap_or(name);
        let variable = self.scope.variables.iter().find(|(own, _)| *own == name);
        variable.map(|(_, of)| of.clone()).or_else(|| {
            let of = CelType::named(name).or_else(|| named_opaque(name))?;
            Some(CelType::Type(of.into()))
        })
    }

    fn select(&mut self, operand: &Expr, field: &str, is_optional: bool) -> CelType {
        let of = self.expr(operand);
        let of = self.types.resolved(&of, false);
        let (of, was_optional) = unwrapped(&of);
        let result = match of {
            CelType::Map(_, value) => CelType::clone(value),
            CelType::Object(id) => self.field(*id, field),
            CelType::Param(_) => {
                self.types.assign(&CelType::Dyn, of);
                CelType::Dyn
            }
            of if of.is_dyn_or_error() => CelType::Dyn,
            of => {
                let fault = format!("type '{of}' does not support field selection");
                self.refuse(fault);
                CelType::Dyn
            }
        };
        if is_optional || was_optional {
            CelType::optional(result)
        } else {
            result
        }
    }

    fn field(&mut self, object: ShapeId, field: &str) -> CelType {
        let shapes = self.scope.shapes;
        let known = shapes.field(object, field);
        match known.and_then(|known| shapes.type_of(known.shape)) {
            Some(of) => of,
            None => self.refuse(format!("undefined field '{field}'")),
        }
    }

    fn call(&mut self, function: &str, is_member: bool, arguments: &[Expr]) -> CelType {
        let was_in_format = self.is_in_format;
        self.is_in_format |= function == "format" && is_member;
        let types: Vec<_> = arguments
            .iter()
            .map(|argument| self.expr(argument))
            .collect();
        self.is_in_format = was_in_format;
        if matches!(function, "_&&_" | "_||_") {
            for of in &types {
                self.expect(&CelType::Bool, of);
            }
            return CelType::Bool;
        }
        let overloads: Vec<_> = declarations().of(function, self.scope.minor).collect();
        if overloads.is_empty() {
            return self.refuse(format!("undeclared reference to `{function}`"));
        }
        let fitting = overloads
            .iter()
            .filter(|overload| overload.is_member == is_member);
        let mut result: Option<CelType> = None;
        for overload in fitting {
            let Some(of) = self.fits(overload, &types) else {
                continue;
            };
            result = Some(match result {
                None => of,
                Some(known) if matches!(known, CelType::Dyn) || self.types.is_same(&known, &of) => {
                    known
                }
                Some(_) => CelType::Dyn,
            });
        }
        // The API server converts constants at compile time.
        if let (Some(_), [Expr::Literal(literal)]) = (&result, arguments)
            && let Some(words) = functions::conversion_error(function, literal)
        {
            return self.refuse(words);
        }
        result.unwrap_or_else(|| {
            let types = types
                .iter()
                .map(|of| self.types.resolved(of, true).to_string());
            let types: Vec<_> = types.collect();
            let shown = match types.split_first() {
                Some((receiver, rest)) if is_member => format!("{receiver}.({})", rest.join(", ")),
                _ => format!("({})", types.join(", ")),
            };
            self.refuse(format!(
                "found no matching overload for '{function}' applied to '{shown}'"
            ))
        })
    }

    /// Returns the result type if the overload accepts these argument types.
    fn fits(&mut self, overload: &Overload, types: &[CelType]) -> Option<CelType> {
        if overload.arguments.len() != types.len() {
            return None;
        }
        let mut fresh = self.types.fresh_parameters();
        let wanted: Vec<_> = overload
            .arguments
            .iter()
            .map(|of| fresh.instance(&mut self.types, of))
            .collect();
        let result = fresh.instance(&mut self.types, &overload.result);
        self.types
            .assign_all(types, &wanted)
            .then(|| self.types.resolved(&result, false))
    }

    fn expect(&mut self, wanted: &CelType, found: &CelType) {
        if !self.types.assign(wanted, found) {
            let found = self.types.resolved(found, true);
            self.refuse(format!("expected type '{wanted}' but found '{found}'"));
        }
    }

    fn list(&mut self, items: &[ListItem]) -> CelType {
        let mut joined = None;
        for item in items {
            let of = self.expr(&item.value);
            let of = self.entry_type(of, item.is_optional);
            joined = Some(self.join(joined, of));
        }
        CelType::list(joined.unwrap_or_else(|| self.types.fresh()))
    }

    fn map(&mut self, entries: &[MapEntry]) -> CelType {
        let (mut key, mut value) = (None, None);
        for entry in entries {
            let of = self.expr(&entry.key);
            key = Some(self.join(key, of));
            let of = self.expr(&entry.value);
            let of = self.entry_type(of, entry.is_optional);
            value = Some(self.join(value, of));
        }
        let key = key.unwrap_or_else(|| self.types.fresh());
        let value = value.unwrap_or_else(|| self.types.fresh());
        CelType::map(key, value)
    }

    /// Returns the type that `?value` adds to a list or map.
    fn entry_type(&mut self, of: CelType, is_optional: bool) -> CelType {
        if !is_optional {
            return of;
        }
        let resolved = self.types.resolved(&of, false);
        match unwrapped(&resolved) {
            (inner, true) => inner.clone(),
            (CelType::Dyn, false) => CelType::Dyn,
            (found, false) => {
                let wanted = CelType::optional(found.clone());
                self.refuse(format!("expected type '{wanted}' but found '{found}'"))
            }
        }
    }

    /// Returns the common type of a literal's items, which must be homogeneous.
    fn join(&mut self, joined: Option<CelType>, of: CelType) -> CelType {
        let Some(joined) = joined else {
            return of;
        };
        if self.types.assign(&joined, &of) {
            return self.types.more_general(joined, of);
        }
        if self.is_in_format {
            return CelType::Dyn;
        }
        self.expect(&joined, &of);
        CelType::Error
    }

    fn comprehension(
        &mut self,
        kind: Loop,
        range: &Expr,
        names: &(Box<str>, Option<Box<str>>),
        filter: Option<&Expr>,
        body: &Expr,
    ) -> CelType {
        let range = self.expr(range);
        let range = self.types.resolved(&range, false);
        let (first, second) = self.range_types(&range, names.1.is_some());
        let outer = self.locals.len();
        self.locals.push((names.0.clone(), first.clone()));
        if let Some(name) = &names.1 {
            self.locals.push((name.clone(), second));
        }
        if let Some(filter) = filter {
            let of = self.expr(filter);
            self.expect(&CelType::Bool, &of);
        }
        let of = self.expr(body);
        self.locals.truncate(outer);
        match kind {
            Loop::All | Loop::Exists | Loop::ExistsOne => {
                self.expect(&CelType::Bool, &of);
                CelType::Bool
            }
            Loop::Filter => {
                self.expect(&CelType::Bool, &of);
                CelType::list(first)
            }
            Loop::Map => CelType::list(of),
            Loop::TransformMap => CelType::map(first, of),
            Loop::TransformMapEntry => of,
            Loop::SortBy => range,
        }
    }

    /// Returns the types of the variables of a comprehension over `range`.
    fn range_types(&mut self, range: &CelType, is_two: bool) -> (CelType, CelType) {
        match range {
            CelType::List(item) if is_two => (CelType::Int, CelType::clone(item)),
            CelType::List(item) => (CelType::clone(item), CelType::Error),
            CelType::Map(key, value) => (CelType::clone(key), CelType::clone(value)),
            CelType::Dyn | CelType::Error | CelType::Param(_) => {
                self.types.assign(&CelType::Dyn, range);
                (CelType::Dyn, CelType::Dyn)
            }
            other => {
                let fault = format!(
                    "expression of type '{other}' cannot be range of a comprehension (must be list, map, or dynamic)"
                );
                (self.refuse(fault), CelType::Error)
            }
        }
    }

    fn opt_map(&mut self, operand: &Expr, name: &str, body: &Expr, is_flat: bool) -> CelType {
        let of = self.expr(operand);
        let inner = self.types.fresh();
        let wanted = CelType::optional(inner.clone());
        self.expect(&wanted, &of);
        let inner = self.types.resolved(&inner, false);
        self.locals.push((name.into(), inner));
        let of = self.expr(body);
        self.locals.pop();
        if !is_flat {
            return CelType::optional(of);
        }
        let result = CelType::optional(self.types.fresh());
        self.expect(&result, &of);
        self.types.resolved(&result, false)
    }
}

fn type_of(literal: &Literal) -> CelType {
    match literal {
        Literal::Null => CelType::Null,
        Literal::Bool(_) => CelType::Bool,
        Literal::Int(_) => CelType::Int,
        Literal::Uint(_) => CelType::Uint,
        Literal::Double(_) => CelType::Double,
        Literal::Text(_) => CelType::String,
        Literal::Bytes(_) => CelType::Bytes,
    }
}

fn unwrapped(of: &CelType) -> (&CelType, bool) {
    match of {
        CelType::Optional(inner) => (inner, true),
        of => (of, false),
    }
}

/// Looks up a library type or one of the three parameterized types.
fn named_opaque(name: &str) -> Option<CelType> {
    const OPAQUE: &[&str] = &["net.IP", "net.CIDR"];
    Some(match name {
        "list" => CelType::list(CelType::Dyn),
        "map" => CelType::map(CelType::Dyn, CelType::Dyn),
        "type" => CelType::Type(CelType::Dyn.into()),
        "optional_type" => CelType::optional(CelType::Dyn),
        _ => CelType::Opaque(OPAQUE.iter().find(|own| **own == name)?),
    })
}
