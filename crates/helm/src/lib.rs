//! Renders Helm charts as `helm template` does, and records where each character was written.
//!
//! [`Chart::load`] reads a chart once. [`Chart::render`] then selects the dependencies, merges the values, executes the
//! templates and sorts the documents. It uses no network, clock or environment, and its work and memory are limited.
//!
//! Paths are those of [`ProjectFiles`](seaworthy_base::files::ProjectFiles). A file inside an archive has a path such as
//! `app/charts/db-1.0.0.tgz/templates/service.yaml`.
//!
//! It must not know Kubernetes schemas, rules or the disk. `examples/origin.rs` renders a chart and asks where a field came from.
#![forbid(unsafe_code)]

mod archive;
mod branch;
mod chart;
mod context;
mod dependency;
mod error;
mod files;
mod foreign;
mod glob;
mod holes;
mod instance;
mod lint;
mod metadata;
mod mistakes;
mod objects;
mod output;
mod remote;
mod render;
mod set;
mod template;
mod usage;
mod values;

use std::sync::Arc;

use seaworthy_base::span::{RenderedText, Span};

pub use branch::{BranchId, TemplateBranch};
pub use chart::Chart;
pub use error::{Error, ErrorCause, ErrorKind};
pub use foreign::ForeignTemplate;
pub use lint::LintError;
pub use mistakes::{TemplateMistake, TemplateMistakeKind, TemplateReview};
pub use remote::{RemoteChart, shell_quoted};
pub use render::{TemplateRun, Trial, Trials, ValueRead, expand};
pub use set::SetKind;
pub use template::{KeyStep, ValueKey, ValueKeys, has_varying_call};
pub use usage::{KeyUsage, UnmatchedKey};
pub use values::ValuesLayer;

/// The text in place of something that is missing. Rules take it for a variable.
pub const UNKNOWN: &str = "${UNKNOWN}";

/// The major version of Helm whose behavior applies.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum HelmVersion {
    /// Helm 3.22.
    V3,
    /// Helm 4.3.
    #[default]
    V4,
}

/// The arguments of `helm template`.
#[derive(Clone, Debug)]
pub struct Release {
    /// `.Release.Name`.
    pub name: String,
    /// `.Release.Namespace`.
    pub namespace: String,
    /// The user's values. Later layers take precedence.
    pub values: Vec<ValuesLayer>,
    /// Replaces the chart's `values.yaml`, as Flux does with `valuesFiles`.
    pub default_values: Option<Vec<ValuesLayer>>,
    /// Replaces the chart's version, as Flux does when it packages a chart.
    pub chart_version: Option<String>,
    /// Which Helm to imitate.
    pub helm_version: HelmVersion,
    /// `--kube-version`.
    pub kube_version: Option<String>,
    /// `--api-versions`, in addition to Helm's built-in list.
    pub api_versions: Vec<String>,
    /// Whether `api_versions` is the whole list, as when Helm asks a cluster.
    pub replaces_api_versions: bool,
    /// `--is-upgrade`.
    pub is_upgrade: bool,
    /// `--include-crds`.
    pub include_crds: bool,
    /// `--no-hooks`.
    pub no_hooks: bool,
    /// `--skip-tests`.
    pub skip_tests: bool,
    /// `--skip-schema-validation`.
    pub skip_schema_validation: bool,
    /// `--show-only`.
    pub show_only: Vec<String>,
    /// Whether `${…}` in a value is a variable that only the cluster knows.
    pub has_variables: bool,
}

impl Default for Release {
    fn default() -> Self {
        Self {
            name: "release-name".to_owned(),
            namespace: "default".to_owned(),
            values: Vec::new(),
            default_values: None,
            chart_version: None,
            helm_version: HelmVersion::default(),
            kube_version: None,
            api_versions: Vec::new(),
            replaces_api_versions: false,
            is_upgrade: false,
            include_crds: false,
            no_hooks: false,
            skip_tests: false,
            skip_schema_validation: false,
            show_only: Vec::new(),
            has_variables: false,
        }
    }
}

/// The result of rendering a chart.
#[derive(Clone, Debug, Default)]
pub struct ChartOutput {
    /// The documents that could be rendered, and a gap for each missing dependency.
    ///
    /// Each origin chain is: the value, if any, the template that printed it, and the enclosing includes.
    pub output: RenderedText,
    /// Helm stops at the first of these. Here, the other templates are still rendered.
    pub errors: Vec<Error>,
    /// What `helm lint` rejects in the output, although `helm template` accepts it.
    pub lint_errors: Vec<LintError>,
    /// The templates whose output lacks something, because a dependency or a required value is missing.
    pub incomplete: Vec<Arc<str>>,
    /// The calls whose random or dated result is in the output.
    pub random: Vec<RandomValue>,
    /// The mappings and large numbers that the output has in Go's notation.
    pub misprinted: Vec<TemplateMistake>,
    /// For each template, the first expression in which `lookup`, the time, a random value or a variable decides the output.
    pub undecided: Vec<FileSpan>,
}

/// A call such as `randAlphaNum 16`, whose result changes with every rendering.
#[derive(Clone, Debug)]
pub struct RandomValue {
    /// The location of the call.
    pub call: FileSpan,
    /// The kind of the object that contains the result.
    pub kind: String,
    /// Whether its template calls `lookup`, presumably to keep the existing value.
    pub has_lookup: bool,
}

/// A range of bytes in a file.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct FileSpan {
    /// The file.
    pub path: Arc<str>,
    /// The bytes.
    pub span: Span,
}
