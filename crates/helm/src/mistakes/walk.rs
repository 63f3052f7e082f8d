//! Reads each template and each helper that it calls, once.
//!
//! The analysis in `usage` finds what an expression *can* be, for all callers together. An error needs what it *must* be.

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::budget::Budget;
use seaworthy_base::span::Span;

use super::{MAX_MISTAKES, TemplateMistake, TemplateMistakeKind, TemplateReview, braces};
use crate::chart::Package;
use crate::files::ChartFile;
use crate::render::is_partial;
use crate::template::{
    Operand, OperandBase, Pipeline, TemplateNode, WrittenContent, WrittenValue, built_in,
    is_mutation,
};
use crate::{Chart, Error, ErrorCause};

/// The functions that handle an empty argument, so that a file can be optional.
const FALLBACKS: [&str; 8] = [
    "default", "coalesce", "or", "and", "not", "empty", "ternary", "required",
];

/// The nodes of a file or of a definition.
#[derive(Clone, Copy)]
struct TemplateBody<'c> {
    package: &'c Package,
    is_maintained: bool,
    file: &'c ChartFile,
    nodes: &'c [TemplateNode],
}

/// What is known at one position in a body.
#[derive(Clone, Copy, Default)]
struct Enclosing {
    /// Whether `.` is data: something that certainly neither is nor contains the root context.
    is_dot_data: bool,
    /// Whether the template allows for a file that is missing.
    is_file_optional: bool,
}

struct TemplateWalk<'c> {
    budget: &'c Budget,
    /// The definitions of each name. They are taken out when it is first called.
    definitions: FxHashMap<&'c str, Vec<TemplateBody<'c>>>,
    pending: Vec<TemplateBody<'c>>,
    /// Whether no other chart can add definitions or files.
    is_complete: bool,
    files: FxHashSet<&'c str>,
    /// The names of built-in objects that are also keys in the values.
    shadowed: FxHashSet<&'c str>,
    review: TemplateReview,
}

pub(super) fn review(chart: &Chart, budget: &Budget) -> TemplateReview {
    let mut walk = TemplateWalk {
        budget,
        definitions: FxHashMap::default(),
        pending: Vec::new(),
        is_complete: !chart.is_library(),
        files: FxHashSet::default(),
        shadowed: FxHashSet::default(),
        review: TemplateReview::default(),
    };
    for (package, is_maintained) in chart.packages() {
        walk.add_package(chart, package, is_maintained);
    }
    // The helpers of a library are called from elsewhere.
    if chart.is_library() {
        let all = walk.definitions.values_mut().flat_map(std::mem::take);
        walk.pending.extend(all);
    }
    while let Some(body) = walk.pending.pop() {
        let mut reader = BodyReader {
            walk: &mut walk,
            body,
            text: &body.file.text,
            data_variables: FxHashMap::default(),
            can_store_context: false,
        };
        reader.nodes(body.nodes, Enclosing::default());
    }
    walk.review
}

impl<'c> TemplateWalk<'c> {
    fn add_package(&mut self, chart: &'c Chart, package: &'c Package, is_maintained: bool) {
        self.is_complete &= package.missing().next().is_none();
        self.files
            .extend(package.other_files.keys().map(String::as_str));
        for document in package.values.iter().flat_map(|layer| layer.documents()) {
            self.add_keys(document);
        }
        for (name, &index) in &package.templates {
            let file = &chart.files[index];
            let Ok(template) = file.template() else {
                self.is_complete = false;
                continue;
            };
            let body = |nodes| TemplateBody {
                package,
                is_maintained,
                file,
                nodes,
            };
            self.spend(1 + template.definitions.len());
            for definition in &template.definitions {
                let known = self.definitions.entry(&definition.name).or_default();
                known.push(body(&definition.body));
            }
            if is_maintained && !is_partial(name) && !package.is_library() {
                self.pending.push(body(&template.body));
            }
        }
    }

    fn add_keys(&mut self, value: &'c WrittenValue) {
        self.spend(1);
        for entry in value.entries() {
            self.shadowed.extend(built_in(&entry.key));
            self.add_keys(&entry.value);
        }
        value.items().iter().for_each(|item| self.add_keys(item));
    }

    /// Returns whether the budget allows more work.
    fn spend(&self, steps: usize) -> bool {
        self.budget.spend(steps).is_ok()
    }
}

struct BodyReader<'r, 'c> {
    walk: &'r mut TemplateWalk<'c>,
    body: TemplateBody<'c>,
    text: &'c str,
    /// Whether every value that a name has had so far is data.
    data_variables: FxHashMap<&'c str, bool>,
    /// Whether `set` or `merge` might have put built-in objects into data.
    can_store_context: bool,
}

