//! Invalid image references.

use rustc_hash::FxHashSet;
use seaworthy_base::value::placeholder;
use seaworthy_engine::{ObjectContext, ViolationBuilder};
use seaworthy_model::{ChartRelease, image_of_values, mappings_within};
use seaworthy_yaml::Node;

use super::image_missing;

/// Go template output for a missing value.
const NO_VALUE: &str = "<no value>";

pub(crate) fn check(context: &ObjectContext) {
    let object = context.object;
    if image_missing::has_trigger(object) || object.is_deployment_config() {
        return;
    }
    let mut in_pods = FxHashSet::default();
    for workload in context.workloads_at(context.index) {
        for container in workload.pod.containers() {
            let Some(image) = container.image.filter(|it| in_pods.insert(it.id())) else {
                continue;
            };
            // An operator can take a short name for an image that it knows.
            let is_image =
                object.is_builtin() || object.is_custom_workload() || has_registry(&image.text());
            if is_image && let Some(found) = report(context, image, &image.text()) {
                found.container(container);
            }
        }
    }
    let root = match ChartRelease::of(object) {
        Some(release) => release.values,
        None => object.root.get("spec").filter(|_| !object.is_builtin()),
    };
    for mapping in root.into_iter().flat_map(mappings_within) {
        let mut images = mapping
            .each_of(["image", "imageName"])
            .filter(|it| !in_pods.contains(&it.id()));
        // <https://docs.redhat.com/en/documentation/openshift_container_platform/latest/html/images/managing-image-streams>
        let found = match mapping
            .get("name")
            .filter(|_| mapping.has_text("kind", "DockerImage"))
        {
            Some(name) => report(context, name, &name.text()),
            None => images.find_map(|image| check_field(context, image)),
        };
        if let Some(found) = found {
            found.case("field");
        }
    }
}

/// Checks a field that is called like an image. Only a registry shows that it is one for a container, not for a machine.
fn check_field<'c>(context: &'c ObjectContext, image: Node) -> Option<ViolationBuilder<'c>> {
    let Some((_, repository)) = image_of_values(image) else {
        return report(
            context,
            image,
            &image.as_str().filter(|text| has_registry(text))?,
        );
    };
    let node = image
        .get("repository")
        .filter(|_| has_registry(&repository) || repository.starts_with("http"))?;
    // Charts that have no field for a digest get it as `app@sha256` and a tag, or as the tag `sha256:…`.
    let tag = image
        .non_empty("tag")
        .filter(|tag| !tag.text().trim_start_matches('@').starts_with("sha256:"));
    match tag {
        _ if repository.ends_with("@sha256") => None,
        Some(tag) if fault(&repository).is_none() => {
            report(context, tag, &format!("{repository}:{}", tag.text()))
        }
        _ => report(context, node, &repository),
    }
}

/// Whether the text starts with a host and is not a pattern, as policies have them.
fn has_registry(text: &str) -> bool {
    let is_host = |host: &str| {
        host.contains('.') && host.starts_with(|first: char| first.is_ascii_alphanumeric())
    };
    text.split_once('/').is_some_and(|(host, _)| is_host(host))
        && !text.contains(['*', '?', '|', '$', '{', '\\', '%'])
}

fn report<'c>(context: &'c ObjectContext, node: Node, text: &str) -> Option<ViolationBuilder<'c>> {
    let is_filled_in = placeholder::looks_like_placeholder(text) && !text.contains(NO_VALUE);
    let fault = fault(text).filter(|_| !text.trim().is_empty() && !is_filled_in)?;
    Some(context.report(node, format!("invalid image `{text}`: {fault}")))
}

/// Explains how the text violates the grammar of `github.com/distribution/reference`.
fn fault(text: &str) -> Option<&'static str> {
    if text.contains(NO_VALUE) {
        return Some("a template value is missing");
    }
    if text.contains(char::is_whitespace) {
        return Some("it contains whitespace");
    }
    if text.contains("://") {
        return Some("it has a URL scheme");
    }
    let (name, digest) = match text.split_once('@') {
        Some((name, digest)) => (name, Some(digest)),
        None => (text, None),
    };
    if digest.is_some_and(|digest| !is_digest(digest)) {
        return Some("bad digest");
    }
    let (authority, path) = match name.split_once('/') {
        Some((first, rest)) if first.contains(['.', ':']) || first == "localhost" => {
            (Some(first), rest)
        }
        _ => (None, name),
    };
    let (path, tag) = match path.split_once(':') {
        Some((path, tag)) => (path, Some(tag)),
        None => (path, None),
    };
    match tag {
        _ if path.is_empty() || authority == Some("") => Some("the name is empty"),
        Some("") => Some("the tag is empty"),
        Some(tag) if tag.contains(':') => Some("it has more than one tag"),
        Some(tag) if !is_tag(tag) => Some("the tag has invalid characters"),
        _ if path.bytes().any(|byte| byte.is_ascii_uppercase()) => {
            Some("the name must be lowercase")
        }
        _ if !path.split('/').all(is_component) => Some("the name has invalid characters"),
        _ => None,
    }
}

/// `sha256:` needs 64 digits. Other algorithms need at least 32.
fn is_digest(digest: &str) -> bool {
    digest.split_once(':').is_some_and(|(algorithm, hex)| {
        let fits = match algorithm {
            "sha256" => hex.len() == 64,
            "sha384" => hex.len() == 96,
            "sha512" => hex.len() == 128,
            _ => hex.len() >= 32,
        };
        fits && hex.bytes().all(|byte| byte.is_ascii_hexdigit())
    })
}

fn is_tag(tag: &str) -> bool {
    let is_word = |c: char| c.is_ascii_alphanumeric() || c == '_';
    tag.len() <= 128
        && tag.starts_with(is_word)
        && tag.chars().all(|c| is_word(c) || matches!(c, '.' | '-'))
}

/// Lower-case letters and digits, with separators between them.
fn is_component(part: &str) -> bool {
    let is_word = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
    part.starts_with(is_word)
        && part.ends_with(is_word)
        && part
            .chars()
            .all(|c| is_word(c) || matches!(c, '.' | '_' | '-'))
}
