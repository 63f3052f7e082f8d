//! The flags of `seaworthy render`.

use std::path::PathBuf;

use clap::Args;
use seaworthy_project::render::RenderSettings;

use crate::config::RenderOptions;

pub(super) const AFTER_RENDER: &str =
    "Exit codes: 0 = rendered, 1 = the real tool would refuse it or a part is missing, 2 = error";

#[derive(Debug, Args)]
pub(super) struct Render {
    /// A chart, a directory with a kustomization, or a file with Flux or Argo CD objects; before CHART, the name of the release
    #[arg(value_name = "PATH|NAME")]
    first: PathBuf,

    /// The directory or `.tgz` of a chart
    chart: Option<PathBuf>,

    /// Root of the repository; nothing outside it is read [default: the Git work tree]
    #[arg(long, value_name = "DIR")]
    root: Option<PathBuf>,

    /// Whether a kustomization can list files outside its directory
    #[arg(long, value_name = "MODE", help_heading = "Kustomize", value_parser = ["LoadRestrictionsRootOnly", "LoadRestrictionsNone"])]
    load_restrictor: Option<String>,

    /// Render the `helmCharts` of a kustomization
    #[arg(long, help_heading = "Kustomize")]
    enable_helm: bool,

    /// Read ConfigMaps, Secrets and Flux sources of the cluster from this file (repeatable)
    #[arg(long, value_name = "FILE", help_heading = "Flux and Argo CD")]
    cluster: Vec<PathBuf>,

    /// Use a directory below the root for another repository (repeatable)
    #[arg(long, value_name = "URL=DIR", help_heading = "Flux and Argo CD", value_parser = repository)]
    repository: Vec<(String, String)>,

    /// Settings of the controller, such as '{"strict": true}' or '{"tracking": "label"}'
    #[arg(long, value_name = "JSON", help_heading = "Flux and Argo CD", value_parser = |text: &str| serde_json::from_str::<RenderSettings>(text))]
    controller: Option<RenderSettings>,

    #[command(flatten)]
    helm: super::helm::HelmFlags,
}

impl Render {
    pub(super) fn into_options(self) -> RenderOptions {
        let mut settings = RenderSettings {
            is_exact: true,
            ..self.controller.unwrap_or_default()
        };
        if let Some(mode) = self.load_restrictor {
            settings.kustomize_build_options += &format!(" --load-restrictor {mode}");
        }
        if self.enable_helm {
            settings.kustomize_build_options += " --enable-helm";
        }
        let has_name = self.chart.is_some();
        let (release, values) = self
            .helm
            .into_release(has_name.then(|| self.first.to_string_lossy().into_owned()));
        settings.helm_version = release.helm_version;
        settings.kube_version = release.kube_version.clone().or(settings.kube_version);
        RenderOptions {
            path: self.chart.unwrap_or(self.first),
            has_name,
            release,
            values,
            root: self.root,
            cluster: self.cluster,
            repositories: self.repository,
            settings,
        }
    }
}

fn repository(text: &str) -> Result<(String, String), &'static str> {
    let (url, directory) = text.rsplit_once('=').ok_or("expected URL=DIR")?;
    Ok((
        url.to_owned(),
        seaworthy_base::value::path::clean(directory)[1..].to_owned(),
    ))
}
