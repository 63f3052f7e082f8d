//! From schemas to a plan.

use serde_json::{Map, Value};

use super::{
    Limit, NumberComparison, Op, PathSlot, Pattern, Plan, PlanCheck, PlanLiteral, SchemaNumber,
    SlotId, TARGET, Types,
};

impl Plan {
    /// A plan of these schemas.
    ///
    /// # Errors
    /// The first keyword that a plan cannot express.
    pub(crate) fn new<'v>(
        schemas: impl IntoIterator<Item = (SchemaNumber, &'v Value)>,
    ) -> PlanResult<Self, String> {
        let mut plan = Self::empty();
        for (id, schema) in schemas {
            plan.add(id, schema)?;
        }
        plan.finish();
        Ok(plan)
    }

    /// Whether a plan can express the schema.
    pub(crate) fn expresses(schema: &Value) -> bool {
        Self::empty().add(0, schema).is_ok()
    }

    /// An empty plan.
    pub(crate) fn without_checks() -> Self {
        Self::empty()
    }

    fn empty() -> Self {
        Self {
            slots: vec![PathSlot::default()],
        }
    }

    fn of(id: SchemaNumber, schema: &Value) -> PlanResult<Self, String> {
        Self::new([(id, schema)])
    }

    fn add(&mut self, id: SchemaNumber, schema: &Value) -> PlanResult<(), String> {
        let mut checks = Vec::new();
        let mut compiler = Compiler {
            plan: self,
            id,
            is_shared: true,
        };
        compiler.schema(TARGET, schema, &mut checks)?;
        for check in checks {
            self.slots[check.at as usize].checks.push(check);
        }
        Ok(())
    }

    /// Builds the tables, here and in the plans for items.
    fn finish(&mut self) {
        for slot in &mut self.slots {
            slot.children.build();
            if let Some(items) = &mut slot.items {
                items.finish();
            }
        }
    }

    /// The slot one property below another.
    fn child(&mut self, slot: SlotId, name: &str) -> SlotId {
        if let Some(child) = self.slots[slot as usize].children.find(name) {
            return child;
        }
        let child = self.slots.len() as SlotId;
        self.slots.push(PathSlot::default());
        self.slots[slot as usize].children.add(name, child);
        child
    }
}

/// Puts one schema into a plan.
struct Compiler<'p> {
    plan: &'p mut Plan,
    id: SchemaNumber,
    /// Whether the current schema is unconditional, so that `items` can share the walk with other schemas.
    is_shared: bool,
}

type PlanResult<T = (), E = String> = std::result::Result<T, E>;

