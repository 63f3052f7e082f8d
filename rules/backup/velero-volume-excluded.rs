//! Velero schedules that omit volume data.

use seaworthy_engine::SetContext;
use seaworthy_model::graph::may_share_namespace;
use seaworthy_model::{Object, ObjectSet, Workload};
use seaworthy_yaml::Node;

use super::coverage::BackupCoverage;
use super::velero::{Schedule, VeleroServers};

pub(crate) fn check(context: &SetContext) {
    let is_schedule = |object: &Object| object.is("velero.io", "Schedule");
    if !context.objects.iter().any(is_schedule) {
        return;
    }
    let coverage = BackupCoverage::of(context.graph());
    let servers = VeleroServers::of(context);
    let volumes = volumes(context);
    for schedule in &coverage.velero {
        let lost = || {
            volumes
                .iter()
                .find(|volume| is_lost(context, &coverage, schedule, volume))
        };
        if let Some((case, node, why)) = left_out(schedule, &servers) {
            let report = || {
                let message = format!("{} {why}", context.objects[schedule.object]);
                context.report((schedule.object, node), message).case(case)
            };
            if let Some(volume) = lost() {
                let workload = volume.workload.object;
                let label = format!("{} `{}` stores data here", workload.kind, workload.name);
                report().label((volume.workload.index, volume.node), label);
            } else if case != "snapshot-off"
                && coverage.velero.len() == 1
                && context.workloads().next().is_none()
            {
                // The workloads are defined elsewhere, and no other schedule can cover their claims.
                report().likely();
            }
        }
        without_agent(context, schedule, &servers);
    }
}

/// A workload volume that is backed by a claim.
struct Volume<'s, 't> {
    workload: Workload<'s, 't>,
    /// The volume's name in the pod.
    name: String,
    /// The claim's name, without the pod index if it comes from a template.
    claim: String,
    node: Node<'t>,
}

/// Maximum number of volumes to check per set.
const MAX_VOLUMES: usize = 1024;

fn volumes<'s, 't>(set: &'s ObjectSet<'t>) -> Vec<Volume<'s, 't>> {
    let of_workload = |workload: Workload<'s, 't>| {
        let claims = workload.pod.volumes().filter_map(move |volume| {
            let node = volume.at("/persistentVolumeClaim/claimName")?;
            Some((volume.get("name")?.text(), node.text().into_owned(), node))
        });
        let is_set = workload.object.is("apps", "StatefulSet");
        let spec = workload.object.root.get("spec").filter(|_| is_set);
        let templates = spec
            .into_iter()
            .flat_map(|spec| spec.items_at("volumeClaimTemplates"));
        let set_name = &workload.object.name;
        let templates = templates.filter_map(move |template| {
            let node = template.at("/metadata/name")?;
            let name = node.text();
            let claim = format!("{name}-{set_name}");
            Some((name, claim, node))
        });
        claims
            .chain(templates)
            .map(move |(name, claim, node)| Volume {
                workload,
                name: name.into_owned(),
                claim,
                node,
            })
    };
    let long = set
        .workloads()
        .filter(|workload| workload.is_long_running());
    long.flat_map(of_workload).take(MAX_VOLUMES).collect()
}

/// Whether the schedule includes the volume's namespace and no other backup covers its data.
fn is_lost(
    set: &ObjectSet,
    coverage: &BackupCoverage,
    schedule: &Schedule,
    volume: &Volume,
) -> bool {
    let namespace = volume.workload.object.namespace.as_deref();
    let metadata = volume.workload.pod.metadata;
    let labels = metadata.and_then(|metadata| metadata.get("labels"));
    let annotated =
        metadata.and_then(|metadata| metadata.at("/annotations/backup.velero.io~1backup-volumes"));
    let is_annotated = annotated.is_some_and(|list| {
        list.text()
            .split(',')
            .any(|name| name.trim() == volume.name)
    });
    let first = format!("{}-0", volume.claim);
    let names = [&*volume.claim, &*first, &*volume.workload.object.name];
    let by_other_schedule = || {
        let mut others = coverage.velero.iter();
        others.any(|other| {
            other.object != schedule.object
                && other.takes(namespace)
                && left_out(other, &VeleroServers::default()).is_none()
        })
    };
    let is_disposable = volume
        .claim
        .split('-')
        .any(|word| matches!(word, "cache" | "tmp" | "scratch"));
    let is_in_scope =
        namespace.is_some() && schedule.takes(namespace) && schedule.selects(&[labels]);
    let has_other_backup = || {
        by_other_schedule()
            || coverage
                .backup_of_names(names.into_iter(), namespace)
                .is_some()
            || coverage.backup_of_namespace(namespace).is_some()
    };
    let is_intended = is_annotated
        || is_disposable
        || set.objects[schedule.object]
            .annotation("seaworthy/backup")
            .is_some();
    is_in_scope && !is_intended && !has_other_backup()
}

