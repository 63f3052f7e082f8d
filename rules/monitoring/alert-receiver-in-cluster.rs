//! Alerts whose receivers all run in the cluster.

use seaworthy_engine::SetContext;

use super::alerting::configurations;
use super::in_cluster::RoutedHosts;

pub(crate) fn check(context: &SetContext) {
    let configurations = configurations(context);
    let mut channels = Vec::new();
    for one in &configurations {
        let own = one
            .active()
            .into_iter()
            .flat_map(|receiver| &receiver.channels);
        channels.extend(own.map(|channel| (one.object, channel)));
    }
    if channels.is_empty() {
        return;
    }
    let inside = RoutedHosts::of(context);
    let mut marks = Vec::new();
    for (object, channel) in channels {
        let namespace = context.objects[object].namespace.as_deref();
        match &channel.target {
            Some((mark, target)) if inside.ends_at(target, namespace) => {
                marks.push((object, *mark))
            }
            _ => return,
        }
    }
    if let Some((object, mark)) = marks.into_iter().next() {
        let message = format!(
            "{} sends all alerts to receivers in the same cluster",
            context.objects[object]
        );
        context.report((object, mark), message).likely();
    }
}
