//! `source.kustomize`: Argo CD runs `kustomize edit` for each option, and then builds.

use seaworthy_kustomize::Value;

use super::Application;
use crate::render::job::{Job, JobResult};
use crate::render::values::{self};

pub(super) fn render(
    job: &mut Job<'_>,
    app: &Application<'_>,
    source: &Value,
    options: &Value,
    directory: &str,
) -> JobResult<Vec<Value>> {
    let Some(mut kustomization) = job.builder.read_kustomization(directory)? else {
        let message = format!(
            "{} has `kustomize` options, but its path has no kustomization",
            app.title()
        );
        return Err(job.error(
            options,
            message,
            "add `kustomization.yaml`, or remove the options",
        ));
    };
    for key in ["namePrefix", "nameSuffix", "namespace"] {
        if let Some(value) = options.non_empty(key) {
            kustomization.set(key, value.clone());
        }
    }
    let expand = |value: &Value| Value::string(app.expand(source, value.text()), value.origin);
    for image in options.items_of("images") {
        set_image(&mut kustomization, &expand(image));
    }
    for replicas in options.items_of("replicas") {
        if let Some((name, count)) = replicas.get("name").zip(replicas.get("count"))
            && let Some(entry) = values::named_item(&mut kustomization, "replicas", name)
        {
            entry.set("count", Value::plain(count.text(), count.origin));
        }
    }
    for (field, force) in [
        ("commonLabels", "forceCommonLabels"),
        ("commonAnnotations", "forceCommonAnnotations"),
    ] {
        let is_label = field == "commonLabels";
        for entry in options.entries_of(field) {
            let value = if is_label || options.flag("commonAnnotationsEnvsubst") {
                expand(&entry.value)
            } else {
                entry.value.clone()
            };
            if is_label && options.flag("labelWithoutSelector") {
                let mut labels = Value::map(entry.origin);
                values::set_at(&mut labels, &["pairs"], &entry.key, value);
                if let Some(flag) = options.get("labelIncludeTemplates") {
                    labels.set("includeTemplates", flag.clone());
                }
                values::append(&mut kustomization, "labels", labels);
            } else if kustomization.at(&[field, &entry.key]).is_some() && !options.flag(force) {
                let message = format!("the kustomization already has `{}` in `{field}`", entry.key);
                return Err(job.error(
                    &value,
                    message,
                    &format!("remove it, or set `{force}: true`"),
                ));
            } else {
                values::set_at(&mut kustomization, &[field], &entry.key, value);
            }
        }
    }
    job.amend(&mut kustomization, directory, options);
    job.build_with_charts(directory, &kustomization)
}

/// `kustomize edit set image [old=]name[:tag][@digest]`; `*` keeps a part of the existing entry.
fn set_image(kustomization: &mut Value, argument: &Value) {
    let (old, image) = argument
        .text()
        .split_once('=')
        .unwrap_or(("", argument.text()));
    let (image, digest) = image.split_once('@').unwrap_or((image, ""));
    let (name, tag) = image
        .rsplit_once(':')
        .filter(|(_, tag)| !tag.contains('/'))
        .unwrap_or((image, ""));
    let (name, new_name) = if old.is_empty() {
        (name, "")
    } else {
        (old, name)
    };
    let Some(entry) = values::named_item(
        kustomization,
        "images",
        &Value::string(name, argument.origin),
    ) else {
        return;
    };
    for (key, text) in [("newName", new_name), ("newTag", tag), ("digest", digest)] {
        match text {
            "*" => {}
            "" => drop(entry.remove(key)),
            _ => entry.set(key, Value::string(text, argument.origin)),
        }
    }
}
