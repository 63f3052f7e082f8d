//! Expressions that the API server must be able to compile: those of admission policies, of webhooks and of device selectors.

use seaworthy_base::value::placeholder;
use seaworthy_cel::{CelType, CompileError, Expression, Shapes, TypeScope};
use seaworthy_yaml::Node;

use super::read::{has, list, text};
use super::validator::Validator;
use crate::variables::variables;

/// Compiles the conditions, validations and variables of a policy.
pub(super) fn policy<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    let has_params = has(spec, "paramKind");
    conditions(validator, spec, has_params);
    let mut scope = Admission::new(has_params);
    for variable in list(spec, "variables") {
        scope.variable(validator, variable);
    }
    for validation in list(spec, "validations") {
        scope.expression(validator, validation, "expression", &[CelType::Bool]);
        let without_authorizer = Admission {
            has_authorizer: false,
            ..scope.clone()
        };
        without_authorizer.expression(
            validator,
            validation,
            "messageExpression",
            &[CelType::String],
        );
    }
    for annotation in list(spec, "auditAnnotations") {
        scope.expression(
            validator,
            annotation,
            "valueExpression",
            &[CelType::String, CelType::Null],
        );
    }
}

/// `matchConditions` of a policy or a webhook.
pub(super) fn conditions<'t>(validator: &mut Validator<'t>, owner: Node<'t>, has_params: bool) {
    let scope = Admission::new(has_params);
    for condition in list(owner, "matchConditions") {
        scope.expression(validator, condition, "expression", &[CelType::Bool]);
    }
}

/// The selector of a device.
pub(super) fn selector<'t>(validator: &mut Validator<'t>, selector: Node<'t>) {
    let known = variables();
    let device = [("device", known.type_of("kubernetes.DRADevice"))];
    let Some(written) = selector.get("expression") else {
        return;
    };
    match compiled(&known.shapes, &device, validator.minor, written) {
        Some(Ok(CelType::Bool | CelType::Dyn)) | None => {}
        Some(Ok(of)) => validator.invalid(
            written,
            format!("must evaluate to bool or the unknown type, not {of}"),
        ),
        Some(Err(words)) => validator.invalid(written, words),
    }
}

/// The variables of an admission expression.
#[derive(Clone)]
struct Admission {
    has_params: bool,
    has_authorizer: bool,
    /// Whether the policy has variables of its own.
    has_own: bool,
    /// The policy variables compiled so far.
    own: Vec<(String, CelType)>,
    /// Whether that list is complete.
    is_closed: bool,
}

impl Admission {
    fn new(has_params: bool) -> Self {
        Self {
            has_params,
            has_authorizer: true,
            own: Vec::new(),
            is_closed: true,
            has_own: false,
        }
    }

    /// Compiles a policy variable and makes it visible to later expressions.
    fn variable<'t>(&mut self, validator: &mut Validator<'t>, variable: Node<'t>) {
        self.has_own = true;
        let Some(written) = expression_field(validator, variable, "expression") else {
            return;
        };
        match self.compiled(validator.minor, written) {
            Some(Ok(of)) => self.own.push((text(variable, "name").into_owned(), of)),
            Some(Err(words)) => validator.invalid(written, words),
            None => self.is_closed = false,
        }
    }

    fn expression<'t>(
        &self,
        validator: &mut Validator<'t>,
        owner: Node<'t>,
        field: &str,
        wanted: &[CelType],
    ) {
        let Some(written) = expression_field(validator, owner, field) else {
            return;
        };
        let is = |of: &CelType, wanted: &CelType| {
            std::mem::discriminant(of) == std::mem::discriminant(wanted)
        };
        match self.compiled(validator.minor, written) {
            Some(Ok(of)) if !wanted.iter().any(|wanted| is(&of, wanted)) => {
                let words = match wanted {
                    [wanted] => format!("must evaluate to {wanted} but got {of}"),
                    _ => format!("must evaluate to one of [string null_type] but got {of}"),
                };
                validator.invalid(written, words);
            }
            Some(Err(words)) => validator.invalid(written, words),
            _ => {}
        }
    }

    /// Returns the type of an expression or its compile error; `None` if it is unsupported.
    fn compiled(&self, minor: u8, written: Node<'_>) -> Option<Result<CelType, String>> {
        // An empty expression is reported as missing.
        if written.text().trim().is_empty() {
            return None;
        }
        let known = variables();
        let mut names = vec![
            ("object", CelType::Dyn),
            ("oldObject", CelType::Dyn),
            ("request", known.type_of("kubernetes.AdmissionRequest")),
            ("namespaceObject", known.type_of("kubernetes.Namespace")),
        ];
        if self.has_params {
            names.push(("params", CelType::Dyn));
        }
        if self.has_authorizer {
            let authorizer = "kubernetes.authorization.Authorizer";
            names.push(("authorizer", CelType::Opaque(authorizer)));
            let check = "kubernetes.authorization.ResourceCheck";
            names.push(("authorizer.requestResource", CelType::Opaque(check)));
        }
        let own: Vec<_> = self
            .own
            .iter()
            .map(|(name, of)| (format!("variables.{name}"), of.clone()))
            .collect();
        names.extend(own.iter().map(|(name, of)| (name.as_str(), of.clone())));
        if self.has_own {
            // Any other field of `variables` is undefined.
            let rest = if self.is_closed {
                known.type_of("variables")
            } else {
                CelType::Dyn
            };
            names.push(("variables", rest));
        }
        compiled(&known.shapes, &names, minor, written)
    }
}

/// Returns an expression. One that has only whitespace counts as missing.
fn expression_field<'t>(
    validator: &mut Validator<'t>,
    owner: Node<'t>,
    field: &str,
) -> Option<Node<'t>> {
    let written = owner.get(field)?;
    let text = written.text();
    if !text.is_empty() && text.trim().is_empty() {
        validator.required(owner, field.to_owned(), "");
    }
    Some(written)
}

/// Returns the type of an expression or its compile error; `None` if it is unsupported.
fn compiled(
    shapes: &Shapes,
    variables: &[(&str, CelType)],
    minor: u8,
    written: Node<'_>,
) -> Option<Result<CelType, String>> {
    let text = written.as_str()?;
    if placeholder::is_placeholder(&text) {
        return None;
    }
    // The API server allows only the features of the previous version, so that it can be rolled back.
    let scope = TypeScope {
        shapes,
        variables,
        minor: minor.saturating_sub(1),
    };
    let found = Expression::parse(&text).and_then(|expression| expression.type_in(scope));
    match found {
        Ok(of) => Some(Ok(of)),
        Err(CompileError::Refused(words)) => Some(Err(format!("compilation failed: {words}"))),
        Err(CompileError::Unsupported) => None,
    }
}
