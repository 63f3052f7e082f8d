//! Admission plugins that are unsafe, wrongly disabled or unknown.

use seaworthy_base::value::{ImageReference, Version, near, placeholder};
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::{Component, Program, Setting};

/// Protective default plugins, each with its case and the effect of disabling it.
const PROTECTIVE: &[(&str, &str, &str)] = &[
    (
        "ServiceAccount",
        "service-account",
        "pods get no ServiceAccount",
    ),
    (
        "NamespaceLifecycle",
        "namespace-lifecycle",
        "terminating namespaces accept objects",
    ),
    (
        "PodSecurity",
        "pod-security",
        "Pod Security is not enforced",
    ),
    (
        "ValidatingAdmissionWebhook",
        "other",
        "validating webhooks are skipped",
    ),
    (
        "MutatingAdmissionWebhook",
        "other",
        "mutating webhooks are skipped",
    ),
    (
        "ValidatingAdmissionPolicy",
        "other",
        "admission policies are skipped",
    ),
    ("LimitRanger", "other", "LimitRanges are not enforced"),
    ("ResourceQuota", "other", "quotas are not enforced"),
];

/// All other plugins of Kubernetes 1.34 (`AllOrderedPlugins` in `pkg/kubeapiserver/options/plugins.go`).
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

/// Removed plugins, with the first minor version without them:
/// <https://kubernetes.io/docs/concepts/security/pod-security-policy/>,
/// <https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.30.md>.
const GONE: &[(&str, u16)] = &[("PodSecurityPolicy", 25), ("SecurityContextDeny", 30)];

/// Maximum number of plugins to check per list. Real lists are shorter.
const MAX_ITEMS: usize = 64;

pub(crate) fn check(context: &SetContext) {
    for server in context.components_of(Program::ApiServer) {
        for flag in ["enable-admission-plugins", "admission-control"] {
            let Some(setting) = server.setting(flag) else {
                continue;
            };
            if setting.items().any(|plugin| plugin == "AlwaysAdmit") {
                let mark = Anchor::item_of(setting, "AlwaysAdmit");
                context
                    .report_in(
                        server,
                        mark,
                        "`kube-apiserver` enables `AlwaysAdmit`, which admits every request",
                    )
                    .case("always-admit");
            }
            unknown(context, server, setting);
        }
        let Some(setting) = server.setting("disable-admission-plugins") else {
            continue;
        };
        for plugin in setting.items().take(MAX_ITEMS) {
            let row = PROTECTIVE.iter().find(|(name, ..)| *name == plugin);
            if let Some((_, case, lost)) = row {
                let message = format!("plugin `{plugin}` is disabled, so {lost}");
                context
                    .report_in(server, Anchor::item_of(setting, plugin), message)
                    .case(*case);
            }
        }
    }
}

/// Reports the first unknown plugin, at which the API server exits.
fn unknown(context: &SetContext, server: &Component, list: &Setting) -> Option<()> {
    let image = server.place.text_at("image");
    let image = image.as_deref().and_then(ImageReference::parse);
    let version = image.and_then(|image| image.tag?.parse::<Version>().ok());
    let minor = version.map_or(u16::from(context.cluster.minor()), |version| version.minor);
    let mut found = list
        .items()
        .take(MAX_ITEMS)
        .filter_map(|plugin| Some((plugin, why_unknown(plugin, minor)?)));
    let (plugin, why) = found.next()?;
    let message = format!("`kube-apiserver` cannot start: {why}");
    context
        .report_in(server, Anchor::item_of(list, plugin), message)
        .case("unknown");
    Some(())
}

/// Explains why a plugin is unknown. A well-formed name might belong to a newer version or a distribution.
fn why_unknown(plugin: &str, minor: u16) -> Option<String> {
    if let Some((_, since)) = GONE.iter().find(|(gone, _)| *gone == plugin) {
        let is_gone = minor >= *since;
        return is_gone.then(|| format!("`{plugin}` was removed in Kubernetes 1.{since}"));
    }
    let protective = PROTECTIVE.iter().map(|(name, ..)| *name);
    let known = || {
        protective
            .clone()
            .chain(HARMLESS.iter().copied())
            .chain(["AlwaysAdmit"])
    };
    if known().any(|name| name == plugin) || placeholder::is_placeholder(plugin) {
        return None;
    }
    if let Some(meant) = near::nearest(plugin, known()) {
        return Some(format!("plugin `{plugin}` should be `{meant}`"));
    }
    let is_word = plugin.bytes().all(|byte| byte.is_ascii_lowercase());
    is_word.then(|| format!("unknown admission plugin `{plugin}`"))
}
