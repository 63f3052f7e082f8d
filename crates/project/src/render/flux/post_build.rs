//! `spec.postBuild`: Flux writes each object as YAML, replaces variables in that text, and parses it again.

use std::collections::BTreeMap;

use seaworthy_base::value::{near, placeholder};
use seaworthy_kustomize::Value;

use super::envsubst::{self, Variable};
use crate::render::job::{Job, JobResult, Stop};
use crate::render::values;

/// The most bytes that substitution produces for one Kustomization.
const MAX_OUTPUT: usize = 64 << 20;

/// Upper limit for the undefined variables that are compared with all defined ones.
const MAX_SUGGESTIONS: usize = 100;

const ESCAPE: &str = "write `$${` to keep the text, or annotate the object with `kustomize.toolkit.fluxcd.io/substitute: disabled`";

#[derive(Default)]
struct Substitutions {
    /// `None` for a value that is secret or encrypted.
    values: BTreeMap<String, Option<String>>,
    /// Whether the cluster might define more.
    is_open: bool,
}

/// Replaces the variables in all objects.
pub(super) fn substitute(
    job: &mut Job<'_>,
    spec: &Value,
    owner: &str,
    objects: &mut [Value],
) -> JobResult<()> {
    let Some(post_build) = spec.get("postBuild") else {
        return Ok(());
    };
    let mut variables = Substitutions::load(job, post_build)?;
    // A variable in an inline patch is first replaced by the parent Kustomization, whose values can be secret.
    let mut patches = spec.items_of("patches").iter();
    variables.is_open |=
        !job.settings.is_exact && patches.any(|patch| patch.text_of("patch").contains("${"));
    let has_required_source = post_build
        .items_of("substituteFrom")
        .iter()
        .any(|source| !source.flag("optional"));
    let has_variables = !variables.values.is_empty() || variables.is_open && has_required_source;
    if !has_variables && post_build.text_of("substituteStrategy") != "Always" {
        return Ok(());
    }
    let mut output = 0;
    for object in objects
        .iter_mut()
        .filter(|object| !super::is_disabled(object, "substitute"))
    {
        let is_secret = object.text_of("kind") == "Secret";
        values::replace_strings(object, "$", &mut |string| {
            let text = variables.expand(job, string, owner, is_secret)?;
            output += text.len();
            if output > MAX_OUTPUT {
                return Err(Stop::Gap(
                    post_build.origin,
                    format!("the variables of {owner} produce too much text"),
                ));
            }
            reparse(job, string, text, owner)
        })?;
    }
    Ok(())
}

impl Substitutions {
    fn load(job: &mut Job<'_>, post_build: &Value) -> JobResult<Self> {
        let mut variables = Self {
            is_open: job.inputs.is_detached,
            ..Self::default()
        };
        for reference in post_build.items_of("substituteFrom") {
            let data = job.referenced_data(reference)?;
            // Another controller fills a source that is empty.
            variables.is_open |= data.as_ref().is_none_or(|data| data.entries().is_empty())
                && !job.settings.is_exact;
            for entry in data.iter().flat_map(Value::entries) {
                variables.set(job, entry, job.can_use(reference, &entry.value))?;
            }
        }
        for entry in post_build.entries_of("substitute") {
            variables.set(job, entry, true)?;
        }
        Ok(variables)
    }

    fn set(
        &mut self,
        job: &Job<'_>,
        entry: &seaworthy_kustomize::MappingEntry,
        is_known: bool,
    ) -> JobResult<()> {
        let name = &*entry.key;
        let is_valid = name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
            && name.starts_with(|c: char| !c.is_ascii_digit());
        if !is_valid && !placeholder::is_placeholder(name) {
            let key = Value::string(name, entry.origin);
            return Err(job.error(
                &key,
                format!("`{name}` is not a valid name for a Flux variable"),
                "use only letters, digits and `_`",
            ));
        }
        self.values.insert(
            name.to_owned(),
            is_known.then(|| entry.value.text().replace('\n', "")),
        );
        Ok(())
    }

    fn get(&self, name: &str) -> Variable<'_> {
        match self.values.get(name) {
            Some(Some(value)) => Variable::Set(value),
            None if !self.is_open => Variable::Unset,
            _ => Variable::Unknown,
        }
    }

    fn expand(
        &self,
        job: &mut Job<'_>,
        string: &Value,
        owner: &str,
        is_secret: bool,
    ) -> JobResult<String> {
        let budget = job.budget;
        // Removing a prefix tries every length.
        let get = |name: &str| match self.get(name) {
            Variable::Set(value) if budget.spend(4 * value.len()).is_err() => Variable::Unknown,
            variable => variable,
        };
        let mut expansion = envsubst::expand(string.text(), &get).map_err(|rest| {
            let expression = rest
                .split_inclusive(['}', '\n'])
                .next()
                .filter(|text| text.len() < 40 && !is_secret);
            let expression = expression.unwrap_or("${").trim_end();
            let mut stop = job.error(
                string,
                format!("{owner} cannot substitute `{expression}`"),
                ESCAPE,
            );
            if let Stop::Error(error) = &mut stop {
                error.location = job.find_in(string.origin, expression);
            }
            stop
        })?;
        expansion.unset.sort_unstable();
        expansion.unset.dedup();
        for name in expansion.unset.into_iter().take(16) {
            let message = format!("{owner} does not define variable `{name}`");
            if job.settings.strict {
                return Err(job.error(string, message, ESCAPE));
            }
            let mut warning = job.diagnostic("flux-variable-undefined", string.origin, message);
            warning.location = job.find_in(string.origin, &format!("${{{name}}}"));
            let has_room = job.rendering.warnings.len() < MAX_SUGGESTIONS;
            let names = self.values.keys().take_while(|_| has_room);
            warning.help = near::nearest(name, names.map(String::as_str))
                .map(|near| format!("did you mean `{near}`?"));
            job.rendering.warnings.push(warning);
        }
        Ok(expansion.text)
    }
}

/// Reads the new text of a string. It has quotes only if the old text needed them, whatever the file had.
fn reparse(job: &mut Job<'_>, old: &Value, text: String, owner: &str) -> JobResult<Value> {
    if text == old.text() || !seaworthy_kustomize::is_plain(old.text()) {
        return Ok(Value::string(text, old.origin));
    }
    let parsed = values::parse(job, &format!("key: {text}"), old.origin)
        .and_then(|mut parsed| parsed.remove("key"));
    // A variable that only the cluster has can be the missing quote.
    if parsed.is_none() && text.contains("${") && !job.settings.is_exact {
        return Ok(Value::string(text, old.origin));
    }
    let new = parsed.ok_or_else(|| {
        let message = format!("value is not valid YAML after {owner} substitutes its variables");
        job.error(
            old,
            message,
            "put quotes into the value of the variable: `NAME: '\"a: b\"'`",
        )
    })?;
    if !new.is_string() && !new.is_null() {
        job.rendering.retyped.push(job.builder.location(old.origin));
    }
    Ok(new)
}
