//! Evaluates comprehensions such as `all`, `exists` and `map`.

use std::cmp::Ordering;
use std::sync::Arc;

use super::expression::{Expr, Loop};
use super::read;
use super::state::Evaluation;
use super::value::{CelValue, EvalError, EvalResult, error, no_such_overload};

impl<'e, 'v> Evaluation<'e, 'v> {
    pub(super) fn comprehension(
        &mut self,
        kind: Loop,
        range: &'e Expr,
        names: &'e (Box<str>, Option<Box<str>>),
        filter: Option<&'e Expr>,
        body: &'e Expr,
    ) -> EvalResult<'v> {
        let range = self.expr(range)?;
        let pairs = self.pairs(range, names.1.is_some())?;
        match kind {
            Loop::All => self.decide(pairs, names, body, false),
            Loop::Exists => self.decide(pairs, names, body, true),
            Loop::ExistsOne => {
                let mut count = 0;
                for pair in pairs {
                    count += i64::from(self.with(names, pair, body)?.as_bool()?);
                }
                Ok(CelValue::Bool(count == 1))
            }
            Loop::Filter => {
                let mut kept = Vec::new();
                for pair in pairs {
                    if self.with(names, pair.clone(), body)?.as_bool()? {
                        kept.push(pair.0);
                    }
                }
                Ok(CelValue::list(kept))
            }
            Loop::Map => {
                let kept = self.kept(pairs, names, filter, body)?;
                Ok(CelValue::list(
                    kept.into_iter().map(|(_, value)| value).collect(),
                ))
            }
            Loop::TransformMap => {
                let kept = self.kept(pairs, names, filter, body)?;
                Ok(CelValue::Map(Arc::new(kept)))
            }
            Loop::TransformMapEntry => self.joined(pairs, names, filter, body),
            Loop::SortBy => self.sorted(pairs, names, body),
        }
    }

    /// Returns the variable values for each iteration: item, index and item, key, or key and value.
    fn pairs(
        &mut self,
        range: CelValue<'v>,
        is_two: bool,
    ) -> Result<Vec<(CelValue<'v>, CelValue<'v>)>, EvalError> {
        match range {
            CelValue::List(_) | CelValue::Items(..) => {
                let items = self.items(&range)?;
                Ok(items
                    .into_iter()
                    .enumerate()
                    .map(|(at, item)| {
                        if is_two {
                            (CelValue::size(at), item)
                        } else {
                            (item, CelValue::Null)
                        }
                    })
                    .collect())
            }
            CelValue::Map(_) | CelValue::Object(..) => self.entries(&range),
            _ => no_such_overload(),
        }
    }

    /// The items of a list.
    pub(super) fn items(&mut self, list: &CelValue<'v>) -> Result<Vec<CelValue<'v>>, EvalError> {
        let items = match list {
            CelValue::List(items) => items.to_vec(),
            CelValue::Items(data, shape) => read::items(self.shapes, *data, *shape)?,
            _ => return no_such_overload(),
        };
        self.budget.spend(items.len())?;
        Ok(items)
    }

    /// The keys and values of a map.
    pub(super) fn entries(
        &mut self,
        map: &CelValue<'v>,
    ) -> Result<Vec<(CelValue<'v>, CelValue<'v>)>, EvalError> {
        let entries = match map {
            CelValue::Map(entries) => entries.to_vec(),
            CelValue::Object(data, shape) => {
                // Declared fields are looked up one by one.
                let fields = self.shapes.fields(*shape);
                self.budget
                    .spend(fields.saturating_mul(1 + data.len() / 8))?;
                read::entries(self.shapes, *data, *shape)?
            }
            _ => return no_such_overload(),
        };
        self.budget.spend(entries.len())?;
        Ok(entries)
    }

    /// Evaluates the body with its variables bound.
    fn with(
        &mut self,
        names: &'e (Box<str>, Option<Box<str>>),
        (first, second): (CelValue<'v>, CelValue<'v>),
        body: &'e Expr,
    ) -> EvalResult<'v> {
        let outer = self.locals.len();
        self.locals.push((&names.0, first));
        if let Some(name) = &names.1 {
            self.locals.push((name, second));
        }
        let value = self.expr(body);
        self.locals.truncate(outer);
        value
    }

    /// Evaluates `all` or `exists`. An item that decides the result takes precedence over errors in other items.
    fn decide(
        &mut self,
        pairs: Vec<(CelValue<'v>, CelValue<'v>)>,
        names: &'e (Box<str>, Option<Box<str>>),
        body: &'e Expr,
        decides: bool,
    ) -> EvalResult<'v> {
        let mut failed: Option<EvalError> = None;
        for pair in pairs {
            match self
                .with(names, pair, body)
                .and_then(|value| value.as_bool())
            {
                Ok(value) if value == decides => return Ok(CelValue::Bool(decides)),
                Ok(_) => {}
                Err(EvalError::Unknown) => failed = Some(EvalError::Unknown),
                Err(fail) => failed = failed.or(Some(fail)),
            }
        }
        match failed {
            Some(fail) => Err(fail),
            None => Ok(CelValue::Bool(!decides)),
        }
    }

    /// Evaluates the body for each pair that passes the filter. Results are keyed by the pair's first element.
    fn kept(
        &mut self,
        pairs: Vec<(CelValue<'v>, CelValue<'v>)>,
        names: &'e (Box<str>, Option<Box<str>>),
        filter: Option<&'e Expr>,
        body: &'e Expr,
    ) -> Result<Vec<(CelValue<'v>, CelValue<'v>)>, EvalError> {
        let mut kept = Vec::new();
        for pair in pairs {
            let passes = match filter {
                Some(filter) => self.with(names, pair.clone(), filter)?.as_bool()?,
                None => true,
            };
            if passes {
                let value = self.with(names, pair.clone(), body)?;
                kept.push((pair.0, value));
            }
        }
        Ok(kept)
    }

    fn joined(
        &mut self,
        pairs: Vec<(CelValue<'v>, CelValue<'v>)>,
        names: &'e (Box<str>, Option<Box<str>>),
        filter: Option<&'e Expr>,
        body: &'e Expr,
    ) -> EvalResult<'v> {
        let mut joined: Vec<(CelValue<'v>, CelValue<'v>)> = Vec::new();
        for (_, value) in self.kept(pairs, names, filter, body)? {
            for (key, value) in self.entries(&value)? {
                self.budget.spend(joined.len())?;
                if joined
                    .iter()
                    .any(|(known, _)| known.is_equal_leaf(&key) == Some(true))
                {
                    return error("insert failed: key already exists");
                }
                joined.push((key, value));
            }
        }
        Ok(CelValue::Map(Arc::new(joined)))
    }

    fn sorted(
        &mut self,
        pairs: Vec<(CelValue<'v>, CelValue<'v>)>,
        names: &'e (Box<str>, Option<Box<str>>),
        body: &'e Expr,
    ) -> EvalResult<'v> {
        let mut keyed = Vec::new();
        for pair in pairs {
            let key = self.with(names, pair.clone(), body)?;
            keyed.push((key, pair.0));
        }
        self.budget.spend(keyed.len().saturating_mul(8))?;
        keyed.sort_by(|(one, _), (other, _)| one.compare(other).unwrap_or(Ordering::Equal));
        Ok(CelValue::list(
            keyed.into_iter().map(|(_, value)| value).collect(),
        ))
    }
}
