//! Claims with a mode that their driver does not support.

use seaworthy_base::finding::{Confidence, Severity};
use seaworthy_engine::{ObjectContext, label_in};
use seaworthy_model::graph::{Claim, StorageClass};
use seaworthy_model::{ObjectSet, VolumeTrait};
use seaworthy_yaml::Node;

use super::one_node::is_of;

pub(crate) fn check(context: &ObjectContext) {
    let templates = context.node.at("/spec/volumeClaimTemplates");
    let specs: Vec<_> = match (context.object.group(), &*context.object.kind) {
        ("", "PersistentVolumeClaim") => context.node.get("spec").into_iter().collect(),
        ("apps", "StatefulSet") => {
            let templates = templates.into_iter().flat_map(Node::items);
            templates
                .filter_map(|template| template.get("spec"))
                .collect()
        }
        _ => Vec::new(),
    };
    for spec in specs {
        let claim = Claim {
            object: context.index,
            spec,
            edge: None,
        };
        // The claim binds to a static volume.
        if spec.get("volumeName").is_some() || spec.get("selector").is_some() {
            continue;
        }
        if let Some(class) = context.graph().storage_class(claim) {
            evaluate(context, spec, &class);
        }
    }
}

fn evaluate<'t>(
    context: &ObjectContext<'_, 't>,
    spec: Node<'t>,
    class: &StorageClass<'t>,
) -> Option<()> {
    let (set, driver) = (context, class.provisioner.as_deref()?);
    let mode = spec.get("volumeMode");
    let is_block = mode.is_some_and(|mode| mode.text() == "Block");
    let mut modes = spec.items_at("accessModes");
    let object = context.object;
    let (case, mark, message) = match modes.find(|mode| mode.text() == "ReadWriteMany") {
        Some(many)
            if !is_block
                && is_of(class, VolumeTrait::OneNodeFileSystem)
                && !is_shared(set, driver) =>
        {
            let message = format!("{object} needs shared volumes, which `{driver}` lacks");
            ("many-nodes", many, message)
        }
        _ => {
            let mode = mode.filter(|_| is_block && is_of(class, VolumeTrait::FilesOnly))?;
            (
                "block",
                mode,
                format!("{object} needs block volumes, which `{driver}` lacks"),
            )
        }
    };
    let label = class.edge.map(|edge| {
        let root = set.objects[edge.to.object].root;
        let node = root.get("provisioner").unwrap_or(edge.to.node);
        let words = format!("provisioner of class `{}`", class.name);
        label_in(set, edge.to.object, node, words)
    });
    // A class that is not in the set is known by its name alone.
    let is_likely = class.edge.is_none();
    context
        .report(mark, message)
        .case(case)
        .severity(is_likely.then_some(Severity::Warning))
        .confidence(if is_likely {
            Confidence::Likely
        } else {
            Confidence::Certain
        })
        .labels(label);
    Some(())
}

/// Whether local-path is configured with a shared directory.
///
/// <https://github.com/rancher/local-path-provisioner#configuration>
fn is_shared(set: &ObjectSet, driver: &str) -> bool {
    let config = ("", "ConfigMap");
    let mut configs = set.graph().named(config, None, "local-path-config");
    driver == "rancher.io/local-path"
        && configs.any(|(_, config)| {
            let data = config.root.entries_at("data");
            data.map(Node::text)
                .any(|text| text.contains("sharedFileSystemPath"))
        })
}
