//! Folders that are to be applied and that the repository does not have.

use crate::finding::Violation;
use crate::manifest::{ObjectSet, every};
use crate::rule::{Anchor, of_case, violation_in};
use crate::span::Location;
use crate::yaml::Node;

/// Where Flux and Argo CD are told of a folder.
const PATHS: &[&str] = &[
    "/spec/path",
    "/spec/components/*",
    "/spec/source/path",
    "/spec/sources/*/path",
    "/spec/template/spec/source/path",
    "/spec/template/spec/sources/*/path",
];

/// Where an ApplicationSet is told what to put into its path.
const ELEMENTS: &str = "/spec/generators/*/list/elements/*/*";

pub(super) fn check(set: &ObjectSet<'_>, out: &mut Vec<Violation>) {
    out.extend(set.nowhere.iter().filter_map(|place| judge(set, *place)));
}

fn judge(set: &ObjectSet<'_>, place: Location) -> Option<Violation> {
    // In the order of the texts.
    let after = set.objects.partition_point(|object| {
        (object.source, object.root.span().start) <= (place.source, place.span.start)
    });
    let index = after.checked_sub(1)?;
    let object = &set.objects[index];
    let is_meant = |node: &Node<'_>| node.span() == place.span;
    let mut paths = PATHS.iter().flat_map(|pointer| every(object.root, pointer));
    let (path, folder) = match paths.find(is_meant) {
        Some(path) => (path, format!("`{}`", path.text())),
        None => {
            let element = every(object.root, ELEMENTS).into_iter().find(is_meant)?;
            (element, format!("a folder for `{}`", element.text()))
        }
    };
    let message = format!(
        "{} `{}` has {folder} applied, which this repository does not have",
        object.kind, object.name
    );
    Some(of_case(
        "path",
        violation_in(set, index, Anchor::Value(path), message),
    ))
}
