//! Custom resources that are applied together with the release that installs their CRD.
//!
//! Flux and Argo CD validate all objects before they apply any. An unknown kind therefore also blocks the release:
//! <https://github.com/fluxcd/kustomize-controller/issues/1194>,
//! <https://argo-cd.readthedocs.io/en/stable/user-guide/sync-options/#skip-dry-run-for-new-custom-resources-types>.

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::finding::Severity;
use seaworthy_engine::SetContext;
use seaworthy_model::{ChartRelease, Object};

const DEFINITION: (&str, &str) = ("apiextensions.k8s.io", "CustomResourceDefinition");

pub(super) fn check(context: &SetContext) {
    if context.appliers.is_empty() {
        return;
    }
    let mut defined: FxHashMap<&str, Vec<usize>> = FxHashMap::default();
    for (index, object) in context.indexed() {
        let groups = ChartRelease::of(object).map(|release| release.defines());
        for group in groups.into_iter().flatten() {
            defined.entry(group).or_default().push(index);
        }
    }
    let definitions = context.graph().of_kind(DEFINITION, None);
    for group in definitions.filter_map(|(_, one)| one.root.at("/spec/group")) {
        defined.remove(&*group.text());
    }
    let mut said = FxHashSet::default();
    for (index, object) in context.indexed() {
        // With several releases or a standalone CRD, one of them might be applied first.
        let Some([release]) = defined.get(object.group()).map(Vec::as_slice) else {
            continue;
        };
        let Some(&bringer) = context.appliers.get(&object.source) else {
            continue;
        };
        let is_one_step = context.appliers.get(&context.objects[*release].source) == Some(&bringer);
        if is_one_step
            && !skips_dry_run(&context.objects[bringer], object)
            && said.insert((bringer, *release))
        {
            violation(context, index, *release, bringer);
        }
    }
}

/// Whether Argo CD skips the dry run for unknown kinds.
fn skips_dry_run(bringer: &Object, object: &Object) -> bool {
    let option = "SkipDryRunOnMissingResource=true";
    let own = object.annotation("argocd.argoproj.io/sync-options");
    let mut all = bringer.root.items_at("/spec/syncPolicy/syncOptions");
    own.is_some_and(|own| own.contains(option)) || all.any(|one| one.text() == option)
}

fn violation(context: &SetContext, index: usize, release: usize, bringer: usize) {
    let (object, bringer) = (&context.objects[index], &context.objects[bringer]);
    let (kind, name) = (&bringer.kind, &bringer.name);
    let message = format!("{kind} `{name}` applies {object} together with its CRD");
    let name = context.name_of(index).node;
    context
        .report((index, name), message)
        .case("one-step")
        .severity(Severity::Info)
        .likely()
        .label(context.name_of(release), "CRD installed here");
}
