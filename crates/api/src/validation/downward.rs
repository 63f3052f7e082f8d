//! The sources of environment variables and downward API files: `validateEnvVarValueFrom`, `validateObjectFieldSelector` and
//! `validateContainerResourceFieldSelector` of `pkg/apis/core/validation`.

use seaworthy_base::value::{Grammar, Quantity};
use seaworthy_yaml::Node;

use super::read::{is_filled, quantity, text};
use super::validator::Validator;
use crate::table::is_gate_enabled;

/// Validates `valueFrom`.
pub(super) fn env_var_source<'t>(validator: &mut Validator<'t>, from: Node<'t>) {
    let file = from
        .get("fileKeyRef")
        .filter(|_| is_gate_enabled("EnvFiles", validator.minor));
    let mut sources = from
        .each_of([
            "fieldRef",
            "resourceFieldRef",
            "configMapKeyRef",
            "secretKeyRef",
        ])
        .chain(file);
    if sources.next().is_none() {
        validator.invalid(from, "must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef` or `secretKeyRef`");
    }
    for other in sources {
        validator.forbidden(
            other,
            "may not have more than one field specified at a time",
        );
    }
    if let Some(reference) = from.get("fieldRef") {
        field_of_pod(validator, reference, OF_ENV);
    }
    if let Some(reference) = from.get("resourceFieldRef") {
        resource_field(validator, reference, false);
    }
}

const OF_ENV: &[&str] = &[
    "metadata.name",
    "metadata.namespace",
    "metadata.uid",
    "spec.nodeName",
    "spec.serviceAccountName",
    "status.hostIP",
    "status.hostIPs",
    "status.podIP",
    "status.podIPs",
];

/// The pod fields that a downward API file can contain.
pub(super) const OF_FILE: &[&str] = &[
    "metadata.annotations",
    "metadata.labels",
    "metadata.name",
    "metadata.namespace",
    "metadata.uid",
];

/// Fields that `ConvertDownwardAPIFieldLabel` knows.
const CONVERTIBLE: &[&str] = &[
    "metadata.annotations",
    "metadata.labels",
    "metadata.name",
    "metadata.namespace",
    "metadata.uid",
    "spec.hostname",
    "spec.nodeName",
    "spec.restartPolicy",
    "spec.serviceAccountName",
    "spec.schedulerName",
    "status.phase",
    "status.hostIP",
    "status.hostIPs",
    "status.podIP",
    "status.podIPs",
    "spec.host",
];

/// A reference to a field of the pod.
pub(super) fn field_ref<'t>(validator: &mut Validator<'t>, reference: Node<'t>) {
    let Some(path) = reference.non_empty("fieldPath") else {
        validator.required(reference, "fieldPath", "");
        return;
    };
    let version = text(reference, "apiVersion");
    if !matches!(&*version, "" | "v1")
        && let Some(version) = reference.get("apiVersion")
    {
        validator.invalid(version, "unsupported pod version");
    }
    let text = path.text();
    let Some((field, key)) = text
        .strip_suffix("']")
        .and_then(|text| text.split_once("['"))
    else {
        if !CONVERTIBLE.contains(&&*text) {
            validator.invalid(
                path,
                "error converting fieldPath: field label not supported",
            );
        }
        return;
    };
    let why = match field {
        // The API server lowercases an annotation key before it validates it, but not a label key.
        "metadata.annotations" => Grammar::Qualified.fault(&key.to_lowercase()),
        "metadata.labels" => Grammar::Qualified.fault(key),
        _ => Some("error converting fieldPath: field label does not support subscript".into()),
    };
    if let Some(why) = why {
        validator.invalid(path, why);
    }
}

/// Checks that a field path without a subscript is supported here.
pub(super) fn field_of_pod<'t>(
    validator: &mut Validator<'t>,
    reference: Node<'t>,
    supported: &'static [&'static str],
) {
    if let Some(path) = reference.get("fieldPath") {
        let text = path.text();
        let has_key = text.ends_with("']") && text.contains("['");
        // The API server converts the legacy `spec.host` to `spec.nodeName` before it checks the path.
        if !has_key && !text.is_empty() && !supported.contains(&&*text) && text != "spec.host" {
            validator.unsupported(path, supported);
        }
    }
}

const RESOURCES: &[&str] = &[
    "limits.cpu",
    "limits.memory",
    "limits.ephemeral-storage",
    "requests.cpu",
    "requests.memory",
    "requests.ephemeral-storage",
];

/// A reference to a resource of a container; in a volume it names the container.
pub(super) fn resource_field<'t>(
    validator: &mut Validator<'t>,
    reference: Node<'t>,
    is_volume: bool,
) {
    if is_volume && !is_filled(reference, "containerName") {
        validator.required(reference, "containerName", "");
        return;
    }
    let Some(resource) = reference.non_empty("resource") else {
        validator.required(reference, "resource", "");
        return;
    };
    let name = resource.text();
    let is_huge = name.starts_with("requests.hugepages-") || name.starts_with("limits.hugepages-");
    if !RESOURCES.contains(&&*name) && !is_huge {
        validator.unsupported(resource, RESOURCES);
    }
    let Some(divisor) = reference.get("divisor") else {
        return;
    };
    let Some(amount) = quantity(divisor).filter(|amount| !amount.is_zero()) else {
        return;
    };
    let units: &[&str] = match name.ends_with(".cpu") {
        true => &["1m", "1"],
        false => &[
            "1", "1k", "1M", "1G", "1T", "1P", "1E", "1Ki", "1Mi", "1Gi", "1Ti", "1Pi", "1Ei",
        ],
    };
    if !units
        .iter()
        .any(|unit| Quantity::parse(unit) == Some(amount))
    {
        validator.invalid(
            divisor,
            format!(
                "only divisor's values {} are supported with this resource",
                units.join(", ")
            ),
        );
    }
}
