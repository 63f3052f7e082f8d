//! Infers type parameters during type checking (`cel-go`, `checker/types.go`).

use std::sync::Arc;

use super::types::CelType;

/// Upper limit for one expression, because hostile input can make types grow without bound.
const MAX_STEPS: u32 = 50_000;

/// The type parameters of one expression.
#[derive(Default)]
pub(super) struct Inference {
    /// The inferred type of each parameter, by number.
    known: Vec<Option<CelType>>,
    steps: u32,
}

/// The type parameters of a signature, instantiated for one call.
pub(super) struct Fresh(Vec<(u32, CelType)>);

impl Fresh {
    /// Returns the type with this call's parameters substituted.
    pub(super) fn instance(&mut self, types: &mut Inference, of: &CelType) -> CelType {
        match of {
            CelType::Param(letter) => {
                if let Some((_, own)) = self.0.iter().find(|(known, _)| known == letter) {
                    return own.clone();
                }
                let own = types.fresh();
                self.0.push((*letter, own.clone()));
                own
            }
            CelType::List(of) => CelType::list(self.instance(types, of)),
            CelType::Optional(of) => CelType::optional(self.instance(types, of)),
            CelType::Type(of) => CelType::Type(Arc::new(self.instance(types, of))),
            CelType::Map(key, value) => {
                let key = self.instance(types, key);
                CelType::map(key, self.instance(types, value))
            }
            of => of.clone(),
        }
    }
}

impl Inference {
    /// Creates an unbound type parameter.
    pub(super) fn fresh(&mut self) -> CelType {
        self.known.push(None);
        CelType::Param(u32::try_from(self.known.len() - 1).unwrap_or(u32::MAX))
    }

    pub(super) fn fresh_parameters(&self) -> Fresh {
        Fresh(Vec::new())
    }

    /// Returns whether the step limit was exceeded, which makes the results unreliable.
    pub(super) fn is_spent(&self) -> bool {
        self.steps >= MAX_STEPS
    }

    fn step(&mut self) -> bool {
        self.steps = self.steps.saturating_add(1);
        self.is_spent()
    }

    fn known(&self, parameter: u32) -> Option<&CelType> {
        self.known.get(parameter as usize)?.as_ref()
    }

    /// Substitutes inferred parameters. If `is_final` is set, unbound parameters become `Dyn`.
    pub(super) fn resolved(&mut self, of: &CelType, is_final: bool) -> CelType {
        if self.step() {
            return CelType::Dyn;
        }
        match of {
            CelType::Param(number) => match self.known(*number).cloned() {
                Some(known) => self.resolved(&known, is_final),
                None if is_final => CelType::Dyn,
                None => of.clone(),
            },
            CelType::List(of) => CelType::list(self.resolved(of, is_final)),
            CelType::Optional(of) => CelType::optional(self.resolved(of, is_final)),
            CelType::Type(of) => CelType::Type(Arc::new(self.resolved(of, is_final))),
            CelType::Map(key, value) => {
                let key = self.resolved(key, is_final);
                CelType::map(key, self.resolved(value, is_final))
            }
            of => of.clone(),
        }
    }

    /// Returns whether `one` is assignable to `other`, and keeps the inferred parameters if so.
    pub(super) fn assign(&mut self, one: &CelType, other: &CelType) -> bool {
        self.assign_all(std::slice::from_ref(one), std::slice::from_ref(other))
    }

    /// Like `assign`, for all pairs together.
    pub(super) fn assign_all(&mut self, ones: &[CelType], others: &[CelType]) -> bool {
        let before = self.known.clone();
        self.steps = self
            .steps
            .saturating_add(u32::try_from(before.len() / 16).unwrap_or(0));
        let fits = ones
            .iter()
            .zip(others)
            .all(|(one, other)| self.fits(one, other));
        if !fits {
            self.known = before;
        }
        fits
    }

