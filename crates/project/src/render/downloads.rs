//! The charts, repositories and files from elsewhere that a rendering uses.

use std::collections::BTreeMap;

use seaworthy_base::files::{Download, Remote, RemoteKind};
use seaworthy_base::span::Gap;
use seaworthy_kustomize::Value;

use super::job::{Job, JobResult, Stop};
use super::repositories::Checkout;
use super::{BUILD_FAILED, RENDER_FAILED, RenderProblem, Rendering, paths};

impl Rendering {
    /// The gaps that are about a download, each with that download and its state.
    pub fn download_gaps(&self) -> impl Iterator<Item = (&Gap, &Remote, &Download)> {
        let downloads = self.downloads.iter();
        let by_reason: BTreeMap<_, _> = downloads
            .map(|(remote, download)| (remote.status(download), (remote, download)))
            .collect();
        self.output.gaps.iter().filter_map(move |gap| {
            let (remote, download) = by_reason.get(&gap.reason)?;
            Some((gap, *remote, *download))
        })
    }

    /// Whether it needs a chart from elsewhere, downloaded or not.
    #[must_use]
    pub fn has_remote_chart(&self) -> bool {
        let mut remotes = self.downloads.keys();
        remotes.any(|remote| remote.kind == RemoteKind::Chart)
    }

    /// Adds an error for each download that does not exist. The rest of the rendering is still checked.
    pub(super) fn report_absent_downloads(&mut self) {
        let problems = self.download_gaps().filter_map(|(gap, remote, download)| {
            let field = match download {
                Download::NoSuchName => "the name or the URL",
                Download::NoSuchVersion => "the version",
                _ => return None,
            };
            let rule = match remote.kind {
                RemoteKind::Chart => RENDER_FAILED,
                _ => BUILD_FAILED,
            };
            let help =
                format!("correct {field}; if it is published by now, run `seaworthy download`");
            let message = gap.reason.clone();
            Some(RenderProblem::new(rule, gap.location, message, Some(help)))
        });
        let problems: Vec<_> = problems.collect();
        self.warnings.extend(problems);
    }
}

impl Job<'_> {
    /// Returns the path of a download. A gap is at the field that has to change.
    pub(super) fn download(
        &self,
        remote: &Remote,
        name: &Value,
        version: Option<&Value>,
    ) -> JobResult<String> {
        remote.locate(self.files).map_err(|mut missing| {
            let version = version.filter(|_| missing.is_about_version);
            if missing.is_about_version && self.inputs.is_detached {
                missing.reason += ", but a parent that is not rendered might set another one";
            }
            Stop::Gap(version.unwrap_or(name).origin, missing.reason)
        })
    }

    /// Returns the files of another Git repository.
    pub(super) fn download_repository(
        &self,
        remote: &Remote,
        url: &Value,
        revision: Option<&Value>,
    ) -> JobResult<Checkout> {
        let root = self.download(remote, url, revision)?;
        // Submodules are not downloaded.
        let is_certain = !paths::exists(self.files, &paths::below(&root, ".gitmodules"));
        Ok(Checkout { root, is_certain })
    }
}
