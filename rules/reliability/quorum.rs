//! Recognizes quorum-based systems by their official images.

use seaworthy_base::value::ImageReference;
use seaworthy_model::{Container, ContainerKind, Workload};
use seaworthy_yaml::Node;

/// A system that needs a majority of its members.
pub(super) struct Quorum {
    /// Its name in messages.
    pub(super) name: &'static str,
    /// Its image repositories, without the registry.
    repositories: &'static [&'static str],
    /// Whether every member votes, so an even count adds no fault tolerance.
    pub(super) all_vote: bool,
    /// A word of the command line, or the name of a variable, that only voting members have.
    sign: Option<&'static str>,
}

/// <https://etcd.io/docs/latest/faq/>, <https://zookeeper.apache.org/doc/current/zookeeperAdmin.html>,
/// <https://developer.hashicorp.com/consul/docs/concept/consensus>, <https://www.mongodb.com/docs/manual/core/replica-set-elections/>,
/// <https://www.cockroachlabs.com/docs/stable/recommended-production-settings>, <https://kafka.apache.org/documentation/#kraft>.
const SYSTEMS: &[Quorum] = table!("quorum-systems");

/// Returns the quorum system that a workload runs, and its container.
pub(super) fn quorum<'t>(workload: Workload<'_, 't>) -> Option<(&'static Quorum, Container<'t>)> {
    let regular = |container: &Container| container.kind == ContainerKind::Regular;
    let mut containers = workload.pod.containers().filter(regular);
    containers.find_map(|container| Some((system(container)?, container)))
}

fn system(container: Container) -> Option<&'static Quorum> {
    let image = container.node.text_at("image")?;
    let path = ImageReference::parse(&image)?.path;
    let path = path.strip_prefix("library/").unwrap_or(path);
    let system = SYSTEMS
        .iter()
        .find(|system| system.repositories.contains(&path))?;
    let has_sign = system
        .sign
        .is_none_or(|sign| mentions(container.node, sign));
    has_sign.then_some(system)
}

/// Whether the word is in the command line or its script, or names a variable.
fn mentions(container: Node, sign: &str) -> bool {
    let list = |name: &str| container.get(name).into_iter().flat_map(Node::items);
    let mut words = list("command").chain(list("args")).map(Node::text);
    let is_there = |text: &str| {
        let mut words = text.split(|c: char| c.is_whitespace() || c == '=');
        words.any(|word| word == sign)
    };
    let mut names = list("env").filter_map(|variable| variable.get("name"));
    words.any(|word| is_there(&word)) || names.any(|name| name.text() == sign)
}
