//! Finds cycles in a directed graph in linear time.

use std::collections::VecDeque;

use rustc_hash::FxHashMap;

/// An edge between two nodes that are numbered from 0.
#[derive(Clone, Copy, Debug)]
pub struct GraphEdge {
    /// The start node.
    pub from: usize,
    /// The end node.
    pub to: usize,
    /// The cost of removing the edge. The first edge wins a tie.
    pub cost: u8,
}

/// Returns one cycle per strongly connected component, as link indexes: the shortest cycle that starts with the cheapest link.
#[must_use]
pub fn cycles(nodes: usize, links: &[GraphEdge]) -> Vec<Vec<usize>> {
    if links.is_empty() {
        return Vec::new();
    }
    let ways = Adjacency::new(nodes, links);
    let parts = parts(nodes, links, &ways);
    let mut cheapest: FxHashMap<u32, usize> = FxHashMap::default();
    for (index, link) in links.iter().enumerate() {
        if parts[link.from] == parts[link.to] {
            let best = cheapest.entry(parts[link.from]).or_insert(index);
            if link.cost < links[*best].cost {
                *best = index;
            }
        }
    }
    let mut first: Vec<_> = cheapest.into_values().collect();
    first.sort_unstable();
    let in_part = |link: &GraphEdge| parts[link.from] == parts[link.to];
    let close = |first| cycle(links, &ways, first, in_part);
    first.into_iter().filter_map(close).collect()
}

/// Upper limit for soft links tried per component.
const MAX_TRIED: usize = 16;

/// Returns one cycle per component that has no cycle of only hard links. Its first link is soft, and the rest are hard. Soft links
/// are numbered after the hard links.
#[must_use]
pub(super) fn cycles_with_soft_link(
    nodes: usize,
    hard: &[GraphEdge],
    soft: &[GraphEdge],
) -> Vec<Vec<usize>> {
    if hard.is_empty() || soft.is_empty() {
        return Vec::new();
    }
    let of_hard = Adjacency::new(nodes, hard);
    let hard_parts = parts(nodes, hard, &of_hard);
    let links: Vec<_> = hard.iter().chain(soft).copied().collect();
    let parts = parts(nodes, &links, &Adjacency::new(nodes, &links));
    let mut tried: FxHashMap<u32, usize> = FxHashMap::default();
    for link in hard {
        if hard_parts[link.from] == hard_parts[link.to] {
            tried.insert(parts[link.from], MAX_TRIED);
        }
    }
    let mut found = Vec::new();
    for (index, link) in links.iter().enumerate().skip(hard.len()) {
        let part = parts[link.from];
        let tried = tried.entry(part).or_default();
        if part != parts[link.to] || link.from == link.to || *tried == MAX_TRIED {
            continue;
        }
        *tried += 1;
        let in_part = |link: &GraphEdge| parts[link.from] == part && parts[link.to] == part;
        if let Some(cycle) = cycle(&links, &of_hard, index, in_part) {
            *tried = MAX_TRIED;
            found.push(cycle);
        }
    }
    found
}

/// The links that leave each node: `links[first[node]..first[node + 1]]`.
struct Adjacency {
    first: Vec<u32>,
    links: Vec<u32>,
}

impl Adjacency {
    fn new(nodes: usize, links: &[GraphEdge]) -> Self {
        let mut first = vec![0; nodes + 1];
        for link in links {
            first[link.from + 1] += 1;
        }
        for node in 0..nodes {
            first[node + 1] += first[node];
        }
        let mut next = first.clone();
        let mut sorted = vec![0; links.len()];
        for (index, link) in links.iter().enumerate() {
            let place = &mut next[link.from];
            sorted[*place as usize] = index as u32;
            *place += 1;
        }
        Self {
            first,
            links: sorted,
        }
    }

    fn from(&self, node: usize) -> &[u32] {
        &self.links[self.first[node] as usize..self.first[node + 1] as usize]
    }
}

/// The marker for a node without a component yet.
const NONE: u32 = u32::MAX;

