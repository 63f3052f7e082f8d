//! Webhooks, admission policies and aggregated APIs: `pkg/apis/admissionregistration/validation`.

use seaworthy_base::value::Grammar;
use seaworthy_yaml::{Node, base64};

use super::expressions;
use super::read::{has, is_blank, is_filled, list, text};
use super::validator::{ErrorTopic, Hook, Validator};

/// Returns the validation function for a definition of this group.
pub(super) fn hook(definition: &str) -> Option<Hook> {
    Some(match definition {
        "ValidatingWebhook" | "MutatingWebhook" => webhook,
        "RuleWithOperations" | "NamedRuleWithOperations" => rule,
        "ValidatingAdmissionPolicySpec" => policy,
        "MutatingAdmissionPolicySpec" => expressions::policy,
        "ParamKind" => param_kind,
        "Validation" => validation,
        "ParamRef" => param_ref,
        "ValidatingAdmissionPolicyBindingSpec" => binding,
        _ => return None,
    })
}

fn webhook<'t>(validator: &mut Validator<'t>, hook: Node<'t>) {
    expressions::conditions(validator, hook, false);
    let versions = || list(hook, "admissionReviewVersions");
    if versions().next().is_some()
        && !versions().any(|version| matches!(&*version.text(), "v1" | "v1beta1"))
        && let Some(listed) = hook.get("admissionReviewVersions")
    {
        validator.invalid(listed, "must include at least one of v1, v1beta1");
    }
    if let Some(effects) = hook
        .get("sideEffects")
        .filter(|effects| effects.text().is_empty())
    {
        validator.unsupported(effects, &["None", "NoneOnDryRun"]);
    }
    let Some(client) = hook.get("clientConfig") else {
        return;
    };
    match (client.get("url"), client.get("service")) {
        (Some(_), Some(_)) | (None, None) => {
            validator.invalid(client, "exactly one of url or service is required")
        }
        (Some(url), None) => self::url(validator, url),
        (None, Some(service)) => {
            if let Some(path) = service.get("path") {
                url_path(validator, path);
            }
        }
    }
}

/// `ValidateWebhookURL`.
pub(super) fn url<'t>(validator: &mut Validator<'t>, url: Node<'t>) {
    let text = url.text();
    let Some(rest) = text.strip_prefix("https://") else {
        validator.invalid(
            url,
            "'https' is the only allowed URL scheme; desired format: https://host[/path]",
        );
        return;
    };
    let host = rest.split(['/', '?', '#']).next().unwrap_or_default();
    let why = if host.is_empty() {
        "host must be specified; desired format: https://host[/path]"
    } else if host.contains('@') {
        "user information is not permitted in the URL"
    } else if rest
        .split_once('#')
        .is_some_and(|(_, fragment)| !fragment.is_empty())
    {
        "fragments are not permitted in the URL"
    } else if rest
        .split_once('?')
        .is_some_and(|(_, query)| !query.is_empty())
    {
        "query parameters are not permitted in the URL"
    } else {
        return;
    };
    validator.invalid(url, why);
}

/// `ValidateWebhookService`: the path.
pub(super) fn url_path<'t>(validator: &mut Validator<'t>, path: Node<'t>) {
    let text = path.text();
    if matches!(&*text, "" | "/") {
        return;
    }
    let Some(rest) = text.strip_prefix('/') else {
        validator.invalid(path, "must start with a '/'");
        return;
    };
    for step in rest.strip_suffix('/').unwrap_or(rest).split('/') {
        if step.is_empty() {
            validator.invalid(path, "a segment may not be empty");
        } else if let Some(why) = Grammar::Subdomain.fault(step) {
            validator.invalid(path, why);
        }
    }
}

