//! Quota keys that have no effect.

use seaworthy_api::{Scope, resources};
use seaworthy_base::value::{near, placeholder};
use seaworthy_engine::{Anchor, ObjectContext};

/// Well-known device names, for detecting typos.
const DEVICES: &[&str] = &["amd.com/gpu", "gpu.intel.com/i915", "nvidia.com/gpu"];

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let hard = context.node.at("/spec/hard")?;
    for amount in hard.entries() {
        let key = amount.key_text().unwrap_or_default();
        if placeholder::is_placeholder(&key) {
            continue;
        }
        let Some((case, help)) = uncounted(&key) else {
            continue;
        };
        let message = format!("{} ignores the key `{key}`", context.object);
        context
            .report(Anchor::Key(amount), message)
            .case(case)
            .help(help);
    }
    Some(())
}

/// Returns the case and help for a key that the server accepts but ignores.
fn uncounted(key: &str) -> Option<(&'static str, String)> {
    let (before, after) = key.split_once('/')?;
    if before == "count" {
        return object(after).map(|help| ("object", help));
    }
    if before.ends_with(".storageclass.storage.k8s.io") {
        let counted = ["persistentvolumeclaims", "requests.storage"];
        return (!counted.contains(&after)).then(|| {
            let help = "use `requests.storage` or `persistentvolumeclaims` after the slash";
            ("storage-class", help.to_owned())
        });
    }
    // These domains are reserved for Kubernetes.
    if before.ends_with("kubernetes.io") || before.ends_with("k8s.io") {
        return None;
    }
    match key.strip_prefix("requests.") {
        Some(device) => {
            let is_known = DEVICES.contains(&device);
            let near = near::within(device, DEVICES.iter().copied(), 1);
            let known = near.filter(|_| !is_known)?;
            Some(("device", format!("did you mean `requests.{known}`?")))
        }
        None => {
            let limit = key.strip_prefix("limits.");
            let is_device = |key: &&str| {
                let domain = |name: &str| name.split('/').next() == Some(before);
                DEVICES.iter().any(|known| known == key || domain(known))
            };
            let device = limit.or_else(|| Some(key).filter(is_device))?;
            let help = format!("use `requests.{device}`");
            Some(("device", help))
        }
    }
}

/// Returns the help if `count/<key>` matches no resource.
fn object(key: &str) -> Option<String> {
    let (name, group) = key.split_once('.').unwrap_or((key, ""));
    let counted = || {
        let all = resources().iter();
        all.filter(|resource| resource.scope == Scope::Namespaced)
    };
    let of_group = || counted().filter(|resource| resource.group == group);
    if of_group().next().is_none() || of_group().any(|resource| resource.name == name) {
        return None;
    }
    let written = |name: &str, group: &str| match group {
        "" => format!("`count/{name}`"),
        group => format!("`count/{name}.{group}`"),
    };
    let elsewhere = counted().find(|resource| resource.name == name);
    let near = || near::nearest(name, of_group().map(|resource| &*resource.name));
    Some(match (elsewhere, near()) {
        (Some(other), _) => format!("use {}", written(name, other.group)),
        (None, Some(near)) => format!("did you mean {}?", written(near, group)),
        (None, None) if group.is_empty() => format!("add the API group of `{name}`"),
        (None, None) => {
            format!("look up `{name}` with `kubectl api-resources --api-group={group}`")
        }
    })
}
