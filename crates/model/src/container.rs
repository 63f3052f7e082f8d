//! One container of a pod.

use std::borrow::Cow;
use std::fmt;

use seaworthy_yaml::Node;
use serde::{Deserialize, Serialize};

/// One container of a pod.
#[derive(Clone, Copy, Debug)]
pub struct Container<'t> {
    /// The mapping that describes it.
    pub node: Node<'t>,
    /// Its `image`.
    pub image: Option<Node<'t>>,
    /// When it runs.
    pub kind: ContainerKind,
}

impl<'t> Container<'t> {
    /// Its name; empty when it has none.
    #[must_use]
    pub fn name(&self) -> Cow<'t, str> {
        self.node.text_or_empty("name")
    }
}

/// ``container `app` ``, ``init container `setup` ``.
impl fmt::Display for Container<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let role = match self.kind {
            ContainerKind::Init => "init container",
            _ => "container",
        };
        // Knative and other operators allow containers without a name.
        let name = self
            .node
            .text_at("name")
            .or_else(|| self.node.text_at("image"));
        write!(f, "{role} `{}`", name.unwrap_or_default())
    }
}

/// When a container runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Deserialize, Serialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
pub enum ContainerKind {
    /// With the pod.
    Regular,
    /// An init container with `restartPolicy: Always`, which keeps running (KEP-753).
    Sidecar,
    /// It runs to completion before the other containers start.
    Init,
    /// Added by hand to a running pod.
    Ephemeral,
}
