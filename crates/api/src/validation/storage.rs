//! Persistent volumes, claims, storage classes, ConfigMaps and Secrets.

use seaworthy_base::value::{Grammar, placeholder};
use seaworthy_yaml::{Kind, Node};

use super::read::{has, is_filled, known, list, map, text};
use super::validator::Validator;
use super::volume;
use crate::walk::is_source_kept;

const SOURCES: &[&str] = &[
    "hostPath",
    "gcePersistentDisk",
    "awsElasticBlockStore",
    "glusterfs",
    "flocker",
    "nfs",
    "rbd",
    "quobyte",
    "cephfs",
    "iscsi",
    "cinder",
    "fc",
    "flexVolume",
    "azureFile",
    "vsphereVolume",
    "photonPersistentDisk",
    "portworxVolume",
    "azureDisk",
    "scaleIO",
    "local",
    "storageos",
    "csi",
];

/// `ValidatePersistentVolumeSpec`. Most fields are forbidden in a VolumeAttachment's inline spec.
pub(super) fn volume_spec<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    access_modes(validator, spec);
    let sources = || SOURCES.iter().filter(|source| has(spec, source));
    if sources().next().is_none() {
        validator.invalid(spec, "must specify a volume type");
    }
    // The API server does not report this source.
    let others = sources().skip(1).filter(|source| **source != "flexVolume");
    for other in others.filter_map(|source| spec.get(source)) {
        validator.forbidden(other, "may not specify more than 1 volume type");
    }
    if validator.kind == "VolumeAttachment" {
        inline(validator, spec);
        return;
    }
    capacity(validator, spec);
    if has(spec, "local") && !has(spec, "nodeAffinity") {
        validator.required(spec, "nodeAffinity", "Local volume requires node affinity");
    }
    let is_root = spec
        .get("hostPath")
        .is_some_and(|path| seaworthy_base::value::path::clean(&text(path, "path")) == "/");
    if is_root && text(spec, "persistentVolumeReclaimPolicy") == "Recycle" {
        validator.forbid(
            spec,
            "persistentVolumeReclaimPolicy",
            "may not be 'recycle' for a hostPath mount of '/'",
        );
    }
    if let Some(iscsi) = spec
        .get("iscsi")
        .filter(|iscsi| has(*iscsi, "initiatorName"))
    {
        let name = validator
            .root
            .get("metadata")
            .map(|metadata| text(metadata, "name"))
            .unwrap_or_default();
        volume::portal(validator, iscsi, &name);
    }
    if has(spec, "volumeAttributesClassName") && !has(spec, "csi") {
        validator.required(
            spec,
            "csi",
            "has to be specified when using volumeAttributesClassName",
        );
    }
}

fn inline<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    const WHY: &str = "may not be specified in the context of inline volumes";
    for field in ["claimRef", "capacity", "nodeAffinity", "storageClassName"] {
        if is_filled(spec, field) {
            validator.forbid(spec, field, WHY);
        }
    }
    if !has(spec, "csi") {
        validator.required(
            spec,
            "csi",
            "has to be specified in the context of inline volumes",
        );
    }
    for (field, only) in [
        ("persistentVolumeReclaimPolicy", "Retain"),
        ("volumeMode", "Filesystem"),
    ] {
        if is_filled(spec, field) && text(spec, field) != only {
            validator.forbid(
                spec,
                field,
                format!("may only be {only} in the context of inline volumes"),
            );
        }
    }
}

fn capacity<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    let Some(capacity) = spec.get("capacity").filter(|capacity| {
        map(spec, "capacity").next().is_some() || capacity.kind() != Kind::Mapping
    }) else {
        validator.required(spec, "capacity", "");
        return;
    };
    if map(spec, "capacity").any(|(name, _)| name != "storage")
        || capacity.get_written("storage").is_none()
    {
        validator.invalid_key(capacity, "only `storage` is supported");
    }
    for (_, value) in map(spec, "capacity") {
        if super::constraint::amount(value).is_some_and(|amount| !amount.sign().is_gt()) {
            validator.invalid(value, "must be greater than zero");
        }
    }
}