/// `validateRuleWithOperations`: `*` must be the only item.
fn rule<'t>(validator: &mut Validator<'t>, rule: Node<'t>) {
    for field in ["operations", "apiGroups", "apiVersions"] {
        let several = list(rule, field).count() > 1;
        if several
            && list(rule, field).any(|item| item.text() == "*")
            && let Some(listed) = rule.get(field)
        {
            validator.invalid(
                listed,
                format!("if '*' is present, must not specify other {field}"),
            );
        }
    }
    for item in ["apiVersions", "resources"]
        .into_iter()
        .flat_map(|field| list(rule, field))
    {
        if is_blank(item) {
            validator.invalid(item, "must not be empty");
        }
    }
    for operation in list(rule, "operations").filter(|operation| is_blank(*operation)) {
        validator.unsupported(operation, &["*", "CONNECT", "CREATE", "DELETE", "UPDATE"]);
    }
    resources(validator, rule);
}

/// `validateResources`.
fn resources<'t>(validator: &mut Validator<'t>, rule: Node<'t>) {
    let Some(listed) = rule.get("resources") else {
        return;
    };
    let names: Vec<_> = listed.items().map(Node::text).collect();
    let has_name = |wanted: &str| names.iter().any(|name| name == wanted);
    if names.len() > 1 && has_name("*/*") {
        validator.invalid(
            listed,
            "if '*/*' is present, must not specify other resources",
        );
    }
    if has_name("*") && names.iter().any(|name| name != "*" && !name.contains('/')) {
        validator.invalid(
            listed,
            "if '*' is present, must not specify other resources without subresources",
        );
    }
    // The API server compares each item only with the wildcards before it, so the order of the list matters.
    let (mut open, mut shared): (Vec<String>, Vec<String>) = (Vec::new(), Vec::new());
    for item in listed.items() {
        let text = item.text();
        let Some((resource, sub)) = text.split_once('/') else {
            continue;
        };
        if open.iter().any(|other| other == resource) {
            validator.invalid(
                item,
                format!("if '{resource}/*' is present, must not specify {text}"),
            );
        } else if shared.iter().any(|other| other == sub) {
            validator.invalid(
                item,
                format!("if '*/{sub}' is present, must not specify {text}"),
            );
        }
        if sub == "*" {
            open.push(resource.to_owned());
        }
        if resource == "*" {
            shared.push(sub.to_owned());
        }
    }
}

fn policy<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    expressions::policy(validator, spec);
    if !is_filled(spec, "validations") && !is_filled(spec, "auditAnnotations") {
        validator.required(
            spec,
            "validations",
            "validations or auditAnnotations must contain at least one item",
        );
    }
    let name = validator
        .root
        .get("metadata")
        .map(|metadata| text(metadata, "name"))
        .unwrap_or_default();
    for key in list(spec, "auditAnnotations").filter_map(|annotation| annotation.get("key")) {
        // The API server validates the key with the policy's name as its prefix.
        if let Some(why) = Grammar::Qualified.fault(&format!("{name}/{}", key.text())) {
            validator.invalid(key, why);
        }
    }
}

fn param_kind<'t>(validator: &mut Validator<'t>, kind: Node<'t>) {
    if let Some(version) = kind.non_empty("apiVersion") {
        let text = version.text();
        let (group, name) = text
            .rsplit_once('/')
            .map_or(("", &*text), |(group, name)| (group, name));
        let why = if group.is_empty() {
            None
        } else {
            Grammar::Subdomain.fault(group)
        };
        if let Some(why) = why.or_else(|| Grammar::ServiceLabel.fault(name)) {
            validator.invalid(version, why);
        }
    }
    if let Some(name) = kind.non_empty("kind")
        && let Some(why) = Grammar::ServiceLabel.fault(&name.text().to_lowercase())
    {
        validator.invalid(
            name,
            format!("may have mixed case, but should otherwise match: {why}"),
        );
    }
}

fn validation<'t>(validator: &mut Validator<'t>, validation: Node<'t>) {
    for field in ["expression", "message", "messageExpression"] {
        if let Some(value) = validation
            .get(field)
            .filter(|value| !value.text().is_empty() && value.text().trim().is_empty())
        {
            validator.invalid(value, "must be non-empty if specified");
        }
    }
    if let Some(message) = validation
        .get("message")
        .filter(|message| message.text().trim().contains(['\n', '\r']))
    {
        validator.invalid(message, "must not contain line breaks");
    }
}

