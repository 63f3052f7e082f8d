//! Admission webhooks, their Services, and the pods that they intercept.

use std::borrow::Cow;

use seaworthy_yaml::Node;

use super::{Graph, items, may_share_namespace, text};
use crate::{Object, ObjectSet, Selector, Workload};

/// One webhook of a configuration.
#[derive(Clone, Copy, Debug)]
pub struct Webhook<'t> {
    /// The index of its configuration in the set.
    pub configuration: usize,
    /// The item of `webhooks`.
    pub node: Node<'t>,
}

/// Every webhook of a set, in its order.
pub fn webhooks<'s, 't>(set: &'s ObjectSet<'t>) -> impl Iterator<Item = Webhook<'t>> + use<'s, 't> {
    let configurations = set.indexed().filter(|(_, object)| {
        object.group() == "admissionregistration.k8s.io"
            && object.kind.ends_with("WebhookConfiguration")
    });
    configurations.flat_map(|(configuration, object)| {
        items(object.root, "webhooks").map(move |node| Webhook {
            configuration,
            node,
        })
    })
}

/// The label that the API server gives every namespace (KEP-2161).
const NAMESPACE_NAME: &str = "kubernetes.io/metadata.name";

impl<'t> Webhook<'t> {
    /// Returns the node of its name, or the whole webhook if it has none.
    #[must_use]
    pub fn name(&self) -> Node<'t> {
        self.node.get("name").unwrap_or(self.node)
    }

    /// Returns the namespace and name of its Service; `None` if it uses a URL.
    #[must_use]
    pub fn service(&self) -> Option<(Option<Cow<'t, str>>, Cow<'t, str>)> {
        let service = self.node.at("/clientConfig/service")?;
        Some((text(service, "namespace"), text(service, "name")?))
    }

    /// Returns whether this Service serves the webhook.
    #[must_use]
    pub fn is_served_by(&self, service: &Object<'_>) -> bool {
        self.service().is_some_and(|(namespace, name)| {
            name == service.name
                && may_share_namespace(namespace.as_deref(), service.namespace.as_deref())
        })
    }

    /// Returns whether requests are rejected while the webhook is down. `Fail` is the default in admissionregistration.k8s.io/v1.
    #[must_use]
    pub fn fails_closed(&self) -> bool {
        text(self.node, "failurePolicy").is_none_or(|policy| policy == "Fail")
    }

    /// Returns whether it intercepts pod creation.
    #[must_use]
    pub fn intercepts_pods(&self) -> bool {
        items(self.node, "rules").any(|rule| {
            let lists = |key: &str, wanted: &[&str]| {
                items(rule, key).any(|item| wanted.contains(&&*item.text()))
            };
            lists("resources", &["pods", "*", "*/*"])
                && lists("operations", &["CREATE", "*"])
                && lists("apiGroups", &["", "*"])
        })
    }

    /// Returns whether it intercepts the pods of a workload, as far as the set shows.
    #[must_use]
    pub fn intercepts_pods_of(&self, graph: Graph<'_, '_>, workload: Workload<'_, '_>) -> bool {
        let namespace = workload.object.namespace.as_deref();
        let chooses = |namespace| self.selects_namespace(graph, namespace) == Some(true);
        namespace.is_some_and(chooses) && self.selects_labels(workload)
    }

    /// Returns whether it applies to a namespace; `None` if that depends on labels that are not in the set.
    #[must_use]
    pub fn selects_namespace(&self, graph: Graph<'_, '_>, namespace: &str) -> Option<bool> {
        let Some(selector) = self.node.get("namespaceSelector") else {
            return Some(true);
        };
        let selector = Selector::new(Some(selector))?;
        let object = graph.cluster_wide(("", "Namespace"), namespace);
        let labels = object.and_then(|(_, object)| object.root.at("/metadata/labels"));
        let is_known = object.is_some() || selector.uses_only(NAMESPACE_NAME);
        is_known.then(|| {
            selector.matches(|key| match key {
                NAMESPACE_NAME => Some(namespace.into()),
                _ => labels?.get(key).map(Node::text),
            })
        })
    }

    /// Returns whether its `objectSelector` matches the pods of a workload.
    #[must_use]
    pub fn selects_labels(&self, workload: Workload<'_, '_>) -> bool {
        let Some(selector) = self.node.get("objectSelector") else {
            return true;
        };
        let metadata = workload.pod.metadata;
        let labels = metadata.and_then(|metadata| metadata.get("labels"));
        Selector::new(Some(selector))
            .is_some_and(|selector| selector.matches(|key| labels?.get(key).map(Node::text)))
    }
}
