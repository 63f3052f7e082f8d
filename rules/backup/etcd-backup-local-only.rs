//! etcd snapshots that are stored only on the etcd nodes.

use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::Workload;
use seaworthy_yaml::Node;

use super::etcd::{ClusterDefinition, DefinitionFormat, backs_up_etcd, definitions};

pub(crate) fn check(context: &SetContext) {
    for one in &definitions(context) {
        if one.switched_off().is_none() {
            check_definition(context, one);
        }
    }
    for job in context
        .workloads()
        .filter(|workload| backs_up_etcd(*workload))
    {
        check_job(context, job);
    }
}

const MESSAGE: &str = "`etcd` snapshots are stored only on the etcd nodes";

fn check_definition<'t>(context: &SetContext<'_, 't>, one: &ClusterDefinition<'t>) -> Option<()> {
    let (case, mark) = match one.form {
        DefinitionFormat::Server if !is_server_sent(one) => {
            ("server", Anchor::Key(one.first(&SERVER_PLACES)?))
        }
        DefinitionFormat::Rancher
            if one
                .first(&[
                    "/spec/rkeConfig/etcd/s3",
                    "/spec/rkeConfig/machineGlobalConfig/etcd-s3",
                ])
                .is_none() =>
        {
            let parent = one.first(&["/spec/rkeConfig/etcd", "/spec/rkeConfig"])?;
            ("rancher", Anchor::missing(parent, "s3"))
        }
        _ => return None,
    };
    one.violation(context, mark, MESSAGE).case(case);
    Some(())
}

/// Snapshot and etcd fields in a server's configuration file.
const SERVER_PLACES: [&str; 5] = [
    "/etcd-snapshot-schedule-cron",
    "/etcd-snapshot-retention",
    "/etcd-snapshot-dir",
    "/cluster-init",
    "/etcd-expose-metrics",
];

/// Whether a server writes snapshots to an object store or to a directory that looks like a remote mount.
fn is_server_sent(one: &ClusterDefinition) -> bool {
    let s3 = one
        .root
        .get("etcd-s3")
        .or_else(|| one.root.get("etcd-s3-config-secret"));
    let directory = one.root.text_or_empty("etcd-snapshot-dir");
    let is_elsewhere = ["nfs", "backup", "mnt", "nas", "$"]
        .iter()
        .any(|part| directory.contains(part));
    s3.is_some_and(|s3| s3.as_bool() != Some(false)) || is_elsewhere
}

/// Command words that indicate an upload.
const SENDERS: &[&str] = &[
    "aws", "az", "azcopy", "borg", "curl", "gcloud", "gsutil", "kopia", "mc", "minio", "rclone",
    "restic", "rsync", "s3", "s3cmd", "scp", "sftp", "ssh", "wget",
];

/// Reports a job that writes to its node and has no upload command.
fn check_job<'t>(context: &SetContext<'_, 't>, job: Workload<'_, 't>) -> Option<()> {
    let mut words = Vec::new();
    for container in job.pod.containers() {
        for list in ["command", "args"] {
            words.extend(container.node.items_at(list).map(Node::text));
        }
        // A custom image might upload the snapshot itself.
        words.push(container.node.text_or_empty("image"));
        let variables = container.node.items_at("env");
        words.extend(variables.filter_map(|variable| variable.text_at("name")));
    }
    let is_between = |c: char| !c.is_ascii_alphanumeric();
    let is_sent = words.iter().any(|text| {
        let text = text.to_ascii_lowercase();
        text.split(is_between)
            .any(|word| SENDERS.contains(&word) || word.contains("backup"))
    });
    let is_kept = job
        .pod
        .volumes()
        .any(|volume| volume.has_any(&["persistentVolumeClaim", "nfs", "csi", "ephemeral"]));
    let mut directories = job
        .pod
        .volumes()
        .filter_map(|volume| volume.get("hostPath"));
    let certificates = [
        "/etc/kubernetes",
        "/etc/ssl",
        "/var/lib/etcd",
        "/etc/etcd",
        "/usr",
        "/etc/localtime",
    ];
    let target = directories.find(|directory| {
        let path = directory.text_or_empty("path");
        !certificates.iter().any(|prefix| path.starts_with(prefix))
    });
    let node = target.filter(|_| !is_sent && !is_kept)?;
    context
        .report((job.index, Anchor::Key(node)), MESSAGE)
        .case("job")
        .likely();
    Some(())
}
