//! The charts of one release and their values: aliases, conditions, tags, `import-values` and globals.

use super::chart::Package;
use super::context::Context;
use super::dependency::ChartDependency;
use super::template::{GoData, GoMap, GoMapEntry, GoValue, MapKind, WrittenContent};
use super::values::{merge_layers, underlay};
use super::{Error, ErrorKind, HelmVersion};

/// A chart as it takes part in a release. With aliases, one package has several instances.
pub(super) struct Instance<'a> {
    pub name: &'a str,
    pub package: &'a Package,
    pub children: Vec<Instance<'a>>,
    /// The entries of `dependencies` that are enabled.
    pub dependencies: Vec<&'a ChartDependency>,
    defaults: &'a GoMap<'a>,
}

impl<'a> Instance<'a> {
    /// The enabled charts, and the values of the root chart, which contain those of the others.
    pub(super) fn resolve(context: &Context<'a>) -> Result<(Self, &'a GoMap<'a>), Error> {
        let package = &context.chart.root;
        let mut root = Self::new(context, package, &package.name)?;
        if let Some(layers) = &context.release.default_values {
            root.defaults = merge_layers(context, layers)?;
        }
        let values = merge_layers(context, &context.release.values)?;
        let has_switches = root.any_dependency(&["condition", "tags"]);
        if has_switches {
            let all = context.heap.copy_map(values);
            root.coalesce(context, all, false)?;
            root.remove_disabled(all, &[all]);
        }
        root.import_values(context)?;
        root.coalesce(context, values, false)?;
        Ok((root, values))
    }

    fn new(context: &Context<'a>, package: &'a Package, name: &'a str) -> Result<Self, Error> {
        // Aliases multiply at each level.
        context.spend(1000 + 20 * (package.templates.len() + package.other_files.len()))?;
        let declared = &package.dependencies;
        // If the version of a subchart does not match, Helm still renders it, under its own name and without the alias.
        let others = package
            .children
            .iter()
            .filter(|child| !declared.iter().any(|dependency| dependency.accepts(child)));
        let named = declared.iter().filter_map(|dependency| {
            Some((
                package
                    .children
                    .iter()
                    .find(|child| dependency.accepts(child))?,
                &dependency.key,
            ))
        });
        let children = others
            .map(|child| (child, &child.name))
            .chain(named)
            .map(|(child, name)| Self::new(context, child, name));
        Ok(Self {
            name,
            package,
            children: children.collect::<Result<_, _>>()?,
            dependencies: declared.iter().collect(),
            defaults: merge_layers(context, package.values.as_slice())?,
        })
    }

    fn any_dependency(&self, keys: &[&str]) -> bool {
        self.dependencies
            .iter()
            .any(|dependency| keys.iter().any(|key| dependency.entry.get(key).is_some()))
            || self.children.iter().any(|child| child.any_dependency(keys))
    }

    /// `tag_sources` are the values of the root chart, followed by the defaults of the subcharts down to this one.
    fn remove_disabled(&mut self, values: &'a GoMap<'a>, tag_sources: &[&'a GoMap<'a>]) {
        self.dependencies.retain(|dependency| {
            let tag = |name: String| {
                tag_sources
                    .iter()
                    .find_map(|values| values.get("tags")?.as_map()?.get(&name))?
                    .as_bool()
            };
            // Helm's `processDependencyTags` enables a dependency if any tag is true, so `max` prefers `true`.
            let by_tags = dependency
                .entry
                .items_at("tags")
                .iter()
                .filter_map(|name| tag(name.text()))
                .max();
            // Helm trims only the whole list: in `a, b`, the second path starts with a space and matches nothing.
            let by_condition = dependency
                .entry
                .text_at("condition")
                .trim()
                .split(',')
                .find_map(|path| values.at(path)?.as_bool());
            let is_enabled = by_condition.or(by_tags).unwrap_or(true);
            self.children
                .retain(|child| is_enabled || child.name != dependency.key);
            is_enabled
        });
        for child in &mut self.children {
            if let Some(values) = values.get(child.name).and_then(|values| values.as_map()) {
                child.remove_disabled(values, &[tag_sources, &[child.defaults]].concat());
            }
        }
    }

