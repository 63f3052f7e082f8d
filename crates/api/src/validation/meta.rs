//! Metadata and label selectors: `ValidateObjectMeta` and `ValidateLabelSelector` of apimachinery.

use std::borrow::Cow;

use seaworthy_base::value::Grammar;
use seaworthy_yaml::{Kind, Node};

use super::constraint::grammar_of_names;
use super::read::{entries, is_filled, list, map, text};
use super::validator::{ErrorTopic, Validator};
use crate::Scope;

/// Review kinds are not stored, so they need no name.
const REVIEWS: &[&str] = &[
    "LocalSubjectAccessReview",
    "SelfSubjectAccessReview",
    "SelfSubjectReview",
    "SelfSubjectRulesReview",
    "SubjectAccessReview",
    "TokenReview",
];

/// The maximum total size of annotations, in bytes.
const MAX_ANNOTATION_BYTES: usize = 256 << 10;

/// Validates the object's metadata.
pub(super) fn object(validator: &mut Validator<'_>, scope: Scope) {
    if REVIEWS.contains(&validator.kind) {
        return;
    }
    // A range without a name gets one from the server.
    let is_needed = validator.kind != "LimitRange";
    // For compatibility, the API server validates a core Event less strictly than one of `events.k8s.io`.
    let is_old_event = validator.kind == "Event" && validator.group.is_empty();
    let grammar = match is_old_event {
        true => Grammar::PathSegment,
        false => grammar_of_names(validator.kind, validator.group),
    };
    let root = validator.root;
    let Some(metadata) = root.get("metadata") else {
        if is_needed {
            validator.topic = ErrorTopic::Name;
            validator.required(root, "metadata", "name or generateName is required");
            validator.topic = ErrorTopic::Field;
        }
        return;
    };
    name(validator, metadata, grammar, is_needed);
    common(validator, metadata);
    if is_old_event {
        return;
    }
    if !has_free_finalizers(validator) {
        finalizers(validator, metadata);
    }
    if scope == Scope::Namespaced && is_filled(metadata, "namespace") {
        validator.grammar(metadata, "namespace", Grammar::Label);
    }
}

/// `validateKubeFinalizerName`.
fn finalizers<'t>(validator: &mut Validator<'t>, owner: Node<'t>) {
    for finalizer in list(owner, "finalizers") {
        let text = finalizer.text();
        if !text.contains('/') && !matches!(&*text, "kubernetes" | "orphan" | "foregroundDeletion")
        {
            validator.invalid(
                finalizer,
                "name is neither a standard finalizer name nor is it fully qualified",
            );
        } else if let Some(why) = Grammar::Qualified.fault(&text) {
            validator.invalid(finalizer, why);
        }
    }
}

/// Returns whether only apimachinery validates the kind's metadata. It accepts any qualified name as a finalizer.
fn has_free_finalizers(validator: &Validator<'_>) -> bool {
    matches!(
        (validator.group, validator.kind),
        ("policy", "PodDisruptionBudget")
            | ("coordination.k8s.io", "Lease" | "LeaseCandidate")
            | ("node.k8s.io", "RuntimeClass")
            | (
                "admissionregistration.k8s.io" | "apiextensions.k8s.io" | "apiregistration.k8s.io",
                _
            )
    )
}

/// API groups that servers of their own answer for, with names such as `web.example.1.2.0+build.7` or `python:3.12`: those of
/// [Carvel](https://carvel.dev/kapp-controller/docs/latest/packaging/#package) and of OpenShift's API server.
const AGGREGATED: [&str; 4] = [
    "data.packaging.carvel.dev",
    "image.openshift.io",
    "oauth.openshift.io",
    "user.openshift.io",
];

/// Validates the metadata of a custom resource.
pub(super) fn custom(validator: &mut Validator<'_>, group: &str) {
    let grammar = match AGGREGATED.contains(&group) {
        true => Grammar::PathSegment,
        false => Grammar::Subdomain,
    };
    if let Some(metadata) = validator.root.get("metadata") {
        name(validator, metadata, grammar, false);
        common(validator, metadata);
    }
}

