//! API requests and the rules that grant them: `RuleAllows` of the Kubernetes authorizer.

use seaworthy_yaml::Node;

/// A request to the API server.
#[derive(Clone, Copy, Debug)]
pub enum Request<'q> {
    /// A resource request.
    Object {
        /// `get`, `create`, `impersonate`.
        verb: &'q str,
        /// `apps`; empty for the core group.
        group: &'q str,
        /// `deployments`, `pods/exec`.
        resource: &'q str,
        /// The object name; empty for requests such as `list` and `create`.
        name: &'q str,
    },
    /// A non-resource request.
    Path {
        /// `get`.
        verb: &'q str,
        /// `/healthz`.
        path: &'q str,
    },
}

impl Request<'_> {
    /// Whether a rule of a role grants it.
    #[must_use]
    pub fn is_granted_by(self, rule: Node<'_>) -> bool {
        let has = |list: &str, fits: &dyn Fn(&str) -> bool| {
            rule.items_at(list).map(Node::text).any(|item| fits(&item))
        };
        let lists = |list, word: &str| has(list, &|item| item == "*" || item == word);
        match self {
            Self::Object {
                verb,
                group,
                resource,
                name,
            } => {
                // `*/scale` matches that subresource of every resource; `pods/*` matches nothing.
                let part = resource.split_once('/').map(|(_, part)| part);
                let is_part = |item: &str| part.is_some() && item.strip_prefix("*/") == part;
                let names = rule.get("resourceNames").filter(|names| !names.is_empty());
                lists("verbs", verb)
                    && lists("apiGroups", group)
                    && (lists("resources", resource) || has("resources", &is_part))
                    && (names.is_none() || has("resourceNames", &|item| item == name))
            }
            Self::Path { verb, path } => {
                let fits = |item: &str| {
                    let start = item.ends_with('*').then(|| item.trim_end_matches('*'));
                    item == path || start.is_some_and(|start| path.starts_with(start))
                };
                lists("verbs", verb) && has("nonResourceURLs", &fits)
            }
        }
    }
}
