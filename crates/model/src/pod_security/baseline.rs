//! The controls of the `baseline` level. `restricted` includes them, and tightens some.

use seaworthy_yaml::Node;

use super::{Level, PodChecker, owner_name, restricted};

pub(super) fn host_process(checker: &mut PodChecker) {
    for (container, node) in checker.settings("/windowsOptions/hostProcess") {
        if node.as_bool() == Some(true) {
            let what = format!("{} runs as a host process", owner_name(container));
            checker.forbid(container, node, what);
        }
    }
}

pub(super) fn namespaces(checker: &mut PodChecker) {
    let fields = [
        ("hostNetwork", "network"),
        ("hostPID", "PID namespace"),
        ("hostIPC", "IPC namespace"),
    ];
    for (field, what) in fields {
        let node = checker.pod.spec.get(field);
        if let Some(node) = node.filter(|node| node.as_bool() == Some(true)) {
            checker.forbid(None, node, format!("the pod uses the host {what}"));
        }
    }
}

pub(super) fn privileged(checker: &mut PodChecker) {
    for (container, node) in checker.settings("/privileged") {
        if container.is_some() && node.as_bool() == Some(true) {
            let what = format!("{} is privileged", owner_name(container));
            checker.forbid(container, node, what);
        }
    }
}

/// The default capabilities of container runtimes, without `NET_RAW`.
const CAPABILITIES: &[&str] = &[
    "AUDIT_WRITE",
    "CHOWN",
    "DAC_OVERRIDE",
    "FOWNER",
    "FSETID",
    "KILL",
    "MKNOD",
    "NET_BIND_SERVICE",
    "SETFCAP",
    "SETGID",
    "SETPCAP",
    "SETUID",
    "SYS_CHROOT",
];

pub(super) fn capabilities(checker: &mut PodChecker) {
    if checker.is_restricted_since(22) {
        return restricted::capabilities(checker);
    }
    added(checker, CAPABILITIES);
}

/// Capabilities that are added and not allowed.
pub(super) fn added(checker: &mut PodChecker, allowed: &[&str]) {
    for (container, added) in checker.settings("/capabilities/add") {
        for node in added.items().filter(|_| container.is_some()) {
            let name = node.text();
            if !allowed.contains(&&*name) {
                let what = format!("{} adds capability `{name}`", owner_name(container));
                checker.forbid(container, node, what);
            }
        }
    }
}

pub(super) fn host_path(checker: &mut PodChecker) {
    if checker.level == Level::Restricted {
        return; // `volume-types` says it.
    }
    for volume in checker.pod.volumes() {
        if let Some(node) = volume.get("hostPath") {
            let name = volume.text_or_empty("name");
            let what = format!("volume `{name}` is a `hostPath`");
            checker.forbid(None, node, what);
        }
    }
}

pub(super) fn host_ports(checker: &mut PodChecker) {
    for container in checker.pod.containers() {
        let ports = container.node.items_at("ports");
        for node in ports.filter_map(|port| port.get("hostPort")) {
            if node.as_i64() != Some(0) {
                let what = format!("{container} uses host port `{}`", node.text());
                checker.forbid(Some(container), node, what);
            }
        }
    }
}

/// The probes and hooks that use the network.
const HANDLERS: &[&str] = &[
    "/livenessProbe",
    "/readinessProbe",
    "/startupProbe",
    "/lifecycle/postStart",
    "/lifecycle/preStop",
];

pub(super) fn host_probes(checker: &mut PodChecker) {
    for container in checker.pod.containers() {
        let handlers = HANDLERS.iter().filter_map(|at| container.node.at(at));
        let hosts = handlers.flat_map(|handler| {
            let of = |way: &str| handler.get(way)?.get("host");
            [of("httpGet"), of("tcpSocket")].into_iter().flatten()
        });
        for node in hosts.filter(|host| !host.text().is_empty()) {
            let host = node.text();
            let what = format!("{container} probes host `{host}`");
            checker.forbid(Some(container), node, what);
        }
    }
}

/// The annotation prefix before the container name.
const APPARMOR: &str = "container.apparmor.security.beta.kubernetes.io/";

