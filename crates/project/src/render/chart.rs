//! Installs a chart with values that are part of other objects.

use std::sync::Arc;

use seaworthy_base::files::is_download;
use seaworthy_base::span::{Location, OriginId, Span, narrow};
use seaworthy_helm::{
    Chart, ChartOutput, ErrorKind, FileSpan, Release, RemoteChart, SetKind, ValuesLayer,
};
use seaworthy_kustomize::{Builder, Value, ValueContent, to_json};

use super::job::{Job, JobResult, Stop};
use super::{RENDER_FAILED, chart_findings, template_findings};

/// Begins the name of an [`InlineValues`], which is followed by its index. No file has such a name.
const INLINE: char = '\0';

/// The version that charts see unless one is configured: that of Helm 4.2, which Flux 2.9 and Argo CD 3.5 use.
const DEFAULT_KUBE_VERSION: &str = "1.36.0";

/// A release that is being put together.
pub(super) struct Install {
    pub(super) release: Release,
    /// Replaces the part of the chart's version after `+`.
    pub(super) build_metadata: Option<&'static str>,
    /// Whether `lookup` works when it is deployed.
    pub(super) has_cluster: bool,
    /// The origin to report if the chart has no better location.
    origin: OriginId,
    inline: Vec<InlineValues>,
}

/// Values as a text for Helm.
#[derive(Default)]
struct InlineValues {
    text: String,
    /// The offset of each key and value in the text, with its original location.
    starts: Vec<(usize, FileSpan)>,
    /// If the values were a string, that string as it is written in its file.
    written: Option<String>,
}

impl Install {
    pub(super) fn new(release: Release, origin: OriginId) -> Self {
        Self {
            release,
            build_metadata: None,
            has_cluster: true,
            origin,
            inline: Vec::new(),
        }
    }

    /// Adds a mapping, or a string that contains YAML.
    pub(super) fn add_values(&mut self, job: &Job<'_>, values: &Value) {
        let mut inline = InlineValues::default();
        if values.is_string() {
            inline.push(job, values.text(), values.origin);
            inline.written = job.origin_text(values.origin);
        } else {
            inline.write(job, values);
        }
        let name = format!("{INLINE}{}", self.inline.len());
        self.release
            .values
            .push(ValuesLayer::file(&name, &inline.text));
        self.inline.push(inline);
    }

    /// Adds values as `--set` and its variants do.
    pub(super) fn set(
        &mut self,
        job: &Job<'_>,
        kind: SetKind,
        assignments: &str,
        origin: OriginId,
    ) {
        self.release.values.push(ValuesLayer::set(
            kind,
            assignments,
            Some(job.file_span(origin)),
        ));
    }

    fn locate(&self, builder: &mut Builder<'_>, place: &FileSpan) -> Location {
        let place = self.resolve(&place.path, place.span);
        Location {
            source: builder.source(&place.path),
            span: place.span,
        }
    }

    /// Translates a location that Helm reports into one in a file.
    fn resolve(&self, path: &Arc<str>, span: Span) -> FileSpan {
        let inline = path
            .strip_prefix(INLINE)
            .and_then(|index| self.inline.get(index.parse::<usize>().ok()?));
        inline
            .and_then(|inline| inline.resolve(span))
            .unwrap_or_else(|| FileSpan {
                path: path.clone(),
                span,
            })
    }
}

impl InlineValues {
    fn push(&mut self, job: &Job<'_>, text: &str, origin: OriginId) {
        self.starts.push((self.text.len(), job.file_span(origin)));
        self.text += text;
    }

    fn write(&mut self, job: &Job<'_>, value: &Value) {
        match &value.data {
            ValueContent::Scalar(_) => self.push(job, &to_json(value).to_string(), value.origin),
            ValueContent::List(items) => {
                self.push(job, "[", value.origin);
                for (index, item) in items.iter().enumerate() {
                    self.text += if index > 0 { ", " } else { "" };
                    self.write(job, item);
                }
                self.text += "]";
            }
            ValueContent::Map(entries) => {
                self.push(job, "{", value.origin);
                for (index, entry) in entries.iter().enumerate() {
                    self.text += if index > 0 { ", " } else { "" };
                    self.push(
                        job,
                        &format!("{}: ", serde_json::Value::from(&*entry.key)),
                        entry.origin,
                    );
                    self.write(job, &entry.value);
                }
                self.text += "}";
            }
        }
    }

    fn resolve(&self, span: Span) -> Option<FileSpan> {
        let after = self
            .starts
            .partition_point(|(start, _)| *start <= span.start as usize);
        let mut place = self.starts.get(after.checked_sub(1)?)?.1.clone();
        if let Some(inner) = self
            .written
            .as_ref()
            .and_then(|written| narrow(&self.text, span, written))
        {
            place.span = inner.after(place.span.start);
        }
        Some(place)
    }
}

