//! CRDs that are deleted with their Helm release.

use seaworthy_engine::ObjectContext;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let object = context.object;
    // Helm never deletes objects from `crds/` of a chart or subchart.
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
            "`helm uninstall` deletes CRD `{}` and all its objects",
            object.name
        );
        context.report(name, message);
    }
    Some(())
}
