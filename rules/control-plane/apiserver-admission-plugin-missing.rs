//! Required admission plugins that are not enabled.

use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::{Object, Program};

const FLAGS: [&str; 2] = ["enable-admission-plugins", "admission-control"];

pub(crate) fn check(context: &SetContext) {
    for server in context.components_of(Program::ApiServer) {
        let setting = FLAGS.iter().find_map(|flag| server.setting(flag));
        let place = match setting {
            Some(setting) if setting.is_placeholder() => continue,
            Some(setting) => Anchor::at_setting(setting),
            None if server.lacks(&FLAGS) => {
                Anchor::missing(server.place, "enable-admission-plugins")
            }
            None => continue,
        };
        for plugin in context.params.strings("required") {
            let is_on = setting.is_some_and(|setting| setting.items().any(|on| on == plugin));
            if !is_on {
                let message =
                    format!("`kube-apiserver` does not enable the admission plugin `{plugin}`");
                context.report_in(server, place, message);
            }
        }
    }
    for (index, object) in context.indexed() {
        unlimited(context, index, object);
    }
}

/// Reports an admission configuration without an event rate limit.
fn unlimited(context: &SetContext, index: usize, object: &Object) -> Option<()> {
    let plugins = object
        .root
        .get("plugins")
        .filter(|_| object.is("apiserver.config.k8s.io", "AdmissionConfiguration"))?;
    let mut names = plugins.items().filter_map(|plugin| plugin.get("name"));
    if names.any(|name| name.text() == "EventRateLimit") {
        return None;
    }
    let object = &context.objects[index];
    let message = format!("{object} does not configure `EventRateLimit`");
    context
        .report((index, plugins), message)
        .case("event-rate-limit");
    Some(())
}
