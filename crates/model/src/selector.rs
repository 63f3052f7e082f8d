//! Label selectors, as `k8s.io/apimachinery/pkg/labels` reads them.

use std::borrow::Cow;

use seaworthy_yaml::{Kind, Node};

/// A label selector. All requirements must match, and an empty selector matches every object.
///
/// A placeholder such as `${APP}` equals only itself.
#[derive(Clone, Debug, Default)]
pub struct Selector<'t> {
    requirements: Vec<Requirement<'t>>,
}

#[derive(Clone, Debug)]
struct Requirement<'t> {
    key: Cow<'t, str>,
    operator: SelectorOperator,
    values: Vec<Cow<'t, str>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum SelectorOperator {
    In,
    NotIn,
    Exists,
    DoesNotExist,
}

impl<'t> Selector<'t> {
    /// Parses a `LabelSelector`. Returns `None`, which selects nothing, if it is absent or invalid.
    #[must_use]
    pub fn new(node: Option<Node<'t>>) -> Option<Self> {
        let node = node.filter(|node| node.kind() == Kind::Mapping)?;
        let labels = node.get("matchLabels").into_iter().flat_map(equalities);
        let mut requirements: Vec<_> = labels.collect();
        for expression in node.items_at("matchExpressions") {
            requirements.push(Requirement::new(expression)?);
        }
        Some(Self { requirements })
    }

    /// Like [`Self::new`] for Kyverno, where a value can be a pattern. A pattern only requires the label to exist.
    /// <https://kyverno.io/docs/policy-types/cluster-policy/match-exclude/>
    #[must_use]
    pub fn from_kyverno(node: Node<'t>) -> Option<Self> {
        let mut selector = Self::new(Some(node))?;
        for requirement in &mut selector.requirements {
            if requirement
                .values
                .iter()
                .any(|value| value.contains(['*', '?']))
            {
                requirement.operator = SelectorOperator::Exists;
            }
        }
        Some(selector)
    }

    /// Parses the plain map of a Service or ReplicationController. Returns `None`, which selects nothing, if it is absent or
    /// empty.
    #[must_use]
    pub fn from_map(node: Option<Node<'t>>) -> Option<Self> {
        let requirements: Vec<_> = node.into_iter().flat_map(equalities).collect();
        (!requirements.is_empty()).then_some(Self { requirements })
    }

    /// Returns whether the labels match.
    #[must_use]
    pub fn matches<'l>(&self, label: impl Fn(&str) -> Option<Cow<'l, str>>) -> bool {
        let holds = |requirement: &Requirement<'_>| requirement.matches(label(&requirement.key));
        self.requirements.iter().all(holds)
    }

    /// Returns the required key and value if exactly one label has another value and everything else matches.
    #[must_use]
    pub(crate) fn only_failing<'l>(
        &self,
        label: impl Fn(&str) -> Option<Cow<'l, str>>,
    ) -> Option<(&str, &str)> {
        let fails = |requirement: &&Requirement<'_>| !requirement.matches(label(&requirement.key));
        let mut failing = self.requirements.iter().filter(fails);
        let (only, None) = (failing.next()?, failing.next()) else {
            return None;
        };
        match &*only.values {
            [value] if only.operator == SelectorOperator::In => Some((&only.key, value)),
            _ => None,
        }
    }

    /// Returns the keys of all requirements.
    pub fn keys(&self) -> impl Iterator<Item = &str> {
        self.requirements
            .iter()
            .map(|requirement| &*requirement.key)
    }

    /// Returns all required and excluded values.
    pub fn values(&self) -> impl Iterator<Item = &str> {
        let values = self
            .requirements
            .iter()
            .flat_map(|requirement| &requirement.values);
        values.map(|value| &**value)
    }

    /// Returns whether it has no requirements, and so matches every object.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.requirements.is_empty()
    }

    /// Returns whether all requirements are on this key.
    #[must_use]
    pub fn uses_only(&self, key: &str) -> bool {
        self.requirements
            .iter()
            .all(|requirement| requirement.key == key)
    }

    /// Returns the labels that must have one exact value.
    pub fn equalities(&self) -> impl Iterator<Item = (&str, &str)> {
        self.requirements
            .iter()
            .filter_map(|requirement| match &*requirement.values {
                [value] if requirement.operator == SelectorOperator::In => {
                    Some((&*requirement.key, &**value))
                }
                _ => None,
            })
    }
}

