//! Recognizes backup workloads by their command or image.

use seaworthy_model::{ChartRelease, Object, Workload, image_of_values, select_all};
use seaworthy_yaml::Node;

use super::table;

/// Returns the evidence that a workload makes backups, for use in a message.
pub fn makes_backups(workload: Workload) -> Option<String> {
    if !matches!(
        &*workload.object.kind,
        "CronJob" | "Job" | "Deployment" | "StatefulSet"
    ) {
        return None;
    }
    let is_job = workload.object.kind.ends_with("Job");
    workload.pod.containers().find_map(|container| {
        if let Some(program) = table::dump_program(container.node) {
            return Some(format!("it runs `{program}`"));
        }
        let image = container.node.text_at("image")?;
        (is_job && table::is_backup_image(&image)).then(|| format!("image `{image}`"))
    })
}

/// Whether a release runs scheduled backups. Its values must list the containers, as in
/// <https://bjw-s-labs.github.io/helm-charts/docs/app-template/>.
pub(super) fn is_release_with_backups(object: &Object) -> bool {
    let Some(release) = ChartRelease::of(object) else {
        return false;
    };
    let makes_backups = |container: Node| {
        let image = container.get("image").and_then(image_of_values);
        table::dump_program(container).is_some()
            || image.is_some_and(|(_, image)| table::is_backup_image(&image))
    };
    let controllers = release.value("/controllers").into_iter();
    let mut scheduled = controllers.flat_map(Node::entries).filter(|controller| {
        let kind = controller.text_at("type");
        kind.is_some_and(|kind| kind == "cronjob")
    });
    scheduled.any(|controller| {
        select_all(controller, "/containers/*")
            .into_iter()
            .any(makes_backups)
    })
}
