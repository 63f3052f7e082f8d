//! Loads the entries of `patches`, `patchesStrategicMerge` and `patchesJson6902`, and finds their objects.

use std::mem;

use seaworthy_base::span::OriginRole;

use super::accumulate::{Accumulation, Layer};
use super::parse::YamlVersion;
use super::resource::{BuildResource, ResourceId, name_of};
use super::{Builder, Error, NoteKind, Result, Value};

/// After this many notes, unmatched patches get no suggestion: each one compares all names.
const MAX_EXPLAINED: usize = 50;

impl Builder<'_> {
    /// Applies an entry of `patches`.
    pub(super) fn patch(
        &mut self,
        layer: &Layer<'_>,
        entry: &Value,
        set: &mut Accumulation,
    ) -> Result {
        let documents = self.load_patch(layer, entry, "patch", YamlVersion::Object)?;
        if documents
            .first()
            .is_some_and(|first| !first.items().is_empty())
        {
            let operations = self.load_patch(layer, entry, "patch", YamlVersion::Config)?;
            for index in self.targets(layer, self.require(entry, "target")?, set)? {
                let resource = &mut set.resources[index];
                // Kustomize records the previous identity for a JSON patch in `patches`, but not for one in `patchesJson6902`.
                self.stringify(&mut resource.value, "annotations");
                resource.record_id();
                self.apply_json_patch(&mut resource.value, &operations[0])?;
            }
            return Ok(());
        }
        let options = entry.get("options");
        match (
            entry.get("target"),
            self.objects_of(documents)?.as_mut_slice(),
        ) {
            (Some(target), [patch]) => {
                self.stringify_metadata(patch);
                for index in self.targets(layer, target, set)?.into_iter().rev() {
                    // With a `target`, kustomize replaces the patch's `apiVersion` with that of the object.
                    let api_version = set.resources[index].value.text_of("apiVersion");
                    patch.set("apiVersion", Value::string(api_version, patch.origin));
                    self.merge_into(set, index, patch, options)?;
                }
                options.map_or(Ok(()), |options| {
                    self.check_unique(&set.resources, Some(options))
                })
            }
            (Some(target), [_, _, ..]) => {
                self.fail(target, "a patch with a `target` must be a single document")
            }
            (_, patches) => patches
                .iter()
                .try_for_each(|patch| self.merge_by_name(set, patch, options)),
        }
    }

    /// Applies the entries of `patchesStrategicMerge`: paths or inline patches.
    pub(super) fn patch_strategic(
        &mut self,
        layer: &Layer<'_>,
        entries: &Value,
        set: &mut Accumulation,
    ) -> Result {
        let mut patches = Vec::new();
        for entry in entries.items() {
            let documents = if is_inline(entry) {
                self.parse_inline(entry, OriginRole::Patch, YamlVersion::Object)?
            } else {
                self.load(
                    layer.directory,
                    entry,
                    OriginRole::Patch,
                    YamlVersion::Object,
                )?
            };
            patches.extend(self.objects_of(documents)?);
        }
        if patches.is_empty() && self.output.gaps.is_empty() {
            return self.fail(entries, "all patches are empty");
        }
        patches.iter_mut().try_for_each(|patch| {
            self.stringify_metadata(patch);
            self.merge_by_name(set, patch, None)
        })
    }

    /// Applies an entry of `patchesJson6902`, whose inline text is under `inline_key`.
    pub(super) fn patch_json(
        &mut self,
        layer: &Layer<'_>,
        entry: &Value,
        inline_key: &str,
        set: &mut Accumulation,
    ) -> Result {
        let target = self.require(entry, "target")?;
        self.require(target, "name")?;
        let documents = self.load_patch(layer, entry, inline_key, YamlVersion::Config)?;
        let operations = match documents.first() {
            Some(operations) if !operations.items().is_empty() => operations,
            None if !self.output.gaps.is_empty() => return Ok(()),
            other => {
                return self.fail(
                    other.unwrap_or(entry),
                    "a JSON patch must be a list of operations",
                );
            }
        };
        for index in self.targets(layer, target, set)? {
            self.apply_json_patch(&mut set.resources[index].value, operations)?;
        }
        Ok(())
    }

    fn load_patch(
        &mut self,
        layer: &Layer<'_>,
        entry: &Value,
        inline_key: &str,
        dialect: YamlVersion,
    ) -> Result<Vec<Value>> {
        let inline = entry
            .get(inline_key)
            .filter(|text| !text.text().trim().is_empty());
        match (entry.non_empty("path"), inline) {
            (Some(path), None) => self.load(layer.directory, path, OriginRole::Patch, dialect),
            (None, Some(text)) => {
                // A block scalar at the end of the patch loses its last line break.
                let trimmed = Value::string(text.text().trim_end(), text.origin);
                self.parse_inline(&trimmed, OriginRole::Patch, dialect)
            }
            _ => self.fail(
                entry,
                format!("entry must have exactly one of `path` and `{inline_key}`"),
            ),
        }
    }

    /// In these patches `label: null` sets the string "null" instead of removing the label.
    fn stringify_metadata(&mut self, patch: &mut Value) {
        self.stringify(patch, "labels");
        self.stringify(patch, "annotations");
    }

    fn targets(
        &mut self,
        layer: &Layer<'_>,
        target: &Value,
        set: &Accumulation,
    ) -> Result<Vec<usize>> {
        let selected = self.select(target, &set.resources)?;
        // A component is written for many overlays, and not each of them has all its targets.
        if selected.is_empty() && !set.has_gap && !layer.is_component() {
            let wanted = ResourceId::from_selector(target);
            let at = target
                .non_empty("name")
                .or(target.get("kind"))
                .unwrap_or(target);
            let mistake = self.error(at.origin, format!("patch for {wanted} matches no object"));
            let compared = if self.notes.len() < MAX_EXPLAINED {
                &set.resources[..]
            } else {
                &[]
            };
            let mistake = explain_mismatch(mistake, wanted, compared);
            // A target without a name can be a policy for objects that are added later.
            if mistake.help.is_some()
                || !wanted.name.is_empty() && !wanted.name.contains(['*', '+'])
            {
                self.note(NoteKind::UnmatchedPatch, mistake);
            }
        }
        Ok(selected)
    }

    fn merge_by_name(
        &mut self,
        set: &mut Accumulation,
        patch: &Value,
        options: Option<&Value>,
    ) -> Result {
        let wanted = ResourceId::of(patch);
        match self.find_one(set, wanted, name_of(patch), |id| id.is_same(wanted))? {
            Some(index) => self.merge_into(set, index, patch, options),
            None => self.not_found(set, wanted.effective(), name_of(patch)),
        }
    }

    /// The only object with a current or previous identity that `matches`.
    pub(super) fn find_one(
        &mut self,
        set: &Accumulation,
        wanted: ResourceId<'_>,
        at: &Value,
        matches: impl Fn(ResourceId<'_>) -> bool,
    ) -> Result<Option<usize>> {
        self.spend(20 * set.resources.len(), at.origin)?;
        let mut found =
            (0..set.resources.len()).filter(|&index| set.resources[index].ids().any(&matches));
        match (found.next(), found.next()) {
            (first, None) => Ok(first),
            _ => self.fail(at, format!("more than one object matches {wanted}")),
        }
    }

    /// Fails because an object is missing, unless it might be in a gap.
    pub(super) fn not_found(
        &self,
        set: &Accumulation,
        wanted: ResourceId<'_>,
        at: &Value,
    ) -> Result {
        if set.has_gap {
            return Ok(());
        }
        let error = self.error(
            at.origin,
            format!("{wanted} is not among the resources of the kustomization"),
        );
        Err(explain_mismatch(error, wanted, &set.resources))
    }

    fn merge_into(
        &mut self,
        set: &mut Accumulation,
        index: usize,
        patch: &Value,
        options: Option<&Value>,
    ) -> Result {
        let allows = |option| options.is_some_and(|options| options.flag(option));
        let resource = &mut set.resources[index];
        if allows("allowNameChange") || allows("allowKindChange") {
            resource.record_id();
        }
        let old = mem::replace(&mut resource.value, Value::map(patch.origin));
        let [api_version, kind] = ["apiVersion", "kind"].map(|key| old.entry(key).cloned());
        let [name, namespace] =
            ["name", "namespace"].map(|key| old.get("metadata")?.entry(key).cloned());
        let Some(mut new) = self.merge(old, patch)? else {
            set.resources.remove(index);
            return Ok(());
        };
        // Kustomize restores the object's identity after a patch. No option lets a patch change the namespace.
        for entry in api_version
            .into_iter()
            .chain(kind.filter(|_| !allows("allowKindChange")))
        {
            new.insert(entry);
        }
        if let Some(metadata) = new.get_or_insert("metadata", Value::map(patch.origin)) {
            metadata.remove("namespace");
            let namespace = namespace.filter(|entry| !entry.value.text().is_empty());
            for entry in namespace
                .into_iter()
                .chain(name.filter(|_| !allows("allowNameChange")))
            {
                metadata.insert(entry);
            }
        }
        resource.value = new;
        Ok(())
    }
}