/// The entries of a map of labels, each as a requirement.
fn equalities<'t>(map: Node<'t>) -> impl Iterator<Item = Requirement<'t>> {
    map.entries().filter_map(|value| {
        Some(Requirement {
            key: value.key_text()?,
            operator: SelectorOperator::In,
            values: vec![value.text()],
        })
    })
}

impl<'t> Requirement<'t> {
    /// An item of `matchExpressions`; `None` for one that the API server refuses.
    fn new(expression: Node<'t>) -> Option<Self> {
        let operator = match &*expression.get("operator")?.text() {
            "In" => SelectorOperator::In,
            "NotIn" => SelectorOperator::NotIn,
            "Exists" => SelectorOperator::Exists,
            "DoesNotExist" => SelectorOperator::DoesNotExist,
            _ => return None,
        };
        let values: Vec<_> = expression.items_at("values").map(Node::text).collect();
        let wants_values = matches!(operator, SelectorOperator::In | SelectorOperator::NotIn);
        (wants_values != values.is_empty()).then_some(Self {
            key: expression.get("key")?.text(),
            operator,
            values,
        })
    }

    /// An absent label satisfies `NotIn`.
    fn matches(&self, value: Option<Cow<'_, str>>) -> bool {
        let is_listed = || {
            value
                .as_ref()
                .is_some_and(|value| self.values.contains(value))
        };
        match self.operator {
            SelectorOperator::In => is_listed(),
            SelectorOperator::NotIn => !is_listed(),
            SelectorOperator::Exists => value.is_some(),
            SelectorOperator::DoesNotExist => value.is_none(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use seaworthy_yaml::Tree;

    /// Returns whether the selector `text` matches these labels, as in `LabelSelectorAsSelector`. `plain` parses it as a Service's
    /// map.
    fn chooses(text: &str, plain: bool, labels: &[(&str, &str)]) -> bool {
        let tree = Tree::from_yaml(text);
        let node = tree.root();
        let selector = if plain {
            Selector::from_map(node)
        } else {
            Selector::new(node)
        };
        let label = |key: &str| {
            let label = labels.iter().find(|(other, _)| *other == key);
            label.map(|(_, value)| Cow::Borrowed(*value))
        };
        selector.is_some_and(|selector| selector.matches(label))
    }

    #[test]
    fn label_selectors() {
        let web = [("app", "web"), ("tier", "front")];
        for (text, expected) in [
            ("{}", true),
            ("~", false),
            ("{matchLabels: {}}", true),
            ("{matchLabels: {app: web}}", true),
            ("{matchLabels: {app: web, tier: back}}", false),
            (
                "{matchExpressions: [{key: app, operator: In, values: [api, web]}]}",
                true,
            ),
            (
                "{matchExpressions: [{key: app, operator: In, values: [api]}]}",
                false,
            ),
            (
                "{matchExpressions: [{key: app, operator: NotIn, values: [api]}]}",
                true,
            ),
            (
                "{matchExpressions: [{key: app, operator: NotIn, values: [web]}]}",
                false,
            ),
            (
                "{matchExpressions: [{key: zone, operator: NotIn, values: [a]}]}",
                true,
            ),
            ("{matchExpressions: [{key: tier, operator: Exists}]}", true),
            ("{matchExpressions: [{key: zone, operator: Exists}]}", false),
            (
                "{matchExpressions: [{key: zone, operator: DoesNotExist}]}",
                true,
            ),
            (
                "{matchExpressions: [{key: tier, operator: DoesNotExist}]}",
                false,
            ),
            (
                "{matchLabels: {app: web}, matchExpressions: [{key: tier, operator: DoesNotExist}]}",
                false,
            ),
            // Refused by the API server.
            (
                "{matchExpressions: [{key: app, operator: Is, values: [web]}]}",
                false,
            ),
            (
                "{matchExpressions: [{key: app, operator: In, values: []}]}",
                false,
            ),
            (
                "{matchExpressions: [{key: app, operator: Exists, values: [web]}]}",
                false,
            ),
        ] {
            assert_eq!(chooses(text, false, &web), expected, "{text}");
        }
    }

    #[test]
    fn plain_maps() {
        let web = [("app", "web"), ("shard", "1")];
        for (text, expected) in [
            ("{app: web}", true),
            ("{app: web, shard: '1'}", true),
            ("{app: web, zone: a}", false),
            ("{}", false),
            ("~", false),
        ] {
            assert_eq!(chooses(text, true, &web), expected, "{text}");
        }
    }
}
