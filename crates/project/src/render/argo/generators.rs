//! The parameters that generators produce: <https://argo-cd.readthedocs.io/en/stable/operator-manual/applicationset/Generators/>.

use std::collections::BTreeMap;

use seaworthy_kustomize::{Value, ValueContent};

use super::application_set::TemplateLanguage;
use crate::render::job::{Job, JobResult, Stop, data_of};
use crate::render::paths;
use crate::render::values::{self, selects};
use crate::source::PathPattern;

pub(super) const UNKNOWN_CLUSTERS: &str = "only Argo CD knows all clusters of this ApplicationSet";

/// The most elements of one generator. Nested matrices multiply.
const MAX_ELEMENTS: usize = 4096;

/// The steps of compiling a short path pattern.
const PATTERN_STEPS: usize = 2000;

/// Returns one mapping of parameters for each Application.
pub(super) fn generate(
    job: &mut Job<'_>,
    engine: TemplateLanguage,
    generator: &Value,
    depth: usize,
) -> JobResult<Vec<Value>> {
    let Some(entry) = generator
        .entries()
        .iter()
        .find(|entry| &*entry.key != "selector")
    else {
        return Ok(Vec::new());
    };
    let options = &entry.value;
    let mut elements = match &*entry.key {
        "list" => list(job, engine, options)?,
        "git" => git(job, engine, options)?,
        "clusters" => clusters(job, options)?,
        "matrix" | "merge" if depth > 1 => {
            return Err(job.error(
                options,
                "generators are nested too deeply",
                "nest `matrix` and `merge` only once",
            ));
        }
        "matrix" => matrix(job, engine, options, depth)?,
        "merge" => merge(job, engine, options, depth)?,
        other => {
            job.builder
                .add_gap(entry.origin, format!("generator `{other}` needs a server"));
            job.rendering.is_partial |= !job.settings.is_exact;
            Vec::new()
        }
    };
    if elements.len() > MAX_ELEMENTS {
        return Err(too_many(generator));
    }
    let shape = |element: &Value| {
        if engine.is_go {
            element.clone()
        } else {
            flatten(element)
        }
    };
    for element in &mut elements {
        if let Some(extra) = options.get("values") {
            element.set("values", engine.render(job, extra, &shape(element))?);
        }
        *element = shape(element);
        job.spend_on(element)?;
    }
    if let Some(selector) = generator.get("selector") {
        elements.iter().try_for_each(|_| job.spend_on(selector))?;
        elements.retain(|element| selects(selector, &flatten(element)));
    }
    Ok(elements)
}

pub(super) fn too_many(generator: &Value) -> Stop {
    Stop::Gap(
        generator.origin,
        "not rendered: the generator produces too many Applications".into(),
    )
}

fn list(job: &Job<'_>, engine: TemplateLanguage, options: &Value) -> JobResult<Vec<Value>> {
    let mut elements = options.items_of("elements").to_vec();
    let fields = elements.iter().flat_map(Value::entries);
    let mut fields = fields.flat_map(|field| {
        if &*field.key == "values" {
            field.value.entries()
        } else {
            std::slice::from_ref(field)
        }
    });
    if !engine.is_go
        && let Some(field) = fields.find(|field| !field.value.is_string())
    {
        return Err(job.error(
            &field.value,
            format!("parameter `{}` is not a string", field.key),
            "quote it, or set `goTemplate: true`",
        ));
    }
    if let Some(text) = options.non_empty("elementsYaml") {
        let parsed = values::parse(job, text.text(), text.origin);
        elements.extend_from_slice(
            parsed
                .ok_or_else(|| {
                    job.error(
                        text,
                        "`elementsYaml` is not valid YAML",
                        "write a list of mappings",
                    )
                })?
                .items(),
        );
    }
    Ok(elements)
}

fn git(job: &mut Job<'_>, engine: TemplateLanguage, options: &Value) -> JobResult<Vec<Value>> {
    let checkout = super::checkout(job, options)?;
    let wants_directories = !options.items_of("directories").is_empty();
    let (root, mut elements) = (&checkout.root, Vec::new());
    let (found, has_matches) = matching_paths(job, root, options, wants_directories);
    if !has_matches && checkout.is_certain {
        super::mistakes::unmatched_patterns(job, root, options, wants_directories);
    }
    for (path, pattern) in found {
        let documents = match wants_directories {
            true => Vec::new(),
            false => job.builder.read_documents(&paths::below(root, &path))?,
        };
        let contents = match documents.into_iter().next() {
            Some(Value {
                data: ValueContent::List(items),
                ..
            }) => items,
            first => vec![first.unwrap_or_else(|| Value::map(pattern.origin))],
        };
        let (directory, file) = if wants_directories {
            (&*path, "")
        } else {
            paths::split(&path)
        };
        let mut parameters = path_parameters(
            engine,
            if directory.is_empty() { "." } else { directory },
            file,
            pattern,
        );
        if let Some(prefix) = options.non_empty("pathParamPrefix") {
            let inner = std::mem::replace(&mut parameters, Value::map(prefix.origin));
            parameters.set(prefix.text(), inner);
        }
        for mut element in contents {
            values::merge(&mut element, &parameters);
            elements.push(element);
        }
    }
    Ok(elements)
}

