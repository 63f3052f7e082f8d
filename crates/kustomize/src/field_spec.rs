//! Field specs: which fields of which kinds a transformer changes.

use super::accumulate::Layer;
use super::fields::{CONFIGURATION, Strictness};
use super::resource::ResourceId;
use super::{Builder, Result, Value, ValueContent, field_path, tables};

/// A group, version and kind. An empty part matches anything.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct Gvk([String; 3]);

#[derive(Clone, PartialEq, Eq)]
pub(super) struct FieldSpec {
    pub(super) gvk: Gvk,
    /// Keys. Lists on the way are walked through; a key that ends in `[]` is never created.
    pub(super) path: Vec<String>,
    pub(super) create: bool,
    /// In the table `nameReference`, the kind that the field refers to.
    pub(super) target: Gvk,
}

/// The field specs that `configurations` and `crds` add to the built-in tables, each with the name of its table.
#[derive(Default)]
pub(super) struct TransformerConfig(Vec<(String, FieldSpec)>);

/// The action of a transformer on one field.
pub(super) type Visitor<'v, 'f> = dyn FnMut(&mut Builder<'f>, &mut Value) -> Result + 'v;

impl Gvk {
    pub(super) fn new(group: &str, version: &str, kind: &str) -> Self {
        Self([group, version, kind].map(str::to_owned))
    }

    fn of(entry: &Value) -> Self {
        Self::new(
            entry.text_of("group"),
            entry.text_of("version"),
            entry.text_of("kind"),
        )
    }

    pub(super) fn id(&self) -> ResourceId<'_> {
        let [group, version, kind] = &self.0;
        ResourceId {
            group,
            version,
            kind,
            ..ResourceId::default()
        }
    }
}

impl FieldSpec {
    pub(super) fn new(gvk: Gvk, path: &str, create: bool) -> Self {
        Self {
            gvk,
            path: field_path::split(path, '/'),
            create,
            target: Gvk::default(),
        }
    }

    pub(super) fn list(entries: &[Value]) -> Vec<Self> {
        let spec = |entry| Self::new(Gvk::of(entry), entry.text_of("path"), entry.flag("create"));
        entries.iter().map(spec).collect()
    }

    pub(super) fn selects(&self, id: ResourceId<'_>) -> bool {
        self.gvk.id().selects(id)
    }
}

impl TransformerConfig {
    /// The built-in specs of a table, then the configured ones.
    pub(super) fn table(&self, name: &str) -> Vec<&FieldSpec> {
        let own = self
            .0
            .iter()
            .filter(|(table, _)| table == name)
            .map(|(_, spec)| spec);
        tables::field_specs(name).iter().chain(own).collect()
    }
}

impl<'f> Builder<'f> {
    pub(super) fn load_configurations(
        &mut self,
        layer: &Layer<'_>,
        into: &mut TransformerConfig,
    ) -> Result {
        for entry in layer.file.items_of("configurations") {
            let mut file = self.load_config(layer.directory, entry)?;
            self.check_shape(&mut file, CONFIGURATION, Strictness::Strict)?;
            let mut added = Vec::new();
            for reference in file.remove("nameReference").iter().flat_map(Value::items) {
                for spec in FieldSpec::list(reference.items_of("fieldSpecs")) {
                    added.push((
                        "nameReference".to_owned(),
                        FieldSpec {
                            target: Gvk::of(reference),
                            ..spec
                        },
                    ));
                }
            }
            for table in file.entries() {
                let specs = FieldSpec::list(table.value.items());
                added.extend(specs.into_iter().map(|spec| (table.key.to_string(), spec)));
            }
            self.merge_configuration(into, TransformerConfig(added), entry)?;
        }
        for entry in layer.file.items_of("crds") {
            let types = self.load_config(layer.directory, entry)?;
            if !types.is_map() || !types.children().all(Value::is_map) {
                let error = self.error(
                    entry.origin,
                    "`crds` takes files of OpenAPI definitions, not manifests",
                );
                return Err(error.help("list a CustomResourceDefinition under `resources`"));
            }
            let mut added = TransformerConfig::default();
            for root in types.entries() {
                let has = |key| {
                    properties(&root.value)
                        .iter()
                        .any(|property| &*property.key == key)
                };
                if has("kind") && has("apiVersion") && has("metadata") {
                    let gvk = Gvk::new("", "", root.key.rsplit('.').next().unwrap_or_default());
                    let spec = FieldSpec {
                        path: Vec::new(),
                        ..FieldSpec::new(gvk, "", false)
                    };
                    self.add_definition(&types, &root.value, &spec, &mut added)?;
                }
            }
            self.merge_configuration(into, added, entry)?;
        }
        Ok(())
    }

