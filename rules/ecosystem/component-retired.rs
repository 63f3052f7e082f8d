//! Unmaintained components.

use seaworthy_base::value::ImageReference;
use seaworthy_engine::SetContext;
use seaworthy_model::{Container, ContainerKind, Object, Workload};
use seaworthy_yaml::Node;

/// <https://helm.sh/blog/helm-v2-deprecation-timeline/>
const TILLER: &str = "runs Tiller (Helm 2), unsupported since November 2020";
/// <https://github.com/kubernetes-retired/dashboard>
const DASHBOARD: &str = "runs the archived Kubernetes Dashboard";

/// <https://kubernetes.io/blog/2025/11/11/ingress-nginx-retirement/>
const INGRESS_NGINX: &str = "runs ingress-nginx, unmaintained after March 2026";

/// The case, image names and message of each component.
const RETIRED: &[(&str, &[&str], &str)] = &[
    ("tiller", &["tiller"], TILLER),
    (
        "dashboard",
        &[
            "kubernetesui/dashboard",
            "kubernetesui/dashboard-api",
            "kubernetesui/dashboard-web",
            "kubernetes-dashboard-amd64",
            "kubernetes-dashboard",
        ],
        DASHBOARD,
    ),
    (
        "ingress-nginx",
        &[
            "ingress-nginx/controller",
            "kubernetes-ingress-controller/nginx-ingress-controller",
        ],
        INGRESS_NGINX,
    ),
];

const ACCOUNT: &str = "kubernetes-dashboard";

pub(crate) fn check(context: &SetContext) {
    for workload in context.workloads() {
        check_workload(context, workload);
    }
    for (index, object) in context.indexed() {
        if let Some((case, node, message)) = tiller_object(object) {
            context
                .report((index, node), format!("{object} {message}"))
                .case(case);
        }
    }
}

fn check_workload(context: &SetContext, workload: Workload) {
    let mut found = false;
    for container in workload.pod.containers() {
        end_of_life(context, workload, container);
        let Some((case, image, message)) = retired(container) else {
            continue;
        };
        found = true;
        context
            .report((workload.index, image), format!("{container} {message}"))
            .case(case)
            .container(container);
        if case == "tiller" {
            listener(context, workload, container);
        }
    }
    if found {
        return;
    }
    let metadata = workload.pod.metadata;
    let label = metadata
        .and_then(|metadata| metadata.get("labels"))
        .and_then(labelled);
    let name = metadata
        .and_then(|metadata| metadata.get("name"))
        .filter(|name| matches!(&*name.text(), "tiller" | "tiller-deploy"));
    if let Some(known) = label.or(name) {
        let (case, message) = if known.text().starts_with("tiller") {
            ("tiller", TILLER)
        } else {
            ("dashboard", DASHBOARD)
        };
        context
            .report(
                (workload.index, known),
                format!("{} {message}", workload.object),
            )
            .case(case);
    } else if let Some(account) = workload.pod.spec.get("serviceAccountName")
        && account.text() == ACCOUNT
    {
        let object = workload.object;
        let message = format!("{object} uses the Kubernetes Dashboard's ServiceAccount");
        context
            .report((workload.index, account), message)
            .case("dashboard-account");
    }
}

fn retired(container: Container<'_>) -> Option<(&'static str, Node<'_>, &'static str)> {
    let image = container.node.get("image")?;
    let text = image.text();
    let path = ImageReference::parse(&text)?.path;
    let is_end = |end: &&str| {
        path == *end
            || path
                .strip_suffix(end)
                .is_some_and(|before| before.ends_with('/'))
    };
    let row = RETIRED.iter().find(|(_, ends, _)| ends.iter().any(is_end));
    row.map(|(case, _, message)| (*case, image, *message))
}

