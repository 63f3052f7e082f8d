//! CRDs: `pkg/apis/apiextensions/validation` of `k8s.io/apiextensions-apiserver`.

use rustc_hash::FxHashSet;
use seaworthy_base::value::Grammar;
use seaworthy_yaml::Node;

use super::admission::{url, url_path};
use super::read::{has, list, text};
use super::structural;
use super::validator::{ErrorTopic, Hook, Validator};
use crate::custom::uncompiled;

/// Returns the validation function for a definition of this group.
pub(super) fn hook(definition: &str) -> Option<Hook> {
    Some(match definition {
        "CustomResourceDefinition" => resource,
        "CustomResourceDefinitionSpec" => spec,
        "CustomResourceDefinitionNames" => names,
        "CustomResourceDefinitionVersion" => version,
        "CustomResourceColumnDefinition" => column,
        "CustomResourceSubresourceScale" => scale,
        "CustomResourceConversion" => conversion,
        _ => return None,
    })
}

fn resource<'t>(validator: &mut Validator<'t>, root: Node<'t>) {
    let (Some(metadata), Some(spec)) = (root.get("metadata"), root.get("spec")) else {
        return;
    };
    let group = text(spec, "group");
    let plural = spec
        .get("names")
        .map(|names| text(names, "plural"))
        .unwrap_or_default();
    let wanted = format!("{plural}.{group}");
    if let Some(name) = metadata.get("name").filter(|name| name.text() != wanted) {
        validator.topic = ErrorTopic::Name;
        validator.invalid(
            name,
            format!("must be spec.names.plural+\".\"+spec.group: `{wanted}`"),
        );
        validator.topic = ErrorTopic::Field;
    }
    if ["k8s.io", "kubernetes.io"].iter().any(|own| {
        group
            .strip_suffix(own)
            .is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
    }) {
        approval(validator, metadata);
    }
}

/// `validateAPIApproval`: Kubernetes community groups need an approval annotation.
fn approval<'t>(validator: &mut Validator<'t>, metadata: Node<'t>) {
    const NAME: &str = "api-approved.kubernetes.io";
    let annotation = metadata
        .get("annotations")
        .and_then(|annotations| annotations.get(NAME));
    match annotation.filter(|value| !value.text().is_empty()) {
        None => validator.required(
            metadata.get("annotations").unwrap_or(metadata),
            NAME,
            "protected groups must have approval annotation",
        ),
        Some(value) => {
            let text = value.text();
            let is_url = text.split_once("://").is_some_and(|(scheme, rest)| {
                !scheme.is_empty() && !rest.starts_with('/') && !rest.is_empty()
            });
            if !text.starts_with("unapproved") && !is_url {
                validator.invalid(value, "protected groups must have approval annotation: a URL, or a reason that starts with \"unapproved\"");
            }
        }
    }
}

fn spec<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    if let Some(group) = spec
        .get("group")
        .filter(|group| !group.text().is_empty() && !group.text().contains('.'))
    {
        validator.invalid(group, "should be a domain with at least one dot");
    }
    let versions: Vec<_> = list(spec, "versions").collect();
    let mut seen = FxHashSet::default();
    for name in versions.iter().filter_map(|version| version.get("name")) {
        if !seen.insert(name.text()) {
            validator.invalid(name, "must contain unique version names");
        }
    }
    let storage = versions
        .iter()
        .filter(|version| version.is_true("storage"))
        .count();
    if storage != 1 {
        match spec.get("versions") {
            Some(listed) => validator.invalid(
                listed,
                "must have exactly one version marked as storage version",
            ),
            None => validator.required(
                spec,
                "versions",
                "must have exactly one version marked as storage version",
            ),
        }
    }
    if spec.is_true("preserveUnknownFields")
        && let Some(preserve) = spec.get("preserveUnknownFields")
    {
        validator.invalid(preserve, "must be false");
    }
}

fn names<'t>(validator: &mut Validator<'t>, names: Node<'t>) {
    for field in ["kind", "listKind"] {
        if let Some(name) = names.get(field).filter(|name| !name.text().is_empty())
            && let Some(why) = Grammar::ServiceLabel.fault(&name.text().to_lowercase())
        {
            validator.invalid(
                name,
                format!("may have mixed case, but should otherwise match: {why}"),
            );
        }
    }
    if let Some(name) = names
        .get("listKind")
        .filter(|name| !name.text().is_empty() && name.text() == text(names, "kind"))
    {
        validator.invalid(name, "kind and listKind may not be the same");
    }
}

