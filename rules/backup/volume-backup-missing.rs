//! Claims without a backup, in sets that back up other data.

use rustc_hash::FxHashSet;
use seaworthy_base::value::placeholder;
use seaworthy_engine::{SetContext, label_at_name};

use super::claims::claims;
use super::coverage::BackupCoverage;

pub(crate) fn check(context: &SetContext) {
    let graph = context.graph();
    let coverage = BackupCoverage::of(graph);
    let witness = coverage.witness();
    if witness.is_none() && !context.graph().is_complete() {
        return;
    }
    // With a variable that only the cluster has, a VolSync source can name any claim of its application.
    let sources = graph.of_kind(("volsync.backube", "ReplicationSource"), None);
    let unknown = sources.filter(|(_, it)| {
        placeholder::is_placeholder(&it.root.text_or_empty("/spec/sourcePVC"))
            && context.is_rendered(it)
    });
    let unknown: FxHashSet<_> = unknown.map(|(_, it)| it.source).collect();
    for claim in claims(graph) {
        if unknown.contains(&context.objects[claim.object].source) {
            continue;
        }
        // A patch for the claim might also add its backup.
        if graph.is_patched_at(claim.object) || coverage.backup_of_claim(&claim).is_some() {
            continue;
        }
        let is_template = context.objects[claim.object].kind == "StatefulSet";
        let what = if is_template {
            "claim template"
        } else {
            "claim"
        };
        let message = format!("{what} `{}` is not backed up", claim.node.text());
        let label = witness.map(|witness| label_at_name(context, witness, "backs up other data"));
        context
            .report((claim.object, claim.node), message)
            .likely()
            .labels(label);
    }
}
