//! Evaluates a plan on a target.

use std::borrow::Cow;

use seaworthy_base::budget::Budget;
use seaworthy_json_schema::{FailureKind, SchemaFailure};
use seaworthy_yaml::{Kind, Node, Scalar};

use super::{
    NumberComparison, Op, Plan, PlanCheck, PlanLiteral, SchemaNumber, SlotId, TARGET, Types,
};

/// Buffers that are reused for each target.
#[derive(Debug, Default)]
pub(crate) struct PlanRun<'b, 't> {
    /// If it runs out, the results are meaningless.
    budget: Option<&'b Budget>,
    /// The values of the slots, as a stack of the plans being evaluated.
    values: Vec<Option<NodeOrKey<'t>>>,
    /// The pod's security context, which the next target inherits.
    inherited: Option<Node<'t>>,
    /// Every failure, with the schema it breaks.
    pub(crate) failures: Vec<(SchemaNumber, SchemaFailure<'t>)>,
}

/// The fields that a container's security context shares with its pod's (`PodSecurityContext` in `k8s.io/api/core/v1`).
const INHERITED: &[&str] = &[
    "appArmorProfile",
    "runAsGroup",
    "runAsNonRoot",
    "runAsUser",
    "seLinuxOptions",
    "seccompProfile",
    "windowsOptions",
];

/// A node or a key. A key is always a string.
#[derive(Clone, Copy, Debug)]
struct NodeOrKey<'t> {
    node: Node<'t>,
    is_key: bool,
    /// Whether this is a container in place of its missing security context. Only missing fields are reported then.
    is_stand_in: bool,
}

impl<'t> NodeOrKey<'t> {
    fn of(node: Node<'t>) -> Self {
        Self {
            node,
            is_key: false,
            is_stand_in: false,
        }
    }
}

impl<'b, 't> PlanRun<'b, 't> {
    /// Creates a run that counts its work.
    pub(crate) fn within(budget: &'b Budget) -> Self {
        Self {
            budget: Some(budget),
            ..Self::default()
        }
    }

    /// Whether the budget allows these steps.
    fn spend(&self, steps: impl FnOnce() -> usize) -> bool {
        self.budget
            .is_none_or(|budget| budget.spend(steps()).is_ok())
    }

    /// Checks a target, which can inherit a pod's security context, and records the failures.
    pub(crate) fn evaluate(&mut self, plan: &Plan, node: Node<'t>, inherited: Option<Node<'t>>) {
        self.inherited = inherited;
        self.evaluate_part(plan, node);
    }

    fn evaluate_part(&mut self, plan: &Plan, node: Node<'t>) {
        self.evaluate_place(plan, NodeOrKey::of(node));
    }

    /// Whether a target satisfies the plan.
    pub(crate) fn matches(&mut self, plan: &Plan, node: Node<'t>) -> bool {
        self.fits(plan, NodeOrKey::of(node))
    }

    fn evaluate_place(&mut self, plan: &Plan, target: NodeOrKey<'t>) {
        if !self.spend(|| plan.slots.len()) {
            return;
        }
        let base = self.load(plan, target);
        for (index, slot) in plan.slots.iter().enumerate() {
            let Some(place) = self.values[base + index] else {
                continue;
            };
            for check in &slot.checks {
                self.report(check, base, place);
            }
            if let Some(items) = &slot.items {
                for item in place.node.items() {
                    self.evaluate_part(items, item);
                }
            }
        }
        self.values.truncate(base);
    }

    /// Fills the slots.
    fn load(&mut self, plan: &Plan, target: NodeOrKey<'t>) -> usize {
        let base = self.values.len();
        self.values.resize(base + plan.slots.len(), None);
        self.values[base] = Some(target);
        if !target.is_key {
            self.walk(plan, TARGET, base, target.node);
            if let Some(context) = self.inherited.take() {
                self.inherit(plan, base, context);
            }
        }
        base
    }

