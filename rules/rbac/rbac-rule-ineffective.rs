//! Rules that the API server accepts and that grant nothing.

use std::borrow::Cow;

use seaworthy_base::budget::MAX_COMPARED;
use seaworthy_base::value::near::nearest;
use seaworthy_base::value::placeholder;
use seaworthy_engine::{ObjectContext, ViolationBuilder};
use seaworthy_model::access;
use seaworthy_yaml::Node;

use super::{built_in, roles};

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let rule = ResourceRule::of(context.node)?;
    let object = context.object;
    if let Some(name) = roles::pattern_among_names(context.node).filter(|_| rule.is_by_name()) {
        let pattern = name.text();
        let message =
            format!("{object} lists `{pattern}`, but `resourceNames` does not support wildcards");
        context.report(name, message).case("resource-name");
        return None;
    }
    if rule.is_undecidable() {
        return None;
    }
    if rule.misspelled_group(context).is_none() {
        rule.wrong_group(context);
        rule.misspelled_resources(context);
        rule.beyond_its_namespace(context);
    }
    if rule.is_built_in() {
        for verb in rule.verbs.iter() {
            unknown_verb(context, *verb);
        }
        rule.create_by_name(context);
    }
    Some(())
}

/// A rule about resources.
struct ResourceRule<'t> {
    groups: Vec<Node<'t>>,
    resources: Vec<Node<'t>>,
    verbs: Vec<Node<'t>>,
}

impl<'t> ResourceRule<'t> {
    fn of(node: Node<'t>) -> Option<Self> {
        let list = |key| Some(node.get(key)?.items().collect::<Vec<_>>());
        let rule = Self {
            groups: list("apiGroups")?,
            resources: list("resources")?,
            verbs: list("verbs")?,
        };
        (!rule.groups.is_empty() && !rule.resources.is_empty()).then_some(rule)
    }

    /// Whether the rule covers all groups or contains a placeholder.
    fn is_undecidable(&self) -> bool {
        let all = self.groups.iter().chain(&self.resources).chain(&self.verbs);
        let mut all = all.map(|node| node.text());
        self.groups.iter().any(|group| group.text() == "*")
            || all.any(|text| placeholder::is_placeholder(&text))
    }

    /// Whether the rule covers built-in groups.
    fn is_built_in(&self) -> bool {
        let mut groups = self.groups.iter();
        groups.all(|group| built_in::is_group(&group.text()))
    }

    /// Whether `resourceNames` are compared literally. Signers also match by domain (`example.com/*`,
    /// <https://kubernetes.io/docs/reference/access-authn-authz/certificate-signing-requests/#authorization>), and
    /// custom groups can have patterns, such as Calico's `default.*`
    /// (<https://docs.tigera.io/calico/latest/network-policy/policy-tiers/rbac-tiered-policies>).
    fn is_by_name(&self) -> bool {
        self.is_built_in() && !self.resources.iter().any(|node| node.text() == "signers")
    }

    fn has_group(&self, group: &str) -> bool {
        self.groups.iter().any(|node| node.text() == group)
    }

