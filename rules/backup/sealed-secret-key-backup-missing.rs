//! Sealed Secrets whose private key is not backed up.

use seaworthy_engine::SetContext;
use seaworthy_model::{Object, ObjectSet};
use seaworthy_yaml::Node;

use super::velero::{Schedule, schedules, texts};

/// The label of the Secrets that hold keys: <https://github.com/bitnami-labs/sealed-secrets#how-can-i-do-a-backup-of-my-sealedsecrets>.
const KEY_LABEL: &str = "sealedsecrets.bitnami.com/sealed-secrets-key";

/// The namespaces in which the controller stores its keys.
const NAMESPACES: &[&str] = &["kube-system", "sealed-secrets"];

pub(crate) fn check(context: &SetContext) -> Option<()> {
    let sealed = |object: &Object| object.is("bitnami.com", "SealedSecret");
    let first = context.objects.iter().position(sealed)?;
    if is_kept(context) {
        return None;
    }
    let name = context.name_of(first);
    let object = &context.objects[first];
    let message = format!("the key that decrypts {object} is not backed up");
    let is_whole = context.graph().is_complete();
    context
        .report((first, name.node), message)
        .likely()
        .info_if(!is_whole);
    Some(())
}

fn is_kept(set: &ObjectSet) -> bool {
    schedules(set).iter().any(takes_keys)
        || set.objects.iter().any(|object| {
            let labels = object.root.at("/metadata/labels");
            let is_key = labels.is_some_and(|labels| labels.get(KEY_LABEL).is_some());
            is_key && object.is("", "Secret") || names_key(object)
        })
}

/// Whether a Velero schedule includes the controller's Secrets.
fn takes_keys(schedule: &Schedule) -> bool {
    let lists = |list: &str| {
        let resources = texts(schedule.template, list);
        let mut resources = resources.iter();
        resources.any(|resource| matches!(&**resource, "*" | "secrets" | "secret"))
    };
    let takes = |namespace: &&str| schedule.takes(Some(namespace));
    let has_list = schedule.template.get("includedResources").is_some();
    NAMESPACES.iter().any(takes)
        && (!has_list || lists("includedResources"))
        && !lists("excludedResources")
}

/// Whether a job or `PushSecret` refers to the keys.
fn names_key(object: &Object) -> bool {
    let is_meant = object.is("batch", "CronJob") || object.kind == "PushSecret";
    let text = || object.root.get("spec").map(Node::raw).unwrap_or_default();
    is_meant && (text().contains(KEY_LABEL) || text().contains("sealed-secrets-key"))
}
