//! Finds the sources of a release's values, in order of increasing precedence.

use std::borrow::Cow;

use rustc_hash::FxHashMap;
use seaworthy_base::budget::MAX_COMPARED_EACH;
use seaworthy_base::span::{Location, SourceId};
use seaworthy_yaml::{Kind, Node};

use super::merge::{MergedContent, MergedValue, ValuesBudget, typed};
use super::{ChartValues, NodeOrigin};
use crate::release::own_values;
use crate::roles::{chart_of, source_of};
use crate::{Object, ObjectSet};

/// The values files of a set, by the entries of `valueFiles` in Argo CD Applications that refer to them.
pub type ValuesFiles = FxHashMap<String, SourceId>;

/// One source of values.
#[derive(Clone, Debug)]
pub(super) enum ValuesSource<'t> {
    Nodes(SourceId, Node<'t>),
    /// Values embedded in a string.
    Text(SourceId, Node<'t>),
    Setting(SetValue<'t>),
    /// Unreadable values that are assumed to override nothing, such as credentials in a Secret.
    Hidden,
    /// Unreadable values that might override anything.
    Unread,
}

/// A single value, as in `--set`.
#[derive(Clone, Debug)]
pub(super) struct SetValue<'t> {
    path: Cow<'t, str>,
    source: SourceId,
    /// The node that sets it.
    node: Node<'t>,
    /// The value, if known.
    text: Option<Cow<'t, str>>,
    is_string: bool,
}

impl ChartValues {
    /// Merges the layers. Values below an unread layer are unknown.
    pub(super) fn merged(layers: Vec<ValuesSource<'_>>, budget: &mut ValuesBudget) -> Self {
        let mut is_whole = true;
        let mut all: Option<MergedValue> = None;
        for layer in layers {
            let next = match layer {
                ValuesSource::Hidden => {
                    is_whole = false;
                    continue;
                }
                ValuesSource::Unread => None,
                ValuesSource::Nodes(source, node) => {
                    MergedValue::from_node(source, node, budget).map(Some)
                }
                ValuesSource::Text(source, scalar) => {
                    MergedValue::from_text(source, scalar, budget)
                }
                ValuesSource::Setting(setting) => Some(Some(setting.value())),
            };
            let merged = match (next, all.take()) {
                (Some(Some(next)), Some(below)) => next.over(below, budget).map(Some),
                (Some(next), below) => Some(next.or(below)),
                (None, _) => None,
            };
            is_whole &= merged.is_some();
            all = merged.flatten();
        }
        Self::of(all.as_ref(), is_whole)
    }
}

impl SetValue<'_> {
    fn value(&self) -> MergedValue {
        let origin = NodeOrigin {
            location: Location {
                source: self.source,
                span: self.node.span().first_line(self.node.source_text()),
            },
            node: self.node.id(),
        };
        let content = self.text.as_deref().map(|text| match self.is_string {
            true => MergedContent::Text(vec![(text.to_owned(), None)]),
            false => typed(text, origin),
        });
        MergedValue::from_setting(&self.path, content, origin)
    }
}

/// The maximum length of a single value, in bytes.
const MAX_BYTES: usize = 4096;

/// The objects and files that releases can refer to.
pub(super) struct ValuesSources<'s, 't> {
    files: &'s ValuesFiles,
    /// ConfigMaps and k3s HelmChartConfigs, by kind, name and namespace. An unknown namespace is empty.
    objects: FxHashMap<(&'s str, &'s str, &'s str), Vec<&'s Object<'t>>>,
    plain: FxHashMap<SourceId, Node<'t>>,
}

impl<'s, 't> ValuesSources<'s, 't> {
    pub(super) fn new(set: &'s ObjectSet<'t>, files: &'s ValuesFiles) -> Self {
        let mut index = Self {
            files,
            objects: FxHashMap::default(),
            plain: FxHashMap::default(),
        };
        if !set.objects.iter().any(|object| chart_of(object).is_some()) {
            return index;
        }
        for object in &set.objects {
            if object.is("", "ConfigMap") || object.is("helm.cattle.io", "HelmChartConfig") {
                let namespace = object.namespace.as_deref().unwrap_or_default();
                let key = (&*object.kind, &*object.name, namespace);
                index.objects.entry(key).or_default().push(object);
            }
        }
        if !files.is_empty() {
            // Helm reads only the first document.
            for (source, root) in set.plain_documents() {
                index.plain.entry(source).or_insert(root);
            }
        }
        index
    }