/// A label that only Tiller or the dashboard has.
fn labelled(labels: Node<'_>) -> Option<Node<'_>> {
    let of = |key: &str, value: &str| labels.get(key).filter(|label| label.text() == value);
    of("k8s-app", ACCOUNT)
        .or_else(|| of("app.kubernetes.io/name", ACCOUNT))
        .or_else(|| of("app", ACCOUNT))
        .or_else(|| of("name", "tiller"))
}

/// Reports Tiller unless it listens only locally (`--listen=localhost:44134`).
fn listener(context: &SetContext, workload: Workload, container: Container) {
    let lists = container.node.each_of(["command", "args"]);
    let mut words = lists.flat_map(Node::items);
    let is_local = words.any(|word| {
        let text = word.text();
        text.contains("--listen=localhost")
            || text.contains("--listen=127.0.0.1")
            || text == "--listen"
    });
    if !is_local {
        let message = format!("{container} exposes Tiller to the cluster without authentication");
        context
            .report((workload.index, container.node), message)
            .case("tiller-listener")
            .container(container);
    }
}

/// Finds Tiller Services, and bindings that share or extend the Dashboard's permissions.
fn tiller_object<'t>(object: &Object<'t>) -> Option<(&'static str, Node<'t>, &'static str)> {
    let root = object.root;
    if object.is("", "Service") {
        let labels = [root.at("/metadata/labels"), root.at("/spec/selector")];
        let label = labels.into_iter().flatten().find_map(labelled)?;
        return (label.text() == "tiller").then_some(("tiller-service", label, "exposes Tiller"));
    }
    let is_binding =
        object.group() == "rbac.authorization.k8s.io" && object.kind.ends_with("RoleBinding");
    let role = root.at("/roleRef/name").filter(|_| is_binding)?;
    let mut subjects = root.items_at("subjects");
    let account =
        subjects.find_map(|subject| subject.get("name").filter(|name| name.text() == ACCOUNT));
    let (node, message) = match (role.text() == ACCOUNT, account) {
        (false, Some(account)) => (account, "grants a role to the archived Dashboard"),
        (true, None) => (role, "grants the archived Dashboard's role"),
        _ => return None,
    };
    Some(("dashboard-account", node, message))
}

/// Official images, each with the oldest release that still had security fixes at the end of 2025: <https://endoflife.date>.
const OLDEST_SUPPORTED: &[(&str, [u32; 2])] = &[
    ("elasticsearch", [7, 17]),
    ("mariadb", [10, 6]),
    ("mongo", [7, 0]),
    ("mysql", [8, 0]),
    ("node", [20, 0]),
    ("php", [8, 1]),
    ("postgres", [14, 0]),
    ("python", [3, 10]),
    ("rabbitmq", [3, 13]),
    ("redis", [6, 2]),
];

/// Reports a server whose release no longer gets security fixes.
fn end_of_life(context: &SetContext, workload: Workload, container: Container) -> Option<()> {
    let node = container.node.get("image")?;
    let text = node.text();
    let image = ImageReference::parse(&text)?;
    let prefixes = ["docker/library/", "library/", "elasticsearch/"];
    let name = prefixes
        .iter()
        .find_map(|prefix| image.path.strip_prefix(prefix));
    let name = name.or(image
        .host
        .is_none_or(|host| host == "docker.io")
        .then_some(image.path))?;
    let (_, oldest) = OLDEST_SUPPORTED.iter().find(|(known, _)| *known == name)?;
    let version = image.tag?.split('-').next()?;
    let mut numbers = version.split('.').map(|number| number.parse().ok());
    // A tag without a minor version is the last release of its major version.
    let release = [
        numbers.next()??,
        numbers.next().flatten().unwrap_or(u32::MAX),
    ];
    if release < *oldest && container.kind == ContainerKind::Regular && workload.is_long_running() {
        let message =
            format!("`{name}` {version} is no longer supported and gets no security fixes");
        context
            .report((workload.index, node), message)
            .case("end-of-life")
            .container(container);
    }
    Some(())
}
