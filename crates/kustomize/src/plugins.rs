//! The entries of `generators`, `transformers` and `validators`. Built-in kinds run; all others are gaps.

use std::rc::Rc;
use std::slice;

use seaworthy_base::span::{OriginId, OriginRole};
use seaworthy_base::value::path::base_name;

use super::accumulate::{Accumulation, Layer};
use super::field_spec::FieldSpec;
use super::fields::{PLUGIN, Strictness};
use super::generate::{add_hashes, new_object};
use super::parse::YamlVersion;
use super::patch::is_inline;
use super::resource::{BuildResource, ResourceId};
use super::transform::Affix;
use super::{Builder, Result, Value, emit, field_path};

impl Builder<'_> {
    pub(super) fn run_generator_plugins(
        &mut self,
        layer: &Layer<'_>,
        set: &mut Accumulation,
    ) -> Result {
        for plugin in self.load_plugins(layer, "generators", set)? {
            let kind = self.require(&plugin, "kind")?;
            let mut resource = match kind.text() {
                "ConfigMapGenerator" | "SecretGenerator" => {
                    self.generate(layer, kind.text(), &plugin, None)?
                }
                "IAMPolicyGenerator" => self.generate_service_account(&plugin)?,
                "HelmChartInflationGenerator" => {
                    self.inflate_chart(layer, &plugin, set)?;
                    continue;
                }
                other => return self.fail(kind, format!("`{other}` is not a built-in generator")),
            };
            self.extend_trails(
                layer,
                plugin.origin,
                ResourceId::of(&plugin),
                slice::from_mut(&mut resource),
            )?;
            self.absorb(resource, plugin.text_of("behavior"), set)?;
        }
        Ok(())
    }

    pub(super) fn run_transformer_plugins(
        &mut self,
        layer: &Layer<'_>,
        set: &mut Accumulation,
    ) -> Result {
        for plugin in self.load_plugins(layer, "transformers", set)? {
            self.run_transformer(layer, &plugin, set)?;
            self.extend_trails(
                layer,
                plugin.origin,
                ResourceId::of(&plugin),
                &mut set.resources,
            )?;
        }
        for plugin in self.load_plugins(layer, "validators", set)? {
            set.resources
                .iter()
                .try_for_each(|resource| self.spend_on(&resource.value, 0))?;
            let contents = |set: &Accumulation| {
                Vec::from_iter(
                    set.resources
                        .iter()
                        .map(|resource| emit::to_json(&resource.value)),
                )
            };
            let before = contents(set);
            self.run_transformer(layer, &plugin, set)?;
            if before != contents(set) {
                return self.fail(&plugin, "a validator must not change objects");
            }
        }
        Ok(())
    }

    /// Records for `buildMetadata` that a generator or transformer ran.
    pub(super) fn extend_trails(
        &mut self,
        layer: &Layer<'_>,
        configured_at: OriginId,
        plugin: ResourceId<'_>,
        resources: &mut [BuildResource],
    ) -> Result {
        let Some(path) = layer.traced_path(self.path_of(configured_at)) else {
            return Ok(());
        };
        let mut step = format!("configuredIn: {path}\nconfiguredBy:\n  apiVersion: builtin\n");
        for (key, value) in [
            ("kind", plugin.kind),
            ("name", plugin.name),
            ("namespace", plugin.namespace),
        ] {
            if !value.is_empty() {
                step.extend(["  ", key, ": ", value, "\n"]);
            }
        }
        self.spend(step.len() * resources.len(), configured_at)?;
        let step: Rc<str> = step.into();
        resources
            .iter_mut()
            .for_each(|resource| resource.trail.push(step.clone()));
        Ok(())
    }

    fn load_plugins(
        &mut self,
        layer: &Layer<'_>,
        field: &str,
        set: &mut Accumulation,
    ) -> Result<Vec<Value>> {
        let entries = layer.file.items_of(field);
        let mut loaded = Accumulation::default();
        // Kustomize loads inline plugins before those in files, whatever the order of the entries.
        for entry in entries.iter().filter(|entry| is_inline(entry)) {
            let documents = self.parse_inline(entry, OriginRole::Option, YamlVersion::Object)?;
            loaded.resources.extend(
                self.objects_of(documents)?
                    .into_iter()
                    .map(BuildResource::new),
            );
        }
        for entry in entries.iter().filter(|entry| !is_inline(entry)) {
            self.add_resource(layer, entry, &mut loaded)?;
        }
        self.check_unique(&loaded.resources, None)?;
        set.has_gap |= loaded.has_gap;
        let mut plugins = Vec::new();
        for mut plugin in loaded.resources {
            if plugin.value.text_of("apiVersion") == "builtin" {
                self.check_shape(&mut plugin.value, PLUGIN, Strictness::Lenient)?;
                plugins.push(plugin.value);
            } else {
                self.add_gap(
                    plugin.name().origin,
                    format!("plugin {} is not run", plugin.id()),
                );
                set.has_gap = true;
            }
        }
        Ok(plugins)
    }

    fn run_transformer(
        &mut self,
        layer: &Layer<'_>,
        plugin: &Value,
        set: &mut Accumulation,
    ) -> Result {
        let specs = FieldSpec::list(plugin.items_of("fieldSpecs"));
        let specs: Vec<_> = specs.iter().collect();
        let kind = self.require(plugin, "kind")?;
        match kind.text() {
            "PatchTransformer" => self.patch(layer, plugin, set),
            "PatchJson6902Transformer" => self.patch_json(layer, plugin, "jsonOp", set),
            "PatchStrategicMergeTransformer" => {
                let entries = plugin.items_of("paths").iter().chain(plugin.get("patches"));
                self.patch_strategic(
                    layer,
                    &Value::list(entries.cloned().collect(), kind.origin),
                    set,
                )
            }
            "NamespaceTransformer" => {
                match self.require(plugin, "metadata")?.non_empty("namespace") {
                    Some(namespace) => self.set_namespaces(namespace, &specs, Some(plugin), set),
                    None => Ok(()),
                }
            }
            "PrefixTransformer" | "SuffixTransformer" | "PrefixSuffixTransformer" => {
                self.require(plugin, "fieldSpecs")?;
                for (affix, key) in [(Affix::Prefix, "prefix"), (Affix::Suffix, "suffix")] {
                    if let Some(text) = plugin
                        .non_empty(key)
                        .filter(|_| kind.text().to_lowercase().contains(key))
                    {
                        self.add_affix(affix, text, &specs, set)?;
                    }
                }
                Ok(())
            }
            "LabelTransformer" => self.add_pairs(plugin.entries_of("labels"), &specs, set),
            "AnnotationsTransformer" => {
                self.add_pairs(plugin.entries_of("annotations"), &specs, set)
            }
            "ImageTagTransformer" => plugin
                .get("imageTag")
                .map_or(Ok(()), |image| self.set_images(layer, image, &specs, set)),
            "ReplicaCountTransformer" => {
                self.set_replicas(self.require(plugin, "replica")?, &specs, set)
            }
            "ReplacementTransformer" => {
                self.replace_all(layer, plugin.items_of("replacements"), set)
            }
            "ValueAddTransformer" => self.add_value(layer, plugin, set),
            "HashTransformer" => {
                set.resources
                    .iter()
                    .try_for_each(|resource| self.spend_on(&resource.value, 0))?;
                add_hashes(&mut set.resources);
                Ok(())
            }
            other => self.fail(kind, format!("`{other}` is not a built-in transformer")),
        }
    }

    /// Writes a value, by default the name of the directory, into fields or into a segment of the paths in them.
    fn add_value(&mut self, layer: &Layer<'_>, plugin: &Value, set: &mut Accumulation) -> Result {
        let value = plugin
            .non_empty("value")
            .cloned()
            .unwrap_or(Value::string(base_name(layer.directory), plugin.origin));
        let mut targets = plugin.items_of("targets").to_vec();
        match plugin.non_empty("targetFilePath") {
            Some(file) => targets
                .extend_from_slice(self.load_config(layer.directory, file)?.items_of("targets")),
            None => _ = self.require(plugin, "targets")?,
        }
        for target in &targets {
            let path = self.require(target, "fieldPath")?;
            let Ok(position) = usize::try_from(target.integer_of("filePathPosition")) else {
                return self.fail(target, "`filePathPosition` is negative");
            };
            let steps = field_path::split(path.text(), '/');
            for index in self.select(
                target.get("selector").unwrap_or(&Value::map(path.origin)),
                &set.resources,
            )? {
                let object = &mut set.resources[index].value;
                if path.text() == "metadata/namespace" {
                    self.set_namespace(object, &value, &[], None)?;
                    continue;
                }
                self.visit_field_path(
                    object,
                    &steps,
                    path,
                    Some(&Value::blank(value.origin)),
                    &mut |builder, field| {
                        builder.expect(field.is_scalar(), field, "a string")?;
                        let old = if position == 0 { "" } else { field.text() };
                        let mut segments: Vec<_> = old
                            .split('/')
                            .filter(|segment| !segment.is_empty())
                            .collect();
                        segments
                            .insert(position.saturating_sub(1).min(segments.len()), value.text());
                        let root = if old.starts_with('/') { "/" } else { "" };
                        let new =
                            Value::plain(&format!("{root}{}", segments.join("/")), value.origin);
                        builder.overwrite(field, new)
                    },
                )?;
            }
        }
        Ok(())
    }

    fn generate_service_account(&self, plugin: &Value) -> Result<BuildResource> {
        if plugin.text_of("cloud") != "gke" {
            return self.fail(plugin, "`cloud` must be `gke`");
        }
        let (own, cloud) = (
            self.require(plugin, "kubernetesService")?,
            self.require(plugin, "serviceAccount")?,
        );
        let mut account = new_object(
            "ServiceAccount",
            self.require(own, "name")?,
            own.non_empty("namespace"),
        );
        let address = format!(
            "{}@{}.iam.gserviceaccount.com",
            cloud.text_of("name"),
            cloud.text_of("projectId")
        );
        if let Some(annotations) = account.metadata_map("annotations", cloud.origin) {
            annotations.set(
                "iam.gke.io/gcp-service-account",
                Value::string(address, cloud.origin),
            );
        }
        Ok(account)
    }
}
