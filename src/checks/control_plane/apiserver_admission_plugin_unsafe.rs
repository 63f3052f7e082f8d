//! Admission plugins that admit everything, protective ones that are switched off, and such as there are none.

use super::demand::{at, mark_of_item};
use crate::manifest::{Component, Program, Setting};
use crate::rule::SetContext;
use crate::value::{ImageReference, Version, near, placeholder};

/// Plugins that are on by default and protect something, with the case that names them and what is lost without them.
const PROTECTIVE: &[(&str, &str, &str)] = &[
    (
        "ServiceAccount",
        "service-account",
        "pods get no service account",
    ),
    (
        "NamespaceLifecycle",
        "namespace-lifecycle",
        "objects can be made in namespaces that are going away",
    ),
    (
        "PodSecurity",
        "pod-security",
        "the Pod Security labels of namespaces say nothing",
    ),
    (
        "ValidatingAdmissionWebhook",
        "other",
        "no validating webhook is asked",
    ),
    (
        "MutatingAdmissionWebhook",
        "other",
        "no mutating webhook is asked",
    ),
    (
        "ValidatingAdmissionPolicy",
        "other",
        "no admission policy is asked",
    ),
    ("LimitRanger", "other", "LimitRanges say nothing"),
    ("ResourceQuota", "other", "quotas say nothing"),
];

/// Every plugin of Kubernetes 1.34 (`AllOrderedPlugins` in `pkg/kubeapiserver/options/plugins.go`) that is not in the tables around.
const HARMLESS: &[&str] = &[
    "AlwaysDeny",
    "AlwaysPullImages",
    "CertificateApproval",
    "CertificateSigning",
    "CertificateSubjectRestriction",
    "ClusterTrustBundleAttest",
    "DefaultIngressClass",
    "DefaultStorageClass",
    "DefaultTolerationSeconds",
    "DenyServiceExternalIPs",
    "EventRateLimit",
    "ExtendedResourceToleration",
    "ImagePolicyWebhook",
    "LimitPodHardAntiAffinityTopology",
    "MutatingAdmissionPolicy",
    "NamespaceAutoProvision",
    "NamespaceExists",
    "NodeRestriction",
    "OwnerReferencesPermissionEnforcement",
    "PersistentVolumeClaimResize",
    "PodNodeSelector",
    "PodTolerationRestriction",
    "PodTopologyLabels",
    "Priority",
    "RuntimeClass",
    "StorageObjectInUseProtection",
    "TaintNodesByCondition",
];

/// Plugins that are gone, with the first minor version without them: <https://kubernetes.io/docs/concepts/security/pod-security-policy/>,
/// <https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.30.md>.
const GONE: &[(&str, u16)] = &[("PodSecurityPolicy", 25), ("SecurityContextDeny", 30)];

/// How many plugins of one list are looked at; there are not as many.
const MOST: usize = 64;

pub(crate) fn check(context: &SetContext) {
    let servers = context
        .components()
        .iter()
        .filter(|component| component.program == Program::ApiServer);
    for server in servers {
        for flag in ["enable-admission-plugins", "admission-control"] {
            let Some(setting) = server.setting(flag) else {
                continue;
            };
            if setting.items().any(|plugin| plugin == "AlwaysAdmit") {
                let mark = mark_of_item(setting, "AlwaysAdmit");
                at(context, server, mark, "`AlwaysAdmit` admits every request")
                    .case("always-admit");
            }
            unknown(context, server, setting);
        }
        let Some(setting) = server.setting("disable-admission-plugins") else {
            continue;
        };
        for plugin in setting.items().take(MOST) {
            let row = PROTECTIVE.iter().find(|(name, ..)| *name == plugin);
            if let Some((_, case, lost)) = row {
                let message = format!("`{plugin}` is switched off: {lost}");
                at(context, server, mark_of_item(setting, plugin), message).case(*case);
            }
        }
    }
}

/// The first plugin of a list that there is none of: the API server says so and ends.
fn unknown<'t>(
    context: &SetContext<'_, 't>,
    server: &Component<'t>,
    list: &Setting<'t>,
) -> Option<()> {
    let image = server.place.text_at("image");
    let image = image.as_deref().and_then(ImageReference::parse);
    let version = image.and_then(|image| image.tag?.parse::<Version>().ok());
    let minor = version.map_or(u16::from(context.cluster.minor()), |version| version.minor);
    let mut found = list
        .items()
        .take(MOST)
        .filter_map(|plugin| Some((plugin, why_unknown(plugin, minor)?)));
    let (plugin, why) = found.next()?;
    let message = format!("{why}, so the API server does not start");
    at(context, server, mark_of_item(list, plugin), message).case("unknown");
    Some(())
}

/// Why there is no such plugin. One that is written as plugins are may be of a newer version, or of a distribution.
fn why_unknown(plugin: &str, minor: u16) -> Option<String> {
    if let Some((_, since)) = GONE.iter().find(|(gone, _)| *gone == plugin) {
        let is_gone = minor >= *since;
        return is_gone.then(|| format!("`{plugin}` is gone since Kubernetes 1.{since}"));
    }
    let protective = PROTECTIVE.iter().map(|(name, ..)| *name);
    let known = || {
        protective
            .clone()
            .chain(HARMLESS.iter().copied())
            .chain(["AlwaysAdmit"])
    };
    if known().any(|name| name == plugin) || placeholder::is_unknown(plugin) {
        return None;
    }
    if let Some(meant) = near::nearest(plugin, known()) {
        return Some(format!(
            "no admission plugin is called `{plugin}` but `{meant}`"
        ));
    }
    let is_word = plugin.bytes().all(|byte| byte.is_ascii_lowercase());
    is_word.then(|| format!("no admission plugin is called `{plugin}`"))
}
