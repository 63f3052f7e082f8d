//! Renders a ResourceSet as the Flux Operator does: <https://fluxoperator.dev/docs/crd/resourceset/>.

mod inputs;
mod template;

use std::collections::BTreeSet;

use seaworthy_kustomize::{Value, to_json};

use crate::render::job::{Job, JobResult, Stop};
use crate::render::values;

const GROUP: &str = "fluxcd.controlplane.io";

/// Renders a ResourceSet.
pub(in crate::render) fn resource_set(
    job: &mut Job<'_>,
    metadata: &Value,
    spec: &Value,
) -> JobResult<Vec<Value>> {
    let inputs = inputs::combine(job, metadata, spec)?;
    let steps = match spec.items_of("steps") {
        [] => std::slice::from_ref(spec),
        steps => steps,
    };
    let mut objects = Vec::new();
    for step in steps {
        for resource in step.items_of("resources") {
            for input in &inputs {
                objects.push(render_resource(job, resource, input)?);
            }
        }
        if let Some(text) = step.non_empty("resourcesTemplate") {
            for input in &inputs {
                objects.extend(template::documents(job, text, input)?);
            }
        }
    }
    // Several inputs can produce one object, such as a shared source. The first one is applied.
    let mut seen = BTreeSet::new();
    objects.retain(|object| {
        values::metadata(object, "annotations", &format!("{GROUP}/reconcile")) != "disabled"
            && seen.insert(identity(object))
    });
    job.rendering.is_partial |= objects.iter().any(is_filled_by_operator);
    super::add_metadata(
        job,
        &format!("resourceset.{GROUP}"),
        metadata,
        spec,
        &mut objects,
    );
    Ok(objects)
}

/// Whether the operator takes the data of a ConfigMap or Secret from another object in the cluster.
pub(in crate::render) fn is_filled_by_operator(object: &Value) -> bool {
    ["copyFrom", "convertKubeConfigFrom"]
        .iter()
        .any(|key| !values::metadata(object, "annotations", &format!("{GROUP}/{key}")).is_empty())
}

/// The operator executes the YAML text of the resource. Executing each string by itself keeps the origins.
fn render_resource(job: &Job<'_>, resource: &Value, input: &Value) -> JobResult<Value> {
    job.spend_on(resource)?;
    job.spend_on(input)?;
    let (data, mut object) = (to_json(input), resource.clone());
    let rendered = values::replace_strings(&mut object, "<<", &mut |string| {
        let action = template::with_braces(string.text());
        let text = template::execute(job, string, &action, &data)?;
        let origin = values::only_parameter(&action, input)
            .unwrap_or(string)
            .origin;
        if !seaworthy_kustomize::is_plain(string.text()) {
            return Ok(Value::string(text, origin));
        }
        let parsed = values::parse(job, &format!("key: {text}"), origin);
        parsed
            .and_then(|mut parsed| parsed.remove("key"))
            .ok_or_else(|| {
                let message = "template does not produce a valid YAML value";
                job.error(string, message, "add `| quote` to the action")
            })
    });
    match rendered {
        Err(Stop::Error(_)) if has_actions_across_fields(job, resource, &data) => {
            let reason = "not rendered: a template action spans several fields";
            Err(Stop::Gap(resource.origin, reason.to_owned()))
        }
        rendered => rendered.map(|()| object),
    }
}

/// Whether the strings of a resource work only as one template, because they share a variable or a block.
fn has_actions_across_fields(job: &Job<'_>, resource: &Value, data: &serde_json::Value) -> bool {
    let mut strings = Vec::new();
    let _ = values::replace_strings::<()>(&mut resource.clone(), "<<", &mut |string| {
        strings.push(template::with_braces(string.text()));
        Ok(string.clone())
    });
    let works = |text: &String| template::execute(job, resource, text, data).is_ok();
    works(&strings.concat()) && !strings.iter().all(works)
}

fn identity(object: &Value) -> [String; 4] {
    let group = object.text_of("apiVersion").split_once('/');
    let field = |key| object.at(&["metadata", key]).map_or("", Value::text);
    [
        group.map_or("", |(group, _)| group),
        object.text_of("kind"),
        field("namespace"),
        field("name"),
    ]
    .map(String::from)
}
