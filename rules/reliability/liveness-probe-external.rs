//! Liveness probes that depend on more than the process they restart.

use std::borrow::Cow;
use std::net::IpAddr;

use seaworthy_base::finding::Severity;
use seaworthy_base::value::placeholder;
use seaworthy_engine::{ContainerContext, ViolationBuilder};
use seaworthy_yaml::Node;

/// Paths that usually check dependencies, without a trailing slash.
const DEEP_PATHS: &[&str] = &[
    "actuator/health",
    "actuator/health/readiness",
    "health/deep",
    "healthcheck/full",
    "status/dependencies",
];

/// Readiness paths. Many applications treat them like `/livez`.
const READY_PATHS: &[&str] = &["ready", "readyz", "readiness"];

/// Query fragments that enable dependency checks.
const DEEP_QUERIES: &[&str] = &["deep=true", "verbose=dependencies"];

/// Clients that take the server from `-h` or `--host`.
const HOST_CLIENTS: &[&str] = &[
    "mysql",
    "mysqladmin",
    "mariadb",
    "mariadb-admin",
    "pg_isready",
    "psql",
    "redis-cli",
    "valkey-cli",
];

/// Programs that take a URL.
const URL_CLIENTS: &[&str] = &["curl", "wget"];

pub(crate) fn check(context: &ContainerContext) -> Option<()> {
    let probe = context.node.get("livenessProbe")?;
    if let Some(http) = probe.get("httpGet") {
        other_host(context, http).or_else(|| deep_path(context, http));
    }
    if let Some(command) = probe.at("/exec/command") {
        client(context, command);
    }
    Some(())
}

fn other_host<'c>(context: &'c ContainerContext, http: Node) -> Option<ViolationBuilder<'c>> {
    let host = http.get("host")?;
    // A pod on the host network can bind a link-local address of its node.
    let is_own = context.pod.spec.is_true("hostNetwork") && host.text().starts_with("169.254.");
    (!is_own && is_elsewhere(&host.text())).then(|| remote(context, "host", host, &host.text()))
}

fn deep_path<'c>(context: &'c ContainerContext, http: Node) -> Option<ViolationBuilder<'c>> {
    let path = http.get("path")?;
    let text = path
        .as_str()
        .filter(|text| !placeholder::is_placeholder(text))?;
    let lower = text.to_ascii_lowercase();
    let (page, query) = lower.split_once('?').unwrap_or((&lower, ""));
    let page = page.trim_matches('/');
    let ends_deep = |deep: &str| {
        page.strip_suffix(deep)
            .is_some_and(|before| before.is_empty() || before.ends_with('/'))
    };
    let is_deep = DEEP_PATHS.iter().any(|deep| ends_deep(deep))
        || query.split('&').any(|part| DEEP_QUERIES.contains(&part));
    // `liveness-probe-same-as-readiness` reports identical probes.
    let is_shared = || {
        let other = context.node.at("/readinessProbe/httpGet/path");
        other.is_some_and(|other| other.text() == text)
    };
    let is_ready = || READY_PATHS.iter().any(|ready| ends_deep(ready)) && !is_shared();
    let (case, severity, endpoint) = match is_deep {
        true => ("path", None, "deep health check"),
        false if is_ready() => ("readiness", Some(Severity::Info), "readiness endpoint"),
        false => return None,
    };
    let name = context.name();
    let message = format!("liveness of container `{name}` depends on the {endpoint} `{text}`");
    Some(
        context
            .report(path, message)
            .case(case)
            .likely()
            .severity(severity),
    )
}

/// Reports a command that connects to another service.
fn client<'t>(context: &ContainerContext<'_, 't>, command: Node<'t>) {
    // Each list entry is one word, except a shell script.
    let words: Vec<(Node<'t>, String)> = command
        .items()
        .flat_map(|node| {
            let text = node.text();
            let words = text.split_whitespace().map(|word| (node, unquoted(word)));
            words.collect::<Vec<_>>()
        })
        .collect();
    for (at, (node, word)) in words.iter().enumerate() {
        let rest = arguments(&words[at + 1..]);
        match program(word) {
            "kubectl" => {
                let name = context.name();
                let message =
                    format!("container `{name}` is restarted when the API server is down");
                context.report(*node, message).case("command");
                return;
            }
            name if HOST_CLIENTS.contains(&name) => {
                if let Some((node, host)) =
                    host_argument(rest).filter(|(_, host)| is_elsewhere(host))
                {
                    remote(context, "command", node, &host);
                    return;
                }
            }
            name if URL_CLIENTS.contains(&name) => {
                let mut hosts = rest
                    .iter()
                    .filter_map(|(node, word)| Some((*node, host_of(word)?)));
                if let Some((node, host)) = hosts.find(|(_, host)| is_elsewhere(host)) {
                    remote(context, "command", node, host);
                    return;
                }
            }
            _ => {}
        }
    }
}

fn unquoted(word: &str) -> String {
    word.trim_matches(['"', '\'', ';', '(', ')']).to_owned()
}

fn program(word: &str) -> &str {
    word.rsplit('/').next().unwrap_or_default()
}

/// Returns the words up to the next command.
fn arguments<'w, 't>(words: &'w [(Node<'t>, String)]) -> &'w [(Node<'t>, String)] {
    let ends = |word: &str| matches!(word, "&&" | "||" | "|" | ";");
    let end = words.iter().position(|(_, word)| ends(word));
    &words[..end.unwrap_or(words.len())]
}

/// The value of `-h db`, `-hdb`, `--host db` or `--host=db`.
fn host_argument<'t>(words: &[(Node<'t>, String)]) -> Option<(Node<'t>, Cow<'static, str>)> {
    let mut words = words.iter();
    while let Some((node, word)) = words.next() {
        if matches!(word.as_str(), "-h" | "--host" | "--hostname") {
            let (node, host) = words.next()?;
            return Some((*node, host.clone().into()));
        }
        let joined = word
            .strip_prefix("--host=")
            .or_else(|| word.strip_prefix("-h"));
        if let Some(host) = joined {
            return Some((*node, host.to_owned().into()));
        }
    }
    None
}

/// The host of `https://host:port/path`.
fn host_of(word: &str) -> Option<&str> {
    let (_, rest) = word.split_once("://")?;
    let authority = rest.split(['/', '?']).next()?;
    let host = authority.rsplit('@').next()?;
    match host.strip_prefix('[') {
        Some(address) => address.split(']').next(),
        None => host.split(':').next(),
    }
}

/// Whether a name is certainly not this pod's own.
fn is_elsewhere(host: &str) -> bool {
    let is_local = matches!(host, "" | "localhost" | "0.0.0.0" | "::")
        || host
            .parse::<IpAddr>()
            .is_ok_and(|address| address.is_loopback());
    // `$(hostname)`, `${POD_IP}`, a socket.
    let is_made = host.contains(['$', '`', '/', '*', '%']) || placeholder::is_placeholder(host);
    !is_local && !is_made
}

fn remote<'c>(
    context: &'c ContainerContext,
    case: &str,
    node: Node,
    host: &str,
) -> ViolationBuilder<'c> {
    let name = context.name();
    let message = format!("container `{name}` is restarted when `{host}` is down");
    context.report(node, message).case(case)
}
