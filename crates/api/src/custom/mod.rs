//! Validates custom resources against CRDs and built-in operator schemas.

mod compile;
mod format;
mod hint;
mod installed;
mod lower;
mod operators;
mod rules;
mod shapes;
mod transitions;
mod validate;
mod value;

use std::sync::{Arc, OnceLock};

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::span::Span;
use seaworthy_base::value::{Version, contains, near};
use seaworthy_yaml::{Document, Kind, Node, Tree};

use super::update::Refusal;
use super::{Fault, FaultKind};
pub(super) use compile::uncompiled;
use lower::Schemas;
pub use operators::{Operator, OperatorKind, ReferenceField};
pub(super) use validate::fault_of_default;

/// Mutating webhooks can add fields before schema validation.
const WEBHOOK: &str = "MutatingWebhookConfiguration";

/// Upper limit for different CRDs of one kind, which several charts might contain.
const MAX_CRDS_PER_KIND: usize = 4;

/// The kinds that the CRDs of a run define.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct CustomKinds {
    /// By API version and kind.
    kinds: FxHashMap<(String, String), Vec<Arc<CustomKind>>>,
    /// The API groups that have a mutating webhook, and the names of webhooks without a group.
    completed: FxHashSet<String>,
    /// The group and kind of every CRD, including CRDs whose schema cannot be used.
    declared: FxHashSet<(String, String)>,
    /// The operators that are installed from charts, with the oldest version that each installation allows.
    installed: FxHashSet<(&'static str, Version)>,
    /// The API versions of APIServices, whose kinds need no CRD.
    aggregated: FxHashSet<String>,
}

/// One version of a kind in one CRD.
#[derive(Debug)]
struct CustomKind {
    /// The text that defines it, shared with the tree that it was found in.
    text: Arc<str>,
    /// Its document in that text.
    span: Span,
    /// Its group, kind and version.
    name: KindName,
    /// The `deprecationWarning`, if the version is deprecated.
    deprecation: Option<Box<str>>,
    /// `None` if the schema is missing or too large.
    schemas: OnceLock<Option<Schemas>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct KindName {
    group: String,
    kind: String,
    version: String,
}

impl PartialEq for CustomKind {
    fn eq(&self, other: &Self) -> bool {
        self.name == other.name && self.document() == other.document()
    }
}

impl CustomKinds {
    /// Returns whether the text might contain a CRD, an APIService, a mutating webhook or an operator release, without parsing it.
    #[must_use]
    pub fn may_be_in(text: &str) -> bool {
        contains!(text, "CustomResourceDefinition")
            || contains!(text, WEBHOOK)
            || contains!(text, "APIService")
            || installed::might_be_in(text)
    }

    /// Returns whether no CRD with a usable version was found.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.kinds.is_empty()
    }

    /// Returns whether there is a CRD for the kind, in any version.
    #[must_use]
    pub fn declares(&self, group: &str, kind: &str) -> bool {
        !self.declared.is_empty() && self.declared.contains(&(group.to_owned(), kind.to_owned()))
    }

    /// Returns the oldest version of an operator that the files install. `operator` is a [`super::Lifecycle::server`].
    #[must_use]
    pub fn installed_version(&self, operator: &str) -> Option<Version> {
        let releases = self.installed.iter().filter(|(name, _)| *name == operator);
        releases.map(|(_, version)| *version).min()
    }

    /// Returns whether a CRD serves the kind in this API version.
    #[must_use]
    pub fn defines(&self, api_version: &str, kind: &str) -> bool {
        let name = || (api_version.to_owned(), kind.to_owned());
        !self.kinds.is_empty() && self.kinds.contains_key(&name())
    }

    /// Returns the kind of this API version that `name` is a typo of.
    #[must_use]
    pub fn nearly(&self, api_version: &str, name: &str) -> Option<&str> {
        let own = self.kinds.keys().filter(|(own, _)| own == api_version);
        let kinds = own.map(|(_, kind)| kind.as_str());
        kinds.filter(|kind| is_misspelled_kind(name, kind)).min()
    }

    /// Returns the most stable other API version that serves the kind and is not deprecated.
    #[must_use]
    pub fn served_in(&self, api_version: &str, kind: &str) -> Option<&str> {
        let (group, _) = api_version.split_once('/')?;
        let others = self.kinds.iter().filter(|((version, own), known)| {
            let is_of_group = version.split_once('/').is_some_and(|(of, _)| of == group);
            let is_going = known.iter().any(|kind| kind.deprecation.is_some());
            own == kind && is_of_group && version != api_version && !is_going
        });
        let versions = others.map(|((version, _), _)| version.as_str());
        versions.max_by_key(|version| stability(version))
    }