    /// Reports an invalid group, unless another group grants all the resources.
    fn misspelled_group<'c>(
        &self,
        context: &'c ObjectContext<'_, 't>,
    ) -> Option<ViolationBuilder<'c>> {
        let (node, meant) = self
            .groups
            .iter()
            .find_map(|group| Some((*group, hint(&group.text())?)))?;
        let has_other = self
            .groups
            .iter()
            .any(|group| hint(&group.text()).is_none());
        let is_granted = |resource: &Node| {
            let text = resource.text();
            // Only the first group is certain to serve the resource today.
            match built_in::groups_of(parts(&text).0).next() {
                Some(group) => self.has_group(group) || is_granted_elsewhere(context, group, &text),
                None => has_other,
            }
        };
        if self.resources.iter().all(is_granted) {
            return None;
        }
        let name = node.text();
        let object = context.object;
        let message = format!("{object} has the invalid API group `{name}`; did you mean {meant}?");
        Some(context.report(node, message).case("api-group"))
    }

    /// The resources that none of the groups has.
    fn wrong_group(&self, context: &ObjectContext<'_, 't>) -> Option<()> {
        if !self
            .groups
            .iter()
            .all(|group| built_in::is_group(&group.text()))
        {
            return None;
        }
        let is_elsewhere = |resource: &&Node<'t>| {
            let text = resource.text();
            let mut groups = built_in::groups_of(parts(&text).0).peekable();
            groups.peek().is_some()
                && groups.all(|group| {
                    !self.has_group(group) && !is_granted_elsewhere(context, group, &text)
                })
        };
        let wrong: Vec<_> = self.resources.iter().filter(is_elsewhere).collect();
        let first = **wrong.first()?;
        let name = first.text();
        let group = built_in::groups_of(parts(&name).0).next()?;
        let is_of_group =
            |node: &&&Node| built_in::groups_of(parts(&node.text()).0).any(|own| own == group);
        let what = match wrong.iter().filter(is_of_group).count() {
            1 => format!("`{name}` is"),
            count => format!("`{name}` and {} more are", count - 1),
        };
        let here = match self.groups.as_slice() {
            [one] => in_words(&one.text()),
            _ => "the listed groups".to_owned(),
        };
        let message = format!("{what} in API group {}, not in {here}", quoted(group));
        context.report(first, message).case("wrong-group");
        Some(())
    }

    /// Reports singulars, kind names and misspelled subresources.
    fn misspelled_resources<'c>(
        &self,
        context: &'c ObjectContext<'_, 't>,
    ) -> Vec<ViolationBuilder<'c>> {
        let misspelled = |resource: &Node<'t>| {
            let text = resource.text();
            let (name, subresource) = parts(&text);
            let is_known = built_in::groups_of(name).next().is_some();
            if !is_known {
                let mut meant = self
                    .groups
                    .iter()
                    .filter_map(|group| built_in::closest_known(&group.text(), name));
                let Some(meant) = meant.next() else {
                    return self.custom_kind(context, *resource);
                };
                let message = format!(
                    "{} lists the unknown resource `{name}`; did you mean `{meant}`?",
                    context.object
                );
                return Some(context.report(*resource, message).case("resource"));
            }
            let near =
                subresource.filter(|name| *name != "*" && !built_in::SUBRESOURCES.contains(name));
            let near = near.and_then(|name| {
                Some((name, nearest(name, built_in::SUBRESOURCES.iter().copied())?))
            });
            let (wrong, meant) = near.filter(|_| {
                self.groups
                    .iter()
                    .all(|group| built_in::is_group(&group.text()))
            })?;
            let message = format!(
                "{} lists the unknown `{name}/{wrong}`; did you mean `{name}/{meant}`?",
                context.object
            );
            Some(context.report(*resource, message).case("subresource"))
        };
        self.resources.iter().filter_map(misspelled).collect()
    }

    /// Reports the kind of a custom resource in place of its plural. Resource names never have capitals.
    fn custom_kind<'c>(
        &self,
        context: &'c ObjectContext<'_, 't>,
        resource: Node<'t>,
    ) -> Option<ViolationBuilder<'c>> {
        let text = resource.text();
        let (name, object) = (parts(&text).0, context.object);
        let lower = name.to_ascii_lowercase();
        let has_plural = self.resources.iter().any(|other| {
            let other = other.text();
            other != text && other.starts_with(lower.trim_end_matches('y'))
        });
        if self.is_built_in() || has_plural {
            return None;
        }
        let report = || {
            let message = format!("{object} lists the kind `{name}` instead of its resource name");
            let help = "use the plural in lowercase, as `kubectl api-resources` shows it";
            context
                .report(resource, message)
                .case("resource")
                .help(help)
        };
        if name != lower {
            return Some(report());
        }
        if name.ends_with('s') {
            return None;
        }
        // A few CRDs use the singular as their plural, so the CRD decides if there is one.
        let mut objects = context.indexed().take(MAX_COMPARED);
        let (index, instance) = objects
            .find(|(_, it)| it.kind.eq_ignore_ascii_case(name) && self.has_group(it.group()))?;
        let definition = ("apiextensions.k8s.io", "CustomResourceDefinition");
        let plural = format!("{name}s.{}", instance.group());
        let is_proven = context.graph().cluster_wide(definition, &plural).is_some();
        (is_proven || !context.has_crd(instance)).then(|| {
            report()
                .likely()
                .label(context.name_of(index), "an object of that kind")
        })
    }

    /// Reports a cluster-scoped resource in a Role.
    fn beyond_its_namespace(&self, context: &ObjectContext<'_, 't>) -> Option<()> {
        let object = context.object;
        if context.object.kind != "Role" {
            return None;
        }
        let resource = *self.resources.iter().find(|resource| {
            let text = resource.text();
            let mut groups = self.groups.iter().map(|group| group.text());
            groups.any(|group| built_in::is_cluster_scoped(&group, parts(&text).0))
        })?;
        let name = resource.text();
        let message = format!("{object} cannot grant access to the cluster-scoped `{name}`");
        context.report(resource, message).case("cluster-scoped");
        Some(())
    }

    /// Reports `create` with `resourceNames`. The name is unknown at authorization time.
    ///
    /// Subresources and server-side apply (with `patch`) do have a name.
    fn create_by_name(&self, context: &ObjectContext<'_, 't>) -> Option<()> {
        let verb = |name| self.verbs.iter().find(|verb| verb.text() == name);
        let create = *verb("create")
            .filter(|_| roles::is_narrow(context.node) && verb("patch").is_none())?;
        let object = context.object;
        let is_created_elsewhere = |resource: &Node| {
            let text = resource.text();
            text.contains('/')
                || access::rules(context.object).any(|rule| {
                    let groups = self.groups.iter().map(|group| group.text());
                    !roles::is_narrow(rule)
                        && roles::covers(rule, "verbs", "create")
                        && roles::covers(rule, "resources", &text)
                        && groups
                            .into_iter()
                            .any(|group| roles::covers(rule, "apiGroups", &group))
                })
        };
        if self.resources.iter().all(is_created_elsewhere) {
            return None;
        }
        let message =
            format!("{object} restricts `create` by `resourceNames`, so it grants nothing");
        context.report(create, message).case("resource-name");
        Some(())
    }
}