/// Whether an entry that can be a path is YAML instead.
pub(super) fn is_inline(entry: &Value) -> bool {
    let text = entry.text();
    text.is_empty() || text.contains('\n') || text.starts_with('{')
}

/// Adds the part in which the most similar object differs.
fn explain_mismatch(error: Error, wanted: ResourceId<'_>, resources: &[BuildResource]) -> Error {
    let ids = || resources.iter().map(BuildResource::id);
    let loose = ResourceId {
        kind: wanted.kind,
        name: wanted.name,
        ..ResourceId::default()
    };
    let Some(found) = resources
        .iter()
        .find(|resource| resource.ids().any(|id| loose.selects(id)))
    else {
        let of_kind = ids().filter(|id| ResourceId { name: "", ..loose }.selects(*id));
        let error = error.suggest(wanted.name, of_kind.map(|id| id.name));
        return match ids()
            .find(|id| id.kind != wanted.kind && id.kind.eq_ignore_ascii_case(wanted.kind))
        {
            Some(id) => error.help(format!("did you mean kind `{}`?", id.kind)),
            None => error,
        };
    };
    let id = found.id();
    if !ids().any(|id| {
        ResourceId {
            name: "",
            namespace: "",
            ..wanted
        }
        .selects(id)
    }) {
        error.help(format!(
            "use the group and version of {id}: `{}`",
            found.value.text_of("apiVersion")
        ))
    } else if wanted.name.is_empty() || (ResourceId { name: "", ..wanted }).selects(id) {
        error
    } else if id.namespace.is_empty() {
        error.help(format!("remove `namespace`: {id} has none at this point"))
    } else {
        error.help(format!(
            "set `namespace: {}`, as {id} has at this point",
            id.namespace
        ))
    }
}
