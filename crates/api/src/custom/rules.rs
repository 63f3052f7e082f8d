//! Evaluates `x-kubernetes-validations` on a new object, as `k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel` does.

use std::sync::OnceLock;

use rustc_hash::FxHashSet;
use seaworthy_base::budget::Budget;
use seaworthy_cel::{Bindings, CelType, Expression, ShapeId, Shapes, Truth, TypeScope};
use seaworthy_yaml::{Kind, Node};

use super::lower::{Additional, SchemaId, Schemas, ValueSchema};
use super::shapes;
use crate::walk::{Fault, FaultKind};

/// The step budget per object, plus a budget per node.
const STEPS: usize = 20_000;
const STEPS_PER_NODE: usize = 500;

/// The number of characters shown of a rule without a message.
const SHOWN: usize = 200;

/// The source of a CEL rule.
#[derive(Debug, Default)]
pub(super) struct CelRule {
    pub(super) rule: Box<str>,
    pub(super) message: Option<Box<str>>,
    pub(super) message_expression: Option<Box<str>>,
    pub(super) field_path: Option<Box<str>>,
    /// `optionalOldSelf`: the rule also applies to new objects, although it uses `oldSelf`.
    pub(super) has_optional_old_self: bool,
    program: OnceLock<Option<CompiledCelRule>>,
}

/// A compiled rule.
#[derive(Debug)]
pub(super) struct CompiledCelRule {
    pub(super) rule: Expression,
    message: Option<Expression>,
}

/// The data for evaluating the rules of a kind.
#[derive(Debug)]
pub(super) struct CelRules {
    pub(super) shapes: Shapes,
    /// Whether each schema or one of its descendants has a rule.
    is_ruled: Vec<bool>,
}

impl CelRules {
    /// Returns `None` if there are no rules.
    pub(super) fn of(schemas: &[ValueSchema]) -> Option<Self> {
        // Children have a higher index than their parent.
        let mut is_ruled = vec![false; schemas.len()];
        for (id, schema) in schemas.iter().enumerate().rev() {
            let holds =
                !schema.rules.is_empty() || below(schema).any(|id| is_ruled.get(id) == Some(&true));
            if let Some(place) = is_ruled.get_mut(id) {
                *place = holds;
            }
        }
        (is_ruled.first() == Some(&true)).then(|| Self {
            shapes: shapes::of(schemas),
            is_ruled,
        })
    }

    pub(super) fn has_rules(&self, id: SchemaId) -> bool {
        self.is_ruled.get(id) == Some(&true)
    }
}

fn below(schema: &ValueSchema) -> impl Iterator<Item = SchemaId> {
    let additional = match schema.additional {
        Additional::Each(id) => Some(id),
        _ => None,
    };
    let properties = schema.properties.iter().map(|(_, id)| *id);
    let all_of = schema.checks.all_of.iter().copied();
    properties
        .chain(additional)
        .chain(schema.items)
        .chain(all_of)
}

/// Evaluates the rules on an object that is otherwise valid.
pub(super) fn faults<'t>(root: Node<'t>, schemas: &Schemas, rules: &CelRules) -> Vec<Fault<'t>> {
    let mut walk = RuleWalk {
        schemas,
        rules,
        budget: Budget::with_steps(STEPS + STEPS_PER_NODE * size(root)),
        seen: FxHashSet::default(),
        faults: Vec::new(),
    };
    let mut pending = vec![(root, 0)];
    while let Some((node, id)) = pending.pop() {
        let Some(schema) = schemas.get(id).filter(|_| rules.has_rules(id)) else {
            continue;
        };
        if node.alias().is_some() && !walk.seen.insert((node.id(), id)) {
            continue;
        }
        walk.place(node, schema, id);
        let start = pending.len();
        match node.kind() {
            Kind::Mapping => {
                for value in node.entries() {
                    let name = value.key_text().unwrap_or_default();
                    let below = schema.property(&name).or(match schema.additional {
                        Additional::Each(below) => Some(below),
                        _ => None,
                    });
                    // The API server drops `status` if it is a subresource.
                    let is_dropped = id == 0 && name == "status" && schemas.has_status;
                    pending.extend(below.filter(|_| !is_dropped).map(|below| (value, below)));
                }
            }
            Kind::Sequence => {
                let items = schema.items.into_iter();
                pending.extend(items.flat_map(|below| node.items().map(move |item| (item, below))));
            }
            Kind::Scalar => {}
        }
        pending.get_mut(start..).unwrap_or_default().reverse();
    }
    if walk.budget.is_exhausted() {
        walk.faults.push(Fault::over_budget(root));
    }
    walk.faults
}

/// How many nodes the object has, aliases counted once.
fn size(root: Node<'_>) -> usize {
    let (mut count, mut pending) = (0, vec![root]);
    while let Some(node) = pending.pop() {
        count += 1;
        if node.alias().is_none() {
            pending.extend(node.entries());
            pending.extend(node.items());
        }
    }
    count
}

struct RuleWalk<'s, 't> {
    schemas: &'s Schemas,
    rules: &'s CelRules,
    budget: Budget,
    /// Alias targets with their schema, so that each is checked once.
    seen: FxHashSet<(u32, SchemaId)>,
    faults: Vec<Fault<'t>>,
}