    /// Fills the slots of the security context that the container leaves empty with the pod's.
    ///
    /// If the container has no security context, missing fields are reported at the container.
    fn inherit(&mut self, plan: &Plan, base: usize, context: Node<'t>) {
        let Some(slot) = plan.slots[TARGET as usize].children.get("securityContext") else {
            return;
        };
        let target = self.values[base];
        for entry in entries(context) {
            let name = entry.key_text().unwrap_or_default();
            let child = plan.slots[slot as usize].children.get(&name);
            let Some(child) = child.filter(|_| INHERITED.contains(&&*name)) else {
                continue;
            };
            if self.values[base + child as usize].is_none() {
                self.values[base + child as usize] = Some(NodeOrKey::of(entry));
                self.walk(plan, child, base, entry);
            }
        }
        let own = &mut self.values[base + slot as usize];
        *own = own.or(target.map(|target| NodeOrKey {
            is_stand_in: true,
            ..target
        }));
    }

    /// The recursion is bounded by the depth of the schemas, not of the document.
    fn walk(&mut self, plan: &Plan, slot: SlotId, base: usize, node: Node<'t>) {
        let children = &plan.slots[slot as usize].children;
        if children.is_empty() || node.kind() != Kind::Mapping || !self.spend(|| node.len()) {
            return;
        }
        for entry in node.entries() {
            let Some(child) = entry.key_text().and_then(|name| children.get(&name)) else {
                continue;
            };
            self.values[base + child as usize] = Some(NodeOrKey::of(entry));
            self.walk(plan, child, base, entry);
        }
    }

    fn report(&mut self, check: &PlanCheck, base: usize, place: NodeOrKey<'t>) {
        if !self.spend(|| steps(&check.op, place)) {
            return;
        }
        match &check.op {
            Op::If(condition, then, otherwise) => {
                let branch = if self.all(condition, base) {
                    then
                } else {
                    otherwise
                };
                for check in branch {
                    if let Some(place) = self.values[base + check.at as usize] {
                        self.report(check, base, place);
                    }
                }
            }
            Op::Each(plan) => place
                .node
                .items()
                .for_each(|item| self.evaluate_part(plan, item)),
            Op::Others(known, plan) => {
                for entry in others(place.node, known) {
                    self.evaluate_part(plan, entry);
                }
            }
            Op::Keys(plan) => {
                for entry in entries(place.node) {
                    if !self.key_fits(plan, entry) {
                        self.fail(check, entry, FailureKind::Forbidden);
                    }
                }
            }
            Op::Required(_) if place.is_stand_in && !self.test(&check.op, base, place) => {
                let missing = FailureKind::Missing("securityContext".to_owned());
                self.fail(check, place.node, missing);
            }
            Op::Required(required) if place.node.kind() == Kind::Mapping => {
                for (slot, name) in required {
                    if self.values[base + *slot as usize].is_none() {
                        self.fail(check, place.node, FailureKind::Missing(name.to_string()));
                    }
                }
            }
            Op::Never => self.fail(check, place.node, FailureKind::Forbidden),
            op if !self.test(op, base, place) => self.fail(check, place.node, FailureKind::Value),
            _ => {}
        }
    }

    fn fail(&mut self, check: &PlanCheck, node: Node<'t>, why: FailureKind) {
        self.failures
            .push((check.schema, SchemaFailure { node, why }));
    }

    /// Whether all checks pass.
    fn all(&mut self, checks: &[PlanCheck], base: usize) -> bool {
        checks
            .iter()
            .all(|check| match self.values[base + check.at as usize] {
                Some(place) => self.test(&check.op, base, place),
                None => true,
            })
    }

    /// Whether a target satisfies a plan. Records no failures.
    fn fits(&mut self, plan: &Plan, target: NodeOrKey<'t>) -> bool {
        if !self.spend(|| plan.slots.len()) {
            return false;
        }
        let base = self.load(plan, target);
        let fits = plan.slots.iter().enumerate().all(|(index, slot)| {
            let Some(place) = self.values[base + index] else {
                return true;
            };
            let holds = slot
                .checks
                .iter()
                .all(|check| self.test(&check.op, base, place));
            holds
                && slot
                    .items
                    .as_ref()
                    .is_none_or(|items| self.items_fit(items, place.node))
        });
        self.values.truncate(base);
        fits
    }

    fn items_fit(&mut self, plan: &Plan, node: Node<'t>) -> bool {
        node.items()
            .all(|node| self.fits(plan, NodeOrKey::of(node)))
    }

