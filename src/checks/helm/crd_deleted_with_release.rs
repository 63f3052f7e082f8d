//! Definitions of custom kinds that go when the release goes.

use crate::rule::ObjectContext;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let object = context.object;
    // What stands in `crds/` of a chart or a subchart, Helm never deletes.
    let is_template = object
        .template
        .is_some_and(|template| template.split('/').any(|part| part == "templates"));
    let is_kept = object
        .annotation("helm.sh/resource-policy")
        .is_some_and(|policy| policy.trim().eq_ignore_ascii_case("keep"));
    let is_hook = object.annotation("helm.sh/hook").is_some();
    let name = context.node.at("/metadata/name")?;
    if is_template && !is_kept && !is_hook {
        let message = format!(
            "`helm uninstall` deletes `{}`, and with it every object of the kind",
            object.name
        );
        context.report(name, message);
    }
    Some(())
}
