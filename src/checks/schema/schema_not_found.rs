//! Kinds without a schema. In a built-in group, this is a mistake.

use super::user_schema;
use crate::manifest::Object;
use crate::rule::{Anchor, Diagnostic, ObjectContext};
use crate::schema::{self, Located, Scope, ServedKind};
use crate::source::shown;
use crate::value::{near, placeholder};

/// Core group kinds that are not cluster objects: kubeconfig, the old scheduler policy and legacy OpenShift kinds.
const NOT_OF_A_CLUSTER: &[&str] = &[
    "BuildConfig",
    "Config",
    "DeploymentConfig",
    "ImageStream",
    "ImageStreamTag",
    "Policy",
    "Project",
    "ProjectRequest",
    "Role",
    "RoleBinding",
    "Route",
    "SecurityContextConstraints",
    "Template",
];

/// The API version of Talos machine documents, which the core group never had:
/// <https://docs.siderolabs.com/talos/v1.11/reference/configuration/overview>.
const TALOS: &str = "v1alpha1";

pub(crate) fn check(context: &ObjectContext) {
    let object = context.object;
    let is_unknown = [&object.api_version, &object.kind]
        .iter()
        .any(|text| placeholder::is_unknown(text));
    if is_unknown || context.is_described(object) || has_ended(object) {
        return;
    }
    match &*user_schema::located(context, object) {
        Located::Schema(..) => return,
        Located::Broken(path, why) => {
            let message = format!("the schema in `{}` cannot be used: {why}", shown(path));
            context.report(mark(object, "kind"), message).case("broken");
            return;
        }
        Located::Nowhere => {}
    }
    let mistake = mistake(context).or_else(|| undefined(context));
    if mistake.is_none() && !is_ignored(context) {
        let (api, kind) = (&object.api_version, &object.kind);
        let message = format!("no schema found for `{api}` {kind}, so its fields are not checked");
        context
            .report(mark(object, "kind"), message)
            .case("unknown");
    }
}

/// Whether the API was removed. It has no published schema, and the deprecation rules report it.
fn has_ended(object: &Object<'_>) -> bool {
    schema::lifecycle(&object.api_version, &object.kind).is_some()
}

fn is_ignored(context: &ObjectContext) -> bool {
    let object = context.object;
    let name = format!("{}/{}", object.group(), object.kind);
    let is_of = |own: &str| match own.strip_suffix("/*") {
        Some(group) => group == object.group(),
        None => own == name || own == object.kind,
    };
    context.params.strings("ignore").any(is_of)
}

/// Reports a kind that a built-in group lacks in this version.
fn mistake<'c, 't>(context: &'c ObjectContext<'_, 't>) -> Option<Diagnostic<'c>> {
    let object = context.object;
    let group = object.group();
    // `kind: ksonnet.io/app` belongs to another tool.
    let is_own = group.is_empty()
        && (NOT_OF_A_CLUSTER.contains(&&*object.kind) || object.kind.contains('/'));
    let mut own = kinds().filter(|kind| group_of(kind) == group).peekable();
    if is_own || own.peek().is_none() {
        return None;
    }
    let own: Vec<_> = own.collect();
    let (api, name) = (&object.api_version, &object.kind);
    let elsewhere = own.iter().rev().find(|kind| kind.kind == *name);
    if *api == TALOS && elsewhere.is_none() {
        return None;
    }
    let (field, help) = match elsewhere {
        Some(kind) => (
            "apiVersion",
            Some(format!("set `apiVersion: {}`", kind.api_version)),
        ),
        None => ("kind", meant(object, &own)),
    };
    let message = format!("Kubernetes has no kind `{name}` in `{api}`");
    Some(
        context
            .report(mark(object, field), message)
            .case("near-miss")
            .help(help),
    )
}

/// Reports a kind that a CRD defines only in other versions or with a similar name.
fn undefined<'c, 't>(context: &'c ObjectContext<'_, 't>) -> Option<Diagnostic<'c>> {
    let object = context.object;
    let (api, name) = (&object.api_version, &object.kind);
    let (field, help) = match context.defines_in(object) {
        Some(version) => ("apiVersion", format!("set `apiVersion: {version}`")),
        None => {
            let meant = context.nearly_defines(object)?;
            ("kind", format!("did you mean `{meant}`?"))
        }
    };
    let message = format!("no CRD defines `{name}` in `{api}`");
    Some(
        context
            .report(mark(object, field), message)
            .case("near-miss")
            .help(help),
    )
}

/// Suggests a correction for an unknown kind.
fn meant(object: &Object<'_>, own: &[&ServedKind]) -> Option<String> {
    let name = &*object.kind;
    let newest = kinds()
        .rfind(|kind| kind.kind == name && schema::lifecycle(kind.api_version, name).is_none());
    if let Some(kind) = newest {
        return Some(format!("set `apiVersion: {}`", kind.api_version));
    }
    let near = near::nearest(name, own.iter().map(|kind| kind.kind))?;
    Some(format!("did you mean `{near}`?"))
}

/// Returns the kinds that can appear in manifests.
fn kinds() -> impl DoubleEndedIterator<Item = &'static ServedKind> {
    let is_written = |kind: &&ServedKind| kind.scope != Scope::None;
    schema::kinds().iter().filter(is_written)
}

fn group_of(kind: &ServedKind) -> &'static str {
    kind.api_version
        .split_once('/')
        .map_or("", |(group, _)| group)
}

fn mark<'t>(object: &Object<'t>, field: &str) -> Anchor<'static, 't> {
    Anchor::Value(object.root.get(field).unwrap_or(object.root))
}
