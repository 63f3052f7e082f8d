//! What Kubernetes reads, and a strict reader of YAML 1.2 refuses.

use crate::rule::{Diagnostic, SetContext};
use crate::span::{Location, SourceId};
use crate::yaml::Document;

/// How many of the other places a violation shows.
const SHOWN: usize = 8;

pub(crate) fn check(context: &SetContext) {
    for (source, document) in &context.documents {
        if document.error().is_none() {
            check_document(context, *source, *document);
        }
    }
}

/// One violation for each kind of lenience in a document, at the first place.
fn check_document(context: &SetContext, source: SourceId, document: Document) {
    let mut reported: Vec<(&str, Diagnostic)> = Vec::new();
    for lenience in document.leniences() {
        let (what, span) = (lenience.what, lenience.span);
        let location = Location { source, span };
        match reported.iter().find(|(other, _)| *other == what) {
            None => reported.push((what, context.report(location, what))),
            Some((_, first)) if first.read(|it| it.labels.len()) < SHOWN => {
                first.label(location, "here, too");
            }
            Some(_) => {}
        }
    }
}
