//! Gives each file one purpose, with the evidence. [`Purposes::file_purpose`] lists the kinds of evidence in their order.

mod proof;

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::files::{ProjectFiles, is_download};
use seaworthy_base::finding::{Delivery, FilePurpose, Finding, Purpose, Severity};
use seaworthy_project::render::{RenderingNode, Root, ancestors};
use seaworthy_project::source::{Project, resolved, shown};

use super::Linter;
use super::rendered::{RenderedProject, SetRendering};
use super::visibility::matters_in;
use crate::config::{Policy, PurposeSettings};
use proof::Vendors;

/// The evidence of a project. Paths are those in the project.
pub(super) struct Purposes<'p> {
    policies: &'p [Policy],
    project: &'p Project,
    vendors: Vendors<'p>,
    /// The same for the commit that the change under review starts from.
    base: Option<Vendors<'p>>,
    /// The files that Flux or Argo CD deploys to production.
    deployed: FxHashSet<Arc<str>>,
    /// The assertions of tests, and the patches that nothing lists.
    proven: FxHashMap<Arc<str>, FilePurpose>,
    /// The paths that a person has named, and those with the directories above them.
    named: BTreeSet<String>,
    around_named: FxHashSet<String>,
}

/// Fewer errors than this are not a pattern.
const MIN_ERRORS: usize = 2;

impl<'p> Purposes<'p> {
    /// Collects the evidence, and fills in the purpose of each rendering.
    pub(super) fn new(linter: &'p Linter<'_>, rendered: &mut RenderedProject<'p>) -> Self {
        let project = rendered.project;
        let named = if linter.are_paths_typed {
            project.requested()
        } else {
            BTreeSet::new()
        };
        let mut purposes = Self {
            policies: &linter.policies,
            project,
            vendors: Vendors::new(project),
            base: linter.base.as_ref().map(|base| Vendors::new(&base.project)),
            deployed: FxHashSet::default(),
            proven: proof::assertions(rendered)
                .chain(proof::unused_patches(rendered))
                .collect(),
            around_named: named
                .iter()
                .flat_map(|path| ancestors(path))
                .map(str::to_owned)
                .collect(),
            named,
        };
        for (root, parts) in &mut rendered.roots {
            for index in 0..parts.len() {
                let parent = parts[index]
                    .unit
                    .parent
                    .map(|parent| &parts[parent].purpose);
                parts[index].purpose = purposes.rendering_purpose(root, &parts[index].unit, parent);
            }
        }
        let deployed = rendered
            .parts()
            .filter(|part| part.unit.owner.is_some() && part.purpose.is_production());
        purposes.deployed = deployed.flat_map(SetRendering::files).cloned().collect();
        rendered.note_production();
        purposes
    }

    /// The purpose of the file with this path and text. The first match decides.
    pub(super) fn file_purpose(&self, path: &str, text: &str) -> FilePurpose {
        let file = self.project.absolute(path);
        let settings = self.settings(&file);
        let configured = settings.purpose_of_file(&file).cloned();
        configured
            .or_else(|| self.vendored(path, text))
            .or_else(|| self.deployed.contains(path).then(FilePurpose::default))
            .or_else(|| self.proven.get(path).cloned())
            .or_else(|| self.by_directory(path, settings))
            .unwrap_or_default()
    }

    /// The evidence that a file is in a directory such as `vendor`, even if it is deployed.
    pub(super) fn vendored_by_directory(&self, path: &str) -> Option<FilePurpose> {
        let file = self.project.absolute(path);
        let settings = self.settings(&file);
        let found = self.by_directory(path, settings)?;
        (found.purpose == Purpose::Vendored && settings.purpose_of_file(&file).is_none())
            .then_some(found)
    }

    /// Whether a file is unused only because it is a patch that no kustomization lists.
    pub(super) fn is_unused_patch(&self, path: &str) -> bool {
        let file = self.project.absolute(path);
        let settings = self.settings(&file);
        self.proven.contains_key(path)
            && settings.purpose_of_file(&file).is_none()
            && self.by_directory(path, settings).is_none()
    }

    /// Whether the configuration sets the purpose of a file, by the path that reports show.
    pub(super) fn is_configured(&self, file: &str) -> bool {
        self.settings(Path::new(file))
            .purpose_of_file(Path::new(file))
            .is_some()
    }

    /// Whether the change under review found `text` in a file, or there is no such change. Evidence that it adds hides nothing.
    pub(super) fn was_there(&self, path: &str, text: &str) -> bool {
        let contains = |bytes: Arc<[u8]>| memchr::memmem::find(&bytes, text.as_bytes()).is_some();
        // The change cannot edit a download.
        is_download(path)
            || self
                .base
                .as_ref()
                .is_none_or(|base| base.project.read(path).is_ok_and(contains))
    }

