//! Cipher suites and versions of TLS that are no longer safe.

use super::demand::{FlagRequirement, ask, at, mark_of_item};
use crate::manifest::{Program, Setting};
use crate::rule::{Params, SetContext};
use crate::value::placeholder;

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
const MOST: usize = 64;

const PROGRAMS: &[Program] = &[
    Program::ApiServer,
    Program::ControllerManager,
    Program::Scheduler,
    Program::Etcd,
    Program::Kubelet,
];

pub(crate) fn check(context: &SetContext) {
    for component in context.components() {
        let settings = ["tls-cipher-suites", "cipher-suites"];
        let setting = settings.iter().find_map(|name| component.setting(name));
        for suite in setting.into_iter().flat_map(Setting::items).take(MOST) {
            if !STRONG.contains(&suite) && !placeholder::is_unknown(suite) {
                let name = component.program.name();
                let message = if suite.starts_with("TLS_") {
                    format!("`{name}` allows the weak cipher suite `{suite}`")
                } else {
                    format!("`{name}` cannot start with the unknown cipher suite `{suite}`")
                };
                let mark = setting.map(|setting| mark_of_item(setting, suite));
                let violation = mark.map(|mark| at(context, component, mark, message));
                if let Some(violation) = violation {
                    violation.case("cipher-suite");
                }
            }
        }
    }
    let demands = PROGRAMS.iter().map(|&program| {
        FlagRequirement::when(
            "version",
            program,
            &["tls-min-version"],
            is_old,
            "accepts TLS versions before 1.2",
        )
    });
    ask(context, &demands.collect::<Vec<_>>());
    ask(context, UNSAID);
}

/// The CIS Benchmark requires an explicit list for these two components.
const UNSAID: &[FlagRequirement] = &[
    FlagRequirement::absent(
        "absent",
        Program::ApiServer,
        &["tls-cipher-suites"],
        "uses Go's default cipher suites",
    ),
    FlagRequirement::absent(
        "absent",
        Program::Kubelet,
        &["tls-cipher-suites", "config"],
        "uses Go's default cipher suites",
    ),
];

fn is_old(setting: &Setting<'_>, _: Params<'_>) -> bool {
    matches!(
        &*setting.value,
        "VersionTLS10" | "VersionTLS11" | "TLS1.0" | "TLS1.1"
    )
}
