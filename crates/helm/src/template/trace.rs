//! Records which values a template reads and which branches it takes.

use std::sync::Arc;

use rustc_hash::FxHashMap;
use seaworthy_base::span::Span;

use super::exec::Executor;
use super::heap::MAX_DEPTH;
use super::scope::RunningTemplate;
use super::{GoData, GoValue, SourceRole, TextSource};

/// How many of the keys that a variable was computed from count as read where it is used.
const MAX_KEYS_OF_VARIABLE: usize = 8;

/// A key of the values, whether or not it has a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ValueKey(u32);

/// One step of the path to a [`ValueKey`].
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum KeyStep {
    /// A key of a mapping.
    Name(Arc<str>),
    /// An item of a list.
    Item(usize),
}

/// The keys that renderings have met so far.
#[derive(Debug)]
pub struct ValueKeys(Vec<KeyNode>);

#[derive(Debug, Default)]
struct KeyNode {
    parent: Option<(ValueKey, KeyStep)>,
    fields: FxHashMap<Arc<str>, ValueKey>,
    items: Vec<ValueKey>,
}

/// What the templates of one rendering did.
#[derive(Default)]
pub(crate) struct Trace {
    pub keys: ValueKeys,
    /// Each key with the expression that read it, in order.
    pub reads: Vec<(ValueKey, TextSource)>,
    /// Each condition, and whether its body ran.
    pub branches: Vec<(TextSource, bool)>,
    /// Whether a template changed the values, which later templates then see.
    pub changes_values: bool,
    /// By frame and name.
    pub variables: FxHashMap<(u32, Box<str>), Vec<ValueKey>>,
}

impl ValueKey {
    /// `.Values` itself.
    pub const ROOT: Self = Self(0);
}

impl Default for ValueKeys {
    fn default() -> Self {
        Self(vec![KeyNode::default()])
    }
}

impl ValueKeys {
    /// The steps from `.Values` to a key.
    #[must_use]
    pub fn path(&self, key: ValueKey) -> Vec<KeyStep> {
        let parents = self
            .ancestors(key)
            .filter_map(|key| self.node(key).parent.as_ref());
        let mut path: Vec<_> = parents.map(|(_, step)| step.clone()).collect();
        path.reverse();
        path
    }

    /// The key itself, then its parent, and so on up to the root.
    pub fn ancestors(&self, key: ValueKey) -> impl Iterator<Item = ValueKey> {
        std::iter::successors(Some(key), |key| Some(self.node(*key).parent.as_ref()?.0))
    }

    fn node(&self, key: ValueKey) -> &KeyNode {
        &self.0[key.0 as usize]
    }

    fn field(&mut self, parent: ValueKey, name: &str) -> ValueKey {
        if let Some(known) = self.node(parent).fields.get(name) {
            return *known;
        }
        let name: Arc<str> = name.into();
        let key = self.add(parent, KeyStep::Name(name.clone()));
        self.0[parent.0 as usize].fields.insert(name, key);
        key
    }

    fn item(&mut self, parent: ValueKey, index: usize) -> ValueKey {
        for next in self.node(parent).items.len()..=index {
            let key = self.add(parent, KeyStep::Item(next));
            self.0[parent.0 as usize].items.push(key);
        }
        self.node(parent).items[index]
    }

    fn add(&mut self, parent: ValueKey, step: KeyStep) -> ValueKey {
        self.0.push(KeyNode {
            parent: Some((parent, step)),
            ..KeyNode::default()
        });
        ValueKey(self.0.len() as u32 - 1)
    }

    /// Tells each mapping in the values its key, so that it is recognized wherever a template passes it.
    pub(crate) fn label(&mut self, value: GoValue<'_>, key: ValueKey, depth: usize) {
        let is_collection =
            |value: &GoValue<'_>| matches!(value.data, GoData::Map(_) | GoData::List(_));
        match value.data {
            _ if depth > MAX_DEPTH => {}
            // Subcharts share the mappings inside `global`.
            GoData::Map(map) if map.key.get().is_none() => {
                map.key.set(Some(key));
                for entry in map
                    .entries()
                    .iter()
                    .filter(|entry| is_collection(&entry.value))
                {
                    let child = self.field(key, entry.key);
                    self.label(entry.value, child, depth + 1);
                }
            }
            GoData::List(list) => {
                for (index, item) in list
                    .items
                    .iter()
                    .enumerate()
                    .filter(|(_, item)| is_collection(item))
                {
                    let child = self.item(key, index);
                    self.label(*item, child, depth + 1);
                }
            }
            _ => {}
        }
    }
}

