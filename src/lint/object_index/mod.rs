//! Checks "not found" findings against the whole project: another set, an operator or a script can create the object.

mod lookup;

use std::cell::LazyCell;
use std::collections::HashSet;
use std::hash::BuildHasher;
use std::sync::Arc;

use rustc_hash::{FxBuildHasher, FxHashMap, FxHashSet};
use seaworthy_base::budget::MAX_COMPARED_EACH;
use seaworthy_base::finding::{Confidence, Finding, ObjectName, Severity};
use seaworthy_model::ObjectSet;
use seaworthy_model::graph::{
    MissingReason, OBJECT_STORE_HOST, ObjectRef, TLS_HOST, is_gitops_kind,
};
use seaworthy_project::source::Scripts;

use super::file_set::FileSet;
use super::rendered::SetRendering;
use super::source_map::SourceMap;
use super::{Input, unlisted};
use lookup::{Lookup, MANAGED, group};

/// Several missing objects are still exceptions if the project defines this many of their kind for each.
const DEFINED_FOR_EACH_MISSING: usize = 3;

/// The objects of all sets, and what else can create objects.
#[derive(Clone, Debug, Default)]
pub(super) struct ObjectIndex {
    /// Group, kind, namespace, name and origin of each object, each followed by NUL. Most runs never look anything up.
    objects: String,
    /// Namespaces in which operators and releases create objects. The empty name is for those without a namespace.
    open_namespaces: FxHashSet<String>,
    /// Whether an ApplicationSet deploys to namespaces that a template decides.
    is_open_everywhere: bool,
    scripts: Scripts,
    /// The objects that Flux or Argo CD deploys. Only a comparison fills it in.
    deployed: FxHashSet<ObjectName>,
    /// The hashes of the texts of unlisted files.
    unlisted: FxHashSet<u64>,
    /// The kustomization that omits each unlisted file.
    omitted_by: FxHashMap<Arc<str>, Arc<str>>,
    /// The files of the builds of each set that misses an object.
    builds: FxHashMap<MissingKey, Vec<Arc<FxHashSet<Arc<str>>>>>,
    /// What their own sets know about missing objects.
    reasons: FxHashMap<MissingKey, MissingReason>,
    /// The missing objects that would be defined here if their neighbors are. [`Self::keep_missing`] keeps those whose neighbors are.
    exceptions: FxHashSet<MissingKey>,
}

/// A missing object, and the file that refers to it.
type MissingKey = (Arc<ObjectName>, Arc<str>);