    /// Adds the fields that an OpenAPI definition marks with `x-kubernetes-…`.
    fn add_definition(
        &mut self,
        types: &Value,
        definition: &Value,
        parent: &FieldSpec,
        into: &mut TransformerConfig,
    ) -> Result {
        self.check_depth(parent.path.len(), definition.origin)?;
        for entry in properties(definition) {
            self.spend(10_000, entry.origin)?;
            let (property, mut spec) = (&entry.value, parent.clone());
            spec.path.push(entry.key.to_string());
            let extension = |name| {
                property
                    .get(&format!("x-kubernetes-{name}"))
                    .map(Value::text)
            };
            for (name, table) in [
                ("annotation", "commonAnnotations"),
                ("label-selector", "commonLabels"),
                ("identity", "namePrefix"),
            ] {
                into.0
                    .extend(extension(name).map(|_| (table.to_owned(), spec.clone())));
            }
            if let Some(nested) = types.get(property.text_of("$ref")) {
                self.add_definition(types, nested, &spec, into)?;
            }
            if let Some((version, kind)) =
                extension("object-ref-api-version").zip(extension("object-ref-kind"))
            {
                spec.path.push(
                    extension("object-ref-name-key")
                        .unwrap_or("name")
                        .to_owned(),
                );
                spec.target = Gvk::new("", version, kind);
                into.0.push(("nameReference".to_owned(), spec));
            }
        }
        Ok(())
    }

    pub(super) fn merge_configuration(
        &mut self,
        into: &mut TransformerConfig,
        added: TransformerConfig,
        at: &Value,
    ) -> Result {
        for (table, spec) in added.0 {
            if self.is_new_spec(&into.table(&table), &spec, at)? {
                into.0.push((table, spec));
            }
        }
        Ok(())
    }

    /// Whether `spec` adds to a table. It does not if the table has its path for one of its kinds.
    pub(super) fn is_new_spec(
        &mut self,
        table: &[&FieldSpec],
        spec: &FieldSpec,
        at: &Value,
    ) -> Result<bool> {
        self.spend(4 * table.len(), at.origin)?;
        let is_covered = |old: &&&FieldSpec| {
            old.path == spec.path && old.target == spec.target && spec.selects(old.gvk.id())
        };
        match table.iter().find(is_covered) {
            Some(old) if old.create != spec.create => self.fail(
                at,
                format!(
                    "field specs for `{}` differ in `create`",
                    spec.path.join("/")
                ),
            ),
            old => Ok(old.is_none()),
        }
    }

    /// Visits the fields of an object that the specs select. Specs with `create` put `blank` where a field is missing.
    pub(super) fn visit_specs(
        &mut self,
        object: &mut Value,
        specs: &[&FieldSpec],
        blank: Option<&Value>,
        visit: &mut Visitor<'_, 'f>,
    ) -> Result {
        self.spend(specs.len(), object.origin)?;
        let id = ResourceId::of(object);
        let specs: Vec<_> = specs.iter().filter(|spec| spec.selects(id)).collect();
        for spec in specs {
            self.visit_path(object, &spec.path, blank.filter(|_| spec.create), visit)?;
        }
        Ok(())
    }

    pub(super) fn visit_path(
        &mut self,
        value: &mut Value,
        path: &[String],
        blank: Option<&Value>,
        visit: &mut Visitor<'_, 'f>,
    ) -> Result {
        self.check_depth(path.len(), value.origin)?;
        self.spend(10 + value.entries().len(), value.origin)?;
        let Some((step, rest)) = path.split_first() else {
            return visit(self, value);
        };
        match &mut value.data {
            ValueContent::List(items) => {
                return items
                    .iter_mut()
                    .try_for_each(|item| self.visit_path(item, path, blank, visit));
            }
            ValueContent::Scalar(_) => {
                return self.expect(value.is_null(), value, "a mapping or a list");
            }
            ValueContent::Map(_) if step.is_empty() => {
                return self.fail(value, "a field spec for this object has an empty `path`");
            }
            ValueContent::Map(_) => {}
        }
        let field = match (step.strip_suffix("[]"), blank) {
            (Some(key), _) => {
                let mut list = value.get_mut(key);
                if let Some(list) = list.as_mut().filter(|list| list.is_null()) {
                    list.data = ValueContent::List(Vec::new());
                }
                list
            }
            (None, Some(blank)) if rest.is_empty() => value.get_or_insert(step, blank.clone()),
            (None, Some(blank)) => value.get_or_insert(step, Value::map(blank.origin)),
            (None, None) => value.get_mut(step),
        };
        field.map_or(Ok(()), |field| self.visit_path(field, rest, blank, visit))
    }
}

fn properties(definition: &Value) -> &[super::MappingEntry] {
    let schema = definition.get("Schema").or(definition.get("schema"));
    schema.map_or(&[], |schema| schema.entries_of("properties"))
}
