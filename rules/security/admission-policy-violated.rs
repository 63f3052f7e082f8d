//! Objects that an admission policy of the same set denies.

use seaworthy_api::variables;
use seaworthy_base::budget::Budget;
use seaworthy_cel::{Bindings, Expression, Truth};
use seaworthy_engine::{SetContext, ViolationBuilder};
use seaworthy_model::{Object, ObjectSet};
use seaworthy_yaml::Node;
use serde_json::json;

use super::admission_match::{AdmissionIndex, AdmittedObject, selects};

/// Maximum number of policies, and of bindings per policy, because the work is quadratic.
const MAX_POLICIES: usize = 64;
const MAX_BINDINGS: usize = 16;
/// Maximum number of parameter objects to use and to search.
const MAX_PARAMS: usize = 16;
const MAX_CHOSEN: usize = 256;

/// Maximum evaluation steps per policy and object.
const STEPS: usize = 20_000;

pub(crate) fn check(context: &SetContext) {
    let all: Vec<_> = objects_of_kind(context, "ValidatingAdmissionPolicyBinding").collect();
    if all.is_empty() {
        return;
    }
    let admission_index = AdmissionIndex::of(context);
    for (index, policy) in objects_of_kind(context, "ValidatingAdmissionPolicy").take(MAX_POLICIES)
    {
        let Some(policy) = AdmissionPolicy::read(index, policy) else {
            continue;
        };
        let own = all.iter().filter(|(_, binding)| {
            text(binding.root, "/spec/policyName") == context.objects[index].name
                && denies(binding.root)
        });
        let bindings: Vec<_> = own
            .take(MAX_BINDINGS)
            .map(|(_, binding)| policy.bound(context, binding))
            .collect();
        // Admission policies do not apply to policies.
        let objects = context.indexed().filter(|(_, object)| {
            !bindings.is_empty() && object.group() != "admissionregistration.k8s.io"
        });
        for (at, object) in objects {
            let created = admission_index.created(object);
            bindings
                .iter()
                .find_map(|bound| policy.violation(context, at, &created, bound));
        }
    }
}

fn objects_of_kind<'s, 't>(
    set: &'s ObjectSet<'t>,
    kind: &'static str,
) -> impl Iterator<Item = (usize, &'s Object<'t>)> {
    let objects = set.indexed();
    objects.filter(move |(_, object)| object.is("admissionregistration.k8s.io", kind))
}

fn text(root: Node, pointer: &str) -> String {
    root.text_or_empty(pointer).into_owned()
}

fn denies(binding: Node) -> bool {
    let actions = binding.at("/spec/validationActions");
    actions.is_some_and(|actions| actions.items().any(|action| action.text() == "Deny"))
}

/// A policy with parsed expressions.
struct AdmissionPolicy<'t> {
    index: usize,
    spec: Node<'t>,
    constraints: Node<'t>,
    conditions: Vec<Expression>,
    variables: Vec<(String, Expression)>,
    validations: Vec<PolicyValidation<'t>>,
    /// Whether evaluation errors admit the object.
    ignores_failures: bool,
}

/// A binding and its candidate parameter objects.
struct Binding<'s, 't> {
    resources: Option<Node<'t>>,
    /// Taken from the binding's namespace, or else from the checked object's.
    params: Option<Vec<&'s Object<'t>>>,
    namespace: Option<String>,
}

struct PolicyValidation<'t> {
    written: Node<'t>,
    expression: Expression,
    message: Option<String>,
    message_expression: Option<Expression>,
}

impl<'t> AdmissionPolicy<'t> {
    /// Returns `None` if an expression cannot be parsed.
    fn read(index: usize, policy: &Object<'t>) -> Option<Self> {
        let spec = policy.root.get("spec")?;
        let parsed =
            |owner: Node, field: &str| Expression::parse(&owner.get(field)?.as_str()?).ok();
        let items = |list: &str| spec.items_at(list);
        Some(Self {
            index,
            spec,
            constraints: spec.get("matchConstraints")?,
            conditions: items("matchConditions")
                .map(|condition| parsed(condition, "expression"))
                .collect::<Option<_>>()?,
            variables: items("variables")
                .map(|variable| {
                    let name = text(variable, "/name");
                    Some((format!("variables.{name}"), parsed(variable, "expression")?))
                })
                .collect::<Option<_>>()?,
            validations: items("validations")
                .map(|validation| {
                    let message = text(validation, "/message");
                    Some(PolicyValidation {
                        written: validation.get("expression")?,
                        expression: parsed(validation, "expression")?,
                        message: Some(message.trim().to_owned()).filter(|text| !text.is_empty()),
                        message_expression: parsed(validation, "messageExpression"),
                    })
                })
                .collect::<Option<_>>()?,
            ignores_failures: text(spec, "/failurePolicy") == "Ignore",
        })
    }

