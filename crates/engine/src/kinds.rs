//! `kinds:` of a rule: which objects, by group and kind.

use seaworthy_model::Object;

/// A choice of objects by group and kind.
#[derive(Clone, Debug, Default)]
pub(super) struct Kinds {
    wanted: Vec<KindPattern>,
    unwanted: Vec<KindPattern>,
}

#[derive(Clone, Debug)]
struct KindPattern {
    group: String,
    /// `None` for `*`.
    kind: Option<String>,
}

impl Kinds {
    /// Reads `apps/Deployment`, `core/Pod`, `ceph.rook.io/*`, `!apps/DaemonSet`.
    pub(super) fn new(patterns: &[String]) -> Result<Self, String> {
        let mut kinds = Self::default();
        for text in patterns {
            match text.strip_prefix('!') {
                Some(text) => kinds.unwanted.push(KindPattern::new(text)?),
                None => kinds.wanted.push(KindPattern::new(text)?),
            }
        }
        Ok(kinds)
    }

    /// Whether the object matches. Without included kinds, every kind that is not excluded does.
    pub(super) fn hold(&self, object: Option<&Object<'_>>) -> bool {
        let any = |patterns: &[KindPattern]| {
            object.is_some_and(|object| patterns.iter().any(|pattern| pattern.matches(object)))
        };
        (self.wanted.is_empty() || any(&self.wanted)) && !any(&self.unwanted)
    }
}

impl KindPattern {
    fn new(text: &str) -> Result<Self, String> {
        let (group, kind) = text
            .split_once('/')
            .ok_or_else(|| format!("`{text}` is not `group/Kind`; the core group is `core`"))?;
        Ok(Self {
            group: if group == "core" {
                String::new()
            } else {
                group.to_owned()
            },
            kind: (kind != "*").then(|| kind.to_owned()),
        })
    }

    fn matches(&self, object: &Object<'_>) -> bool {
        let applies = |kind: &str| kind.eq_ignore_ascii_case(&object.kind);
        self.kind.as_deref().is_none_or(applies) && self.group == object.intended_group()
    }
}
