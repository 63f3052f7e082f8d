//! The steps that run once, after the outermost kustomization: hashes, references, vars, order and `buildMetadata`.

use rustc_hash::FxHashMap;

use super::accumulate::Accumulation;
use super::generate::add_hashes;
use super::resource::BuildResource;
use super::{Builder, Result, Value, tables};

const ORIGIN: &str = "config.kubernetes.io/origin";
const TRANSFORMATIONS: &str = "alpha.config.kubernetes.io/transformations";

impl Builder<'_> {
    pub(super) fn finalize(&mut self, file: &Value, mut set: Accumulation) -> Result<Vec<Value>> {
        add_hashes(&mut set.resources);
        self.fix_references(&mut set)?;
        self.substitute_vars(&mut set)?;
        let mut resources = set.resources;
        resources.retain(|resource| {
            let local = resource.value.at(&[
                "metadata",
                "annotations",
                "config.kubernetes.io/local-config",
            ]);
            // Kustomize drops an object with `local-config` for every value except `false`.
            !resource.value.is_empty() && local.is_none_or(|local| local.text() == "false")
        });
        self.check_unique(&resources, None)?;
        self.sort(file.get("sortOptions"), &mut resources)?;
        for resource in &mut resources {
            set_build_metadata(resource, file.items_of("buildMetadata"));
            self.stringify(&mut resource.value, "annotations");
            self.check_object(&resource.value)?;
            self.check_writable(&resource.value)?;
        }
        Ok(resources
            .into_iter()
            .map(|resource| resource.value)
            .collect())
    }

    /// Fails at the first key or scalar that JSON cannot hold.
    pub(super) fn check_writable(&self, value: &Value) -> Result {
        if self.unwritable.is_empty() {
            return Ok(());
        }
        let mut origins = value
            .entries()
            .iter()
            .map(|entry| entry.origin)
            .chain([value.origin]);
        match origins.find_map(|origin| self.unwritable.get_key_value(&origin)) {
            Some((&origin, reason)) => Err(self.error(origin, reason)),
            None => value
                .children()
                .try_for_each(|child| self.check_writable(child)),
        }
    }

    fn sort(&self, options: Option<&Value>, resources: &mut [BuildResource]) -> Result {
        let lists = options.and_then(|options| options.get("legacySortOptions"));
        match (
            options.map(|options| options.get("order").unwrap_or(options)),
            lists,
        ) {
            (None, _) if self.options.keep_order => return Ok(()),
            (Some(order), None) if order.text() == "fifo" => return Ok(()),
            (Some(order), _) if order.text() != "legacy" => {
                return self.fail(
                    order,
                    "`order` must be `legacy`, or `fifo` without `legacySortOptions`",
                );
            }
            _ => {}
        }
        let mut ranks = FxHashMap::default();
        for (key, default, side) in [
            ("orderFirst", tables::ORDER_FIRST, -1),
            ("orderLast", tables::ORDER_LAST, 1),
        ] {
            let kinds: Vec<&str> = match lists {
                Some(lists) => lists.items_of(key).iter().map(Value::text).collect(),
                None => default.split(' ').collect(),
            };
            ranks.extend(
                kinds
                    .into_iter()
                    .enumerate()
                    .map(|(index, kind)| (kind, (side, index))),
            );
        }
        resources.sort_by_cached_key(|resource| {
            let id = resource.id();
            // Empty parts come last.
            let [group, version, namespace] = [id.group, id.version, id.namespace]
                .map(|part| if part.is_empty() { "~" } else { part });
            let rank = ranks.get(id.kind).copied().unwrap_or_default();
            // Kustomize's legacy order puts the core Namespace before kinds of that name in other groups.
            let is_custom_namespace = rank.0 != 0 && id.kind == "Namespace" && !id.group.is_empty();
            (
                rank,
                is_custom_namespace,
                format!("{group}_{version}_{}", id.kind),
                format!("{namespace}|{}", id.name),
            )
        });
        Ok(())
    }
}

/// Removes the annotations that kustomize reserves for itself, and adds what `buildMetadata` asks for.
fn set_build_metadata(resource: &mut BuildResource, options: &[Value]) {
    let annotations = resource
        .value
        .get_mut("metadata")
        .and_then(|metadata| metadata.get_mut("annotations"));
    if let Some(super::ValueContent::Map(entries)) =
        annotations.map(|annotations| &mut annotations.data)
    {
        entries.retain(|entry| {
            let name = entry
                .key
                .trim_start_matches("internal.")
                .strip_prefix("config.kubernetes.io/");
            !matches!(name, Some("path" | "index" | "id" | "seqindent"))
                && !matches!(&*entry.key, ORIGIN | TRANSFORMATIONS | "config.k8s.io/id")
        });
    }
    for option in options {
        let (map, key, text) = match (option.text(), resource.trail.as_slice()) {
            ("managedByLabel", _) => (
                "labels",
                "app.kubernetes.io/managed-by",
                "kustomize-v5.8.1".to_owned(),
            ),
            ("originAnnotations", [first, ..]) => ("annotations", ORIGIN, first.to_string()),
            ("transformerAnnotations", [_, steps @ ..]) if !steps.is_empty() => {
                let items = steps
                    .iter()
                    .map(|step| format!("- {}\n", step.trim_end().replace('\n', "\n  ")));
                ("annotations", TRANSFORMATIONS, items.collect())
            }
            _ => continue,
        };
        if let Some(map) = resource.metadata_map(map, option.origin) {
            map.set(key, Value::string(text, option.origin));
        }
    }
}
