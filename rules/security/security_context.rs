//! Reads security contexts, including the fields that containers inherit from their pod.

use seaworthy_engine::{ViolationBuilder, WorkloadContext};
use seaworthy_model::{Container, PodSpec};
use seaworthy_yaml::Node;

/// One occurrence of a security context field, which can apply to several containers.
pub(super) struct ContextField<'t> {
    /// The field.
    pub(super) node: Node<'t>,
    /// The container that sets it; `None` for a pod-level field.
    pub(super) container: Option<Container<'t>>,
    /// The containers that it applies to.
    pub(super) counts_for: Vec<Container<'t>>,
}

/// Returns each effective occurrence of the field at `pointer`.
///
/// Skips privileged containers, which have no restrictions to disable.
pub(super) fn settings<'t>(pod: &PodSpec<'t>, pointer: &str) -> Vec<ContextField<'t>> {
    let mut found = Vec::new();
    let mut inheriting = Vec::new();
    for container in unprivileged(pod) {
        match own(container, pointer) {
            Some(node) => found.push(ContextField {
                node,
                container: Some(container),
                counts_for: vec![container],
            }),
            None => inheriting.push(container),
        }
    }
    let of_pod = context(pod.spec).and_then(|context| context.at(pointer));
    if let Some(node) = of_pod.filter(|_| !inheriting.is_empty()) {
        found.push(ContextField {
            node,
            container: None,
            counts_for: inheriting,
        });
    }
    found
}

/// Returns the containers that are not privileged.
pub(super) fn unprivileged<'t>(pod: &PodSpec<'t>) -> impl Iterator<Item = Container<'t>> {
    pod.containers()
        .filter(|container| is_unprivileged(*container))
}

/// Whether the container is not privileged.
pub(super) fn is_unprivileged(container: Container) -> bool {
    own(container, "/privileged").and_then(Node::as_bool) != Some(true)
}

/// Returns the container's own field, or else the pod's.
pub(super) fn effective<'t>(
    pod: &PodSpec<'t>,
    container: Container<'t>,
    pointer: &str,
) -> Option<Node<'t>> {
    own(container, pointer).or_else(|| context(pod.spec)?.at(pointer))
}

fn own<'t>(container: Container<'t>, pointer: &str) -> Option<Node<'t>> {
    context(container.node)?.at(pointer)
}

fn context(node: Node<'_>) -> Option<Node<'_>> {
    node.get("securityContext")
}

/// Returns the less severe case for node agents and pods with a user namespace.
pub(super) fn milder_case(context: &WorkloadContext) -> Option<&'static str> {
    if context.object.kind == "DaemonSet" {
        Some("daemon-set")
    } else if context.pod.is_storage_driver() {
        Some("storage-driver")
    } else {
        (context.pod.spec.is_false("hostUsers")).then_some("user-namespace")
    }
}

impl<'t> ContextField<'t> {
    /// Names the field's owner: ``container `app` `` or ``Deployment `web` ``.
    pub(super) fn owner_name(&self, context: &WorkloadContext) -> String {
        match self.container {
            Some(container) => container.to_string(),
            None => context.object.to_string(),
        }
    }

    /// A violation at the field.
    pub(super) fn violation<'c>(
        &self,
        context: &'c WorkloadContext<'_, 't>,
        case: Option<&str>,
        message: String,
    ) -> ViolationBuilder<'c> {
        context
            .report(self.node, message)
            .case(case)
            .container(self.container)
    }
}

/// Returns the milder case of a pod without a profile, and the words that it adds to the message.
pub(super) fn case_and_extent(context: &WorkloadContext) -> (Option<&'static str>, &'static str) {
    match milder_case(context) {
        case @ Some("daemon-set") => (case, " on every node"),
        case => (case, ""),
    }
}
