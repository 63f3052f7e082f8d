//! Reads kubespray's Ansible inventories in YAML or INI:
//! <https://github.com/kubernetes-sigs/kubespray/blob/master/docs/ansible/inventory.md>.

use std::borrow::Cow;

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_yaml::{Kind, Node};

/// The machines of a cluster, by group.
#[derive(Debug, Default)]
pub struct Inventory<'t> {
    groups: FxHashMap<Cow<'t, str>, Group<'t>>,
}

#[derive(Debug, Default)]
struct Group<'t> {
    /// The list of its machines or child groups.
    list: Option<Node<'t>>,
    hosts: Vec<Cow<'t, str>>,
    groups: Vec<Cow<'t, str>>,
}

/// The machines of a group, and where they are listed.
#[derive(Clone, Debug)]
pub struct Machines<'t> {
    /// The list.
    pub list: Node<'t>,
    names: FxHashSet<Cow<'t, str>>,
}

/// The control-plane group, which every cluster inventory has.
const CONTROL_PLANE: &str = "kube_control_plane";

/// Variables that identify a kubespray configuration:
/// <https://github.com/kubernetes-sigs/kubespray/blob/master/docs/ansible/vars.md>.
const VARIABLES: &[&str] = &["kube_version", "kube_pods_subnet", "kube_service_addresses"];

/// Whether a document holds variables of kubespray.
#[must_use]
pub fn has_kubespray_variables(root: Node<'_>) -> bool {
    VARIABLES.iter().any(|name| root.get(name).is_some())
}

/// The maximum nesting depth of groups.
const MAX_DEPTH: usize = 16;

impl<'t> Inventory<'t> {
    /// Parses a document if it is a cluster inventory.
    #[must_use]
    pub fn of(root: Node<'t>) -> Option<Self> {
        let mut inventory = Self::default();
        match root.kind() {
            Kind::Mapping => {
                let mut groups = root
                    .entries()
                    .take_while(|group| group.kind() == Kind::Mapping);
                let is_group = |group: &Node<'_>| {
                    group.get("children").is_some() || group.get("hosts").is_some()
                };
                groups.clone().find(is_group)?;
                groups.by_ref().for_each(|group| inventory.add(group, 0));
            }
            Kind::Sequence => {
                let sections = root.items().flat_map(Node::entries);
                sections.for_each(|section| inventory.add_section(section));
            }
            Kind::Scalar => return None,
        }
        inventory
            .groups
            .contains_key(CONTROL_PLANE)
            .then_some(inventory)
    }

    /// The machines of the control plane.
    #[must_use]
    pub fn control_plane(&self) -> Option<Machines<'t>> {
        self.machines(CONTROL_PLANE)
    }

    /// Returns the etcd machines, if they differ from the control plane.
    #[must_use]
    pub fn etcd(&self) -> Option<Machines<'t>> {
        let control_plane = self.control_plane()?;
        let etcd = self.machines("etcd")?;
        (etcd.names != control_plane.names).then_some(etcd)
    }

    /// Returns the number of machines that are only workers.
    #[must_use]
    pub fn workers(&self) -> u64 {
        let control_plane = self.control_plane();
        let is_other = |name: &&Cow<'_, str>| {
            let machines = control_plane.as_ref();
            machines.is_none_or(|machines| !machines.names.contains(*name))
        };
        let nodes = self.machines("kube_node");
        let nodes = nodes.iter().flat_map(|nodes| &nodes.names);
        nodes.filter(is_other).map(|name| count(name)).sum()
    }

    fn machines(&self, group: &str) -> Option<Machines<'t>> {
        let list = self.groups.get(group)?.list?;
        let mut names = FxHashSet::default();
        let (mut pending, mut seen) = (vec![group], FxHashSet::default());
        while let Some(name) = pending.pop() {
            if let Some(group) = self.groups.get(name).filter(|_| seen.insert(name)) {
                names.extend(group.hosts.iter().cloned());
                pending.extend(group.groups.iter().map(|name| &**name));
            }
        }
        Some(Machines { list, names })
    }

    fn group(&mut self, name: Cow<'t, str>) -> &mut Group<'t> {
        self.groups.entry(current(name)).or_default()
    }

    /// Adds a YAML group. A group can be defined in several places.
    fn add(&mut self, written: Node<'t>, depth: usize) {
        let Some(name) = written.key_text().filter(|_| depth < MAX_DEPTH) else {
            return;
        };
        let (hosts, groups) = (written.get("hosts"), written.get("children"));
        let group = self.group(name);
        group.list = group.list.or(hosts).or(groups);
        let hosts = hosts.into_iter().flat_map(Node::entries_written);
        group.hosts.extend(hosts.filter_map(Node::key_text));
        let groups = groups.into_iter().flat_map(Node::entries_written);
        let names = groups.clone().filter_map(Node::key_text).map(current);
        group.groups.extend(names);
        groups.for_each(|group| self.add(group, depth + 1));
    }

    /// Adds a section of INI: `[etcd]` has machines, `[etcd:children]` groups.
    fn add_section(&mut self, section: Node<'t>) {
        let Some(key) = section
            .key_text()
            .filter(|_| section.kind() == Kind::Sequence)
        else {
            return;
        };
        let first = |line: Node<'t>| {
            let word = line.text().split_whitespace().next()?.to_owned();
            Some(Cow::Owned(word))
        };
        let names = section.items().filter_map(first);
        let (name, part) = match key.split_once(':') {
            Some((name, part)) => (Cow::Owned(name.to_owned()), Some(part.to_owned())),
            None => (key, None),
        };
        let group = self.group(name);
        match part.as_deref() {
            None => group.hosts.extend(names),
            Some("children") => group.groups.extend(names.map(current)),
            Some(_) => return,
        }
        group.list = group.list.or(Some(section));
    }
}