fn name<'t>(validator: &mut Validator<'t>, metadata: Node<'t>, grammar: Grammar, is_needed: bool) {
    validator.topic = ErrorTopic::Name;
    if let Some(prefix) = metadata.get("generateName")
        && let Some(text) = prefix.as_str().filter(|text| !text.is_empty())
        && let Some(why) = grammar.fault(&mask_trailing_dash(&text))
    {
        validator.invalid(prefix, why);
    }
    match metadata
        .get("name")
        .and_then(Node::as_str)
        .filter(|text| !text.is_empty())
    {
        Some(_) => validator.grammar(metadata, "name", grammar),
        None if is_needed && !is_filled(metadata, "generateName") => {
            validator.required(metadata, "name", "name or generateName is required")
        }
        None => {}
    }
    validator.topic = ErrorTopic::Field;
}

/// Turns a prefix into a name: `maskTrailingDash` of apimachinery.
fn mask_trailing_dash(text: &str) -> Cow<'_, str> {
    match text.strip_suffix('-') {
        Some(rest) if !rest.is_empty() => {
            let mut name: String = rest.chars().collect();
            // Upstream replaces the last two characters with `a`, so the one before the dash is not validated.
            name.pop();
            name.push('a');
            Cow::Owned(name)
        }
        _ => Cow::Borrowed(text),
    }
}

/// Checks the metadata rules that apply to all kinds.
fn common<'t>(validator: &mut Validator<'t>, metadata: Node<'t>) {
    if let Some(labels) = metadata.get("labels") {
        validator.labels(labels);
    }
    annotations(validator, metadata);
    let mut controller = false;
    for owner in list(metadata, "ownerReferences") {
        for field in ["apiVersion", "kind", "name", "uid"] {
            if !is_filled(owner, field) {
                validator.required(owner, field, "must not be empty");
            }
        }
        let controls = owner.is_true("controller");
        if controls && controller {
            validator.invalid(
                owner,
                "only one reference can have `controller` set to true",
            );
        }
        controller |= controls;
        if text(owner, "kind") == "Event" && text(owner, "apiVersion") == "v1" {
            validator.invalid(owner, "`v1 Event` is disallowed from being an owner");
        }
    }
    for finalizer in list(metadata, "finalizers") {
        if let Some(why) = finalizer
            .as_str()
            .and_then(|text| Grammar::Qualified.fault(&text))
        {
            validator.invalid(finalizer, why);
        }
    }
    if metadata
        .int_at("generation")
        .is_some_and(|generation| generation < 0)
        && let Some(generation) = metadata.get("generation")
    {
        validator.invalid(generation, "must be greater than or equal to 0");
    }
}

/// Validates annotation keys and their total size.
pub(super) fn annotations<'t>(validator: &mut Validator<'t>, metadata: Node<'t>) {
    let outer = std::mem::replace(&mut validator.topic, ErrorTopic::Label);
    let mut size = 0;
    for (key, value) in map(metadata, "annotations") {
        // The API server lowercases an annotation key before it validates it, but not a label key.
        if let Some(why) = Grammar::Qualified.fault(&key.to_lowercase()) {
            validator.invalid_key(value, why);
        }
        size += key.len() + value.text().len();
    }
    if size > MAX_ANNOTATION_BYTES
        && let Some(annotations) = metadata.get("annotations")
    {
        validator.invalid(
            annotations,
            format!("may not be more than {MAX_ANNOTATION_BYTES} bytes"),
        );
    }
    validator.topic = outer;
}

impl<'t> Validator<'t> {
    /// Keys and values of labels, or of a selector that names them.
    pub(super) fn labels(&mut self, labels: Node<'t>) {
        let outer = std::mem::replace(&mut self.topic, ErrorTopic::Label);
        for value in entries(labels) {
            if let Some(why) = value
                .key_text()
                .and_then(|key| Grammar::Qualified.fault(&key))
            {
                self.invalid_key(value, why);
            } else if let Some(why) = value
                .as_str()
                .and_then(|text| Grammar::LabelValue.fault(&text))
            {
                self.invalid(value, why);
            }
        }
        self.topic = outer;
    }
}

/// A `LabelSelector`.
pub(super) fn selector<'t>(validator: &mut Validator<'t>, node: Node<'t>) {
    let outer = std::mem::replace(&mut validator.topic, ErrorTopic::Label);
    if let Some(labels) = node.get("matchLabels") {
        validator.labels(labels);
    }
    for requirement in list(node, "matchExpressions") {
        operator(validator, requirement);
        validator.grammar(requirement, "key", Grammar::Qualified);
        for value in list(requirement, "values") {
            if let Some(why) = value
                .as_str()
                .and_then(|text| Grammar::LabelValue.fault(&text))
            {
                validator.invalid(value, why);
            }
        }
    }
    validator.topic = outer;
}

