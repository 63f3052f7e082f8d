//! Transition rules: the `x-kubernetes-validations` that compare an object with its previous version, `oldSelf`.
//!
//! <https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#transition-rules>

use rustc_hash::FxHashMap;
use seaworthy_base::budget::Budget;
use seaworthy_cel::{Bindings, Truth};
use seaworthy_yaml::Node;

use super::lower::{Additional, ListType, SchemaId, Schemas, ValueSchema};
use super::rules::{CelRule, CelRules};
use crate::update::{Refusal, RefusalReason, Stored};

/// Limits for one object.
const MAX_STEPS: usize = 2_000_000;
const MAX_FIELDS: usize = 100_000;

/// A field on both sides. A side that is `None` has the default of the schema.
#[derive(Clone, Copy)]
struct TransitionField<'t> {
    old: Option<Node<'t>>,
    new: Option<Node<'t>>,
    parent: Node<'t>,
    schema: SchemaId,
}

/// The rules that fail for an update.
pub(super) fn refusals<'t>(
    old: Node<'t>,
    new: Node<'t>,
    schemas: &Schemas,
    rules: &CelRules,
) -> Vec<Refusal<'t>> {
    let (budget, mut refusals) = (Budget::with_steps(MAX_STEPS), Vec::<Refusal<'t>>::new());
    let mut fields = vec![TransitionField {
        old: Some(old),
        new: Some(new),
        parent: new,
        schema: 0,
    }];
    let mut next = 0;
    while let Some(&field) = fields.get(next).filter(|_| fields.len() < MAX_FIELDS) {
        next += 1;
        let Some(schema) = schemas
            .get(field.schema)
            .filter(|_| rules.has_rules(field.schema))
        else {
            continue;
        };
        for message in schema
            .rules
            .iter()
            .filter_map(|rule| failure(rule, field, schema, rules, &budget))
        {
            let node = field.changed_node(&message);
            if refusals.iter().all(|other| other.node.id() != node.id()) {
                refusals.push(Refusal {
                    field: node.key_text().unwrap_or_default().into(),
                    node,
                    reason: RefusalReason::Rule(message),
                });
            }
        }
        if let (Some(old), Some(new)) = (field.old, field.new) {
            let status = schema
                .property("status")
                .filter(|_| field.schema == 0 && schemas.has_status);
            let is_written = |child: &TransitionField<'_>| {
                child.old.or(child.new).is_some() && Some(child.schema) != status
            };
            fields.extend(children(old, new, schema).into_iter().filter(is_written));
        }
    }
    refusals
}

/// The message of a transition rule that fails.
fn failure(
    rule: &CelRule,
    field: TransitionField<'_>,
    schema: &ValueSchema,
    rules: &CelRules,
    budget: &Budget,
) -> Option<String> {
    let program = rule
        .rule
        .contains("oldSelf")
        .then(|| rule.program(rules, field.schema))??;
    let mut bindings = Bindings::new(&rules.shapes);
    for (name, node) in [("self", field.new), ("oldSelf", field.old)] {
        match node {
            Some(node) => bindings.node(name, node, field.schema),
            None => bindings.json(name, schema.default.as_ref()?, field.schema),
        }
    }
    if rule.has_optional_old_self {
        bindings.make_last_optional();
    }
    matches!(
        program.rule.evaluate(&bindings, budget),
        Truth::False | Truth::Error(_)
    )
    .then(|| rule.message(program, &bindings, budget))
}

/// The fields that correspond to each other. Only the items of a list with keys do.
fn children<'t>(old: Node<'t>, new: Node<'t>, schema: &ValueSchema) -> Vec<TransitionField<'t>> {
    let field = |old, value, schema| TransitionField {
        old,
        new: value,
        parent: new,
        schema,
    };
    match (&schema.list, schema.items, schema.additional) {
        (ListType::Map(keys), Some(id), _) => {
            let key = |item: Node<'t>| {
                Vec::from_iter(keys.iter().map(|key| item.get(key).map(Node::text)))
            };
            let before: FxHashMap<_, _> = old.items().map(|item| (key(item), item)).collect();
            new.items()
                .filter_map(|item| Some(field(Some(*before.get(&key(item))?), Some(item), id)))
                .collect()
        }
        (.., Additional::Each(id)) => {
            let before: FxHashMap<_, _> = old
                .entries()
                .map(|value| (value.key_text(), value))
                .collect();
            new.entries()
                .filter_map(|value| {
                    Some(field(
                        Some(*before.get(&value.key_text())?),
                        Some(value),
                        id,
                    ))
                })
                .collect()
        }
        _ => schema
            .properties
            .iter()
            .map(|(name, id)| field(old.get(name), new.get(name), *id))
            .collect(),
    }
}

impl<'t> TransitionField<'t> {
    /// The changed value below this field that the message names, or else the first one.
    fn changed_node(self, message: &str) -> Node<'t> {
        let differences = self
            .old
            .zip(self.new)
            .map(|(old, new)| Stored::new(new, 0).differences(&Stored::new(old, 0), ""));
        let differences = differences.unwrap_or_default();
        let named = differences.iter().find(|difference| {
            difference
                .path
                .split(['.', '['])
                .any(|key| key != "spec" && message.contains(key))
        });
        named
            .or(differences.first())
            .map(|difference| difference.node)
            .or(self.new)
            .unwrap_or(self.parent)
    }
}
