//! `subPath` mounts of ConfigMaps and Secrets, which are never updated.

use seaworthy_base::value::placeholder;
use seaworthy_engine::{ViolationBuilder, WorkloadContext};
use seaworthy_model::Container;
use seaworthy_yaml::Node;

use super::rollout::{is_fixed, is_rolled_out};

pub(crate) fn check(context: &WorkloadContext) {
    let workload = context.workload;
    if !workload.is_long_running() || is_rolled_out(workload) {
        return;
    }
    let containers = workload.pod.running_containers();
    for container in containers {
        let mut reported: Vec<String> = Vec::new();
        for mount in container.node.items_at("volumeMounts") {
            let volume = mount.text_or_empty("name");
            // Report each volume once.
            if reported.iter().any(|name| *name == volume) {
                continue;
            }
            if evaluate(context, container, mount).is_some() {
                reported.push(volume.into_owned());
            }
        }
    }
}

fn evaluate<'c>(
    context: &'c WorkloadContext,
    container: Container,
    mount: Node,
) -> Option<ViolationBuilder<'c>> {
    let part = mount.get("subPath").or_else(|| mount.get("subPathExpr"))?;
    let name = mount.get("name")?.text();
    let volume = context.pod.volume(&name)?;
    let (kind, source) = source(volume)?;
    let source_name = source.text();
    let namespace = context.object.namespace.as_deref();
    if part.text().is_empty()
        || placeholder::is_placeholder(&source_name)
        || is_fixed(context, kind, namespace, &source_name)
    {
        return None;
    }
    let message = format!(
        "container `{}` never gets updates of {kind} `{source_name}` because of `subPath`",
        container.name()
    );
    Some(
        context
            .report(part, message)
            .container(container)
            .label(source, "volume source"),
    )
}

/// Returns the kind and name of a volume's ConfigMap or Secret.
fn source(volume: Node<'_>) -> Option<(&'static str, Node<'_>)> {
    let config = volume.at("/configMap/name").map(|name| ("ConfigMap", name));
    config
        .or_else(|| volume.at("/secret/secretName").map(|name| ("Secret", name)))
        .or_else(|| {
            let sources = volume.at("/projected/sources")?;
            sources.items().find_map(|source| {
                let config = source.at("/configMap/name").map(|name| ("ConfigMap", name));
                config.or_else(|| source.at("/secret/name").map(|name| ("Secret", name)))
            })
        })
}
