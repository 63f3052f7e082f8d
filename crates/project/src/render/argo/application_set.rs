//! The Applications of an ApplicationSet: <https://argo-cd.readthedocs.io/en/stable/operator-manual/applicationset/>.

use seaworthy_base::span::Gap;
use seaworthy_kustomize::{Value, ValueContent, to_json};

use super::{generators, mistakes};
use crate::render::job::{Job, JobResult, Stop};
use crate::render::values;

/// The most bytes of Applications that one set produces.
const MAX_OUTPUT: usize = 16 << 20;

/// Renders an ApplicationSet. The result is its Applications, not what they deploy.
pub(in crate::render) fn application_set(
    job: &mut Job<'_>,
    metadata: &Value,
    spec: &Value,
) -> JobResult<Vec<Value>> {
    let engine = TemplateLanguage {
        is_go: spec.flag("goTemplate"),
        is_strict: spec
            .items_of("goTemplateOptions")
            .iter()
            .any(|option| option.text() == "missingkey=error"),
    };
    if engine.is_go
        && let Some(template) = varying_template(spec)
    {
        job.rendering.undecided.push(Gap {
            location: job.builder.location(template.origin),
            reason: "the Applications depend on the time or a random value".to_owned(),
        });
    }
    if !engine.is_go
        && let Some(template) = spec.get("template")
    {
        mistakes::go_syntax(job, template);
    }
    let (mut applications, mut output) = (Vec::new(), 0);
    for generator in spec.items_of("generators") {
        let Some(mut template) = spec.get("template").cloned() else {
            break;
        };
        job.spend_on(&template)?;
        for own in generator
            .entries()
            .iter()
            .filter_map(|entry| entry.value.get("template"))
        {
            let mut own = own.clone();
            remove_empty_strings(&mut own);
            values::merge(&mut template, &own);
        }
        for parameters in generators::generate(job, engine, generator, 0)? {
            let application = application(job, engine, (metadata, spec), &template, &parameters)?;
            output += to_json(&application).to_string().len();
            if output > MAX_OUTPUT {
                return Err(generators::too_many(generator));
            }
            applications.push(application);
        }
    }
    mistakes::unfilled_parameters(job, engine, &applications);
    Ok(applications)
}

/// The first string whose Go template can give another result in Argo CD.
fn varying_template(value: &Value) -> Option<&Value> {
    let entries = value.entries().iter();
    let mut keys = entries.clone().map(|entry| &*entry.key);
    if seaworthy_helm::has_varying_call(value.text()) || keys.any(seaworthy_helm::has_varying_call)
    {
        return Some(value);
    }
    entries
        .map(|entry| &entry.value)
        .chain(value.items())
        .find_map(varying_template)
}

fn application(
    job: &Job<'_>,
    engine: TemplateLanguage,
    (metadata, spec): (&Value, &Value),
    template: &Value,
    parameters: &Value,
) -> JobResult<Value> {
    let mut application = engine.render(job, template, parameters)?;
    let string = |text: &str| Value::string(text, template.origin);
    let preserves = spec
        .get("syncPolicy")
        .is_some_and(|policy| policy.flag("preserveResourcesOnDeletion"));
    if !preserves
        && let Some(own) = application
            .get_mut("metadata")
            .filter(|own| own.items_of("finalizers").is_empty())
    {
        values::append(
            own,
            "finalizers",
            string("resources-finalizer.argocd.argoproj.io"),
        );
    }
    if let Some(patch) = spec.get("templatePatch") {
        let parsed = values::parse(
            job,
            engine.render(job, patch, parameters)?.text(),
            patch.origin,
        );
        let mut parsed = parsed.ok_or_else(|| {
            job.error(
                patch,
                "`templatePatch` does not produce valid YAML",
                "check its indentation and quotes",
            )
        })?;
        parsed
            .get_mut("spec")
            .and_then(|spec| spec.remove("project"));
        values::merge(&mut application, &parsed);
    }
    if let Some(spec) = application.get_mut("spec") {
        for key in ["source", "destination"] {
            spec.get_mut(key).into_iter().for_each(remove_empty_strings);
        }
    }
    application.set("apiVersion", string("argoproj.io/v1alpha1"));
    application.set("kind", string("Application"));
    if let Some(namespace) = metadata.get("namespace") {
        values::set_at(
            &mut application,
            &["metadata"],
            "namespace",
            namespace.clone(),
        );
    }
    Ok(application)
}

/// In the Go types of Argo CD, an empty string is a field that is not set.
fn remove_empty_strings(value: &mut Value) {
    if let ValueContent::Map(entries) = &mut value.data {
        entries.retain(|entry| !entry.value.is_string() || !entry.value.text().is_empty());
        let typed = entries
            .iter_mut()
            .filter(|entry| &*entry.key != "valuesObject");
        typed.for_each(|entry| remove_empty_strings(&mut entry.value));
    }
}

/// The template language of an ApplicationSet.
#[derive(Clone, Copy)]
pub(super) struct TemplateLanguage {
    /// Go templates with nested parameters. Otherwise `{{name}}` with flat ones.
    pub(super) is_go: bool,
    is_strict: bool,
}

impl TemplateLanguage {
    /// Renders each key and string of a value.
    pub(super) fn render(
        self,
        job: &Job<'_>,
        template: &Value,
        parameters: &Value,
    ) -> JobResult<Value> {
        job.spend_on(template)?;
        job.spend_on(parameters)?;
        let data = to_json(parameters);
        let mut rendered = template.clone();
        values::replace_strings(&mut rendered, "{{", &mut |string| {
            let text = match self.is_go {
                true => seaworthy_helm::expand(string.text(), &data, self.is_strict, job.budget),
                false => Ok(replace_names(string.text(), parameters)),
            };
            job.budget.spend(text.as_ref().map_or(0, String::len) / 2)?;
            match text {
                Ok(text) => Ok(Value::string(
                    text,
                    values::only_parameter(string.text(), parameters)
                        .unwrap_or(string)
                        .origin,
                )),
                Err(_) if job.rendering.is_partial => Err(Stop::Gap(
                    string.origin,
                    generators::UNKNOWN_CLUSTERS.into(),
                )),
                Err(error) => Err(job.error(
                    string,
                    format!("template fails: {error}"),
                    "make it work for every element of the generators",
                )),
            }
        })?;
        Ok(rendered)
    }
}

/// Replaces `{{name}}`. Unknown names are kept.
fn replace_names(template: &str, parameters: &Value) -> String {
    let (mut text, mut rest) = (String::new(), template);
    while let Some((before, after)) = rest.split_once("{{")
        && let Some((name, after)) = after.split_once("}}")
        && text.len() <= MAX_OUTPUT
    {
        text += before;
        text += parameters
            .get(name.trim())
            .map_or(&rest[before.len()..rest.len() - after.len()], Value::text);
        rest = after;
    }
    text + rest
}
