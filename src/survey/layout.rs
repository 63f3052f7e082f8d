//! Lays out the dependency graph in columns, with each part to the left of its dependencies.

use super::dependencies::DependencyGraph;
use super::set_survey::NeedReason;

/// The maximum number of parts drawn, to keep the graph readable.
const MAX_COUNT: usize = 60;

/// The maximum number of parts in a column. Longer columns are split.
const COLUMN: usize = 24;

/// The number of sorting passes over the columns.
const SWEEPS: usize = 4;

/// A drawing.
#[derive(Debug, Default)]
pub(super) struct Drawing {
    pub(super) nodes: Vec<DrawnPart>,
    pub(super) arrows: Vec<Arrow>,
    /// The number of columns, and of rows in the longest column.
    pub(super) size: (usize, usize),
}

/// A part in the drawing.
#[derive(Debug)]
pub(super) struct DrawnPart {
    /// The index of the part in the graph.
    pub(super) part: usize,
    pub(super) column: usize,
    pub(super) row: usize,
}

/// From one node to another.
#[derive(Debug)]
pub(super) struct Arrow {
    pub(super) from: usize,
    pub(super) to: usize,
    /// Every reason for it, in their order.
    pub(super) reasons: Vec<NeedReason>,
    /// Whether the arrow is part of a dependency cycle.
    pub(super) is_in_cycle: bool,
}

/// Lays out the connected parts. Parts with a role or many neighbors have priority.
pub(super) fn draw(dependencies: &DependencyGraph) -> Drawing {
    let parts = chosen(dependencies);
    let mut arrows = arrows(dependencies, &parts);
    let reached = reached(parts.len(), &arrows);
    let mutual = |one: usize, other: usize| reached[one][other] && reached[other][one];
    for arrow in &mut arrows {
        arrow.is_in_cycle = mutual(arrow.from, arrow.to);
    }
    let columns = columns(&layers(parts.len(), &arrows), &arrows);
    let rows = columns.iter().map(Vec::len).max().unwrap_or_default();
    let mut nodes: Vec<_> = parts
        .into_iter()
        .map(|part| DrawnPart {
            part,
            column: 0,
            row: 0,
        })
        .collect();
    for (column, members) in columns.iter().enumerate() {
        for (row, &member) in members.iter().enumerate() {
            nodes[member].column = column;
            // Shorter columns are centered.
            nodes[member].row = row + (rows - members.len()) / 2;
        }
    }
    Drawing {
        nodes,
        arrows,
        size: (columns.len(), rows),
    }
}

/// Selects the parts to draw, in graph order. Configuration, Secrets and sources with only one user are omitted.
fn chosen(dependencies: &DependencyGraph) -> Vec<usize> {
    let mut degree = vec![0_usize; dependencies.parts.len()];
    let mut is_detail = vec![true; dependencies.parts.len()];
    for need in &dependencies.needs {
        degree[need.from] += 1;
        degree[need.to] += 1;
        is_detail[need.from] = false;
        is_detail[need.to] &= matches!(
            need.reason,
            NeedReason::Config | NeedReason::Secret | NeedReason::Source
        );
    }
    let mut parts: Vec<usize> = (0..degree.len())
        .filter(|&part| degree[part] > 1 || (degree[part] == 1 && !is_detail[part]))
        .collect();
    parts.sort_by_key(|&part| {
        let has_role = dependencies.parts[part].role.is_some();
        (!has_role, usize::MAX - degree[part], part)
    });
    parts.truncate(MAX_COUNT);
    parts.sort_unstable();
    let is_chosen = |part: usize| parts.binary_search(&part).is_ok();
    let mut joined = vec![false; dependencies.parts.len()];
    for need in &dependencies.needs {
        if is_chosen(need.from) && is_chosen(need.to) {
            joined[need.from] = true;
            joined[need.to] = true;
        }
    }
    parts.retain(|&part| joined[part]);
    parts
}

