//! The `target` of a patch and the `select` of a replacement.

use seaworthy_base::value::pattern::{Pattern, Size};

use super::resource::{BuildResource, ResourceId};
use super::{Builder, Result, Value};

/// A regular expression. Most are plain words, which are compared without compiling anything.
pub(super) enum NamePattern {
    Literal(String),
    Pattern(Pattern),
}

pub(super) struct ResourceSelector {
    /// For group, version, kind, namespace and name; `None` matches anything.
    parts: Vec<Option<NamePattern>>,
    /// Each with `labels` or `annotations`.
    requirements: Vec<(&'static str, SelectorTerm)>,
}

/// One term of a label selector, such as `tier in (web,api)`.
struct SelectorTerm {
    key: String,
    test: Test,
    is_negated: bool,
}

enum Test {
    Exists,
    In(Vec<String>),
    Compares(std::cmp::Ordering, i64),
}

impl NamePattern {
    /// Whether all of `text` matches. A `.` in a literal matches any character.
    pub(super) fn matches(&self, text: &str) -> bool {
        match self {
            Self::Literal(word) => {
                word.len() == text.len()
                    && word
                        .bytes()
                        .zip(text.bytes())
                        .all(|(wanted, found)| wanted == found || wanted == b'.')
            }
            Self::Pattern(pattern) => pattern.matches(text) == Some(true),
        }
    }

    /// Whether it matches a part of `text`, if it was made without anchors.
    pub(super) fn is_found_in(&self, text: &str) -> bool {
        match self {
            Self::Literal(word) => (0..=text.len())
                .filter_map(|start| text.get(start..start + word.len()))
                .any(|part| self.matches(part)),
            Self::Pattern(_) => self.matches(text),
        }
    }
}

impl ResourceSelector {
    pub(super) fn matches_id(&self, id: ResourceId<'_>) -> bool {
        let parts = self
            .parts
            .iter()
            .zip([id.group, id.version, id.kind, id.namespace, id.name]);
        parts
            .rev()
            .all(|(matcher, text)| matcher.as_ref().is_none_or(|matcher| matcher.matches(text)))
    }

    pub(super) fn matches_metadata(&self, object: &Value) -> bool {
        self.requirements.iter().all(|(map, requirement)| {
            let value = object
                .at(&["metadata", map])
                .and_then(|map| map.entry(&requirement.key));
            let holds = value
                .map(|entry| entry.value.spelling())
                .is_some_and(|value| match &requirement.test {
                    Test::Exists => true,
                    Test::In(values) => values.iter().any(|listed| listed == value),
                    Test::Compares(order, limit) => value
                        .parse()
                        .is_ok_and(|number: i64| number.cmp(limit) == *order),
                });
            holds != requirement.is_negated
        })
    }

    /// As an entry of `reject`: the identity or the metadata is enough.
    pub(super) fn rejects(&self, resource: &BuildResource) -> bool {
        !self.requirements.is_empty() && self.matches_metadata(&resource.value)
            || self.parts.iter().any(Option::is_some)
                && resource.ids().any(|id| self.matches_id(id))
    }

    /// As the `target` of a patch: name and namespace can each be the first or the current one.
    fn targets(&self, resource: &BuildResource) -> bool {
        // Most objects fail on the name, which is cheap to compare.
        if let Some(Some(name)) = self.parts.last()
            && !resource.names().any(|own| name.matches(own))
        {
            return false;
        }
        let (first, id) = (
            resource.original_id().effective(),
            resource.id().effective(),
        );
        let with_name = |name| {
            [id.namespace, first.namespace].map(|namespace| ResourceId {
                namespace,
                name,
                ..id
            })
        };
        [id.name, first.name]
            .into_iter()
            .flat_map(with_name)
            .any(|id| self.matches_id(id))
            && self.matches_metadata(&resource.value)
    }
}

impl Builder<'_> {
    /// The indices of the objects that the `target` of a patch selects.
    pub(super) fn select(
        &mut self,
        target: &Value,
        resources: &[BuildResource],
    ) -> Result<Vec<usize>> {
        let selector = self.selector(target)?;
        self.spend(
            resources.len() * (40 + selector.requirements.len()),
            target.origin,
        )?;
        for matcher in selector.parts.iter().flatten() {
            if let NamePattern::Pattern(pattern) = matcher {
                let names = resources.iter().flat_map(BuildResource::names);
                self.spend_steps(
                    pattern.size().searching(names.map(str::len).sum()),
                    target.origin,
                )?;
            }
        }
        Ok((0..resources.len())
            .filter(|&index| selector.targets(&resources[index]))
            .collect())
    }

