//! Finds metrics, alerting and logs.

use seaworthy_engine::Anchor;
use seaworthy_model::{WorkloadRole, host_of};
use seaworthy_rules::platform::{Alerting, configurations};
use seaworthy_yaml::Node;

use super::SurveyBuilder;
use crate::survey::area::Question;

pub(super) fn collect(notes: &mut SurveyBuilder<'_, '_, '_>) {
    notes.add_by_role(
        Question::Metrics,
        &[
            WorkloadRole::Prometheus,
            WorkloadRole::MetricsAgent,
            WorkloadRole::TelemetryAgent,
        ],
    );
    notes.add_by_role(Question::AlertSender, &[WorkloadRole::Alertmanager]);
    for alerting in configurations(notes.set) {
        receivers(notes, &alerting);
    }
    notes.add_by_role(
        Question::Logs,
        &[WorkloadRole::LogCollector, WorkloadRole::TelemetryAgent],
    );
    termination_messages(notes);
}

/// Records alert receivers. Only the host of a URL is shown, because the rest might contain a token.
fn receivers<'t>(notes: &mut SurveyBuilder<'_, '_, 't>, alerting: &Alerting<'t>) {
    let namespace = notes.set.objects[alerting.object].namespace.clone();
    for receiver in alerting.active() {
        for channel in &receiver.channels {
            let (text, mark) = match &channel.target {
                Some((mark, target)) => {
                    let host = host_of(target).unwrap_or_default();
                    let described = notes.hosts.described(&host, namespace.as_deref());
                    (
                        format!("receiver `{}` at {described}", receiver.name),
                        *mark,
                    )
                }
                None => (
                    format!(
                        "receiver `{}`, whose address is stored elsewhere",
                        receiver.name
                    ),
                    alerting.route.mark,
                ),
            };
            let spot = notes.source_line(alerting.object, mark);
            notes.add_at(Question::AlertTarget, text, vec![spot]);
        }
    }
}

/// Workloads that leave a message when they end: the kubelet keeps the last lines of the log with
/// `terminationMessagePolicy: FallbackToLogsOnError`.
fn termination_messages(notes: &mut SurveyBuilder<'_, '_, '_>) {
    let tells = |node: Node<'_>| node.has_text("terminationMessagePolicy", "FallbackToLogsOnError");
    let mut locations = Vec::new();
    for workload in notes.set.workloads() {
        let mut containers = workload.pod.containers();
        if containers.all(|container| tells(container.node)) {
            let name = notes.graph.name_of(workload.index).node;
            locations.push(notes.source_line(workload.index, Anchor::Value(name)));
        }
    }
    if !locations.is_empty() {
        let text = "yes, the end of their log (`FallbackToLogsOnError`)";
        notes.add_at(Question::LastWords, text, locations);
    }
}