impl<'s, 't: 's> RuleWalk<'s, 't> {
    /// Evaluates the rules of one non-null value.
    fn place(&mut self, node: Node<'t>, schema: &'s ValueSchema, id: SchemaId) {
        if node.kind() == Kind::Scalar && node.is_null() {
            return;
        }
        if self.rules.shapes.type_of(id).is_none() {
            return;
        }
        let also = schema
            .checks
            .all_of
            .iter()
            .filter_map(|id| self.schemas.get(*id));
        for rule in schema
            .rules
            .iter()
            .chain(also.flat_map(|schema| &schema.rules))
        {
            if self.budget.spend(1).is_err() {
                return;
            }
            match rule.program(self.rules, id) {
                Some(program) => self.rule(node, id, rule, program),
                None => self.not_evaluated(node),
            }
        }
    }

    fn rule(&mut self, node: Node<'t>, id: ShapeId, rule: &CelRule, program: &CompiledCelRule) {
        // The API server skips a rule with `oldSelf` when it creates an object, unless `optionalOldSelf` is set.
        if program.rule.mentions("oldSelf") && !rule.has_optional_old_self {
            return;
        }
        let mut bindings = Bindings::new(&self.rules.shapes);
        bindings.node("self", node, id);
        bindings.nothing("oldSelf");
        let (place, message) = match program.rule.evaluate(&bindings, &self.budget) {
            Truth::True => return,
            Truth::Unknown => return self.not_evaluated(node),
            Truth::Error(why) => (node, format!("{why}, in the rule: {}", rule.short())),
            Truth::False => (
                rule.place(node),
                rule.message(program, &bindings, &self.budget),
            ),
        };
        self.faults.push(Fault {
            node: place,
            correction: None,
            problem: FaultKind::Unreadable(format!("violates a CRD rule: {message}").into()),
        });
    }

    fn not_evaluated(&mut self, node: Node<'t>) {
        self.faults.push(Fault {
            node,
            correction: None,
            problem: FaultKind::NotEvaluated,
        });
    }
}

impl CelRule {
    /// The compiled rule, for the schema `id` that has it.
    pub(super) fn program(&self, rules: &CelRules, id: SchemaId) -> Option<&CompiledCelRule> {
        self.program
            .get_or_init(|| self.compiled(&rules.shapes, &rules.shapes.type_of(id)?))
            .as_ref()
    }

    /// The message for a failure.
    pub(super) fn message(
        &self,
        program: &CompiledCelRule,
        bindings: &Bindings<'_>,
        budget: &Budget,
    ) -> String {
        let own = program
            .message
            .as_ref()
            .and_then(|message| message.text(bindings, budget));
        // The API server falls back to `message` if `messageExpression` fails, is blank or has a line break.
        let own = own
            .as_deref()
            .map(str::trim)
            .filter(|text| !text.is_empty() && !text.contains('\n'));
        own.map_or_else(|| self.short(), str::to_owned)
    }

    pub(super) fn lowered(node: Node<'_>) -> Option<Self> {
        let text = |name: &str| {
            let text = node.get(name).and_then(Node::as_str)?;
            (!text.trim().is_empty()).then(|| text.into())
        };
        Some(Self {
            rule: text("rule")?,
            message: text("message"),
            message_expression: text("messageExpression"),
            field_path: text("fieldPath"),
            has_optional_old_self: node.bool_at("optionalOldSelf") == Some(true),
            program: OnceLock::new(),
        })
    }

    /// Returns `None` if the rule is invalid or unsupported.
    fn compiled(&self, shapes: &Shapes, of: &CelType) -> Option<CompiledCelRule> {
        let typed = |text: &str, wanted: fn(&CelType) -> bool| {
            let expression = Expression::parse(text).ok()?;
            let found = expression
                .type_in(scope(shapes, &variables(of, self.has_optional_old_self)))
                .ok()?;
            wanted(&found).then_some(expression)
        };
        Some(CompiledCelRule {
            rule: typed(&self.rule, |of| matches!(of, CelType::Bool))?,
            message: self
                .message_expression
                .as_ref()
                .and_then(|text| typed(text, |of| matches!(of, CelType::String))),
        })
    }

    /// Returns the rule's message, or else its shortened expression.
    fn short(&self) -> String {
        match &self.message {
            Some(message) => message.trim().to_owned(),
            None => {
                let rule = self.rule.split_whitespace().collect::<Vec<_>>().join(" ");
                match rule.char_indices().nth(SHOWN) {
                    Some((end, _)) => format!("`{}…`", rule.get(..end).unwrap_or_default()),
                    None => format!("`{rule}`"),
                }
            }
        }
    }

    /// Follows `fieldPath` as far as the fields exist.
    fn place<'t>(&self, node: Node<'t>) -> Node<'t> {
        let steps = self.field_path.as_deref().map(steps).unwrap_or_default();
        let mut place = node;
        for step in steps {
            match place.get_written(&step) {
                Some(below) => place = below,
                None => break,
            }
        }
        place
    }
}

/// The variables of a rule.
pub(super) fn variables(of: &CelType, has_optional_old_self: bool) -> [(&'static str, CelType); 2] {
    let old = if has_optional_old_self {
        CelType::Optional(of.clone().into())
    } else {
        of.clone()
    };
    [("self", of.clone()), ("oldSelf", old)]
}

/// A stored CRD can use all CEL functions.
fn scope<'s>(shapes: &'s Shapes, variables: &'s [(&'s str, CelType)]) -> TypeScope<'s> {
    TypeScope {
        shapes,
        variables,
        minor: u8::MAX,
    }
}

/// `.spec['a.b'].c`
fn steps(path: &str) -> Vec<String> {
    let mut steps = Vec::new();
    let mut rest = path;
    while !rest.is_empty() {
        let (step, behind) = if let Some(quoted) = rest.strip_prefix("['") {
            quoted.split_once("']").unwrap_or((quoted, ""))
        } else {
            let name = rest.strip_prefix('.').unwrap_or(rest);
            name.split_at(name.find(['.', '[']).unwrap_or(name.len()))
        };
        if step.is_empty() {
            break;
        }
        steps.push(step.to_owned());
        rest = behind;
    }
    steps
}
