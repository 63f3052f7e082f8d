//! An object during a build: its value, and the names that it had before.

use std::fmt;
use std::rc::Rc;

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::span::OriginId;

use super::{Builder, Result, Value, ValueContent, tables};

#[derive(Clone)]
pub(super) struct BuildResource {
    pub(super) value: Value,
    /// Kind, namespace and name before each change, oldest first.
    history: Vec<[String; 3]>,
    /// The prefixes and suffixes of its name, innermost first. They decide between equal names in references.
    pub(super) affixes: [Vec<String>; 2],
    pub(super) needs_hash: bool,
    pub(super) is_from_chart: bool,
    /// The `vars` that read their value from it.
    pub(super) vars: Vec<String>,
    /// For `buildMetadata`: YAML that names its file or generator, then each transformer that ran.
    pub(super) trail: Vec<Rc<str>>,
}

/// The identity of an object.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
pub(super) struct ResourceId<'a> {
    pub(super) group: &'a str,
    pub(super) version: &'a str,
    pub(super) kind: &'a str,
    pub(super) namespace: &'a str,
    pub(super) name: &'a str,
}

impl<'a> ResourceId<'a> {
    /// The identity of a built-in generator or transformer, which has only a kind.
    pub(super) fn from_kind(kind: &'a str) -> Self {
        Self {
            kind,
            ..Self::default()
        }
    }

    pub(super) fn of(object: &'a Value) -> Self {
        let api_version = object.text_of("apiVersion");
        let (group, version) = api_version.split_once('/').unwrap_or(("", api_version));
        let metadata = object.get("metadata");
        let [namespace, name] =
            ["namespace", "name"].map(|key| metadata.map_or("", |metadata| metadata.text_of(key)));
        Self {
            group,
            version,
            kind: object.text_of("kind"),
            namespace,
            name,
        }
    }

    /// From the keys `group`, `version`, `kind`, `namespace` and `name`.
    pub(super) fn from_selector(selector: &'a Value) -> Self {
        let [group, version, kind, namespace, name] =
            ["group", "version", "kind", "namespace", "name"].map(|key| selector.text_of(key));
        Self {
            group,
            version,
            kind,
            namespace,
            name,
        }
    }

    pub(super) fn is_cluster_scoped(self) -> bool {
        tables::is_cluster_scoped(self)
    }

    /// With the namespace in the form in which it is compared.
    pub(super) fn effective(self) -> Self {
        let namespace = match self.namespace {
            // These are the values of `ResId.EffectiveNamespace` in kyaml.
            _ if self.is_cluster_scoped() => "_non_namespaceable_",
            "" => "default",
            namespace => namespace,
        };
        Self { namespace, ..self }
    }

    pub(super) fn is_same(self, other: Self) -> bool {
        self.name == other.name && self.effective() == other.effective()
    }

    /// Whether every part that this selector sets is equal in `id`.
    pub(super) fn selects(self, id: ResourceId<'_>) -> bool {
        let parts = [
            (self.kind, id.kind),
            (self.name, id.name),
            (self.group, id.group),
            (self.version, id.version),
        ];
        parts
            .iter()
            .all(|(wanted, found)| wanted.is_empty() || wanted == found)
            && (self.namespace.is_empty() || self.effective().namespace == id.effective().namespace)
    }
}

impl fmt::Display for ResourceId<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(if self.kind.is_empty() {
            "object"
        } else {
            self.kind
        })?;
        if self.name.is_empty() {
            Ok(())
        } else {
            write!(f, " `{}`", self.name)
        }
    }
}

impl BuildResource {
    pub(super) fn new(value: Value) -> Self {
        Self {
            value,
            history: Vec::new(),
            affixes: Default::default(),
            needs_hash: false,
            is_from_chart: false,
            vars: Vec::new(),
            trail: Vec::new(),
        }
    }

    pub(super) fn id(&self) -> ResourceId<'_> {
        ResourceId::of(&self.value)
    }

    pub(super) fn previous_ids(&self) -> impl Iterator<Item = ResourceId<'_>> {
        self.ids().take(self.history.len())
    }

    /// The previous identities, then the current one.
    pub(super) fn ids(&self) -> impl Iterator<Item = ResourceId<'_>> {
        let id = self.id();
        let previous = self
            .history
            .iter()
            .map(move |[kind, namespace, name]| ResourceId {
                kind,
                namespace,
                name,
                ..id
            });
        previous.chain([id])
    }

    /// The first name, if it changed, and the current one.
    pub(super) fn names(&self) -> impl Iterator<Item = &str> {
        let first = self.history.first().map(|[.., name]| name.as_str());
        first.into_iter().chain([self.name().text()])
    }

    pub(super) fn original_id(&self) -> ResourceId<'_> {
        self.ids().next().unwrap_or_default()
    }

    /// Remembers the current identity before it changes.
    pub(super) fn record_id(&mut self) {
        let id = self.id().effective();
        let record = [id.kind, id.namespace, id.name].map(str::to_owned);
        if self.history.last() != Some(&record) {
            self.history.push(record);
        }
        // Kustomize keeps the history in annotations, so JSON patches can add to a mapping that no file has.
        self.metadata_map("annotations", self.name().origin);
    }

    pub(super) fn name(&self) -> &Value {
        name_of(&self.value)
    }

    /// `labels` or `annotations`, created if necessary.
    pub(super) fn metadata_map(&mut self, key: &str, origin: OriginId) -> Option<&mut Value> {
        self.value
            .get_mut("metadata")?
            .get_or_insert(key, Value::map(origin))
    }
}

/// The `metadata.name` of an object, or else the object: the place for messages about it.
pub(super) fn name_of(object: &Value) -> &Value {
    object.at(&["metadata", "name"]).unwrap_or(object)
}

impl Builder<'_> {
    /// Fails if two objects have the same identity: at `cause`, or else at the second one.
    pub(super) fn check_unique(
        &mut self,
        resources: &[BuildResource],
        cause: Option<&Value>,
    ) -> Result {
        let mut seen = FxHashMap::default();
        for resource in resources {
            let at = cause.unwrap_or(resource.name()).origin;
            self.spend(20, at)?;
            if let Some(first) = seen.insert(resource.id().effective(), resource.value.origin) {
                let error = self.error(
                    at,
                    format!("{} is in the kustomization twice", resource.id()),
                );
                return Err(error.help(format!(
                    "remove or rename one; the first is in `{}`",
                    self.path_of(first)
                )));
            }
        }
        Ok(())
    }

    /// Turns the values of `labels` or `annotations` into strings as they were spelled, and removes an empty mapping.
    pub(super) fn stringify(&mut self, object: &mut Value, key: &str) {
        let Some(metadata) = object.get_mut("metadata") else {
            return;
        };
        match metadata.get_mut(key).map(|map| &mut map.data) {
            Some(ValueContent::Map(entries)) if !entries.is_empty() => {
                let mut seen = FxHashSet::default();
                entries.reverse();
                entries.retain(|entry| seen.insert(entry.key.clone()));
                for entry in entries {
                    self.unwritable.remove(&entry.origin);
                    self.unwritable.remove(&entry.value.origin);
                    entry.value = Value::string(entry.value.spelling(), entry.value.origin);
                }
            }
            _ => _ = metadata.remove(key),
        }
    }
}
