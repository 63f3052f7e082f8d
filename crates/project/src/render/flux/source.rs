//! The charts and repositories that Flux sources name: <https://fluxcd.io/flux/components/source/>.

use seaworthy_base::files::Remote;
use seaworthy_base::value::SemVer;
use seaworthy_helm::RemoteChart;
use seaworthy_kustomize::Value;

use crate::render::Resource;
use crate::render::job::{Job, JobInputs, JobResult, Stop};
use crate::render::repositories::Checkout;

/// The fields that select the version of a GitRepository or OCIRepository. The first one that is set applies.
const REFERENCES: [&str; 6] = ["commit", "digest", "name", "semver", "tag", "branch"];

/// The files of the `sourceRef` in `spec`.
pub(super) fn checkout(job: &mut Job<'_>, spec: &Value) -> JobResult<Checkout> {
    let (inputs, reference) = (job.inputs, spec.get("sourceRef").unwrap_or(spec));
    if let Some(checkout) = inputs.checkouts.values().next() {
        return Ok(checkout.clone());
    }
    let Some((source, remote)) = inputs.sources.first().zip(other_repository(inputs)) else {
        let (kind, name) = (reference.text_of("kind"), reference.text_of("name"));
        let reason = format!("the files of {kind} `{name}` are not in this project");
        return Err(Stop::Gap(reference.origin, reason));
    };
    let revision = field_of_missing_version(job, source, &remote)?;
    let mut checkout = job.download_repository(&remote, reference, revision.as_ref())?;
    checkout.is_certain &= source.nodes(&["/spec/include"]).is_empty();
    Ok(checkout)
}

/// The GitRepository of an object, unless it is in the project.
pub(super) fn other_repository(inputs: &JobInputs) -> Option<Remote> {
    let source = inputs.sources.first();
    let source = source.filter(|it| &*it.kind == "GitRepository" && inputs.checkouts.is_empty())?;
    let revision = match selected_reference(source) {
        Some(("tag", tag)) => format!("refs/tags/{tag}"),
        Some(("branch", branch)) => format!("refs/heads/{branch}"),
        // Without an operator, it would be the name of a tag.
        Some(("semver", version)) if SemVer::parse(&version).is_some() => format!("={version}"),
        other => other.unwrap_or_default().1,
    };
    Some(Remote::repository(&source.text("/spec/url"), &revision))
}

/// Returns the path of the chart behind `chartRef`.
pub(super) fn referenced_chart(job: &mut Job<'_>, reference: &Value) -> JobResult<String> {
    let sources = &job.inputs.sources;
    let chart = match &sources[..] {
        [chart, source] if &*source.kind == "HelmRepository" => Some(RemoteChart {
            repository: source.text("/spec/url"),
            name: chart.text("/spec/chart"),
            version: chart.text("/spec/version"),
        }),
        [source] => oci_chart(source),
        _ => None,
    };
    let version = match chart.as_ref().zip(sources.first()) {
        Some((chart, source)) => field_of_missing_version(job, source, &chart.remote())?,
        None => None,
    };
    job.remote_chart(chart, reference, version.as_ref())
}

fn oci_chart(source: &Resource) -> Option<RemoteChart> {
    let url = source.text("/spec/url");
    let (repository, name) = url.trim_end_matches('/').rsplit_once('/')?;
    Some(RemoteChart {
        repository: repository.into(),
        name: name.into(),
        // A tag cannot have `+`, so Helm writes `_` for it.
        version: match selected_reference(source).unwrap_or_default() {
            (_, tag) if SemVer::parse(&tag.replace('_', "+")).is_some() => tag.replace('_', "+"),
            (_, other) => other,
        },
    })
}

/// The key of `spec.ref` that applies, and its value.
fn selected_reference(source: &Resource) -> Option<(&'static str, String)> {
    let mut fields =
        (REFERENCES.into_iter()).map(|key| (key, source.text(&format!("/spec/ref/{key}"))));
    fields.find(|(_, text)| !text.is_empty())
}

/// The field of a source that names a version that does not exist. Only then does its file become a part of the rendering.
fn field_of_missing_version(
    job: &mut Job<'_>,
    source: &Resource,
    remote: &Remote,
) -> JobResult<Option<Value>> {
    if !(remote.locate(job.files)).is_err_and(|missing| missing.is_about_version) {
        return Ok(None);
    }
    let path = match selected_reference(source) {
        Some((key, _)) => vec!["spec", "ref", key],
        None => vec!["spec", "version"],
    };
    let object = job.import(source)?;
    Ok(object.and_then(|object| object.at(&path).cloned()))
}