/// If the API server uses a selector itself, it also rejects the whole selector for an error inside it.
pub(super) fn refuse_whole<'t>(validator: &mut Validator<'t>, node: Node<'t>) {
    let mut trial = Validator::new(
        validator.root,
        validator.group,
        validator.kind,
        validator.minor,
    );
    selector(&mut trial, node);
    if !trial.found.is_empty() {
        validator.following(|validator| validator.invalid(node, "invalid label selector"));
    }
}

/// Validates the operator of a requirement against its values.
fn operator<'t>(validator: &mut Validator<'t>, requirement: Node<'t>) {
    match &*text(requirement, "operator") {
        "In" | "NotIn" if !is_filled(requirement, "values") => {
            validator.required(
                requirement,
                "values",
                "must be specified when `operator` is 'In' or 'NotIn'",
            );
        }
        "Exists" | "DoesNotExist" if is_filled(requirement, "values") => {
            validator.forbid(
                requirement,
                "values",
                "may not be specified when `operator` is 'Exists' or 'DoesNotExist'",
            );
        }
        "In" | "NotIn" | "Exists" | "DoesNotExist" => {}
        _ => match requirement.get("operator") {
            Some(operator) => validator.invalid(operator, "not a valid selector operator"),
            None => validator.required(requirement, "operator", ""),
        },
    }
}

/// Returns whether the selector matches the labels of `metadata`; `None` if that is unknown.
pub(super) fn selects<'t>(selector: Node<'t>, metadata: Option<Node<'t>>) -> Option<bool> {
    let label = |key: &str| metadata.and_then(|metadata| metadata.get("labels")?.get_written(key));
    let is_unknown = |text: &str| seaworthy_base::value::placeholder::is_placeholder(text);
    let labels = metadata.and_then(|metadata| metadata.get("labels"));
    if labels.is_some_and(|labels| {
        labels.kind() != Kind::Mapping
            || entries(labels).any(|value| is_unknown(&value.key_text().unwrap_or_default()))
    }) {
        return None;
    }
    for (key, value) in map(selector, "matchLabels") {
        let Some(label) = label(&key) else {
            return (!is_unknown(&key)).then_some(false);
        };
        if is_unknown(&label.text()) || is_unknown(&value.text()) {
            return None;
        }
        if label.as_str().unwrap_or_default() != value.as_str().unwrap_or_default() {
            return Some(false);
        }
    }
    for requirement in list(selector, "matchExpressions") {
        let label = label(&text(requirement, "key"));
        let is_among = label.is_some_and(|label| {
            list(requirement, "values").any(|value| value.text() == label.text())
        });
        if label.is_some_and(|label| is_unknown(&label.text())) {
            return None;
        }
        let holds = match &*text(requirement, "operator") {
            "In" => is_among,
            "NotIn" => !is_among,
            "Exists" => label.is_some(),
            "DoesNotExist" => label.is_none(),
            _ => return None,
        };
        if !holds {
            return Some(false);
        }
    }
    Some(true)
}

/// Returns whether a `LabelSelector` has no requirements.
pub(super) fn is_empty(selector: Node<'_>) -> bool {
    map(selector, "matchLabels").next().is_none()
        && list(selector, "matchExpressions").next().is_none()
}

/// Validates the finalizers and Pod Security labels of a namespace.
pub(super) fn namespace<'t>(validator: &mut Validator<'t>, root: Node<'t>) {
    if let Some(spec) = root.get("spec") {
        finalizers(validator, spec);
    }
    let Some(metadata) = root.get("metadata") else {
        return;
    };
    for (key, value) in map(metadata, "labels") {
        let Some(mode) = key.strip_prefix("pod-security.kubernetes.io/") else {
            continue;
        };
        let text = value.text();
        match mode {
            "enforce" | "audit" | "warn"
                if !matches!(&*text, "privileged" | "baseline" | "restricted") =>
            {
                validator.invalid(value, "must be one of privileged, baseline, restricted");
            }
            "enforce-version" | "audit-version" | "warn-version" if !is_policy_version(&text) => {
                validator.invalid(value, "must be \"latest\" or \"v1.x\"");
            }
            _ => {}
        }
    }
}

/// `latest` or `v1.28`.
fn is_policy_version(text: &str) -> bool {
    let minor = text.strip_prefix("v1.").unwrap_or_default();
    let is_number =
        minor.bytes().all(|b| b.is_ascii_digit()) && (minor == "0" || !minor.starts_with('0'));
    text == "latest" || !minor.is_empty() && is_number
}
