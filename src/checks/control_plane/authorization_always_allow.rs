//! Components that authorize every request.

use super::demand::{at, mark_of_item};
use crate::manifest::Program;
use crate::rule::SetContext;

pub(crate) fn check(context: &SetContext) {
    for component in context.components() {
        let case = match component.program {
            Program::ApiServer => "apiserver",
            Program::Kubelet => "kubelet",
            _ => continue,
        };
        let Some(setting) = component.setting("authorization-mode") else {
            continue;
        };
        if setting.items().any(|mode| mode == "AlwaysAllow") {
            let name = component.program.name();
            let message = format!(
                "`{name}` authorizes every request: `{}` includes `AlwaysAllow`",
                setting.written
            );
            at(
                context,
                component,
                mark_of_item(setting, "AlwaysAllow"),
                message,
            )
            .case(case);
        }
    }
}
