//! Compiles many schemas into one plan, so that each mapping of a target is walked only once.
//!
//! A plan covers the common part of JSON Schema; `json_schema` handles the rest and is the reference in tests.
//! Each path of property names gets a slot. The checks of an empty slot are skipped, as `properties` requires.

mod compile;
mod names;
#[cfg(test)]
mod oracle;
mod run;

use names::PropertyNames;
pub(super) use run::PlanRun;

use seaworthy_base::value::pattern::Pattern;

/// Which schema a check came from: the caller's number for it.
pub(super) type SchemaNumber = u32;

/// The index of a slot in its plan.
type SlotId = u32;

/// The target itself.
const TARGET: SlotId = 0;

/// Checks, grouped by the path that they apply to.
#[derive(Debug)]
pub(super) struct Plan {
    slots: Vec<PathSlot>,
}

/// One path of property names below the target.
#[derive(Debug, Default)]
struct PathSlot {
    /// The slots one property further.
    children: PropertyNames,
    checks: Vec<PlanCheck>,
    /// The plan for each item of a list at this path.
    items: Option<Box<Plan>>,
}

#[derive(Debug)]
struct PlanCheck {
    schema: SchemaNumber,
    at: SlotId,
    op: Op,
}

/// One keyword of a schema.
#[derive(Debug)]
enum Op {
    /// `false`.
    Never,
    /// `required`: these properties, by slot and name.
    Required(Vec<(SlotId, Box<str>)>),
    /// `type`.
    Type(Types),
    /// `const`, `enum`.
    OneOf(Vec<PlanLiteral>),
    /// `pattern`.
    Pattern(Pattern),
    /// `minimum`, `maximum` and their exclusive forms.
    Within(NumberComparison, f64),
    /// `minLength`, `maxLength`: characters of a string.
    Length(Limit),
    /// `minProperties`, `maxProperties`.
    Properties(Limit),
    /// `minItems`, `maxItems`.
    Items(Limit),
    /// `not`.
    Not(Vec<PlanCheck>),
    /// `anyOf`.
    Any(Vec<Vec<PlanCheck>>),
    /// `if`, `then`, `else`.
    If(Vec<PlanCheck>, Vec<PlanCheck>, Vec<PlanCheck>),
    /// `items` inside a conditional keyword.
    Each(Plan),
    /// `contains`.
    Contains(Plan),
    /// `propertyNames`.
    Keys(Plan),
    /// `additionalProperties`: the excluded names, and the plan for all others.
    Others(Vec<Box<str>>, Plan),
}

/// JSON's types; `number` includes `integer`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Types(u8);

impl Types {
    const NULL: Self = Self(1);
    const BOOLEAN: Self = Self(2);
    const INTEGER: Self = Self(4);
    const FRACTION: Self = Self(8);
    const STRING: Self = Self(16);
    const ARRAY: Self = Self(32);
    const OBJECT: Self = Self(64);

    const fn with(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    const fn has(self, other: Self) -> bool {
        self.0 & other.0 != 0
    }
}

#[derive(Clone, Debug, PartialEq)]
enum PlanLiteral {
    Null,
    Bool(bool),
    Number(f64),
    String(Box<str>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum NumberComparison {
    AtLeast,
    AtMost,
    Above,
    Below,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Limit {
    AtLeast(usize),
    AtMost(usize),
}

impl Limit {
    const fn matches(self, count: usize) -> bool {
        match self {
            Self::AtLeast(least) => count >= least,
            Self::AtMost(most) => count <= most,
        }
    }
}
