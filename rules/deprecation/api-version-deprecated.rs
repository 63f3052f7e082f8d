//! Objects of APIs that are deprecated but still served.

use seaworthy_engine::ObjectContext;

use super::api::{OutdatedApi, mark, name};

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    by_definition(context);
    let is_meant = |api: &OutdatedApi| api.is_deprecated() || api.is_removed();
    let api = OutdatedApi::of(context).filter(is_meant)?;
    let is_removed = api.is_removed();
    let since = api.end.deprecated?;
    // Migration is impossible until the oldest target version serves a replacement.
    if api.replacement().is_none() && !api.end.replacements.is_empty() {
        return None;
    }
    let has_end = api.end.removed.is_some();
    if !has_end && api.object.is_live() {
        return None;
    }
    let server = api.end.server;
    let status = match api.end.removed {
        Some(removed) if is_removed => format!("was removed in {server} {removed}"),
        Some(removed) => format!("will be removed in {server} {removed}"),
        None => format!("is deprecated since {server} {since}"),
    };
    let case = match has_end {
        _ if is_removed => Some("removed"),
        true => None,
        false => Some("no-removal-date"),
    };
    api.report(context, &status, case);
    Some(())
}

/// Reports a version that its CRD marks as deprecated.
fn by_definition(context: &ObjectContext) -> Option<()> {
    let object = Some(context.object).filter(|object| !object.is_live())?;
    let words = context.deprecation(object)?;
    let (what, other) = (name(object), context.defines_in(object));
    let advice = match (words, other) {
        ("", None) => return None,
        ("", Some(other)) => format!("use `{other}`"),
        (words, _) => words.to_owned(),
    };
    let message = format!("{what} is deprecated by its CRD");
    context
        .report(mark(object), message)
        .help(advice)
        .case("no-removal-date");
    Some(())
}
