//! Cipher suites and versions of TLS that are no longer safe.

use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::{Program, Setting};

/// The "preferred values" of `--tls-cipher-suites` in the reference of kube-apiserver, without those that it calls insecure: RSA key
/// exchange, RC4, 3DES, and CBC with SHA256.
const STRONG: &[&str] = &[
    "TLS_AES_128_GCM_SHA256",
    "TLS_AES_256_GCM_SHA384",
    "TLS_CHACHA20_POLY1305_SHA256",
    "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA",
    "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
    "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA",
    "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
    "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305",
    "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
    "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA",
    "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
    "TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA",
    "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
    "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305",
    "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
];

/// Maximum number of suites to check per list. Real lists are much shorter.
const MAX_ITEMS: usize = 64;

pub(crate) fn check(context: &SetContext) {
    for component in context.components() {
        let settings = ["tls-cipher-suites", "cipher-suites"];
        let setting = settings.iter().find_map(|name| component.setting(name));
        for suite in setting.into_iter().flat_map(Setting::items).take(MAX_ITEMS) {
            if !STRONG.contains(&suite) && !placeholder::is_placeholder(suite) {
                let name = component.program.name();
                let message = if suite.starts_with("TLS_") {
                    format!("`{name}` allows the weak cipher suite `{suite}`")
                } else {
                    format!("`{name}` cannot start with the unknown cipher suite `{suite}`")
                };
                if let Some(setting) = setting {
                    context
                        .report_in(component, Anchor::item_of(setting, suite), message)
                        .case("cipher-suite");
                }
            }
        }
        // The CIS Benchmark requires an explicit list for two components.
        let required: &[&str] = match component.program {
            Program::ApiServer => &["tls-cipher-suites"],
            Program::Kubelet => &["tls-cipher-suites", "config"],
            Program::KubeProxy => continue,
            _ => &[],
        };
        context
            .report_missing_flag(component, required, "uses Go's default cipher suites")
            .map(|it| it.case("absent"));
        let effect = "accepts TLS versions before 1.2";
        context
            .report_flag(component, "tls-min-version", effect, is_old)
            .map(|it| it.case("version"));
    }
}

fn is_old(setting: &Setting) -> bool {
    matches!(
        &*setting.value,
        "VersionTLS10" | "VersionTLS11" | "TLS1.0" | "TLS1.1"
    )
}