impl Job<'_> {
    /// Returns the path of a downloaded chart. `remote` is `None` if its address is unknown.
    pub(super) fn remote_chart(
        &self,
        remote: Option<RemoteChart>,
        at: &Value,
        version: Option<&Value>,
    ) -> JobResult<String> {
        if let Some(chart) = &self.settings.chart {
            return Ok(super::paths::below("", chart));
        }
        let remote = remote.ok_or_else(|| {
            Stop::Gap(
                at.origin,
                "the source of the chart is not in this project".into(),
            )
        })?;
        self.download(&remote.remote(), at, version)
    }

    /// Reads a file of the project, or one inside the archive of a chart.
    pub(super) fn chart_file(&self, chart: &str, path: &str) -> Option<String> {
        self.read_text(path).or_else(|| {
            Some(
                self.load_chart(chart)
                    .as_ref()
                    .as_ref()
                    .ok()?
                    .text_of(path)?
                    .to_owned(),
            )
        })
    }

    /// Renders the chart at `path`.
    pub(super) fn install(&mut self, path: &str, mut install: Install) -> JobResult<Vec<Value>> {
        let info = self.rendering.chart.get_or_insert_default();
        info.installed.push(path.to_owned());
        let defaults = install.release.default_values.iter().flatten();
        let layers = defaults.chain(&install.release.values);
        info.installed_values
            .extend(layers.filter_map(ValuesLayer::path).cloned());
        let chart = self.load_chart(path);
        let chart = chart
            .as_ref()
            .as_ref()
            .map_err(|error| self.chart_error(error, &install))?;
        if chart.is_library() {
            let message = format!("library chart `{}` cannot be installed", chart.name());
            return Err(Stop::Error(Box::new(self.diagnostic(
                RENDER_FAILED,
                install.origin,
                message,
            ))));
        }
        install.release.has_variables |= install
            .inline
            .iter()
            .any(|inline| inline.text.contains("${"));
        let release = &mut install.release;
        self.settings.describe_cluster(chart, release);
        release
            .kube_version
            .get_or_insert_with(|| DEFAULT_KUBE_VERSION.to_owned());
        let version = chart.version().split('+').next().unwrap_or_default();
        release.chart_version = install
            .build_metadata
            .map(|metadata| format!("{version}+{metadata}"));
        let ChartOutput {
            mut output,
            errors,
            incomplete,
            random,
            misprinted,
            undecided,
            ..
        } = chart.render_within(release, self.budget);
        self.budget.spend(0)?;
        for file in output.files.iter().filter(|file| file.contains(".tgz/")) {
            self.rendering.archived.insert(
                file.clone(),
                chart.text_of(file).unwrap_or_default().to_owned(),
            );
        }
        let release_file = self.file_span(install.origin).path;
        let (rendering, locate) = (&mut self.rendering, &mut |place: &FileSpan| {
            install.locate(&mut self.builder, place)
        });
        let info = rendering.chart.get_or_insert_default();
        info.add(chart, incomplete, locate);
        info.version = Some(locate(&chart.version_place()));
        let undecided = undecided
            .iter()
            .map(|place| chart_findings::undecided_gap(place, locate));
        rendering.undecided.extend(undecided);
        if !self.settings.is_exact {
            let unused = chart.unused_values(&install.release.values);
            rendering.warnings.extend(unused.iter().map(|key| {
                let file = install.resolve(&key.place.path, key.place.span).path;
                let is_in_release = is_download(path) && file == release_file;
                chart_findings::unused_key_problem(chart, key, is_in_release, locate)
            }));
            let misprinted = template_findings::mistake_problems(&misprinted, locate);
            rendering.warnings.extend(misprinted);
            // The values that only the cluster has are mostly the passwords.
            let random = if rendering.is_partial {
                &[]
            } else {
                &random[..]
            };
            rendering
                .warnings
                .extend(chart_findings::random_value_problems(
                    chart,
                    random,
                    install.has_cluster,
                    locate,
                ));
        }
        if let Some(error) = errors
            .iter()
            .min_by_key(|error| chart_findings::is_inconclusive(error))
        {
            match self.chart_error(error, &install) {
                // The other templates are not affected.
                Stop::Gap(at, reason) if error.kind == ErrorKind::NeedsCluster => {
                    self.builder.add_gap(at, reason)
                }
                stop => return Err(stop),
            }
        }
        output.relocate(|path, span| {
            let place = install.resolve(path, span);
            (place.path, place.span)
        });
        Ok(self.builder.import_rendered(&output)?)
    }

    fn load_chart(&self, path: &str) -> Arc<std::result::Result<Chart, seaworthy_helm::Error>> {
        let charts = &self.renderer.cache.charts;
        charts.get_within(path, self.files, self.budget, |files, budget| {
            Chart::load_within(files, path, budget)
        })
    }

    fn chart_error(&mut self, error: &seaworthy_helm::Error, install: &Install) -> Stop {
        if error.kind == ErrorKind::LfsPointer {
            return Stop::Gap(install.origin, error.message.clone());
        }
        if error.kind == ErrorKind::Limit && !self.settings.is_exact {
            let reason = format!("not rendered: {}", chart_findings::summary(error));
            return Stop::Gap(install.origin, reason);
        }
        let has_variables = install.release.name.contains("${")
            || install
                .inline
                .iter()
                .any(|inline| inline.text.contains("${"));
        let is_uncertain = self.rendering.is_partial
            || self.inputs.is_detached
            || has_variables
            || chart_findings::is_inconclusive(error);
        if is_uncertain && !self.settings.is_exact {
            return Stop::Gap(
                install.origin,
                format!(
                    "the chart cannot be rendered without the cluster: {}",
                    chart_findings::summary(error)
                ),
            );
        }
        let anchor = self.builder.location(install.origin);
        let mut diagnostic = chart_findings::error_problem(error, anchor, &mut |place| {
            install.locate(&mut self.builder, place)
        });
        if error.kind == ErrorKind::Required {
            // The chart works as intended; the release has to change.
            diagnostic.related.insert(
                0,
                (
                    std::mem::replace(&mut diagnostic.location, anchor),
                    "required here".to_owned(),
                ),
            );
        }
        Stop::Error(Box::new(diagnostic))
    }

    fn file_span(&self, origin: OriginId) -> FileSpan {
        let (path, span) = self.builder.place(origin);
        FileSpan { path, span }
    }
}
