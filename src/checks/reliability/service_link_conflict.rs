//! Service link variables that conflict with application settings.

use crate::manifest::{Container, Object};
use crate::rule::WorkloadContext;
use crate::value::ImageReference;
use crate::yaml::Node;

/// An application that misreads a Service link variable.
struct Reader {
    /// Its image repositories, without the registry.
    repositories: &'static [&'static str],
    /// `N8N_PORT`.
    variable: &'static str,
    /// The consequence, for the message.
    effect: &'static str,
}

const NO_PORT: &str = "expects a port number there";
const REFUSES: &str = "refuses to start with it";

const READERS: &[Reader] = &[
    // <https://github.com/n8n-io/n8n/issues/8650>
    Reader {
        repositories: &["n8nio/n8n", "n8n-io/n8n"],
        variable: "N8N_PORT",
        effect: NO_PORT,
    },
    // <https://github.com/paperless-ngx/paperless-ngx/issues/264>
    Reader {
        repositories: &["paperless-ngx/paperless-ngx", "paperlessngx/paperless-ngx"],
        variable: "PAPERLESS_PORT",
        effect: NO_PORT,
    },
    // <https://github.com/louislam/uptime-kuma/pull/2083>
    Reader {
        repositories: &["louislam/uptime-kuma"],
        variable: "UPTIME_KUMA_PORT",
        effect: NO_PORT,
    },
    // <https://github.com/yuzutech/kroki/issues/576>
    Reader {
        repositories: &["yuzutech/kroki"],
        variable: "KROKI_PORT",
        effect: NO_PORT,
    },
    // <https://github.com/lmenezes/cerebro/issues/441>
    Reader {
        repositories: &["lmenezes/cerebro"],
        variable: "CEREBRO_PORT",
        effect: NO_PORT,
    },
    // <https://github.com/pact-foundation/pact-broker-docker/issues/14>
    Reader {
        repositories: &["pactfoundation/pact-broker"],
        variable: "PACT_BROKER_PORT",
        effect: NO_PORT,
    },
    // <https://github.com/confluentinc/cp-docker-images/issues/286>
    Reader {
        repositories: &["confluentinc/cp-kafka-rest"],
        variable: "KAFKA_REST_PORT",
        effect: REFUSES,
    },
    // `configure` of <https://github.com/confluentinc/kafka-images>
    Reader {
        repositories: &["confluentinc/cp-kafka"],
        variable: "KAFKA_PORT",
        effect: REFUSES,
    },
    // `configure` of <https://github.com/confluentinc/schema-registry-images>
    Reader {
        repositories: &["confluentinc/cp-schema-registry"],
        variable: "SCHEMA_REGISTRY_PORT",
        effect: REFUSES,
    },
    // <https://github.com/distribution/distribution-library-image/issues/138>
    Reader {
        repositories: &["registry", "distribution/distribution"],
        variable: "REGISTRY_AUTH_PORT",
        effect: "misreads it",
    },
];

pub(crate) fn check(context: &WorkloadContext) {
    let links = context.node.get("enableServiceLinks");
    if links.is_some_and(|links| links.as_bool() != Some(true)) {
        return;
    }
    // With its own command, a container runs a client or unsets the variable.
    for container in context
        .pod
        .containers()
        .filter(|container| container.node.get("command").is_none())
    {
        for (reader, image) in readers(container) {
            judge(context, container, reader, image);
        }
    }
}

/// Returns the variables that the image reads and the container does not set.
fn readers<'t>(container: Container<'t>) -> impl Iterator<Item = (&'static Reader, Node<'t>)> {
    let image = container.node.get("image");
    let found = image.into_iter().flat_map(|image| {
        let text = image.text();
        let path = ImageReference::parse(&text).map(|image| image.path);
        let path = path.map(|path| path.strip_prefix("library/").unwrap_or(path));
        let is_of_image =
            |reader: &&Reader| path.is_some_and(|path| reader.repositories.contains(&path));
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

fn judge<'t>(
    context: &WorkloadContext<'_, 't>,
    container: Container<'t>,
    reader: &Reader,
    image: Node<'t>,
) -> Option<()> {
    // `makeEnvVariableName` of `k8s.io/kubernetes/pkg/kubelet/envvars`, backwards.
    let name = reader.variable.strip_suffix("_PORT")?;
    let name = name.to_ascii_lowercase().replace('_', "-");
    let graph = context.graph();
    let namespace = context.object.namespace.as_deref();
    let mut services = graph.named(("", "Service"), namespace, &name);
    let (index, _) = services.find(|(_, service)| has_address(service))?;
    let Reader {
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
fn has_address(service: &Object<'_>) -> bool {
    let text = |field: &str| {
        let spec = service.root.get("spec");
        spec.and_then(|spec| spec.get(field)).map(Node::text)
    };
    text("clusterIP").as_deref() != Some("None") && text("type").as_deref() != Some("ExternalName")
}
