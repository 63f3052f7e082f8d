//! Runs the transformers of a kustomization in kustomize's fixed order. Namespaces, names, labels and replicas are here.

use std::slice;

use super::accumulate::{Accumulation, Layer};
use super::builder::VALUE_WORK;
use super::field_spec::{FieldSpec, Gvk, TransformerConfig};
use super::resource::{BuildResource, ResourceId};
use super::{Builder, MappingEntry, Result, Value};

/// The fields that configure transformers, in the order in which they run, each with the kind of its transformer.
const ORDER: [(&str, &str); 12] = [
    ("patchesStrategicMerge", "PatchStrategicMergeTransformer"),
    ("patches", "PatchTransformer"),
    ("namespace", "NamespaceTransformer"),
    ("namePrefix", "PrefixTransformer"),
    ("nameSuffix", "SuffixTransformer"),
    ("labels", "LabelTransformer"),
    ("commonLabels", "LabelTransformer"),
    ("commonAnnotations", "AnnotationsTransformer"),
    ("patchesJson6902", "PatchJson6902Transformer"),
    ("replicas", "ReplicaCountTransformer"),
    ("images", "ImageTagTransformer"),
    ("replacements", "ReplacementTransformer"),
];

#[derive(Clone, Copy)]
pub(super) enum Affix {
    Prefix,
    Suffix,
}

