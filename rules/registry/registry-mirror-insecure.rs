//! Builds and controllers that talk to a registry without verifying it.

use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::Object;
use seaworthy_yaml::Node;

use super::node_config::is_loopback;

/// Arguments that disable verification, each with the image suffix that it is limited to, if any.
const ARGUMENTS: &[(&str, Option<&str>)] = &[
    ("--insecure-registry", None),
    ("--insecure-registries", None),
    ("--insecure", Some("kaniko")),
    ("--insecure-pull", Some("kaniko")),
    ("--skip-tls-verify", Some("kaniko")),
    ("--skip-tls-verify-pull", Some("kaniko")),
    ("--skip-tls-verify-registry", Some("kaniko")),
    ("--tls-verify=false", Some("buildah")),
    ("--src-tls-verify=false", Some("skopeo")),
    ("--dest-tls-verify=false", Some("skopeo")),
];

/// Custom resources whose `spec.insecure` turns encryption off.
const SOURCES: &[&str] = &["OCIRepository", "HelmRepository", "ImageRepository"];

pub(crate) fn check(context: &SetContext) {
    for workload in context.workloads() {
        for container in workload.pod.containers() {
            let image = container.node.text_or_empty("image");
            let lists = container.node.each_of(["command", "args"]);
            for word in lists
                .flat_map(Node::items)
                .filter(|word| turns_off(&word.text(), &image))
            {
                let message = format!("{container} skips TLS verification: `{}`", word.text());
                context
                    .report((workload.index, word), message)
                    .container(container);
            }
        }
    }
    for (index, object) in context.indexed() {
        if object.group().ends_with("toolkit.fluxcd.io")
            && SOURCES.contains(&&*object.kind)
            && let Some(switch) = object.root.flag_at("/spec/insecure", true)
        {
            let message = format!("{object} connects to its registry without TLS");
            context.report((index, switch), message);
        }
        if let Some(switch) = argo_switch(object) {
            let message = format!("{object} disables registry verification");
            context.report((index, switch), message);
        }
        if object.is("", "ConfigMap") {
            let values = object.root.entries_at("data");
            values.for_each(|value| check_file(context, index, value));
        }
    }
}

/// Returns the `insecure` setting of an Argo CD registry definition.
fn argo_switch<'t>(object: &Object<'t>) -> Option<Node<'t>> {
    let labels = object.root.at("/metadata/labels")?;
    let kind = labels.get("argocd.argoproj.io/secret-type")?.text();
    let data = object.root.get("stringData")?;
    let is_true = |key| data.get(key).filter(|value| value.text() == "true");
    is_true("enableOCI")?;
    is_true("insecure").filter(|_| object.is("", "Secret") && kind.starts_with("repo"))
}

fn turns_off(word: &str, image: &str) -> bool {
    ARGUMENTS.iter().any(|(argument, program)| {
        let rest = word.strip_prefix(argument);
        let is_it = rest.is_some_and(|rest| {
            let host = rest.strip_prefix('=').filter(|_| program.is_none());
            rest.is_empty() || rest == "=true" || host.is_some_and(|host| !is_loopback(host))
        });
        is_it && program.is_none_or(|program| image.contains(program))
    })
}

/// Checks Docker's `daemon.json` and BuildKit's configuration. Local registries need no verification.
fn check_file<'t>(context: &SetContext<'_, 't>, index: usize, value: Node<'t>) {
    let key = value.key_text().unwrap_or_default();
    let places = match &*key {
        "daemon.json" if lists_insecure(&value.text()) => {
            let words = "\"insecure-registries\"";
            let at = value.raw().find(words);
            at.map(|at| (at, words.len())).into_iter().collect()
        }
        key if key.starts_with("buildkit") => switches(&value.text(), value.raw()),
        _ => return,
    };
    for (at, length) in places {
        let start = value.span().start as usize + at;
        let span = seaworthy_base::span::Span::new(start, start + length);
        let object = &context.objects[index];
        let message = format!("`{key}` of {object} disables registry verification");
        let mark = Anchor::Bytes { node: value, span };
        context.report((index, mark), message);
    }
}

/// Whether Docker lists a remote insecure registry.
fn lists_insecure(json: &str) -> bool {
    let settings: serde_json::Value = serde_json::from_str(json).unwrap_or_default();
    let hosts = settings["insecure-registries"].as_array();
    let mut hosts = hosts.into_iter().flatten().filter_map(|host| host.as_str());
    hosts.any(|host| !is_loopback(host))
}

/// Returns the offset and length of `http = true` and `insecure = true` in BuildKit's TOML.
fn switches(toml: &str, written: &str) -> Vec<(usize, usize)> {
    let mut places = Vec::new();
    let (mut from, mut is_near) = (0, false);
    for line in toml.lines().map(str::trim) {
        if let Some(host) = line.strip_prefix("[registry.") {
            is_near = is_loopback(host.trim_end_matches(']').trim_matches(['"', '\'']));
        }
        let Some(at) = written[from..].find(line).map(|at| from + at) else {
            continue;
        };
        from = at + line.len();
        let setting = line.split_once('=');
        let setting = setting.map(|(key, value)| (key.trim(), value.trim()));
        if !is_near && matches!(setting, Some(("http" | "insecure", "true"))) {
            places.push((at, line.len()));
        }
    }
    places
}
