//! Containers of Windows pods that are processes of their node.

use super::security_context;
use crate::rule::WorkloadContext;

pub(crate) fn check(context: &WorkloadContext) {
    let settings = security_context::settings(context.pod, "/windowsOptions/hostProcess");
    if settings.is_empty() {
        return;
    }
    let case = security_context::milder_case(context).filter(|case| *case != "user-namespace");
    let node = match case {
        Some("daemon-set") => "every node",
        _ => "its node",
    };
    for setting in settings {
        if setting.node.as_bool() == Some(true) {
            let whom = setting.speaker(context);
            let what = match setting.container {
                Some(_) => "a process",
                None => "processes",
            };
            let message = format!("{whom} runs as {what} of {node}, with access to all of it");
            setting.violation(context, case, message);
        }
    }
}
