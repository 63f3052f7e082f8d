//! Claims that are deleted with their workload.

use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_yaml::Node;

use super::database::is_cache;
use super::important_data::DATA_STORE_ROLES;

pub(crate) fn check(context: &ObjectContext) {
    let (index, object) = (context.index, context.object);
    match (object.group(), &*object.kind) {
        ("apps", "StatefulSet")
            if context.graph().has_role(index, DATA_STORE_ROLES)
                && !context.as_workload().is_some_and(is_cache) =>
        {
            stateful_set(context);
        }
        ("elasticsearch.k8s.elastic.co", "Elasticsearch") => {
            elasticsearch(context);
        }
        ("kafka.strimzi.io", "Kafka" | "KafkaNodePool") => {
            let storages = object
                .root
                .each_of(["/spec/kafka/storage", "/spec/storage"]);
            // <https://strimzi.io/docs/operators/latest/configuring#type-PersistentClaimStorage-reference>
            for storage in storages {
                let all = storage.items_at("volumes").chain([storage]);
                for volume in all {
                    switch(context, volume, "deleteClaim");
                }
            }
        }
        ("minio.min.io", "Tenant") => {
            // <https://github.com/minio/operator/blob/master/docs/tenant_crd.adoc>
            for pool in object.root.items_at("/spec/pools") {
                switch(context, pool, "reclaimStorage");
            }
        }
        _ => {}
    }
}

fn stateful_set(context: &ObjectContext) -> Option<()> {
    let policy = context
        .object
        .root
        .at("/spec/persistentVolumeClaimRetentionPolicy")?;
    for (field, when) in [
        ("whenDeleted", "it is deleted"),
        ("whenScaled", "it is scaled down"),
    ] {
        let Some(value) = policy.get(field).filter(|value| value.text() == "Delete") else {
            continue;
        };
        let message = format!("{} deletes its claims when {when}", context.object);
        context.report(value, message).case("stateful-set");
    }
    Some(())
}

/// The operator deletes claims by default.
///
/// <https://www.elastic.co/docs/deploy-manage/deploy/cloud-on-k8s/volume-claim-templates>
fn elasticsearch(context: &ObjectContext) -> Option<()> {
    let spec = context.object.root.get("spec")?;
    let policy = spec.get("volumeClaimDeletePolicy");
    if policy.is_some_and(|policy| policy.text() != "DeleteOnScaledownAndClusterDeletion") {
        return None;
    }
    let mark = policy.map_or(
        Anchor::missing(spec, "volumeClaimDeletePolicy"),
        Anchor::Value,
    );
    let message = format!("deleting {} also deletes its volumes", context.object);
    context.report(mark, message).case("elasticsearch");
    Some(())
}

fn switch(context: &ObjectContext, parent: Node, field: &str) -> Option<()> {
    let value = parent.get(field)?;
    let message = format!("deleting {} also deletes its data", context.object);
    if value.as_bool() == Some(true) {
        context.report(value, message).case("operator");
    }
    Some(())
}
