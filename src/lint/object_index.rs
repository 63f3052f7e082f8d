//! Checks "not found" findings against the whole project: another set, an operator or a script can create the object.

use std::collections::HashSet;

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::budget::MAX_COMPARED;
use seaworthy_base::finding::{Confidence, Finding, ObjectName, Severity};
use seaworthy_base::value::near;
use seaworthy_model::ObjectSet;
use seaworthy_model::graph::{OBJECT_STORE_HOST, TLS_HOST};
use seaworthy_project::source::Scripts;

/// The objects of all sets, and what else can create objects.
#[derive(Clone, Debug, Default)]
pub(super) struct ObjectIndex {
    /// Group, kind, namespace and name of each object, each followed by NUL. Most runs never look anything up.
    objects: String,
    /// Namespaces in which operators and releases create objects. The empty name is for those without a namespace.
    open_namespaces: FxHashSet<String>,
    /// Whether an ApplicationSet deploys to namespaces that a template decides.
    is_open_everywhere: bool,
    scripts: Scripts,
    /// The objects that Flux or Argo CD deploys. Only a comparison fills it in.
    pub(super) deployed: FxHashSet<ObjectName>,
}

/// The indexed objects, prepared for lookups.
#[derive(Default)]
struct Lookup<'i> {
    /// Group, kind, namespace and name. Each object is also listed with `None` as its namespace.
    names: FxHashSet<(&'i str, &'i str, Option<&'i str>, &'i str)>,
    /// Names by group, kind and namespace.
    neighbors: FxHashMap<[&'i str; 3], Vec<&'i str>>,
}

impl ObjectIndex {
    /// Indexes the objects of a set, including those that they create.
    pub(super) fn of(set: &ObjectSet<'_>) -> Self {
        let mut index = Self::default();
        set.graph().existing(|object| {
            let namespace = object.namespace.unwrap_or_default();
            for field in [object.group, object.kind, namespace, object.name] {
                index
                    .objects
                    .push_str(if memchr::memchr(0, field.as_bytes()).is_some() {
                        "?"
                    } else {
                        field
                    });
                index.objects.push('\0');
            }
        });
        let open = set.graph().open_namespaces();
        index.open_namespaces = open
            .map(|name| name.unwrap_or_default().into_owned())
            .collect();
        index.is_open_everywhere = index.open_namespaces.iter().any(|name| name.contains("{{"));
        for (_, root) in set.plain_documents() {
            index.scripts.add_text(root.raw());
        }
        index
    }

    /// An index of scripts, without objects.
    pub(super) fn from_scripts(scripts: Scripts) -> Self {
        Self {
            scripts,
            ..Self::default()
        }
    }

    /// Adds the contents of another index.
    pub(super) fn add(&mut self, other: Self) {
        self.objects.push_str(&other.objects);
        self.open_namespaces.extend(other.open_namespaces);
        self.is_open_everywhere |= other.is_open_everywhere;
        self.scripts.add(other.scripts);
        self.deployed.extend(other.deployed);
    }

    /// Returns those of the objects that exist.
    pub(super) fn select<'o>(
        &self,
        objects: impl Iterator<Item = &'o ObjectName> + Clone,
    ) -> HashSet<ObjectName> {
        let lookup = Lookup::of(
            &self.objects,
            &objects.clone().map(|object| &*object.kind).collect(),
        );
        objects
            .filter(|object| lookup.contains(object))
            .cloned()
            .collect()
    }

    /// Whether Flux or Argo CD deploys the object.
    pub(super) fn is_deployed(&self, object: &ObjectName) -> bool {
        self.deployed.contains(object)
    }

    /// Drops the findings about a missing object that exists, and sets the confidence of the others.
    pub(super) fn keep_missing(&self, findings: &mut Vec<Finding>) {
        let missing = findings
            .iter()
            .filter_map(|finding| finding.facts.absent.clone());
        let missing: Vec<_> = missing.collect();
        if missing.is_empty() {
            return;
        }
        let lookup = Lookup::of(
            &self.objects,
            &missing.iter().map(|object| &*object.kind).collect(),
        );
        let has_tls_in_front = lookup.names.contains(&("", TLS_HOST, None, "*"));
        findings.retain_mut(|finding| {
            let Some(object) = finding.facts.absent.clone() else {
                return true;
            };
            self.weigh(finding, &object, &lookup);
            lookup.contains(&object) == (object.kind == OBJECT_STORE_HOST)
                && (object.kind != TLS_HOST || !has_tls_in_front)
        });
        let proven = findings
            .iter()
            .filter(|finding| finding.confidence > Confidence::Possible);
        let scripted = self
            .scripts
            .created(proven.filter_map(|finding| finding.facts.absent.as_deref()));
        for finding in findings {
            if finding
                .facts
                .absent
                .as_deref()
                .is_some_and(|object| scripted.contains(object))
            {
                finding.confidence = Confidence::Possible;
            }
        }
    }

    /// An operator in another set makes a finding doubtful. A near miss in another set makes it likely.
    fn weigh(&self, finding: &mut Finding, object: &ObjectName, lookup: &Lookup<'_>) {
        if finding.confidence == Confidence::Certain || finding.severity == Severity::Info {
            return;
        }
        if self.open_namespaces.contains(&object.namespace) {
            finding.confidence = Confidence::Possible;
        } else if let Some(name) = lookup.near_miss(object) {
            finding.confidence = Confidence::Likely;
            finding.message = format!("{}; did you mean `{name}`?", finding.message);
        } else if self.is_open_everywhere {
            finding.confidence = Confidence::Possible;
        }
    }
}

impl<'i> Lookup<'i> {
    fn of(objects: &'i str, kinds: &FxHashSet<&str>) -> Self {
        let mut lookup = Self::default();
        let mut fields = objects.split('\0');
        while let [Some(group), Some(kind), Some(namespace), Some(name)] =
            std::array::from_fn(|_| fields.next())
        {
            if kinds.contains(kind) && lookup.names.insert((group, kind, Some(namespace), name)) {
                lookup.names.insert((group, kind, None, name));
                lookup
                    .neighbors
                    .entry([group, kind, namespace])
                    .or_default()
                    .push(name);
            }
        }
        lookup
    }

    /// An object without a namespace can be in any.
    fn contains(&self, object: &ObjectName) -> bool {
        let is_in = |namespace| {
            self.names
                .contains(&(group(object), &*object.kind, namespace, &*object.name))
        };
        match &*object.namespace {
            "" => is_in(None),
            namespace => is_in(Some(namespace)) || is_in(Some("")),
        }
    }

    fn near_miss(&self, object: &ObjectName) -> Option<String> {
        let names = self
            .neighbors
            .get(&[group(object), &object.kind, &object.namespace])?;
        let mut names = names.iter().take(MAX_COMPARED);
        names
            .find(|name| near::is_typo(&object.name, name))
            .map(|name| (*name).to_owned())
    }
}

fn group(object: &ObjectName) -> &str {
    let group = object.api_version.split_once('/');
    group.map_or("", |(group, _)| group)
}
