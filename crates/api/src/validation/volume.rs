//! Volumes of pods: `ValidateVolumes` of `pkg/apis/core/validation`.

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::value::Grammar;
use seaworthy_yaml::Node;

use super::downward::{OF_FILE, field_of_pod, resource_field};
use super::read::{has, is_filled, list, map, text};
use super::validator::Validator;
use crate::table::is_gate_enabled;

/// The volumes of a pod by name, each with whether it is a claim.
pub(super) struct Volumes<'t>(FxHashMap<std::borrow::Cow<'t, str>, bool>);

impl Volumes<'_> {
    /// Returns whether the volume is a claim; `None` if it does not exist.
    pub(super) fn source(&self, name: &str) -> Option<bool> {
        self.0.get(name).copied()
    }
}

/// Returns the volumes of a pod, including those from claim templates.
pub(super) fn names<'t>(validator: &mut Validator<'t>, spec: Node<'t>) -> Volumes<'t> {
    let mut names = FxHashMap::default();
    for volume in list(spec, "volumes") {
        let is_claim = has(volume, "persistentVolumeClaim") || has(volume, "ephemeral");
        if let Some(name) = volume.non_empty("name")
            && names.insert(name.text(), is_claim).is_some()
        {
            validator.duplicate(name);
        }
    }
    if validator.kind == "StatefulSet"
        && let Some(set) = validator.root.get("spec")
    {
        let templates =
            list(set, "volumeClaimTemplates").filter_map(|template| template.get("metadata"));
        names.extend(templates.map(|metadata| (text(metadata, "name"), true)));
    }
    Volumes(names)
}

const SOURCES: &[&str] = &[
    "emptyDir",
    "hostPath",
    "gitRepo",
    "gcePersistentDisk",
    "awsElasticBlockStore",
    "secret",
    "nfs",
    "iscsi",
    "glusterfs",
    "flocker",
    "persistentVolumeClaim",
    "rbd",
    "cinder",
    "cephfs",
    "quobyte",
    "downwardAPI",
    "fc",
    "flexVolume",
    "configMap",
    "azureFile",
    "vsphereVolume",
    "photonPersistentDisk",
    "portworxVolume",
    "azureDisk",
    "storageos",
    "projected",
    "scaleIO",
    "csi",
    "ephemeral",
    "image",
];

/// A volume has one source, which defaults to `emptyDir`.
pub(super) fn volume<'t>(validator: &mut Validator<'t>, volume: Node<'t>) {
    let keeps_images = is_gate_enabled("ImageVolume", validator.minor);
    let is_kept = |source: &&&str| keeps_images || **source != "image";
    let sources = SOURCES.iter().filter(is_kept);
    let sources = sources.filter_map(|source| volume.get(source));
    if volume.len() > 1 + usize::from(has(volume, "name")) {
        for other in sources.skip(1) {
            validator.forbidden(other, "may not specify more than 1 volume type");
        }
    }
    if let Some(limit) = volume.at("/emptyDir/sizeLimit")
        && super::read::quantity(limit).is_some_and(|amount| amount.sign().is_lt())
    {
        validator.forbidden(limit, "SizeLimit field must be a valid resource quantity");
    }
    if let Some(iscsi) = volume
        .get("iscsi")
        .filter(|iscsi| has(*iscsi, "initiatorName"))
    {
        portal(validator, iscsi, &text(volume, "name"));
    }
}

/// `validateImageVolumeSource`: only templates can omit the reference.
pub(super) fn image<'t>(validator: &mut Validator<'t>, source: Node<'t>) {
    if validator.kind == "Pod" && !is_filled(source, "reference") {
        validator.required(source, "reference", "");
    }
}

/// The volume name and the portal form a file name.
pub(super) fn portal<'t>(validator: &mut Validator<'t>, iscsi: Node<'t>, name: &str) {
    if let Some(portal) = iscsi.get("targetPortal")
        && name.len() + 1 + portal.text().len() > 64
    {
        validator.invalid(portal, "total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if iscsi.initiatorName is specified");
    }
}

/// `validateISCSIVolumeSource`.
pub(super) fn iscsi<'t>(validator: &mut Validator<'t>, source: Node<'t>) {
    for field in ["iqn", "initiatorName"] {
        if let Some(name) = source
            .get(field)
            .filter(|name| !(field == "iqn" && name.text().is_empty()))
            && !is_initiator(&name.text())
        {
            validator.invalid(name, "must be valid format starting with iqn, eui, or naa");
        }
    }
    if (source.is_true("chapAuthDiscovery") || source.is_true("chapAuthSession"))
        && !has(source, "secretRef")
    {
        validator.required(source, "secretRef", "");
    }
}

/// `iqn.2001-04.com.example:storage`, `eui.` and 16 or `naa.` and 32 letters and digits.
fn is_initiator(text: &str) -> bool {
    let letters = |rest: &str, wanted: usize| {
        rest.len() == wanted && rest.bytes().all(|b| b.is_ascii_alphanumeric())
    };
    // The API server's patterns have an unescaped dot after `eui` and `naa`, so any character matches there.
    if let Some(rest) = text.strip_prefix("eui") {
        return rest.get(1..).is_some_and(|rest| letters(rest, 16));
    }
    if let Some(rest) = text.strip_prefix("naa") {
        return rest.get(1..).is_some_and(|rest| letters(rest, 32));
    }
    let Some((date, rest)) = text
        .strip_prefix("iqn.")
        .and_then(|rest| rest.split_once('.'))
    else {
        return false;
    };
    let is_date = date.len() == 7
        && date.bytes().enumerate().all(|(at, b)| {
            if at == 4 {
                b == b'-'
            } else {
                b.is_ascii_digit()
            }
        });
    let (host, name) = rest.split_once(':').unwrap_or((rest, "-"));
    let of_host = |b: u8| b.is_ascii_alphanumeric() || matches!(b, b'-' | b'.');
    let of_name = |c: char| !matches!(c, ',' | ';' | '*' | '&' | '$' | '|') && !c.is_whitespace();
    is_date
        && !host.is_empty()
        && host.bytes().all(of_host)
        && !name.is_empty()
        && name.chars().all(of_name)
}

