//! The fields of a kustomization file and their types. Names match in any case, as in Go's JSON decoder.

use super::{Builder, NoteKind, Result, Value, ValueContent};
use FieldShape::{Any, Boolean, Integer, List, Record, Text, TextMap};

/// Whether a kustomization can have this top-level field.
#[must_use]
pub fn is_field(key: &str) -> bool {
    fields(KUSTOMIZATION).any(|(name, _)| name.eq_ignore_ascii_case(key))
}

#[derive(Clone, Copy)]
pub(super) enum FieldShape {
    Any,
    Text,
    Boolean,
    Integer,
    TextMap,
    List(&'static FieldShape),
    /// Each row lists the fields of one shape, with spaces between them.
    Record(&'static [(&'static str, FieldShape)]),
}

const TEXTS: FieldShape = List(&Text);
const SELECTOR: FieldShape = Record(&[(
    "group version kind name namespace labelSelector annotationSelector",
    Text,
)]);
const FIELD_SPECS: FieldShape = List(&Record(&[
    ("group version kind path", Text),
    ("create", Boolean),
]));
const IMAGE: FieldShape = Record(&[("name newName newTag tagSuffix digest", Text)]);
const REPLICA: FieldShape = Record(&[("name", Text), ("count", Integer)]);
const GENERATOR_OPTIONS: FieldShape = Record(&[
    ("labels annotations", TextMap),
    ("disableNameSuffixHash immutable", Boolean),
]);
const CONFIG_MAP: FieldShape = Record(&[
    ("name namespace behavior env", Text),
    ("literals files envs", TEXTS),
    ("options", GENERATOR_OPTIONS),
]);
const SECRET: FieldShape = Record(&[
    ("name namespace behavior env type", Text),
    ("literals files envs", TEXTS),
    ("options", GENERATOR_OPTIONS),
]);
const PATCH_OPTIONS: FieldShape = Record(&[("allowNameChange allowKindChange", Boolean)]);
const PATCH: FieldShape = Record(&[
    ("path patch", Text),
    ("target", SELECTOR),
    ("options", PATCH_OPTIONS),
]);
const LABELS: FieldShape = Record(&[
    ("pairs", TextMap),
    ("includeSelectors includeTemplates", Boolean),
    ("fields", FIELD_SPECS),
]);
const FIELD_OPTIONS: FieldShape = Record(&[
    ("delimiter encoding", Text),
    ("index", Integer),
    ("create", Boolean),
]);
const SOURCE: FieldShape = Record(&[
    ("group version kind name namespace fieldPath", Text),
    ("options", FIELD_OPTIONS),
]);
const TARGET: FieldShape = Record(&[
    ("select", SELECTOR),
    ("reject", List(&SELECTOR)),
    ("fieldPaths", TEXTS),
    ("options", FIELD_OPTIONS),
]);
pub(super) const REPLACEMENT: FieldShape = Record(&[
    ("path sourceValue", Text),
    ("source", SOURCE),
    ("targets", List(&TARGET)),
]);
const OBJECT_REFERENCE: FieldShape =
    Record(&[("apiVersion group version kind name namespace", Text)]);
const VAR: FieldShape = Record(&[
    ("name", Text),
    ("objref", OBJECT_REFERENCE),
    ("fieldref", Record(&[("fieldPath", Text)])),
]);
const METADATA: FieldShape = Record(&[("name namespace", Text), ("labels annotations", TextMap)]);
const SORT_OPTIONS: FieldShape = Record(&[
    ("order", Text),
    (
        "legacySortOptions",
        Record(&[("orderFirst orderLast", TEXTS)]),
    ),
]);
const HELM_CHART: FieldShape = Record(&[
    ("name version repo releaseName namespace", Text),
    ("valuesFile valuesMerge kubeVersion nameTemplate", Text),
    ("additionalValuesFiles apiVersions", TEXTS),
    ("includeCRDs skipHooks skipTests debug devel", Boolean),
    ("valuesInline", Any),
]);
const KUSTOMIZATION: FieldShape = Record(&[
    ("apiVersion kind namePrefix nameSuffix namespace", Text),
    ("resources bases components crds configurations", TEXTS),
    ("generators transformers validators", TEXTS),
    ("patchesStrategicMerge buildMetadata", TEXTS),
    ("openapi commonLabels commonAnnotations", TextMap),
    ("metadata", METADATA),
    ("labels", List(&LABELS)),
    ("patches patchesJson6902", List(&PATCH)),
    ("images imageTags", List(&IMAGE)),
    ("replacements", List(&REPLACEMENT)),
    ("replicas", List(&REPLICA)),
    ("vars", List(&VAR)),
    ("sortOptions", SORT_OPTIONS),
    ("configMapGenerator", List(&CONFIG_MAP)),
    ("secretGenerator", List(&SECRET)),
    ("generatorOptions", GENERATOR_OPTIONS),
    ("helmGlobals", Record(&[("chartHome configHome", Text)])),
    ("helmCharts", List(&HELM_CHART)),
    ("helmChartInflationGenerator", List(&Any)),
]);
const NAME_REFERENCE: FieldShape =
    Record(&[("group version kind", Text), ("fieldSpecs", FIELD_SPECS)]);