    /// The directory that nothing deploys, and that has most of the errors, if marking it as a template would hide them.
    pub(super) fn likely_template(
        &self,
        findings: &[Finding],
        charts: &BTreeSet<Arc<str>>,
    ) -> Option<String> {
        let errors = findings
            .iter()
            .filter(|finding| finding.severity == Severity::Error && finding.hidden.is_none());
        let unfilled = errors.clone().filter(|error| {
            error.facts.delivery != Delivery::GitOps && !matters_in(Purpose::Template, error)
        });
        let paths = unfilled.filter_map(|error| {
            self.project
                .path_of(&resolved(Path::new(&*error.place.path)))
        });
        let paths: Vec<_> = paths
            .filter(|path| !ancestors(path).any(|above| charts.contains(above)))
            .collect();
        let mut counts: FxHashMap<&str, usize> = FxHashMap::default();
        for directory in paths.iter().flat_map(|path| ancestors(path).skip(1)) {
            *counts.entry(directory).or_default() += 1;
        }
        let least = MIN_ERRORS.max(errors.count() / 2 + 1);
        let most = counts.into_iter().filter(|(_, count)| *count >= least);
        let (directory, _) = most.max_by_key(|(directory, _)| directory.len())?;
        if self
            .deployed
            .iter()
            .any(|file| ancestors(file).any(|above| above == directory))
        {
            return None;
        }
        let directory = self.project.absolute(directory);
        let policy = &self.policies[Policy::nearest(self.policies, &directory)];
        let root = policy
            .directory()
            .map_or_else(|| self.project.absolute(""), resolved);
        let relative = shown(directory.strip_prefix(root).ok()?);
        (!relative.is_empty()).then_some(relative)
    }

    /// What Flux or Argo CD deploys is for production, unless the deploying object is a sample, test data or unused.
    fn rendering_purpose(
        &self,
        root: &Root,
        unit: &RenderingNode,
        parent: Option<&FilePurpose>,
    ) -> FilePurpose {
        let file = unit
            .owner
            .as_ref()
            .map_or(&root.files[0], |owner| &owner.file);
        let absolute = self.project.absolute(file);
        let settings = self.settings(&absolute);
        let own = settings
            .purpose_of_file(&absolute)
            .or(parent)
            .or_else(|| self.proven.get(file))
            .cloned();
        let own = own.or_else(|| self.by_directory(file, settings));
        own.filter(|own| !matches!(own.purpose, Purpose::Vendored | Purpose::Template))
            .unwrap_or_default()
    }

    fn vendored(&self, path: &str, text: &str) -> Option<FilePurpose> {
        // The output of a chart depends on the user's values.
        if is_download(path) && !path.contains(".tgz/") {
            return Some(FilePurpose::new(
                Purpose::Vendored,
                "it is downloaded",
                path,
                None,
            ));
        }
        let found = self.vendors.find(path, text)?;
        let was_vendored = |base: &Vendors<'_>| {
            base.find(path, &base.project.text(path).unwrap_or_default())
                .is_some()
        };
        self.base.as_ref().is_none_or(was_vendored).then_some(found)
    }

    /// If several directories have a listed name, the purpose that hides the most applies.
    fn by_directory(&self, path: &str, settings: &PurposeSettings) -> Option<FilePurpose> {
        let directories = ancestors(path).skip(1).filter_map(|directory| {
            let purpose = settings.purpose_of_name(directory.rsplit('/').next()?)?;
            (!self.is_named(directory, path) && !self.is_in_chart_templates(directory))
                .then_some((purpose, directory))
        });
        let (purpose, directory) = directories.max_by_key(|(purpose, _)| *purpose)?;
        Some(FilePurpose::new(
            purpose,
            "of the name of its directory",
            self.project.shown(directory),
            None,
        ))
    }

    /// Whether a person has named a path in this directory, and so wants the file checked as production.
    fn is_named(&self, directory: &str, file: &str) -> bool {
        match ancestors(file).find(|above| self.named.contains(*above)) {
            Some(named) => named.len() >= directory.len(),
            // The named path can include it, as an overlay includes its base.
            None => self.around_named.contains(directory),
        }
    }

    /// Helm installs everything below the `templates` of a chart.
    fn is_in_chart_templates(&self, directory: &str) -> bool {
        let mut charts = ancestors(directory).filter_map(|above| above.strip_suffix("templates"));
        charts.any(|chart| {
            chart.contains(".tgz/") || self.project.read(&format!("{chart}Chart.yaml")).is_ok()
        })
    }

    fn settings(&self, file: &Path) -> &PurposeSettings {
        &self.policies[Policy::nearest(self.policies, file)].purposes
    }
}
