//! Runs the enforced rules on what is otherwise checked only through something that includes it.
//!
//! The files do not show what a pipeline applies. Without this, an overlay or a chart that is never deployed could delete an
//! object, change it or take its file for data.

use std::sync::Arc;

use rayon::prelude::*;
use rustc_hash::FxHashSet;
use seaworthy_base::finding::{FilePurpose, Finding, ObjectName, Outcome};
use seaworthy_base::span::SourceId;
use seaworthy_engine::Target;
use seaworthy_model::{Object, ObjectSet, is_template, objects};
use seaworthy_project::source::{Source, SourceKind};
use seaworthy_yaml::Tree;

use crate::lint::coverage::gap;
use crate::lint::file_policy::VariantEngine;
use crate::lint::file_set::{FileSet, GroupedBy};
use crate::lint::load::parse;
use crate::lint::rendered::SetRendering;
use crate::lint::{Input, Linter, Loaded, PlaceOf, SetResult, set};

struct InclusionSearch<'a> {
    /// Has only the enforced rules about single objects.
    linter: Linter<'a>,
    project: &'a Loaded<'a>,
    /// The files that Flux or Argo CD deploys, as reports show them.
    deployed: FxHashSet<Arc<str>>,
}

impl Linter<'_> {
    /// Checks each requested file, base and dependency by itself. The results can repeat findings of the ordinary sets.
    pub(in crate::lint) fn lint_included(&self, project: &Loaded<'_>) -> Vec<SetResult> {
        let (discovery, rendered) = (project.discovery, &project.rendered);
        if !self.is_enforcing() {
            return Vec::new();
        }
        let is_about_object = |rule: usize| {
            self.rules[rule]
                .file
                .target
                .is_some_and(|target| target != Target::Document)
        };
        let policies = self
            .policies
            .iter()
            .map(|policy| policy.only_enforced(is_about_object));
        let deployed = rendered.parts().filter(|part| part.unit.owner.is_some());
        let deployed = deployed.flat_map(|part| part.unit.rendering.consumed());
        let run = InclusionSearch {
            linter: Linter {
                variants: self
                    .variants
                    .iter()
                    .map(|variant| VariantEngine::new(variant.own))
                    .collect(),
                today: self.today,
                hashes_lines: self.hashes_lines,
                ..Linter::with_policies(self.rules, policies.collect())
            },
            project,
            deployed: deployed.map(|path| rendered.shown(path)).collect(),
        };
        let is_plain = |id: usize| {
            discovery.sources[id].kind == SourceKind::Manifest
                && !rendered.is_consumed(SourceId(id as u32))
        };
        let sources = discovery
            .sources
            .par_iter()
            .enumerate()
            .map(|(id, source)| (source, is_plain(id)));
        let files = sources.chain(
            discovery
                .data_files
                .par_iter()
                .map(|source| (source, false)),
        );
        let files = files
            .filter(|(source, _)| source.is_requested)
            .filter_map(|(source, is_plain)| run.file(source, is_plain));
        files
            .chain(rendered.included.par_iter().map(|part| run.part(part)))
            .collect()
    }
}

/// Adds those findings of [`Linter::lint_included`] that no ordinary set has.
pub(in crate::lint) fn add_unreported(findings: &mut Vec<Finding>, included: Vec<Finding>) {
    if included.is_empty() {
        return;
    }
    let key = |finding: &Finding| {
        (
            finding.place.path.clone(),
            finding.place.start.byte,
            finding.rule.clone(),
        )
    };
    let mut known: FxHashSet<_> = findings
        .iter()
        .filter(|finding| finding.facts.is_requested)
        .map(key)
        .collect();
    for mut finding in included
        .into_iter()
        .filter(|finding| known.insert(key(finding)))
    {
        finding.message += &format!(" (in {})", finding.only_in.join(", "));
        findings.push(finding);
    }
}

