//! The templates of a ResourceSet: Go templates between `<<` and `>>`, with the function `inputs`.

use std::collections::BTreeMap;

use seaworthy_base::span::{Location, Origin, OriginRole, RenderedText, Span};
use seaworthy_kustomize::{Value, to_json};

use crate::render::job::{Job, JobResult, Stop};

/// Rewrites a template to the usual delimiters, with the inputs as its data.
pub(super) fn with_braces(template: &str) -> String {
    let literal = |text: &str| text.replace('{', "{{`{`}}");
    let (mut out, mut rest) = (String::new(), template);
    while let Some((before, action)) = rest.split_once("<<") {
        out += &literal(before);
        out += "{{";
        rest = action;
        while !rest.is_empty() && !rest.starts_with(">>") {
            let token;
            (token, rest) = rest.split_at(token_length(rest));
            out += match token {
                "inputs" => "$",
                "mustToYaml" => "toYaml",
                // The operator cuts a slug to the length of a label value.
                "slugify" => "slugify 63",
                other => other,
            };
        }
        let Some(after) = rest.strip_prefix(">>") else {
            return out;
        };
        out += "}}";
        rest = after;
    }
    out + &literal(rest)
}

/// Executes the result of [`with_braces`]. A failure points at `at`.
pub(super) fn execute(
    job: &Job<'_>,
    at: &Value,
    template: &str,
    data: &serde_json::Value,
) -> JobResult<String> {
    // In a named template, `$` is the argument instead of the inputs.
    let has_definitions = || {
        let actions = template.split("{{").skip(1);
        let mut actions = actions.map(|action| action.trim_start_matches(['-', ' ']));
        actions.any(|action| action.starts_with("define "))
    };
    match seaworthy_helm::expand(template, data, true, job.budget) {
        Ok(text) => Ok(job.budget.spend(text.len()).map(|()| text)?),
        Err(_) if has_definitions() => Err(Stop::Gap(
            at.origin,
            "not rendered: `define` in a ResourceSet is not supported".to_owned(),
        )),
        Err(error) if job.inputs.is_detached => Err(Stop::Gap(
            at.origin,
            format!("not rendered, but a patch might add inputs: {error}"),
        )),
        Err(error) => Err(job.error(
            at,
            format!("template fails: {error}"),
            "make it work for every input; use `get inputs \"name\"` for an optional one",
        )),
    }
}

/// Renders a `resourcesTemplate`. Each line of the result points at the line of the template that it resembles.
pub(super) fn documents(
    job: &mut Job<'_>,
    template: &Value,
    input: &Value,
) -> JobResult<Vec<Value>> {
    job.spend_on(input)?;
    let text = execute(
        job,
        template,
        &with_braces(template.text()),
        &to_json(input),
    )?;
    let written = job.origin_text(template.origin).unwrap_or_default();
    job.budget.spend(written.len())?;
    let (path, whole) = job.builder.place(template.origin);
    let (mut rendered, lines) = (RenderedText::default(), TemplateLines::of(&written));
    let source = rendered.add_file(&path);
    let (mut last, mut end) = (Span::new(0, written.len().min(1)), 0);
    for line in text.split_inclusive('\n') {
        last = lines.find(line.trim(), last.end).unwrap_or(last);
        let span = last.after(whole.start);
        let origin = rendered.origins.add(Origin {
            location: Location { source, span },
            role: OriginRole::Template,
            previous: None,
        });
        let start = end + line.len() - line.trim_start().len();
        rendered.origins.extend_to(start, None);
        rendered
            .origins
            .extend_to(start + line.trim().len(), Some(origin));
        end += line.len();
    }
    rendered.text = text;
    Ok(job.builder.import_rendered(&rendered)?)
}

/// The length of the string, comment, word or other character at the start of an action's rest.
fn token_length(rest: &str) -> usize {
    let is_word = |c: char| c.is_alphanumeric() || matches!(c, '_' | '.' | '$');
    let until = |skip: usize, end: &str| {
        let found = rest[skip..].find(end);
        found.map_or(rest.len(), |at| skip + at + end.len())
    };
    match rest.chars().next() {
        Some('`') => until(1, "`"),
        Some('/') if rest.starts_with("/*") => until(2, "*/"),
        Some('"') => {
            let mut is_escaped = true;
            let end = rest.find(|c| {
                let is_end = c == '"' && !is_escaped;
                is_escaped = c == '\\' && !is_escaped;
                is_end
            });
            end.map_or(rest.len(), |at| at + 1)
        }
        // A function ends at a dot, but the name of a field or variable is not a function.
        Some(first) if first.is_alphabetic() => {
            rest.find(|c| c == '.' || !is_word(c)).unwrap_or(rest.len())
        }
        Some(first) if is_word(first) => rest.find(|c| !is_word(c)).unwrap_or(rest.len()),
        first => first.map_or(0, char::len_utf8),
    }
}

/// The lines of a template, without their indentation. A line with an action is listed under its key.
struct TemplateLines<'w>(BTreeMap<&'w str, Vec<Span>>);

impl<'w> TemplateLines<'w> {
    fn of(written: &'w str) -> Self {
        let (mut lines, mut offset) = (BTreeMap::<_, Vec<_>>::new(), 0);
        for line in written.split_inclusive('\n') {
            let (start, text) = (offset + line.len() - line.trim_start().len(), line.trim());
            let name = if text.contains("<<") { key(text) } else { text };
            let span = Span::new(start, start + text.len());
            lines.entry(name).or_default().push(span);
            offset += line.len();
        }
        lines.remove("");
        Self(lines)
    }

    /// The first such line from `offset` on. A loop goes back, so the last one before it is the second choice.
    fn find(&self, line: &str, offset: u32) -> Option<Span> {
        let nearest = |name| {
            let spans = self.0.get(name)?;
            let next = spans.partition_point(|span| span.start < offset);
            spans.get(next).or(spans.last()).copied()
        };
        let found = [line, key(line)].into_iter().filter_map(nearest);
        found.min_by_key(|span| (span.start < offset, span.start.abs_diff(offset)))
    }
}

/// The start of a line, up to the value of its field or item.
fn key(line: &str) -> &str {
    let field = line.find(": ").map(|at| &line[..at + 2]);
    field.unwrap_or(if line.starts_with("- ") { "- " } else { "" })
}