impl ObjectIndex {
    /// Indexes the objects of a set, including those that they create.
    pub(super) fn of(set: &ObjectSet<'_>, file_set: &FileSet, inputs: &[Input]) -> Self {
        let (mut index, graph) = (Self::default(), set.graph());
        let files = file_set.unlisted.iter();
        for (source, file) in files.clone() {
            let path = inputs[source.0 as usize].path.clone();
            index.omitted_by.insert(path, file.kustomization.clone());
        }
        let files: FxHashMap<_, _> = files
            .map(|(source, _)| (*source, &inputs[source.0 as usize]))
            .collect();
        let texts = files.values().filter_map(|file| file.text.as_deref().ok());
        index.unlisted = texts.map(|text| FxBuildHasher.hash_one(text)).collect();
        let is_managed = !set.appliers.is_empty() && graph.manages_itself();
        graph.existing(|object, manifest| {
            let file = manifest.and_then(|manifest| {
                let file = files.get(&manifest.source)?;
                unlisted::is_for_deployment(manifest).then_some(&*file.path)
            });
            let origin = file.unwrap_or(if is_managed { MANAGED } else { "" });
            let namespace = object.namespace.unwrap_or_default();
            for field in [object.group, object.kind, namespace, object.name, origin] {
                let has_nul = memchr::memchr(0, field.as_bytes()).is_some();
                index.objects.push_str(if has_nul { "?" } else { field });
                index.objects.push('\0');
            }
        });
        index.open_namespaces = graph
            .open_namespaces()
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

    /// Records what a set knows about the objects that its findings miss.
    pub(super) fn add_findings(
        &mut self,
        set: &ObjectSet<'_>,
        file_set: &FileSet,
        findings: &[Finding],
    ) {
        let shown = findings.iter().filter(|it| it.severity > Severity::Info);
        let files = file_set.parts.iter().flat_map(SetRendering::files);
        let files = LazyCell::new(|| Arc::new(files.cloned().collect::<FxHashSet<_>>()));
        for key in shown.filter_map(key).collect::<FxHashSet<_>>() {
            self.builds.insert(key.clone(), vec![Arc::clone(&files)]);
            let object = &*key.0;
            let namespace = Some(&*object.namespace).filter(|name| !name.is_empty());
            let wanted = ObjectRef::new((group(object), &object.kind), namespace, &object.name);
            let reason = set.graph().absence(wanted);
            if set.graph().belongs_here(wanted) {
                self.exceptions.insert(key.clone());
            }
            if let Some(reason @ (MissingReason::Managed | MissingReason::Elsewhere(_))) = reason {
                self.reasons.insert(key, reason);
            }
        }
    }

    /// Records which objects of a set Flux or Argo CD deploys.
    pub(super) fn add_deployed(&mut self, set: &ObjectSet<'_>, map: &SourceMap<'_>) {
        let deployed = set.objects.iter().filter(|it| map.is_deployed(it.source));
        self.deployed.extend(deployed.map(|it| it.full_name()));
    }

    /// Adds the contents of another index.
    pub(super) fn add(&mut self, other: Self) {
        self.objects.push_str(&other.objects);
        self.open_namespaces.extend(other.open_namespaces);
        self.is_open_everywhere |= other.is_open_everywhere;
        self.scripts.add(other.scripts);
        self.deployed.extend(other.deployed);
        self.unlisted.extend(other.unlisted);
        self.omitted_by.extend(other.omitted_by);
        for (key, builds) in other.builds {
            self.builds.entry(key).or_default().extend(builds);
        }
        self.reasons.extend(other.reasons);
        self.exceptions.extend(other.exceptions);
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

    /// Whether an unlisted file has this text.
    pub(super) fn has_unlisted(&self, text: &str) -> bool {
        self.unlisted.contains(&FxBuildHasher.hash_one(text))
    }

    /// Whether the project defines the neighbors of the object that a finding misses.
    pub(super) fn is_exception(&self, finding: &Finding) -> bool {
        key(finding).is_some_and(|key| self.exceptions.contains(&key))
    }

    /// Drops the findings about a missing object that exists, and sets the confidence of the others.
    pub(super) fn keep_missing(&mut self, findings: &mut Vec<Finding>) {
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
        findings.retain_mut(|finding| {
            key(finding).is_none_or(|key| self.is_missing(finding, &key, &lookup))
        });
        let mut exceptions = self.find_exceptions(findings, &lookup);
        let proven = findings
            .iter()
            .filter(|finding| finding.confidence > Confidence::Possible)
            .filter_map(|finding| finding.facts.absent.as_deref());
        let scripted = self
            .scripts
            .created(proven.chain(exceptions.iter().map(|(object, _)| &**object)));
        exceptions.retain(|(object, _)| !scripted.contains(object));
        self.exceptions = exceptions;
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

    /// Returns whether the finding holds in the whole project, and adds the evidence that the project has.
    fn is_missing(&self, finding: &mut Finding, key: &MissingKey, lookup: &Lookup<'_>) -> bool {
        let (object, reason) = (&*key.0, self.reasons.get(key));
        if object.kind == TLS_HOST && lookup.has_name(TLS_HOST, "*") {
            return false;
        }
        // Flux is bootstrapped once for each cluster, so two sets that manage themselves are two clusters.
        if reason == Some(&MissingReason::Managed)
            && group(object).ends_with(".fluxcd.io")
            && lookup.is_only_managed(object)
            && finding.confidence == Confidence::Certain
        {
            finding.message += "; only another cluster has it";
            return true;
        }
        let unlisted = lookup.unlisted(object, &key.1);
        if lookup.contains(object) || unlisted.is_empty() {
            self.weigh(finding, object, reason.is_some(), lookup);
            return lookup.contains(object) == (object.kind == OBJECT_STORE_HOST);
        }
        // Listing the file helps only if its kustomization is deployed together with the reference.
        let would_help = |file: &str| {
            let builds = self.builds.get(key).into_iter().flatten();
            let mut builds = builds.take(MAX_COMPARED_EACH);
            let kustomization = self.omitted_by.get(file);
            kustomization.is_some_and(|it| builds.any(|files| files.contains(it)))
        };
        let mut files = unlisted.iter().filter(|_| !finding.only_in.is_empty());
        let Some((file, _)) = files.find(|(file, is_meant)| *is_meant && would_help(file)) else {
            return false;
        };
        let (kind, name) = (&object.kind, &object.name);
        finding.message = format!("{kind} `{name}` is only in `{file}`, which nothing lists");
        finding.help = Some("add that file to the `resources` of its kustomization".into());
        finding.confidence = finding.confidence.max(Confidence::Likely);
        true
    }

    /// An operator in another set makes a finding doubtful. A near miss in another set makes it likely.
    fn weigh(
        &self,
        finding: &mut Finding,
        object: &ObjectName,
        has_reason: bool,
        lookup: &Lookup<'_>,
    ) {
        if finding.confidence == Confidence::Certain || finding.severity == Severity::Info {
            return;
        }
        let is_core = group(object).is_empty();
        let can_be_created =
            !is_gitops_kind(group(object), &object.kind) && (is_core || !has_reason);
        let is_open = can_be_created && self.open_namespaces.contains(&object.namespace);
        // Without a namespace, a similar Secret or Service can be that of any other application.
        let is_anywhere = is_core && object.namespace.is_empty();
        let near = lookup.near_miss(object);
        if let Some(name) = near.filter(|_| !(is_open && is_anywhere)) {
            finding.confidence = Confidence::Likely;
            finding.message = format!("{}; did you mean `{name}`?", finding.message);
        } else if is_open || can_be_created && self.is_open_everywhere {
            finding.confidence = Confidence::Possible;
        }
    }

    /// The missing objects whose neighbors the project defines.
    ///
    /// The neighbors of a ConfigMap, Secret, claim or account are those of its namespace, or else of its rendering. For other kinds,
    /// they are all objects of the kind.
    fn find_exceptions(&self, findings: &[Finding], lookup: &Lookup<'_>) -> FxHashSet<MissingKey> {
        let mut by_neighborhood: FxHashMap<_, Vec<MissingKey>> = FxHashMap::default();
        for finding in findings
            .iter()
            .filter(|it| it.facts.purpose.is_production())
        {
            let Some(object) = &finding.facts.absent else {
                continue;
            };
            let place = match &*object.namespace {
                _ if !is_local(object) => "",
                "" => finding.only_in.first().map_or("", |name| name),
                namespace => namespace,
            };
            let keys = by_neighborhood.entry((group(object), &object.kind, place));
            keys.or_default().extend(key(finding));
        }
        let mut all: Vec<_> = by_neighborhood.into_values().collect();
        all.retain(|keys| {
            let missing: FxHashSet<_> = keys.iter().map(|(object, _)| &object.name).collect();
            keys.first().is_some_and(|(object, _)| {
                let defined = lookup.count_like(object);
                missing.len() == 1 && defined > 0
                    || !is_local(object) && missing.len() * DEFINED_FOR_EACH_MISSING <= defined
            })
        });
        let keys = all.into_iter().flatten();
        keys.filter(|key| self.exceptions.contains(key)).collect()
    }
}

/// Whether objects of this kind belong to one application.
fn is_local(object: &ObjectName) -> bool {
    group(object).is_empty() && object.kind != "Namespace"
}

fn key(finding: &Finding) -> Option<MissingKey> {
    Some((finding.facts.absent.clone()?, finding.place.path.clone()))
}