fn access_modes<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    let is_lonely = list(spec, "accessModes").any(|mode| mode.text() == "ReadWriteOncePod");
    if is_lonely && list(spec, "accessModes").any(|mode| mode.text() != "ReadWriteOncePod") {
        validator.forbid(
            spec,
            "accessModes",
            "may not use ReadWriteOncePod with other access modes",
        );
    }
}

/// `ValidatePersistentVolumeClaimSpec`.
pub(super) fn claim_spec<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    access_modes(validator, spec);
    let requests = spec.at("/resources/requests");
    match requests.and_then(|requests| requests.get_written("storage")) {
        None => {
            let (parent, field) = match (requests, spec.get("resources")) {
                (Some(requests), _) => (requests, "storage"),
                (None, Some(resources)) => (resources, "requests"),
                (None, None) => (spec, "resources"),
            };
            validator.required(parent, field, "a claim must request `storage`");
        }
        Some(amount) => {
            if super::constraint::amount(amount).is_some_and(|amount| !amount.sign().is_gt()) {
                validator.invalid(amount, "must be greater than zero");
            }
        }
    }
    // A reference into another namespace is dropped as a whole.
    let reference = spec
        .get("dataSourceRef")
        .filter(|reference| !is_filled(*reference, "namespace"));
    let source = spec.get("dataSource").filter(|source| {
        validator.kind != "PersistentVolumeClaim" || is_source_kept(spec, *source)
    });
    if let Some(source) = source {
        for field in ["kind", "name"] {
            if !is_filled(source, field) {
                validator.required(source, field, "");
            }
        }
        if is_filled(source, "apiGroup") {
            validator.grammar(source, "apiGroup", Grammar::Subdomain);
        }
    }
    if let Some(source) = reference.or(source)
        && !is_filled(source, "apiGroup")
        && known(source, "kind")
            .is_some_and(|kind| kind != "PersistentVolumeClaim" && !kind.is_empty())
    {
        validator.invalid(
            source,
            "must be 'PersistentVolumeClaim' when referencing the default apiGroup",
        );
    }
    if let (Some(source), Some(reference)) = (source, reference) {
        let differs = ["apiGroup", "kind", "name"]
            .iter()
            .any(|field| text(source, field) != text(reference, field));
        if differs {
            validator.invalid(source, "must match dataSourceRef");
        }
    }
}

/// `ValidateTemplateObjectMeta`: only labels and annotations.
pub(super) fn claim_template<'t>(validator: &mut Validator<'t>, template: Node<'t>) {
    let Some(metadata) = template.get("metadata") else {
        return;
    };
    super::meta::annotations(validator, metadata);
    for value in metadata.entries() {
        let is_allowed = value
            .key_text()
            .is_none_or(|key| matches!(&*key, "labels" | "annotations"));
        if !is_allowed && !super::read::is_zero(value) {
            validator.forbidden(value, "cannot be set");
        }
    }
}

/// `validateCSINodeDriver`.
pub(super) fn node_driver<'t>(validator: &mut Validator<'t>, driver: Node<'t>) {
    if let Some(name) = driver.non_empty("name") {
        volume::driver_name(validator, name);
    }
}

/// `ValidateVolumeAttachmentV1`.
pub(super) fn attachment<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    if let Some(attacher) = spec.non_empty("attacher") {
        volume::driver_name(validator, attacher);
    }
}

/// `ValidateStorageClass`.
pub(super) fn class<'t>(validator: &mut Validator<'t>, root: Node<'t>) {
    qualified_lower(validator, root, "provisioner");
    parameters(validator, root);
    topologies(validator, root);
    if let Some(policy) = root.get("reclaimPolicy")
        && policy.text() == "Recycle"
    {
        validator.unsupported(policy, &["Delete", "Retain"]);
    }
}