/// `validateFCVolumeSource`.
pub(super) fn fibre_channel<'t>(validator: &mut Validator<'t>, source: Node<'t>) {
    match (is_filled(source, "targetWWNs"), is_filled(source, "wwids")) {
        (false, false) => validator.required(
            source,
            "targetWWNs",
            "must specify either targetWWNs or wwids, but not both",
        ),
        (true, true) => validator.forbid(
            source,
            "targetWWNs",
            "targetWWNs and wwids can not be specified simultaneously",
        ),
        _ => {}
    }
    if is_filled(source, "targetWWNs") && !has(source, "lun") {
        validator.required(source, "lun", "lun is required if targetWWNs is specified");
    }
}

/// `validateQuobyteVolumeSource`: hosts with ports.
pub(super) fn quobyte<'t>(validator: &mut Validator<'t>, source: Node<'t>) {
    let Some(registry) = source.non_empty("registry") else {
        return;
    };
    let is_pair = |pair: &str| {
        pair.rsplit_once(':')
            .is_some_and(|(host, _)| !host.contains(':') || host.starts_with('['))
    };
    if !registry.text().split(',').all(is_pair) {
        validator.invalid(
            registry,
            "must be a host:port pair or multiple pairs separated by commas",
        );
    }
}

/// `validateFlockerVolumeSource`.
pub(super) fn flocker<'t>(validator: &mut Validator<'t>, source: Node<'t>) {
    match (
        is_filled(source, "datasetName"),
        is_filled(source, "datasetUUID"),
    ) {
        (false, false) => {
            validator.invalid(source, "one of datasetName and datasetUUID is required")
        }
        (true, true) => validator.invalid(
            source,
            "datasetName and datasetUUID can not be specified simultaneously",
        ),
        _ => {}
    }
    if let Some(name) = source.get("datasetName")
        && name.text().contains('/')
    {
        validator.invalid(name, "must not contain '/'");
    }
}

/// `validateFlexVolumeSource`: Kubernetes prefixes are reserved in options.
pub(super) fn flex<'t>(validator: &mut Validator<'t>, source: Node<'t>) {
    for (key, value) in map(source, "options") {
        let domain = format!(
            ".{}",
            key.split('/').next().unwrap_or_default().to_lowercase()
        );
        if domain.ends_with(".kubernetes.io") || domain.ends_with(".k8s.io") {
            validator.invalid_key(value, "kubernetes.io and k8s.io namespaces are reserved");
        }
    }
}

/// `validateAzureDisk`: the URI prefix depends on the kind of disk.
pub(super) fn azure_disk<'t>(validator: &mut Validator<'t>, source: Node<'t>) {
    let Some(uri) = source.get("diskURI") else {
        return;
    };
    let start = match &*text(source, "kind") {
        "Managed" => "/subscriptions/",
        "" | "Shared" | "Dedicated" => "https://",
        _ => return,
    };
    if !uri.text().starts_with(start) {
        validator.unsupported(uri, &[start]);
    }
}

/// `ValidateCSIDriverName`: a subdomain, ignoring case.
pub(super) fn csi_driver<'t>(validator: &mut Validator<'t>, source: Node<'t>) {
    if let Some(driver) = source.non_empty("driver") {
        driver_name(validator, driver);
    }
}

/// The name of a driver.
pub(super) fn driver_name<'t>(validator: &mut Validator<'t>, driver: Node<'t>) {
    let text = driver.text();
    if let Some(why) = Grammar::Subdomain.fault(&text.to_lowercase()) {
        validator.invalid(driver, why);
    } else if text.len() > 63 {
        validator.invalid(driver, "may not be more than 63 bytes");
    }
}

/// Trust bundles and certificates are dropped while their gates are disabled.
const PROJECTIONS: &[&str] = &["secret", "configMap", "downwardAPI", "serviceAccountToken"];

/// `validateProjectionSources`.
pub(super) fn projected<'t>(validator: &mut Validator<'t>, volume: Node<'t>) {
    let mut paths = FxHashSet::default();
    for source in list(volume, "sources") {
        for other in PROJECTIONS
            .iter()
            .filter_map(|kind| source.get(kind))
            .skip(1)
        {
            validator.forbidden(other, "may not specify more than 1 volume type per source");
        }
        // The API server does not check the path of a `serviceAccountToken` for duplicates.
        let listed = source.each_of(["secret", "configMap", "downwardAPI"]);
        let files = listed
            .flat_map(|source| list(source, "items"))
            .filter_map(|item| item.get("path"));
        let of_bundle = source.at("/clusterTrustBundle/path");
        for path in files
            .chain(of_bundle)
            .filter(|path| !path.text().is_empty())
        {
            if !paths.insert(path.text()) {
                validator.invalid(path, "conflicting duplicate paths");
            }
        }
    }
}

/// Validates a downward API file.
pub(super) fn downward_file<'t>(validator: &mut Validator<'t>, file: Node<'t>) {
    if let Some(reference) = file.get("fieldRef") {
        field_of_pod(validator, reference, OF_FILE);
    } else if let Some(reference) = file.get("resourceFieldRef") {
        resource_field(validator, reference, true);
    }
}
