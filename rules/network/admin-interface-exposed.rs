//! Admin interfaces that are exposed outside the cluster.

use seaworthy_base::value::ImageReference;
use seaworthy_engine::WorkloadContext;
use seaworthy_model::ObjectSet;
use seaworthy_yaml::Node;

use super::exposure::{Exposure, exposures, violation};
use crate::registry::exposure::is_filtered;

/// Path suffixes of images whose users can run code or access all data.
///
/// Sources: each project's documentation of its default authentication, and
/// <https://microsoft.github.io/Threat-Matrix-for-Kubernetes/techniques/Exposed%20sensitive%20interfaces/>.
const IMAGES: &[&str] = &[
    "alertmanager",
    "argocd",
    "argocli",
    "centraldashboard",
    "dashboard",
    "dashboard-web",
    "flower",
    "headlamp",
    "jenkins",
    "jupyterhub",
    "k8s-hub",
    "kafka-ui",
    "kubernetes-dashboard",
    "longhorn-ui",
    "mlflow",
    "mongo-express",
    "nifi",
    "octant",
    "ollama",
    "pgadmin4",
    "phpmyadmin",
    "portainer-ce",
    "prometheus",
    "ray",
    "redisinsight",
    "scope",
    "vllm-openai",
    "weave-scope",
];

/// Annotations that enable authentication at a proxy.
const AUTH_ANNOTATIONS: &[&str] = &[
    "alb.ingress.kubernetes.io/auth-type",
    "haproxy.org/auth-type",
    "ingress.kubernetes.io/auth-type",
    "konghq.com/plugins",
    "nginx.ingress.kubernetes.io/auth-type",
    "nginx.ingress.kubernetes.io/auth-tls-secret",
    "nginx.ingress.kubernetes.io/auth-url",
    "nginx.ingress.kubernetes.io/whitelist-source-range",
    "traefik.ingress.kubernetes.io/router.middlewares",
];

/// Images of authenticating sidecars.
const AUTH_IMAGES: &[&str] = &["kube-rbac-proxy", "oauth2-proxy"];

pub(crate) fn check(context: &WorkloadContext) -> Option<()> {
    let workload = context.workload;
    if !workload.is_long_running() {
        return None;
    }
    let images = || workload.pod.images();
    let extra: Vec<&str> = context.params.strings("extra").collect();
    let is_admin_interface = |image: &Node| is_one_of(*image, IMAGES) || is_one_of(*image, &extra);
    let image = images().find(is_admin_interface)?;
    if images().any(|image| is_one_of(image, AUTH_IMAGES)) {
        return None;
    }
    let mut ways = exposures(context, workload).into_iter();
    let exposure = ways.find(|way| !authenticates(context, way))?;
    let what = "has an admin interface exposed";
    violation(context, image, &exposure, what).likely();
    Some(())
}

fn is_one_of(image: Node, names: &[&str]) -> bool {
    let text = image.text();
    let name = ImageReference::name_of(&text);
    name.is_some_and(|name| names.contains(&name))
}

/// Whether an entry point restricts access or delegates authentication.
fn authenticates(set: &ObjectSet, way: &Exposure) -> bool {
    let object = &set.objects[way.entry];
    let is_filtered = way
        .route
        .is_some_and(|route| is_filtered(set.graph(), route));
    is_filtered
        || AUTH_ANNOTATIONS
            .iter()
            .any(|key| object.annotation(key).is_some())
        || object.root.is_filled("/spec/loadBalancerSourceRanges")
}