    /// Returns the CRD's warning if the version is deprecated. The warning can be empty.
    #[must_use]
    pub fn deprecation(&self, api_version: &str, kind: &str) -> Option<&str> {
        let key = || (api_version.to_owned(), kind.to_owned());
        let known = (!self.kinds.is_empty()).then(|| self.kinds.get(&key()))??;
        let mut said = known.iter().map(|kind| kind.deprecation.as_deref());
        let first = said.next()??;
        said.all(|other| other.is_some()).then_some(first)
    }

    /// Returns whether an APIService serves this `group/version`.
    #[must_use]
    pub fn is_aggregated(&self, api_version: &str) -> bool {
        self.aggregated.contains(api_version)
    }

    /// Adds the CRDs of a parsed text.
    pub fn add(&mut self, tree: &Tree) {
        for document in tree.documents() {
            self.add_document(tree.text(), document);
        }
    }

    fn add_document(&mut self, text: &Arc<str>, document: Document<'_>) {
        self.completed.extend(completed(document));
        for object in document.root().into_iter().flat_map(objects) {
            self.installed.extend(installed::releases(object));
            self.declared.extend(declared_kind(object));
            if object.has_text("kind", "APIService") {
                self.aggregated.insert(format!(
                    "{}/{}",
                    object.text_or_empty("/spec/group"),
                    object.text_or_empty("/spec/version")
                ));
            }
        }
        for (name, version) in versions(document) {
            self.add_kind(Arc::new(CustomKind {
                text: text.clone(),
                span: document.span(),
                name,
                deprecation: deprecation(version),
                schemas: OnceLock::new(),
            }));
        }
    }

    /// Adds the CRDs of another collection.
    pub fn merge(&mut self, others: Self) {
        self.completed.extend(others.completed);
        self.declared.extend(others.declared);
        self.installed.extend(others.installed);
        self.aggregated.extend(others.aggregated);
        others
            .kinds
            .into_values()
            .flatten()
            .for_each(|kind| self.add_kind(kind));
    }

    fn add_kind(&mut self, kind: Arc<CustomKind>) {
        let KindName {
            group,
            version,
            kind: name,
        } = &kind.name;
        let key = (format!("{group}/{version}"), name.clone());
        let known = self.kinds.entry(key).or_default();
        let is_new = known
            .iter()
            .all(|other| other.document() != kind.document());
        if is_new && known.len() < MAX_CRDS_PER_KIND {
            known.push(kind);
        }
    }

    /// Validates an object against its CRD, if there is one. If several CRDs differ, the one with the fewest errors applies.
    #[must_use]
    pub fn faults<'t>(
        &self,
        root: Node<'t>,
        api_version: &str,
        kind: &str,
        minor: u8,
    ) -> Vec<Fault<'t>> {
        if self.kinds.is_empty() {
            return Vec::new();
        }
        let key = (api_version.to_owned(), kind.to_owned());
        let known = self.kinds.get(&key).into_iter().flatten();
        let schemas = known.filter_map(|kind| kind.schemas.get_or_init(|| kind.lowered()).as_ref());
        let faults = schemas.map(|schemas| validate::faults(root, schemas, minor));
        let refused = |faults: &Vec<Fault<'_>>| {
            let refused = faults.iter().filter(|fault| fault.problem.is_refused());
            refused.count()
        };
        let mut faults = faults.min_by_key(refused).unwrap_or_default();
        let group = group_of(api_version);
        // The name of a webhook ends in the group that it is for: `webhook.pipeline.tekton.dev`.
        if self.completed.iter().any(|of| of.ends_with(group)) {
            faults.retain(|fault| !matches!(fault.problem, FaultKind::Missing(_)));
        }
        faults
    }

    /// Returns the transition rules that an update fails. With several CRDs, the most permissive one applies.
    #[must_use]
    pub fn failed_transitions<'t>(
        &self,
        old: Node<'t>,
        new: Node<'t>,
        api_version: &str,
        kind: &str,
    ) -> Vec<Refusal<'t>> {
        let known = self
            .kinds
            .get(&(api_version.to_owned(), kind.to_owned()))
            .into_iter()
            .flatten();
        let schemas = known.filter_map(|kind| kind.schemas.get_or_init(|| kind.lowered()).as_ref());
        let refusals = schemas.map(|schemas| {
            Some(transitions::refusals(
                old,
                new,
                schemas,
                schemas.rules.as_ref()?,
            ))
        });
        refusals
            .map(Option::unwrap_or_default)
            .min_by_key(Vec::len)
            .unwrap_or_default()
    }
}

impl CustomKind {
    fn document(&self) -> &str {
        self.text.get(self.span.range()).unwrap_or_default()
    }

