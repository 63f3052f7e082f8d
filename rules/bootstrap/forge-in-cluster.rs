//! Git servers and CI that run in the production cluster.

use rustc_hash::FxHashSet;
use seaworthy_engine::{SetContext, label_at_name};
use seaworthy_model::{ClusterRole, Object, Workload, WorkloadRole, git_urls, host_of};
use seaworthy_yaml::Node;

use super::ci;
use crate::registry::labels::title;

const TOOLS: &[WorkloadRole] = &[WorkloadRole::Vcs, WorkloadRole::CiServer];

/// Maximum number of applications to label.
const MAX_LABELS: usize = 3;

/// Maximum number of tools to report, to bound the work on hostile input.
const MAX_TOOLS: usize = 32;

pub(crate) fn check(context: &SetContext) {
    let is_elsewhere = context
        .cluster
        .role
        .is_some_and(|role| role != ClusterRole::Production);
    let roles = context.graph().roles().iter();
    let mut tools: Vec<_> = roles.filter(|(_, role)| TOOLS.contains(role)).collect();
    tools.dedup_by_key(|(index, _)| *index);
    if is_elsewhere || tools.is_empty() || pulls_from_hosted_git(context) {
        return;
    }
    let namespace = |index: usize| context.objects[index].namespace.as_deref();
    let for_tools: FxHashSet<_> = tools.iter().map(|(index, _)| namespace(*index)).collect();
    let mut applications = ci::applications(context);
    applications.retain(|application| {
        let own = application.object.namespace.as_deref();
        own.is_some_and(|own| !is_platform_namespace(own)) && !for_tools.contains(&own)
    });
    let mut told: Vec<&Object<'_>> = Vec::new();
    for &(index, role) in tools.into_iter().take(MAX_TOOLS) {
        let tool = &context.objects[index];
        let is_apart = |application: &&Workload| !ci::are_one_program(tool, application.object);
        let beside: Vec<_> = applications.iter().filter(is_apart).collect();
        let is_told = told
            .iter()
            .any(|other| other.namespace == tool.namespace && ci::are_one_program(other, tool));
        if beside.is_empty() || is_told || tool.namespace.is_none() {
            continue;
        }
        told.push(tool);
        evaluate(context, index, role, &beside);
    }
}

/// Namespaces in which the platform itself runs.
fn is_platform_namespace(namespace: &str) -> bool {
    namespace.starts_with("kube-")
        || namespace.ends_with("-system")
        || matches!(
            namespace,
            "argocd" | "cert-manager" | "monitoring" | "observability" | "storage"
        )
}

fn evaluate(context: &SetContext, index: usize, role: WorkloadRole, beside: &[&Workload]) {
    let what = match role {
        WorkloadRole::Vcs => "hosts Git",
        _ => "runs CI",
    };
    let more = match beside.len() - 1 {
        0 => String::new(),
        more => format!(" and {more} more"),
    };
    let application = title(beside[0].object);
    let object = &context.objects[index];
    let message = format!("{object} {what} in the same cluster as {application}{more}");
    let labels = beside.iter().take(MAX_LABELS);
    let labels = labels.map(|one| label_at_name(context, one.index, "application defined here"));
    let end = context.name_of(index);
    let is_pinned = context
        .workload(index)
        .is_some_and(|tool| is_pinned(tool.pod.spec));
    context
        .report((index, end.node), message)
        .labels(labels)
        .likely()
        .info_if(is_pinned);
}

/// Whether the pods run on dedicated nodes.
fn is_pinned(pod: Node) -> bool {
    let has_own = pod.get("nodeSelector").is_some() || pod.at("/affinity/nodeAffinity").is_some();
    has_own && pod.get("tolerations").is_some()
}

/// Whether Flux or Argo CD pulls only from hosted services, so that the cluster can be rebuilt without its own tools.
fn pulls_from_hosted_git(context: &SetContext) -> bool {
    let hosted = [
        "amazonaws.com",
        "bitbucket.org",
        "codeberg.org",
        "dev.azure.com",
        "github.com",
        "gitlab.com",
    ];
    let objects = context.objects.iter();
    let urls = objects.flat_map(|object| git_urls(&object.kind, object.root));
    let own: Vec<_> = urls.filter_map(|url| host_of(&url.text())).collect();
    // The source is often in another directory than what it deploys.
    let hosts = match own.is_empty() {
        true => &context.cluster.git_hosts[..],
        false => &own[..],
    };
    let is_hosted = |host: &String| hosted.iter().any(|name| host.ends_with(name));
    !hosts.is_empty() && hosts.iter().all(is_hosted)
}
