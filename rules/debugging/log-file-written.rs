//! Containers that log to a file.

use std::borrow::Cow;

use seaworthy_base::finding::Severity;
use seaworthy_base::value::{ImageReference, path, placeholder};
use seaworthy_engine::{ViolationBuilder, WorkloadContext};
use seaworthy_model::{Container, ContainerKind, Workload};
use seaworthy_yaml::Node;

pub(crate) fn check(context: &WorkloadContext) {
    if !context.workload.is_long_running() {
        return;
    }
    // DaemonSets and static pods often log to their node on purpose.
    let is_of_node = context.object.kind == "DaemonSet" || context.object.is("", "Pod");
    if is_of_node || !context.object.is_builtin() {
        return;
    }
    let regular = context.pod.running_containers();
    for container in regular {
        let violation = match file(container.node) {
            Some(file) => Some(in_file(context, container, &file)),
            None => on_node(context, container),
        };
        if let Some(violation) = violation.filter(|_| reads_logs(container.node)) {
            violation.cancel();
        }
    }
}

/// Name fragments of log processor images.
const COLLECTORS: &[&str] = &[
    "agent",
    "alloy",
    "beat",
    "collector",
    "fluent",
    "log",
    "loki",
    "promtail",
    "splunk",
    "telegraf",
    "vector",
];

fn reads_logs(container: Node) -> bool {
    let Some(image) = container.text_at("image") else {
        return false;
    };
    let name = ImageReference::name_of(&image);
    name.is_some_and(|name| COLLECTORS.iter().any(|part| name.contains(part)))
}

/// A configured log file.
struct LogFile<'t> {
    node: Node<'t>,
    path: String,
}

/// Flags that set a log file or directory: klog, glog, Grafana and Prometheus tools, MySQL, Redis.
const FLAGS: &[&str] = &[
    "log-dir",
    "log-error",
    "log-file",
    "log.file",
    "log_dir",
    "log_file",
    "logfile",
    "logging.file.name",
];

/// Flags that also send the log to a standard stream.
const BOTH: &[&str] = &["alsologtostderr", "also-log-to-stderr", "alsologtostdout"];

/// Variables whose value is the file of a log: many programs, Spring Boot, Tomcat.
const VARIABLES: &[&str] = &["CATALINA_OUT", "LOGGING_FILE_NAME", "LOG_FILE"];

fn file(container: Node<'_>) -> Option<LogFile<'_>> {
    let list = |name: &str| container.get(name).into_iter().flat_map(Node::items);
    let words: Vec<Node<'_>> = list("command").chain(list("args")).collect();
    let flag = |word: &str| {
        word.starts_with('-')
            .then(|| word.trim_start_matches('-').to_owned())
    };
    let mut found = None;
    for (at, node) in words.iter().enumerate() {
        let text = node.text();
        let Some(word) = flag(&text) else { continue };
        let (name, value) = match word.split_once('=') {
            Some((name, value)) => (name, Some((*node, Cow::Owned(value.to_owned())))),
            None => (
                word.as_str(),
                words.get(at + 1).map(|next| (*next, next.text())),
            ),
        };
        if BOTH.contains(&name) {
            return None;
        }
        if let Some((node, value)) = value.filter(|_| FLAGS.contains(&name)) {
            found = found.or_else(|| file_at(node, &value));
        }
    }
    let variable = |node: Node<'_>| {
        let name = node.text_at("name");
        name.is_some_and(|name| VARIABLES.contains(&&*name))
    };
    found.or_else(|| {
        let value = list("env").find(|it| variable(*it))?.get("value")?;
        file_at(value, &value.text())
    })
}

/// Returns the path if it is a regular file, not a standard stream.
fn file_at<'t>(node: Node<'t>, text: &str) -> Option<LogFile<'t>> {
    let path = path::clean(text);
    let is_stream = path.starts_with("/dev/") || path.starts_with("/proc/");
    let is_file = text.starts_with('/') && !is_stream && !placeholder::is_placeholder(text);
    (is_file && !text.contains('$')).then_some(LogFile { node, path })
}

fn in_file<'c>(
    context: &'c WorkloadContext,
    container: Container,
    file: &LogFile,
) -> ViolationBuilder<'c> {
    let message = format!(
        "container `{}` logs to the file `{}`",
        container.name(),
        file.path
    );
    let violation = context
        .report(file.node, message)
        .case("file")
        .container(container)
        .likely();
    match reader(context.workload, container, &file.path) {
        Some((mount, name)) => violation
            .case("read")
            .severity(Severity::Info)
            .label(mount, format!("read by container `{name}`")),
        None => violation,
    }
}

/// Returns another container's mount of the volume with the log file.
fn reader<'t>(
    workload: Workload<'_, 't>,
    writer: Container<'t>,
    file: &str,
) -> Option<(Node<'t>, Cow<'t, str>)> {
    let holds = |mount: &Node<'t>| {
        let at = mount.text_at("mountPath");
        at.is_some_and(|at| path::is_at_or_below(file, &path::clean(&at)))
    };
    let volume = mounts(writer.node).find(holds)?.get("name")?.text();
    let others = workload.pod.containers();
    let mut others = others
        .filter(|other| other.node.id() != writer.node.id() && other.kind != ContainerKind::Init);
    others.find_map(|other| {
        let name = |mount: &Node<'t>| mount.get("name").filter(|name| name.text() == volume);
        let mount = mounts(other.node).find_map(|mount| name(&mount))?;
        Some((mount, other.name()))
    })
}

/// Reports a writable mount of the node's log directory.
fn on_node<'c>(context: &'c WorkloadContext, container: Container) -> Option<ViolationBuilder<'c>> {
    let is_read_only = |mount: &Node| mount.is_true("readOnly");
    mounts(container.node).find_map(|mount| {
        let name = mount.get("name")?.text();
        let volume = context.pod.volume(&name)?;
        let host = volume.at("/hostPath/path")?;
        let directory = path::clean(&host.text());
        if is_read_only(&mount)
            || directory == "/var/log"
            || !path::is_at_or_below(&directory, "/var/log")
        {
            return None;
        }
        let name = container.name();
        let message = format!("container `{name}` logs to `{directory}` on its node");
        Some(
            context
                .report(mount.get("mountPath")?, message)
                .case("node")
                .container(container)
                .likely()
                .label(host, "host path set here"),
        )
    })
}

fn mounts(container: Node<'_>) -> impl Iterator<Item = Node<'_>> {
    container.items_at("volumeMounts")
}
