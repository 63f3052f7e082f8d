//! Reads Alertmanager routes, receivers and their targets.

use std::borrow::Cow;

use seaworthy_base::value::placeholder;
use seaworthy_engine::Anchor;
use seaworthy_model::ObjectSet;
use seaworthy_yaml::{Kind, Node, Tree, base64};

use super::releases::{StackRelease, alerting_releases};

/// One configuration of Alertmanager.
#[derive(Debug)]
pub struct Alerting<'t> {
    /// The index of its object in the set.
    pub object: usize,
    /// Its origin.
    pub(crate) origin: AlertingSource,
    /// The root route.
    pub route: AlertRoute<'t>,
    pub(crate) receivers: Vec<Receiver<'t>>,
}

/// The source of a configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AlertingSource {
    /// A file of Alertmanager.
    File,
    /// A file from a rendered chart, probably its default.
    Chart,
    /// The values of a release.
    Values,
    /// A custom resource whose routes are nested under a main configuration.
    Part,
}

/// A route and its children.
#[derive(Debug)]
pub struct AlertRoute<'t> {
    /// The location of its receiver, or of the route itself.
    pub mark: Anchor<'static, 't>,
    /// The location and value of its repeat interval.
    pub(crate) repeat: Option<(Anchor<'static, 't>, String)>,
    /// `None` if it inherits its parent's receiver.
    pub(crate) receiver: Option<String>,
    matchers: Vec<LabelMatcher>,
    routes: Vec<AlertRoute<'t>>,
}

/// A condition on one label.
#[derive(Debug)]
struct LabelMatcher {
    name: String,
    operator: String,
    value: String,
}

/// An alert receiver.
#[derive(Debug)]
pub struct Receiver<'t> {
    /// The name that routes use.
    pub name: String,
    /// Its integrations.
    pub channels: Vec<Channel<'t>>,
}

/// One integration of a receiver.
#[derive(Debug)]
pub struct Channel<'t> {
    /// The URL or host with its location; `None` for a hosted service or a URL in a Secret.
    pub target: Option<(Anchor<'static, 't>, String)>,
}

/// Maps a configuration node to a location in the manifest.
type ToAnchor<'a, 'd, 't> = &'a dyn Fn(Node<'d>) -> Anchor<'static, 't>;

/// Every configuration of a set that can be read.
pub fn configurations<'t>(set: &ObjectSet<'t>) -> Vec<Alerting<'t>> {
    let mut found = Vec::new();
    for (index, object) in set.indexed() {
        let of_file = match object.template {
            Some(_) => AlertingSource::Chart,
            None => AlertingSource::File,
        };
        match (object.group(), &*object.kind) {
            ("", "Secret" | "ConfigMap") => {
                let values = object
                    .root
                    .each_of(["stringData", "data"])
                    .flat_map(Node::entries);
                for value in values.filter(|value| is_configuration_key(*value, &object.name)) {
                    let is_encoded = object.kind == "Secret"
                        && object
                            .root
                            .get("data")
                            .is_some_and(|data| data.contains(value.id()));
                    found.extend(in_text(index, of_file, value, is_encoded));
                }
            }
            ("monitoring.coreos.com", "AlertmanagerConfig")
            | ("operator.victoriametrics.com", "VMAlertmanagerConfig") => {
                let spec = object.root.get("spec");
                found.extend(spec.and_then(|spec| in_node(index, AlertingSource::Part, spec)));
            }
            ("operator.victoriametrics.com", "VMAlertmanager") => {
                let raw = object.root.at("/spec/configRawYaml");
                found.extend(raw.and_then(|raw| in_text(index, of_file, raw, false)));
            }
            _ => {}
        }
    }
    for StackRelease { object, values, .. } in alerting_releases(set) {
        let config = values.at("/alertmanager/config");
        found.extend(config.and_then(|config| in_node(object, AlertingSource::Values, config)));
    }
    found
}

/// Matches `alertmanager.yaml`, or any file in an object that is named after Alertmanager.
fn is_configuration_key(value: Node, object: &str) -> bool {
    let key = value.key_text().unwrap_or_default();
    let is_yaml = key.ends_with(".yaml") || key.ends_with(".yml");
    is_yaml && (key.starts_with("alertmanager.") || object.contains("alertmanager"))
}

fn in_text<'t>(
    object: usize,
    origin: AlertingSource,
    value: Node<'t>,
    is_encoded: bool,
) -> Option<Alerting<'t>> {
    let text = if is_encoded {
        let bytes = base64(value.text().trim())?;
        Cow::Owned(String::from_utf8(bytes).ok()?)
    } else {
        value.text()
    };
    let tree = Tree::from_yaml(&text);
    let document = tree.documents().next()?;
    let root = document.root().filter(|_| document.error().is_none())?;
    let at = |node: Node| match is_encoded {
        true => Anchor::Value(value),
        false => Anchor::within(value, &text, Anchor::Value(node).span()),
    };
    read(object, origin, root, &at)
}

