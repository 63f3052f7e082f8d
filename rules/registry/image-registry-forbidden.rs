//! Images from forbidden registries.

use seaworthy_engine::ContainerContext;

use super::image_registry_not_allowed::registry_mark;
use super::prefix::{begins_with, name_in_full};

/// The registries that the entry `public` covers.
const PUBLIC: &[&str] = &[
    "docker.io",
    "quay.io",
    "ghcr.io",
    "gcr.io",
    "public.ecr.aws",
    "registry.k8s.io",
];

pub(crate) fn check(context: &ContainerContext) -> Option<()> {
    let listed = context.params.strings("forbidden");
    let forbidden: Vec<_> = listed
        .flat_map(|prefix| match prefix {
            "public" => PUBLIC.to_vec(),
            prefix => vec![prefix],
        })
        .collect();
    let image = context
        .node
        .get("image")
        .filter(|_| !forbidden.is_empty())?;
    let text = image.text();
    let name = name_in_full(&text)?;
    if let Some(prefix) = forbidden.iter().find(|prefix| begins_with(&name, prefix)) {
        let message = format!("image `{name}` comes from the forbidden `{prefix}`");
        context.report(registry_mark(image, &text), message);
    }
    Some(())
}