    pub(super) fn selector(&mut self, entry: &Value) -> Result<ResourceSelector> {
        let mut parts = Vec::new();
        for key in ["group", "version", "kind", "namespace", "name"] {
            let matcher = entry
                .non_empty(key)
                .map(|part| self.matcher(part.text(), ["^(?:", ")$"], part));
            parts.push(matcher.transpose()?);
        }
        let mut requirements = Vec::new();
        for (key, map) in [
            ("labelSelector", "labels"),
            ("annotationSelector", "annotations"),
        ] {
            let Some(text) = entry.non_empty(key) else {
                continue;
            };
            let mut in_list = false;
            let ends_term = |character| {
                in_list = character == '(' || in_list && character != ')';
                character == ',' && !in_list
            };
            for term in text.text().split(ends_term) {
                let Some(requirement) = SelectorTerm::parse(term.trim()) else {
                    return self.fail(text, format!("invalid term `{term}` in `{key}`"));
                };
                requirements.push((map, requirement));
            }
        }
        Ok(ResourceSelector {
            parts,
            requirements,
        })
    }

    /// A matcher for `text`. If that is more than a word, it is compiled between the two parts of `frame`.
    pub(super) fn matcher(
        &mut self,
        text: &str,
        frame: [&str; 2],
        at: &Value,
    ) -> Result<NamePattern> {
        if !text.contains(['\\', '+', '*', '?', '(', ')', '|', '[', '^', '$']) {
            return Ok(NamePattern::Literal(text.to_owned()));
        }
        self.spend_steps(50 * text.len(), at.origin)?;
        let cost = Size::of(text).compiling();
        self.spend_steps(cost.steps + cost.bytes / 8, at.origin)?;
        // Go reads braces that are not a repetition, as in `${NAME}`, as themselves.
        let escaped = text.replace('{', "\\{");
        let compile = |text| Pattern::checked(&frame.join(text));
        match compile(text).or_else(|_| compile(&escaped)) {
            Ok(pattern) => Ok(NamePattern::Pattern(pattern)),
            Err(_) => self.fail(at, format!("`{text}` is not a valid regular expression")),
        }
    }
}

impl SelectorTerm {
    fn parse(term: &str) -> Option<Self> {
        use std::cmp::Ordering::{Greater, Less};
        let is_word =
            |character: char| character.is_ascii_alphanumeric() || "-_./".contains(character);
        let positive = term.strip_prefix('!').unwrap_or(term).trim_start();
        let (key, rest) = positive.split_at(
            positive
                .find(|character| !is_word(character))
                .unwrap_or(positive.len()),
        );
        let operators = ["==", "=", "!=", "in", "notin", ">", "<", ""];
        let (operator, operand) = operators
            .iter()
            .find_map(|operator| Some((*operator, rest.trim().strip_prefix(operator)?.trim())))?;
        let values = |list: &str| {
            let values = list.split(',').map(str::trim);
            let values = values.map(|value| {
                (value.chars().all(is_word) && !value.contains('/')).then(|| value.to_owned())
            });
            values.collect::<Option<_>>().map(Test::In)
        };
        let test = match operator {
            "" => operand.is_empty().then_some(Test::Exists)?,
            _ if term.starts_with('!') => return None,
            "in" | "notin" => values(operand.strip_prefix('(')?.strip_suffix(')')?)?,
            ">" => Test::Compares(Greater, operand.parse().ok()?),
            "<" => Test::Compares(Less, operand.parse().ok()?),
            _ => values(operand)?,
        };
        let is_negated = term.starts_with('!') || matches!(operator, "!=" | "notin");
        (!key.is_empty()).then(|| Self {
            key: key.to_owned(),
            test,
            is_negated,
        })
    }
}
