//! Objects that are defined twice in a set.

use rustc_hash::FxHashMap;
use seaworthy_base::finding::Severity;
use seaworthy_base::value::placeholder;
use seaworthy_engine::SetContext;
use seaworthy_model::Object;
use seaworthy_model::change::Deployer;

pub(crate) fn check(context: &SetContext) {
    let mut first = FxHashMap::default();
    for (index, object) in context.indexed() {
        let key = (
            object.group(),
            &object.kind,
            &object.namespace,
            &object.name,
        );
        let earlier = first.entry(key).or_insert(index);
        // Duplicate names are rare, so inspect only those.
        if *earlier == index || !is_named(object) {
            continue;
        }
        if !is_named(&context.objects[*earlier]) {
            *earlier = index;
            continue;
        }
        // Several kustomizations or releases often share an object on purpose, such as their Namespace.
        let is_shared = (context.is_unbuilt || !context.rendered.is_empty())
            && context.objects[*earlier].source != context.objects[index].source;
        if is_shared {
            two_owners(context, [*earlier, index]);
        } else {
            violation(context, *earlier, index);
        }
    }
}

/// Reports two Flux Kustomizations of one cluster that overwrite an object with different contents.
fn two_owners(context: &SetContext, indexes: [usize; 2]) -> Option<()> {
    let [one, other] = indexes.map(|index| &context.objects[index]);
    let owner = |object: &Object| {
        let index = *context.appliers.get(&object.source)?;
        Deployer::of(index, &context.objects[index])
            .filter(|owner| owner.object.kind == "Kustomization" && !owner.shares(object))
    };
    let (first, second) = (owner(one)?, owner(other)?);
    // The files of a directory can start one cluster each.
    let [start, other_start] = indexes.map(|index| {
        let start = context.graph().first_deployer(index);
        start.map(|start| context.objects[start].source)
    });
    // Flux adds its own labels to each copy.
    let differs = |one: &Object, other: &Object| {
        one.root.entries().any(|value| {
            let key = value.key_text().unwrap_or_default();
            !matches!(&*key, "apiVersion" | "metadata" | "sops")
                && other
                    .root
                    .get(&key)
                    .is_none_or(|own| !own.is_equivalent(value))
        })
    };
    if first.index == second.index
        || start != other_start
        || one.namespace.is_none() && !one.is_cluster_scoped()
        || !differs(one, other) && !differs(other, one)
    {
        return None;
    }
    let (first, second) = (&first.object.name, &second.object.name);
    let message = format!("Kustomizations `{first}` and `{second}` overwrite each other's {other}");
    context
        .report(context.name_of(indexes[1]), message)
        .case("two-owners")
        .label(context.name_of(indexes[0]), format!("applied by `{first}`"));
    Some(())
}

/// Whether it has a name of its own, and is applied with all the others.
fn is_named(object: &Object) -> bool {
    let name = object.root.at("/metadata/name").is_some();
    // Only one such hook exists at a time, because the previous one is deleted.
    let is_hook = ["helm.sh/hook", "argocd.argoproj.io/hook"]
        .iter()
        .any(|key| object.annotation(key).is_some());
    // Config Sync applies each to the clusters and namespaces that it selects.
    let selectors = [
        "cluster-selector",
        "cluster-name-selector",
        "namespace-selector",
    ];
    let is_selective = selectors.iter().any(|selector| {
        let groups = ["configmanagement.gke.io", "configsync.gke.io"];
        let mut keys = groups.iter().map(|group| format!("{group}/{selector}"));
        keys.any(|key| object.annotation(&key).is_some())
    });
    let is_unknown = placeholder::is_placeholder(&object.name)
        || object
            .namespace
            .as_deref()
            .is_some_and(placeholder::is_placeholder);
    name && !object.name.is_empty() && !is_hook && !is_selective && !is_unknown
}

fn violation(context: &SetContext, earlier: usize, index: usize) {
    let (one, other) = (&context.objects[earlier], &context.objects[index]);
    // Aliases can expand to huge trees.
    let is_same = one.root.raw().trim_end() == other.root.raw().trim_end()
        || other.root.alias().is_none() && one.root.is_equivalent(other.root);
    let what = format!("{} `{}`", other.kind, other.name);
    let message = if is_same {
        format!("{what} is defined twice")
    } else {
        format!("{what} is defined twice with different contents")
    };
    context
        .report(context.name_of(index), message)
        .case(if is_same { "same" } else { "different" })
        .severity(is_same.then_some(Severity::Warning))
        .label(context.name_of(earlier), "first defined here");
}
