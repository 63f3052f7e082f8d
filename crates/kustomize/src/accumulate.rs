//! Collects the objects of one kustomization: resources, generators, components, then transformers.

use std::iter;
use std::rc::Rc;

use seaworthy_base::span::OriginRole;
use seaworthy_base::value::path::join;

use super::field_spec::TransformerConfig;
use super::load::is_within;
use super::parse::YamlVersion;
use super::resource::BuildResource;
use super::{Builder, Result, Value};

/// One kustomization file in the chain from the built directory down to a base.
pub(super) struct Layer<'a> {
    pub(super) directory: &'a str,
    pub(super) file: &'a Value,
    pub(super) parent: Option<&'a Layer<'a>>,
}

/// The result that a kustomization passes to its parent.
#[derive(Default)]
pub(super) struct Accumulation {
    pub(super) resources: Vec<BuildResource>,
    pub(super) configuration: TransformerConfig,
    pub(super) vars: Vec<Value>,
    /// Whether objects might be missing. Then nothing fails because its object is not found.
    pub(super) has_gap: bool,
}

impl Layer<'_> {
    /// This layer, then those that include it.
    pub(super) fn ancestors(&self) -> impl Iterator<Item = &Self> {
        iter::successors(Some(self), |layer| layer.parent)
    }

    pub(super) fn is_component(&self) -> bool {
        self.file.text_of("kind") == "Component"
    }

    /// `path` as the annotations of `buildMetadata` show it; `None` if the build does not ask for them.
    pub(super) fn traced_path(&self, path: &str) -> Option<String> {
        let root = self.ancestors().last()?;
        root.file.items_of("buildMetadata").first()?;
        let (mut common, mut up) = (root.directory, String::new());
        while !is_within(path, common) {
            common = common.rsplit_once('/').map_or("", |(parent, _)| parent);
            up.push_str("../");
        }
        Some(up + path[common.len()..].trim_start_matches('/'))
    }
}

impl Builder<'_> {
    pub(super) fn accumulate(&mut self, layer: &Layer<'_>, set: &mut Accumulation) -> Result {
        self.load_openapi(layer)?;
        for entry in layer.file.items_of("resources") {
            self.add_resource(layer, entry, set)?;
        }
        self.check_unique(&set.resources, None)?;
        self.load_configurations(layer, &mut set.configuration)?;
        self.run_generators(layer, set)?;
        // Kustomize runs components after the generators and before the transformers, on the objects collected so far.
        for entry in layer.file.items_of("components") {
            match self.resolve_base(layer, entry)? {
                Some(directory) => self.include(layer, entry, &directory, true, set)?,
                None => set.has_gap = true,
            }
        }
        self.run_transformers(layer, set)?;
        self.declare_vars(layer.file.items_of("vars"), set)
    }

    /// Adds the objects of a file or of a base.
    pub(super) fn add_resource(
        &mut self,
        layer: &Layer<'_>,
        entry: &Value,
        set: &mut Accumulation,
    ) -> Result {
        let Some(path) = self.resolve_base(layer, entry)? else {
            set.has_gap = true;
            return Ok(());
        };
        if self.files.list(&path).is_some() {
            let mut base = Accumulation::default();
            self.include(layer, entry, &path, false, &mut base)?;
            set.resources.append(&mut base.resources);
            set.has_gap |= base.has_gap;
            self.merge_configuration(&mut set.configuration, base.configuration, entry)?;
            return base
                .vars
                .into_iter()
                .try_for_each(|var| self.add_var(var, set));
        }
        let documents = self.load(
            layer.directory,
            entry,
            OriginRole::Manifest,
            YamlVersion::Object,
        )?;
        let trail = layer
            .traced_path(&path)
            .map(|path| Rc::from(format!("path: {path}\n")));
        for object in self.objects_of(documents)? {
            let mut resource = BuildResource::new(object);
            resource.trail.extend(trail.clone());
            set.resources.push(resource);
        }
        Ok(())
    }

    /// As `resolve`. A path in a Git submodule that is not checked out is also a gap.
    fn resolve_base(&mut self, layer: &Layer<'_>, entry: &Value) -> Result<Option<String>> {
        let Some(path) = self.resolve(layer.directory, entry)? else {
            return Ok(None);
        };
        let Some(module) = self
            .absent_submodules
            .iter()
            .find(|module| is_within(&path, module))
        else {
            return Ok(Some(path));
        };
        self.add_gap(
            entry.origin,
            format!("Git submodule `{module}` is not checked out"),
        );
        Ok(None)
    }

    fn include(
        &mut self,
        parent: &Layer<'_>,
        entry: &Value,
        directory: &str,
        as_component: bool,
        set: &mut Accumulation,
    ) -> Result {
        let written = entry.text();
        // Kustomize reports a cycle for any base that contains a directory of the chain, even if it does not include it.
        if parent
            .ancestors()
            .any(|layer| is_within(layer.directory, directory))
        {
            let error = self.error(
                entry.origin,
                format!("`{written}` contains a kustomization that includes it"),
            );
            return Err(error.help("move the base into a directory beside the overlay"));
        }
        self.check_depth(parent.ancestors().count(), entry.origin)?;
        if self.files.list(directory).is_none() {
            self.read_bytes(directory, Some(entry.origin))?;
            return self.fail(entry, format!("component `{written}` is not a directory"));
        }
        let Some(file) = self.read_kustomization(directory)? else {
            let error = self.error(
                entry.origin,
                format!("directory `{written}` has no `kustomization.yaml`"),
            );
            return Err(error.help("add one, or list the files of the directory"));
        };
        let file = self.check_kustomization(file)?;
        let layer = Layer {
            directory,
            file: &file,
            parent: Some(parent),
        };
        if layer.is_component() != as_component {
            let (kind, field) = if as_component {
                ("Kustomization", "resources")
            } else {
                ("Component", "components")
            };
            let error = self.error(entry.origin, format!("`{written}` is a {kind}"));
            return Err(error.help(format!("list it under `{field}`")));
        }
        self.accumulate(&layer, set)
    }

    fn load_openapi(&mut self, layer: &Layer<'_>) -> Result {
        let Some(openapi) = layer.file.get("openapi") else {
            return Ok(());
        };
        let schema = openapi
            .get("path")
            .map(|path| self.load_config(layer.directory, path))
            .transpose()?;
        match (schema, openapi.non_empty("version")) {
            // Kustomize has one global schema per build, and ignores every `openapi` field after the first.
            _ if self.openapi.is_some() => {}
            (Some(_), Some(version)) => {
                return self.fail(version, "`openapi` has both `path` and `version`");
            }
            (None, Some(version)) if version.text() != "v1.21.2" => {
                return self.fail(version, "kustomize has only the OpenAPI version `v1.21.2`");
            }
            (schema, version) => self.openapi = schema.or(version.cloned()).map(Rc::new),
        }
        Ok(())
    }

    /// Records the Git submodules that have no files in the repository at `root`.
    pub(super) fn note_absent_submodules(&mut self, root: &str) {
        let files = self.files;
        let modules = join(root, ".gitmodules").and_then(|path| files.read(&path).ok());
        let modules = modules.unwrap_or_default();
        let text = String::from_utf8_lossy(&modules);
        let absent = text
            .lines()
            .filter_map(|line| line.split_once('=').filter(|(key, _)| key.trim() == "path"))
            .filter_map(|(_, path)| join(root, path.trim()))
            .filter(|path| files.list(path).is_none_or(|names| names.is_empty()));
        self.absent_submodules.extend(absent);
    }
}