impl<'c> BodyReader<'_, 'c> {
    fn nodes(&mut self, nodes: &'c [TemplateNode], around: Enclosing) {
        let optional = Enclosing {
            is_file_optional: true,
            ..around
        };
        for node in nodes {
            match node {
                _ if !self.walk.spend(1) => return,
                TemplateNode::Text(span) => self.plain_text(*span),
                TemplateNode::Action(pipeline) => {
                    // A variable can be tested later.
                    let is_printed = pipeline.variables.is_empty();
                    self.pipeline(pipeline, if is_printed { around } else { optional });
                }
                TemplateNode::If(branch)
                | TemplateNode::With(branch)
                | TemplateNode::Range(branch) => {
                    let is_data = self.pipeline(&branch.pipeline, optional);
                    let tests_files = self.text[branch.pipeline.span.range()].contains(".Files.");
                    let mut inside = if tests_files { optional } else { around };
                    self.nodes(&branch.otherwise, inside);
                    if !matches!(node, TemplateNode::If(_)) {
                        inside.is_dot_data = is_data;
                    }
                    self.nodes(&branch.body, inside);
                }
                TemplateNode::Template {
                    span,
                    name,
                    argument,
                } => {
                    if let Some(argument) = argument {
                        self.pipeline(argument, around);
                    }
                    self.include(name, *span);
                }
                TemplateNode::Break | TemplateNode::Continue => {}
            }
        }
    }

    fn plain_text(&mut self, span: Span) {
        // Notes are prose for a person.
        if self.body.file.path.ends_with("NOTES.txt") || !self.walk.spend(span.len() / 16) {
            return;
        }
        for path in braces::bare_paths(self.text, span).take(MAX_MISTAKES) {
            self.doubt(TemplateMistakeKind::BracesMissing, path);
        }
    }

    /// Returns whether the result is data.
    fn pipeline(&mut self, pipeline: &'c Pipeline, mut around: Enclosing) -> bool {
        let mut names = pipeline.commands.iter().filter_map(|one| function(&one[0]));
        around.is_file_optional |= names.any(|name| FALLBACKS.contains(&name));
        let (mut is_data, mut piped) = (true, None);
        for command in &pipeline.commands {
            is_data &= self.command(command, piped, around);
            piped = Some(&command[..]);
        }
        for variable in &pipeline.variables {
            let name = &self.text[variable.range()];
            *self.data_variables.entry(name).or_insert(name != "$") &= is_data;
        }
        is_data
    }

    /// `piped` is the previous command. Returns whether this one adds only data to its result.
    fn command(
        &mut self,
        command: &'c [Operand],
        piped: Option<&'c [Operand]>,
        around: Enclosing,
    ) -> bool {
        let (head, arguments) = (&command[0], &command[1..]);
        let span = Span {
            end: arguments.last().unwrap_or(head).span.end,
            ..head.span
        };
        let count = arguments.len() + usize::from(piped.is_some());
        let are_data: Vec<_> = std::iter::once((head, count))
            .chain(arguments.iter().map(|operand| (operand, 0)))
            .map(|(operand, count)| self.operand(operand, count, around))
            .collect();
        let literal = |index: usize| string(arguments.get(index)?, self.text);
        match (function(head), literal(0)) {
            (Some("include"), Some(name)) if count == 2 => self.include(name, span),
            (Some("default"), _) if count == 2 => {
                let subject = piped.unwrap_or(&arguments[1..]);
                if self.replaces_false(&arguments[0], subject) {
                    self.doubt(TemplateMistakeKind::DefaultTrue, span);
                }
            }
            (Some("set"), _) => {
                self.can_store_context |= literal(1).is_none_or(|key| built_in(key).is_some())
                    || are_data.get(3) != Some(&true);
            }
            (Some(name), _) if is_mutation(name) => {
                self.can_store_context |= piped.is_some() || are_data.iter().skip(2).any(|is| !is);
            }
            (None, Some(name)) if !around.is_file_optional && self.lacks_file(head, name) => {
                self.doubt(TemplateMistakeKind::FileMissing(name.to_owned()), span);
            }
            _ => {}
        }
        matches!(function(head), Some("include" | "tpl")) || !are_data.contains(&false)
    }

    /// `count` is the number of its arguments. Returns whether it is data.
    fn operand(&mut self, operand: &'c Operand, count: usize, around: Enclosing) -> bool {
        self.walk.spend(2);
        let is_data = match &operand.base {
            OperandBase::Dot => {
                if around.is_dot_data && !self.can_store_context {
                    self.read_from_data(operand);
                }
                around.is_dot_data
            }
            OperandBase::Variable => {
                self.data_variables.get(operand.base_text(self.text)) == Some(&true)
            }
            OperandBase::Pipeline(pipeline) => self.pipeline(pipeline, around),
            OperandBase::Function(function) => {
                if let Err(message) = function.check_count(count)
                    && !operand.has_fields()
                {
                    self.fail(ErrorCause::Template, message, operand.span);
                }
                // These make mappings with any keys.
                let starts = ["dict", "from", "mustFrom"];
                !starts.iter().any(|start| function.name.starts_with(start))
            }
            _ => true,
        };
        // The values of a subchart are below `.Subcharts.name.Values`.
        let mut names = operand.fields(self.text).filter_map(built_in);
        is_data || names.any(|name| name != "Subcharts")
    }

    /// Reports `.Values.name`. `.Values` alone is only empty, and templates test that to tell contexts apart.
    fn read_from_data(&mut self, operand: &Operand) {
        let mut names = operand.fields(self.text);
        if let (Some(name), Some(_)) = (names.next().and_then(built_in), names.next())
            && !self.walk.shadowed.contains(name)
        {
            self.fail(
                ErrorCause::NotRoot(name),
                Error::not_root(name),
                operand.span,
            );
        }
    }

    fn include(&mut self, name: &str, span: Span) {
        match self.walk.definitions.get_mut(name).map(std::mem::take) {
            // Which of several definitions applies depends on the charts that are enabled.
            Some(bodies) if bodies.len() == 1 => self.walk.pending.extend(bodies),
            Some(_) => {}
            // Each file is also a template, under its path.
            None if name.contains("/templates/") => {}
            None if !self.walk.is_complete || self.body.package.is_library() => {}
            None => self.fail(ErrorCause::UndefinedTemplate, Error::undefined(name), span),
        }
    }

    /// Whether `default` gets `true` and a switch. After `quote` or `toString`, `false` is no longer empty.
    fn replaces_false(&self, default: &Operand, subject: &[Operand]) -> bool {
        let written = match subject {
            [only] if only.has_fields() => self.default_value(only),
            [head, ..] if matches!(function(head), Some("index" | "get")) => None,
            _ => return false,
        };
        match (written.map(|value| &value.content), &default.base) {
            (
                None | Some(WrittenContent::Null | WrittenContent::Bool(_)),
                OperandBase::Bool(is),
            ) => *is,
            (Some(WrittenContent::Bool(_)), _) => string(default, self.text) == Some("true"),
            _ => false,
        }
    }

    /// What `values.yaml` has for `.Values.a.b`.
    fn default_value(&self, operand: &Operand) -> Option<&'c WrittenValue> {
        let mut names = operand.fields(self.text);
        names.find(|name| *name == "Values")?;
        let defaults = self.body.package.values.as_ref()?.documents().next()?;
        names.try_fold(defaults, |value, name| {
            self.walk.spend(value.entries().len() / 4);
            value.get(name)
        })
    }

    /// Whether a method reads a file that no chart has. A helper can get the files of another chart.
    fn lacks_file(&self, method: &Operand, name: &str) -> bool {
        let written = &self.text[method.span.range()];
        let reads = [".Files.Get", ".Files.GetBytes", ".Files.Lines"];
        reads.iter().any(|end| written.ends_with(end))
            && !self.body.package.is_library()
            && !self.walk.files.contains(name)
    }

    fn fail(&mut self, cause: ErrorCause, message: String, span: Span) {
        let errors = &mut self.walk.review.errors;
        if self.body.is_maintained && errors.len() < MAX_MISTAKES {
            errors.push(Error::certain(cause, message, self.body.file.at(span)));
        }
    }

    fn doubt(&mut self, kind: TemplateMistakeKind, span: Span) {
        let mistakes = &mut self.walk.review.mistakes;
        if self.body.is_maintained && mistakes.len() < MAX_MISTAKES {
            mistakes.push(TemplateMistake {
                kind,
                place: self.body.file.at(span),
                value: None,
            });
        }
    }
}

fn function(operand: &Operand) -> Option<&'static str> {
    match operand.base {
        OperandBase::Function(function) if !operand.has_fields() => Some(function.name),
        _ => None,
    }
}

fn string<'c>(operand: &'c Operand, text: &'c str) -> Option<&'c str> {
    match &operand.base {
        OperandBase::Str(decoded) => decoded.as_deref().or(text.get(operand.inner().range())),
        _ => None,
    }
}
