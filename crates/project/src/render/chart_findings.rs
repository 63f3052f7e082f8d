//! The findings from rendering a chart, with or without a release: errors, unused values and random values.

use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};

use seaworthy_api::{NEWEST, OLDEST};
use seaworthy_base::span::{Gap, Location};
use seaworthy_base::value::Version;
use seaworthy_helm::{Chart, ErrorCause, ErrorKind, FileSpan, RandomValue, Release, UnmatchedKey};

use super::{RenderProblem, RenderSettings};

/// The ID of the rule that reports what Helm refuses to render.
pub const RENDER_FAILED: &str = "chart-render-failed";

/// The rules and cases that report a key that no template reads, and that resembles no other key.
pub const VALUE_UNREAD: [&str; 2] = [
    "chart-value-unused/unread",
    "chart-value-unused/unsupported",
];

/// Upper limit for a message. Charts write whole paragraphs into `fail`.
const MAX_MESSAGE: usize = 90;

/// The facts about a rendered chart that the checks need.
#[derive(Clone, Debug, Default)]
pub struct ChartInfo {
    /// The paths of the charts that a release installs.
    pub installed: Vec<String>,
    /// The values files that the release names.
    pub installed_values: Vec<Arc<str>>,
    /// The version in `Chart.yaml`. Of the renderings of a chart without a release, only the first has it.
    pub version: Option<Location>,
    /// The environment that the values belong to.
    pub environment: Option<String>,
    /// Whether all values are the chart's own, so that it is checked as its author's work.
    pub is_authors: bool,
    /// The values files of a chart without a release. The last one distinguishes this rendering from others of the chart.
    pub values: Vec<super::ValuesFile>,
    /// Whether the chart's own values are not enough to render it.
    pub needs_values: bool,
    /// Whether it is rendered with defaults that are not meant to be installed alone.
    pub expects_values: bool,
    /// The templates whose output lacks that of a missing dependency or value.
    pub incomplete: BTreeSet<Arc<str>>,
    /// The path of each dependency that others maintain, and its entry in `Chart.yaml`.
    pub vendored: Vec<(String, Location)>,
    /// The keys `resources` that the chart leaves empty for its users.
    pub empty_resources: Vec<(String, Location)>,
    /// The locations of the errors in branches that this rendering does not reach.
    pub unreached: Vec<Location>,
    /// Set if the values were made to reach a broken branch.
    pub branch: Option<super::BrokenBranch>,
}

/// Translates a location that Helm reports into one of the rendering.
pub(super) type Locate<'l> = dyn FnMut(&FileSpan) -> Location + 'l;

impl ChartInfo {
    /// Adds a rendered chart. An Application can have several.
    pub(super) fn add(
        &mut self,
        chart: &Chart,
        incomplete: Vec<Arc<str>>,
        locate: &mut Locate<'_>,
    ) {
        self.vendored.extend(
            chart
                .vendored()
                .into_iter()
                .map(|(path, entry)| (path + "/", locate(&entry))),
        );
        self.incomplete.extend(incomplete);
    }
}

impl RenderSettings {
    /// Sets what a chart learns about the cluster. Without a target version, that is the latest one that the chart supports.
    pub(super) fn describe_cluster(&self, chart: &Chart, release: &mut Release) {
        release.helm_version = self.helm_version;
        release.kube_version = release
            .kube_version
            .take()
            .or_else(|| self.kube_version.clone());
        if self.is_exact {
            return;
        }
        let target = release
            .kube_version
            .as_ref()
            .and_then(|version| version.parse::<Version>().ok());
        let versions = target.map_or_else(
            || (0..=NEWEST).rev().map(Version::from_minor).collect(),
            |target| vec![target],
        );
        let Some(version) = versions
            .into_iter()
            .find_map(|version| chart.supported_release(version))
        else {
            return;
        };
        release.kube_version = Some(version.to_string());
        // Helm's own list has removed APIs and no kinds, so charts would choose what no cluster serves.
        let minor = version.numbers[1].clamp(OLDEST.into(), NEWEST.into()) as u8;
        release
            .api_versions
            .extend(served_apis(minor).iter().cloned());
        release.replaces_api_versions = true;
    }
}

