//! Clusters without etcd backups.

use seaworthy_base::finding::Severity;
use seaworthy_base::value::duration;
use seaworthy_engine::{Anchor, SetContext, label_at_name};
use seaworthy_model::{chart_name, select_all};

use super::coverage::BackupCoverage;
use super::etcd::{ClusterDefinition, DefinitionFormat, backs_up_etcd, definitions};

pub(crate) fn check(context: &SetContext) {
    let definitions = definitions(context);
    for one in &definitions {
        explicit(context, one);
        if one.form == DefinitionFormat::Kops {
            check_kops(context, one);
        }
    }
    let without = definitions.iter().find(|one| {
        matches!(
            one.form,
            DefinitionFormat::Kubeadm | DefinitionFormat::Talos | DefinitionFormat::ClusterApi
        )
    });
    if let Some(one) = without {
        absent(context, one);
    }
}

/// Reports snapshots that are disabled or have zero retention.
fn explicit<'t>(context: &SetContext<'_, 't>, one: &ClusterDefinition<'t>) {
    let off = one.switched_off();
    let retention = [
        "/etcd-snapshot-retention",
        "/spec/rkeConfig/etcd/snapshotRetention",
    ];
    let none = one
        .first(&retention)
        .filter(|node| node.as_i64() == Some(0));
    let (node, message) = match (off, none) {
        (Some(node), _) => (node, "`etcd` snapshots are disabled"),
        (None, Some(node)) => (
            node,
            "`etcd` snapshot retention is 0, so no snapshot is kept",
        ),
        _ => return,
    };
    one.violation(context, Anchor::Value(node), message)
        .case("disabled");
}

/// kops backs up to its state store by default: <https://kops.sigs.k8s.io/operations/etcd_backup_restore_encryption/>.
fn check_kops<'t>(context: &SetContext<'_, 't>, one: &ClusterDefinition<'t>) {
    for cluster in select_all(one.root, "/spec/etcdClusters/*") {
        let legacy = cluster.with_text("provider", "Legacy");
        if let Some(node) = legacy {
            one.violation(
                context,
                Anchor::Value(node),
                "etcd with the `Legacy` provider is not backed up",
            )
            .case("disabled");
        }
        let store = cluster.at("/backups/backupStore").filter(|node| {
            let text = node.text();
            text.starts_with("file://") || text.starts_with("memfs://")
        });
        if let Some(node) = store {
            let text = node.text();
            one.violation(
                context,
                Anchor::Value(node),
                format!("etcd backup store `{text}` is on the etcd node itself"),
            )
            .case("disabled");
        }
        let rare = cluster.at("/manager/backupInterval").filter(|node| {
            duration::seconds(&node.text()).is_some_and(|seconds| seconds > 24.0 * 3600.0)
        });
        if let Some(node) = rare {
            one.violation(
                context,
                Anchor::Value(node),
                format!("etcd is backed up only every `{}`", node.text()),
            )
            .case("rare")
            .severity(Severity::Warning);
        }
    }
}

/// Reports an installer without default backups, if the set backs up other data.
fn absent<'t>(context: &SetContext<'_, 't>, one: &ClusterDefinition<'t>) {
    let is_backed_up = context.workloads().any(backs_up_etcd)
        || context.objects.iter().any(|object| {
            let chart = chart_name(object).unwrap_or_default();
            chart.contains("etcd-backup") || chart.contains("talos-backup")
        });
    let is_patched = one
        .object
        .is_some_and(|index| context.graph().is_patched_at(index));
    if is_backed_up || context.cluster.managed.is_some() || is_patched {
        return;
    }
    // A management cluster defines other clusters, whose backups are not in this set.
    let witness = BackupCoverage::of(context.graph())
        .witness()
        .filter(|_| one.form != DefinitionFormat::ClusterApi);
    if witness.is_none() && !context.graph().is_complete() {
        return;
    }
    let label = witness.map(|witness| label_at_name(context, witness, "backs up other data"));
    let place = one
        .first(&["/machine/type", "/kind"])
        .map_or(Anchor::Key(one.root), Anchor::Value);
    one.violation(
        context,
        place,
        "`etcd` is not backed up by the installer or by a job",
    )
    .case("absent")
    .severity(Severity::Warning)
    .likely()
    .labels(label);
}