pub(super) fn apparmor(checker: &mut PodChecker) {
    profiles(checker, "/appArmorProfile", "AppArmor");
    let about = annotations(checker).into_iter().flat_map(Node::entries);
    let about = about.filter(|it| it.key_text().unwrap_or_default().starts_with(APPARMOR));
    for node in about.collect::<Vec<_>>() {
        let profile = node.text();
        if !(profile.is_empty() || is_profile_of_annotation(&profile)) {
            let what = format!("an annotation sets the AppArmor profile `{profile}`");
            checker.forbid(None, node, what);
        }
    }
}

fn annotations<'t>(checker: &PodChecker<'_, 't>) -> Option<Node<'t>> {
    checker.pod.annotations()
}

fn is_profile_of_annotation(profile: &str) -> bool {
    profile == "runtime/default" || profile.starts_with("localhost/")
}

/// Reports unconfined profiles.
pub(super) fn profiles(checker: &mut PodChecker, pointer: &str, name: &str) {
    for (container, profile) in checker.settings(pointer) {
        let node = profile.get("type").unwrap_or(profile);
        if !is_profile(profile) {
            let kind = profile.text_or_empty("type");
            let who = owner_name(container);
            checker.forbid(
                container,
                node,
                format!("{who} sets the {name} profile `{kind}`"),
            );
        }
    }
}

/// Returns whether a profile confines the container.
pub(super) fn is_profile(profile: Node<'_>) -> bool {
    let kind = profile.text_at("type");
    matches!(kind.as_deref(), Some("RuntimeDefault" | "Localhost"))
}

pub(super) fn selinux(checker: &mut PodChecker) {
    for (container, options) in checker.settings("/seLinuxOptions") {
        for field in ["type", "user", "role"] {
            let Some(node) = options.get(field) else {
                continue;
            };
            let value = node.text();
            let is_allowed = match &*value {
                "" => true,
                "container_t" | "container_init_t" | "container_kvm_t" => field == "type",
                "container_engine_t" => field == "type" && checker.minor >= 31,
                _ => false,
            };
            if !is_allowed {
                let what = format!(
                    "{} sets the SELinux {field} `{value}`",
                    owner_name(container)
                );
                checker.forbid(container, node, what);
            }
        }
    }
}

pub(super) fn proc_mount(checker: &mut PodChecker) {
    if checker.level == Level::Baseline && checker.has_own_users() {
        return;
    }
    for (container, node) in checker.settings("/procMount") {
        let way = node.text();
        if container.is_some() && way != "Default" {
            let what = format!("{} sets `procMount: {way}`", owner_name(container));
            checker.forbid(container, node, what);
        }
    }
}

pub(super) fn seccomp(checker: &mut PodChecker) {
    if checker.is_restricted_since(19) {
        return restricted::seccomp(checker);
    }
    if checker.minor >= 19 {
        return profiles(checker, "/seccompProfile", "seccomp");
    }
    for (container, node) in checker.pod.seccomp_annotations() {
        let profile = node.text();
        if profile != "docker/default" && !is_profile_of_annotation(&profile) {
            let what = format!("an annotation sets the seccomp profile `{profile}`");
            checker.forbid(container, node, what);
        }
    }
}

/// The safe sysctls, with the first minor version that allows each.
const SYSCTLS: &[(&str, u8)] = &[
    ("kernel.shm_rmid_forced", 0),
    ("net.ipv4.ip_local_port_range", 0),
    ("net.ipv4.ip_unprivileged_port_start", 0),
    ("net.ipv4.ping_group_range", 0),
    ("net.ipv4.tcp_syncookies", 0),
    ("net.ipv4.ip_local_reserved_ports", 27),
    ("net.ipv4.tcp_fin_timeout", 29),
    ("net.ipv4.tcp_keepalive_intvl", 29),
    ("net.ipv4.tcp_keepalive_probes", 29),
    ("net.ipv4.tcp_keepalive_time", 29),
    ("net.ipv4.tcp_rmem", 32),
    ("net.ipv4.tcp_wmem", 32),
    ("net.ipv4.tcp_notsent_lowat", 37),
    ("net.ipv4.tcp_slow_start_after_idle", 37),
];

pub(super) fn sysctls(checker: &mut PodChecker) {
    let names = checker.pod.spec.items_at("/securityContext/sysctls");
    for node in names.filter_map(|sysctl| sysctl.get("name")) {
        let name = node.text();
        let mut allowed = SYSCTLS.iter().filter(|(_, since)| *since <= checker.minor);
        if !allowed.any(|(allowed, _)| *allowed == name) {
            let what = format!("the pod sets sysctl `{name}`");
            checker.forbid(None, node, what);
        }
    }
}