/// Merges all edges between two nodes into one arrow.
fn arrows(dependencies: &DependencyGraph, parts: &[usize]) -> Vec<Arrow> {
    let mut arrows: Vec<Arrow> = Vec::new();
    for (from, &part) in parts.iter().enumerate() {
        for need in dependencies.needs_of(part) {
            let Ok(to) = parts.binary_search(&need.to) else {
                continue;
            };
            match arrows.last_mut() {
                Some(last) if (last.from, last.to) == (from, to) => last.reasons.push(need.reason),
                _ => arrows.push(Arrow {
                    from,
                    to,
                    reasons: vec![need.reason],
                    is_in_cycle: false,
                }),
            }
        }
    }
    arrows
}

/// Computes reachability with Warshall's algorithm, which is fast enough for so few nodes.
fn reached(count: usize, arrows: &[Arrow]) -> Vec<Vec<bool>> {
    let mut reached = vec![vec![false; count]; count];
    for arrow in arrows {
        reached[arrow.from][arrow.to] = true;
    }
    for through in 0..count {
        let onward = reached[through].clone();
        for row in reached.iter_mut().filter(|row| row[through]) {
            for (to, is_reached) in row.iter_mut().zip(&onward) {
                *to |= is_reached;
            }
        }
    }
    reached
}

/// Assigns each node a column to the right of its dependents. In a cycle, only arrows to later nodes count.
fn layers(count: usize, arrows: &[Arrow]) -> Vec<usize> {
    let mut layers = vec![0; count];
    let onward = |arrow: &&Arrow| !arrow.is_in_cycle || arrow.from < arrow.to;
    // No path is longer than the number of nodes.
    for _ in 0..count {
        let mut is_done = true;
        for arrow in arrows.iter().filter(onward) {
            if layers[arrow.to] <= layers[arrow.from] {
                layers[arrow.to] = layers[arrow.from] + 1;
                is_done = false;
            }
        }
        if is_done {
            break;
        }
    }
    layers
}

/// Orders each column so that nodes are close to their neighbors.
fn columns(layers: &[usize], arrows: &[Arrow]) -> Vec<Vec<usize>> {
    let count = layers.iter().max().map_or(0, |last| last + 1);
    let mut columns: Vec<Vec<usize>> = vec![Vec::new(); count];
    for (node, &layer) in layers.iter().enumerate() {
        columns[layer].push(node);
    }
    let mut heights = vec![0.0_f64; layers.len()];
    for sweep in 0..SWEEPS {
        for column in &columns {
            for (row, &node) in column.iter().enumerate() {
                heights[node] = row as f64 - column.len() as f64 / 2.0;
            }
        }
        // From the left, and then back from the right.
        let is_forth = sweep % 2 == 0;
        let order: Vec<usize> = match is_forth {
            true => (0..count).collect(),
            false => (0..count).rev().collect(),
        };
        for at in order {
            let keys: Vec<_> = columns[at]
                .iter()
                .map(|&node| mean(node, is_forth, arrows, &heights))
                .collect();
            let mut keyed: Vec<_> = keys.into_iter().zip(columns[at].clone()).collect();
            keyed.sort_by(|(one, first), (other, second)| {
                one.total_cmp(other).then(first.cmp(second))
            });
            columns[at] = keyed.into_iter().map(|(_, node)| node).collect();
        }
    }
    let parts = columns.iter().flat_map(|column| column.chunks(COLUMN));
    parts.map(<[usize]>::to_vec).collect()
}

/// Returns the mean height of a node's neighbors on one side, or its own height if it has none.
fn mean(node: usize, is_forth: bool, arrows: &[Arrow], heights: &[f64]) -> f64 {
    let neighbour = |arrow: &Arrow| match is_forth {
        true => (arrow.to == node).then_some(arrow.from),
        false => (arrow.from == node).then_some(arrow.to),
    };
    let around: Vec<_> = arrows.iter().filter_map(neighbour).collect();
    if around.is_empty() {
        return heights[node];
    }
    let sum: f64 = around.iter().map(|&other| heights[other]).sum();
    sum / around.len() as f64
}
