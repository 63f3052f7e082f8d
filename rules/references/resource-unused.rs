//! Objects that nothing refers to.

#[path = "resource-unused/mentions.rs"]
mod mentions;

use std::borrow::Cow;

use rustc_hash::FxHashSet;
use seaworthy_base::finding::{Confidence, Severity};
use seaworthy_base::value::placeholder;
use seaworthy_engine::{Params, SetContext};
use seaworthy_model::access::{self, Request};
use seaworthy_model::graph::ObjectRef;
use seaworthy_model::{Object, ObjectSet};

use mentions::Mentions;

/// Maximum number of unmounted claims to search for in other objects, to bound the work on hostile input.
const MAX_SEARCHED: usize = 64;

pub(crate) fn check(context: &SetContext) {
    if !context.graph().is_patched() {
        let named = named_by_pods(context);
        claims(context, &named);
        if context.is_enabled("object") {
            objects(context, &named, context.params);
        }
    }
}

/// Kinds and names.
type KindsAndNames<'t> = FxHashSet<(&'t str, Cow<'t, str>)>;

/// Returns the references of all pods, regardless of namespace.
fn named_by_pods<'t>(set: &ObjectSet<'t>) -> KindsAndNames<'t> {
    let mut found = KindsAndNames::default();
    for workload in set.workloads() {
        let references = &workload.pod.references;
        let names = references
            .iter()
            .map(|one| (one.to.kind(), one.name.text()));
        found.extend(names);
    }
    found
}

fn is_among(named: &KindsAndNames, object: &Object) -> bool {
    named.contains(&(&*object.kind, Cow::Borrowed(&*object.name)))
}

/// Reports unmounted claims.
fn claims(context: &SetContext, named: &KindsAndNames) {
    let graph = context.graph();
    let claims = context.of_kind("", "PersistentVolumeClaim");
    let unmounted = claims.filter(|(_, claim)| {
        let wanted = ObjectRef::new(("", &claim.kind), claim.namespace.as_deref(), &claim.name);
        is_candidate(claim) && !is_among(named, claim) && !graph.is_made(wanted)
    });
    for (index, claim) in unmounted.take(MAX_SEARCHED) {
        let others = context.indexed();
        let mut others = others.filter(|(other, _)| *other != index);
        if !others.any(|(_, other)| other.root.raw().contains(&*claim.name)) {
            let message = format!("claim `{}` is not mounted by any pod", claim.name);
            violation(context, index, "claim", message);
        }
    }
}

/// Reports ConfigMaps, Secrets, ServiceAccounts and roles that no other object mentions.
fn objects(context: &SetContext, named: &KindsAndNames, params: Params) {
    let sought = context.indexed();
    let sought = sought.filter(|(_, object)| {
        needs_reference(object, params) && is_candidate(object) && !is_among(named, object)
    });
    let sought: Vec<_> = sought.collect();
    if sought.is_empty() {
        return;
    }
    let names = sought.iter().map(|(_, object)| &*object.name).collect();
    let mentions = Mentions::of(context, &names);
    let readable = readable(context);
    for (index, object) in sought {
        let is_found = readable.contains(&&*object.kind);
        if !is_found && !mentions.are_elsewhere(&object.name, index) {
            let message = format!("{object} is not referred to in the checked files");
            violation(context, index, "object", message);
        }
    }
}

/// Returns the kinds that an application can read through the API without a reference.
fn readable(set: &ObjectSet) -> Vec<&'static str> {
    let is_readable = |resource: &str| {
        let request = Request::Object {
            verb: "get",
            group: "",
            resource,
            name: "",
        };
        let roles = set.objects.iter().filter(|object| access::is_role(object));
        let mut rules = roles.flat_map(access::rules);
        rules.any(|rule| request.is_granted_by(rule))
    };
    let kinds = [("ConfigMap", "configmaps"), ("Secret", "secrets")];
    let readable = kinds.into_iter().filter(|&(_, plural)| is_readable(plural));
    readable.map(|(kind, _)| kind).collect()
}

/// Whether an object has an effect only when it is referred to by name.
fn needs_reference(object: &Object, params: Params) -> bool {
    let is_kind = match &*object.kind {
        "ConfigMap" => true,
        // Other Secret types are discovered by type.
        "Secret" => {
            let kind = object.root.text_at("type");
            matches!(kind.as_deref(), None | Some("Opaque"))
        }
        "ServiceAccount" => object.name != "default",
        "Role" | "ClusterRole" => object.root.get("aggregationRule").is_none(),
        _ => false,
    };
    let mut labels = object.root.entries_at("/metadata/labels");
    // Kubernetes components read their objects by fixed names.
    is_kind
        && !matches!(
            object.namespace.as_deref(),
            Some("kube-system" | "kube-public")
        )
        && !labels.any(|label| {
            let key = label.key_text().unwrap_or_default();
            params
                .strings("found-by-label")
                .any(|known| key.starts_with(known))
        })
}

/// Whether the object has a known name and is not a cluster export.
fn is_candidate(claim: &Object) -> bool {
    !claim.name.is_empty() && !placeholder::is_placeholder(&claim.name) && !claim.is_live()
}

fn violation(context: &SetContext, index: usize, case: &str, message: String) -> Option<()> {
    let graph = context.graph();
    let object = &context.objects[index];
    let other = graph.first_workload_in(object.namespace.as_deref())?;
    // The consumer might be in another file, unless the chart or file is self-contained.
    let is_whole = (object.template.is_some() && other.object.template.is_some())
        || context.are_together(index, other.index);
    let is_certain = is_whole && !graph.makes_pods();
    context
        .report(context.name_of(index), message)
        .case(case)
        .confidence(if is_certain {
            Confidence::Likely
        } else {
            Confidence::Possible
        })
        .severity(if is_certain && case == "claim" {
            Severity::Warning
        } else {
            Severity::Info
        })
        .label(context.name_of(other.index), "other pods in this namespace");
    Some(())
}
