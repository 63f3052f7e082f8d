//! Volumes of plugins that Kubernetes no longer has.

use seaworthy_engine::{Anchor, ObjectContext, ViolationBuilder};
use seaworthy_yaml::Node;

use super::retired::{Retired, VOLUME_PLUGINS};

pub(crate) fn check(context: &ObjectContext) {
    let object = context.object;
    if let Some(workload) = context.as_workload() {
        for volume in workload.pod.volumes() {
            let name = volume.text_or_empty("name");
            sources(context, volume, format_args!("volume `{name}`"));
        }
    }
    if object.is("", "PersistentVolume")
        && let Some(spec) = object.root.get("spec")
    {
        sources(context, spec, format_args!("{object}"));
    }
    class(context);
}

/// The plugins that a mapping names, each as the key of its settings.
fn sources<'c, 't>(
    context: &'c ObjectContext<'_, 't>,
    holder: Node<'t>,
    what: std::fmt::Arguments,
) -> Vec<ViolationBuilder<'c>> {
    let source = |entry: Node<'t>| {
        let key = entry.key_text()?;
        let plugin = Retired::named(VOLUME_PLUGINS, &key)?;
        let said = format!("{what} uses `{key}`");
        violation(context, Anchor::Key(entry), plugin, &said)
    };
    holder.entries().filter_map(source).collect()
}

/// The plugin that makes the volumes of a StorageClass.
fn class(context: &ObjectContext) -> Option<()> {
    let object = context.object;
    let node = object.root.get("provisioner")?;
    let provisioner = node.text();
    let name = provisioner.strip_prefix("kubernetes.io/")?;
    let is_class = object.is("storage.k8s.io", "StorageClass");
    let is_it = |plugin: &&Retired| is_class && plugin.provisioner == name;
    let plugin = VOLUME_PLUGINS.iter().find(is_it)?;
    let what = format!("StorageClass `{}` uses `{provisioner}`", object.name);
    violation(context, Anchor::Value(node), plugin, &what);
    Some(())
}

fn violation<'c>(
    context: &'c ObjectContext,
    mark: Anchor,
    plugin: &Retired,
    what: &str,
) -> Option<ViolationBuilder<'c>> {
    let removed = plugin
        .removed
        .filter(|_| plugin.is_removed(&context.cluster))?;
    let driver = plugin.driver;
    if driver.is_empty() {
        let message = format!("{what}, which was removed in Kubernetes {removed}");
        return Some(
            context
                .report(mark, message)
                .help(format!("use {}", plugin.instead)),
        );
    }
    let message = format!("{what}, which needs a CSI driver since {removed}");
    Some(
        context
            .report(mark, message)
            .case("csi-migrated")
            .help(format!(
                "install the driver `{driver}` and use it instead of the plugin"
            )),
    )
}
