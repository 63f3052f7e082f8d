//! The input sets of a ResourceSet: <https://fluxoperator.dev/docs/crd/resourceset/#inputs-configuration>.

use seaworthy_kustomize::Value;

use crate::render::job::{Job, JobResult};
use crate::render::values;

/// Stands for an `id` that the operator computes, such as the checksum of a provider's UID.
const ID: usize = 1_000_000_000;

/// The inputs of the ResourceSet itself, or of one ResourceSetInputProvider.
struct InputProvider {
    name: String,
    inputs: Vec<Value>,
}

/// Returns one mapping for each time that the templates are executed.
pub(super) fn combine(job: &mut Job<'_>, metadata: &Value, spec: &Value) -> JobResult<Vec<Value>> {
    let (own, references) = (spec.items_of("inputs"), spec.items_of("inputsFrom"));
    if own.is_empty() && references.is_empty() {
        return Ok(vec![Value::map(spec.origin)]);
    }
    let mut providers = vec![InputProvider::new("ResourceSet", metadata, own.to_vec())];
    let is_complete = add_static(job, references, &mut providers)?;
    providers.retain(|provider| !provider.inputs.is_empty());
    let strategy = spec.at(&["inputStrategy", "name"]).map(Value::text);
    if strategy != Some("Permute") {
        return Ok(providers.into_iter().flat_map(|it| it.inputs).collect());
    }
    if !is_complete || providers.is_empty() {
        return Ok(Vec::new());
    }
    let mut combined = vec![Value::map(spec.origin)];
    for provider in providers {
        let (key, before) = (provider.key(), std::mem::take(&mut combined));
        for partial in &before {
            for input in &provider.inputs {
                let mut next = partial.clone();
                next.set(&key, input.clone());
                next.set("id", id(combined.len(), input));
                job.spend_on(&next)?;
                combined.push(next);
            }
        }
    }
    Ok(combined)
}

/// Adds the providers of type `Static`. Every other reference is a gap; returns whether there is none.
fn add_static(
    job: &mut Job<'_>,
    references: &[Value],
    providers: &mut Vec<InputProvider>,
) -> JobResult<bool> {
    let (mut unused, mut is_complete) = (Vec::new(), true);
    for provider in &job.inputs.data {
        unused.extend(job.import(provider)?);
    }
    let all = unused.clone();
    for reference in references {
        all.iter().try_for_each(|_| job.spend_on(reference))?;
        let is_meant = |provider: &Value| match reference.get("selector") {
            Some(selector) => {
                let labels = provider.at(&["metadata", "labels"]);
                values::selects(selector, labels.unwrap_or(&Value::map(provider.origin)))
            }
            None => provider
                .at(&["metadata", "name"])
                .is_some_and(|name| name.text() == reference.text_of("name")),
        };
        let mut is_known = all.iter().any(is_meant);
        for provider in unused.extract_if(.., |provider| is_meant(provider)) {
            let parts = provider.get("metadata").zip(provider.get("spec"));
            let Some((metadata, spec)) = parts.filter(|(_, it)| it.text_of("type") == "Static")
            else {
                is_known = false;
                continue;
            };
            let defaults = spec.get("defaultValues").cloned();
            let mut input = defaults.unwrap_or_else(|| Value::map(spec.origin));
            input.set("id", id(providers.len(), spec));
            let kind = provider.text_of("kind");
            providers.push(InputProvider::new(kind, metadata, vec![input]));
        }
        if !is_known {
            let reason = "only the Flux Operator knows the inputs of this provider";
            job.builder.add_gap(reference.origin, reason.to_owned());
            is_complete = false;
        }
    }
    Ok(is_complete)
}

fn id(index: usize, at: &Value) -> Value {
    Value::string((ID + index).to_string(), at.origin)
}

impl InputProvider {
    /// Adds the built-in input `provider` to each input.
    fn new(kind: &str, metadata: &Value, mut inputs: Vec<Value>) -> Self {
        let api_version = format!("{}/v1", super::GROUP);
        let name = metadata.text_of("name");
        let mut provider = Value::map(metadata.origin);
        for (key, text) in [
            ("apiVersion", &*api_version),
            ("kind", kind),
            ("name", name),
            ("namespace", metadata.text_of("namespace")),
        ] {
            provider.set(key, Value::string(text, metadata.origin));
        }
        for input in &mut inputs {
            input.set("provider", provider.clone());
        }
        Self {
            name: name.to_owned(),
            inputs,
        }
    }

    /// The name as templates use it with the strategy `Permute`: `git-tags` becomes `git_tags`.
    fn key(&self) -> String {
        let words = self.name.split(|c: char| !c.is_ascii_alphanumeric());
        let words: Vec<_> = words.filter(|word| !word.is_empty()).collect();
        words.join("_").to_ascii_lowercase()
    }
}
