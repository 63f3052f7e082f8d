//! Data that Flux or Argo CD deletes as a side effect of a change.

use rustc_hash::FxHashMap;
use seaworthy_api::update::RefusalReason;
use seaworthy_base::finding::Severity;
use seaworthy_engine::SetContext;
use seaworthy_model::change::{SetChange, holds_data};
use seaworthy_model::{Object, ObjectSet};
use seaworthy_yaml::Node;

/// The new objects by kind, and by kind and name.
type AddedObjects<'s> = FxHashMap<(&'s str, Option<&'s str>), Vec<usize>>;

pub(crate) fn check(context: &SetContext) -> Option<()> {
    let change = context.change()?;
    let mut created = AddedObjects::default();
    for index in change.created() {
        let Object { kind, name, .. } = &context.objects[index];
        for name in [None, Some(&**name)] {
            created.entry((kind, name)).or_default().push(index);
        }
    }
    let pruned = change.removed().filter(|&old| change.is_pruned(old));
    let reinstalled = (0..context.objects.len()).filter(|&index| change.is_reinstalled(index));
    let lost = pruned.chain(reinstalled.filter_map(|index| change.old_index(index)));
    // One cause is one finding, however many CRDs a chart has.
    let mut by_cause: FxHashMap<_, (Node<'_>, Vec<usize>)> = FxHashMap::default();
    for old in lost.filter(|&old| holds_data(&change.old.objects[old])) {
        if let Some((index, node)) = cause(change, old, &created) {
            by_cause
                .entry((index, node.id()))
                .or_insert((node, Vec::new()))
                .1
                .push(old);
        }
    }
    for ((index, _), (node, lost)) in by_cause {
        report(context, (index, node), &lost);
    }
    for update in change
        .updates()
        .iter()
        .filter(|update| change.is_forced(update.index))
    {
        let object = &context.objects[update.index];
        if let Some(refusal) = update
            .refusals
            .iter()
            .find(|refusal| refusal.reason == RefusalReason::Immutable && holds_data(object))
        {
            let message = format!("the forced update deletes {object} and its data");
            context
                .report((update.index, refusal.node), message)
                .case("forced");
        }
    }
    Some(())
}

fn report(context: &SetContext, (index, node): (usize, Node<'_>), lost: &[usize]) -> Option<()> {
    let change = context.change()?;
    // A new Kustomization or Application can adopt an object before the old one is deleted.
    let is_race = |old| {
        change.new_index(old).is_some()
            && change
                .old
                .deployers(old)
                .next()
                .is_some_and(|deployer| !deployer.is_release())
    };
    let is_minor = |old| is_race(old) || is_retained(change.old, old);
    let old = *lost.iter().min_by_key(|&&old| is_minor(old))?;
    let (object, deployer) = (&change.old.objects[old], change.old.deployers(old).next()?);
    let verb = if is_race(old) {
        "might delete"
    } else {
        "will delete"
    };
    let rest = match lost.len() - 1 {
        0 if is_retained(change.old, old) => "; its volume is retained".to_owned(),
        0 => " and its data".to_owned(),
        more => format!(" and {more} more"),
    };
    context
        .report(
            (index, node),
            format!("{} {verb} {object}{rest}", deployer.object),
        )
        .case(if change.new_index(old).is_some() {
            "reinstalled"
        } else {
            "pruned"
        })
        .severity(is_minor(old).then_some(Severity::Warning))
        .help(format!(
            "to keep {object}, deploy this annotation on it first:\n{}",
            deployer.protection()
        ));
    Some(())
}

/// The place in the new set that makes an object disappear; `None` if deleting it is the purpose of the change.
fn cause<'t>(
    change: SetChange<'_, 't>,
    old: usize,
    created: &AddedObjects<'_>,
) -> Option<(usize, Node<'t>)> {
    let deployers = || change.old.deployers(old).map(|deployer| deployer.index);
    let survivor = deployers().find_map(|old| change.new_index(old))?;
    let gone: Vec<usize> = [old]
        .into_iter()
        .chain(deployers().take_while(|&old| change.new_index(old).is_none()))
        .collect();
    let outermost = &change.old.objects[*gone.last()?];
    let only = |name| {
        created
            .get(&(&*outermost.kind, name))
            .filter(|found| found.len() == 1)
            .map(|found| found[0])
    };
    let Object { kind, name, .. } = &change.old.objects[old];
    let twin = created
        .get(&(&**kind, Some(&**name)))
        .and_then(|found| found.first().copied());
    let moved = only(Some(&*outermost.name)).or(twin);
    let (deployer, update) = (&change.new.objects[survivor], change.update(survivor));
    let lost_its_directory =
        deployer.kind == "ApplicationSet" && update.is_none() && only(None).is_none();
    if moved.is_none()
        && change.new_index(old).is_none()
        && (lost_its_directory || gone.iter().any(|&old| change.deletes_manifest(old)))
    {
        return None;
    }
    let fields = "releaseName targetNamespace storageNamespace destination name path components values postBuild patches source generators template chart";
    let changed = fields
        .split(' ')
        .find_map(|field| update?.difference(&format!("spec.{field}")));
    let at = |index: usize, pointer| Some((index, change.new.objects[index].root.at(pointer)?));
    let renamed = only(None).filter(|&index| {
        !deployer.is("helm.toolkit.fluxcd.io", "HelmRelease")
            && change
                .new
                .deployers(index)
                .next()
                .is_some_and(|deployer| deployer.index == survivor)
    });
    changed
        .map(|difference| (survivor, difference.node))
        .or_else(|| at(moved?, "/metadata/namespace"))
        .or_else(|| at(renamed?, "/metadata/name"))
        .or_else(|| {
            ["/spec/path", "/spec/source/path", "/metadata/name"]
                .iter()
                .find_map(|pointer| at(survivor, pointer))
        })
}

/// Whether the object is a claim whose volume outlives it.
fn is_retained(set: &ObjectSet<'_>, index: usize) -> bool {
    let find = |kind, pointer| {
        Some(
            set.graph()
                .cluster_wide(kind, &set.objects[index].root.text_at(pointer)?)?
                .1
                .root,
        )
    };
    match find(("", "PersistentVolume"), "/spec/volumeName") {
        Some(volume) => !volume.has_text("/spec/persistentVolumeReclaimPolicy", "Delete"),
        None => find(("storage.k8s.io", "StorageClass"), "/spec/storageClassName")
            .is_some_and(|class| class.has_text("reclaimPolicy", "Retain")),
    }
}