    fn fits(&mut self, one: &CelType, other: &CelType) -> bool {
        if self.step() {
            return true;
        }
        if let CelType::Param(number) = other {
            match self.substitute(one, other, *number) {
                (true, _) => return true,
                (false, true) => return false,
                (false, false) => {}
            }
        }
        if let CelType::Param(number) = one {
            return self.substitute(other, one, *number).0;
        }
        match (one, other) {
            (one, other) if one.is_dyn_or_error() || other.is_dyn_or_error() => true,
            (CelType::Null, CelType::Null) => true,
            (CelType::Null, of) | (of, CelType::Null) => matches!(
                of,
                CelType::Opaque(_)
                    | CelType::Optional(_)
                    | CelType::Object(_)
                    | CelType::Duration
                    | CelType::Timestamp
            ),
            (CelType::Type(_), CelType::Type(_)) => true,
            (CelType::List(one), CelType::List(other))
            | (CelType::Optional(one), CelType::Optional(other)) => self.fits(one, other),
            (CelType::Map(key, value), CelType::Map(other_key, other_value)) => {
                self.fits(key, other_key) && self.fits(value, other_value)
            }
            (one, other) => is_same_leaf(one, other),
        }
    }

    /// Returns whether the type can be bound to the parameter, and whether the parameter was already bound.
    fn substitute(&mut self, of: &CelType, parameter: &CelType, number: u32) -> (bool, bool) {
        if matches!(of, CelType::Param(own) if *own == number) {
            return (true, true);
        }
        if let Some(known) = self.known(number).cloned() {
            if self.is_same(of, &known) {
                return (true, true);
            }
            if !self.fits(of, &known) {
                return (false, true);
            }
            let general = self.more_general(of.clone(), known);
            if !self.is_within(parameter, &general) {
                self.set(number, general);
            }
            return (true, true);
        }
        if self.is_within(parameter, of) {
            return (false, false);
        }
        self.set(number, of.clone());
        (true, false)
    }

    fn set(&mut self, number: u32, of: CelType) {
        if let Some(place) = self.known.get_mut(number as usize) {
            *place = Some(of);
        }
    }

    /// Returns whether the parameter occurs in the type.
    fn is_within(&mut self, parameter: &CelType, of: &CelType) -> bool {
        if self.step() {
            return true;
        }
        match of {
            CelType::Param(number) => {
                if matches!(parameter, CelType::Param(own) if own == number) {
                    return true;
                }
                match self.known(*number).cloned() {
                    Some(known) => self.is_within(parameter, &known),
                    None => false,
                }
            }
            CelType::List(of) | CelType::Optional(of) | CelType::Type(of) => {
                self.is_within(parameter, of)
            }
            CelType::Map(key, value) => {
                self.is_within(parameter, key) || self.is_within(parameter, value)
            }
            _ => false,
        }
    }

    /// Returns the more general of two compatible types.
    pub(super) fn more_general(&mut self, one: CelType, other: CelType) -> CelType {
        if self.is_equal_or_less_specific(&one, &other) {
            one
        } else {
            other
        }
    }

    fn is_equal_or_less_specific(&mut self, one: &CelType, other: &CelType) -> bool {
        if self.step() {
            return true;
        }
        match (one, other) {
            (CelType::Dyn | CelType::Param(_), _) => true,
            (_, CelType::Dyn | CelType::Param(_)) => false,
            (CelType::Type(_), CelType::Type(_)) => true,
            (CelType::List(one), CelType::List(other))
            | (CelType::Optional(one), CelType::Optional(other)) => {
                self.is_equal_or_less_specific(one, other)
            }
            (CelType::Map(key, value), CelType::Map(other_key, other_value)) => {
                self.is_equal_or_less_specific(key, other_key)
                    && self.is_equal_or_less_specific(value, other_value)
            }
            (one, other) => is_same_leaf(one, other),
        }
    }

    pub(super) fn is_same(&mut self, one: &CelType, other: &CelType) -> bool {
        if self.step() {
            return true;
        }
        match (one, other) {
            (CelType::List(one), CelType::List(other))
            | (CelType::Optional(one), CelType::Optional(other))
            | (CelType::Type(one), CelType::Type(other)) => self.is_same(one, other),
            (CelType::Map(key, value), CelType::Map(other_key, other_value)) => {
                self.is_same(key, other_key) && self.is_same(value, other_value)
            }
            (one, other) => is_same_leaf(one, other),
        }
    }
}

/// Returns whether two types without parameters are equal.
fn is_same_leaf(one: &CelType, other: &CelType) -> bool {
    match (one, other) {
        (CelType::Object(one), CelType::Object(other)) => one == other,
        (CelType::Opaque(one), CelType::Opaque(other)) => one == other,
        (CelType::Param(one), CelType::Param(other)) => one == other,
        (CelType::List(_) | CelType::Map(..) | CelType::Optional(_) | CelType::Type(_), _) => false,
        (one, other) => std::mem::discriminant(one) == std::mem::discriminant(other),
    }
}
