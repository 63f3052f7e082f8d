//! Follows Flux and Argo CD objects from one starting point, in an order that the controllers could take.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::sync::Arc;

use rayon::prelude::*;
use seaworthy_base::budget::Amount;

use super::shares::{self, Identity, StartBudget};
use super::{Renderer, Rendering, Repositories, Resource, Resources, paths};

/// Limits for one starting point. An object can deploy copies of itself under ever new names.
const MAX_DEPTH: usize = 12;
const MAX_UNITS: usize = 10_000;

/// A rendering, and how it gets into a cluster.
#[derive(Clone, Debug)]
pub struct RenderingNode {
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
    share: Amount,
}

/// The result of rendering a [`Pending`] object.
struct PendingResult {
    rendering: Arc<Rendering>,
    resources: Vec<Resource>,
    /// The budget for what `resources` deploy.
    left: Amount,
}

pub(super) struct GitOpsWalk<'a> {
    renderer: &'a Renderer<'a>,
    account: &'a StartBudget,
    repositories: Cow<'a, Repositories>,
    cluster: Resources,
    units: Vec<RenderingNode>,
    pending: Vec<Pending>,
    /// Each object that was found.
    seen: BTreeSet<Identity>,
}

impl<'a> GitOpsWalk<'a> {
    pub(super) fn new(
        renderer: &'a Renderer<'a>,
        account: &'a StartBudget,
        repositories: &'a Repositories,
        is_detached: bool,
    ) -> Self {
        let mut cluster = Resources::default();
        cluster.is_detached = is_detached;
        Self {
            renderer,
            account,
            repositories: Cow::Borrowed(repositories),
            cluster,
            units: Vec::new(),
            pending: Vec::new(),
            seen: BTreeSet::new(),
        }
    }

    /// Renders all that `resources` deploy. They are the objects of `first`, or else those of plain files. They divide `budget`.
    pub(super) fn run(
        mut self,
        first: Option<Arc<Rendering>>,
        mut resources: Vec<Resource>,
        budget: Amount,
    ) -> Vec<RenderingNode> {
        for resource in &resources {
            self.register(resource);
        }
        let directory = first.as_ref().and_then(|first| first.directory.as_deref());
        let consumed = self.bootstrap(&resources, directory, budget);
        resources.retain(|resource| !consumed.contains(&resource.file));
        let first = first.filter(|first| {
            consumed.is_empty() || !first.inputs.iter().all(|file| consumed.contains(file))
        });
        let parent = first.is_some().then_some(self.units.len());
        self.units.extend(first.map(|rendering| RenderingNode {
            rendering,
            owner: None,
            parent: None,
            destination: None,
        }));
        self.enqueue(resources, parent, 0, budget);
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
            let rendered: Vec<_> = ready.par_iter().map(|next| self.render(next)).collect();
            for (next, rendered) in ready.into_iter().zip(rendered) {
                self.add(next, rendered);
            }
        }
        self.units
    }

    /// Renders the objects that deploy their own file or kustomization, and returns the files that they cover.
    /// The cluster has the objects of those files as they are rendered, not as they are written.
    fn bootstrap(
        &mut self,
        resources: &[Resource],
        directory: Option<&str>,
        budget: Amount,
    ) -> BTreeSet<Arc<str>> {
        let might_deploy_itself = |resource: &&Resource| {
            let own = directory.unwrap_or(&resource.file);
            let contains_own = |target: &String| paths::relative(target, own).is_some();
            matches!(&*resource.kind, "Kustomization" | "Application")
                && self.repositories.targets(resource).iter().any(contains_own)
        };
        let resources: Vec<_> = resources.iter().filter(might_deploy_itself).collect();
        let shares = shares::by_file(budget, resources.iter().map(|one| &*one.file));
        let mut consumed = BTreeSet::new();
        for (resource, share) in resources.into_iter().zip(shares) {
            if consumed.contains(&resource.file) {
                continue;
            }
            let mut owner = Pending {
                resource: resource.clone(),
                parent: None,
                depth: 0,
                share,
            };
            let mut rendered = self.render(&owner);
            let is_itself =
                |other: &Resource| other.kind == resource.kind && other.name == resource.name;
            if let Some(index) = rendered.resources.iter().position(is_itself) {
                consumed.extend(rendered.rendering.consumed().iter().cloned());
                owner.resource = rendered.resources.remove(index);
                self.seen.insert(self.identity(&owner.resource, None));
                self.add(owner, rendered);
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

    fn render(&self, next: &Pending) -> PendingResult {
        let identity = self.identity(&next.resource, next.parent);
        let (rendering, left) = self.account.pay(identity, next.share, |budget| {
            self.renderer
                .resource(&next.resource, &self.cluster, &self.repositories, budget)
        });
        PendingResult {
            resources: Resource::in_rendering(&rendering),
            rendering,
            left,
        }
    }

    fn add(&mut self, owner: Pending, rendered: PendingResult) {
        let PendingResult {
            mut rendering,
            mut resources,
            left,
        } = rendered;
        let children = resources.iter().filter(|one| one.deploys()).count();
        if children > 0 && (owner.depth >= MAX_DEPTH || self.seen.len() + children > MAX_UNITS) {
            let reason = "not rendered: too many Flux or Argo CD objects deploy each other";
            (rendering, resources) = (Arc::new(rendering.to_gap(reason)), Vec::new());
        }
        let destination = owner
            .resource
            .destination()
            .or_else(|| self.destination(owner.parent));
        self.units.push(RenderingNode {
            rendering,
            owner: Some(owner.resource),
            parent: owner.parent,
            destination,
        });
        for resource in &resources {
            self.register(resource);
        }
        self.enqueue(resources, Some(self.units.len() - 1), owner.depth + 1, left);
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

    fn enqueue(
        &mut self,
        mut resources: Vec<Resource>,
        parent: Option<usize>,
        depth: usize,
        budget: Amount,
    ) {
        resources.retain(|resource| {
            resource.deploys() && {
                let identity = self.identity(resource, parent);
                self.seen.insert(identity)
            }
        });
        let shares = shares::by_file(budget, resources.iter().map(|one| &*one.file));
        let pending = |(resource, share)| Pending {
            resource,
            parent,
            depth,
            share,
        };
        self.pending
            .extend(resources.into_iter().zip(shares).map(pending));
    }

    fn identity(&self, resource: &Resource, parent: Option<usize>) -> Identity {
        let cluster = self.destination(parent).unwrap_or_default();
        Identity {
            file: resource.file.clone(),
            object: [
                &resource.kind,
                &resource.name,
                &cluster,
                &resource.namespace,
            ]
            .map(Arc::clone),
        }
    }

    fn destination(&self, unit: Option<usize>) -> Option<Arc<str>> {
        self.units[unit?].destination.clone()
    }
}
