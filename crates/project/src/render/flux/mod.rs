//! Renders as kustomize-controller 1.9 and helm-controller 1.6 do: <https://fluxcd.io/flux/components/kustomize/kustomizations/>.

mod artifact;
mod envsubst;
mod post_build;
mod release;
mod resource_set;
mod source;

use seaworthy_kustomize::{Value, ValueContent};

use super::job::{Job, JobResult};
use super::paths;
use super::values::{self};

pub(super) use artifact::Artifact;
pub(super) use release::helm_release;
pub(super) use resource_set::{is_filled_by_operator, resource_set};

const GROUP: &str = "kustomize.toolkit.fluxcd.io";

/// How both controllers run kustomize.
pub(super) fn options() -> seaworthy_kustomize::BuildOptions {
    seaworthy_kustomize::BuildOptions {
        load_anywhere: true,
        keep_order: true,
    }
}

/// Renders a Kustomization.
pub(super) fn kustomization(
    job: &mut Job<'_>,
    metadata: &Value,
    spec: &Value,
) -> JobResult<Vec<Value>> {
    // A check still covers a suspended one: its files are applied when it is resumed.
    if spec.flag("suspend") && job.settings.is_exact {
        return Ok(Vec::new());
    }
    let owner = format!("Kustomization `{}`", metadata.text_of("name"));
    let checkout = source::checkout(job, spec)?;
    let path = spec.get("path").unwrap_or(spec);
    let directory = paths::below(&checkout.root, path.text());
    if job
        .files
        .list(&directory)
        .is_none_or(|names| names.is_empty())
    {
        return Err(job.missing_path(path, &owner, checkout.is_certain && !spec.flag("suspend")));
    }
    job.rendering.directory = Some(directory.clone());
    let mut kustomization = match job.builder.read_kustomization(&directory)? {
        Some(written) if written.is_null() => Value::map(written.origin),
        Some(written) => written,
        None => generate(job, &directory, path),
    };
    amend(job, &mut kustomization, &directory, spec);
    let mut objects = job.builder.build(&directory, &kustomization, Vec::new())?;
    post_build::substitute(job, spec, &owner, &mut objects)?;
    if spec.get("decryption").is_none()
        && !job.inputs.is_detached
        && let Some(secret) = objects.iter().find(|object| is_encrypted(object))
    {
        let name = secret.at(&["metadata", "name"]).unwrap_or(secret);
        let message = format!(
            "Secret `{}` is encrypted, but {owner} has no `decryption`",
            name.text()
        );
        return Err(job.error(path, message, "set `spec.decryption.provider: sops`"));
    }
    add_metadata(job, GROUP, metadata, spec, &mut objects);
    Ok(objects)
}

/// The kustomization that Flux writes for a directory without one.
fn generate(job: &Job<'_>, directory: &str, at: &Value) -> Value {
    let mut kustomization = Value::map(at.origin);
    paths::walk(job, directory, |path, is_directory| {
        let is_resource = match is_directory {
            true => paths::kustomization_in(job.files, &paths::below(directory, path)).is_some(),
            false => path.ends_with(".yaml") || path.ends_with(".yml"),
        };
        if is_resource {
            values::append(
                &mut kustomization,
                "resources",
                Value::string(path, at.origin),
            );
        }
        !is_resource
    });
    kustomization
}

/// Puts the fields of the Flux object into the kustomization.
fn amend(job: &Job<'_>, kustomization: &mut Value, directory: &str, spec: &Value) {
    if let ValueContent::Map(entries) = &mut kustomization.data {
        entries.retain(|entry| seaworthy_kustomize::is_field(&entry.key));
    }
    // Flux does this so that kustomize does not refuse the file as empty.
    if kustomization.items_of("resources").is_empty() {
        values::append(
            kustomization,
            "buildMetadata",
            Value::string("originAnnotations", spec.origin),
        );
    }
    if let Some(options) = spec.get("buildMetadata") {
        kustomization.set("buildMetadata", options.clone());
    }
    for (from, to) in [
        ("targetNamespace", "namespace"),
        ("namePrefix", "namePrefix"),
        ("nameSuffix", "nameSuffix"),
    ] {
        if let Some(value) = spec.non_empty(from) {
            kustomization.set(to, value.clone());
        }
    }
    job.amend(kustomization, directory, spec);
    for image in spec.items_of("images") {
        if let Some(entry) =
            values::named_item(kustomization, "images", image.get("name").unwrap_or(image))
        {
            if image.get("newTag").or(image.get("digest")).is_some() {
                entry.remove("newTag");
                entry.remove("digest");
            }
            values::merge(entry, image);
        }
    }
}

fn is_encrypted(object: &Value) -> bool {
    object.text_of("kind") == "Secret"
        && object.at(&["sops", "mac"]).is_some()
        && !is_disabled(object, "decrypt")
}

/// Whether an object opts out of a step by a label or annotation.
fn is_disabled(object: &Value, step: &str) -> bool {
    let key = format!("{GROUP}/{step}");
    ["labels", "annotations"]
        .iter()
        .any(|field| values::metadata(object, field, &key) == "disabled")
}

/// Adds `commonMetadata`, and the labels that name the owner.
fn add_metadata(job: &Job<'_>, group: &str, metadata: &Value, spec: &Value, objects: &mut [Value]) {
    for object in objects {
        for field in ["labels", "annotations"] {
            for entry in spec
                .at(&["commonMetadata", field])
                .into_iter()
                .flat_map(Value::entries)
            {
                values::set_at(
                    object,
                    &["metadata", field],
                    &entry.key,
                    entry.value.clone(),
                );
            }
        }
        for key in ["name", "namespace"] {
            if let Some(value) = metadata.get(key).filter(|_| job.settings.owner_labels) {
                values::set_at(
                    object,
                    &["metadata", "labels"],
                    &format!("{group}/{key}"),
                    value.clone(),
                );
            }
        }
    }
}