impl Builder<'_> {
    pub(super) fn run_transformers(&mut self, layer: &Layer<'_>, set: &mut Accumulation) -> Result {
        let configuration = std::mem::take(&mut set.configuration);
        let no_labels = Value::map(layer.file.origin);
        for (field, kind) in ORDER {
            let value = layer
                .file
                .get(field)
                .filter(|value| value.children().next().is_some() || !value.text().is_empty());
            let runs = match (field, value) {
                ("patches" | "labels" | "patchesJson6902" | "replicas" | "images", Some(list)) => {
                    list.items()
                }
                (_, Some(value)) => slice::from_ref(value),
                // Kustomize also runs the transformer of `commonLabels` if only `labels` is set. `buildMetadata` shows that run.
                ("commonLabels", None) if !layer.file.items_of("labels").is_empty() => {
                    slice::from_ref(&no_labels)
                }
                (_, None) => continue,
            };
            let specs = configuration.table(field);
            for value in runs {
                match field {
                    "patchesStrategicMerge" => self.patch_strategic(layer, value, set),
                    "patches" => self.patch(layer, value, set),
                    "namespace" => self.set_namespaces(value, &specs, None, set),
                    "namePrefix" => self.add_affix(Affix::Prefix, value, &specs, set),
                    "nameSuffix" => self.add_affix(Affix::Suffix, value, &specs, set),
                    "labels" => self.add_labels(value, &configuration, set),
                    "patchesJson6902" => self.patch_json(layer, value, "patch", set),
                    "replicas" => self.set_replicas(value, &specs, set),
                    "images" => self.set_images(layer, value, &specs, set),
                    "replacements" => self.replace_all(layer, value.items(), set),
                    _ => self.add_pairs(value.entries(), &specs, set),
                }?;
                self.extend_trails(
                    layer,
                    layer.file.origin,
                    ResourceId::from_kind(kind),
                    &mut set.resources,
                )?;
            }
        }
        set.configuration = configuration;
        self.run_transformer_plugins(layer, set)
    }

    /// `plugin` is a `NamespaceTransformer`, which has more options than the field `namespace`.
    pub(super) fn set_namespaces(
        &mut self,
        namespace: &Value,
        specs: &[&FieldSpec],
        plugin: Option<&Value>,
        set: &mut Accumulation,
    ) -> Result {
        // Kustomize's namespace transformer skips the objects that `helmCharts` generates.
        for resource in set
            .resources
            .iter_mut()
            .filter(|resource| !resource.is_from_chart)
        {
            resource.record_id();
            self.set_namespace(&mut resource.value, namespace, specs, plugin)?;
        }
        self.check_unique(&set.resources, Some(namespace))
    }

    pub(super) fn set_namespace(
        &mut self,
        object: &mut Value,
        namespace: &Value,
        specs: &[&FieldSpec],
        plugin: Option<&Value>,
    ) -> Result {
        let only_unset = plugin.is_some_and(|plugin| plugin.flag("unsetOnly"));
        let subjects = match plugin.and_then(|plugin| plugin.non_empty("setRoleBindingSubjects")) {
            Some(mode) if mode.text() == "none" => None,
            Some(mode) if mode.text() == "allServiceAccounts" => Some(("kind", "ServiceAccount")),
            Some(mode) if mode.text() != "defaultOnly" => {
                return self.fail(
                    mode,
                    "mode must be `defaultOnly`, `allServiceAccounts` or `none`",
                );
            }
            // By default, kustomize sets the namespace only for subjects named `default`, whatever their kind.
            _ => Some(("name", "default")),
        };
        let blank = Value::blank(namespace.origin);
        let mut write = |builder: &mut Self, field: &mut Value| {
            builder.expect(field.is_scalar(), field, "a string")?;
            if only_unset && !field.text().is_empty() {
                return Ok(());
            }
            builder.overwrite(field, Value::string(namespace.text(), namespace.origin))
        };
        let is_binding = |kind| matches!(kind, "RoleBinding" | "ClusterRoleBinding");
        let own = FieldSpec::new(Gvk::default(), "metadata/namespace", true);
        let mut specs = specs.to_vec();
        // Kustomize renames only a Namespace of `apiVersion: v1`, and handles the object's namespace and subjects separately.
        specs.retain(|spec| {
            spec.path != own.path
                && (spec.path != ["metadata", "name"] || object.text_of("apiVersion") == "v1")
                && (spec.path != ["subjects", "namespace"] || !is_binding(spec.gvk.id().kind))
        });
        specs.extend((!ResourceId::of(object).is_cluster_scoped()).then_some(&own));
        if let Some((key, wanted)) = subjects.filter(|_| is_binding(object.text_of("kind"))) {
            let subjects = object
                .get_mut("subjects")
                .into_iter()
                .flat_map(Value::items_mut);
            for subject in subjects.filter(|subject| subject.text_of(key) == wanted) {
                self.visit_path(subject, &own.path[1..], Some(&blank), &mut write)?;
            }
        }
        self.visit_specs(object, &specs, Some(&blank), &mut write)
    }

    /// Replaces a value, and remembers where the old one was written.
    pub(super) fn overwrite(&mut self, field: &mut Value, mut new: Value) -> Result {
        if field.origin != new.origin {
            new.origin = self.chain(new.origin, field.origin);
        }
        *field = new;
        self.spend(field.text().len(), field.origin)
    }

    pub(super) fn add_affix(
        &mut self,
        affix: Affix,
        text: &Value,
        specs: &[&FieldSpec],
        set: &mut Accumulation,
    ) -> Result {
        // Kustomize's prefix and suffix transformers skip these kinds: `prefixFieldSpecsToSkip`.
        let keeps_name = |resource: &BuildResource| {
            let id = resource.original_id();
            matches!(
                (id.group, id.kind),
                (_, "CustomResourceDefinition" | "Namespace")
                    | ("apiregistration.k8s.io", "APIService")
            )
        };
        let mut write = |builder: &mut Self, field: &mut Value| {
            builder.expect(field.is_scalar(), field, "a string")?;
            let name = match affix {
                Affix::Prefix => [text.text(), field.text()].concat(),
                Affix::Suffix => [field.text(), text.text()].concat(),
            };
            field.respell(&name, builder.chain(field.origin, text.origin));
            builder.spend(name.len() + VALUE_WORK, text.origin)
        };
        for resource in set
            .resources
            .iter_mut()
            .filter(|resource| !keeps_name(resource))
        {
            for spec in specs {
                if spec.path == ["metadata", "name"] && spec.selects(resource.original_id()) {
                    resource.affixes[affix as usize].push(text.text().to_owned());
                    resource.record_id();
                }
                self.visit_specs(
                    &mut resource.value,
                    &[spec],
                    Some(&Value::blank(text.origin)),
                    &mut write,
                )?;
            }
        }
        Ok(())
    }

    fn add_labels(
        &mut self,
        entry: &Value,
        configuration: &TransformerConfig,
        set: &mut Accumulation,
    ) -> Result {
        let own = FieldSpec::list(entry.items_of("fields"));
        let metadata = FieldSpec::new(Gvk::default(), "metadata/labels", true);
        let implied = if entry.flag("includeSelectors") {
            configuration.table("commonLabels")
        } else if entry.flag("includeTemplates") {
            configuration.table("templateLabels")
        } else {
            vec![&metadata]
        };
        let mut specs: Vec<_> = own.iter().collect();
        for spec in configuration.table("labels").into_iter().chain(implied) {
            if self.is_new_spec(&specs, spec, entry)? {
                specs.push(spec);
            }
        }
        self.add_pairs(entry.entries_of("pairs"), &specs, set)
    }

    /// Adds labels or annotations.
    pub(super) fn add_pairs(
        &mut self,
        pairs: &[MappingEntry],
        specs: &[&FieldSpec],
        set: &mut Accumulation,
    ) -> Result {
        let Some(first) = pairs.first() else {
            return Ok(());
        };
        for pair in pairs
            .iter()
            .filter(|pair| !Value::plain(&pair.key, pair.origin).is_string())
        {
            self.unwritable.insert(
                pair.origin,
                format!("kustomize does not read the key `{}` as a string", pair.key),
            );
        }
        let mut write = |builder: &mut Self, map: &mut Value| {
            builder.expect(map.is_map() || map.is_null(), map, "a mapping")?;
            builder.insert_strings(map, pairs)
        };
        let blank = Value::map(first.origin);
        set.resources.iter_mut().try_for_each(|resource| {
            self.visit_specs(&mut resource.value, specs, Some(&blank), &mut write)
        })
    }

    /// Sets entries of a mapping, each value as a string.
    pub(super) fn insert_strings(&mut self, map: &mut Value, pairs: &[MappingEntry]) -> Result {
        for pair in pairs {
            self.spend(
                VALUE_WORK + pair.key.len() + pair.value.text().len() + map.entries().len(),
                pair.origin,
            )?;
            let origin = pair.value.origin;
            let origin = map
                .get(&pair.key)
                .map_or(origin, |old| self.chain(origin, old.origin));
            map.insert(MappingEntry {
                value: Value::string(pair.value.text(), origin),
                ..pair.clone()
            });
        }
        Ok(())
    }

    pub(super) fn set_replicas(
        &mut self,
        entry: &Value,
        specs: &[&FieldSpec],
        set: &mut Accumulation,
    ) -> Result {
        let name = self.require(entry, "name")?;
        let count = Value::plain(
            &entry.integer_of("count").to_string(),
            entry.get("count").unwrap_or(name).origin,
        );
        self.spend(20 * set.resources.len(), name.origin)?;
        let is_wanted = |id: ResourceId<'_>| {
            id.name == name.text() && specs.iter().any(|spec| spec.selects(id))
        };
        let mut is_found = false;
        for resource in set
            .resources
            .iter_mut()
            .filter(|resource| resource.ids().any(is_wanted))
        {
            is_found = true;
            self.visit_specs(
                &mut resource.value,
                specs,
                Some(&count),
                &mut |builder, field| {
                    builder.expect(field.is_scalar(), field, "a number")?;
                    field.respell(count.text(), builder.chain(count.origin, field.origin));
                    Ok(())
                },
            )?;
        }
        if is_found || set.has_gap {
            return Ok(());
        }
        let error = self.error(
            name.origin,
            format!(
                "no Deployment, StatefulSet or ReplicaSet is named `{}`",
                name.text()
            ),
        );
        Err(error.suggest(
            name.text(),
            set.resources.iter().map(|resource| resource.id().name),
        ))
    }
}
