//! Matches a node against one schema, with a plan if possible and otherwise with `json_schema`.

use seaworthy_base::budget::Budget;
use seaworthy_json_schema::Schema;
use seaworthy_yaml::Node;
use serde_json::Value;

use super::plan::{Plan, PlanRun};

/// A condition over a node.
#[derive(Debug)]
pub(super) enum SchemaMatcher {
    Plan(Plan),
    Schema(Box<Schema>),
}

impl SchemaMatcher {
    /// Compiles a schema.
    pub(super) fn new(schema: &Value) -> Result<Self, String> {
        match Plan::new([(0, schema)]) {
            Ok(plan) => Ok(Self::Plan(plan)),
            Err(_) => Ok(Self::Schema(Box::new(Schema::new(schema)?))),
        }
    }

    /// Whether the node satisfies it. It is false if the budget runs out.
    pub(super) fn matches(&self, node: Node<'_>, budget: &Budget) -> bool {
        match self {
            Self::Plan(plan) => {
                PlanRun::within(budget).matches(plan, node) && !budget.is_exhausted()
            }
            Self::Schema(schema) => schema.charge(node, budget).is_ok() && schema.matches(node),
        }
    }
}
