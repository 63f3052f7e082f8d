//! Renders a HelmRelease as helm-controller does: <https://fluxcd.io/flux/components/helm/helmreleases/>.

use seaworthy_base::span::Gap;
use seaworthy_helm::{Release, RemoteChart, SetKind, ValuesLayer};
use seaworthy_kustomize::{Value, ValueContent};
use sha2::{Digest, Sha256};

use crate::render::chart::Install;
use crate::render::job::{Job, JobResult, Stop};
use crate::render::paths;

/// The longest name that Helm allows for a release.
const MAX_NAME: usize = 53;

/// Stands for the digest of an OCI artifact, which only the registry knows.
const DIGEST: &str = "0123456789ab";

/// Renders a HelmRelease.
pub(in crate::render) fn helm_release(
    job: &mut Job<'_>,
    metadata: &Value,
    spec: &Value,
) -> JobResult<Vec<Value>> {
    let is_exact = job.settings.is_exact;
    if spec.flag("suspend") && is_exact {
        return Ok(Vec::new());
    }
    let owner = format!("HelmRelease `{}`", metadata.text_of("name"));
    let namespace = spec
        .non_empty("targetNamespace")
        .or(metadata.get("namespace"));
    let action = spec
        .get(if job.settings.upgrade {
            "upgrade"
        } else {
            "install"
        })
        .unwrap_or(spec);
    let release = Release {
        name: release_name(metadata, spec),
        namespace: namespace.map_or("default", Value::text).to_owned(),
        is_upgrade: job.settings.upgrade,
        // Flux applies them apart from the release.
        include_crds: !is_exact && action.text_of("crds") != "Skip" && !action.flag("skipCRDs"),
        no_hooks: !is_exact && action.flag("disableHooks"),
        skip_tests: !is_exact && !spec.get("test").is_some_and(|test| test.flag("enable")),
        skip_schema_validation: action.flag("disableSchemaValidation"),
        ..Release::default()
    };
    let mut install = Install::new(release, metadata.get("name").unwrap_or(metadata).origin);
    let chart = find_chart(job, spec, &owner, &mut install);
    // A missing key is certain even without the chart.
    if !is_exact && matches!(chart, Err(Stop::Gap(..))) {
        for reference in spec.items_of("valuesFrom") {
            let data = job.referenced_data(reference)?;
            require_key(job, reference, data.as_ref())?;
        }
    }
    let chart = chart?;
    add_values(job, spec, &mut install)?;
    let mut objects = job.install(&chart, install)?;
    // The owner labels are a post-renderer of their own, so every release passes through kustomize.
    let renderers = spec
        .items_of("postRenderers")
        .iter()
        .filter_map(|renderer| renderer.get("kustomize"));
    for mut kustomization in renderers.cloned().chain([Value::map(spec.origin)]) {
        kustomization.set("resources", Value::list(Vec::new(), spec.origin));
        objects = job.builder.build("", &kustomization, objects)?;
    }
    super::add_metadata(job, "helm.toolkit.fluxcd.io", metadata, spec, &mut objects);
    if let Some(namespace) = namespace.filter(|_| !is_exact) {
        objects
            .iter_mut()
            .for_each(|object| job.default_namespace(object, namespace));
    }
    Ok(objects)
}

fn release_name(metadata: &Value, spec: &Value) -> String {
    let name = match (spec.text_of("releaseName"), spec.text_of("targetNamespace")) {
        ("", "") => metadata.text_of("name").to_owned(),
        ("", namespace) => format!("{namespace}-{}", metadata.text_of("name")),
        (name, _) => name.to_owned(),
    };
    if name.len() <= MAX_NAME {
        return name;
    }
    format!(
        "{name:.40}-{:.12}",
        data_encoding::HEXLOWER.encode(&Sha256::digest(&name))
    )
}

/// Returns the path of the chart, and applies what source-controller changes in it.
fn find_chart(
    job: &mut Job<'_>,
    spec: &Value,
    owner: &str,
    install: &mut Install,
) -> JobResult<String> {
    let template = match (spec.at(&["chart", "spec"]), spec.get("chartRef")) {
        (Some(template), None) => template,
        (None, Some(reference)) => {
            install.build_metadata =
                (reference.text_of("kind") == "OCIRepository").then_some(DIGEST);
            return super::source::referenced_chart(job, reference);
        }
        (_, reference) => {
            let message = format!("{owner} must have exactly one of `chart` and `chartRef`");
            return Err(job.error(
                reference.unwrap_or(spec),
                message,
                "set either `chart.spec` or `chartRef`",
            ));
        }
    };
    let name = template.get("chart").unwrap_or(template);
    let (chart, root) = if template
        .at(&["sourceRef", "kind"])
        .is_some_and(|kind| kind.text() == "HelmRepository")
    {
        let remote = job.inputs.sources.first().map(|source| RemoteChart {
            repository: source.text("/spec/url"),
            name: name.text().to_owned(),
            version: template.text_of("version").to_owned(),
        });
        let chart = job.remote_chart(remote, name, template.get("version"))?;
        (chart.clone(), chart)
    } else {
        let checkout = super::source::checkout(job, template)?;
        let chart = paths::below(&checkout.root, name.text());
        // A directory of this project can have the same name as a chart in another repository.
        let is_namesake = !checkout.is_certain
            && !chart.ends_with(".tgz")
            && !paths::exists(job.files, &paths::below(&chart, "Chart.yaml"));
        if is_namesake || chart != checkout.root && !paths::exists(job.files, &chart) {
            return Err(job.missing_path(
                name,
                owner,
                checkout.is_certain && !spec.flag("suspend"),
            ));
        }
        (chart, checkout.root)
    };
    let files = template.items_of("valuesFiles");
    if files
        .iter()
        .all(|file| paths::below("", file.text()) == "values.yaml")
    {
        return Ok(chart);
    }
    let mut defaults = Vec::new();
    for file in files {
        let path = paths::below(&root, file.text());
        match job.chart_file(&chart, &path) {
            Some(text) => defaults.push(ValuesLayer::file(&path, &text)),
            None if template.flag("ignoreMissingValuesFiles") => {}
            None => return Err(job.missing_path(file, owner, true)),
        }
    }
    install.release.default_values = Some(defaults);
    // The generation of the HelmChart.
    install.build_metadata = Some("1");
    Ok(chart)
}

