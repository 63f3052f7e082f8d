//! Finds backups and their destinations.

use rustc_hash::FxHashSet;
use seaworthy_base::span::Location;
use seaworthy_base::value::placeholder;
use seaworthy_engine::Anchor;
use seaworthy_model::{Object, select_all};
use seaworthy_rules::platform::{
    self, BackupState, backs_up_etcd, endpoints, is_destination, makes_backups,
};
use seaworthy_yaml::Kind;

use super::hosts::without_secrets;
use super::{SurveyBuilder, called};
use crate::survey::area::Question;

/// Fields that name a bucket, beside the endpoints that the rules know.
///
/// <https://velero.io/docs/main/api-types/backupstoragelocation/>,
/// <https://cloudnative-pg.io/documentation/current/cloudnative-pg.v1/>,
/// <https://cloudnative-pg.io/plugin-barman-cloud/docs/concepts/>,
/// <https://longhorn.io/docs/latest/snapshots-and-backups/backup-and-restore/set-backup-target/>.
const BUCKETS: &[(&str, &str, &str)] = &[
    (
        "velero.io",
        "BackupStorageLocation",
        "/spec/objectStorage/bucket",
    ),
    (
        "postgresql.cnpg.io",
        "Cluster",
        "/spec/backup/barmanObjectStore/destinationPath",
    ),
    (
        "barmancloud.cnpg.io",
        "ObjectStore",
        "/spec/configuration/destinationPath",
    ),
    ("longhorn.io", "BackupTarget", "/spec/backupTargetURL"),
    ("k8up.io", "Schedule", "/spec/backend/s3/bucket"),
];

pub(super) fn collect(notes: &mut SurveyBuilder<'_, '_, '_>) {
    let set = notes.set;
    let endpoints = endpoints(set);
    let known: FxHashSet<usize> = endpoints.iter().map(|end| end.object).collect();
    for (index, object) in set.indexed() {
        if let Some(maker) = platform::maker(object) {
            let name = notes.graph.name_of(index).node;
            let off = match maker {
                BackupState::Suspended => ", suspended",
                BackupState::Active => "",
            };
            let text = format!("{} ({}){off}", called(object), object.group());
            notes.add(Question::BackupMaker, text, index, name);
        }
        // <https://longhorn.io/docs/latest/snapshots-and-backups/scheduling-backups-and-snapshots/>
        let task = object.root.text_at("/spec/task");
        let is_backup = task.is_some_and(|task| task.starts_with("backup"));
        if object.is("longhorn.io", "RecurringJob") && is_backup {
            let name = notes.graph.name_of(index).node;
            let text = format!("{} ({})", called(object), object.group());
            notes.add(Question::BackupMaker, text, index, name);
        }
        let is_named = bucket(notes, index, object);
        if is_destination(object) && !is_named && !known.contains(&index) {
            let name = notes.graph.name_of(index).node;
            notes.add(Question::BackupTarget, called(object), index, name);
        }
    }
    for workload in set.workloads() {
        let Some(why) = makes_backups(workload) else {
            continue;
        };
        let question = if backs_up_etcd(workload) {
            Question::EtcdBackup
        } else {
            Question::BackupMaker
        };
        let name = notes.graph.name_of(workload.index).node;
        let text = format!("{}: {why}", called(workload.object));
        notes.add(question, text, workload.index, name);
    }
    snapshots(notes);
    note_installers(notes);
    for endpoint in endpoints {
        let namespace = set.objects[endpoint.object].namespace.clone();
        let text = notes.hosts.described(&endpoint.host, namespace.as_deref());
        notes.add(Question::BackupTarget, text, endpoint.object, endpoint.node);
    }
}

/// Records installers that back up etcd by default: <https://kops.sigs.k8s.io/operations/etcd_backup_restore_encryption/>,
/// <https://docs.rke2.io/datastore/backup_restore>.
fn note_installers(notes: &mut SurveyBuilder<'_, '_, '_>) {
    for (index, object) in notes.set.indexed() {
        let root = object.root;
        let (who, node) = match (object.group(), &*object.kind) {
            ("kops.k8s.io", "Cluster") => {
                let stores = select_all(root, "/spec/etcdClusters/*/backups/backupStore");
                let store = stores
                    .first()
                    .copied()
                    .or_else(|| root.at("/spec/configBase"));
                ("kops", store)
            }
            ("provisioning.cattle.io", "Cluster") => {
                let is_off = root.is_true("/spec/rkeConfig/etcd/disableSnapshots");
                let etcd = root.at("/spec/rkeConfig").filter(|_| !is_off);
                ("Rancher", etcd)
            }
            _ => continue,
        };
        if let Some(node) = node {
            let to = match node.kind() {
                Kind::Scalar => format!(" to `{}`", without_secrets(&node.text())),
                _ => String::new(),
            };
            notes.add(
                Question::EtcdBackup,
                format!("{who} itself: snapshots{to}"),
                index,
                node,
            );
        }
    }
}

/// The k3s and RKE2 options for remote etcd snapshots: <https://docs.k3s.io/cli/etcd-snapshot>.
const SNAPSHOTS: &[&str] = &["etcd-s3-endpoint", "etcd-s3-bucket"];

/// Records the etcd snapshot settings of node configurations.
fn snapshots(notes: &mut SurveyBuilder<'_, '_, '_>) {
    for (source, root) in notes.set.plain_documents() {
        if root.bool_at("etcd-s3") != Some(true) {
            continue;
        }
        let found = SNAPSHOTS.iter().filter_map(|key| root.get(key)).next();
        let Some(node) = found.or_else(|| root.get("etcd-s3")) else {
            continue;
        };
        let to = match found {
            Some(node) => format!("`{}`", without_secrets(&node.text())),
            None => "a bucket".to_owned(),
        };
        let span = Anchor::Value(node).span();
        let spot = notes.source_line_at(Location { source, span });
        let text = format!("k3s or RKE2 itself: snapshots to {to}");
        notes.add_at(Question::EtcdBackup, text, vec![spot]);
    }
}

/// Records the object's bucket, and returns whether it has one.
fn bucket<'t>(notes: &mut SurveyBuilder<'_, '_, 't>, index: usize, object: &Object<'t>) -> bool {
    let mut rows = BUCKETS.iter();
    let row = rows.find(|(group, kind, _)| object.is(group, kind));
    let node = row.and_then(|(.., pointer)| object.root.at(pointer));
    let known = node.filter(|node| {
        let text = node.text();
        !text.is_empty() && !placeholder::is_placeholder(&text)
    });
    if let Some(node) = known {
        let shown = without_secrets(&node.text());
        notes.add(Question::BackupTarget, format!("`{shown}`"), index, node);
    }
    known.is_some()
}
