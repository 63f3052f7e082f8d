//! Workloads that keep pods running: `pkg/apis/apps/validation`, and replication controllers.

use seaworthy_base::value::Grammar;
use seaworthy_yaml::{Kind, Node, Scalar};

use super::constraint::percent;
use super::meta;
use super::read::{has, is_filled, known, list, text};
use super::validator::Validator;

/// `ValidateDeploymentSpec`.
pub(super) fn deployment<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    selector(validator, spec, "deployment");
    template(validator, spec);
    let deadline = spec.int_at("progressDeadlineSeconds").unwrap_or(600);
    if spec.int_at("minReadySeconds").unwrap_or(0) >= deadline {
        let place = spec
            .get("progressDeadlineSeconds")
            .or_else(|| spec.get("minReadySeconds"));
        validator.invalid(
            place.unwrap_or(spec),
            "progressDeadlineSeconds must be greater than minReadySeconds",
        );
    }
    let Some(strategy) = spec.get("strategy") else {
        return;
    };
    match known(strategy, "type").as_deref() {
        Some("Recreate") => validator.forbid(
            strategy,
            "rollingUpdate",
            "may not be specified when strategy `type` is 'Recreate'",
        ),
        Some("" | "RollingUpdate") => {
            if let Some(update) = strategy.get("rollingUpdate") {
                let is_zero = |field: &str| {
                    update
                        .get(field)
                        .is_some_and(|value| number(value) == Some(0))
                };
                if is_zero("maxSurge") && is_zero("maxUnavailable") {
                    validator.forbid(
                        update,
                        "maxUnavailable",
                        "may not be 0 when `maxSurge` is 0",
                    );
                }
            }
        }
        _ => {}
    }
}

/// The number of an integer or a percentage.
fn number(value: Node<'_>) -> Option<i64> {
    match value.scalar() {
        Scalar::Int(number) => Some(number),
        Scalar::Str(text) => percent(&text),
        _ => None,
    }
}

/// `ValidateReplicaSetSpec`.
pub(super) fn replica_set<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    // The API server's message says "deployment" for a ReplicaSet.
    selector(validator, spec, "deployment");
    template(validator, spec);
}

/// `ValidateReplicationControllerSpec`: the selector is by default the labels of the template.
pub(super) fn replication_controller<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    let of_template = spec
        .get("template")
        .and_then(|template| template.get("metadata")?.get("labels"));
    match spec.get("selector").filter(|selector| !selector.is_empty()) {
        None if of_template.is_none_or(Node::is_empty) => validator.required(spec, "selector", ""),
        None => {}
        Some(selector) => {
            validator.labels(selector);
            let differs = super::read::entries(selector).any(|value| {
                let label = value
                    .key_text()
                    .and_then(|key| of_template?.get_written(&key));
                label.is_none_or(|label| label.text() != value.text())
            });
            if differs {
                mismatch(validator, spec);
            }
        }
    }
    template(validator, spec);
}

/// `ValidateDaemonSetSpec`.
pub(super) fn daemon_set<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    selector(validator, spec, "daemonset");
    template(validator, spec);
    let Some(strategy) = spec.get("updateStrategy") else {
        return;
    };
    if !matches!(
        known(strategy, "type").as_deref(),
        Some("" | "RollingUpdate")
    ) {
        return;
    }
    let Some(update) = strategy.get("rollingUpdate") else {
        return;
    };
    let surge = update.get("maxSurge").and_then(number).unwrap_or(0);
    let unavailable = update.get("maxUnavailable").map_or(Some(1), number);
    match (unavailable, surge) {
        (Some(0), 0) => {
            validator.required(update, "maxUnavailable", "cannot be 0 when maxSurge is 0")
        }
        (Some(1..), 1..) if has(update, "maxUnavailable") => {
            validator.forbid(
                update,
                "maxSurge",
                "may not be set when maxUnavailable is non-zero",
            );
        }
        (Some(1..), 1..) => validator.forbid(
            update,
            "maxSurge",
            "may not be set when maxUnavailable is non-zero, and it defaults to 1",
        ),
        _ => {}
    }
}

/// `ValidateStatefulSetSpec`.
pub(super) fn stateful_set<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    selector(validator, spec, "statefulset");
    template(validator, spec);
    for claim in list(spec, "volumeClaimTemplates") {
        // Each claim template becomes a volume of the pods.
        match claim.get("metadata") {
            Some(metadata) if is_filled(metadata, "name") => {
                validator.grammar(metadata, "name", Grammar::Label);
            }
            Some(metadata) => validator.required(metadata, "name", ""),
            None => validator.required(claim, "metadata", "it names the volume"),
        }
    }
    if let Some(strategy) = spec.get("updateStrategy")
        && known(strategy, "type").is_some_and(|name| name == "OnDelete")
    {
        validator.forbid(
            strategy,
            "rollingUpdate",
            "only allowed for updateStrategy 'RollingUpdate'",
        );
    }
}

/// The selector must be non-empty and match the template's labels.
fn selector<'t>(validator: &mut Validator<'t>, spec: Node<'t>, kind: &str) {
    let Some(selector) = spec.get("selector") else {
        validator.required(spec, "selector", "");
        if has(spec, "template") {
            validator.following(|validator| mismatch(validator, spec));
        }
        return;
    };
    if selector.kind() != Kind::Mapping {
        return;
    }
    if meta::is_empty(selector) {
        validator.invalid(selector, format!("empty selector is invalid for {kind}"));
        return;
    }
    meta::refuse_whole(validator, selector);
    if meta::selects(selector, spec.at("/template/metadata")) == Some(false) {
        mismatch(validator, spec);
    }
}

/// Reports a mismatch at the template's labels, or at their closest existing parent.
fn mismatch<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    let why = "`selector` does not match template `labels`";
    let Some(template) = spec.get("template") else {
        validator.required(spec, "template", why);
        return;
    };
    match template.get("metadata") {
        Some(metadata) => match metadata.get("labels") {
            Some(labels) => validator.invalid(labels, why),
            None => validator.required(metadata, "labels", why),
        },
        None => validator.required(template, "metadata", why),
    }
}

/// Validates the template of a long-running workload.
fn template<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    let Some(template) = spec.get("template") else {
        validator.required(spec, "template", "");
        return;
    };
    let Some(pod) = template.get("spec") else {
        return;
    };
    if is_filled(pod, "restartPolicy") && text(pod, "restartPolicy") != "Always" {
        let policy = pod.get("restartPolicy").unwrap_or(pod);
        validator.unsupported(policy, &["Always"]);
    }
    validator.forbid(
        pod,
        "activeDeadlineSeconds",
        "activeDeadlineSeconds is not supported here",
    );
}

/// `ValidateControllerRevisionCreate`.
pub(super) fn controller_revision<'t>(validator: &mut Validator<'t>, root: Node<'t>) {
    if let Some(data) = root.get("data").filter(|data| data.kind() != Kind::Mapping) {
        validator.invalid(data, "data must be a valid JSON object");
    }
}
