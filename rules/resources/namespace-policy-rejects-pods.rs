//! Pods that their namespace's policies reject.

#[path = "namespace-policy-rejects-pods/admission.rs"]
mod admission;
#[path = "namespace-policy-rejects-pods/quota.rs"]
mod quota;
#[path = "namespace-policy-rejects-pods/range.rs"]
mod range;

use std::borrow::Cow;

use rustc_hash::FxHashMap;
use seaworthy_engine::SetContext;

/// The most quotas and limit ranges to check per namespace. This bounds the work on hostile input.
const MAX_POLICIES: usize = 32;

/// The policies and objects of a namespace, as indexes into the set.
#[derive(Default)]
struct NamespaceContent {
    quotas: Vec<usize>,
    ranges: Vec<usize>,
    /// All its objects.
    objects: Vec<usize>,
    /// The Namespace itself.
    object: Option<usize>,
    /// The Application that sets the labels of the namespace.
    application: Option<usize>,
}

pub(crate) fn check(context: &SetContext) {
    if context.graph().is_patched() {
        return;
    }
    let mut namespaces: FxHashMap<Option<Cow<'_, str>>, NamespaceContent> = FxHashMap::default();
    for (index, object) in context.indexed() {
        if object.is("", "Namespace") {
            let name = Some(object.name.clone());
            namespaces.entry(name).or_default().object = Some(index);
        } else if !object.is_cluster_scoped() {
            let found = namespaces.entry(object.namespace.clone()).or_default();
            match &*object.kind {
                "ResourceQuota" if found.quotas.len() < MAX_POLICIES => found.quotas.push(index),
                "LimitRange" if found.ranges.len() < MAX_POLICIES => found.ranges.push(index),
                _ => {}
            }
            found.objects.push(index);
        }
        if let Some((name, _)) = admission::managed_namespace(object) {
            namespaces.entry(Some(name)).or_default().application = Some(index);
        }
    }
    for namespace in namespaces.values() {
        quota::check(context, namespace);
        range::check(context, namespace);
        admission::check(context, namespace);
    }
}
