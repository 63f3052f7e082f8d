//! Control-plane components and their settings.
//!
//! A setting can be a container flag, an extra argument in a cluster definition (kubeadm, Cluster API, kops, k3s, RKE2, Talos,
//! k0s, EKS Anywhere, Rancher), or a field of a configuration file. Each is normalized to its flag name and keeps its location.

mod command;
mod definition;
mod embedded;
mod name;
mod program;
mod setting;
mod view;

use std::borrow::Cow;

use seaworthy_base::span::SourceId;
use seaworthy_yaml::Node;

use super::ObjectSet;

pub use definition::is_node_configuration;
pub use embedded::source_span;
pub use program::Program;
pub use setting::{Pair, Setting};
pub use view::ComponentViews;

/// How completely a component's settings are known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Completeness {
    /// All flags. An absent flag has its default.
    CommandLine,
    /// Flags in addition to those of an installer. An absent flag is unknown.
    Addition,
    /// A configuration file. An absent field has the file's default, which can differ from the flag's.
    File,
}

/// The settings of a component in one location.
#[derive(Clone, Debug)]
pub struct Component<'t> {
    /// The component.
    pub program: Program,
    /// How completely the settings are known.
    pub form: Completeness,
    /// The text it is written in.
    pub source: SourceId,
    /// The index of its object; `None` if the document is not a Kubernetes object.
    pub object: Option<usize>,
    /// The name of its container.
    pub container: Option<Cow<'t, str>>,
    /// The node to report a missing setting at.
    pub place: Node<'t>,
    /// The settings, in source order.
    pub settings: Vec<Setting<'t>>,
    /// Whether a placeholder might add more settings.
    pub is_open: bool,
}

impl Program {
    /// Its name.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::ApiServer => "kube-apiserver",
            Self::ControllerManager => "kube-controller-manager",
            Self::Scheduler => "kube-scheduler",
            Self::Etcd => "etcd",
            Self::Kubelet => "kubelet",
            Self::KubeProxy => "kube-proxy",
        }
    }

    /// The program of an executable or of an image's last segment.
    fn named(name: &str) -> Option<Self> {
        let all = [
            Self::ApiServer,
            Self::ControllerManager,
            Self::Scheduler,
            Self::Etcd,
            Self::Kubelet,
            Self::KubeProxy,
        ];
        all.into_iter().find(|program| program.name() == name)
    }
}

impl<'t> Component<'t> {
    /// Returns the last setting with this flag name, given without leading dashes.
    #[must_use]
    pub fn setting(&self, name: &str) -> Option<&Setting<'t>> {
        self.settings
            .iter()
            .rev()
            .find(|setting| setting.name == name)
    }

    /// Returns whether all of these flags are certainly unset.
    #[must_use]
    pub fn lacks(&self, names: &[&str]) -> bool {
        self.form == Completeness::CommandLine
            && !self.is_open
            && names.iter().all(|name| self.setting(name).is_none())
    }

    /// Whether it is a command line with so few flags that it must be an excerpt. Real ones have a dozen or more.
    #[must_use]
    pub fn is_excerpt(&self) -> bool {
        self.form == Completeness::CommandLine && self.settings.len() < 6
    }
}

/// Every component of a set, in the order of its objects and then of its other documents.
pub(super) fn components_of<'t>(set: &ObjectSet<'t>) -> Vec<Component<'t>> {
    let mut found = Vec::new();
    for (index, object) in set.indexed() {
        if let Some(workload) = set.workload(index) {
            let containers = workload.pod.containers();
            found.extend(containers.filter_map(|container| {
                Some(Component {
                    source: object.source,
                    object: Some(index),
                    ..command::of(container)?
                })
            }));
        } else if object.is("", "ConfigMap") {
            let data = object.root.entries_at("data");
            let at = (object.source, Some(index));
            found.extend(data.filter_map(|value| embedded::component(at, value)));
        } else {
            definition::add_object_components(index, object, &mut found);
        }
    }
    for (source, root) in set.plain_documents() {
        definition::add_document_components(source, root, &mut found);
    }
    found
}