/// The paths that a Git generator selects, each with its pattern, and whether any path matched before the exclusions.
fn matching_paths<'v>(
    job: &Job<'_>,
    root: &str,
    options: &'v Value,
    wants_directories: bool,
) -> (BTreeMap<String, &'v Value>, bool) {
    let compile = |pattern: &str| match wants_directories {
        _ if job
            .budget
            .spend(PATTERN_STEPS + 100 * pattern.len())
            .is_err() =>
        {
            PathPattern::new("")
        }
        true => PathPattern::new(&pattern.replace("**", "*")),
        false if job.settings.new_git_file_globbing => PathPattern::new(pattern),
        false => PathPattern::across_directories(pattern.trim_start_matches("./")),
    };
    let entries = options.items_of(if wants_directories {
        "directories"
    } else {
        "files"
    });
    let mut found = BTreeMap::new();
    for pattern in entries
        .iter()
        .filter(|entry| !entry.flag("exclude"))
        .filter_map(|entry| entry.get("path"))
    {
        let (start, matcher) = (
            paths::fixed_prefix(paths::split(pattern.text()).0),
            compile(pattern.text()),
        );
        paths::walk(job, &paths::below(root, start), |path, is_directory| {
            let is_hidden = wants_directories && paths::split(path).1.starts_with('.');
            let path = paths::below(start, path);
            let is_too_deep =
                wants_directories && path.split('/').count() >= pattern.text().split('/').count();
            if is_directory == wants_directories && !is_hidden && matcher.matches(&path) {
                found.insert(path, pattern);
            }
            !is_hidden && !is_too_deep
        });
    }
    let has_matches = !found.is_empty();
    for entry in entries.iter().filter(|entry| entry.flag("exclude")) {
        let matcher = compile(entry.text_of("path"));
        found.retain(|path, _| !matcher.matches(path));
    }
    (found, has_matches)
}

fn path_parameters(engine: TemplateLanguage, directory: &str, file: &str, at: &Value) -> Value {
    let string = |text: &str| Value::string(text, at.origin);
    let (mut parameters, mut path) = (Value::map(at.origin), Value::map(at.origin));
    for (key, name) in [("basename", paths::split(directory).1), ("filename", file)] {
        if !name.is_empty() {
            path.set(key, string(name));
            path.set(&format!("{key}Normalized"), string(&normalize(name)));
        }
    }
    let segments = directory.split('/').map(string);
    if engine.is_go {
        path.set("path", string(directory));
        path.set("segments", Value::list(segments.collect(), at.origin));
        parameters.set("path", path);
    } else {
        flatten_into(&mut parameters, "path", &path);
        parameters.set("path", string(directory));
        segments
            .enumerate()
            .for_each(|(index, segment)| parameters.set(&format!("path[{index}]"), segment));
    }
    parameters
}

fn clusters(job: &mut Job<'_>, options: &Value) -> JobResult<Vec<Value>> {
    if !job.settings.is_exact && !job.rendering.is_partial {
        job.rendering.is_partial = true;
        job.builder.add_gap(options.origin, UNKNOWN_CLUSTERS.into());
    }
    let empty = Value::map(options.origin);
    let selector = options.get("selector").unwrap_or(&empty);
    let cluster = |name: &str, server: &str, project: &str| {
        let mut element = empty.clone();
        for (key, text) in [
            ("name", name),
            ("nameNormalized", &normalize(name)),
            ("server", server),
            ("project", project),
        ] {
            element.set(key, Value::string(text, options.origin));
        }
        element
    };
    let mut elements = Vec::new();
    for secret in &job.inputs.data {
        let Some(secret) = job
            .import(secret)?
            .filter(|secret| secret.get("sops").is_none())
        else {
            continue;
        };
        if selects(
            selector,
            secret.at(&["metadata", "labels"]).unwrap_or(&empty),
        ) {
            let data = data_of(&secret);
            let mut element = cluster(
                data.text_of("name"),
                data.text_of("server"),
                data.text_of("project"),
            );
            for field in ["labels", "annotations"] {
                values::set_at(
                    &mut element,
                    &["metadata"],
                    field,
                    secret.at(&["metadata", field]).unwrap_or(&empty).clone(),
                );
            }
            elements.push(element);
        }
    }
    let selects_all = selector.entries_of("matchLabels").is_empty()
        && selector.items_of("matchExpressions").is_empty();
    if selects_all
        && elements
            .iter()
            .all(|element| element.text_of("server") != super::IN_CLUSTER)
    {
        elements.push(cluster("in-cluster", super::IN_CLUSTER, ""));
    }
    if options.flag("flatList") {
        let mut all = empty.clone();
        all.set("clusters", Value::list(elements, options.origin));
        return Ok(vec![all]);
    }
    Ok(elements)
}

