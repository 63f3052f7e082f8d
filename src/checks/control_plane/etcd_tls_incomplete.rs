//! etcd servers without mutual TLS.

use super::demand::{FlagRequirement, ask_where, is_true};
use crate::manifest::{Component, Program};
use crate::rule::SetContext;

const DEMANDS: &[FlagRequirement] = &[
    FlagRequirement::absent(
        "server-cert",
        Program::Etcd,
        &["cert-file", "auto-tls"],
        "serves clients without TLS",
    ),
    FlagRequirement::absent(
        "server-cert",
        Program::Etcd,
        &["key-file", "auto-tls"],
        "has no key for its certificate",
    ),
    FlagRequirement::absent(
        "peer-cert",
        Program::Etcd,
        &["peer-cert-file", "peer-auto-tls"],
        "connects to peers without TLS",
    ),
    FlagRequirement::absent(
        "peer-cert",
        Program::Etcd,
        &["peer-key-file", "peer-auto-tls"],
        "has no peer key",
    ),
    FlagRequirement::unless(
        "client-auth",
        Program::Etcd,
        &["client-cert-auth"],
        is_true,
        "does not require client certificates",
    ),
    FlagRequirement::unless(
        "peer-client-auth",
        Program::Etcd,
        &["peer-client-cert-auth"],
        is_true,
        "does not require peer certificates",
    ),
];

/// Whether etcd listens only on local addresses.
fn is_local(etcd: &Component<'_>, listens: &str) -> bool {
    let Some(urls) = etcd.setting(listens) else {
        return false;
    };
    let is_near = |url: &str| {
        let host = url.split_once("://").map_or(url, |(_, host)| host);
        url.starts_with("unix")
            || ["127.0.0.1", "localhost", "[::1]"]
                .iter()
                .any(|near| host.starts_with(near))
    };
    urls.items().all(is_near)
}

pub(crate) fn check(context: &SetContext) {
    ask_where(context, DEMANDS, |etcd, demand| {
        let listens = if demand.case.starts_with("peer") {
            "listen-peer-urls"
        } else {
            "listen-client-urls"
        };
        !is_local(etcd, listens)
    });
}