/// A file of `configurations`.
pub(super) const CONFIGURATION: FieldShape = Record(&[
    ("namePrefix nameSuffix namespace varReference", FIELD_SPECS),
    ("commonLabels labels templateLabels", FIELD_SPECS),
    ("commonAnnotations images replicas", FIELD_SPECS),
    ("nameReference", List(&NAME_REFERENCE)),
]);
/// The fields of all built-in generators and transformers.
pub(super) const PLUGIN: FieldShape = Record(&[
    ("path patch patches jsonOp prefix suffix", Text),
    ("paths literals files envs", TEXTS),
    ("labels annotations", TextMap),
    ("target", SELECTOR),
    ("fieldSpecs", FIELD_SPECS),
    ("imageTag", IMAGE),
    ("replica", REPLICA),
    ("replacements", List(&REPLACEMENT)),
]);

/// Each deprecated field, what to do about it, and the field that its items are appended to.
const DEPRECATED: [(&str, &str, &str); 7] = [
    ("bases", "move the entries to `resources`", "resources"),
    ("imageTags", "rename it to `images`", "images"),
    (
        "commonLabels",
        "use `labels` with `pairs` and `includeSelectors: true`",
        "",
    ),
    (
        "patchesStrategicMerge",
        "use `patches` with a `path` for each file",
        "",
    ),
    ("patchesJson6902", "move the entries to `patches`", ""),
    ("vars", "use `replacements`", ""),
    ("helmChartInflationGenerator", "use `helmCharts`", ""),
];

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Strictness {
    Strict,
    /// Ignores unknown fields, and accepts numbers and booleans as strings.
    Lenient,
}

impl Builder<'_> {
    /// Checks a kustomization, and returns it with every field under its current, correctly spelled name.
    pub(super) fn check_kustomization(&mut self, mut file: Value) -> Result<Value> {
        self.check_shape(&mut file, KUSTOMIZATION, Strictness::Strict)?;
        for (field, help, successor) in DEPRECATED {
            let Some(old) = file
                .entry(field)
                .filter(|old| !old.value.is_null())
                .cloned()
            else {
                continue;
            };
            let mistake = self.error(
                old.origin,
                format!("kustomization field `{field}` is deprecated"),
            );
            self.note(NoteKind::DeprecatedField, mistake.help(help));
            if !successor.is_empty() {
                let items = [file.items_of(successor), old.value.items()].concat();
                file.set(successor, Value::list(items, old.origin));
            }
        }
        let mut set = file
            .entries()
            .iter()
            .filter(|entry| !entry.value.is_scalar() || !entry.value.text().is_empty());
        if set.all(|entry| matches!(&*entry.key, "apiVersion" | "kind")) {
            let error = self.error(
                file.get("kind").unwrap_or(&file).origin,
                "kustomization is empty",
            );
            return Err(error.help("list its `resources`, or set `resources: []`"));
        }
        let expected = match file.non_empty("kind") {
            Some(kind) if kind.text() == "Component" => "kustomize.config.k8s.io/v1alpha1",
            Some(kind) if kind.text() != "Kustomization" => {
                return self.fail(kind, "`kind` must be `Kustomization` or `Component`");
            }
            _ => "kustomize.config.k8s.io/v1beta1",
        };
        match file.non_empty("apiVersion") {
            Some(version) if version.text() != expected => {
                self.fail(version, format!("`apiVersion` must be `{expected}`"))
            }
            _ => Ok(file),
        }
    }

    /// Checks the types in a value, and corrects the case of its keys.
    pub(super) fn check_shape(
        &self,
        value: &mut Value,
        shape: FieldShape,
        strictness: Strictness,
    ) -> Result {
        match shape {
            _ if value.is_null() => Ok(()),
            Any => Ok(()),
            Text if value.is_scalar() => {
                let is_right = value.is_string() || strictness == Strictness::Lenient;
                self.expect(is_right, value, "a string")
                    .map_err(|error| error.help("put the value in quotes"))
            }
            Text => self.expect(false, value, "a string"),
            Boolean => self.expect(value.type_name() == "a boolean", value, "a boolean"),
            Integer => self.expect(value.type_name() == "a number", value, "a number"),
            TextMap => {
                self.expect(value.is_map(), value, "a mapping")?;
                value
                    .children_mut()
                    .try_for_each(|text| self.check_shape(text, Text, strictness))
            }
            List(items) => {
                self.expect(value.is_list(), value, "a list")?;
                value
                    .children_mut()
                    .try_for_each(|item| self.check_shape(item, *items, strictness))
            }
            Record(fields)
                if value.is_string() && fields.iter().any(|(names, _)| *names == "target") =>
            {
                let message = "kustomize 5 no longer accepts a string as a patch entry";
                self.fail(value, message).map_err(|error| {
                    error.help(
                        "write `path:` before a file name, or `patch:` before an inline patch",
                    )
                })
            }
            Record(_) => {
                let ValueContent::Map(entries) = &mut value.data else {
                    return self.expect(false, value, "a mapping");
                };
                for entry in entries {
                    let field =
                        fields(shape).find(|(name, _)| name.eq_ignore_ascii_case(&entry.key));
                    if let Some((name, shape)) = field {
                        entry.key = name.into();
                        self.check_shape(&mut entry.value, shape, strictness)?;
                    } else if strictness == Strictness::Strict {
                        let error =
                            self.error(entry.origin, format!("unknown field `{}`", entry.key));
                        return Err(error.suggest(&entry.key, fields(shape).map(|(name, _)| name)));
                    }
                }
                Ok(())
            }
        }
    }
}

fn fields(shape: FieldShape) -> impl Iterator<Item = (&'static str, FieldShape)> {
    let rows = if let Record(rows) = shape { rows } else { &[] };
    rows.iter()
        .flat_map(|&(names, shape)| names.split(' ').map(move |name| (name, shape)))
}