fn add_values(job: &mut Job<'_>, spec: &Value, install: &mut Install) -> JobResult<()> {
    let mut inline = spec.get("values").cloned();
    for reference in spec.items_of("valuesFrom") {
        let Some(value) = referenced_value(job, reference)? else {
            continue;
        };
        let Some(path) = reference.non_empty("targetPath") else {
            install.add_values(job, &value);
            continue;
        };
        // Flux merges the inline values first, and then shares their nested mappings. So it loses only at the top level.
        if let Some(inline) = &mut inline {
            install.add_values(job, inline);
            remove_nested(inline, path.text());
        }
        let text = value.text();
        let unquoted = ['"', '\'']
            .iter()
            .find_map(|&quote| text.strip_prefix(quote)?.strip_suffix(quote));
        let (kind, text) = match unquoted {
            _ if reference.flag("literal") => (SetKind::Literal, text),
            Some(text) => (SetKind::String, text),
            None => (SetKind::Typed, text),
        };
        install.set(job, kind, &format!("{}={text}", path.text()), value.origin);
    }
    if let Some(inline) = &inline {
        install.add_values(job, inline);
    }
    Ok(())
}

/// Removes the field that a `targetPath` below the top level overwrites.
fn remove_nested(inline: &mut Value, path: &str) {
    let (parents, key) = match path.split_once('[') {
        Some((list, _)) => list.rsplit_once('.').unwrap_or(("", list)),
        None => path.rsplit_once('.').unwrap_or_default(),
    };
    let parent = parents
        .split_terminator('.')
        .try_fold(inline, |value, key| value.get_mut(key));
    if let Some(Value {
        data: ValueContent::Map(entries),
        ..
    }) = parent
    {
        entries.retain(|entry| &*entry.key != key);
    }
}

fn values_key(reference: &Value) -> &str {
    reference
        .non_empty("valuesKey")
        .map_or("values.yaml", Value::text)
}

/// Fails if the data that an entry of `valuesFrom` refers to lacks its key.
fn require_key(job: &Job<'_>, reference: &Value, data: Option<&Value>) -> JobResult<()> {
    let (kind, name, key) = (
        reference.text_of("kind"),
        reference.text_of("name"),
        values_key(reference),
    );
    let Some(data) = data.filter(|data| data.get(key).is_none() && !reference.flag("optional"))
    else {
        return Ok(());
    };
    // Operators fill in Secrets that are committed empty, but not those that SOPS has encrypted.
    let is_encrypted = data
        .entries()
        .iter()
        .any(|it| it.value.text().starts_with("ENC["));
    if !job.settings.is_exact && kind == "Secret" && !is_encrypted {
        return Ok(());
    }
    Err(job.error(
        reference,
        format!("{kind} `{name}` has no key `{key}`"),
        "set `valuesKey` to one of its keys",
    ))
}

/// The value that an entry of `valuesFrom` refers to. An unknown single value becomes a placeholder.
fn referenced_value(job: &mut Job<'_>, reference: &Value) -> JobResult<Option<Value>> {
    let key = values_key(reference);
    let (kind, name) = (reference.text_of("kind"), reference.text_of("name"));
    let data = job.referenced_data(reference)?;
    require_key(job, reference, data.as_ref())?;
    match data.as_ref().map(|data| data.get(key)) {
        Some(Some(value)) if job.can_use(reference, value) => Ok(Some(value.clone())),
        Some(None) if reference.flag("optional") => Ok(None),
        _ if job.settings.is_exact => Ok(None),
        _ if reference.get("targetPath").is_some() => {
            Ok(Some(Value::string("${UNKNOWN}", reference.origin)))
        }
        None if kind != "Secret" && !reference.flag("optional") => Err(Stop::Gap(
            reference.origin,
            format!("the values in {kind} `{name}` are not in this project"),
        )),
        _ => {
            job.rendering.is_partial = true;
            job.rendering.undecided.push(Gap {
                location: job.builder.location(reference.origin),
                reason: format!("the values in {kind} `{name}` are not read"),
            });
            Ok(None)
        }
    }
}
