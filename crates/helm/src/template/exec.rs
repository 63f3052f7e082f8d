//! Executes templates: text, control structures, `include` and `tpl`.

use std::collections::BTreeSet;
use std::rc::Rc;
use std::sync::Arc;

use rustc_hash::FxHashMap;
use seaworthy_base::span::Span;

use super::format;
use super::functions::{Dialect, Effects};
use super::heap::Heap;
use super::parse::{SyntaxError, parse};
use super::scope::{Executed, RunningTemplate};
use super::syntax::{Branch, Pipeline, Template, TemplateNode};
use super::text::{SourceRole, TextBuilder, TextSource, TracedText, to_bytes};
use super::value::{GoData, GoValue};
use super::variation::{Variation, are_blank};
use crate::{ErrorCause, ErrorKind};

/// Upper limit for nested blocks, pipelines and calls together. Helm allows 1,000 nested includes.
const MAX_DEPTH: usize = 5000;
const NO_VALUE: &str = "<no value>";

/// A parsed text: a file, or the argument of `tpl`.
pub(crate) struct ParsedTemplate<'a> {
    pub name: &'a str,
    pub text: TracedText<'a>,
    pub template: Arc<Template>,
}

/// An action or call through which text was printed. Frames are numbered from 1.
#[derive(Clone, Copy)]
pub(crate) struct CallFrame {
    pub source: TextSource,
    /// The enclosing call; 0 for none.
    pub parent: u32,
}

/// A unit and one of its definitions, or its body.
type NamedTemplate<'a> = (Rc<ParsedTemplate<'a>>, Option<usize>);

/// A set of templates and the state of their execution.
pub(crate) struct Executor<'a> {
    pub frames: Vec<CallFrame>,
    pub effects: Effects,
    /// Whether an undefined template yields a placeholder, because a dependency is missing.
    pub has_missing_templates: bool,
    /// Whether a failing `required` yields a placeholder.
    pub skips_required: bool,
    pub missing_key_is_error: bool,
    /// How often a placeholder was made, or a branch was skipped because of one.
    pub unknowns: usize,
    /// Whether a value with `${` has a variable that only the cluster knows.
    pub has_variables: bool,
    /// The first expression whose outcome might differ in a real installation, and change more than characters.
    pub undecided: Option<TextSource>,
    /// The offsets of all such expressions in the file that is executed.
    pub holes: BTreeSet<u32>,
    /// How many of those decisions matter for what is executed now.
    pub(super) guesses: usize,
    /// Set to record what the templates read.
    pub trace: Option<Box<super::Trace>>,
    /// How often a map was changed.
    pub(super) mutations: usize,
    pub(super) heap: &'a Heap,
    pub(super) dialect: Dialect,
    pub(super) depth: usize,
    named: FxHashMap<&'a str, NamedTemplate<'a>>,
}

#[derive(PartialEq)]
enum Flow {
    Next,
    Break,
    Continue,
}

impl<'a> Executor<'a> {
    pub(crate) fn new(heap: &'a Heap, dialect: Dialect) -> Self {
        Self {
            frames: Vec::new(),
            effects: Effects::default(),
            has_missing_templates: false,
            skips_required: false,
            missing_key_is_error: false,
            unknowns: 0,
            has_variables: false,
            undecided: None,
            holes: BTreeSet::new(),
            guesses: 0,
            trace: None,
            mutations: 0,
            heap,
            dialect,
            depth: 0,
            named: FxHashMap::default(),
        }
    }

    /// Adds a unit and its definitions, which replace earlier ones of the same name.
    pub(crate) fn add(&mut self, unit: ParsedTemplate<'a>) -> Result<(), SyntaxError> {
        let mut calls = unit.template.dialect_calls.iter();
        if let Some((span, function)) =
            calls.find(|(_, function)| function.dialect != Some(self.dialect))
        {
            return Err(SyntaxError::new(
                *span,
                format!("function {:?} not defined", function.name),
            ));
        }
        let unit = Rc::new(unit);
        for (index, definition) in unit.template.definitions.iter().enumerate() {
            // In Go's `text/template`, a definition with only white space does not replace an existing one.
            if self.heap.spend(4)
                && !(definition.is_blank && self.named.contains_key(&*definition.name))
            {
                self.named.insert(
                    self.heap.alloc_str(&definition.name),
                    (unit.clone(), Some(index)),
                );
            }
        }
        self.named.insert(unit.name, (unit, None));
        Ok(())
    }

