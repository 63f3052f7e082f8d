//! Checks LimitRanges, following `plugin/pkg/admission/limitranger` of Kubernetes.

use seaworthy_engine::{SetContext, label_in};
use seaworthy_model::{ContainerKind, Object};
use seaworthy_yaml::Node;

use super::NamespaceContent;
use crate::resources::amount::{WrittenQuantity, amount, amounts};

pub(super) fn check(context: &SetContext, namespace: &NamespaceContent) {
    for &range in &namespace.ranges {
        for limit in context.objects[range].root.items_at("/spec/limits") {
            let item = LimitRangeItem {
                context,
                range,
                limit,
            };
            let kind = limit.text_at("type");
            for &index in &namespace.objects {
                match kind.as_deref() {
                    Some("Container") => item.containers(index),
                    Some("PersistentVolumeClaim") => item.claims(index),
                    _ => {}
                }
            }
        }
    }
}

/// One entry of a LimitRange.
struct LimitRangeItem<'s, 't> {
    context: &'s SetContext<'s, 't>,
    range: usize,
    limit: Node<'t>,
}

impl<'t> LimitRangeItem<'_, 't> {
    fn containers(&self, index: usize) {
        let Some(workload) = self.context.workload(index) else {
            return;
        };
        for container in workload.pod.containers() {
            let Some(resources) = container.node.get("resources") else {
                continue;
            };
            if container.kind == ContainerKind::Ephemeral {
                continue;
            }
            let subject_text = format!("container `{}`", container.name());
            let violations = self.context.reported_by(|| {
                for list in ["requests", "limits"] {
                    for (resource, own) in amounts(resources.get(list)) {
                        self.beyond(index, &subject_text, list, &resource, &own);
                    }
                }
                self.ratio(index, &subject_text, resources);
            });
            for violation in violations {
                violation.container(container);
            }
        }
    }

    fn claims(&self, index: usize) {
        let object = &self.context.objects[index];
        for claim in claims(object) {
            let Some(own) = claim
                .at("/spec/resources/requests/storage")
                .and_then(amount)
            else {
                continue;
            };
            let name = claim.text_or_empty("/metadata/name");
            let subject_text = format!("claim `{name}`");
            self.beyond(index, &subject_text, "requests", "storage", &own);
        }
    }

    /// Reports an amount above the maximum or below the minimum.
    fn beyond(
        &self,
        index: usize,
        subject_text: &str,
        list: &str,
        resource: &str,
        own: &WrittenQuantity<'t>,
    ) {
        let bound = |field| amount(self.limit.get(field)?.get(resource)?);
        let above = bound("max").filter(|most| own.value > most.value);
        let below = bound("min").filter(|least| own.value < least.value);
        let (bound, than) = match (above, below) {
            (Some(bound), _) => (bound, "above the maximum"),
            (None, Some(bound)) => (bound, "below the minimum"),
            (None, None) => return,
        };
        let what = match list {
            "limits" => "is limited to",
            _ => "requests",
        };
        let (text, name) = (&own.text, &self.context.objects[self.range].name);
        let message =
            format!("{subject_text} {what} `{text}` of {resource}, {than} of LimitRange `{name}`");
        self.context
            .report((index, own.node), message)
            .case("limit-range")
            .labels([self.label(&bound)]);
    }

    /// Reports an excessive limit-to-request ratio.
    fn ratio(&self, index: usize, subject_text: &str, resources: Node<'t>) {
        let mut ratios = amounts(self.limit.get("maxLimitRequestRatio"));
        ratios.find_map(|(resource, ratio)| {
            let of = |list| amount(resources.get(list)?.get(&resource)?);
            let (limit, request) = (of("limits")?, of("requests")?);
            let message = format!(
                "{subject_text} exceeds the {resource} limit-to-request ratio {} of LimitRange `{}`",
                ratio.text, self.context.objects[self.range].name
            );
            limit.value.is_above(ratio.value, request.value).then(|| {
                self.context
                    .report((index, limit.node), message)
                    .case("limit-range")
                    .labels([self.label(&ratio)])
            })
        });
    }

    fn label(&self, bound: &WrittenQuantity<'t>) -> seaworthy_base::finding::Label {
        label_in(self.context, self.range, bound.node, "bound set here")
    }
}

/// Returns the object's claim or claim templates.
fn claims<'t>(object: &Object<'t>) -> Vec<Node<'t>> {
    if object.is("", "PersistentVolumeClaim") {
        return vec![object.root];
    }
    let is_set = object.is("apps", "StatefulSet");
    let templates = object
        .root
        .at("/spec/volumeClaimTemplates")
        .filter(|_| is_set);
    templates.into_iter().flat_map(Node::items).collect()
}