    fn key_fits(&mut self, plan: &Plan, entry: Node<'t>) -> bool {
        entry.key().is_none_or(|node| {
            self.fits(
                plan,
                NodeOrKey {
                    is_key: true,
                    ..NodeOrKey::of(node)
                },
            )
        })
    }

    fn test(&mut self, op: &Op, base: usize, place: NodeOrKey<'t>) -> bool {
        let node = place.node;
        match op {
            _ if !self.spend(|| steps(op, place)) => false,
            Op::Required(required) if place.is_stand_in => required
                .iter()
                .all(|(slot, _)| self.values[base + *slot as usize].is_some()),
            Op::Not(checks) => !self.all(checks, base),
            Op::Any(groups) => groups.iter().any(|checks| self.all(checks, base)),
            Op::If(condition, then, otherwise) => {
                let branch = if self.all(condition, base) {
                    then
                } else {
                    otherwise
                };
                self.all(branch, base)
            }
            _ if place.is_stand_in => true,
            Op::Never => false,
            Op::Required(required) => {
                node.kind() != Kind::Mapping
                    || required
                        .iter()
                        .all(|(slot, _)| self.values[base + *slot as usize].is_some())
            }
            Op::Type(types) => types.has(type_of(place)),
            Op::OneOf(literals) => literals.iter().any(|literal| equals(place, literal)),
            Op::Pattern(pattern) => {
                string(place).is_none_or(|text| pattern.matches(&text) == Some(true))
            }
            Op::Within(bound, limit) => {
                number(place).is_none_or(|number| within(number, *bound, *limit))
            }
            Op::Length(limit) => {
                string(place).is_none_or(|text| limit.matches(text.chars().count()))
            }
            Op::Properties(limit) => node.kind() != Kind::Mapping || limit.matches(node.len()),
            Op::Items(limit) => node.kind() != Kind::Sequence || limit.matches(node.len()),
            Op::Each(plan) => self.items_fit(plan, node),
            Op::Contains(plan) => {
                node.kind() != Kind::Sequence
                    || node
                        .items()
                        .any(|node| self.fits(plan, NodeOrKey::of(node)))
            }
            Op::Keys(plan) => entries(node).all(|entry| self.key_fits(plan, entry)),
            Op::Others(known, plan) => {
                others(node, known).all(|node| self.fits(plan, NodeOrKey::of(node)))
            }
        }
    }
}

/// The work of one keyword, without that of the schemas in it.
fn steps(op: &Op, place: NodeOrKey<'_>) -> usize {
    let node = place.node;
    let length = if node.kind() == Kind::Scalar {
        node.raw().len()
    } else {
        0
    };
    let scanning = 1 + length / 16;
    match op {
        Op::Pattern(pattern) => pattern.size().searching(length),
        Op::OneOf(literals) => literals.len() * scanning,
        // Each missing field is a failure.
        Op::Required(required) => 10 * required.len(),
        Op::Others(known, _) => (1 + known.len() / 8) * node.len(),
        Op::Not(checks) | Op::If(checks, ..) => 1 + checks.len(),
        Op::Any(groups) => groups.iter().map(Vec::len).sum(),
        Op::Properties(_) | Op::Items(_) => node.len(),
        _ => scanning,
    }
}

/// The entries of a mapping; none for other nodes.
fn entries(node: Node<'_>) -> impl Iterator<Item = Node<'_>> {
    let mapping = (node.kind() == Kind::Mapping).then_some(node);
    mapping.into_iter().flat_map(Node::entries)
}

fn others<'t>(node: Node<'t>, known: &[Box<str>]) -> impl Iterator<Item = Node<'t>> {
    entries(node).filter(|entry| {
        let name = entry.key_text().unwrap_or_default();
        known.iter().all(|known| **known != *name)
    })
}

