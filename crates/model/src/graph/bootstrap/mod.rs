//! The start-up dependencies of an empty cluster. Hard dependencies are images, volumes, Secrets, certificates, sources, operators
//! and admission. Addresses in a pod's configuration are soft dependencies.

mod admission;
mod images;
mod names;
mod operators;
mod secrets;
mod sources;
mod storage;

use std::cell::OnceCell;

use seaworthy_base::finding::Confidence;

use super::cycles::{GraphEdge, cycles, cycles_with_soft_link};
use super::{End, Graph};
use crate::HopKind;
pub use names::AddressIndex;

/// The type of a dependency, ordered from easiest to hardest to remove.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Need {
    /// It is pulled from a registry.
    Image,
    /// It is read from a server.
    Source,
    /// It does not start without a Secret.
    Secret,
    /// A Secret is filled from a store.
    Store,
    /// It does not start without a certificate, or is one that an issuer signs.
    Certificate,
    /// It reads its data from a server.
    Server,
    /// Its pods are refused until a webhook answers.
    Admission,
    /// Its configuration contains the target's address.
    Name,
    /// It refers to a source object.
    Reads,
    /// It waits until another is applied.
    Order,
    /// It keeps its data on volumes of a driver.
    Storage,
    /// An operator reconciles it.
    Operator,
}

/// A start-up dependency between two objects.
#[derive(Clone, Debug)]
pub struct Dependency<'t> {
    /// The index of the dependent object.
    pub from: usize,
    /// The index of the object that it waits for.
    pub to: usize,
    /// The type of dependency.
    pub need: Need,
    /// The evidence, in order; at least one step.
    pub steps: Vec<Step<'t>>,
    /// The confidence in the dependency.
    pub confidence: Confidence,
}

/// One location on the path from an object to its dependency.
#[derive(Clone, Copy, Debug)]
pub struct Step<'t> {
    /// The location.
    pub end: End<'t>,
    /// The meaning of the step, used for all but the first.
    pub says: StepKind,
}

/// The meaning of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepKind {
    /// The reference that causes the dependency.
    Need,
    /// The storage class of a claim.
    Class,
    /// A hop from an address to its workload.
    Way(HopKind),
}

/// A cycle of objects that wait for each other.
#[derive(Debug)]
pub struct DependencyCycle<'t> {
    /// The edges in order, starting with the one that is easiest to remove.
    pub dependencies: Vec<Dependency<'t>>,
}

impl<'t> Graph<'_, 't> {
    /// Returns one cycle per group of mutually dependent objects. A cycle has at most one soft dependency.
    #[must_use]
    pub fn bootstrap_cycles(self) -> Vec<DependencyCycle<'t>> {
        let nodes = self.set.objects.len();
        let mut bootstrap = Bootstrap::new(self);
        bootstrap.find_hard();
        let hard: Vec<_> = bootstrap.found.iter().map(link).collect();
        bootstrap.find_soft();
        let soft: Vec<_> = bootstrap.found[hard.len()..].iter().map(link).collect();
        let found = cycles(nodes, &hard);
        let with_one = cycles_with_soft_link(nodes, &hard, &soft);
        let cycles = found.into_iter().chain(with_one);
        cycles
            .map(|cycle| DependencyCycle {
                dependencies: cycle
                    .into_iter()
                    .map(|index| bootstrap.found[index].clone())
                    .collect(),
            })
            .collect()
    }
}

fn link(dependency: &Dependency<'_>) -> GraphEdge {
    GraphEdge {
        from: dependency.from,
        to: dependency.to,
        cost: dependency.need as u8,
    }
}

/// The dependencies found so far.
struct Bootstrap<'s, 't> {
    graph: Graph<'s, 't>,
    found: Vec<Dependency<'t>>,
    /// The addresses of all objects, computed on first use.
    reached: OnceCell<AddressIndex<'t>>,
}

impl<'s, 't> Bootstrap<'s, 't> {
    fn new(graph: Graph<'s, 't>) -> Self {
        Self {
            graph,
            found: Vec::new(),
            reached: OnceCell::new(),
        }
    }

    fn find_hard(&mut self) {
        images::find(self);
        storage::find(self);
        secrets::find(self);
        sources::find(self);
        operators::find(self);
        admission::find(self);
    }

    /// Only an object with both incoming and outgoing dependencies can be in a cycle.
    fn find_soft(&mut self) {
        let nodes = self.graph.set.objects.len();
        let (mut waits, mut is_awaited) = (vec![false; nodes], vec![false; nodes]);
        for dependency in &self.found {
            waits[dependency.from] = true;
            is_awaited[dependency.to] = true;
        }
        names::find(self, &waits, &is_awaited);
    }

    fn reached(&self) -> &AddressIndex<'t> {
        self.reached
            .get_or_init(|| AddressIndex::from_set(self.graph))
    }

    fn add(&mut self, dependency: Dependency<'t>) {
        let objects = &self.graph.set.objects;
        if !objects[dependency.from].is_rendered_again(&objects[dependency.to]) {
            self.found.push(dependency);
        }
    }

    /// Records a direct dependency.
    fn needs(&mut self, need: Need, from: End<'t>, to: usize) {
        self.add(Dependency {
            from: from.object,
            to,
            need,
            steps: vec![Step {
                end: from,
                says: StepKind::Need,
            }],
            confidence: Confidence::Certain,
        });
    }

    /// Records a dependency on the object at a URL or `host:port`, resolved as a pod would.
    fn needs_server(&mut self, need: Need, from: End<'t>, namespace: Option<&str>) {
        let found = self.reached().at_text(namespace, &from.node.text());
        let dependency = found.map(|(to, address)| names::dependency(need, from, to, address));
        dependency.into_iter().for_each(|one| self.add(one));
    }
}