fn param_ref<'t>(validator: &mut Validator<'t>, reference: Node<'t>) {
    match (is_filled(reference, "name"), has(reference, "selector")) {
        (true, true) => validator.forbid(
            reference,
            "selector",
            "name and selector are mutually exclusive",
        ),
        (false, false) => validator.invalid(reference, "one of name or selector must be specified"),
        _ => {}
    }
}

fn binding<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    let has_action =
        |wanted: &str| list(spec, "validationActions").any(|action| action.text() == wanted);
    if has_action("Deny")
        && has_action("Warn")
        && let Some(actions) = spec.get("validationActions")
    {
        validator.invalid(actions, "must not contain both Deny and Warn");
    }
}

/// `ValidateAPIService`.
pub(super) fn api_service<'t>(validator: &mut Validator<'t>, root: Node<'t>) {
    let Some(spec) = root.get("spec") else {
        return;
    };
    let (group, version) = (text(spec, "group"), text(spec, "version"));
    if let Some(name) = root.at("/metadata/name")
        && name.text() != format!("{version}.{group}")
    {
        validator.topic = ErrorTopic::Name;
        validator.invalid(
            name,
            format!("must be `spec.version+\".\"+spec.group`: \"{version}.{group}\""),
        );
        validator.topic = ErrorTopic::Field;
    }
    if group.is_empty() && version != "v1" {
        validator.required(
            spec,
            "group",
            "only v1 may have an empty group and it better be legacy kube",
        );
    }
    let is_insecure = spec.is_true("insecureSkipTLSVerify");
    if !has(spec, "service") {
        if is_insecure {
            validator.forbid(
                spec,
                "insecureSkipTLSVerify",
                "local APIServices may not have insecureSkipTLSVerify",
            );
        }
        if is_filled(spec, "caBundle") {
            validator.forbid(
                spec,
                "caBundle",
                "local APIServices may not have a caBundle",
            );
        }
    } else if is_insecure && is_filled(spec, "caBundle") {
        validator.forbid(
            spec,
            "insecureSkipTLSVerify",
            "may not be true if caBundle is present",
        );
    }
}

/// `ValidateSubjectAccessReviewSpec` and related functions.
pub(super) fn review<'t>(validator: &mut Validator<'t>, root: Node<'t>) {
    let Some(spec) = root.get("spec") else {
        validator.required(root, "spec", "");
        return;
    };
    match (
        has(spec, "resourceAttributes"),
        has(spec, "nonResourceAttributes"),
    ) {
        (true, true) => validator.forbid(
            spec,
            "nonResourceAttributes",
            "cannot be specified in combination with resourceAttributes",
        ),
        (false, false) => validator.required(
            spec,
            "resourceAttributes",
            "exactly one of nonResourceAttributes or resourceAttributes must be specified",
        ),
        _ => {}
    }
    if validator.kind != "SelfSubjectAccessReview"
        && !is_filled(spec, "user")
        && !is_filled(spec, "groups")
    {
        validator.required(
            spec,
            "user",
            "at least one of user or group must be specified",
        );
    }
    let is_local = validator.kind == "LocalSubjectAccessReview";
    let named = root.entries_at("metadata");
    for value in named.filter(|value| !super::read::is_zero(*value)) {
        let is_namespace = value.key_text().is_some_and(|key| key == "namespace");
        if !(is_local && is_namespace) {
            validator.forbidden(value, "must be empty");
        }
    }
    if is_local {
        validator.forbid(
            spec,
            "nonResourceAttributes",
            "disallowed on this kind of request",
        );
    }
}

