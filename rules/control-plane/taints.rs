//! The taints that definitions of clusters give their nodes.

use std::borrow::Cow;

use seaworthy_base::span::SourceId;
use seaworthy_engine::{Anchor, Site};
use seaworthy_model::{ObjectSet, select_all};
use seaworthy_yaml::{Kind, Node};

use super::field::KindField;

/// A taint and its location.
#[derive(Clone, Debug)]
pub(crate) struct Taint<'t> {
    pub(crate) key: Cow<'t, str>,
    pub(crate) value: Cow<'t, str>,
    /// `NoSchedule`, as Kubernetes writes it.
    effect: Cow<'t, str>,
    pub(crate) spot: Site<'t>,
}

/// Taint lists in objects, in Kubernetes format or as `key=value:NoSchedule`.
///
/// <https://kops.sigs.k8s.io/instance_groups/>, <https://cluster-api.sigs.k8s.io/reference/api/reference>,
/// <https://karpenter.sh/docs/concepts/nodepools/>, <https://eksctl.io/usage/schema/>,
/// <https://anywhere.eks.amazonaws.com/docs/getting-started/optional/taints/>,
/// <https://ranchermanager.docs.rancher.com/reference-guides/cluster-configuration/rancher-server-configuration/rke2-cluster-configuration>.
const LISTS: &[KindField<Option<()>>] = table!("node-taints");

/// Taint lists in non-object documents: k3s, RKE2, Talos, talhelper and kubespray variables.
const PLAIN: &[&str] = &[
    "/node-taint/*",
    "/machine/nodeTaints/*",
    "/worker/nodeTaints/*",
    "/nodes/*/nodeTaints/*",
    "/node_taints/*",
];

/// Every taint that the definitions of a set give to nodes.
pub(crate) fn taints<'t>(set: &ObjectSet<'t>) -> Vec<Taint<'t>> {
    let objects = set.indexed();
    let of_objects = objects.flat_map(|(index, object)| {
        let listed = KindField::find(LISTS, object).into_iter();
        listed.filter_map(move |(node, _)| Taint::read(node, object.source, Some(index)))
    });
    let documents = set.plain_documents();
    let of_documents = documents.flat_map(|(source, root)| {
        let listed = PLAIN
            .iter()
            .flat_map(move |pointer| select_all(root, pointer));
        listed.filter_map(move |node| Taint::read(node, source, None))
    });
    of_objects.chain(of_documents).collect()
}

impl<'t> Taint<'t> {
    fn read(node: Node<'t>, source: SourceId, object: Option<usize>) -> Option<Self> {
        let text = |key| node.get(key).map(Node::text);
        let (key, value, effect) = if node.kind() == Kind::Mapping {
            (
                text("key")?,
                text("value").unwrap_or_default(),
                text("effect")?,
            )
        } else {
            let written = node.text();
            let (rest, effect) = written.rsplit_once(':')?;
            let (key, value) = rest.split_once('=').unwrap_or((rest, ""));
            // Talos and eksctl use a mapping: `pool: ci:NoSchedule`.
            let apart = node.key_text().filter(|_| !rest.contains('='));
            let (key, value) = match apart {
                Some(apart) => (apart, rest),
                None => (key.to_owned().into(), value),
            };
            (key, value.to_owned().into(), effect.to_owned().into())
        };
        let mark = Anchor::Value(node);
        Some(Self {
            key,
            value,
            effect: effect_of(effect),
            spot: Site::new(source, object, mark),
        })
    }

    /// Whether it keeps a pod off its nodes.
    pub(crate) fn repels(&self, pod: Node) -> bool {
        self.effect != "PreferNoSchedule" && !self.is_tolerated_by(pod)
    }

    /// Whether the pod tolerates this taint:
    /// <https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/>.
    fn is_tolerated_by(&self, pod: Node) -> bool {
        let mut tolerations = pod.items_at("tolerations");
        tolerations.any(|toleration| {
            let text = |key| toleration.get(key).map(Node::text).unwrap_or_default();
            let (key, effect) = (text("key"), text("effect"));
            let exists = text("operator") == "Exists";
            (effect.is_empty() || effect == self.effect)
                && (key == self.key || key.is_empty() && exists)
                && (exists || text("value") == self.value)
        })
    }
}

/// Normalizes an effect. AWS managed pools use `no-schedule`, and Google uses `NO_SCHEDULE`.
fn effect_of(effect: Cow<'_, str>) -> Cow<'_, str> {
    let letters = effect.chars().filter(char::is_ascii_alphabetic);
    let plain: String = letters.map(|letter| letter.to_ascii_lowercase()).collect();
    match &*plain {
        "noschedule" => "NoSchedule".into(),
        "noexecute" => "NoExecute".into(),
        "prefernoschedule" => "PreferNoSchedule".into(),
        _ => effect,
    }
}
