//! Registries that depend on a single node or pod.

use rustc_hash::FxHashSet;
use seaworthy_engine::{Anchor, SetContext, ViolationBuilder};
use seaworthy_model::graph::Claim;
use seaworthy_model::{ObjectSet, VolumeTrait, Workload, defaults, provisioner_has};

use super::data::{DirectoryStorage, data};
use super::registries::{Pull, Registries, Registry};
use super::registry_in_cluster::{host_mark, host_of};
use super::settings::RegistrySettings;

pub(crate) fn check(context: &SetContext) -> Option<()> {
    let registries = Registries::of(context)?;
    let pulls = registries.pulls();
    let mut first = vec![None; registries.all.len()];
    for pull in &pulls {
        first[pull.registry].get_or_insert(pull);
    }
    let scaled = scaled(context);
    for (registry, pull) in registries
        .all
        .iter()
        .zip(first)
        .filter(|(registry, _)| !registry.is_mirror)
    {
        check_registry(context, registry, pull, &scaled);
    }
    Some(())
}

/// Reports the first member without redundancy. The severity is `info` if the set pulls nothing from the registry.
fn check_registry<'t>(
    context: &SetContext<'_, 't>,
    registry: &Registry<'t>,
    pull: Option<&Pull<'t>>,
    scaled: &FxHashSet<(String, String)>,
) -> Option<()> {
    let mut members = registry
        .members
        .iter()
        .filter_map(|&member| context.graph().workload(member));
    let violation = members.find_map(|member| evaluate(context, member, scaled))?;
    if let Some(pull) = pull {
        let words = format!("image pulled from `{}`", host_of(pull));
        violation.label((pull.image.object, host_mark(pull)), words);
    }
    let is_minor = pull.is_none() && !context.cluster.complete;
    violation.likely().info_if(is_minor);
    Some(())
}

fn evaluate<'c, 't>(
    context: &'c SetContext<'_, 't>,
    workload: Workload<'_, 't>,
    scaled: &FxHashSet<(String, String)>,
) -> Option<ViolationBuilder<'c>> {
    let settings = RegistrySettings::of(context.graph(), workload)
        .filter(|settings| !settings.is_read_only)?;
    let volume = match data(workload, &settings)? {
        DirectoryStorage::Unmounted => return None,
        DirectoryStorage::Volume { mount, .. } | DirectoryStorage::Template { mount } => {
            mount.get("name")?.text()
        }
    };
    let written = workload.pod.volume(&volume);
    if let Some(path) = written.and_then(|volume| volume.get("hostPath")) {
        let name = &workload.object.name;
        let message = format!("registry `{name}` stores its images on a single node");
        return Some(
            context
                .report((workload.index, Anchor::Key(path)), message)
                .case("node-bound"),
        );
    }
    let claim = context.graph().claim(workload, &volume)?;
    node_bound(context, workload, claim).or_else(|| one_pod(context, workload, claim, scaled))
}

/// Reports a claim with a node-local class.
fn node_bound<'c, 't>(
    context: &'c SetContext<'_, 't>,
    workload: Workload<'_, 't>,
    claim: Claim<'t>,
) -> Option<ViolationBuilder<'c>> {
    let class = context.graph().storage_class(claim)?;
    let is_local = |provisioner: &str| provisioner_has(provisioner, VolumeTrait::NodeLocal);
    class.provisioner.as_deref().filter(|it| is_local(it))?;
    let node = claim.spec.get("storageClassName")?;
    let message = format!(
        "registry `{}` stores its images in the node-local class `{}`",
        workload.object.name, class.name
    );
    Some(
        context
            .report((claim.object, node), message)
            .case("node-bound"),
    )
}

/// Reports a single-node volume with one replica, or with replicas that cannot share it.
fn one_pod<'c>(
    context: &'c SetContext,
    workload: Workload,
    claim: Claim,
    scaled: &FxHashSet<(String, String)>,
) -> Option<ViolationBuilder<'c>> {
    let modes = claim.spec.get("accessModes")?;
    let is_single = modes
        .items()
        .all(|mode| matches!(&*mode.text(), "ReadWriteOnce" | "ReadWriteOncePod"));
    let object = workload.object;
    let is_scaled = scaled.contains(&(object.kind.to_string(), object.name.to_string()));
    if !is_single
        || modes.is_empty()
        || is_scaled
        || object.kind == "DaemonSet"
        || object.kind == "Pod"
    {
        return None;
    }
    let spec = object.root.get("spec")?;
    let replicas = spec.get("replicas");
    let count = defaults::REPLICAS.or(replicas)?;
    let mark = replicas.map_or(Anchor::missing(spec, "replicas"), Anchor::Value);
    let (case, message) = match count {
        1 => (
            "one-pod",
            format!(
                "registry `{}` has a single replica on a single-node volume",
                object.name
            ),
        ),
        // Pods of a StatefulSet have a volume each.
        2.. if claim.edge.is_some() => (
            "volume-not-shared",
            format!(
                "{count} replicas of registry `{}` share a single-node volume",
                object.name
            ),
        ),
        _ => return None,
    };
    Some(
        context
            .report((workload.index, mark), message)
            .case(case)
            .label((claim.object, modes), "access mode set here"),
    )
}

/// Returns the kind and name of workloads whose autoscaler keeps at least two pods.
fn scaled(set: &ObjectSet) -> FxHashSet<(String, String)> {
    let scalers = set
        .objects
        .iter()
        .filter(|object| object.is("autoscaling", "HorizontalPodAutoscaler"));
    let targets = scalers.filter_map(|scaler| {
        let least = scaler.root.at("/spec/minReplicas")?.as_i64()?;
        let target = scaler
            .root
            .at("/spec/scaleTargetRef")
            .filter(|_| least > 1)?;
        Some((
            target.get("kind")?.text().into_owned(),
            target.get("name")?.text().into_owned(),
        ))
    });
    targets.collect()
}
