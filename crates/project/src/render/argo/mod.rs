//! Renders an Application as Argo CD 3.5 does: <https://argo-cd.readthedocs.io/en/stable/user-guide/application-specification/>.

mod application_set;
mod generators;
mod helm_source;
mod kustomize_source;
mod mistakes;

use std::collections::BTreeSet;

use seaworthy_base::files::Remote;
use seaworthy_kustomize::Value;

use super::job::{Job, JobResult, Stop};
use super::repositories::{Checkout, normalize};
use super::values::{self};
use super::{Tracking, paths};
use crate::source::PathPattern;

pub(super) use application_set::application_set;

/// The address of the cluster that Argo CD runs in.
pub(super) const IN_CLUSTER: &str = "https://kubernetes.default.svc";

/// Stands for the commit that is deployed.
const REVISION: &str = "0123456789abcdef0123456789abcdef01234567";

struct Application<'v> {
    name: &'v Value,
    spec: &'v Value,
    sources: &'v [Value],
    /// `destination.namespace`; it can be empty.
    namespace: Value,
}

/// Renders an Application.
pub(super) fn application(
    job: &mut Job<'_>,
    metadata: &Value,
    spec: &Value,
) -> JobResult<Vec<Value>> {
    let single = spec
        .get("source")
        .or(spec.at(&["sourceHydrator", "drySource"]));
    let app = Application {
        name: metadata.get("name").unwrap_or(metadata),
        spec,
        sources: match spec.items_of("sources") {
            [] => single.map(std::slice::from_ref).unwrap_or_default(),
            sources => sources,
        },
        namespace: spec
            .at(&["destination", "namespace"])
            .cloned()
            .unwrap_or_else(|| Value::string("", spec.origin)),
    };
    let mut objects = Vec::new();
    for source in app.sources {
        match render_source(job, &app, source) {
            Err(Stop::Gap(at, reason)) => job.builder.add_gap(at, reason),
            rendered => objects.extend(rendered?),
        }
    }
    for object in &mut objects {
        job.default_namespace(object, &app.namespace);
        if let Some(method) = job.settings.tracking {
            app.track(object, method);
        }
    }
    // If two objects have one identity, Argo CD applies the last. A check reports the pair if one source has both.
    if job.settings.is_exact || app.sources.len() > 1 {
        let mut seen = BTreeSet::new();
        objects.reverse();
        objects.retain(|object| {
            object.at(&["metadata", "name"]).is_none() || seen.insert(app.identity(object))
        });
        objects.reverse();
    }
    Ok(objects)
}

fn render_source(
    job: &mut Job<'_>,
    app: &Application<'_>,
    source: &Value,
) -> JobResult<Vec<Value>> {
    if source.non_empty("chart").is_some() || source.text_of("repoURL").starts_with("oci://") {
        return helm_source::render_remote(job, app, source);
    }
    if source.non_empty("path").is_none() && source.get("ref").is_some() {
        return Ok(Vec::new());
    }
    let checkout = checkout(job, source)?;
    let path = source.get("path").unwrap_or(source);
    let inside = paths::join("", path.text()).filter(|_| !path.text().starts_with('/'));
    let inside = inside.ok_or_else(|| {
        let message = format!(
            "path `{}` of {} is outside the repository",
            path.text(),
            app.title()
        );
        job.error(
            path,
            message,
            "write it relative to the root of the repository, without a leading `/`",
        )
    })?;
    let directory = paths::below(&checkout.root, &inside);
    if job
        .files
        .list(&directory)
        .is_none_or(|names| names.is_empty())
    {
        return Err(job.missing_path(path, &app.title(), checkout.is_certain));
    }
    job.rendering
        .directory
        .get_or_insert_with(|| directory.clone());
    let mut source = source.clone();
    for name in [
        ".argocd-source.yaml".to_owned(),
        format!(".argocd-source-{}.yaml", app.name.text()),
    ] {
        let file = paths::below(&directory, &name);
        if paths::exists(job.files, &file) {
            job.builder
                .read_documents(&file)?
                .iter()
                .for_each(|patch| values::merge(&mut source, patch));
        }
    }
    // The controller drops options that have only default values.
    let is_set = |value: &Value| {
        !matches!(value.text(), "" | "false")
            || !value.items().is_empty()
            || !value.entries().is_empty()
    };
    let has_options = |tool: &&str| match source.get(tool) {
        Some(options) => {
            job.settings.is_exact
                || *tool == "plugin"
                || options.entries().iter().any(|entry| is_set(&entry.value))
        }
        None => false,
    };
    let tools: Vec<_> = ["plugin", "kustomize", "helm", "directory"]
        .into_iter()
        .filter(has_options)
        .collect();
    let tool = match tools[..] {
        [] if paths::kustomization_in(job.files, &directory).is_some() => "kustomize",
        [] if paths::exists(job.files, &paths::below(&directory, "Chart.yaml")) => "helm",
        [] => "directory",
        [tool] => tool,
        [first, second, ..] => {
            return Err(job.error(
                path,
                format!(
                    "source of {} has both `{first}` and `{second}`",
                    app.title()
                ),
                "remove one of them",
            ));
        }
    };
    let options = source
        .get(tool)
        .cloned()
        .unwrap_or_else(|| Value::map(path.origin));
    match tool {
        "kustomize" => kustomize_source::render(job, app, &source, &options, &directory),
        "helm" => helm_source::render(job, app, &source, &checkout.root, &directory),
        "directory" => read_directory(job, &options, &directory),
        _ => Err(Stop::Gap(
            path.origin,
            format!("{} is rendered by a plugin", app.title()),
        )),
    }
}