impl Compiler<'_> {
    fn schema(&mut self, at: SlotId, schema: &Value, out: &mut Vec<PlanCheck>) -> PlanResult {
        let fields = match schema {
            Value::Bool(true) => return Ok(()),
            Value::Bool(false) => {
                out.push(self.check(at, Op::Never));
                return Ok(());
            }
            Value::Object(fields) => fields,
            other => return Err(format!("{other} is not a schema")),
        };
        for (keyword, value) in fields {
            self.keyword(at, keyword, value, fields, out)?;
        }
        Ok(())
    }

    fn keyword(
        &mut self,
        at: SlotId,
        keyword: &str,
        value: &Value,
        fields: &Map<String, Value>,
        out: &mut Vec<PlanCheck>,
    ) -> PlanResult {
        let op = match keyword {
            "properties" => return self.properties(at, value, out),
            "allOf" => {
                return list(value)?
                    .iter()
                    .try_for_each(|schema| self.schema(at, schema, out));
            }
            "items" if self.is_shared => return self.shared_items(at, value),
            "then" | "else" => return Ok(()),
            "if" => self.condition(at, value, fields)?,
            "not" => Op::Not(self.group(at, value)?),
            "anyOf" => Op::Any(
                list(value)?
                    .iter()
                    .map(|schema| self.group(at, schema))
                    .collect::<PlanResult<_>>()?,
            ),
            "items" => Op::Each(Plan::of(self.id, value)?),
            "contains" => Op::Contains(Plan::of(self.id, value)?),
            "propertyNames" => Op::Keys(Plan::of(self.id, value)?),
            "additionalProperties" => self.others(value, fields)?,
            "required" => self.required(at, value)?,
            "type" => Op::Type(types(value)?),
            "const" => Op::OneOf(vec![literal(value)?]),
            "enum" => Op::OneOf(
                list(value)?
                    .iter()
                    .map(literal)
                    .collect::<PlanResult<_>>()?,
            ),
            "pattern" => Op::Pattern(Pattern::new(text(value)?)),
            "minimum" => Op::Within(NumberComparison::AtLeast, number(value)?),
            "maximum" => Op::Within(NumberComparison::AtMost, number(value)?),
            "exclusiveMinimum" => Op::Within(NumberComparison::Above, number(value)?),
            "exclusiveMaximum" => Op::Within(NumberComparison::Below, number(value)?),
            "minLength" => Op::Length(Limit::AtLeast(count(value)?)),
            "maxLength" => Op::Length(Limit::AtMost(count(value)?)),
            "minProperties" => Op::Properties(Limit::AtLeast(count(value)?)),
            "maxProperties" => Op::Properties(Limit::AtMost(count(value)?)),
            "minItems" => Op::Items(Limit::AtLeast(count(value)?)),
            "maxItems" => Op::Items(Limit::AtMost(count(value)?)),
            other => return Err(format!("a plan does not support `{other}`")),
        };
        out.push(self.check(at, op));
        Ok(())
    }

    fn check(&self, at: SlotId, op: Op) -> PlanCheck {
        PlanCheck {
            schema: self.id,
            at,
            op,
        }
    }

    fn properties(&mut self, at: SlotId, value: &Value, out: &mut Vec<PlanCheck>) -> PlanResult {
        for (name, schema) in object(value)? {
            let child = self.plan.child(at, name);
            self.schema(child, schema, out)?;
        }
        Ok(())
    }

    fn shared_items(&mut self, at: SlotId, value: &Value) -> PlanResult {
        let items = &mut self.plan.slots[at as usize].items;
        items
            .get_or_insert_with(|| Box::new(Plan::empty()))
            .add(self.id, value)
    }

    fn required(&mut self, at: SlotId, value: &Value) -> PlanResult<Op> {
        let mut required = Vec::new();
        for name in list(value)? {
            let name = text(name)?;
            required.push((self.plan.child(at, name), name.into()));
        }
        Ok(Op::Required(required))
    }

    fn condition(
        &mut self,
        at: SlotId,
        value: &Value,
        fields: &Map<String, Value>,
    ) -> PlanResult<Op> {
        let condition = self.group(at, value)?;
        let mut branch = |name| {
            fields
                .get(name)
                .map_or(Ok(Vec::new()), |schema| self.group(at, schema))
        };
        Ok(Op::If(condition, branch("then")?, branch("else")?))
    }

    fn others(&self, value: &Value, fields: &Map<String, Value>) -> PlanResult<Op> {
        let known = match fields.get("properties") {
            Some(properties) => object(properties)?
                .keys()
                .map(|name| name.as_str().into())
                .collect(),
            None => Vec::new(),
        };
        Ok(Op::Others(known, Plan::of(self.id, value)?))
    }

    /// Compiles checks that run only as part of their keyword.
    fn group(&mut self, at: SlotId, schema: &Value) -> PlanResult<Vec<PlanCheck>> {
        let mut checks = Vec::new();
        let outer = std::mem::replace(&mut self.is_shared, false);
        let compiled = self.schema(at, schema, &mut checks);
        self.is_shared = outer;
        compiled.map(|()| checks)
    }
}

fn list(value: &Value) -> PlanResult<&Vec<Value>> {
    value
        .as_array()
        .ok_or_else(|| format!("{value} is not a list"))
}

fn object(value: &Value) -> PlanResult<&Map<String, Value>> {
    value
        .as_object()
        .ok_or_else(|| format!("{value} is not a mapping"))
}

fn text(value: &Value) -> PlanResult<&str> {
    value
        .as_str()
        .ok_or_else(|| format!("{value} is not a string"))
}

fn number(value: &Value) -> PlanResult<f64> {
    value
        .as_f64()
        .ok_or_else(|| format!("{value} is not a number"))
}

fn count(value: &Value) -> PlanResult<usize> {
    let count = value.as_u64().and_then(|count| usize::try_from(count).ok());
    count.ok_or_else(|| format!("{value} is not a count"))
}

fn literal(value: &Value) -> PlanResult<PlanLiteral> {
    Ok(match value {
        Value::Null => PlanLiteral::Null,
        Value::Bool(value) => PlanLiteral::Bool(*value),
        Value::Number(_) => PlanLiteral::Number(number(value)?),
        Value::String(text) => PlanLiteral::String(text.as_str().into()),
        other => return Err(format!("a plan cannot compare {other}")),
    })
}

fn types(value: &Value) -> PlanResult<Types> {
    let words = match value {
        Value::Array(words) => words.as_slice(),
        one => std::slice::from_ref(one),
    };
    words.iter().try_fold(Types::default(), |types, word| {
        Ok(types.with(match text(word)? {
            "null" => Types::NULL,
            "boolean" => Types::BOOLEAN,
            "integer" => Types::INTEGER,
            "number" => Types::INTEGER.with(Types::FRACTION),
            "string" => Types::STRING,
            "array" => Types::ARRAY,
            "object" => Types::OBJECT,
            other => return Err(format!("`{other}` is not a type")),
        }))
    })
}
