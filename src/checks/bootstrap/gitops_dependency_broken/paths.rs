//! Folders that are to be applied and that the repository does not have.

use crate::manifest::every;
use crate::rule::SetContext;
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

pub(super) fn check(context: &SetContext) {
    for place in context.nowhere.iter() {
        judge(context, *place);
    }
}

fn judge(context: &SetContext, place: Location) -> Option<()> {
    // In the order of the texts.
    let after = context.objects.partition_point(|object| {
        (object.source, object.root.span().start) <= (place.source, place.span.start)
    });
    let index = after.checked_sub(1)?;
    let object = &context.objects[index];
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
    context.report((index, path), message).case("path");
    Some(())
}
