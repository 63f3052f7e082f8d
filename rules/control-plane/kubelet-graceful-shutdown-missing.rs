//! Kubelets without a valid graceful shutdown.

use seaworthy_base::value::duration;
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::{Completeness, Component, Program, Setting};

const NO_PERIOD: &str = "`kubelet` has no shutdown grace period, so a reboot kills its pods";

pub(crate) fn check(context: &SetContext) {
    for kubelet in context.components_of(Program::Kubelet) {
        if let Some((case, anchor, message)) = find_problem(kubelet) {
            context.report_in(kubelet, anchor, message).case(case);
        }
    }
}

/// Returns the case, the place and the message.
fn find_problem<'t>(
    kubelet: &Component<'t>,
) -> Option<(&'static str, Anchor<'static, 't>, String)> {
    let period = kubelet.setting("shutdown-grace-period");
    let critical = kubelet.setting("shutdown-grace-period-critical-pods");
    let by_priority = kubelet.setting("shutdown-grace-period-by-pod-priority");
    if let (Some(period), Some(_)) = (period, by_priority) {
        let written = &period.written;
        let message =
            format!("`kubelet` cannot start with both `{written}` and periods by priority");
        return Some(("both", period.into(), message));
    }
    let seconds = |setting: Option<&Setting>| {
        setting.map_or(Some(0.0), |setting| duration::seconds(&setting.value))
    };
    let (whole, part) = (seconds(period)?, seconds(critical)?);
    match (period, critical) {
        (_, Some(critical)) if part > whole => {
            let message = format!(
                "`kubelet` cannot start: critical pods get {part} s of a {whole} s shutdown period"
            );
            Some(("inconsistent", critical.into(), message))
        }
        (Some(period), _) if whole == 0.0 => Some(("missing", period.into(), NO_PERIOD.into())),
        (None, _) if by_priority.is_none() && kubelet.form == Completeness::File => {
            let place = Anchor::missing(kubelet.place, "shutdownGracePeriod");
            Some(("missing", place, NO_PERIOD.into()))
        }
        _ => None,
    }
}
