//! Follows Flux and Argo CD objects from one starting point, in an order that the controllers could take.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::sync::Arc;

use rayon::prelude::*;

use super::{Renderer, Rendering, Repositories, Resource, Resources, paths};
use crate::span::Gap;

/// Limits for one starting point. An object can deploy copies of itself under ever new names.
const MAX_DEPTH: usize = 12;
const MAX_UNITS: usize = 10_000;

/// A rendering, and how it gets into a cluster.
#[derive(Clone, Debug)]
pub struct Unit {
    /// The objects.
    pub rendering: Arc<Rendering>,
    /// The Flux or Argo CD object that deploys it.
    pub owner: Option<Resource>,
    /// The index of the unit that has the owner. It is lower than the index of this one.
    pub parent: Option<usize>,
    /// The cluster that it is deployed to, unless that is the one of the starting point.
    pub destination: Option<Arc<str>>,
}

/// An object that is not rendered yet.
struct Pending {
    resource: Resource,
    parent: Option<usize>,
    depth: usize,
}

pub(super) struct Walk<'a> {
    renderer: &'a Renderer<'a>,
    repositories: Cow<'a, Repositories>,
    cluster: Resources,
    units: Vec<Unit>,
    pending: Vec<Pending>,
    /// The kind, name, file, cluster and namespace of each object that was found.
    seen: BTreeSet<[Arc<str>; 5]>,
}

impl<'a> Walk<'a> {
    pub(super) fn new(
        renderer: &'a Renderer<'a>,
        repositories: &'a Repositories,
        is_detached: bool,
    ) -> Self {
        let mut cluster = Resources::default();
        cluster.is_detached = is_detached;
        Self {
            renderer,
            repositories: Cow::Borrowed(repositories),
            cluster,
            units: Vec::new(),
            pending: Vec::new(),
            seen: BTreeSet::new(),
        }
    }

    /// Renders all that `resources` deploy. They are the objects of `first`, or else those of plain files.
    pub(super) fn run(
        mut self,
        first: Option<Arc<Rendering>>,
        mut resources: Vec<Resource>,
    ) -> Vec<Unit> {
        for resource in &resources {
            self.register(resource);
        }
        let directory = first.as_ref().and_then(|first| first.directory.as_deref());
        let consumed = self.bootstrap(&resources, directory);
        resources.retain(|resource| !consumed.contains(&resource.file));
        let first = first.filter(|first| {
            consumed.is_empty() || !first.inputs.iter().all(|file| consumed.contains(file))
        });
        let parent = first.is_some().then_some(self.units.len());
        self.units.extend(first.map(|rendering| Unit {
            rendering,
            owner: None,
            parent: None,
            destination: None,
        }));
        self.enqueue(resources, parent, 0);
        while let Some(rank) = self
            .pending
            .iter()
            .map(|next| self.rank(&next.resource))
            .min()
        {
            let (ready, waiting): (Vec<_>, _) = std::mem::take(&mut self.pending)
                .into_iter()
                .partition(|next| self.rank(&next.resource) == rank);
            self.pending = waiting;
            let rendered: Vec<_> = ready
                .par_iter()
                .map(|next| self.render(&next.resource))
                .collect();
            for (next, (rendering, resources)) in ready.into_iter().zip(rendered) {
                self.add(next, rendering, resources);
            }
        }
        self.units
    }

    /// Renders the objects that deploy their own file or kustomization, and returns the files that they cover.
    /// The cluster has the objects of those files as they are rendered, not as they are written.
    fn bootstrap(&mut self, resources: &[Resource], directory: Option<&str>) -> BTreeSet<Arc<str>> {
        let mut consumed = BTreeSet::new();
        for resource in resources
            .iter()
            .filter(|one| matches!(&*one.kind, "Kustomization" | "Application"))
        {
            let targets = self.repositories.targets(resource);
            if consumed.contains(&resource.file)
                || !targets.iter().any(|target| {
                    paths::relative(target, directory.unwrap_or(&resource.file)).is_some()
                })
            {
                continue;
            }
            let (rendering, mut found) = self.render(resource);
            let is_itself =
                |other: &Resource| other.kind == resource.kind && other.name == resource.name;
            if let Some(index) = found.iter().position(is_itself) {
                consumed.extend(rendering.consumed().iter().cloned());
                let resource = found.remove(index);
                self.seen.insert(self.identity(&resource, None));
                self.add(
                    Pending {
                        resource,
                        parent: None,
                        depth: 0,
                    },
                    rendering,
                    found,
                );
            }
        }
        consumed
    }

    /// Objects with a lower rank are rendered first: they might create what the others wait for.
    fn rank(&self, resource: &Resource) -> (bool, bool, bool) {
        let is_missing = |reference| self.cluster.find(&reference).is_none();
        (
            matches!(&*resource.kind, "HelmRelease" | "ApplicationSet"),
            resource.data_references().into_iter().any(is_missing),
            resource.source().is_some_and(is_missing),
        )
    }

    fn render(&self, resource: &Resource) -> (Arc<Rendering>, Vec<Resource>) {
        let rendering = self
            .renderer
            .resource(resource, &self.cluster, &self.repositories);
        let resources = Resource::in_rendering(&rendering);
        (rendering, resources)
    }

    fn add(&mut self, owner: Pending, mut rendering: Arc<Rendering>, mut resources: Vec<Resource>) {
        let children = resources.iter().filter(|one| one.deploys()).count();
        if children > 0 && (owner.depth >= MAX_DEPTH || self.seen.len() + children > MAX_UNITS) {
            let mut cut = Rendering {
                anchor: rendering.anchor,
                ..Rendering::default()
            };
            let reason =
                "not rendered: too many Flux or Argo CD objects deploy each other".to_owned();
            cut.output.files.clone_from(&rendering.output.files);
            cut.output
                .gaps
                .extend(cut.anchor.map(|location| Gap { location, reason }));
            (rendering, resources) = (Arc::new(cut), Vec::new());
        }
        let destination = owner
            .resource
            .destination()
            .or_else(|| self.destination(owner.parent));
        self.units.push(Unit {
            rendering,
            owner: Some(owner.resource),
            parent: owner.parent,
            destination,
        });
        for resource in &resources {
            self.register(resource);
        }
        self.enqueue(resources, Some(self.units.len() - 1), owner.depth + 1);
    }

    fn register(&mut self, resource: &Resource) {
        if resource.deploys() {
            self.repositories
                .to_mut()
                .learn(resource, self.renderer.files);
        } else {
            self.cluster.add(resource.clone());
        }
    }

    fn enqueue(&mut self, resources: Vec<Resource>, parent: Option<usize>, depth: usize) {
        for resource in resources.into_iter().filter(Resource::deploys) {
            if self.seen.insert(self.identity(&resource, parent)) {
                self.pending.push(Pending {
                    resource,
                    parent,
                    depth,
                });
            }
        }
    }

    fn identity(&self, resource: &Resource, parent: Option<usize>) -> [Arc<str>; 5] {
        let cluster = self.destination(parent).unwrap_or_default();
        [
            &resource.kind,
            &resource.name,
            &resource.file,
            &cluster,
            &resource.namespace,
        ]
        .map(Arc::clone)
    }

    fn destination(&self, unit: Option<usize>) -> Option<Arc<str>> {
        self.units[unit?].destination.clone()
    }
}
