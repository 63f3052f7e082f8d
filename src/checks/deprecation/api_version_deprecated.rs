//! Objects of APIs that are still served, and announced to go.

use super::api::{Ending, mark, name};
use crate::rule::ObjectContext;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    by_definition(context);
    let is_meant = |ending: &Ending<'_, '_>| ending.is_deprecated() || ending.is_removed();
    let ending = Ending::of(context).filter(is_meant)?;
    let is_removed = ending.is_removed();
    let since = ending.end.deprecated?;
    // What has no successor that the oldest version serves cannot be left yet.
    if ending.replacement().is_none() && !ending.end.replacements.is_empty() {
        return None;
    }
    let has_end = ending.end.removed.is_some();
    if !has_end && ending.object.is_live() {
        return None;
    }
    let (what, server) = (name(ending.object), ending.end.server);
    let goes = match ending.end.removed {
        Some(removed) if is_removed => format!(" and gone since {removed}"),
        Some(removed) => format!(" and goes in {removed}"),
        None => String::new(),
    };
    let way_out = ending.way_out();
    let message = format!("{what} is deprecated since {server} {since}{goes}{way_out}");
    let case = match has_end {
        _ if is_removed => Some("removed"),
        true => None,
        false => Some("no-removal-date"),
    };
    context
        .report(mark(ending.object), message)
        .case(case)
        .help(ending.help())
        .fix(ending.fix());
    Some(())
}

/// A version of a kind that its definition, which stands in the run, calls deprecated.
fn by_definition(context: &ObjectContext) -> Option<()> {
    let object = Some(context.object).filter(|object| !object.is_live())?;
    let words = context.deprecation(object)?;
    let (what, other) = (name(object), context.defines_in(object));
    let said = match (words, other) {
        ("", None) => return None,
        ("", Some(other)) => format!("use `{other}`"),
        (words, _) => words.to_owned(),
    };
    let message = format!("{what} is deprecated by its definition: {said}");
    context
        .report(mark(object), message)
        .case("no-removal-date");
    Some(())
}