impl InclusionSearch<'_> {
    /// Checks the documents that `kubectl apply` would take from a file. `is_plain` says that an ordinary set has its objects.
    fn file(&self, source: &Source, is_plain: bool) -> Option<SetResult> {
        let mut text = source.read().ok()?;
        let tree = Tree::new(text.as_str(), source.syntax());
        let broken = tree.documents().find(|document| document.error().is_some());
        let valid = tree
            .documents()
            .filter(|document| document.error().is_none());
        let found: Vec<_> = valid
            .flat_map(|document| objects(SourceId(0), document, None))
            .collect();
        if found.is_empty() {
            return None;
        }
        let mut result = SetResult::default();
        if !is_plain || found.iter().any(Object::is_patch) {
            text.truncate(broken.map_or(text.len(), |document| document.span().start as usize));
            // It is not a ytt template, or an ordinary set would have reported that.
            let text = text.replace("#@", "# ");
            let input = Input {
                path: source.path.clone(),
                kind: SourceKind::Manifest,
                purpose: FilePurpose::default(),
                syntax: source.syntax(),
                text: Ok(text.into()),
            };
            result = self.lint(&source.path, vec![input], Vec::new());
            result.entries.clear();
        }
        // The finding of the syntax error can be suppressed.
        if let Some(document) = broken.filter(|_| is_plain) {
            let what = if is_template(&document) {
                "is a template"
            } else {
                "has a syntax error"
            };
            result
                .entries
                .push(gap(&source.path, &format!("a document {what}")));
        }
        Some(result)
    }

    fn part(&self, part: &SetRendering) -> SetResult {
        let mut inputs = Vec::new();
        let Loaded {
            rendered, purposes, ..
        } = self.project;
        rendered.complete(
            &[],
            std::slice::from_ref(part),
            &|path, text| purposes.file_purpose(path, text),
            &mut inputs,
        );
        let mut result = self.lint(&part.file, inputs, vec![part.clone()]);
        let rendering = &part.unit.rendering;
        if rendering.chart.is_some() {
            // A release or a parent chart can set values.
            result
                .findings
                .retain(|finding| !is_left_to_overlay(finding));
        }
        // What cannot be rendered by itself is not applied by itself.
        let is_applicable = rendering.error.is_none()
            && rendering
                .chart
                .as_ref()
                .is_none_or(|chart| !chart.needs_values);
        let has_gaps =
            is_applicable && !(rendering.output.gaps.is_empty() && rendering.undecided.is_empty());
        result
            .entries
            .retain(|entry| has_gaps && entry.outcome == Outcome::NotChecked);
        result
    }

    fn lint(&self, path: &Arc<str>, inputs: Vec<Input>, parts: Vec<SetRendering>) -> SetResult {
        let sources = Vec::from_iter(parts.is_empty().then_some(SourceId(0)));
        let file_set = FileSet {
            parts,
            // Other objects of the cluster are missing here.
            is_in_failed_build: true,
            ..FileSet::new(
                GroupedBy::Kustomization,
                path,
                sources,
                self.linter.default_cluster(path),
            )
        };
        let mut complete: FxHashSet<ObjectName> = FxHashSet::default();
        // An image such as `web` only gives the `images` of an overlay something to match.
        let mut unnamed_images = FxHashSet::default();
        let mut show =
            |set: &ObjectSet<'_>, _: &str, _: &PlaceOf<'_>| {
                let accepted = set
                    .indexed()
                    .filter(|(index, _)| set.refusals(*index).is_empty());
                for workload in set.workloads() {
                    let containers = workload.pod.containers().filter(|container| {
                        !container
                            .node
                            .text_or_empty("image")
                            .contains(['/', ':', '@'])
                    });
                    unnamed_images.extend(containers.map(|container| {
                        (workload.object.full_name(), container.name().into_owned())
                    }));
                }
                complete.extend(accepted.map(|(_, object)| object.full_name()));
            };
        let trees = parse(&inputs);
        let mut result = set::lint(
            &self.linter,
            &file_set,
            &inputs,
            &trees,
            self.project.scan.kinds.clone(),
            (&self.project.rendered, &self.project.purposes),
            &mut show,
        );
        let is_deployed = self.deployed.contains(path);
        result.findings.retain(|finding| {
            let Some(object) = finding
                .object
                .as_deref()
                .filter(|_| finding.server.is_none())
            else {
                return false;
            };
            let container = (
                object.clone(),
                finding.container.clone().unwrap_or_default(),
            );
            let is_unnamed_image =
                finding.pointer.ends_with("/image") && unnamed_images.contains(&container);
            !is_left_to_overlay(finding)
                || !is_deployed && complete.contains(object) && !is_unnamed_image
        });
        for finding in &mut result.findings {
            finding.only_in = vec![format!("`{path}` by itself").into()];
            finding.fix = None;
            finding.facts.is_requested = true;
        }
        result
    }
}

/// Whether a finding is about what a base usually leaves to its overlays: a missing field or an image.
fn is_left_to_overlay(finding: &Finding) -> bool {
    finding.is_missing || finding.pointer.ends_with("/image")
}