fn scalar(place: NodeOrKey<'_>) -> Option<Scalar<'_>> {
    match (place.is_key, place.node.kind()) {
        (true, _) => Some(Scalar::Str(place.node.text())),
        (false, Kind::Scalar) => Some(place.node.scalar()),
        (false, _) => None,
    }
}

fn string(place: NodeOrKey<'_>) -> Option<Cow<'_, str>> {
    match scalar(place)? {
        Scalar::Str(text) => Some(text),
        _ => None,
    }
}

fn number(place: NodeOrKey<'_>) -> Option<f64> {
    match scalar(place)? {
        Scalar::Int(value) => Some(value as f64),
        Scalar::UInt(value) => Some(value as f64),
        Scalar::Float(value) => Some(value),
        _ => None,
    }
}

fn within(number: f64, bound: NumberComparison, limit: f64) -> bool {
    match bound {
        NumberComparison::AtLeast => number >= limit,
        NumberComparison::AtMost => number <= limit,
        NumberComparison::Above => number > limit,
        NumberComparison::Below => number < limit,
    }
}

fn equals(place: NodeOrKey<'_>, literal: &PlanLiteral) -> bool {
    match (literal, scalar(place)) {
        (PlanLiteral::Null, Some(Scalar::Null)) => true,
        (PlanLiteral::Bool(expected), Some(Scalar::Bool(value))) => *expected == value,
        (PlanLiteral::String(expected), Some(Scalar::Str(text))) => **expected == *text,
        (PlanLiteral::Number(expected), _) => number(place) == Some(*expected),
        _ => false,
    }
}

fn type_of(place: NodeOrKey<'_>) -> Types {
    match scalar(place) {
        Some(Scalar::Null) => Types::NULL,
        Some(Scalar::Bool(_)) => Types::BOOLEAN,
        Some(Scalar::Int(_) | Scalar::UInt(_)) => Types::INTEGER,
        Some(Scalar::Float(value)) if value.fract() == 0.0 => Types::INTEGER,
        Some(Scalar::Float(_)) => Types::FRACTION,
        Some(Scalar::Str(_)) => Types::STRING,
        None if place.node.kind() == Kind::Sequence => Types::ARRAY,
        None => Types::OBJECT,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::PlanRun;
    use crate::plan::Plan;
    use seaworthy_json_schema::FailureKind;
    use seaworthy_yaml::{Node, Tree};

    /// Each container, and the expected failure of a rule about its user.
    const PODS: &[(&str, Option<&str>)] = &[
        (
            "{containers: [{name: a}]}",
            Some("missing securityContext in a"),
        ),
        (
            "{securityContext: {runAsNonRoot: true}, containers: [{name: a}]}",
            None,
        ),
        (
            "{securityContext: {fsGroup: 1}, containers: [{name: a}]}",
            Some("missing securityContext in a"),
        ),
        (
            "{securityContext: {runAsNonRoot: true}, containers: [{name: a, securityContext: {runAsUser: 5}}]}",
            None,
        ),
        (
            "{securityContext: {runAsNonRoot: true}, containers: [{name: a, securityContext: {runAsNonRoot: false}}]}",
            Some("value false"),
        ),
        (
            "{securityContext: {runAsNonRoot: no}, containers: [{name: a}]}",
            Some("value no"),
        ),
        (
            "{securityContext: {runAsUser: 5}, containers: [{name: a, securityContext: {runAsUser: 6}}]}",
            Some("missing runAsNonRoot in "),
        ),
    ];

    #[test]
    fn a_container_inherits_of_the_pods_security_context() {
        let schema = json!({
            "required": ["securityContext"],
            "properties": {"securityContext": {"required": ["runAsNonRoot"], "properties": {"runAsNonRoot": {"const": true}}}},
        });
        let plan = Plan::new([(0, &schema)]).unwrap();
        for (text, expected) in PODS {
            let tree = Tree::from_yaml(text);
            let pod = tree.root().unwrap();
            let container = pod
                .get("containers")
                .and_then(|containers| containers.items().next())
                .unwrap();
            let mut run = PlanRun::default();
            run.evaluate(&plan, container, pod.get("securityContext"));
            let found = run.failures.first().map(|(_, failure)| match &failure.why {
                FailureKind::Missing(field) => {
                    let name = failure.node.get("name").map(Node::text).unwrap_or_default();
                    format!("missing {field} in {name}")
                }
                _ => format!("value {}", failure.node.raw()),
            });
            assert_eq!(found.as_deref(), *expected, "{text}");
            assert!(run.failures.len() <= 1, "{text}");
        }
    }
}