/// Returns the strongly connected component of each node (R. Tarjan, "Depth-first search and linear graph algorithms", 1972). It
/// uses an explicit stack, because a chain can be as long as the set.
fn parts(nodes: usize, links: &[GraphEdge], ways: &Adjacency) -> Vec<u32> {
    let mut walk = Tarjan {
        order: vec![NONE; nodes],
        low: vec![NONE; nodes],
        part: vec![NONE; nodes],
        open: Vec::new(),
        met: 0,
        parts: 0,
    };
    let mut path: Vec<(usize, usize)> = Vec::new();
    for root in 0..nodes {
        if walk.order[root] != NONE {
            continue;
        }
        walk.meet(root);
        path.push((root, 0));
        while let Some((node, next)) = path.last_mut() {
            let node = *node;
            if let Some(&link) = ways.from(node).get(*next) {
                *next += 1;
                let to = links[link as usize].to;
                if walk.order[to] == NONE {
                    walk.meet(to);
                    path.push((to, 0));
                } else if walk.part[to] == NONE {
                    walk.low[node] = walk.low[node].min(walk.order[to]);
                }
            } else {
                path.pop();
                if let Some((parent, _)) = path.last() {
                    walk.low[*parent] = walk.low[*parent].min(walk.low[node]);
                }
                walk.leave(node);
            }
        }
    }
    walk.part
}

/// The state of Tarjan's algorithm.
struct Tarjan {
    order: Vec<u32>,
    low: Vec<u32>,
    part: Vec<u32>,
    open: Vec<usize>,
    met: u32,
    parts: u32,
}

impl Tarjan {
    fn meet(&mut self, node: usize) {
        self.order[node] = self.met;
        self.low[node] = self.met;
        self.met += 1;
        self.open.push(node);
    }

    /// Closes the component if this node is its root.
    fn leave(&mut self, node: usize) {
        if self.low[node] != self.order[node] {
            return;
        }
        while let Some(member) = self.open.pop() {
            self.part[member] = self.parts;
            if member == node {
                break;
            }
        }
        self.parts += 1;
    }
}

/// Returns the shortest cycle that starts with a link and uses only allowed links.
fn cycle(
    links: &[GraphEdge],
    ways: &Adjacency,
    first: usize,
    counts: impl Fn(&GraphEdge) -> bool,
) -> Option<Vec<usize>> {
    let GraphEdge {
        from: home,
        to: start,
        ..
    } = links[first];
    let mut came_by: FxHashMap<usize, usize> = FxHashMap::default();
    let mut pending = VecDeque::from([start]);
    while let Some(node) = pending.pop_front() {
        if node == home {
            break;
        }
        for &link in ways.from(node) {
            let link = link as usize;
            let to = links[link].to;
            if counts(&links[link]) && to != start && !came_by.contains_key(&to) {
                came_by.insert(to, link);
                pending.push_back(to);
            }
        }
    }
    let mut back = Vec::new();
    let mut at = home;
    while at != start {
        let link = *came_by.get(&at)?;
        back.push(link);
        at = links[link].from;
    }
    back.push(first);
    back.reverse();
    Some(back)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn links(pairs: &[(usize, usize)]) -> Vec<GraphEdge> {
        let link = |&(from, to)| GraphEdge { from, to, cost: 1 };
        pairs.iter().map(link).collect()
    }

    #[test]
    fn one_shortest_cycle_per_component() {
        let long = links(&[(0, 1), (1, 2), (2, 0), (1, 0), (2, 3), (4, 4), (5, 6)]);
        assert_eq!(cycles(7, &long), [vec![0, 3], vec![5]]);
        assert!(cycles(3, &links(&[(0, 1), (1, 2), (0, 2)])).is_empty());
        assert!(cycles(0, &[]).is_empty());
    }

    #[test]
    fn a_cycle_starts_with_its_cheapest_link() {
        let mut dear = links(&[(0, 1), (1, 2), (2, 0)]);
        dear[1].cost = 0;
        assert_eq!(cycles(3, &dear), [vec![1, 2, 0]]);
    }

    #[test]
    fn a_cycle_has_at_most_one_soft_link() {
        let hard = links(&[(0, 1), (2, 3)]);
        let soft = links(&[(1, 0)]);
        assert_eq!(cycles_with_soft_link(4, &hard, &soft), [vec![2, 0]]);
        let soft = links(&[(1, 2), (3, 0)]);
        assert!(cycles_with_soft_link(4, &hard, &soft).is_empty());
        // A component with a hard cycle is reported through that cycle.
        let hard = links(&[(0, 1), (1, 0), (1, 2)]);
        assert!(cycles_with_soft_link(3, &hard, &links(&[(2, 0)])).is_empty());
    }

    #[test]
    fn a_chain_may_be_as_long_as_the_set() {
        let nodes = 200_000;
        let mut chain: Vec<_> = (1..nodes).map(|node| (node - 1, node)).collect();
        chain.push((nodes - 1, 0));
        assert_eq!(cycles(nodes, &links(&chain))[0].len(), nodes);
    }
}