    fn lowered(&self) -> Option<Schemas> {
        let tree = Tree::from_yaml(self.document());
        let mut documents = tree.documents();
        documents.find_map(|document| {
            let mut versions = versions(document).into_iter();
            let (_, version) = versions.find(|(name, _)| *name == self.name)?;
            let has_status = version.at("/subresources/status").is_some();
            Schemas::lowered(version.at("/schema/openAPIV3Schema")?, has_status)
        })
    }
}

/// Returns the API group; empty for the core group.
pub(super) fn group_of(api_version: &str) -> &str {
    api_version.split_once('/').map_or("", |(group, _)| group)
}

/// Returns a sort key that orders alpha before beta before stable versions.
fn stability(api_version: &str) -> (bool, bool, &str) {
    (
        !api_version.contains("alpha"),
        !api_version.contains("beta"),
        api_version,
    )
}

/// Returns whether `kind` is `known` with a typo. Kinds that differ in an acronym (`VMAgent`, `VLAgent`) are distinct.
fn is_misspelled_kind(kind: &str, known: &str) -> bool {
    let mut differences = kind.bytes().zip(known.bytes()).filter(|(a, b)| a != b);
    let is_acronym = |(a, b): (u8, u8)| a.is_ascii_uppercase() && b.is_ascii_uppercase();
    let is_sibling = differences.next().is_some_and(is_acronym) && differences.next().is_none();
    near::is_typo(kind, known) && !is_sibling
}

/// Returns the group and kind that the object defines, if it is a CRD of any API version.
fn declared_kind(object: Node<'_>) -> Option<(String, String)> {
    let text = |pointer| Some(object.at(pointer)?.text().into_owned());
    let name = (text("/spec/group")?, text("/spec/names/kind")?);
    (text("/kind")? == "CustomResourceDefinition").then_some(name)
}

fn deprecation(version: Node<'_>) -> Option<Box<str>> {
    let is_deprecated = version.bool_at("deprecated") == Some(true);
    let words = version.text_at("deprecationWarning");
    is_deprecated.then(|| words.unwrap_or_default().into())
}

/// Returns the served versions of the document's CRDs.
fn versions(document: Document<'_>) -> Vec<(KindName, Node<'_>)> {
    let root = document.root().filter(|_| document.error().is_none());
    let mut found = Vec::new();
    for object in root.into_iter().flat_map(objects) {
        let Some(spec) = definition(object) else {
            continue;
        };
        let text = |pointer: &str| spec.at(pointer).and_then(Node::as_str);
        let (Some(group), Some(kind)) = (text("/group"), text("/names/kind")) else {
            continue;
        };
        for version in spec.items_at("versions") {
            let is_served = version.bool_at("served") != Some(false);
            let Some(name) = version
                .get("name")
                .and_then(Node::as_str)
                .filter(|_| is_served)
            else {
                continue;
            };
            let name = KindName {
                group: group.to_string(),
                kind: kind.to_string(),
                version: name.into_owned(),
            };
            found.push((name, version));
        }
    }
    found
}

/// Returns the API groups of the document's mutating webhooks. For a webhook without rules, returns its name.
fn completed(document: Document<'_>) -> Vec<String> {
    let root = document.root().filter(|_| document.error().is_none());
    let mut found = Vec::new();
    for object in root.into_iter().flat_map(objects) {
        if object.get("kind").is_none_or(|kind| kind.text() != WEBHOOK) {
            continue;
        }
        for webhook in object.items_at("webhooks") {
            let rules = webhook.items_at("rules");
            let groups = rules.flat_map(|rule| rule.items_at("apiGroups"));
            let groups: Vec<_> = groups.collect();
            let name = webhook.get("name").filter(|_| groups.is_empty());
            found.extend(
                groups
                    .into_iter()
                    .chain(name)
                    .map(|group| group.text().into_owned()),
            );
        }
    }
    found
}

/// The object itself, or the items of a list.
fn objects(root: Node<'_>) -> Vec<Node<'_>> {
    match root
        .get("items")
        .filter(|items| items.kind() == Kind::Sequence)
    {
        Some(items) => items.items().collect(),
        None => vec![root],
    }
}

/// Returns the `spec` if the object is a usable CRD.
fn definition(object: Node<'_>) -> Option<Node<'_>> {
    let is_one = object.get("kind")?.as_str()? == "CustomResourceDefinition"
        && object.get("apiVersion")?.as_str()?.as_ref() == "apiextensions.k8s.io/v1";
    // `v1` forbids disabling pruning.
    let prunes = object.bool_at("/spec/preserveUnknownFields") != Some(true);
    let spec = object.get("spec")?;
    (is_one && prunes).then_some(spec)
}
