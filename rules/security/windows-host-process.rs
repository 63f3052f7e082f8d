//! Windows HostProcess containers.

use seaworthy_engine::WorkloadContext;

use super::security_context;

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
            let owner_text = setting.owner_name(context);
            let what = match setting.container {
                Some(_) => "a host process",
                None => "host processes",
            };
            let message = format!("{owner_text} runs as {what} with full access to {node}");
            setting.violation(context, case, message);
        }
    }
}