    /// Extends the defaults by those of the subcharts and by what is imported from them. The user's values play no part.
    fn import_values(&mut self, context: &Context<'a>) -> Result<(), Error> {
        self.children
            .iter_mut()
            .try_for_each(|child| child.import_values(context))?;
        if self.dependencies.is_empty() {
            return Ok(());
        }
        let heap = context.heap;
        let (all, imported) = (heap.empty_map(), heap.empty_map());
        self.coalesce(context, all, true)?;
        for dependency in &self.dependencies {
            for import in dependency.entry.items_at("import-values") {
                let (child, parent) = match &import.content {
                    WrittenContent::Str(name, _) => (format!("exports.{name}"), ".".to_owned()),
                    _ => (import.text_at("child"), import.text_at("parent")),
                };
                if let Some(table) = all
                    .at(&format!("{}.{child}", dependency.key))
                    .and_then(|table| table.as_map())
                {
                    let keys = parent.rsplit('.').filter(|_| parent != ".").take(30);
                    let nested = keys.fold(heap.copy_map(table), |inner, key| {
                        heap.map(
                            MapKind::Any,
                            [GoMapEntry::new(heap.alloc_str(key), inner.into())],
                        )
                    });
                    underlay(imported, nested, true);
                }
                context.spend(1)?;
            }
        }
        underlay(all, imported, true);
        self.defaults = all;
        Ok(())
    }

    /// Adds the defaults of this chart and its subcharts to `values`.
    fn coalesce(
        &self,
        context: &Context<'a>,
        values: &'a GoMap<'a>,
        keeps_nulls: bool,
    ) -> Result<(), Error> {
        context.spend(1)?;
        let is_v4 = context.release.helm_version == HelmVersion::V4;
        for default in context.heap.copy_map(self.defaults).snapshot() {
            let own = values.get(default.key);
            // A null for a subchart must survive until it meets the subchart's own defaults.
            let keeps_inner_nulls = keeps_nulls
                || own.is_some() && self.children.iter().any(|child| child.name == default.key);
            if is_v4 && !keeps_inner_nulls {
                remove_nulls(default.value);
            }
            match own {
                // Helm 4 drops a default that is `null`. Helm 3 keeps the key.
                None if is_v4 && !keeps_nulls && default.value.is_nil() => {}
                None => values.insert(default),
                Some(own) if own.is_nil() && !keeps_nulls => values.remove(default.key),
                Some(own) => {
                    if let Some((own, default)) = own.as_map().zip(default.value.as_map()) {
                        underlay(own, default, keeps_inner_nulls);
                    }
                }
            }
        }
        for child in &self.children {
            let own = section(context, values, child.name).ok_or_else(|| {
                let place = values
                    .entry(child.name)
                    .and_then(|entry| context.locate(entry.key_source));
                Error::new(
                    ErrorKind::Values,
                    format!(
                        "type mismatch on {}: the values of a subchart must be a mapping",
                        child.name
                    ),
                    place,
                )
            })?;
            copy_globals(context, own, values);
            child.coalesce(context, own, keeps_nulls)?;
        }
        Ok(())
    }
}

/// The mapping under a key, which is added if it is absent. `None` if the key holds something else.
pub(super) fn section<'a>(
    context: &Context<'a>,
    values: &GoMap<'a>,
    key: &'a str,
) -> Option<&'a GoMap<'a>> {
    if values.get(key).is_none() {
        values.insert(GoMapEntry::new(key, context.heap.empty_map().into()));
    }
    values.get(key)?.as_map()
}

fn copy_globals<'a>(context: &Context<'a>, child: &GoMap<'a>, parent: &GoMap<'a>) -> Option<()> {
    let inherited = parent
        .get("global")
        .map_or(Some(context.heap.empty_map()), |global| global.as_map())?;
    let globals = section(context, child, "global")?;
    for entry in inherited.snapshot() {
        match (
            entry.value.as_map(),
            globals.get(entry.key).map(|own| own.as_map()),
        ) {
            // Helm's `coalesceGlobals` warns and keeps the subchart's value if only one side is a mapping.
            (Some(_), Some(None)) | (None, Some(Some(_))) => {}
            (None, _) => globals.insert(entry),
            (Some(table), own) => {
                // The copy is shallow, as in Helm.
                let copy = context.heap.map(MapKind::Any, table.snapshot());
                if let Some(own) = own.flatten() {
                    underlay(copy, own, true);
                }
                globals.insert(GoMapEntry {
                    value: GoData::Map(copy).at(entry.value.source),
                    ..entry
                });
            }
        }
    }
    Some(())
}

fn remove_nulls(value: GoValue<'_>) {
    let Some(map) = value.as_map() else { return };
    for entry in map.snapshot() {
        if entry.value.is_nil() {
            map.remove(entry.key);
        }
        remove_nulls(entry.value);
    }
}
