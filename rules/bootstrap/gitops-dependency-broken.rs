//! GitOps dependencies that can never be satisfied.

#[path = "gitops-dependency-broken/kinds.rs"]
mod kinds;

use seaworthy_base::finding::{Confidence, Severity};
use seaworthy_engine::{SetContext, label_in};
use seaworthy_model::Object;
use seaworthy_model::graph::{GraphEdge, ObjectRef, cycles};
use seaworthy_yaml::Node;

use crate::references::missing::missing;

/// The Flux kinds with `dependsOn`. Each can depend only on its own kind.
const KINDS: &[(&str, &str)] = &[
    ("kustomize.toolkit.fluxcd.io", "Kustomization"),
    ("helm.toolkit.fluxcd.io", "HelmRelease"),
];

/// A `dependsOn` entry.
struct DependsOn<'t> {
    from: usize,
    /// The name of the dependency.
    name: Node<'t>,
    to: Option<usize>,
}

pub(crate) fn check(context: &SetContext) {
    let mut waiting = Vec::new();
    for (index, object) in context.indexed() {
        let Some(kind) = KINDS.iter().find(|(group, kind)| object.is(group, kind)) else {
            continue;
        };
        for before in object.root.items_at("/spec/dependsOn") {
            waiting.extend(waits(context, index, object, before, *kind));
        }
    }
    check_cycles(context, &waiting);
    for one in &waiting {
        suspended(context, one);
    }
    kinds::check(context);
}

fn waits<'t>(
    context: &SetContext<'_, 't>,
    index: usize,
    object: &Object<'t>,
    before: Node<'t>,
    kind: (&str, &str),
) -> Option<DependsOn<'t>> {
    let node = before.get("name")?;
    let namespace = before.text_at("namespace");
    let namespace = namespace.or_else(|| object.namespace.clone());
    let name = node.text();
    let found = context
        .graph()
        .named(kind, namespace.as_deref(), &name)
        .next();
    if found.is_none() {
        let wanted = ObjectRef::new((kind.0, kind.1), namespace.as_deref(), &name);
        absent(context, index, node, wanted);
    }
    Some(DependsOn {
        from: index,
        name: node,
        to: found.map(|(to, _)| to),
    })
}

fn absent<'t>(
    context: &SetContext<'_, 't>,
    index: usize,
    node: Node<'t>,
    wanted: ObjectRef,
) -> Option<()> {
    let found = missing(context, index, node, wanted)?;
    let mut others = context
        .graph()
        .of_kind((wanted.group, wanted.kind), wanted.namespace);
    if found.read(|it| it.confidence) == Confidence::Likely
        && !found.is_case("near-miss")
        && others.all(|(other, _)| other == index)
    {
        // The dependent object itself is not evidence that the set is complete.
        found.edit(|it| it.labels.clear());
        found.possible().severity(Severity::Info);
    }
    if !found.is_case("near-miss") {
        found.case("missing");
    }
    Some(())
}

fn check_cycles(context: &SetContext, waiting: &[DependsOn]) {
    let known: Vec<_> = waiting.iter().filter(|one| one.to.is_some()).collect();
    let links: Vec<_> = known
        .iter()
        .filter_map(|one| {
            Some(GraphEdge {
                from: one.from,
                to: one.to?,
                cost: 0,
            })
        })
        .collect();
    for circle in cycles(context.objects.len(), &links) {
        let steps: Vec<_> = circle.iter().map(|&index| known[index]).collect();
        let Some((first, others)) = steps.split_first() else {
            continue;
        };
        let object = &context.objects[first.from];
        let names: Vec<_> = others
            .iter()
            .map(|one| format!("`{}`", context.objects[one.from].name))
            .collect();
        let by_way = match names.is_empty() {
            true => String::new(),
            false => format!(" via {}", names.join(", ")),
        };
        let labels = others.iter().map(|one| {
            let words = format!(
                "`{}` depends on `{}`",
                context.objects[one.from].name,
                one.name.text()
            );
            label_in(context, one.from, one.name, words)
        });
        let labels: Vec<_> = labels.collect();
        let message = format!("{object} depends on itself{by_way}");
        context
            .report((first.from, first.name), message)
            .case("circle")
            .path(labels);
    }
}

/// Reports a suspended dependency, which is ready only if it was ready before.
fn suspended(context: &SetContext, one: &DependsOn) -> Option<()> {
    let to = one.to?;
    let object = &context.objects[to];
    let suspend = object.root.at("/spec/suspend")?;
    if suspend.as_bool() != Some(true) {
        return None;
    }
    let message = format!(
        "`{}` depends on the suspended {object}",
        context.objects[one.from].name
    );
    context
        .report((one.from, one.name), message)
        .case("suspended")
        .severity(Severity::Warning)
        .label((to, suspend), "suspended here");
    Some(())
}
