//! Snapshots in the volume's own storage that are the only backup.

use rustc_hash::FxHashSet;
use seaworthy_engine::{Anchor, SetContext, ViolationBuilder};
use seaworthy_model::{Object, ObjectSet, VolumeTrait, provisioner_has};
use seaworthy_yaml::Node;

use super::jobs::makes_backups;
use super::velero::{self, Schedule, VeleroServers};

pub(crate) fn check(context: &SetContext) {
    let has_snapshots = context.objects.iter().any(|object| {
        matches!(
            object.group(),
            "snapscheduler.backube" | "longhorn.io" | "gemini.fairwinds.com"
        ) || object.is("velero.io", "Schedule")
    });
    if !has_snapshots {
        return;
    }
    let classes = classes(context);
    let movers = DataMovers::of(context);
    for (index, object) in context.indexed() {
        match (object.group(), &*object.kind) {
            ("snapscheduler.backube", "SnapshotSchedule") => {
                scheduled(context, index, &classes, &movers)
            }
            ("longhorn.io", "RecurringJob") => check_longhorn(context, index, &movers),
            _ => None,
        };
    }
    for schedule in &movers.staying {
        check_velero(context, schedule, &classes, &movers);
    }
}

/// A snapshot class of the set whose snapshots stay in the pool.
struct LocalSnapshotClass<'s, 't> {
    object: &'s Object<'t>,
    index: usize,
    driver: Node<'t>,
}

fn classes<'s, 't>(set: &'s ObjectSet<'t>) -> Vec<LocalSnapshotClass<'s, 't>> {
    let classes = set.of_kind("snapshot.storage.k8s.io", "VolumeSnapshotClass");
    let mirrored = || {
        set.objects.iter().any(|object| {
            object.group() == "ceph.rook.io" && object.root.is_true("/spec/mirroring/enabled")
        })
    };
    let in_pool = classes.filter_map(|(index, object)| {
        let driver = object.root.get("driver")?;
        let text = driver.text();
        let leaves = text.ends_with(".csi.ceph.com") && mirrored();
        (provisioner_has(&text, VolumeTrait::SnapshotsInPool) && !leaves).then_some(
            LocalSnapshotClass {
                object,
                index,
                driver,
            },
        )
    });
    in_pool.collect()
}

/// The backups that copy data to other storage.
struct DataMovers<'t> {
    /// Namespaces with such a backup; `None` for an unknown namespace.
    namespaces: FxHashSet<Option<String>>,
    /// Velero schedules that copy data.
    moving: Vec<Schedule<'t>>,
    /// Velero schedules that only take snapshots.
    staying: Vec<Schedule<'t>>,
    /// Whether Longhorn has a recurring backup.
    has_longhorn: bool,
}

impl<'t> DataMovers<'t> {
    fn of(set: &ObjectSet<'t>) -> Self {
        let servers = VeleroServers::of(set);
        let is_on = |schedule: &Schedule, switch, flag| {
            schedule
                .switch(switch)
                .unwrap_or(servers.flag(flag) == Some("true"))
        };
        let (moving, rest): (Vec<_>, Vec<_>) =
            velero::schedules(set).into_iter().partition(|schedule| {
                is_on(schedule, "snapshotMoveData", "default-snapshot-move-data")
                    || is_on(
                        schedule,
                        "defaultVolumesToFsBackup",
                        "default-volumes-to-fs-backup",
                    )
            });
        let staying = rest
            .into_iter()
            .filter(|schedule| schedule.switch("snapshotVolumes") != Some(false));
        let objects = set.objects.iter().filter(|object| {
            object.is("k8up.io", "Schedule")
                || object.is("volsync.backube", "ReplicationSource")
                || object.group().contains("stash.")
        });
        let namespaces = objects.map(|object| object.namespace.as_deref().map(str::to_owned));
        let jobs = set
            .workloads()
            .filter(|workload| makes_backups(*workload).is_some());
        let jobs = jobs.map(|job| job.object.namespace.as_deref().map(str::to_owned));
        Self {
            namespaces: namespaces.chain(jobs).collect(),
            moving,
            staying: staying.collect(),
            has_longhorn: set
                .objects
                .iter()
                .any(|object| task(object).is_some_and(|task| task.starts_with("backup"))),
        }
    }

