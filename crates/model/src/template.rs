//! Detects templates that are not YAML yet.

use seaworthy_base::value::placeholder;
use seaworthy_yaml::Document;

/// Returns whether template syntax causes the document's first error. It can be on the previous line, because a plain scalar
/// continues to the next colon.
#[must_use]
pub fn is_template(document: &Document<'_>) -> bool {
    let text = document.source_text();
    let Some(error) = document.error() else {
        return false;
    };
    let before = text.get(..error.span.start as usize).unwrap_or_default();
    let start = before.rfind('\n').map_or(0, |end| end + 1);
    let (above, rest) = text.split_at(start);
    let (last, line) = (above.lines().next_back(), rest.lines().next());
    [line, last]
        .into_iter()
        .flatten()
        .any(|line| placeholder::is_action(line) || has_quote_in_action(line))
}

/// Returns whether the first error in a values file is a variable that Flux substitutes before Helm reads it, as in
/// `[web.${DOMAIN}:80]`. Manifests must be valid YAML before substitution:
/// <https://fluxcd.io/flux/components/kustomize/kustomizations/#post-build-variable-substitution>.
#[must_use]
pub fn is_for_substitution(document: &Document<'_>) -> bool {
    let text = document.source_text();
    let at = document
        .error()
        .map_or(0, |error| error.span.start as usize);
    let (before, rest) = text.split_at_checked(at).unwrap_or_default();
    before.ends_with('$') && rest.starts_with('{') && !text.contains("apiVersion")
}

/// The inner quotes of `"{{ .name | default "web" }}"` end the YAML string.
fn has_quote_in_action(line: &str) -> bool {
    let action = line
        .split_once("{{")
        .and_then(|(_, rest)| rest.split_once("}}"));
    action.is_some_and(|(inner, _)| inner.contains(['"', '\'']))
}
