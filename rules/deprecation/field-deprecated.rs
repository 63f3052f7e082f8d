//! Deprecated fields.

use seaworthy_base::finding::{Applicability, Fix, Severity};
use seaworthy_base::value::{Version, placeholder};
use seaworthy_engine::fix::FixBuilder;
use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_yaml::Node;

pub(crate) fn check(context: &ObjectContext) {
    service_account(context);
    let object = context.object;
    let spec = object.root.get("spec");
    if object.is("", "Service") {
        if let Some(spec) = spec {
            load_balancer_ip(context, spec);
        }
        if let Some(spec) = spec {
            topology_keys(context, spec);
        }
    }
    if object.is("", "PersistentVolume")
        && let Some(spec) = spec
    {
        recycled(context, spec);
    }
}

/// Checks the alias of `serviceAccountName`. The server sets both, so equal values are fine.
fn service_account(context: &ObjectContext) -> Option<()> {
    let spec = context.as_workload()?.pod.spec;
    let alias = spec.non_empty("serviceAccount")?;
    let name = spec.non_empty("serviceAccountName");
    // The server falls back to the old field.
    let severity = name.is_none().then_some(Severity::Info);
    let object = context.object;
    let (message, fix) = match name {
        None => {
            let message = format!("{object} uses the deprecated field `serviceAccount`");
            (message, Some(rename(context, alias)))
        }
        Some(name) => {
            let (own, other) = (name.text(), alias.text());
            if own == other
                || [&own, &other]
                    .iter()
                    .any(|text| placeholder::is_placeholder(text))
            {
                return None;
            }
            let message = format!(
                "`serviceAccount: {other}` is ignored because `serviceAccountName` is `{own}`"
            );
            (message, None)
        }
    };
    context
        .report(Anchor::Key(alias), message)
        .case("service-account")
        .severity(severity)
        .help("set only `serviceAccountName`")
        .fix(fix);
    Some(())
}

fn rename(context: &ObjectContext, alias: Node) -> Fix {
    FixBuilder::at(context.source, alias)
        .rename("", "serviceAccountName")
        .finish(
            Applicability::Safe,
            "rename the field to `serviceAccountName`",
        )
}

/// Deprecated in 1.24 (<https://kubernetes.io/docs/concepts/services-networking/service/#loadbalancer>).
fn load_balancer_ip(context: &ObjectContext, spec: Node) -> Option<()> {
    let address = spec.non_empty("loadBalancerIP")?;
    if context.cluster.oldest() < Version::from_minor(24) {
        return None;
    }
    let object = context.object;
    let message = format!("{object} uses `loadBalancerIP`, deprecated since Kubernetes 1.24");
    context
        .report(Anchor::Key(address), message)
        .case("load-balancer-ip")
        .help("request the address with your provider's annotation");
    Some(())
}

/// Deprecated in 1.21. From 1.22, it is an unknown field
/// (<https://github.com/kubernetes/enhancements/tree/master/keps/sig-network/536-topology-aware-routing>).
fn topology_keys(context: &ObjectContext, spec: Node) -> Option<()> {
    let keys = spec.get("topologyKeys")?;
    if context.cluster.newest() != Version::from_minor(21) {
        return None;
    }
    let object = context.object;
    let message = format!("{object} uses `topologyKeys`, which Kubernetes 1.22 removes");
    context
        .report(Anchor::Key(keys), message)
        .case("topology-keys")
        .help("use the annotation `service.kubernetes.io/topology-aware-hints: auto`");
    Some(())
}

/// The API server warns of it (`pkg/api/persistentvolume/util.go` of Kubernetes).
fn recycled(context: &ObjectContext, spec: Node) -> Option<()> {
    let policy = spec.get("persistentVolumeReclaimPolicy")?;
    if policy.text() != "Recycle" {
        return None;
    }
    let object = context.object;
    let message = format!("{object} uses the deprecated reclaim policy `Recycle`");
    context
        .report(policy, message)
        .case("generic")
        .help("use `Retain`, or provision volumes with a StorageClass");
    Some(())
}
