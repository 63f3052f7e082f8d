//! Components that authorize every request.

use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::Program;

pub(crate) fn check(context: &SetContext) {
    for component in context.components() {
        let case = match component.program {
            Program::ApiServer => "apiserver",
            Program::Kubelet => "kubelet",
            _ => continue,
        };
        if let Some(setting) = component.setting("authorization-mode")
            && setting.items().any(|mode| mode == "AlwaysAllow")
        {
            let name = component.program.name();
            let written = &setting.written;
            let message =
                format!("`{name}` authorizes every request: `{written}` includes `AlwaysAllow`");
            context
                .report_in(component, Anchor::item_of(setting, "AlwaysAllow"), message)
                .case(case);
        }
    }
}