fn matrix(
    job: &mut Job<'_>,
    engine: TemplateLanguage,
    options: &Value,
    depth: usize,
) -> JobResult<Vec<Value>> {
    let [first, second] = options.items_of("generators") else {
        return Err(job.error(
            options,
            "`matrix` must have exactly two generators",
            "nest a second `matrix` to combine three",
        ));
    };
    let (outers, mut elements) = (generate(job, engine, first, depth + 1)?, Vec::new());
    let warnings = job.rendering.warnings.len();
    for outer in outers {
        // The `values` of the second generator can also use its own parameters, so they are rendered later.
        let mut second = second.clone();
        let extra = second
            .entries_mut()
            .iter_mut()
            .find_map(|entry| entry.value.remove("values"));
        let second = engine.render(job, &second, &outer)?;
        for mut element in generate(job, engine, &second, depth + 1)? {
            let mut fields = outer.entries().iter();
            if !engine.is_go
                && let Some(field) = fields.find(|field| {
                    element
                        .get(&field.key)
                        .is_some_and(|own| own.text() != field.value.text())
                })
            {
                let message = format!(
                    "both generators of the matrix set parameter `{}`",
                    field.key
                );
                return Err(job.error(
                    &field.value,
                    message,
                    "rename one, or set `pathParamPrefix`",
                ));
            }
            job.spend_on(&outer)?;
            values::merge(&mut element, &outer);
            if let Some(extra) = &extra {
                element.set("values", engine.render(job, extra, &element)?);
                values::merge(&mut element, &outer);
            }
            elements.push(element);
        }
        if elements.len() > MAX_ELEMENTS {
            return Err(too_many(options));
        }
    }
    // The second generator does not have to match for each element of the first.
    let is_unmatched = elements.is_empty() && !job.rendering.is_partial;
    job.rendering
        .warnings
        .truncate(warnings + usize::from(is_unmatched));
    Ok(elements)
}

fn merge(
    job: &mut Job<'_>,
    engine: TemplateLanguage,
    options: &Value,
    depth: usize,
) -> JobResult<Vec<Value>> {
    let (generators, keys) = (
        options.items_of("generators"),
        options.items_of("mergeKeys"),
    );
    if generators.len() < 2 || keys.is_empty() {
        return Err(job.error(
            options,
            "`merge` needs `mergeKeys` and at least two generators",
            "add them, or use the generator alone",
        ));
    }
    let mut merged = BTreeMap::new();
    for (index, generator) in generators.iter().enumerate() {
        let (mut by_key, warnings) = (BTreeMap::new(), job.rendering.warnings.len());
        let elements = generate(job, engine, generator, depth + 1)?;
        if index > 0 {
            // It only overrides parameters, so it can be empty.
            job.rendering.warnings.truncate(warnings);
        }
        for element in elements {
            let flat = flatten(&element);
            let key: Vec<_> = keys
                .iter()
                .map(|key| flat.text_of(key.text()).to_owned())
                .collect();
            if let Some(other) = by_key.insert(key, element) {
                return Err(job.error(
                    &other,
                    "two elements have the same values for `mergeKeys`",
                    "remove one, or add a key that tells them apart",
                ));
            }
        }
        for (key, element) in by_key {
            match merged.get_mut(&key) {
                Some(base) => values::merge(base, &element),
                None if index == 0 => drop(merged.insert(key, element)),
                None => {}
            }
        }
    }
    Ok(merged.into_values().collect())
}

/// Joins nested keys with dots.
fn flatten(value: &Value) -> Value {
    let mut flat = Value::map(value.origin);
    value
        .entries()
        .iter()
        .for_each(|entry| flatten_into(&mut flat, &entry.key, &entry.value));
    flat
}

fn flatten_into(flat: &mut Value, key: &str, value: &Value) {
    match &value.data {
        ValueContent::Scalar(_) => flat.set(key, value.clone()),
        ValueContent::List(items) => items
            .iter()
            .enumerate()
            .for_each(|(index, item)| flatten_into(flat, &format!("{key}.{index}"), item)),
        ValueContent::Map(entries) => entries
            .iter()
            .for_each(|entry| flatten_into(flat, &format!("{key}.{}", entry.key), &entry.value)),
    }
}

/// Makes a DNS name of a text.
fn normalize(name: &str) -> String {
    let name = name
        .to_lowercase()
        .replace(|c: char| !c.is_ascii_alphanumeric() && c != '.', "-");
    format!("{name:.253}").trim_matches(['-', '.']).to_owned()
}
