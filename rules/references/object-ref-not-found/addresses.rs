//! Host names of the form `service.namespace` that miss their Service.

use rustc_hash::FxHashSet;
use seaworthy_base::finding::Severity;
use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_model::graph::{MissingReason, ObjectRef};
use seaworthy_model::{Object, canonical_host, service_of_host};
use seaworthy_yaml::Node;

use crate::references::MAX_TARGETS;
use crate::references::missing::missing;

/// Longer texts are searched only if they contain `.svc`.
const MAX_LENGTH: usize = 256;

pub(super) fn check(context: &ObjectContext) {
    if !has_addresses(context.object) {
        return;
    }
    let parts = context.object.root.each_of(["spec", "data"]);
    let values = parts.filter(|part| part.alias().is_none());
    let mut seen = FxHashSet::default();
    for value in values.flat_map(Node::scalars_within) {
        let text = value.raw();
        if text.len() > MAX_LENGTH && !text.contains(".svc") || !text.contains('.') {
            continue;
        }
        for host in hosts(text) {
            if seen.len() < MAX_TARGETS && seen.insert(host) {
                evaluate(context, value, host);
            }
        }
    }
}

/// A Certificate lists names that nothing has to resolve, and no finding quotes a Secret.
fn has_addresses(object: &Object) -> bool {
    !matches!(
        &*object.kind,
        "Certificate" | "CustomResourceDefinition" | "SealedSecret" | "Secret"
    )
}

/// The words that have `.svc`, or that have a dot and a scheme or a port.
fn hosts(text: &str) -> impl Iterator<Item = &str> {
    // Variables and templates stay a part of the word.
    let is_separator = |c: char| !c.is_ascii_alphanumeric() && !"-._$%*{})".contains(c);
    let mut end = 0;
    text.split_inclusive(is_separator).filter_map(move |part| {
        let (start, word) = (end, part.trim_end_matches(is_separator));
        end += part.len();
        let has_port = part.ends_with(':') && text[end..].starts_with(|c: char| c.is_ascii_digit());
        let is_host = word.contains('.')
            && (has_port || text[..start].ends_with("//") || word.contains(".svc"));
        is_host.then(|| word.trim_end_matches(['}', ')']))
    })
}

/// Most Services come from charts, so an address is reported only with evidence of what was meant.
fn evaluate<'t>(context: &ObjectContext<'_, 't>, value: Node<'t>, written: &str) -> Option<()> {
    let host = canonical_host(written);
    let (name, namespace, is_in_cluster) = service_of_host(&host, None)?;
    let graph = context.graph();
    let is_plain = |text: &str| text.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
    let is_known = graph.cluster_wide(("", "Namespace"), namespace?).is_some();
    if !is_plain(name) || !is_plain(namespace?) || !is_in_cluster && !is_known {
        return None;
    }
    let wanted = ObjectRef::new(("", "Service"), namespace, name);
    let has_evidence = graph.renamed(context.index, wanted).is_some()
        || matches!(
            graph.absence(wanted)?,
            MissingReason::Misspelled(_) | MissingReason::Elsewhere(_)
        );
    let place = has_evidence.then(|| Anchor::text_in(value, written))?;
    missing(context, context.index, place, wanted)?
        .case("address")
        .severity(Severity::Warning);
    Some(())
}