    /// Returns the layers of a release; `None` if it has only inline values.
    pub(super) fn layers(&self, object: &Object<'t>) -> Option<Vec<ValuesSource<'t>>> {
        chart_of(object)?;
        let layers = match &*object.kind {
            "HelmRelease" => self.flux_layers(object),
            "HelmChart" => self.k3s_layers(object),
            _ => self.argo_layers(object),
        };
        let is_own = matches!(layers[..], [] | [ValuesSource::Nodes(..)]);
        (!is_own).then_some(layers)
    }

    /// References apply in order, and inline values take precedence:
    /// <https://fluxcd.io/flux/components/helm/helmreleases/#values>.
    fn flux_layers(&self, object: &Object<'t>) -> Vec<ValuesSource<'t>> {
        let spec = object.root.get("spec");
        let files = spec.and_then(|spec| spec.at("/chart/spec/valuesFiles"));
        let files = files.into_iter().flat_map(Node::items);
        // These files are in the chart. `values.yaml` has only its defaults.
        let mut layers: Vec<_> = files
            .filter(|file| file.text() != "values.yaml")
            .map(|_| ValuesSource::Unread)
            .take(1)
            .collect();
        let named = spec.and_then(|spec| spec.get("valuesFrom")).into_iter();
        layers.extend(
            named
                .flat_map(Node::items)
                .map(|one| self.named(object, one)),
        );
        layers.extend(own_values(object).map(|own| ValuesSource::Nodes(object.source, own)));
        layers
    }

    /// The values in a ConfigMap or Secret that a release of Flux names.
    fn named(&self, object: &Object<'t>, named: Node<'t>) -> ValuesSource<'t> {
        let text = |key| named.get(key).map(Node::text);
        let name = text("name").unwrap_or_default();
        let key = text("valuesKey").unwrap_or("values.yaml".into());
        let found = match text("kind").as_deref() {
            Some("ConfigMap") => self.in_config_map(object, &name, &key),
            _ => None,
        };
        let Some(path) = named.get("targetPath") else {
            return match found {
                Some(found) => found,
                None if text("kind").as_deref() == Some("Secret") => ValuesSource::Hidden,
                None => ValuesSource::Unread,
            };
        };
        let value = match found {
            Some(ValuesSource::Text(_, value)) if value.raw().len() <= MAX_BYTES => {
                Some(value.text())
            }
            _ => None,
        };
        ValuesSource::Setting(SetValue {
            path: path.text(),
            source: object.source,
            node: path,
            text: value,
            is_string: false,
        })
    }

    /// Returns the value of a key, if exactly one ConfigMap has the name.
    fn in_config_map(
        &self,
        object: &Object<'t>,
        name: &str,
        key: &str,
    ) -> Option<ValuesSource<'t>> {
        let written =
            places(object).filter_map(|place| self.objects.get(&("ConfigMap", name, place)));
        let mut all = written.flatten().take(MAX_COMPARED_EACH).filter_map(|map| {
            let value = map.root.get("data")?.get(key)?;
            Some(ValuesSource::Text(map.source, value))
        });
        all.next().filter(|_| all.next().is_none())
    }

    fn file(&self, source: SourceId) -> Option<ValuesSource<'t>> {
        let root = *self.plain.get(&source)?;
        (root.kind() == Kind::Mapping).then_some(ValuesSource::Nodes(source, root))
    }

    /// In increasing precedence: `valuesContent`, a HelmChartConfig of the same name, and `set`
    /// (<https://github.com/k3s-io/helm-controller/blob/master/pkg/controllers/chart/chart.go>).
    fn k3s_layers(&self, object: &Object<'t>) -> Vec<ValuesSource<'t>> {
        let content = |object: &Object<'t>| {
            let text = object.root.at("/spec/valuesContent")?;
            Some(ValuesSource::Text(object.source, text))
        };
        let configs = places(object)
            .filter_map(|place| self.objects.get(&("HelmChartConfig", &*object.name, place)));
        let config = configs
            .flatten()
            .take(MAX_COMPARED_EACH)
            .find_map(|config| content(config));
        let secrets = object.root.at("/spec/valuesSecrets");
        let settings = object.root.entries_at("/spec/set").map(|value| {
            ValuesSource::Setting(SetValue {
                path: value.key_text().unwrap_or_default(),
                source: object.source,
                node: value,
                text: Some(value.text()),
                is_string: value.is_str() && !matches!(&*value.text(), "true" | "false" | "null"),
            })
        });
        let files = content(object).into_iter().chain(config);
        files
            .chain(secrets.map(|_| ValuesSource::Hidden))
            .chain(settings)
            .collect()
    }

    /// In increasing precedence: `valueFiles`, `valuesObject` or else `values`, and `parameters`
    /// (<https://argo-cd.readthedocs.io/en/stable/user-guide/helm/>).
    fn argo_layers(&self, object: &Object<'t>) -> Vec<ValuesSource<'t>> {
        let helm = source_of(object).and_then(|source| source.get("helm"));
        let items = |key| {
            let list = helm.and_then(|helm| helm.get(key)).into_iter();
            list.flat_map(Node::items)
        };
        let files = items("valueFiles").filter(|file| file.text() != "values.yaml");
        let files = files.map(|file| {
            let named = self.files.get(&*file.text());
            let found = named.and_then(|named| self.file(*named));
            found.unwrap_or(ValuesSource::Unread)
        });
        let text = helm.and_then(|helm| helm.get("values"));
        let own = match own_values(object) {
            Some(own) => Some(ValuesSource::Nodes(object.source, own)),
            None => text.map(|text| ValuesSource::Text(object.source, text)),
        };
        let setting = |parameter: Node<'t>, is_known: bool| {
            let value = parameter.get("value");
            Some(ValuesSource::Setting(SetValue {
                path: parameter.get("name")?.text(),
                source: object.source,
                node: value.or_else(|| parameter.get("path")).unwrap_or(parameter),
                text: is_known.then(|| value.map(Node::text).unwrap_or_default()),
                is_string: parameter.is_true("forceString"),
            }))
        };
        let settings = items("parameters").filter_map(|one| setting(one, true));
        let of_files = items("fileParameters").filter_map(|one| setting(one, false));
        let mut layers: Vec<_> = files.chain(own).collect();
        layers.extend(settings.chain(of_files));
        layers
    }
}

/// Returns the namespaces to search: that of the release, and the empty one.
fn places<'o>(object: &'o Object<'_>) -> impl Iterator<Item = &'o str> {
    let own = object.namespace.as_deref().filter(|own| !own.is_empty());
    own.into_iter().chain([""])
}
