//! Withholds the fix of a deprecated field of a kustomization if the built objects would differ.
//!
//! The new field can run at another step of the build, so only building both versions can tell.

use std::collections::BTreeSet;
use std::path::Path;

use seaworthy_base::files::ProjectFiles;
use seaworthy_base::finding::{Finding, Severity};
use seaworthy_engine::fix::apply;
use seaworthy_project::render::{Renderer, Rewrite, ancestors};
use seaworthy_project::source::resolved;
use seaworthy_yaml::Tree;

use super::Linter;
use super::rendered::RenderedProject;

/// The rule whose fixes must keep the built objects.
pub(super) const RULE: &str = "kustomize-field-deprecated";

const HELP: &str =
    "replace it by hand and compare the builds: the new field might change the objects";

/// Removes each fix that is not proven to keep the objects. A finding that the user does not see is not worth a build.
pub(super) fn withhold(
    linter: &Linter<'_>,
    rendered: &RenderedProject<'_>,
    findings: &mut [Finding],
) {
    let (mut candidates, mut rewrites) = (Vec::new(), Vec::new());
    for finding in findings.iter_mut().filter(|it| *it.rule == *RULE) {
        let is_shown =
            linter.shows_more || finding.hidden.is_none() && finding.severity > Severity::Info;
        match is_shown.then(|| rewrite(rendered, finding)).flatten() {
            Some(rewrite) => {
                rewrites.push(rewrite);
                candidates.push(finding);
            }
            None => finding.fix = None,
        }
    }
    let cache = linter.cache.unwrap_or(&rendered.cache);
    let verdicts =
        Renderer::new(rendered.project, &rendered.settings, cache).keep_objects(&rewrites);
    for (finding, keeps_objects) in candidates.into_iter().zip(verdicts) {
        if !keeps_objects {
            (finding.fix, finding.help) = (None, Some(HELP.into()));
        }
    }
}

fn rewrite(rendered: &RenderedProject<'_>, finding: &Finding) -> Option<Rewrite> {
    let edits = finding.fix.as_ref()?.edits.iter();
    let edits = edits.map(|edit| (edit.location.span(), edit.text.clone()));
    let project = rendered.project;
    let path = project.path_of(&resolved(Path::new(&*finding.place.path)))?;
    let text = apply(&project.text(&path)?, edits.collect())?;
    let mut directories: BTreeSet<_> = ancestors(&path)
        .nth(1)
        .map(String::from)
        .into_iter()
        .collect();
    // A component has no objects of its own, but changes those of its users.
    let tree = Tree::from_yaml(&text);
    let root = tree.documents().find_map(|document| document.root())?;
    if root.has_text("kind", "Component") {
        let builds = rendered.parts().map(|part| &part.unit.rendering);
        let users = builds.filter(|it| {
            it.inputs
                .binary_search_by(|file| (**file).cmp(&path))
                .is_ok()
        });
        directories.extend(users.filter_map(|user| user.directory.clone()));
    }
    Some(Rewrite {
        path,
        text,
        directories: directories.into_iter().collect(),
    })
}
