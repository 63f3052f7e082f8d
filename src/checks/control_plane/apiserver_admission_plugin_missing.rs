//! Admission plugins that are wanted and not on.

use super::demand::at;
use crate::finding::Violation;
use crate::manifest::{Object, ObjectSet, Program};
use crate::rule::{Anchor, Params, of_case, violation_in};

const FLAGS: [&str; 2] = ["enable-admission-plugins", "admission-control"];

pub(super) fn check(set: &ObjectSet<'_>, params: Params<'_>, out: &mut Vec<Violation>) {
    let servers = set
        .components()
        .iter()
        .filter(|component| component.program == Program::ApiServer);
    for server in servers {
        let setting = FLAGS.iter().find_map(|flag| server.setting(flag));
        let place = match setting {
            Some(setting) if setting.is_unknown() => continue,
            Some(setting) => Anchor::of_setting(setting),
            None if server.lacks(&FLAGS) => Anchor::Missing {
                parent: server.place,
                field: "enable-admission-plugins",
            },
            None => continue,
        };
        for plugin in params.strings("required") {
            let is_on = setting.is_some_and(|setting| setting.items().any(|on| on == plugin));
            if !is_on {
                let message = format!("the admission plugin `{plugin}` is not enabled");
                out.push(at(set, server, place, message));
            }
        }
    }
    let objects = set.objects.iter().enumerate();
    out.extend(objects.filter_map(|(index, object)| unlimited(set, index, object)));
}

/// A file that configures plugins, and says nothing of how many events a client may send.
fn unlimited<'t>(set: &ObjectSet<'t>, index: usize, object: &Object<'t>) -> Option<Violation> {
    let plugins = object
        .root
        .get("plugins")
        .filter(|_| object.is("apiserver.config.k8s.io", "AdmissionConfiguration"))?;
    let mut names = plugins.items().filter_map(|plugin| plugin.get("name"));
    if names.any(|name| name.text() == "EventRateLimit") {
        return None;
    }
    let message =
        "`EventRateLimit` is not configured: one client may flood the API server with events";
    let violation = violation_in(set, index, Anchor::Value(plugins), message);
    Some(of_case("event-rate-limit", violation))
}