/// Returns the case, location and message if a schedule omits volumes.
fn left_out<'t>(
    schedule: &Schedule<'t>,
    servers: &VeleroServers,
) -> Option<(&'static str, Node<'t>, String)> {
    let by_files = schedule
        .switch("defaultVolumesToFsBackup")
        .or_else(|| schedule.template.get("defaultVolumesToRestic")?.as_bool())
        .unwrap_or(servers.flag("default-volumes-to-fs-backup") == Some("true"));
    let off = schedule.template.flag_at("snapshotVolumes", false);
    if let Some(node) = off.filter(|_| !by_files) {
        return Some((
            "snapshot-off",
            node,
            "backs up no volume data: snapshots and file backup are off".to_owned(),
        ));
    }
    let is_claim = |node: &Node| {
        let text = node.text().to_ascii_lowercase();
        matches!(
            &*text,
            "persistentvolumeclaims"
                | "persistentvolumeclaim"
                | "pvc"
                | "persistentvolumes"
                | "persistentvolume"
                | "pv"
        )
    };
    let lists = [
        "excludedResources",
        "excludedNamespaceScopedResources",
        "excludedClusterScopedResources",
    ];
    let excluded = lists
        .into_iter()
        .flat_map(|list| schedule.template.items_at(list))
        .find(is_claim);
    if let Some(node) = excluded {
        let message = format!("excludes `{}`, so it backs up no volume data", node.text());
        return Some(("resource-excluded", node, message));
    }
    // A schedule that lists pods should include their data. A Secrets-only schedule need not.
    let lists = ["includedResources", "includedNamespaceScopedResources"];
    let included = lists.iter().find_map(|list| schedule.template.get(list))?;
    let has = |name: &str| {
        included.items().any(|other| {
            other
                .text()
                .trim_end_matches(".apps")
                .eq_ignore_ascii_case(name)
        })
    };
    let starts_pods = has("pods") || has("deployments") || has("statefulsets");
    let has_claims = has("*") || included.items().any(|node| is_claim(&node));
    (starts_pods && !has_claims).then(|| {
        (
            "resource-not-included",
            included,
            "omits `persistentvolumeclaims`, so it backs up no volume data".to_owned(),
        )
    })
}

/// Reports a schedule that needs the node agent if the agent is not deployed with the server.
fn without_agent(context: &SetContext, schedule: &Schedule, servers: &VeleroServers) -> Option<()> {
    let switches = ["snapshotMoveData", "defaultVolumesToFsBackup"];
    let node = switches.iter().find_map(|name| {
        let node = schedule.template.get(name)?;
        (node.as_bool() == Some(true)).then_some(node)
    })?;
    let &server = servers.workloads.first()?;
    let namespace = context.objects[server].namespace.as_deref();
    let is_agent = |workload: &Workload| {
        workload.object.kind == "DaemonSet"
            && may_share_namespace(workload.object.namespace.as_deref(), namespace)
            && workload.pod.containers().any(|container| {
                let image = container.node.text_or_empty("image");
                image.contains("velero")
            })
    };
    if context.workloads().any(|workload| is_agent(&workload)) {
        return None;
    }
    let object = &context.objects[schedule.object];
    let message = format!("{object} needs the Velero node agent, which is not deployed");
    context
        .report((schedule.object, node), message)
        .case("node-agent-missing")
        .likely()
        .label(context.name_of(server), "server defined here");
    Some(())
}
