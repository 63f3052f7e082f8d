//! Objects of APIs that the oldest version does not serve yet, or not by default.

use seaworthy_api::{introduced, lifecycle, lifecycles, version_range};
use seaworthy_base::value::Version;
use seaworthy_engine::ObjectContext;
use seaworthy_model::Object;

use super::api::{mark, name};

pub(crate) fn check(context: &ObjectContext) {
    let cluster = &context.cluster;
    let object = context.object;
    if !cluster.is_pinned() {
        return;
    }
    let end = lifecycle(&object.api_version, &object.kind);
    if end.is_some_and(|end| end.is_removed(cluster.newest())) {
        return;
    }
    let oldest = cluster.oldest();
    if let Some(first) =
        introduced(&object.api_version, &object.kind).filter(|first| *first > oldest)
    {
        let what = name(object);
        let message = format!("{what} needs {first}, not {oldest}");
        context
            .report(mark(object), message)
            .help(older(object, oldest));
    } else if is_off(object) {
        let (what, api) = (name(object), &object.api_version);
        let message = format!("{what} is disabled by default");
        context
            .report(mark(object), message)
            .case("off-by-default")
            .help(format!(
                "start the API server with `--runtime-config={api}=true`"
            ));
    }
}

/// Suggests an API that the target version serves.
fn older(object: &Object, version: Version) -> Option<String> {
    let leads_here = |end: &&'static seaworthy_api::Lifecycle| {
        let mut replacements = end.replacements.iter();
        end.kind == object.kind && replacements.any(|other| other.api_version == object.api_version)
    };
    let is_served = |end: &&'static seaworthy_api::Lifecycle| {
        let is_there = version_range(end.api_version, end.kind).is_some()
            && introduced(end.api_version, end.kind).is_none_or(|first| first <= version);
        is_there && !end.is_removed(version)
    };
    let mut ends = lifecycles().iter().filter(leads_here).filter(is_served);
    let api = ends.next_back()?.api_version;
    Some(format!("{version} serves it as `{api}`"))
}

/// Alpha APIs are disabled by default. So are beta APIs introduced in 1.24 or later (KEP-3136), unless their group was already
/// enabled.
fn is_off(object: &Object) -> bool {
    let Some((group, version)) = object.api_version.split_once('/') else {
        return false;
    };
    if version_range(&object.api_version, &object.kind).is_none() {
        return false;
    }
    let first = introduced(&object.api_version, &object.kind);
    let is_new = first.is_some_and(|first| first >= Version::from_minor(24));
    version.contains("alpha")
        || version.contains("beta") && is_new && group != "flowcontrol.apiserver.k8s.io"
}