/// The API versions and kinds that a supported minor version serves by default, as `.Capabilities.APIVersions` lists them.
fn served_apis(minor: u8) -> &'static BTreeSet<String> {
    const VERSIONS: usize = NEWEST as usize + 1;
    static APIS: [OnceLock<BTreeSet<String>>; VERSIONS] = [const { OnceLock::new() }; VERSIONS];
    APIS[usize::from(minor)].get_or_init(|| {
        let served = seaworthy_api::kinds().iter().filter(|kind| {
            // Beta APIs that are newer than 1.23 are disabled by default.
            let is_enabled = |(since, _)| {
                !kind.api_version.contains("alpha")
                    && (!kind.api_version.contains("beta") || since < 24)
            };
            seaworthy_api::served(kind.api_version, kind.kind, minor).is_some()
                && seaworthy_api::version_range(kind.api_version, kind.kind).is_some_and(is_enabled)
        });
        served
            .flat_map(|kind| {
                [
                    kind.api_version.to_owned(),
                    format!("{}/{}", kind.api_version, kind.kind),
                ]
            })
            .collect()
    })
}

/// Whether an error proves nothing about the chart or its values.
pub(super) fn is_inconclusive(error: &seaworthy_helm::Error) -> bool {
    matches!(
        error.kind,
        ErrorKind::KubeVersion | ErrorKind::Limit | ErrorKind::LfsPointer | ErrorKind::NeedsCluster
    )
}

/// The message of an error as one short line.
pub(super) fn summary(error: &seaworthy_helm::Error) -> String {
    let line = error
        .message
        .split_whitespace()
        .filter(|word| !word.starts_with("###"))
        .take(MAX_MESSAGE)
        .collect::<Vec<_>>()
        .join(" ");
    match line.char_indices().nth(MAX_MESSAGE - 1) {
        Some((end, _)) => format!("{}…", &line[..end]),
        None if line.is_empty() => "the chart stops here".to_owned(),
        None => line,
    }
}

pub(super) fn error_problem(
    error: &seaworthy_helm::Error,
    anchor: Location,
    locate: &mut Locate<'_>,
) -> RenderProblem {
    let message = summary(error);
    let help = match (error.kind, error.cause) {
        (_, ErrorCause::NotRoot(object)) => {
            Some(format!("write `$.{object}` inside `range` and `with`"))
        }
        (_, ErrorCause::RootNotPassed(_)) => {
            Some("pass `$` to `include` inside `range` and `with`".to_owned())
        }
        (_, ErrorCause::UndefinedTemplate) => {
            Some("correct the name, or define the template".to_owned())
        }
        (_, ErrorCause::GlobalForbidden) => {
            Some("add `global` to `properties`; Helm passes it to every subchart".to_owned())
        }
        _ if message.ends_with('…') => Some(format!(
            "read the full message:\n{}",
            error.message.trim().chars().take(2000).collect::<String>()
        )),
        (ErrorKind::Required, _) => Some("set the values that the chart requires".to_owned()),
        (ErrorKind::Schema, _) => Some("change the value to match `values.schema.json`".to_owned()),
        (ErrorKind::Output, _) => {
            Some("correct the indentation, or pass the value through `quote`".to_owned())
        }
        (_, ErrorCause::ParentUnset | ErrorCause::ArgumentUnset) => {
            Some("define the key in the values, or test it with `with`".to_owned())
        }
        _ => None,
    };
    let location = error.place.as_ref().map_or(anchor, &mut *locate);
    let related = error
        .related
        .iter()
        .map(|(place, label)| (locate(place), label.clone()))
        .collect();
    RenderProblem {
        related,
        ..RenderProblem::new(RENDER_FAILED, location, message, help)
    }
}

