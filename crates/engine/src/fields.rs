//! The fields that decide a rule, as far as its file shows them.

use rustc_hash::FxHashSet;
use seaworthy_base::value::placeholder;
use seaworthy_model::ObjectSet;
use seaworthy_yaml::{Kind, Node, Tree};

use super::{Example, Rule, RuleFile, Target, example};
use crate::fix::descend;

/// The keys on the way from an object to its pods and containers.
const TO_PODS: [&str; 6] = [
    "spec",
    "template",
    "jobTemplate",
    "containers",
    "initContainers",
    "ephemeralContainers",
];

/// The keys that a rule's assertions and `needs` name, and those that lead to the marks in its examples.
#[derive(Debug)]
pub struct DecidingFields<'r> {
    rule: &'r Rule,
    /// A field counts if all keys on the way to it are among these.
    keys: FxHashSet<String>,
    /// Everything below one of these counts.
    parents: FxHashSet<String>,
}

impl<'r> DecidingFields<'r> {
    /// Reads them from the rule's whole `file`, which has its examples.
    #[must_use]
    pub fn new(rule: &'r Rule, file: &RuleFile) -> Self {
        let mut fields = Self {
            rule,
            keys: TO_PODS
                .map(String::from)
                .into_iter()
                .chain(asserted_words(file))
                .collect(),
            parents: file.needs.iter().cloned().collect(),
        };
        fields
            .parents
            .extend((file.target == Some(Target::RbacRule)).then(|| "rules".to_owned()));
        for example in &file.examples.bad {
            fields.add_marked(match example {
                Example::Text(text) => text,
                Example::Detailed(example) => &example.text,
            });
        }
        fields
    }

    /// The first key or value in an object that can decide the rule, and that is a placeholder or `is_generated`.
    #[must_use]
    pub fn placeholder_in<'t>(
        &self,
        set: &ObjectSet<'t>,
        index: usize,
        is_generated: &dyn Fn(Node<'_>) -> bool,
    ) -> Option<Node<'t>> {
        let object = &set.objects[index];
        let is_unknown = |node: &Node<'_>| {
            node.kind() == Kind::Scalar
                && (placeholder::is_placeholder(&node.text()) || is_generated(*node))
        };
        if let Some(node) = object.root.each_of(["apiVersion", "kind"]).find(is_unknown) {
            return Some(node);
        }
        let needs_pod = matches!(
            self.rule.file.target,
            Some(Target::Workload | Target::Pod | Target::Container)
        );
        if !self.rule.kinds.hold(Some(object))
            || needs_pod && !object.is_builtin() && set.workload(index).is_none()
        {
            return None;
        }
        let mut pending = vec![(object.root, false)];
        for workload in set.workloads_at(index) {
            let containers = workload.pod.containers().map(|container| container.node);
            pending.extend(
                containers
                    .chain([workload.pod.spec])
                    .map(|node| (node, false)),
            );
        }
        while let Some((node, is_below_parent)) = pending.pop() {
            let mut keys = node.entries().filter_map(Node::key);
            if let Some(found) = Some(node)
                .filter(is_unknown)
                .or_else(|| keys.find(is_unknown))
            {
                return Some(found);
            }
            pending.extend(node.items().map(|item| (item, is_below_parent)));
            for value in node.entries() {
                let key = value.key_text().unwrap_or_default();
                let is_below_parent = is_below_parent || self.parents.contains(&*key);
                if is_below_parent || self.keys.contains(&*key) {
                    pending.push((value, is_below_parent));
                }
            }
        }
        None
    }

    fn add_marked(&mut self, text: &str) {
        let tree = Tree::from_yaml(text);
        for mark in example::expected(text)
            .into_iter()
            .filter(|mark| !mark.is_label)
        {
            let document = tree
                .documents()
                .find(|document| document.span().contains(mark.span));
            let nodes = document
                .and_then(|document| document.root())
                .into_iter()
                .flat_map(|root| descend(root, mark.span));
            let nodes: Vec<_> = nodes.filter(|node| node.key().is_some()).collect();
            let keys: Vec<_> = nodes
                .iter()
                .filter_map(|node| node.key_text())
                .map(String::from)
                .collect();
            match &keys[..] {
                // This name stands for its object or container, which lacks a field.
                [.., owner, name]
                    if name == "name" && (owner == "metadata" || TO_PODS.contains(&&**owner)) =>
                {
                    continue;
                }
                [.., last]
                    if !TO_PODS.contains(&&**last)
                        && nodes.last().is_some_and(|node| node.kind() != Kind::Scalar) =>
                {
                    self.parents.insert(last.clone());
                }
                _ => {}
            }
            self.keys.extend(keys);
        }
    }
}

/// The words in the assertions of a rule. For a coded rule without `needs`, they are the keys of the YAML in its help.
fn asserted_words(file: &RuleFile) -> Vec<String> {
    let cases = file
        .cases
        .0
        .iter()
        .map(|(_, case)| (&case.assert, &case.cel));
    let assertions: Vec<_> = cases.chain([(&file.assert, &file.cel)]).collect();
    let mut text = serde_json::json!([assertions, file.when])
        .to_string()
        .replace("\\n", " ");
    if !file.is_declared() && file.needs.is_empty() {
        let lines = file.help.iter().flat_map(|help| help.lines().skip(1));
        text.extend(lines.filter_map(|line| line.split_inclusive(':').next()));
    }
    let quoted = text.split(['"', '\'']);
    let identifiers = text.split(|c: char| !c.is_alphanumeric());
    quoted.chain(identifiers).map(String::from).collect()
}