/// `validateAllowedTopologies`: terms must be unique and non-empty.
fn topologies<'t>(validator: &mut Validator<'t>, root: Node<'t>) {
    let mut seen = Vec::new();
    for term in list(root, "allowedTopologies") {
        let mut expressions: Vec<_> = list(term, "matchLabelExpressions")
            .map(|expression| {
                let mut values: Vec<_> = list(expression, "values").map(Node::text).collect();
                values.sort_unstable();
                (text(expression, "key"), values)
            })
            .collect();
        expressions.sort_unstable();
        if expressions.is_empty() || seen.contains(&expressions) {
            validator.duplicate(term.get("matchLabelExpressions").unwrap_or(term));
        }
        seen.push(expressions);
    }
}

/// `ValidateVolumeAttributesClass`.
pub(super) fn attributes_class<'t>(validator: &mut Validator<'t>, root: Node<'t>) {
    qualified_lower(validator, root, "driverName");
    parameters(validator, root);
    if let Some(parameters) = root
        .get("parameters")
        .filter(|_| map(root, "parameters").next().is_none())
    {
        validator.invalid(parameters, "must contain at least one key/value pair");
    }
}

fn qualified_lower<'t>(validator: &mut Validator<'t>, root: Node<'t>, field: &'static str) {
    if let Some(name) = root.get(field).filter(|name| !name.text().is_empty())
        && let Some(why) = Grammar::Qualified.fault(&name.text().to_lowercase())
    {
        validator.invalid(name, why);
    }
}

fn parameters<'t>(validator: &mut Validator<'t>, root: Node<'t>) {
    let Some(parameters) = root.get("parameters") else {
        return;
    };
    let size: usize = map(root, "parameters")
        .map(|(key, value)| key.len() + value.text().len())
        .sum();
    if map(root, "parameters").count() > 512 || size > 256 << 10 {
        validator.invalid(
            parameters,
            "may not be more than 512 entries and 262144 bytes",
        );
    }
    for (_, value) in map(root, "parameters").filter(|(key, _)| key.is_empty()) {
        validator.invalid_key(value, "field can not be empty");
    }
}

/// The maximum data size of one object, in bytes.
const MAX_DATA_BYTES: usize = 1 << 20;

/// `ValidateConfigMap`.
pub(super) fn config_map<'t>(validator: &mut Validator<'t>, root: Node<'t>) {
    let mut written = 0;
    let binary = root.get("binaryData");
    for (key, value) in map(root, "data") {
        data_key(validator, value);
        if binary.is_some_and(|binary| binary.get_written(&key).is_some()) {
            validator.invalid_key(value, "duplicate of key present in binaryData");
        }
        written += value.span().len();
    }
    for (_, value) in map(root, "binaryData") {
        data_key(validator, value);
        written += value.span().len();
    }
    // Decoding at most doubles the size, so short text does not need to be decoded.
    if written > MAX_DATA_BYTES / 2 && size_of_data(root) > MAX_DATA_BYTES {
        validator.invalid(
            root.get("data").or(binary).unwrap_or(root),
            format!("may not be more than {MAX_DATA_BYTES} bytes"),
        );
    }
}

/// How many bytes a ConfigMap holds.
fn size_of_data(root: Node<'_>) -> usize {
    let plain = map(root, "data").map(|(_, value)| value.text().len());
    let binary =
        map(root, "binaryData").filter_map(|(_, value)| seaworthy_yaml::base64(&value.text()));
    plain.sum::<usize>() + binary.map(|bytes| bytes.len()).sum::<usize>()
}

fn data_key<'t>(validator: &mut Validator<'t>, value: Node<'t>) {
    if let Some(why) = value
        .key_text()
        .and_then(|key| Grammar::ConfigKey.fault(&key))
    {
        validator.invalid_key(value, why);
    }
}

