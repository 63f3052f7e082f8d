//! Mistakes in an ApplicationSet that its controller accepts without an error.

use std::collections::BTreeSet;

use seaworthy_base::value::placeholder;
use seaworthy_kustomize::Value;

use super::application_set::TemplateLanguage;
use crate::render::job::Job;
use crate::render::paths;

const UNMATCHED: &str = "argo-cd-application-invalid/generator";
const UNFILLED: &str = "argo-cd-application-invalid/parameter";

/// The fields of an Application that can hold templates for another program, such as a chart or the notifications controller.
const FREE_TEXT: &[&str] = &[
    "annotations",
    "commonAnnotations",
    "directory",
    "ignoreDifferences",
    "info",
    "parameters",
    "patches",
    "plugin",
    "values",
    "valuesObject",
];

/// What Go prints for a missing key.
const NO_VALUE: &str = "<no value>";

/// Reports a Git generator whose patterns match nothing.
pub(super) fn unmatched_patterns(
    job: &mut Job<'_>,
    root: &str,
    options: &Value,
    wants_directories: bool,
) -> Option<()> {
    let what = if wants_directories {
        "directories"
    } else {
        "files"
    };
    let mut entries = options.items_of(what).iter();
    let pattern = entries.find(|entry| !entry.flag("exclude"))?.get("path")?;
    let text = pattern.text();
    let start = paths::below(root, paths::fixed_prefix(paths::split(text).0));
    // A directory without any candidate is waiting for its first entry.
    let is_candidate = |(name, is_directory): &(String, bool)| {
        let is_data = [".json", ".yaml", ".yml"]
            .iter()
            .any(|end| name.ends_with(end));
        !name.starts_with('.') && (*is_directory || is_data && !wants_directories)
    };
    let names = job.files.list(&start);
    if names.is_some_and(|names| !names.iter().any(is_candidate))
        || paths::is_in_submodule(job.files, &start)
        || placeholder::is_placeholder(text)
        || text.contains(NO_VALUE)
    {
        return None;
    }
    let message = format!("`{text}` matches no {what}, so the generator produces no Application");
    let warning = job.diagnostic(UNMATCHED, pattern.origin, message);
    job.rendering.warnings.push(warning);
    Some(())
}

/// Reports `{{ .name }}` in the template of a set without `goTemplate`. No generator can make that work.
pub(super) fn go_syntax(job: &mut Job<'_>, template: &Value) {
    let mut found = Vec::new();
    add_strings(template, FREE_TEXT, &mut found);
    let first = found.into_iter().find_map(|string| {
        let action = actions(string.text()).find(|action| is_go(action))?;
        Some((string, action))
    });
    if let Some((string, action)) = first {
        let message = format!("`{action}` is not replaced, because `goTemplate` is not enabled");
        let mut warning = job.diagnostic(UNFILLED, string.origin, message);
        warning.location = job.find_in(string.origin, action);
        warning.help = Some("set `spec.goTemplate: true`".to_owned());
        job.rendering.warnings.push(warning);
    }
}

/// Reports the parameters that a template uses and its generators do not set.
pub(super) fn unfilled_parameters(job: &mut Job<'_>, engine: TemplateLanguage, results: &[Value]) {
    // The real clusters can have other labels.
    if job.rendering.is_partial {
        return;
    }
    let mut reported = BTreeSet::new();
    for application in results {
        let mut found = Vec::new();
        add_strings(
            application,
            if engine.is_go { &[] } else { FREE_TEXT },
            &mut found,
        );
        for string in found {
            let rest = match engine.is_go {
                true => string.text().contains(NO_VALUE).then_some(NO_VALUE),
                false => actions(string.text()).find(|action| !is_go(action)),
            };
            let location = job.builder.location(string.origin);
            if let Some(rest) = rest.filter(|_| reported.insert(location)) {
                let message = format!(
                    "a generated Application contains `{rest}`, because the parameter is not set"
                );
                let mut warning = job.diagnostic(UNFILLED, string.origin, message);
                warning.location = job.find_in(string.origin, rest);
                job.rendering.warnings.push(warning);
            }
        }
    }
}

/// Collects the scalars of a value, except those below the `skipped` keys.
fn add_strings<'v>(value: &'v Value, skipped: &[&str], found: &mut Vec<&'v Value>) {
    found.extend(value.is_string().then_some(value));
    let fields = value.entries().iter();
    let fields = fields.filter(|entry| !skipped.contains(&&*entry.key));
    for child in fields.map(|entry| &entry.value).chain(value.items()) {
        add_strings(child, skipped, found);
    }
}

/// Each `{{…}}` of a text.
fn actions(mut text: &str) -> impl Iterator<Item = &str> {
    std::iter::from_fn(move || {
        let rest = &text[text.find("{{")?..];
        let action;
        (action, text) = rest.split_at(rest.find("}}")? + 2);
        Some(action)
    })
}

/// Whether an action reads a field, as in `{{ .name }}` and `{{ index .path.segments 1 }}`.
fn is_go(action: &str) -> bool {
    action
        .split(['{', ' ', '('])
        .any(|word| word.starts_with('.'))
}