    /// Executes a unit that was added.
    pub(crate) fn execute(&mut self, name: &str, dot: GoValue<'a>) -> Executed<TextBuilder> {
        (self.depth, self.guesses) = (0, 0);
        self.holes.clear();
        self.heap.variation.take();
        let out = self.run(name, dot, 0)?;
        Ok(if self.dialect == Dialect::ArgoCd {
            out
        } else {
            without_no_value(out)
        })
    }

    fn run(&mut self, name: &str, dot: GoValue<'a>, frame: u32) -> Executed<TextBuilder> {
        let mut out = TextBuilder::default();
        if let Some((unit, index)) = self.named.get(name).cloned() {
            let body = index.map_or(&unit.template.body, |index| {
                &unit.template.definitions[index].body
            });
            let dot = if dot.is_nil() {
                GoData::Invalid.at(dot.source)
            } else {
                dot
            };
            let mut scope = RunningTemplate {
                unit: &unit,
                root: dot,
                variables: Vec::new(),
                name,
                frame,
            };
            self.nodes(&mut scope, body, dot, &mut out)?;
        }
        Ok(out)
    }

    pub(super) fn unknown(&mut self, source: TextSource) -> GoValue<'a> {
        self.unknowns += 1;
        self.heap
            .str(crate::UNKNOWN, source.with_role(SourceRole::Gap))
    }

    fn frame(&mut self, scope: &RunningTemplate<'_, 'a>, span: Span) -> u32 {
        self.heap.spend(4);
        self.frames.push(CallFrame {
            source: scope.source(span),
            parent: scope.frame,
        });
        self.frames.len() as u32
    }

    pub(super) fn check_limits(&self, scope: &RunningTemplate<'_, 'a>, span: Span) -> Executed<()> {
        if self.depth > MAX_DEPTH {
            let failure = scope.fail(span, "templates include each other without end");
            return Err(failure.because(ErrorCause::Template));
        }
        if self.heap.spend(1) {
            return Ok(());
        }
        let mut failure = scope.fail(span, crate::error::OVER_LIMIT);
        failure.kind = ErrorKind::Limit;
        Err(failure)
    }

    /// Runs a named template for `include` or `template`; `caller` is empty for the latter.
    pub(super) fn include(
        &mut self,
        scope: &RunningTemplate<'_, 'a>,
        span: Span,
        caller: &str,
        name: &str,
        dot: GoValue<'a>,
    ) -> Executed<GoValue<'a>> {
        if !self.named.contains_key(name) {
            return match caller {
                _ if self.has_missing_templates => Ok(self.unknown(scope.source(span))),
                "" => Err(scope.fail(span, format!("template {name:?} not defined"))),
                _ => Err(scope.fail(span, format!("error calling include: template: no template {name:?} associated with template \"gotpl\""))),
            }
            .map_err(|failure| failure.because(ErrorCause::UndefinedTemplate));
        }
        self.check_limits(scope, span)?;
        let (frame, unknowns) = (self.frame(scope, span), self.unknowns);
        let out = self
            .run(name, dot, frame)
            .map_err(|failure| scope.called(span, caller, failure))?;
        // A name or a condition that depends on something unknown is unknown as a whole.
        if self.unknowns > unknowns && !out.text.contains('\n') {
            return Ok(self.unknown(scope.source(span)));
        }
        Ok(self.heap.text(&if caller == "tpl" {
            without_no_value(out)
        } else {
            out
        }))
    }

    pub(super) fn tpl(
        &mut self,
        scope: &RunningTemplate<'_, 'a>,
        span: Span,
        source: GoValue<'a>,
        dot: GoValue<'a>,
    ) -> Executed<GoValue<'a>> {
        let text = source.as_text().unwrap_or_default();
        if !text.text.contains("{{") && !text.text.contains(NO_VALUE) {
            return Ok(source);
        }
        // The syntax tree takes far more memory than the text.
        self.heap
            .spend(32 + text.text.len() / 2 + 16 * text.text.matches("{{").count());
        self.check_limits(scope, span)?;
        let invalid = |error: SyntaxError| {
            let mut failure = scope.fail(
                span,
                format!(
                    "error calling tpl: cannot parse template: {}",
                    error.message
                ),
            );
            failure.value = text.source_of(error.opened.unwrap_or(error.span).range());
            // Text without a source can be what `printf` made of a missing value.
            match failure.value.role {
                SourceRole::None => failure,
                _ => failure.because(ErrorCause::Template),
            }
        };
        let template = Arc::new(parse(text.text).map_err(invalid)?);
        // Its definitions are visible only inside it.
        let outer = (!template.definitions.is_empty() && self.heap.spend(4 * self.named.len()))
            .then(|| self.named.clone());
        self.add(ParsedTemplate {
            name: "gotpl",
            text,
            template,
        })
        .map_err(invalid)?;
        let result = self.include(scope, span, "tpl", "gotpl", dot);
        if let Some(outer) = outer {
            self.named = outer;
        }
        result
    }

    fn nodes(
        &mut self,
        scope: &mut RunningTemplate<'_, 'a>,
        nodes: &[TemplateNode],
        dot: GoValue<'a>,
        out: &mut TextBuilder,
    ) -> Executed<Flow> {
        self.depth += 1;
        let mut flow = Flow::Next;
        for (index, node) in nodes.iter().enumerate() {
            match node {
                TemplateNode::Text(span) => {
                    let text = &scope.unit.text;
                    self.write(
                        out,
                        &text.text[span.range()],
                        text,
                        span.start as usize,
                        scope.frame,
                    );
                }
                TemplateNode::Action(pipeline) => self.action(scope, pipeline, dot, out)?,
                TemplateNode::If(branch)
                | TemplateNode::With(branch)
                | TemplateNode::Range(branch) => {
                    let outer = scope.variables.len();
                    let value = self.pipeline(scope, &branch.pipeline, dot)?;
                    // If the whole file is optional and is rendered, no other outcome has anything to check.
                    let is_whole_file = value.varies()
                        && self.depth == 1
                        && matches!(node, TemplateNode::If(_))
                        && value.is_true()
                        && out.text.trim().is_empty()
                        && are_blank(&branch.otherwise, scope)
                        && are_blank(&nodes[index + 1..], scope);
                    let mutations = self.mutations;
                    self.guesses += usize::from(value.varies());
                    if self.trace.is_some() && !value.is_unknown() {
                        self.trace_branch(scope.source(branch.pipeline.span), value.is_true());
                    }
                    flow = match node {
                        _ if value.is_unknown() => {
                            self.unknowns += 1;
                            Flow::Next
                        }
                        TemplateNode::Range(_) => self.range(scope, branch, value, dot, out)?,
                        _ if !value.is_true() => self.nodes(scope, &branch.otherwise, dot, out)?,
                        TemplateNode::With(_) => self.nodes(scope, &branch.body, value, out)?,
                        _ => self.nodes(scope, &branch.body, dot, out)?,
                    };
                    if value.varies() && !(is_whole_file && self.mutations == mutations) {
                        self.undecided_at(scope, branch.pipeline.span);
                    }
                    if value.varies() {
                        self.end_guess(branch, mutations);
                    }
                    scope.variables.truncate(outer);
                }
                TemplateNode::Template {
                    span,
                    name,
                    argument,
                } => {
                    let unknowns = self.unknowns;
                    let argument = argument
                        .as_ref()
                        .map(|argument| self.pipeline(scope, argument, dot))
                        .transpose()?;
                    let text = self
                        .include(scope, *span, "", name, argument.unwrap_or_default())?
                        .as_text()
                        .unwrap_or_default();
                    if self.unknowns > unknowns {
                        self.note_unknown(scope, None, out);
                        self.undecided_at(scope, *span);
                    }
                    self.write(out, text.text, &text, 0, scope.frame);
                }
                TemplateNode::Break => flow = Flow::Break,
                TemplateNode::Continue => flow = Flow::Continue,
            }
            if flow != Flow::Next {
                break;
            }
        }
        self.depth -= 1;
        Ok(flow)
    }

    fn write(
        &self,
        out: &mut TextBuilder,
        part: &str,
        model: &TracedText<'_>,
        start: usize,
        frame: u32,
    ) {
        let before = out.size();
        out.push_like(part, model, start, frame);
        self.heap.spend_bytes(if out.is_full() {
            usize::MAX
        } else {
            out.size() - before
        });
    }

    fn action(
        &mut self,
        scope: &mut RunningTemplate<'_, 'a>,
        pipeline: &Pipeline,
        dot: GoValue<'a>,
        out: &mut TextBuilder,
    ) -> Executed<()> {
        let unknowns = self.unknowns;
        let value = self.pipeline(scope, pipeline, dot)?;
        if self.unknowns > unknowns {
            self.note_unknown(scope, Some(pipeline), out);
        }
        let outer = self.heap.variation.take();
        if pipeline.variables.is_empty() && self.heap.spend_walk(value, 0) {
            if self.heap.variation.get() == Variation::Any {
                self.undecided_at(scope, pipeline.span);
            }
            let text = if value.is_nil() {
                TracedText::new(NO_VALUE, value.source.derived())
            } else {
                format::display(self.heap, value)
            };
            let frame = self.frame(scope, pipeline.span);
            self.write(out, text.text, &text, 0, frame);
        }
        self.heap.vary(outer);
        self.check_limits(scope, pipeline.span)
    }

    fn range(
        &mut self,
        scope: &mut RunningTemplate<'_, 'a>,
        branch: &Branch,
        over: GoValue<'a>,
        dot: GoValue<'a>,
        out: &mut TextBuilder,
    ) -> Executed<Flow> {
        let (heap, pipeline) = (self.heap, &branch.pipeline);
        let indexes = (0..).map(|index| GoValue::from(GoData::Int(index)));
        let items: Box<dyn Iterator<Item = (GoValue<'a>, GoValue<'a>)>> = match over.data {
            GoData::Nil | GoData::Invalid => Box::new(std::iter::empty()),
            GoData::List(list) => Box::new(indexes.zip(list.items.iter().copied())),
            GoData::Bytes(bytes) if heap.spend_bytes(bytes.text.len()) => Box::new(
                indexes.zip(
                    to_bytes(bytes.text)
                        .into_owned()
                        .into_iter()
                        .map(|byte| GoData::Int(byte.into()).into()),
                ),
            ),
            GoData::Map(map) if over.as_map().is_some() => Box::new(
                map.snapshot()
                    .into_iter()
                    .map(|entry| (heap.str(entry.key, entry.key_source), entry.value)),
            ),
            // Go's `range` also counts up to an integer, but then allows only one variable.
            GoData::Int(count) | GoData::Int64(count) if pipeline.variables.len() < 2 => Box::new(
                indexes
                    .take(count.max(0) as usize)
                    .map(|index| (index, index)),
            ),
            _ => {
                let shown = if heap.spend_walk(over, 0) {
                    format::display(heap, over).text
                } else {
                    ""
                };
                let mut failure =
                    scope.fail(pipeline.span, format!("range can't iterate over {shown}"));
                failure.value = over.source;
                return Err(failure);
            }
        };
        let (outer, mut is_empty) = (scope.variables.len(), true);
        for (key, item) in items {
            is_empty = false;
            self.check_limits(scope, pipeline.span)?;
            let values = &[key, item][2 - pipeline.variables.len()..];
            for (variable, value) in pipeline.variables.iter().zip(values) {
                *scope.variable(*variable)? = *value;
            }
            let flow = self.nodes(scope, &branch.body, item, out)?;
            scope.variables.truncate(outer);
            if flow == Flow::Break {
                break;
            }
        }
        if is_empty {
            self.nodes(scope, &branch.otherwise, dot, out)
        } else {
            Ok(Flow::Next)
        }
    }
}

/// Helm deletes this text from the output of each file and each `tpl`.
fn without_no_value(out: TextBuilder) -> TextBuilder {
    if !out.text.contains(NO_VALUE) {
        return out;
    }
    TextBuilder::without(
        &out.as_text(),
        out.text
            .match_indices(NO_VALUE)
            .map(|(at, found)| at..at + found.len()),
    )
}
