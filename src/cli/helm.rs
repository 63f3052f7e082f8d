//! The flags of `helm template`.

use std::path::PathBuf;

use clap::Args;
use seaworthy_helm::{HelmVersion, Release, SetKind};

use super::choices::choice;
use crate::config::ValuesArgument;

#[derive(Debug, Args)]
#[command(next_help_heading = "Helm")]
pub(super) struct HelmFlags {
    /// Name of the release, instead of NAME
    #[arg(long, value_name = "NAME", alias = "name-template")]
    release_name: Option<String>,

    /// Namespace of the release
    #[arg(long, short, default_value = "default")]
    namespace: String,

    /// Read values from this file (repeatable; `-` is standard input)
    #[arg(long, short = 'f', value_name = "FILE", value_delimiter = ',')]
    values: Vec<PathBuf>,

    /// Set values (repeatable)
    #[arg(long, value_name = "KEY=VALUE", allow_hyphen_values = true)]
    set: Vec<String>,

    /// Set values as strings
    #[arg(long, value_name = "KEY=VALUE", allow_hyphen_values = true)]
    set_string: Vec<String>,

    /// Set values from JSON
    #[arg(long, value_name = "KEY=JSON")]
    set_json: Vec<String>,

    /// Set values to the contents of files
    #[arg(long, value_name = "KEY=FILE", value_delimiter = ',')]
    set_file: Vec<String>,

    /// Set one string, without escapes
    #[arg(long, value_name = "KEY=TEXT")]
    set_literal: Vec<String>,

    /// Kubernetes version for `.Capabilities.KubeVersion`
    #[arg(long, value_name = "VERSION")]
    kube_version: Option<String>,

    /// Add to `.Capabilities.APIVersions` (repeatable)
    #[arg(long, short, value_name = "API", value_delimiter = ',')]
    api_versions: Vec<String>,

    /// Print only the output of these templates (repeatable)
    #[arg(long, short, value_name = "PATH")]
    show_only: Vec<String>,

    /// Set `.Release.IsUpgrade` instead of `.Release.IsInstall`
    #[arg(long)]
    is_upgrade: bool,

    /// Include the files in `crds/`
    #[arg(long)]
    include_crds: bool,

    /// Leave out hooks
    #[arg(long)]
    no_hooks: bool,

    /// Leave out tests
    #[arg(long)]
    skip_tests: bool,

    /// Do not check the values against `values.schema.json`
    #[arg(long)]
    skip_schema_validation: bool,

    /// Render as this major version of Helm does
    #[arg(long, value_name = "MAJOR", default_value = "4", value_parser = choice::<HelmVersion>())]
    helm_version: HelmVersion,
}

impl HelmFlags {
    /// The values are in the order in which Helm applies them: by flag, not by position on the command line.
    pub(super) fn into_release(self, name: Option<String>) -> (Release, Vec<ValuesArgument>) {
        let sets = |kind, texts: Vec<String>| {
            texts
                .into_iter()
                .map(move |text| ValuesArgument::Set(kind, text))
        };
        let values = self
            .values
            .into_iter()
            .map(ValuesArgument::File)
            .chain(sets(SetKind::Json, self.set_json))
            .chain(sets(SetKind::Typed, self.set))
            .chain(sets(SetKind::String, self.set_string))
            .chain(self.set_file.into_iter().map(ValuesArgument::SetFile))
            .chain(sets(SetKind::Literal, self.set_literal));
        let release = Release {
            name: name
                .or(self.release_name)
                .unwrap_or_else(|| Release::default().name),
            namespace: self.namespace,
            helm_version: self.helm_version,
            kube_version: self.kube_version,
            api_versions: self.api_versions,
            is_upgrade: self.is_upgrade,
            include_crds: self.include_crds,
            no_hooks: self.no_hooks,
            skip_tests: self.skip_tests,
            skip_schema_validation: self.skip_schema_validation,
            show_only: self.show_only,
            ..Release::default()
        };
        (release, values.collect())
    }
}