fn in_node(object: usize, origin: AlertingSource, root: Node<'_>) -> Option<Alerting<'_>> {
    read(object, origin, root, &|node| Anchor::Value(node))
}

fn read<'d, 't>(
    object: usize,
    origin: AlertingSource,
    root: Node<'d>,
    at: ToAnchor<'_, 'd, 't>,
) -> Option<Alerting<'t>> {
    // A list is unknown if a Secret sets one of its items.
    let is_unknown = |pointer: &&str| root.at(pointer).is_some_and(|list| list.is_str());
    let route = root
        .get("route")
        .filter(|_| !["/receivers", "/route/routes"].iter().any(is_unknown))?;
    let smarthost = root.at("/global/smtp_smarthost");
    let receivers = root.items_at("receivers");
    Some(Alerting {
        object,
        origin,
        route: AlertRoute::read(route, at, 0),
        receivers: receivers
            .map(|node| Receiver::read(node, smarthost, at))
            .collect(),
    })
}

/// Maximum nesting depth of routes.
const MAX_DEPTH: usize = 16;

impl<'t> AlertRoute<'t> {
    fn read<'d>(node: Node<'d>, at: ToAnchor<'_, 'd, 't>, depth: usize) -> Self {
        let receiver = node.get("receiver");
        let either = |names: [&str; 2]| names.into_iter().find_map(|name| node.get(name));
        let repeat = either(["repeat_interval", "repeatInterval"]);
        let routes = node.items_at("routes").filter(|_| depth < MAX_DEPTH);
        Self {
            mark: at(receiver.unwrap_or(node)),
            repeat: repeat.map(|node| (at(node), node.text().into_owned())),
            receiver: receiver.map(|node| node.text().into_owned()),
            matchers: matchers(node),
            routes: routes
                .map(|route| Self::read(route, at, depth + 1))
                .collect(),
        }
    }

    /// Returns the receivers of this route and its children.
    pub(super) fn receivers(&self) -> Vec<&str> {
        let mut found: Vec<&str> = self.receiver.as_deref().into_iter().collect();
        found.extend(self.routes.iter().flat_map(Self::receivers));
        found
    }

    /// Returns the first route (depth first) that matches a label value, with its effective receiver and repeat
    /// interval.
    pub(super) fn selecting<'r>(
        &'r self,
        label: &str,
        is_value: &dyn Fn(&str) -> bool,
    ) -> Option<RouteMatch<'r, 't>> {
        let selects = self.matchers.iter().any(|matcher| {
            matcher.name == label
                && matches!(&*matcher.operator, "=" | "=~")
                && is_value(&matcher.value)
        });
        if selects {
            return Some(RouteMatch {
                route: self,
                receiver: self.receiver.as_deref(),
                repeat: self.repeat.as_ref(),
            });
        }
        let mut below = self.routes.iter();
        let found = below.find_map(|route| route.selecting(label, is_value))?;
        Some(RouteMatch {
            route: found.route,
            receiver: found.receiver.or(self.receiver.as_deref()),
            repeat: found.repeat.or(self.repeat.as_ref()),
        })
    }

    /// Returns the receivers of the child routes that select neither a severity nor single alerts, but for example a namespace.
    pub(super) fn receivers_of_any_severity(&self) -> impl Iterator<Item = &str> {
        let is_narrow = |matcher: &LabelMatcher| {
            matcher.name == "severity"
                || matcher.name == "alertname" && !matcher.operator.starts_with('!')
        };
        let broad = self
            .routes
            .iter()
            .filter(move |child| !child.matchers.iter().any(is_narrow));
        broad.filter_map(|child| child.receiver.as_deref())
    }

    /// Returns the route for an alert whose only known label is its critical severity.
    pub(super) fn critical_route(&self) -> (&Self, Option<&str>) {
        let takes = |route: &&Self| {
            route.matchers.iter().all(|matcher| {
                matcher.name == "severity"
                    && match &*matcher.operator {
                        "=" => matcher.value == "critical",
                        "=~" => matcher
                            .value
                            .split('|')
                            .any(|value| value.trim_matches(['(', ')', '^', '$']) == "critical"),
                        _ => false,
                    }
            })
        };
        match self.routes.iter().find(takes) {
            Some(route) => {
                let (last, receiver) = route.critical_route();
                (last, receiver.or(self.receiver.as_deref()))
            }
            None => (self, self.receiver.as_deref()),
        }
    }
}