    /// Resolves a binding's parameters.
    fn bound<'s>(&self, set: &'s ObjectSet<'t>, binding: &Object<'t>) -> Binding<'s, 't> {
        let kind = self.spec.get("paramKind");
        let namespace = text(binding.root, "/spec/paramRef/namespace");
        Binding {
            resources: binding.root.at("/spec/matchResources"),
            params: kind.map(|kind| params(set, kind, binding)),
            namespace: Some(namespace).filter(|namespace| !namespace.is_empty()),
        }
    }

    /// The first validation that the object fails under this binding.
    fn violation<'c>(
        &self,
        context: &'c SetContext<'_, 't>,
        at: usize,
        created: &AdmittedObject<'_, 't>,
        bound: &Binding<'_, 't>,
    ) -> Option<ViolationBuilder<'c>> {
        let is_chosen = created.is_chosen_by(self.constraints)
            && bound
                .resources
                .is_none_or(|constraints| created.is_chosen_by(constraints));
        if !is_chosen {
            return None;
        }
        let namespace = bound.namespace.as_deref().or(created.namespace.as_deref());
        let params = match &bound.params {
            None => vec![None],
            Some(params) => {
                let there = params.iter().filter(|object| {
                    object.namespace.is_none() || object.namespace.as_deref() == namespace
                });
                there.take(MAX_PARAMS).map(|object| Some(*object)).collect()
            }
        };
        let failed = params
            .into_iter()
            .find_map(|params| self.failed(created, params));
        let (validation, message) = failed?;
        let object = created.object;
        let mark = object.root.at("/metadata/name").unwrap_or(object.root);
        let policy = &context.objects[self.index].name;
        let message = format!("policy `{policy}` denies {object}: {message}");
        let violation = context
            .report((at, mark), message)
            .label((self.index, validation), "this validation fails");
        Some(violation)
    }

    /// Returns the failing validation and its message.
    fn failed(
        &self,
        created: &AdmittedObject<'_, 't>,
        params: Option<&Object<'t>>,
    ) -> Option<(Node<'t>, String)> {
        let known = variables();
        let request = request(created);
        let mut bindings = Bindings::new(&known.shapes);
        bind(&mut bindings, created, &request, params);
        let budget = Budget::with_steps(STEPS);
        for condition in &self.conditions {
            match condition.evaluate(&bindings, &budget) {
                Truth::True => {}
                Truth::False | Truth::Error(_) | Truth::Unknown => return None,
            }
        }
        for (name, expression) in &self.variables {
            bindings.expression(name, expression, &budget);
        }
        self.validations.iter().find_map(|validation| {
            let said = match validation.expression.evaluate(&bindings, &budget) {
                Truth::True | Truth::Unknown => return None,
                Truth::Error(_) if self.ignores_failures => return None,
                Truth::Error(why) => why,
                Truth::False => validation.describe(&bindings, &budget),
            };
            Some((validation.written, said))
        })
    }
}

impl PolicyValidation<'_> {
    fn describe(&self, bindings: &Bindings, budget: &Budget) -> String {
        let expression = self.message_expression.as_ref();
        let evaluated = expression.and_then(|expression| expression.text(bindings, budget));
        let evaluated = evaluated.filter(|text| !text.trim().is_empty() && !text.contains('\n'));
        evaluated
            .or_else(|| self.message.clone())
            .unwrap_or_else(|| format!("failed expression: {}", self.written.text().trim()))
    }
}

/// Returns a binding's candidates for `params`, in all namespaces.
fn params<'s, 't>(
    set: &'s ObjectSet<'t>,
    kind: Node<'t>,
    binding: &Object<'t>,
) -> Vec<&'s Object<'t>> {
    let (api_version, kind) = (text(kind, "/apiVersion"), text(kind, "/kind"));
    let name = text(binding.root, "/spec/paramRef/name");
    let selector = binding.root.at("/spec/paramRef/selector");
    let is_chosen = |object: &&Object<'t>| {
        object.api_version == api_version
            && object.kind == kind
            && match selector {
                Some(_) if name.is_empty() => selects(selector, object.root.get("metadata")),
                _ => !name.is_empty() && object.name == name,
            }
    };
    let chosen = set.objects.iter().filter(is_chosen);
    chosen.take(MAX_CHOSEN).collect()
}

/// Returns the known parts of the request that creates the object.
fn request(created: &AdmittedObject) -> serde_json::Value {
    let object = created.object;
    let (group, version) = object
        .api_version
        .split_once('/')
        .unwrap_or(("", &object.api_version));
    let kind = json!({ "group": group, "version": version, "kind": object.kind });
    let resource = json!({ "group": group, "version": version, "resource": created.resource });
    json!({
        "kind": kind,
        "resource": resource,
        "requestKind": kind,
        "requestResource": resource,
        "name": object.name,
        "namespace": created.namespace,
        "operation": "CREATE",
        "dryRun": false,
    })
}

/// Binds the admission variables. Values that need a cluster are unknown.
fn bind<'v, 't: 'v>(
    bindings: &mut Bindings<'v>,
    created: &AdmittedObject<'_, 't>,
    request: &'v serde_json::Value,
    params: Option<&Object<'t>>,
) {
    let known = variables();
    let object = created.object;
    let shape = |object: &Object| {
        known.named(if object.is_builtin() {
            "builtin"
        } else {
            "custom"
        })
    };
    bindings.node("object", object.root, shape(object));
    bindings.null("oldObject");
    bindings.json("request", request, known.named("dyn"));
    for unknown in [
        "request.userInfo",
        "request.options",
        "request.uid",
        "authorizer",
        "authorizer.requestResource",
    ] {
        bindings.unknown(unknown);
    }
    if created.is_namespaced && created.namespace.is_none() {
        bindings.unknown("request.namespace");
    }
    if created.resource.is_none() {
        bindings.unknown("request.resource");
        bindings.unknown("request.requestResource");
    }
    match params {
        Some(params) => bindings.node("params", params.root, shape(params)),
        None => bindings.null("params"),
    }
    match created.space {
        Some(namespace) => bindings.node("namespaceObject", namespace.root, known.named("builtin")),
        None if created.is_namespaced => bindings.unknown("namespaceObject"),
        None => bindings.null("namespaceObject"),
    }
}
