//! Changed ConfigMaps and Secrets that running pods do not read again.

use std::borrow::Cow;

use rustc_hash::FxHashSet;
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::Workload;
use seaworthy_yaml::Node;

use crate::debugging::rollout::has_reloader;

/// A place where a container reads configuration only when it starts.
struct Use<'t> {
    kind: &'static str,
    name: Node<'t>,
    /// `None` for all keys.
    key: Option<Cow<'t, str>>,
}

pub(crate) fn check(context: &SetContext) -> Option<()> {
    let change = context.change()?;
    let mut reported = FxHashSet::default();
    for workload in context.workloads() {
        let (index, object) = (workload.index, workload.object);
        let restarts = change.old_index(index).is_none()
            || change.is_reinstalled(index)
            || change
                .update(index)
                .is_some_and(|update| update.difference("spec.template").is_some());
        if restarts
            || !workload.is_long_running()
            || object.root.has_text("/spec/replicas", "0")
            || has_reloader(workload)
        {
            continue;
        }
        for Use { kind, name, key } in uses(workload) {
            let found = context
                .graph()
                .named(("", kind), object.namespace.as_deref(), &name.text())
                .next();
            let Some(update) = found
                .and_then(|(index, _)| change.update(index))
                .filter(|update| update.refusals.is_empty())
            else {
                continue;
            };
            let config = &context.objects[update.index];
            let changed = update.differences.iter().find(|difference| {
                let changed_key = difference.path.strip_prefix("data.");
                changed_key.is_some_and(|changed| key.as_ref().is_none_or(|key| key == changed))
                    && difference.values[1].is_some()
            });
            // Encrypting a file again changes all its values.
            if let Some(changed) = changed
                .filter(|_| config.root.get("sops").is_none() && reported.insert(update.index))
            {
                context
                    .report(
                        (update.index, Anchor::Key(changed.node)),
                        format!("{object} keeps the old value from {config} until it restarts"),
                    )
                    .label((index, name), "read only at startup");
            }
        }
    }
    Some(())
}

fn uses<'t>(workload: Workload<'_, 't>) -> Vec<Use<'t>> {
    let mut uses = Vec::new();
    let volumes: rustc_hash::FxHashMap<_, _> = workload
        .pod
        .volumes()
        .map(|volume| (volume.text_at("name"), volume))
        .collect();
    for (kind, field, name_key) in [
        ("ConfigMap", "configMap", "name"),
        ("Secret", "secret", "secretName"),
    ] {
        let (whole, single) = (format!("{field}Ref"), format!("/valueFrom/{field}KeyRef"));
        for container in workload.pod.containers().map(|container| container.node) {
            let sources = container
                .items_at("envFrom")
                .filter_map(|source| source.get(&whole));
            let sources = sources.chain(
                container
                    .items_at("env")
                    .filter_map(|variable| variable.at(&single)),
            );
            uses.extend(sources.filter_map(|source| {
                Some(Use {
                    kind,
                    name: source.get("name")?,
                    key: source.text_at("key"),
                })
            }));
            uses.extend(container.items_at("volumeMounts").filter_map(|mount| {
                let (path, source) = (
                    mount.text_at("subPath")?,
                    volumes.get(&mount.text_at("name"))?.get(field)?,
                );
                let item = source
                    .items_at("items")
                    .find(|item| item.has_text("path", &path));
                Some(Use {
                    kind,
                    name: source.get(name_key)?,
                    key: item.and_then(|item| item.text_at("key")).or(Some(path)),
                })
            }));
        }
    }
    uses
}
