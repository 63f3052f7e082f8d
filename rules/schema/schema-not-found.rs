//! Kinds without a schema. In a built-in group, this is a mistake.

use seaworthy_api::{OperatorKind, SchemaLookup, Scope, ServedKind};
use seaworthy_base::value::{near, placeholder};
use seaworthy_engine::{Anchor, ObjectContext, ViolationBuilder};
use seaworthy_model::Object;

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
    "Route",
    "SecurityContextConstraints",
    "Template",
];

/// Upper limit of the objects that are searched for a known kind.
const MAX_NEIGHBORS: usize = 64;

pub(crate) fn check(context: &ObjectContext) {
    let object = context.object;
    let is_unknown = [&object.api_version, &object.kind]
        .iter()
        .any(|text| placeholder::is_placeholder(text));
    // kustomize and kpt read such an object themselves.
    let is_local = object
        .annotation("config.kubernetes.io/local-config")
        .as_deref()
        == Some("true");
    if is_unknown || is_local || context.is_described(object) || has_ended(object) {
        return;
    }
    match &*context.json_schema(object) {
        SchemaLookup::Schema(..) => return,
        SchemaLookup::Broken(path, why) => {
            let message = format!("the schema in `{path}` cannot be used: {why}");
            context.report(mark(object, "kind"), message).case("broken");
            return;
        }
        SchemaLookup::Nowhere => {}
    }
    let mistake = mistake(context)
        .or_else(|| undefined(context).map(|found| lower_if_outdated(context, found)))
        .or_else(|| unknown_to_operator(context));
    if mistake.is_none() && !is_ignored(context) {
        let (api, kind) = (&object.api_version, &object.kind);
        let message = format!("no schema found for `{api}` {kind}, so its fields are not checked");
        context
            .report(mark(object, "kind"), message)
            .case("unknown");
    }
}

/// Whether the API was removed. It has no published schema, and the deprecation rules report it.
fn has_ended(object: &Object) -> bool {
    seaworthy_api::lifecycle(&object.api_version, &object.kind).is_some()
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

/// Reports a type that no cluster can serve: Kubernetes does not have it, and no CRD can define it.
fn mistake<'c>(context: &'c ObjectContext) -> Option<ViolationBuilder<'c>> {
    let object = context.object;
    let (api, name) = (&*object.api_version, &*object.kind);
    let current = seaworthy_api::current_kind(name);
    if !is_meant_for_kubernetes(context, current) {
        return None;
    }
    let own = kinds()
        .filter(|kind| group_of(kind) == object.group())
        .map(|kind| kind.kind);
    let similar = || {
        near::nearest(name, own).or_else(|| near::within(name, kinds().map(|kind| kind.kind), 1))
    };
    let meant = current.or_else(|| seaworthy_api::current_kind(similar()?));
    let (field, suggestion) = match meant {
        Some(kind) if kind.kind == name => ("apiVersion", format!("; use `{}`", kind.api_version)),
        Some(kind) => ("kind", format!("; did you mean `{}`?", kind.kind)),
        None => ("kind", String::new()),
    };
    let help = match meant {
        Some(kind) => format!(
            "set `apiVersion: {}` and `kind: {}`",
            kind.api_version, kind.kind
        ),
        None => "use the group of the CRD, which contains a dot".to_owned(),
    };
    let message = format!("Kubernetes has no `{name}` in `{api}`{suggestion}");
    Some(
        context
            .report(mark(object, field), message)
            .case("near-miss")
            .help(help),
    )
}

