//! What Flux and Argo CD, and the releases that they install, add to the knowledge about missing objects.

use std::borrow::Cow;

use rustc_hash::FxHashSet;
use seaworthy_yaml::Node;

use super::{Graph, ObjectRef, products};
use crate::change::Deployer;
use crate::{ChartRelease, Object, ObjectSet, chart_name};

/// Longer chains of objects that deploy each other are not rendered.
const MAX_DEPTH: usize = 16;

/// Whether people write the objects of a kind, and charts and operators do not add them unasked: those of Flux, the projects of
/// Argo CD, and namespaces.
#[must_use]
pub fn is_gitops_kind(group: &str, kind: &str) -> bool {
    // The controllers of Flux create these two.
    group.ends_with(".toolkit.fluxcd.io") && !matches!(kind, "HelmChart" | "ExternalArtifact")
        || matches!(
            (group, kind),
            ("argoproj.io", "AppProject") | ("", "Namespace")
        )
}

/// The hints at what the objects that could not be rendered create.
#[derive(Debug, Default)]
pub(super) struct UnreadOutput<'t> {
    /// The names of the objects that deploy a directory.
    deployers: FxHashSet<Cow<'t, str>>,
    /// The kinds of the manifests that are embedded in values and custom resources.
    kinds: FxHashSet<&'t str>,
    /// The words in the values of releases.
    words: FxHashSet<&'t str>,
    /// The namespaces that those values set.
    namespaces: FxHashSet<Cow<'t, str>>,
    /// Whether a chart with unknown values is installed in the namespace of Argo CD.
    might_have_projects: bool,
    manages_itself: bool,
}

impl<'s, 't> Graph<'s, 't> {
    /// Whether the set has the configuration of Flux or Argo CD itself, and so all that they deploy to the cluster.
    #[must_use]
    pub fn manages_itself(self) -> bool {
        self.unread().manages_itself
    }

    /// Returns the object from which the deployment of the object at `index` starts; `None` if that one deploys itself.
    #[must_use]
    pub fn first_deployer(self, index: usize) -> Option<usize> {
        first_deployer(self.set, index)
    }

    /// Whether the values of a release, or a manifest inside a custom resource, might ask for the object.
    #[must_use]
    pub fn is_hinted_at(self, wanted: ObjectRef<'_>) -> bool {
        let unread = self.unread();
        match wanted.kind {
            kind if is_gitops_kind(wanted.group, kind) && unread.kinds.contains(kind) => true,
            "Namespace" => unread.namespaces.contains(wanted.name),
            // The sources of Flux are named after applications, which all values mention.
            _ if wanted.group.ends_with(".fluxcd.io") => false,
            _ => unread.words.contains(wanted.name),
        }
    }

    /// Whether all objects of this GitOps kind that the cluster gets are in the set.
    pub(super) fn has_all_of(self, wanted: ObjectRef<'_>) -> bool {
        let unread = self.unread();
        unread.manages_itself
            && !self.has_unknown_objects()
            && !(wanted.kind == "AppProject" && unread.might_have_projects)
    }

    /// Whether an object with this name deploys a directory that could not be rendered.
    pub(super) fn is_unread_deployer(self, name: &str) -> bool {
        self.unread().deployers.contains(name)
    }

    fn unread(self) -> &'s UnreadOutput<'t> {
        self.index.unread.get_or_init(|| UnreadOutput::of(self.set))
    }
}

fn first_deployer(set: &ObjectSet<'_>, index: usize) -> Option<usize> {
    let applier = |index: &usize| set.appliers.get(&set.objects[*index].source).copied();
    let chain = std::iter::successors(Some(index), applier).take(MAX_DEPTH + 1);
    let (depth, first) = chain.enumerate().last()?;
    (depth < MAX_DEPTH).then_some(first)
}

impl<'t> UnreadOutput<'t> {
    fn of(set: &ObjectSet<'t>) -> Self {
        let mut read: FxHashSet<_> = set.appliers.values().copied().collect();
        read.retain(|index| !set.incomplete.contains_key(&Some(*index)));
        let applications = set.of_kind("argoproj.io", "Application");
        let of_argo: FxHashSet<_> = applications.map(|(_, it)| &it.namespace).collect();
        let mut unread = Self::default();
        for (index, object) in set.indexed() {
            let is_deployer = Deployer::of(index, object).is_some();
            unread.manages_itself |= is_deployer && first_deployer(set, index).is_none()
                || !set.appliers.is_empty() && installs_flux(object);
            if read.contains(&index) {
                continue;
            }
            let release = ChartRelease::of(object);
            if is_deployer && release.is_none() {
                unread.deployers.insert(object.name.clone());
            }
            if is_deployer && release.as_ref().is_none_or(|release| !release.is_whole) {
                let target = object.root.text_at("/spec/destination/namespace");
                unread.might_have_projects |= target.is_some() && of_argo.contains(&target);
            }
            match release {
                Some(release) => unread.add_release(&release),
                None if products::open_namespace(object).is_some() => {
                    unread.add_kinds(object.root.get("spec").map_or("", Node::raw));
                }
                None => {}
            }
        }
        unread
    }

    fn add_release(&mut self, release: &ChartRelease<'t>) {
        // <https://github.com/fluxcd-community/helm-charts/tree/main/charts/flux2-sync>
        if release.chart == "flux2-sync" {
            self.kinds.extend(["GitRepository", "Kustomization"]);
        }
        // An alias repeats values that were already read.
        let Some(values) = release.values.filter(|values| values.alias().is_none()) else {
            return;
        };
        self.add_kinds(values.raw());
        let is_separator = |c: char| !c.is_alphanumeric() && !matches!(c, '-' | '.' | '_');
        self.words.extend(values.raw().split(is_separator));
        let is_namespace = |value: &Node<'_>| {
            value
                .key_text()
                .is_some_and(|key| key.contains("namespace") || key.contains("Namespace"))
        };
        let namespaces = values.scalars_within().filter(is_namespace);
        self.namespaces.extend(namespaces.map(Node::text));
    }

    fn add_kinds(&mut self, text: &'t str) {
        // Monitoring lists the kinds of Flux without their API version.
        let has_flux = text.contains(".toolkit.fluxcd.io/v");
        let kinds = text.split("kind: ").skip(1);
        let kinds = kinds.filter_map(|rest| rest.split(|c: char| !c.is_alphanumeric()).next());
        self.kinds
            .extend(kinds.filter(|kind| has_flux || matches!(*kind, "AppProject" | "Namespace")));
    }
}

/// The Flux Operator takes the place of `flux bootstrap`: <https://fluxoperator.dev/docs/crd/fluxinstance/>.
fn installs_flux(object: &Object<'_>) -> bool {
    object.is("fluxcd.controlplane.io", "FluxInstance")
        || chart_name(object).is_some_and(|chart| chart == "flux-instance")
}