/// Converts a group name to the form used since kubespray 2.17.
fn current(name: Cow<'_, str>) -> Cow<'_, str> {
    match &*name {
        "kube-master" | "kube_master" => CONTROL_PLANE.into(),
        "kube-node" => "kube_node".into(),
        _ => name,
    }
}

impl Machines<'_> {
    /// Returns the number of machines.
    #[must_use]
    pub fn count(&self) -> u64 {
        self.names.iter().map(|name| count(name)).sum()
    }
}

/// Returns the number of machines in a host pattern: three for `node[1:3]` or `node[a:c]`.
fn count(name: &str) -> u64 {
    let range = |name: &str| {
        let (_, rest) = name.split_once('[')?;
        let (range, rest) = rest.split_once(']')?;
        let (first, last) = range.split_once(':')?;
        let letter = |text: &str| match text.as_bytes() {
            [letter] if letter.is_ascii_alphabetic() => Some(u64::from(*letter)),
            _ => text.parse().ok(),
        };
        let span = letter(last)?.checked_sub(letter(first)?)?;
        Some(span.saturating_add(1).saturating_mul(count(rest)))
    };
    range(name).unwrap_or(1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use seaworthy_yaml::{Syntax, Tree};

    /// Control plane, etcd and workers.
    fn machines(text: &str, syntax: Syntax) -> Option<(u64, u64, u64)> {
        let mut tree = Tree::default();
        tree.parse(text, syntax);
        let root = tree.root()?;
        let inventory = Inventory::of(root)?;
        let count = |machines: Option<Machines<'_>>| machines.map_or(0, |all| all.count());
        Some((
            count(inventory.control_plane()),
            count(inventory.etcd()),
            inventory.workers(),
        ))
    }

    #[test]
    fn machines_are_counted_in_both_forms() {
        let ini = "[kube_control_plane]\nnode1 ansible_host=10.0.0.1\nnode2\n[etcd:children]\nkube_control_plane\n[kube_node]\nnode[2:5]\nnode1\n";
        assert_eq!(machines(ini, Syntax::Ini), Some((2, 0, 4)));
        let old = "[kube-master]\ncp[a:c]\n[etcd]\ncp[a:c]\n[kube-node]\nwork[01:10]\n[k8s-cluster:children]\nkube-node\nkube-master\n";
        assert_eq!(machines(old, Syntax::Ini), Some((3, 0, 10)));
        let yaml = "all:\n  hosts: {a: {}, b: {}, c: {}}\n  children:\n    k8s_cluster:\n      children:\n        kube_control_plane: {hosts: {a: , b: }}\n        kube_node: {hosts: {a: , c: }}\n    etcd: {children: {kube_control_plane: }}\n";
        assert_eq!(machines(yaml, Syntax::Yaml), Some((2, 0, 1)));
    }

    #[test]
    fn etcd_may_stand_apart() {
        let text = "[kube_control_plane]\na\nb\n[etcd]\nc\nd\ne\n";
        assert_eq!(machines(text, Syntax::Ini), Some((2, 3, 0)));
    }

    #[test]
    fn other_inventories_are_ignored() {
        assert_eq!(machines("[web]\nshop1\n", Syntax::Ini), None);
        assert_eq!(machines("all: {hosts: {shop1: {}}}", Syntax::Yaml), None);
        assert_eq!(machines("- a: [b]\n- c\n", Syntax::Yaml), None);
    }
}
