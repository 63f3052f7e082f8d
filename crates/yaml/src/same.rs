//! Compares values regardless of formatting.

use super::node::{Kind, Node};

impl Node<'_> {
    /// Returns whether two values are equal, ignoring comments, quotes, key order and null fields.
    ///
    /// To bound the work, a value whose aliases expand to more nodes than it has bytes is treated as different.
    #[must_use]
    pub fn is_equivalent(self, other: Node<'_>) -> bool {
        let most = other.raw().len() + 1;
        let mut pending = vec![(self, other)];
        let mut compared = 0;
        while let Some((one, other)) = pending.pop() {
            compared += 1;
            if compared + pending.len() > most || one.kind() != other.kind() {
                return false;
            }
            let is_same = match one.kind() {
                Kind::Scalar => one.scalar() == other.scalar(),
                Kind::Sequence => {
                    pending.extend(one.items().zip(other.items()));
                    one.len() == other.len()
                }
                Kind::Mapping => {
                    let (one, other) = (by_key(one), by_key(other));
                    let mut pairs = one.iter().zip(&other);
                    let has_same_keys =
                        pairs.all(|(one, other)| one.key_text() == other.key_text());
                    let is_same = one.len() == other.len() && has_same_keys;
                    pending.extend(one.into_iter().zip(other));
                    is_same
                }
            };
            if !is_same {
                return false;
            }
        }
        true
    }
}

fn by_key<'t>(mapping: Node<'t>) -> Vec<Node<'t>> {
    let mut entries: Vec<_> = mapping.entries().collect();
    entries.sort_by_cached_key(|value| value.key_text());
    entries
}

#[cfg(test)]
mod tests {
    use crate::{Document, Tree};

    #[test]
    fn formatting_is_ignored() {
        // Two million lists of a thousand items, in 40 kB.
        let wide = "x,".repeat(1000);
        let level = |at: usize| format!("&l{at} [{wide} *l{}, *l{}]", at - 1, at - 1);
        let levels: Vec<_> = (1..=20).map(level).collect();
        let bomb = format!("[&l0 [], {}]", levels.join(", "));
        for (one, other, expected) in [
            (
                "{a: 1, b: [x, z]}",
                "b: ['x', \"z\"] # as ever\na: 1\nc:\n",
                true,
            ),
            ("{a: 1}", "{a: '1'}", false),
            ("{a: [x]}", "{a: [x, y]}", false),
            ("{a: 1}", "{b: 1}", false),
            ("{a: {b: 1}}", "{a: 1}", false),
            ("[&x {a: 1}, *x]", "[{a: 1}, {a: 1}]", true),
            (bomb.as_str(), bomb.as_str(), false),
        ] {
            let parse = Tree::from_yaml;
            let (first, second) = (parse(one), parse(other));
            let first = first.documents().next().and_then(Document::root);
            let second = second.documents().next().and_then(Document::root);
            let is_same = first
                .zip(second)
                .map(|(one, other)| one.is_equivalent(other));
            assert_eq!(is_same, Some(expected), "{one} {other}");
        }
    }
}
