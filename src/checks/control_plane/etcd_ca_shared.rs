//! etcd servers that trust the API server's client CA.

use rustc_hash::FxHashMap;

use super::demand::{at, spot};
use crate::manifest::Program;
use crate::rule::{Anchor, SetContext};

pub(crate) fn check(context: &SetContext) {
    let of = |program: Program, flag: &'static str| {
        let components = context.components().iter();
        let own = components.filter(move |component| component.program == program);
        own.filter_map(move |component| Some((component, component.setting(flag)?)))
    };
    let mut servers = FxHashMap::default();
    for (server, authority) in of(Program::ApiServer, "client-ca-file") {
        if !authority.is_unknown() {
            servers
                .entry(&*authority.value)
                .or_insert((server, authority));
        }
    }
    for (etcd, trusted) in of(Program::Etcd, "trusted-ca-file") {
        if let Some((server, authority)) = servers.get(&*trusted.value) {
            let message = format!(
                "`etcd` trusts the API server's client CA `{}`",
                trusted.value
            );
            let violation = at(context, etcd, Anchor::of_setting(trusted), message);
            let place = spot(server, Anchor::of_setting(authority));
            violation.label(place, "`kube-apiserver` trusts it here");
        }
    }
}