impl Trace {
    /// Follows names from a value. Returns the last key, if the way leads through the values. It need not exist.
    fn follow<'n>(
        &mut self,
        start: GoValue<'_>,
        names: impl Iterator<Item = &'n str>,
    ) -> Option<ValueKey> {
        let (mut value, mut key) = (Some(start), None);
        for name in names {
            let map = value.and_then(|value| value.as_map());
            let parent = map.map_or(key, |map| map.key.get());
            value = map.and_then(|map| map.get(name));
            let own = value.and_then(|value| value.as_map()?.key.get());
            key = parent.map(|parent| self.keys.field(parent, name)).or(own);
        }
        key
    }
}

impl<'a> Executor<'a> {
    /// Records the read of `.a.b` from a value.
    pub(super) fn trace_fields<'n>(
        &mut self,
        site: TextSource,
        start: GoValue<'a>,
        names: impl Iterator<Item = &'n str>,
    ) {
        if let Some(trace) = &mut self.trace
            && let Some(key) = trace.follow(start, names)
            && self.heap.spend(2)
        {
            trace.reads.push((key, site));
        }
    }

    /// Records what a function reads from the values by name, and whether it changes them.
    pub(super) fn trace_call(&mut self, site: TextSource, name: &str, args: &[GoValue<'a>]) {
        let names = |args: &'_ [GoValue<'a>]| {
            args.iter()
                .map_while(GoValue::as_str)
                .collect::<Vec<_>>()
                .into_iter()
        };
        match (name, args) {
            ("index" | "get" | "hasKey", [map, keys @ ..]) | ("dig", [keys @ .., _, map]) => {
                self.trace_fields(site, *map, names(keys));
            }
            (_, [target, ..]) if super::variation::is_mutation(name) => {
                // A copy has the key of its original, but changing it affects no other template.
                let is_shared = target.as_map().is_some_and(|map| {
                    map.key.get().is_some() && !map.is_copy.get()
                        || map.get("Values").is_some()
                            && map.get("Template").is_some()
                            && !map.is_copy.get()
                });
                if let Some(trace) = &mut self.trace {
                    trace.changes_values |= is_shared;
                }
            }
            _ => {}
        }
    }

    /// Remembers the keys that a variable comes from. `first_read` is the number of reads before its pipeline.
    pub(super) fn trace_assignment(
        &mut self,
        scope: &RunningTemplate<'_, 'a>,
        variable: Span,
        first_read: usize,
    ) {
        if let Some(trace) = &mut self.trace {
            let reads = trace.reads[first_read..]
                .iter()
                .rev()
                .take(MAX_KEYS_OF_VARIABLE);
            let keys = reads.rev().map(|(key, _)| *key).collect();
            trace
                .variables
                .insert((scope.frame, scope.slice(variable).into()), keys);
        }
    }

    /// Records that a variable is used, as a read of the keys that it comes from.
    pub(super) fn trace_variable(&mut self, scope: &RunningTemplate<'_, 'a>, variable: Span) {
        if let Some(trace) = &mut self.trace
            && let Some(keys) = trace
                .variables
                .get(&(scope.frame, scope.slice(variable).into()))
            && self.heap.spend(keys.len())
        {
            let site = scope.source(variable);
            trace.reads.extend(keys.iter().map(|key| (*key, site)));
        }
    }

    pub(super) fn trace_branch(&mut self, site: TextSource, runs_body: bool) {
        if let Some(trace) = self
            .trace
            .as_mut()
            .filter(|_| site.role == SourceRole::Template)
        {
            trace.branches.push((site, runs_body));
        }
    }
}