/// The result of a route search.
#[derive(Debug)]
pub(super) struct RouteMatch<'r, 't> {
    pub(super) route: &'r AlertRoute<'t>,
    pub(super) receiver: Option<&'r str>,
    pub(super) repeat: Option<&'r (Anchor<'static, 't>, String)>,
}

/// Reads `match`, `match_re` and `matchers` (as strings or mappings).
fn matchers(node: Node) -> Vec<LabelMatcher> {
    let mut found = Vec::new();
    for (key, operator) in [("match", "="), ("match_re", "=~")] {
        let labels = node.get(key).into_iter().flat_map(Node::entries);
        found.extend(labels.map(|value| LabelMatcher {
            name: value.key_text().unwrap_or_default().into_owned(),
            operator: operator.to_owned(),
            value: value.text().into_owned(),
        }));
    }
    for item in node.items_at("matchers") {
        match item.get("name") {
            Some(name) => {
                let text = |key| item.get(key).map(Node::text);
                let is_regex = item.is_true("regex");
                let default = if is_regex { "=~" } else { "=" };
                found.push(LabelMatcher {
                    name: name.text().into_owned(),
                    operator: text("matchType").unwrap_or(default.into()).into_owned(),
                    value: text("value").unwrap_or_default().into_owned(),
                });
            }
            None => {
                let text = item.text();
                let list = text.trim().trim_start_matches('{').trim_end_matches('}');
                found.extend(list.split(',').filter_map(matcher));
            }
        }
    }
    found
}

/// `severity="critical"`, `alertname =~ "Watchdog|InfoInhibitor"`.
fn matcher(text: &str) -> Option<LabelMatcher> {
    let at = text.find(['=', '!'])?;
    let (name, rest) = text.split_at(at);
    let operators = ["=~", "!~", "!=", "="];
    let operator = operators
        .iter()
        .find(|operator| rest.starts_with(**operator))?;
    let value = rest[operator.len()..].trim().trim_matches(['"', '\'']);
    Some(LabelMatcher {
        name: name.trim().trim_matches('"').to_owned(),
        operator: (*operator).to_owned(),
        value: value.to_owned(),
    })
}

/// Fields that hold an integration's target.
const TARGETS: &[&str] = &[
    "url",
    "webhook_url",
    "webhookURL",
    "api_url",
    "apiURL",
    "smarthost",
    "webhookUrl",
    "apiUrl",
];

impl<'t> Receiver<'t> {
    fn read<'d>(node: Node<'d>, smarthost: Option<Node<'d>>, at: ToAnchor<'_, 'd, 't>) -> Self {
        let lists = node.entries().filter(|list| {
            let key = list.key_text().unwrap_or_default();
            key.ends_with("_configs") || key.ends_with("Configs")
        });
        let channels = lists.flat_map(|list| {
            let is_mail = list.key_text().unwrap_or_default().starts_with("email");
            let channel = move |channel: Node<'d>| {
                let own = TARGETS
                    .iter()
                    .find_map(|field| channel.get(field))
                    .filter(|node| node.kind() == Kind::Scalar);
                let target = own.or(smarthost.filter(|_| is_mail));
                let target = target.map(|node| (at(node), node.text().into_owned()));
                Channel {
                    target: target
                        .filter(|(_, text)| !text.is_empty() && !placeholder::is_placeholder(text)),
                }
            };
            list.items().map(channel)
        });
        Self {
            name: node.text_or_empty("name").into_owned(),
            channels: channels.collect(),
        }
    }
}

impl<'t> Alerting<'t> {
    /// Whether a receiver has an integration. A placeholder might.
    pub(super) fn is_active(&self, receiver: &str) -> bool {
        placeholder::is_placeholder(receiver)
            || self
                .receivers
                .iter()
                .any(|own| own.name == receiver && !own.channels.is_empty())
    }

    /// Returns the routed receivers that have an integration.
    pub fn active(&self) -> Vec<&Receiver<'t>> {
        let reached = self.route.receivers();
        let mut found: Vec<_> = self
            .receivers
            .iter()
            .filter(|own| !own.channels.is_empty())
            .collect();
        found.retain(|own| reached.contains(&&*own.name));
        found
    }
}

#[cfg(test)]
mod tests {
    use super::matcher;

    #[test]
    fn matchers_as_text() {
        for (text, expected) in [
            ("severity = critical", ("severity", "=", "critical")),
            (
                "alertname=~\"Watchdog|InfoInhibitor\"",
                ("alertname", "=~", "Watchdog|InfoInhibitor"),
            ),
            ("team!=\"x\"", ("team", "!=", "x")),
        ] {
            let found = matcher(text).expect("it is a matcher");
            assert_eq!(
                (&*found.name, &*found.operator, &*found.value),
                expected,
                "{text}"
            );
        }
        assert!(matcher("nothing").is_none());
    }
}