fn version<'t>(validator: &mut Validator<'t>, version: Node<'t>) {
    if let Some(warning) = version.get("deprecationWarning") {
        let text = warning.text();
        if !version.is_true("deprecated") {
            validator.forbidden(warning, "can only be set for deprecated versions");
        } else if text.is_empty() || text.len() > 256 || text.chars().any(char::is_control) {
            validator.invalid(warning, "must be 1 to 256 printable characters");
        }
    }
    // Before `v1`, all versions could share one schema.
    let is_shared = validator
        .root
        .get("spec")
        .is_some_and(|spec| has(spec, "validation"));
    let Some(schema) = version.at("/schema/openAPIV3Schema") else {
        if is_shared {
            return;
        }
        let parent = version.get("schema").unwrap_or(version);
        validator.required(
            parent,
            if has(version, "schema") {
                "openAPIV3Schema"
            } else {
                "schema"
            },
            "",
        );
        return;
    };
    let has_status = version
        .get("subresources")
        .is_some_and(|subresources| has(subresources, "status"));
    let before = validator.found.len();
    structural::root(validator, schema, has_status);
    // The API server compiles rules only if the schema is otherwise valid.
    if validator.found.len() == before {
        let others = validator.others.of(schema);
        for (place, words) in uncompiled(schema, &others, validator.minor) {
            validator.invalid(place, words);
        }
    }
    let mut seen = FxHashSet::default();
    for field in list(version, "selectableFields") {
        let Some(path) = field.non_empty("jsonPath") else {
            validator.required(field, "jsonPath", "");
            continue;
        };
        selectable(validator, schema, path);
        if !seen.insert(path.text()) {
            validator.duplicate(path);
        }
    }
}

/// The path must lead to a declared scalar outside the metadata.
fn selectable<'t>(validator: &mut Validator<'t>, schema: Node<'t>, path: Node<'t>) {
    let text = path.text();
    let Some(names) = text.strip_prefix('.').filter(|names| !names.contains('[')) else {
        validator.invalid(
            path,
            "is an invalid path: expected a form such as `.spec.color`",
        );
        return;
    };
    let found = names
        .split('.')
        .try_fold(schema, |schema, name| schema.get("properties")?.get(name));
    let kind = found.map(|schema| self::text(schema, "type"));
    if names.starts_with("metadata") {
        validator.invalid(path, "must not point to fields in metadata");
    } else if !matches!(kind.as_deref(), Some("string" | "boolean" | "integer")) {
        validator.invalid(
            path,
            "must point to a field of type string, boolean or integer",
        );
    }
}

fn column<'t>(validator: &mut Validator<'t>, column: Node<'t>) {
    if let Some(path) = column
        .get("jsonPath")
        .filter(|path| !path.text().is_empty() && !path.text().starts_with('.'))
    {
        validator.invalid(path, "must be a simple json path starting with .");
    }
}

fn scale<'t>(validator: &mut Validator<'t>, scale: Node<'t>) {
    let places: [(&str, &[&str]); 3] = [
        ("specReplicasPath", &[".spec."]),
        ("statusReplicasPath", &[".status."]),
        ("labelSelectorPath", &[".spec.", ".status."]),
    ];
    for (field, starts) in places {
        let Some(path) = scale.get(field).filter(|path| !path.text().is_empty()) else {
            continue;
        };
        let text = path.text();
        if !starts.iter().any(|start| text.starts_with(start)) {
            validator.invalid(
                path,
                format!(
                    "must be a simple json path under {}",
                    starts.join(" or ").replace(". ", " ").trim_end_matches('.')
                ),
            );
        }
    }
}

fn conversion<'t>(validator: &mut Validator<'t>, conversion: Node<'t>) {
    if text(conversion, "strategy") != "Webhook" {
        validator.forbid(
            conversion,
            "webhook",
            "should not be set when strategy is not set to Webhook",
        );
        return;
    }
    let Some(webhook) = conversion.get("webhook") else {
        validator.required(
            conversion,
            "webhook",
            "required when strategy is set to Webhook",
        );
        return;
    };
    let versions = || list(webhook, "conversionReviewVersions");
    if versions().next().is_some()
        && !versions().any(|version| matches!(&*version.text(), "v1" | "v1beta1"))
    {
        validator.forbid(
            webhook,
            "conversionReviewVersions",
            "must include at least one of v1, v1beta1",
        );
    }
    let Some(client) = webhook.get("clientConfig") else {
        validator.required(
            webhook,
            "clientConfig",
            "required when strategy is set to Webhook",
        );
        return;
    };
    match (client.get("url"), client.get("service")) {
        (Some(address), None) => url(validator, address),
        (None, Some(service)) => {
            if let Some(path) = service.get("path") {
                url_path(validator, path);
            }
        }
        _ => validator.invalid(client, "exactly one of url or service is required"),
    }
}
