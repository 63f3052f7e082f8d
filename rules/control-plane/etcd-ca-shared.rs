//! etcd servers that trust the API server's client CA.

use rustc_hash::FxHashMap;
use seaworthy_engine::{Anchor, SetContext, Site};
use seaworthy_model::Program;

pub(crate) fn check(context: &SetContext) {
    let of = |program: Program, flag: &'static str| {
        let components = context.components().iter();
        let own = components.filter(move |component| component.program == program);
        own.filter_map(move |component| Some((component, component.setting(flag)?)))
    };
    let mut servers = FxHashMap::default();
    for (server, authority) in of(Program::ApiServer, "client-ca-file") {
        if !authority.is_placeholder() {
            servers
                .entry(&*authority.value)
                .or_insert((server, authority));
        }
    }
    for (etcd, trusted) in of(Program::Etcd, "trusted-ca-file") {
        if let Some((server, authority)) = servers.get(&*trusted.value) {
            let value = &trusted.value;
            let message = format!("`etcd` trusts the API server's client CA `{value}`");
            let violation = context.report_in(etcd, trusted, message);
            let place = Site::in_component(server, Anchor::at_setting(authority));
            violation.label(place, "`kube-apiserver` trusts it here");
        }
    }
}
