//! Service link variables that conflict with application settings.

use seaworthy_base::value::ImageReference;
use seaworthy_engine::WorkloadContext;
use seaworthy_model::{Container, Object};
use seaworthy_yaml::Node;

/// An application that misreads a Service link variable.
struct LinkReader {
    /// Its image repositories, without the registry.
    repositories: &'static [&'static str],
    /// `N8N_PORT`.
    variable: &'static str,
    /// The consequence, for the message.
    effect: &'static str,
}

const READERS: &[LinkReader] = table!("service-link-readers");

pub(crate) fn check(context: &WorkloadContext) {
    let links = context.node.get("enableServiceLinks");
    if links.is_some_and(|links| links.as_bool() != Some(true)) {
        return;
    }
    // With its own command, a container runs a client or unsets the variable. `envFrom` can replace it.
    for container in context
        .pod
        .containers()
        .filter(|container| !container.node.has_any(&["command", "envFrom"]))
    {
        for (reader, image) in readers(container) {
            evaluate(context, container, reader, image);
        }
    }
}

/// Returns the variables that the image reads and the container does not set.
fn readers<'t>(container: Container<'t>) -> impl Iterator<Item = (&'static LinkReader, Node<'t>)> {
    let image = container.image;
    let found = image.into_iter().flat_map(|image| {
        let text = image.text();
        let path = ImageReference::parse(&text).map(|image| image.path);
        let path = path.map(|path| path.strip_prefix("library/").unwrap_or(path));
        let is_of_image =
            |reader: &&LinkReader| path.is_some_and(|path| reader.repositories.contains(&path));
        // Each image has at most one entry.
        let reader = READERS.iter().find(is_of_image);
        reader.map(|reader| (reader, image))
    });
    found.filter(move |(reader, _)| {
        let list = container.node.items_at("env");
        let mut names = list.filter_map(|variable| variable.get("name"));
        !names.any(|name| name.text() == reader.variable)
    })
}

fn evaluate<'t>(
    context: &WorkloadContext<'_, 't>,
    container: Container<'t>,
    reader: &LinkReader,
    image: Node<'t>,
) -> Option<()> {
    // `makeEnvVariableName` of `k8s.io/kubernetes/pkg/kubelet/envvars`, backwards.
    let name = reader.variable.strip_suffix("_PORT")?;
    let name = name.to_ascii_lowercase().replace('_', "-");
    let graph = context.graph();
    let namespace = context.object.namespace.as_deref();
    let mut services = graph.named(("", "Service"), namespace, &name);
    let (index, _) = services.find(|(_, service)| has_address(service))?;
    let LinkReader {
        variable, effect, ..
    } = reader;
    let message = format!(
        "Service `{name}` sets `{variable}`, but container `{}` {effect}",
        container.name()
    );
    let end = graph.name_of(index);
    context
        .report(image, message)
        .container(container)
        .likely()
        .label((index, end.node), "variable named after this");
    Some(())
}

/// Only Services with a cluster IP create variables.
fn has_address(service: &Object) -> bool {
    let text = |field: &str| {
        let spec = service.root.get("spec");
        spec.and_then(|spec| spec.get(field)).map(Node::text)
    };
    text("clusterIP").as_deref() != Some("None") && text("type").as_deref() != Some("ExternalName")
}