/// Splits a resource from its subresource.
fn parts(text: &str) -> (&str, Option<&str>) {
    match text.split_once('/') {
        Some((resource, subresource)) => (resource, Some(subresource)),
        None => (text, None),
    }
}

/// Whether another rule of the role grants something on the resource in its right group.
fn is_granted_elsewhere(context: &ObjectContext, group: &str, resource: &str) -> bool {
    let mut others = access::rules(context.object).filter(|rule| rule.id() != context.node.id());
    others.any(|rule| {
        roles::covers(rule, "apiGroups", group) && roles::covers(rule, "resources", resource)
    })
}

/// Suggests a correction for an invalid group. Custom groups always contain a dot.
fn hint(group: &str) -> Option<String> {
    if let Some((name, _)) = group.split_once('/') {
        return Some(quoted(name));
    }
    let is_version = group
        .strip_prefix('v')
        .is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()) && !rest.contains('.'));
    (matches!(group, "core" | "Core") || is_version).then(|| "`\"\"`".to_owned())
}

fn in_words(group: &str) -> String {
    match group {
        "" => "the core group".to_owned(),
        group => format!("`{group}`"),
    }
}

fn quoted(group: &str) -> String {
    match group {
        "" => "`\"\"`".to_owned(),
        group => format!("`{group}`"),
    }
}

/// Verbs from other APIs that RBAC does not have.
const FOREIGN_VERBS: &[&str] = &[
    "add", "all", "any", "apply", "describe", "edit", "exec", "modify", "post", "put", "read",
    "remove", "view", "write",
];

fn unknown_verb(context: &ObjectContext, node: Node) {
    let verb = node.text();
    let lower = verb.to_ascii_lowercase();
    // Kubernetes 1.35 adds constrained impersonation verbs with a colon.
    if built_in::VERBS.contains(&&*verb) || verb.contains(':') {
        return;
    }
    let meant = nearest(
        &lower,
        built_in::VERBS
            .iter()
            .copied()
            .filter(|known| known.len() > 1),
    );
    let is_none = FOREIGN_VERBS.contains(&&*lower);
    let hint: Cow<'_, str> = match meant {
        Some(meant) if !is_none => format!("; did you mean `{meant}`?").into(),
        _ if is_none => "".into(),
        _ => return,
    };
    let message = format!("{} lists the unknown verb `{verb}`{hint}", context.object);
    context.report(node, message).case("verb");
}
