//! Backups that are never checked or restored.

use std::borrow::Cow;

use rustc_hash::FxHashSet;
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::{Object, ObjectSet, Workload};
use seaworthy_yaml::Node;

use super::jobs::makes_backups;

pub(crate) fn check(context: &SetContext) {
    let read = Restores::of(context);
    for (index, object) in context.indexed() {
        let found = match (object.group(), &*object.kind) {
            ("k8up.io", "Schedule") if !context.graph().is_patched_at(index) => {
                unverified_k8up(object)
            }
            ("volsync.backube", "ReplicationSource") => unverified_volsync(&read, object),
            ("postgresql.cnpg.io", "ScheduledBackup") => unverified_cnpg(&read, object),
            _ => None,
        };
        if let Some((case, mark, message)) = found {
            context.report((index, mark), message).case(case).likely();
        }
    }
    check_jobs(context);
}

/// Case, location and message.
type Unverified<'t> = (&'static str, Anchor<'static, 't>, String);

/// <https://docs.k8up.io/k8up/references/object-specifications.html>.
fn unverified_k8up<'t>(object: &Object<'t>) -> Option<Unverified<'t>> {
    let spec = object.root.get("spec")?;
    spec.get("backup")?;
    let mark = Anchor::missing(spec, "check");
    let message = format!("Schedule `{}` never checks its backups", object.name);
    spec.get("check")
        .is_none()
        .then_some(("k8up", mark, message))
}

/// The restores in a set.
#[derive(Default)]
struct Restores<'t> {
    /// Repositories of VolSync's destinations, with their namespace.
    repositories: FxHashSet<(Option<Cow<'t, str>>, Cow<'t, str>)>,
    /// Whether a CloudNativePG cluster bootstraps from a backup.
    begins_with_backup: bool,
}

impl<'t> Restores<'t> {
    fn of(set: &ObjectSet<'t>) -> Self {
        let mut found = Self::default();
        for object in &set.objects {
            if object.is("volsync.backube", "ReplicationDestination") {
                let repository = object.root.at("/spec/restic/repository");
                let own = repository.map(|node| (object.namespace.clone(), node.text()));
                found.repositories.extend(own);
            }
            found.begins_with_backup |= object.is("postgresql.cnpg.io", "Cluster")
                && object.root.at("/spec/bootstrap/recovery").is_some();
        }
        found
    }
}

/// A destination with the same repository restores the backup:
/// <https://volsync.readthedocs.io/en/stable/usage/restic/index.html>.
fn unverified_volsync<'t>(read: &Restores<'t>, object: &Object<'t>) -> Option<Unverified<'t>> {
    let repository = object.root.at("/spec/restic/repository")?;
    let name = repository.text();
    let message = format!("backups in `{name}` are never restored");
    let is_read = read
        .repositories
        .contains(&(object.namespace.clone(), name));
    (!is_read).then_some(("volsync", Anchor::Value(repository), message))
}

/// Bootstrapping a cluster from a backup proves that it is readable:
/// <https://cloudnative-pg.io/documentation/current/recovery/>.
fn unverified_cnpg<'t>(read: &Restores<'t>, object: &Object<'t>) -> Option<Unverified<'t>> {
    let cluster = object.root.at("/spec/cluster/name")?;
    let message = format!(
        "no cluster is restored from a backup of `{}`",
        cluster.text()
    );
    (!read.begins_with_backup).then_some(("cloudnative-pg", Anchor::Value(cluster), message))
}

/// Backup tools that can verify a repository, and their commands for it.
const CHECKING: &[&str] = &["restic", "borg", "kopia"];
const CHECKS: &[&str] = &["check", "verify", "restore", "extract"];

/// Reports backup jobs if no job in the set checks a repository.
fn check_jobs(context: &SetContext) {
    let jobs = context
        .workloads()
        .filter(|workload| workload.object.kind == "CronJob" && uses(*workload, CHECKING));
    let jobs: Vec<_> = jobs.collect();
    if jobs.iter().any(|job| uses(*job, CHECKS)) {
        return;
    }
    for job in jobs.into_iter().filter(|job| makes_backups(*job).is_some()) {
        let name = context.name_of(job.index).node;
        let message = format!("no job checks the backups of CronJob `{}`", job.object.name);
        context
            .report((job.index, name), message)
            .case("job")
            .likely();
    }
}

/// Whether one of the words is in the commands of a workload.
fn uses(workload: Workload, words: &[&str]) -> bool {
    workload.pod.containers().any(|container| {
        let lists = ["command", "args"].into_iter();
        let mut texts = lists
            .filter_map(|list| container.node.get(list))
            .flat_map(Node::items)
            .map(Node::text);
        texts.any(|text| {
            let mut parts = text.split(|c: char| !c.is_ascii_alphanumeric());
            parts.any(|part| words.contains(&part))
        })
    })
}
