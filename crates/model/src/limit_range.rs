//! The default requests and limits that LimitRanges give to containers.
//!
//! As in `SetDefaults_LimitRangeItem` of `k8s.io/kubernetes/pkg/apis/core/v1`, the default limit falls back to `max`. The default
//! request falls back to the default limit, and then to `min`.

use seaworthy_yaml::Node;

use super::ObjectSet;

/// The most limit ranges to read per namespace. This bounds the work on hostile input.
const MAX_RANGES: usize = 32;
const LIMIT: &[&str] = &["default", "max"];
const REQUEST: &[&str] = &["defaultRequest", "default", "max", "min"];

impl<'t> ObjectSet<'t> {
    /// Returns the default limit of a resource (`cpu`, `memory`) in a namespace.
    #[must_use]
    pub fn default_limit(&self, namespace: Option<&str>, resource: &str) -> Option<Node<'t>> {
        self.container_default(namespace, resource, LIMIT)
    }

    /// Returns the default request of a resource, for containers with neither request nor limit.
    #[must_use]
    pub fn default_request(&self, namespace: Option<&str>, resource: &str) -> Option<Node<'t>> {
        self.container_default(namespace, resource, REQUEST)
    }

    /// Returns whether containers in the namespace get any default request.
    #[must_use]
    pub fn gives_requests(&self, namespace: Option<&str>) -> bool {
        let mut resources = ["cpu", "memory"].iter();
        resources.any(|resource| self.default_request(namespace, resource).is_some())
    }

    fn container_default(
        &self,
        namespace: Option<&str>,
        resource: &str,
        fields: &[&str],
    ) -> Option<Node<'t>> {
        let ranges = self.limit_ranges(namespace).take(MAX_RANGES);
        let items = ranges.filter_map(|range| range.root.at("/spec/limits"));
        let mut items = items
            .flat_map(Node::items)
            .filter(|item| item.has_text("type", "Container"));
        items.find_map(|item| {
            let mut lists = fields.iter().filter_map(|field| item.get(field));
            lists.find_map(|list| list.get(resource))
        })
    }
}
