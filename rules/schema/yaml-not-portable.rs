//! YAML that Kubernetes accepts and strict YAML 1.2 parsers reject.

use seaworthy_base::span::{Location, SourceId};
use seaworthy_engine::{SetContext, ViolationBuilder};
use seaworthy_yaml::Document;

/// Maximum number of labels per violation.
const MAX_LABELS: usize = 8;

pub(crate) fn check(context: &SetContext) {
    for (source, document) in &context.documents {
        if document.error().is_none() {
            check_document(context, *source, *document);
        }
    }
}

/// Reports each kind of deviation once per document.
fn check_document(context: &SetContext, source: SourceId, document: Document) {
    let mut reported: Vec<(&str, ViolationBuilder)> = Vec::new();
    for lenience in document.leniences() {
        let (what, span) = (lenience.what, lenience.span);
        let location = Location { source, span };
        match reported.iter().find(|(other, _)| *other == what) {
            None => reported.push((what, context.report(location, what))),
            Some((_, first)) if first.read(|it| it.labels.len()) < MAX_LABELS => {
                first.label(location, "also here");
            }
            Some(_) => {}
        }
    }
}