/// The files of the `repoURL` in `source`.
fn checkout(job: &Job<'_>, source: &Value) -> JobResult<Checkout> {
    let url = source.get("repoURL").unwrap_or(source);
    if let Some(checkout) = job.inputs.checkouts.get(&normalize(url.text())) {
        return Ok(checkout.clone());
    }
    // Git generators call it `revision`.
    let revision = source.get("targetRevision").or(source.get("revision"));
    let remote = Remote::repository(url.text(), revision.map_or("", Value::text));
    job.download_repository(&remote, url, revision)
}

/// <https://argo-cd.readthedocs.io/en/stable/user-guide/directory/>
fn read_directory(job: &mut Job<'_>, options: &Value, directory: &str) -> JobResult<Vec<Value>> {
    let [include, exclude] = ["include", "exclude"].map(|key| {
        options
            .non_empty(key)
            .map(|pattern| PathPattern::across_directories(pattern.text()))
    });
    let mut files = Vec::new();
    paths::walk(job, directory, |path, is_directory| {
        let is_manifest = !is_directory
            && [".yaml", ".yml", ".json", ".jsonnet"]
                .iter()
                .any(|end| path.ends_with(end));
        if is_manifest
            && include.iter().all(|pattern| pattern.matches(path))
            && !exclude.iter().any(|pattern| pattern.matches(path))
        {
            files.push(paths::below(directory, path));
        }
        options.flag("recurse")
    });
    let mut objects = Vec::new();
    for file in files {
        if file.ends_with(".jsonnet") {
            job.builder.add_gap(
                options.origin,
                format!("Jsonnet file `{file}` is not evaluated"),
            );
            continue;
        }
        let text = job.read_text(&file).unwrap_or_default();
        let has_key =
            |key: &&str| text.contains(&format!("{key}:")) || text.contains(&format!("\"{key}\""));
        if text.contains("+argocd:skip-file-rendering") || !has_key(&"kind") {
            continue;
        }
        let documents = job
            .builder
            .read_documents(&file)
            .map_err(Stop::from)
            .and_then(|documents| {
                match documents
                    .iter()
                    .find(|document| document.get("kind").is_none())
                {
                    Some(other) => Err(job.error(
                        other,
                        "document has no `kind`, so Argo CD refuses the file",
                        "add `kind`, or remove the document",
                    )),
                    None => Ok(documents),
                }
            });
        // Argo CD skips a file that it cannot read, unless it looks like a manifest.
        if documents.is_ok() || ["apiVersion", "metadata"].iter().all(has_key) {
            for document in documents? {
                match document.get("items").filter(|items| items.is_list()) {
                    Some(items) => objects.extend_from_slice(items.items()),
                    None => objects.push(document),
                }
            }
        }
    }
    Ok(objects)
}

impl Application<'_> {
    fn title(&self) -> String {
        format!("Application `{}`", self.name.text())
    }

    /// `group/kind:namespace/name`
    fn identity(&self, object: &Value) -> String {
        let group = object
            .text_of("apiVersion")
            .split_once('/')
            .map_or("", |(group, _)| group);
        let namespace = object
            .at(&["metadata", "namespace"])
            .unwrap_or(&self.namespace)
            .text();
        let name = object.at(&["metadata", "name"]).map_or("", Value::text);
        format!("{group}/{}:{namespace}/{name}", object.text_of("kind"))
    }

    fn track(&self, object: &mut Value, method: Tracking) {
        if object.text_of("kind") == "CustomResourceDefinition" {
            return;
        }
        let (name, origin) = (self.name.text(), self.name.origin);
        if method != Tracking::Label {
            let id = Value::string(format!("{name}:{}", self.identity(object)), origin);
            values::set_at(
                object,
                &["metadata", "annotations"],
                "argocd.argoproj.io/tracking-id",
                id,
            );
        }
        if method != Tracking::Annotation {
            let label = if method == Tracking::Both {
                format!("{name:.63}")
            } else {
                name.to_owned()
            };
            values::set_at(
                object,
                &["metadata", "labels"],
                "app.kubernetes.io/instance",
                Value::string(label, origin),
            );
        }
    }

    /// Replaces `$ARGOCD_APP_NAME` and the like: <https://argo-cd.readthedocs.io/en/stable/user-guide/build-environment/>.
    fn expand(&self, source: &Value, text: &str) -> String {
        let (mut expanded, mut rest) = (String::new(), text);
        while let Some((before, after)) = rest.split_once('$') {
            let length = match after.starts_with('$') {
                true => 1,
                false => after
                    .find(|c: char| !c.is_ascii_alphanumeric() && c != '_')
                    .unwrap_or(after.len()),
            };
            let braced = after
                .strip_prefix('{')
                .and_then(|inner| inner.split_once('}'));
            let name;
            (name, rest) = braced.unwrap_or(after.split_at(length));
            expanded += before;
            expanded += match name {
                "" | "$" => "$",
                "ARGOCD_APP_NAME" => self.name.text(),
                "ARGOCD_APP_NAMESPACE" => self.namespace.text(),
                "ARGOCD_APP_PROJECT_NAME" => self.spec.text_of("project"),
                "ARGOCD_APP_REVISION" => REVISION,
                "ARGOCD_APP_REVISION_SHORT" => &REVISION[9..16],
                "ARGOCD_APP_REVISION_SHORT_8" => &REVISION[8..16],
                "ARGOCD_APP_SOURCE_PATH" => source.text_of("path"),
                "ARGOCD_APP_SOURCE_REPO_URL" => source.text_of("repoURL"),
                "ARGOCD_APP_SOURCE_TARGET_REVISION" => source.text_of("targetRevision"),
                _ => "",
            };
        }
        expanded + rest
    }
}