    /// Whether a backup might copy the namespace's data to other storage.
    fn take(&self, namespace: Option<&str>) -> bool {
        let is_any = namespace.is_none() && !self.namespaces.is_empty();
        is_any
            || self.namespaces.contains(&None)
            || self.namespaces.contains(&namespace.map(str::to_owned))
            || self.moving.iter().any(|schedule| schedule.takes(namespace))
    }

    fn any(&self) -> bool {
        self.has_longhorn || !self.moving.is_empty() || !self.namespaces.is_empty()
    }
}

fn task(object: &Object) -> Option<String> {
    let task = object
        .root
        .at("/spec/task")
        .filter(|_| object.is("longhorn.io", "RecurringJob"));
    task.map(|task| task.text().into_owned())
}

const MESSAGE: &str = "stores its only snapshots in the same storage as the volumes";

fn scheduled<'c, 't>(
    context: &'c SetContext<'_, 't>,
    index: usize,
    classes: &[LocalSnapshotClass<'_, 't>],
    movers: &DataMovers,
) -> Option<ViolationBuilder<'c>> {
    let object = &context.objects[index];
    let name = object.root.at("/spec/snapshotTemplate/snapshotClassName");
    let class = classes.iter().find(|class| match name {
        Some(name) => class.object.name == name.text(),
        None => {
            class
                .object
                .annotation("snapshot.storage.kubernetes.io/is-default-class")
                .as_deref()
                == Some("true")
        }
    })?;
    if movers.take(object.namespace.as_deref()) || movers.has_longhorn {
        return None;
    }
    let node = name.unwrap_or(context.name_of(index).node);
    Some(violation(
        context,
        index,
        "schedule",
        Anchor::Value(node),
        class,
    ))
}

fn check_longhorn<'c>(
    context: &'c SetContext,
    index: usize,
    movers: &DataMovers,
) -> Option<ViolationBuilder<'c>> {
    let object = &context.objects[index];
    let is_snapshot =
        task(object).is_some_and(|task| matches!(&*task, "snapshot" | "snapshot-force-create"));
    let node = object
        .root
        .at("/spec/task")
        .filter(|_| is_snapshot && !movers.any())?;
    let message = format!("{} {MESSAGE}", context.objects[index]);
    Some(
        context
            .report((index, node), message)
            .case("longhorn")
            .likely(),
    )
}

/// Velero uses the class with its label, or else the driver's only class.
fn check_velero<'t>(
    context: &SetContext<'_, 't>,
    schedule: &Schedule<'t>,
    classes: &[LocalSnapshotClass<'_, 't>],
    movers: &DataMovers<'t>,
) -> Option<()> {
    const LABEL: &str = "/metadata/labels/velero.io~1csi-volumesnapshot-class";
    let labelled = classes
        .iter()
        .find(|class| class.object.root.at(LABEL).is_some());
    let class = labelled.or_else(|| classes.first())?;
    if movers.any() {
        return None;
    }
    let mark = match schedule.template.get("snapshotVolumes") {
        Some(node) => Anchor::Key(node),
        None if schedule.template.key().is_some() => {
            Anchor::missing(schedule.template, "snapshotMoveData")
        }
        None => Anchor::Value(context.name_of(schedule.object).node),
    };
    violation(context, schedule.object, "velero", mark, class);
    Some(())
}

fn violation<'c>(
    context: &'c SetContext,
    index: usize,
    case: &str,
    mark: Anchor,
    class: &LocalSnapshotClass,
) -> ViolationBuilder<'c> {
    let label = format!("`{}` stores snapshots locally", class.driver.text());
    let message = format!("{} {MESSAGE}", context.objects[index]);
    context
        .report((index, mark), message)
        .case(case)
        .likely()
        .label((class.index, class.driver), label)
}
