//! Kubelets without a valid graceful shutdown.

use super::demand::at;
use crate::manifest::{Component, Form, Program, Setting};
use crate::rule::{Anchor, Diagnostic, SetContext};
use crate::value::duration;

pub(crate) fn check(context: &SetContext) {
    let components = context.components().iter();
    for kubelet in components.filter(|component| component.program == Program::Kubelet) {
        if let Some((case, violation)) = judge(context, kubelet) {
            violation.case(case);
        }
    }
}

fn judge<'c, 't>(
    context: &'c SetContext<'_, 't>,
    kubelet: &Component<'t>,
) -> Option<(&'static str, Diagnostic<'c>)> {
    let period = kubelet.setting("shutdown-grace-period");
    let critical = kubelet.setting("shutdown-grace-period-critical-pods");
    let by_priority = kubelet.setting("shutdown-grace-period-by-pod-priority");
    if let (Some(period), Some(_)) = (period, by_priority) {
        let message = format!(
            "`kubelet` cannot start with both `{}` and periods by priority",
            period.written
        );
        return Some((
            "both",
            at(context, kubelet, Anchor::of_setting(period), message),
        ));
    }
    let seconds = |setting: Option<&Setting<'_>>| {
        setting.map_or(Some(0.0), |setting| duration::seconds(&setting.value))
    };
    let (whole, part) = (seconds(period)?, seconds(critical)?);
    match (period, critical) {
        (_, Some(critical)) if part > whole => {
            let message = format!(
                "`kubelet` cannot start: critical pods get {part} s of a {whole} s shutdown period"
            );
            Some((
                "inconsistent",
                at(context, kubelet, Anchor::of_setting(critical), message),
            ))
        }
        (Some(period), _) if whole == 0.0 => Some((
            "missing",
            at(
                context,
                kubelet,
                Anchor::of_setting(period),
                "`kubelet` has no shutdown grace period, so a reboot kills its pods",
            ),
        )),
        (None, _) if by_priority.is_none() && kubelet.form == Form::File => {
            let place = Anchor::missing(kubelet.place, "shutdownGracePeriod");
            Some((
                "missing",
                at(
                    context,
                    kubelet,
                    place,
                    "`kubelet` has no shutdown grace period, so a reboot kills its pods",
                ),
            ))
        }
        _ => None,
    }
}
