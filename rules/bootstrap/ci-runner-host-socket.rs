//! Builds that reach the container runtime of their node.

use seaworthy_engine::WorkloadContext;
use seaworthy_model::Object;

use super::ci;
use crate::storage::host_path;
use crate::storage::runtime_socket_mounted::reach;

pub(crate) fn check(context: &WorkloadContext) {
    let object = context.object;
    let volumes = host_path::of(context);
    let reaching = volumes
        .into_iter()
        .filter(|volume| !volume.mounts.is_empty() && reaches(&volume.path));
    let mut reaching = reaching.peekable();
    // A CronJob with this socket removes old images.
    let is_ci = |object: &Object| {
        object.kind != "CronJob"
            && (ci::part(object, Some(context.workload)).is_some() || is_for_builds(object))
    };
    if reaching.peek().is_none() || !is_ci(object) {
        return;
    }
    for volume in reaching {
        let message = format!(
            "volume `{}` gives builds the node's container runtime",
            volume.volume
        );
        volume.violation(context, None, message);
    }
}

/// The BuildKit socket is as powerful as the runtime's.
fn reaches(path: &str) -> bool {
    reach(path, ["/run/buildkit/buildkitd.sock"].into_iter()).is_some()
}

/// Words that identify a build namespace.
const WORDS: &[&str] = &[
    "build", "builds", "ci", "drone", "gitlab", "jenkins", "runner", "runners", "tekton",
];

/// Whether the object is in a build namespace. DaemonSets are node agents and do not count.
fn is_for_builds(object: &Object) -> bool {
    let namespace = object.namespace.as_deref().unwrap_or_default();
    object.kind != "DaemonSet" && namespace.split('-').any(|word| WORDS.contains(&word))
}