/// `is_in_release` says that the key is written in the release of a downloaded chart. Other charts can share a values file.
pub(super) fn unused_key_problem(
    chart: &Chart,
    key: &UnmatchedKey,
    is_in_release: bool,
    locate: &mut Locate<'_>,
) -> RenderProblem {
    let dependency = chart.remote_dependency_for(&key.path);
    let (rule, message) = match &key.suggestion {
        Some(meant) if *meant == key.path => (
            "chart-value-unused/dotted",
            format!("`{meant}` has no effect, because a key with dots is not a path"),
        ),
        Some(meant) => (
            "chart-value-unused/misspelled",
            format!("`{}` has no effect; did you mean `{meant}`?", key.path),
        ),
        None if is_in_release || dependency.is_some() => (
            VALUE_UNREAD[1],
            format!(
                "no template of chart `{}` reads `{}`",
                dependency.unwrap_or(chart.name()),
                key.path
            ),
        ),
        None => (
            VALUE_UNREAD[0],
            format!(
                "no template of chart `{}` reads `{}`",
                chart.name(),
                key.path
            ),
        ),
    };
    let mut problem = RenderProblem::new(rule, locate(&key.place), message, None);
    let read = key
        .read
        .iter()
        .map(|read| (locate(read), "read here, but not defined".to_owned()));
    problem.related.extend(read);
    problem
}

pub(super) fn undefined_value_problem(
    key: &UnmatchedKey,
    locate: &mut Locate<'_>,
) -> RenderProblem {
    let help = key
        .suggestion
        .as_ref()
        .map(|meant| format!("did you mean `{meant}`?"));
    RenderProblem::new(
        "chart-value-undefined",
        locate(&key.place),
        format!("`{}` is not defined in `values.yaml`", key.path),
        help,
    )
}

pub(super) fn undecided_gap(place: &FileSpan, locate: &mut Locate<'_>) -> Gap {
    Gap {
        location: locate(place),
        reason:
            "the output depends on `lookup`, the time, a random value or a variable of the cluster"
                .to_owned(),
    }
}

/// One diagnostic per file. `has_cluster` says whether `lookup` works; it does not in Argo CD.
pub(super) fn random_value_problems(
    chart: &Chart,
    values: &[RandomValue],
    has_cluster: bool,
    locate: &mut Locate<'_>,
) -> Vec<RenderProblem> {
    let mut seen = BTreeSet::new();
    let diagnostics = values
        .iter()
        .filter(|value| seen.insert(&value.call.path))
        .map(
            |RandomValue {
                 call,
                 kind,
                 has_lookup,
             }| {
                let written = chart
                    .text_of(&call.path)
                    .and_then(|text| text.get(call.span.range())?.split_whitespace().next());
                let function =
                    written.map_or_else(|| "a random value".to_owned(), |name| format!("`{name}`"));
                // Certificates are replaced together with their CA, and a random annotation restarts pods on purpose.
                let is_password = kind == "Secret"
                    && (function.starts_with("`rand")
                        || matches!(written, Some("uuidv4" | "shuffle")));
                let (rule, when) = match (has_lookup, has_cluster) {
                    (true, true) => (
                        "chart-random-value/lookup-guarded",
                        "whenever `lookup` has no cluster, as in Argo CD",
                    ),
                    (_, false) if kind == "Secret" => (
                        "chart-random-value/secret",
                        "each time Argo CD renders the chart",
                    ),
                    _ if is_password => ("chart-random-value/secret", "on every upgrade"),
                    _ => ("chart-random-value/drift", "on every upgrade"),
                };
                RenderProblem::new(
                    rule,
                    locate(call),
                    format!("{function} changes a {kind} {when}"),
                    None,
                )
            },
        );
    diagnostics.collect()
}