/// Reports a kind that a CRD defines only in other versions or with a similar name.
fn undefined<'c>(context: &'c ObjectContext) -> Option<ViolationBuilder<'c>> {
    let object = context.object;
    let (api, name) = (&object.api_version, &object.kind);
    if context.custom.is_aggregated(api) {
        return None;
    }
    let (field, help) = match context.defines_in(object) {
        Some(version) => ("apiVersion", format!("set `apiVersion: {version}`")),
        None => {
            let meant = context.similar_kind(object)?;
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

/// Whether the object claims to be of Kubernetes' own API. Other programs also use `apiVersion` and `kind`.
///
/// `current` is the built-in kind with the same name.
fn is_meant_for_kubernetes(context: &ObjectContext, current: Option<&ServedKind>) -> bool {
    let object = context.object;
    let group = object.group();
    if group.is_empty() {
        let is_foreign = NOT_OF_A_CLUSTER.contains(&&*object.kind) || object.kind.contains('/');
        return !is_foreign
            && (current.is_some() || object.api_version == "v1" && !object.name.is_empty());
    }
    if kinds().any(|kind| group_of(kind) == group) {
        return true;
    }
    if group.contains('.') {
        return current.is_some_and(|kind| is_misspelled(group, group_of(kind)));
    }
    let is_among_manifests = || {
        context
            .objects
            .iter()
            .take(MAX_NEIGHBORS)
            .any(|other| context.is_described(other))
    };
    let looks_applied = !object.name.is_empty()
        && (object.namespace.is_some()
            || object.api_version.ends_with("/v1") && is_among_manifests());
    group != "skaffold" && (current.is_some() || looks_applied)
}

/// `networking.k8.io`, `rbac.authorization` and `apps.k8s.io` are misspelled. `x-k8s.io` belongs to other projects.
fn is_misspelled(group: &str, correct: &str) -> bool {
    let stem = group.strip_suffix(".k8s.io").unwrap_or(group);
    !group.ends_with("x-k8s.io")
        && (correct.starts_with(stem) || near::within(group, [correct], 2).is_some())
}

/// Returns the kinds that can appear in manifests.
fn kinds() -> impl DoubleEndedIterator<Item = &'static ServedKind> {
    let is_written = |kind: &&ServedKind| kind.scope != Scope::None;
    seaworthy_api::kinds().iter().filter(is_written)
}

/// Lowers the confidence if the CRD is only a copy outside the set, while a chart of the set might install another version.
fn lower_if_outdated<'c>(
    context: &ObjectContext,
    found: ViolationBuilder<'c>,
) -> ViolationBuilder<'c> {
    let (object, graph) = (context.object, context.graph());
    let has = |kind| graph.of_kind(kind, None).next().is_some();
    let is_copy = context.custom.declares(object.group(), &object.kind)
        && !has(("apiextensions.k8s.io", "CustomResourceDefinition"));
    if is_copy && has(("helm.toolkit.fluxcd.io", "HelmRelease")) {
        found.possible()
    } else {
        found
    }
}

/// Reports a group, version or kind that is close to one of a built-in operator.
fn unknown_to_operator<'c>(context: &'c ObjectContext) -> Option<ViolationBuilder<'c>> {
    let object = Some(context.object).filter(|object| !context.has_crd(object))?;
    let (api, kind) = (&object.api_version, &object.kind);
    let other_version = OperatorKind::preferred(object.group(), kind);
    let known = other_version.or_else(|| OperatorKind::near_miss(api, kind))?;
    let (field, value) = if known.kind == kind {
        ("apiVersion", known.api_version)
    } else {
        ("kind", known.kind)
    };
    let message = format!("{} has no `{kind}` in `{api}`", known.operator.name);
    let found = context
        .report(mark(object, field), message)
        .case("built-in-schema")
        .help(format!("did you mean `{value}`?"));
    // Another release of the operator might serve any well-formed version.
    let is_plausible = other_version.is_some() && has_conventional_version(api);
    Some(if is_plausible {
        found.possible()
    } else {
        found.likely()
    })
}

/// Returns whether the version has the form `v1`, `v1alpha2` or `v2beta1`.
fn has_conventional_version(api_version: &str) -> bool {
    let (_, version) = api_version.rsplit_once("/v").unwrap_or_default();
    let mut numbers = version.split("alpha").flat_map(|part| part.split("beta"));
    numbers.all(|number| number.parse::<u16>().is_ok())
}

fn group_of(kind: &ServedKind) -> &'static str {
    kind.api_version
        .split_once('/')
        .map_or("", |(group, _)| group)
}

fn mark<'t>(object: &Object<'t>, field: &str) -> Anchor<'static, 't> {
    Anchor::Value(object.root.get(field).unwrap_or(object.root))
}