/// `validateCertificateSigningRequest`. Only the format of the request itself is checked.
pub(super) fn signing_request<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    if let Some(request) = spec.non_empty("request")
        && let Some(bytes) = base64(&request.text())
        && memchr::memmem::find(&bytes, b"-----BEGIN CERTIFICATE REQUEST-----").is_none()
    {
        validator.invalid(request, "PEM block type must be CERTIFICATE REQUEST");
    }
    let Some(signer) = spec.non_empty("signerName") else {
        return;
    };
    let text = signer.text();
    let Some((domain, path)) = text.split_once('/').filter(|(_, path)| !path.contains('/')) else {
        validator.invalid(
            signer,
            "must be a fully qualified domain and path of the form 'example.com/signer-name'",
        );
        return;
    };
    let fault = domain
        .split('.')
        .chain(path.split('.'))
        .find_map(|label| Grammar::Label.fault(label));
    if let Some(why) = fault {
        validator.invalid(signer, why);
    } else if !domain.contains('.') {
        validator.invalid(
            signer,
            "should be a domain with at least two segments separated by dots",
        );
    } else if text == "kubernetes.io/legacy-unknown" {
        validator.invalid(
            signer,
            "the legacy signerName is not allowed via this API version",
        );
    }
}

/// `ValidateEventCreate`: an event with `eventTime` uses the new API.
pub(super) fn event<'t>(validator: &mut Validator<'t>, root: Node<'t>) {
    let is_new = validator.group == "events.k8s.io";
    let (object, component, message) = match is_new {
        true => ("regarding", "reportingController", "note"),
        false => ("involvedObject", "reportingComponent", "message"),
    };
    let has_time = has(root, "eventTime");
    let namespace = root
        .get("metadata")
        .map(|metadata| text(metadata, "namespace"))
        .unwrap_or_default();
    let about = root.get(object).and_then(|object| object.get("namespace"));
    let of_object = about.map(Node::text).unwrap_or_default();
    let fits = match (has_time, of_object.is_empty()) {
        (false, false) => namespace.is_empty() || of_object == namespace,
        (false, true) => matches!(&*namespace, "" | "default"),
        (true, true) => matches!(&*namespace, "" | "default" | "kube-system"),
        (true, false) => true,
    };
    if !fits {
        let place = about.or_else(|| root.get(object)).unwrap_or(root);
        validator.invalid(place, "does not match event.namespace");
    }
    if has_time {
        for field in [component, "reportingInstance", "action", "reason"] {
            if !is_filled(root, field) {
                validator.required(root, field, "");
            }
        }
        if is_filled(root, component) {
            validator.grammar(root, component, Grammar::Qualified);
        }
        for (field, most) in [
            ("reportingInstance", 128),
            ("action", 128),
            ("reason", 128),
            (message, 1024),
        ] {
            if let Some(value) = root.get(field).filter(|value| value.text().len() > most) {
                validator.invalid(value, format!("can have at most {most} characters"));
            }
        }
    }
    if is_new {
        new_event(validator, root);
    }
}

fn new_event<'t>(validator: &mut Validator<'t>, root: Node<'t>) {
    if !has(root, "eventTime") {
        validator.required(root, "eventTime", "");
    }
    validator.one_of(root, "type", &["Normal", "Warning"]);
    if let Some(series) = root.get("series") {
        if series.int_at("count").unwrap_or(0) < 2 {
            let place = series.get("count").unwrap_or(series);
            validator.invalid(place, "should be at least 2");
        }
        if !has(series, "lastObservedTime") {
            validator.required(series, "lastObservedTime", "");
        }
    }
    for field in [
        "deprecatedFirstTimestamp",
        "deprecatedLastTimestamp",
        "deprecatedCount",
    ] {
        if is_filled(root, field) {
            validator.forbid(root, field, "needs to be unset");
        }
    }
    if let Some(source) = root
        .get("deprecatedSource")
        .filter(|source| is_filled(*source, "component") || is_filled(*source, "host"))
    {
        validator.forbidden(source, "needs to be unset");
    }
}