/// `ValidateSecret`. `stringData` overrides `data` for the same key.
pub(super) fn secret<'t>(validator: &mut Validator<'t>, root: Node<'t>) {
    let plain = |key: &str| {
        root.get("stringData")
            .and_then(|data| data.get_written(key))
    };
    let coded = |key: &str| root.get("data").and_then(|data| data.get_written(key));
    let bytes = |key: &str| match plain(key) {
        Some(value) => Some(value.text().into_owned().into_bytes()),
        None => coded(key).and_then(|value| seaworthy_yaml::base64(&value.text())),
    };
    let mut size = 0;
    for (key, value) in map(root, "data").chain(map(root, "stringData")) {
        data_key(validator, value);
        let is_shadowed = plain(&key).is_some_and(|plain| plain.id() != value.id());
        size += if is_shadowed {
            0
        } else {
            bytes(&key).map_or(0, |bytes| bytes.len())
        };
    }
    if size > MAX_DATA_BYTES {
        validator.invalid(
            root.get("data").or(root.get("stringData")).unwrap_or(root),
            format!("may not be more than {MAX_DATA_BYTES} bytes"),
        );
    }
    let has_key = |key: &str| plain(key).or(coded(key)).is_some();
    // Placeholders might become any key.
    let is_open = map(root, "data")
        .chain(map(root, "stringData"))
        .any(|(key, value)| placeholder::is_placeholder(&key) || key == "<<" && value.is_null());
    if is_open {
        return;
    }
    match &*text(root, "type") {
        "kubernetes.io/service-account-token" => {
            let annotation = root.get("metadata").and_then(|metadata| {
                metadata
                    .get("annotations")?
                    .get("kubernetes.io/service-account.name")
            });
            if annotation.is_none_or(super::read::is_zero) {
                let metadata = root.get("metadata").unwrap_or(root);
                let parent = metadata.get("annotations").unwrap_or(metadata);
                validator.required(parent, "kubernetes.io/service-account.name", "");
            }
        }
        "kubernetes.io/dockercfg" => json_key(
            validator,
            root,
            ".dockercfg",
            bytes(".dockercfg"),
            has_key(".dockercfg"),
        ),
        "kubernetes.io/dockerconfigjson" => json_key(
            validator,
            root,
            ".dockerconfigjson",
            bytes(".dockerconfigjson"),
            has_key(".dockerconfigjson"),
        ),
        "kubernetes.io/basic-auth" if !has_key("username") && !has_key("password") => {
            missing(validator, root, "username");
        }
        "kubernetes.io/ssh-auth"
            if bytes("ssh-privatekey").is_none_or(|bytes| bytes.is_empty()) =>
        {
            missing(validator, root, "ssh-privatekey")
        }
        "kubernetes.io/tls" => {
            for key in ["tls.crt", "tls.key"]
                .into_iter()
                .filter(|key| !has_key(key))
            {
                missing(validator, root, key);
            }
        }
        _ => {}
    }
}

/// Reports a missing key that the Secret's type requires.
fn missing<'t>(validator: &mut Validator<'t>, root: Node<'t>, key: &'static str) {
    match root
        .get("data")
        .or(root.get("stringData"))
        .filter(|data| data.kind() == Kind::Mapping)
    {
        Some(data) => validator.required(data, key, ""),
        None => validator.required(root, "data", format!("it holds `{key}`")),
    }
}

fn json_key<'t>(
    validator: &mut Validator<'t>,
    root: Node<'t>,
    key: &'static str,
    bytes: Option<Vec<u8>>,
    is_there: bool,
) {
    if !is_there {
        missing(validator, root, key);
        return;
    }
    let value = root
        .get("stringData")
        .and_then(|data| data.get(key))
        .or_else(|| root.get("data")?.get(key));
    if let (Some(value), Some(bytes)) = (value, bytes) {
        // The API server decodes the value into a Go map, which also accepts `null`.
        let is_object =
            serde_json::from_slice::<serde_json::Map<String, serde_json::Value>>(&bytes).is_ok()
                || bytes.trim_ascii() == b"null";
        if !is_object {
            validator.invalid(value, "is not a JSON object");
        }
    }
}
