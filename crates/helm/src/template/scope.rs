//! The variables of a running template, and the position of its failure.

use seaworthy_base::span::Span;

use super::{GoValue, Operand, OperandBase, ParsedTemplate, TextSource};
use crate::{ErrorCause, ErrorKind};

/// Upper limit for the steps of an [`ExecError`].
const MAX_TRACE: usize = 12;

/// Why a template stopped.
pub(crate) struct ExecError {
    pub kind: ErrorKind,
    pub cause: ErrorCause,
    pub message: String,
    /// The value that caused it, if there is one.
    pub value: TextSource,
    /// The failing expression, then the calls that led to it.
    pub trace: Vec<TraceStep>,
}

impl ExecError {
    pub(super) fn because(mut self: Box<Self>, cause: ErrorCause) -> Box<Self> {
        self.cause = cause;
        self
    }
}

/// The name, if it is that of an object in the root context.
pub(crate) fn built_in(name: &str) -> Option<&'static str> {
    let all = "Values Release Chart Files Capabilities Template Subcharts";
    let is_capital = name.starts_with(|first: char| first.is_ascii_uppercase());
    is_capital.then(|| all.split(' ').find(|known| *known == name))?
}

pub(crate) struct TraceStep {
    pub source: TextSource,
    /// `file:line:column` as Go counts. Empty for the action `template`, which Go leaves out.
    pub position: String,
    /// `executing "name" at <expression>`.
    pub context: String,
}

pub(super) type Executed<T> = Result<T, Box<ExecError>>;

/// One running template.
pub(super) struct RunningTemplate<'s, 'a> {
    pub unit: &'s ParsedTemplate<'a>,
    pub root: GoValue<'a>,
    pub variables: Vec<(&'a str, GoValue<'a>)>,
    pub name: &'s str,
    pub frame: u32,
}

impl<'a> RunningTemplate<'_, 'a> {
    pub(super) fn slice(&self, span: Span) -> &'a str {
        &self.unit.text.text[span.range()]
    }

    pub(super) fn source(&self, span: Span) -> TextSource {
        self.unit.text.source_of(span.range())
    }

    pub(super) fn variable(&mut self, span: Span) -> Executed<&mut GoValue<'a>> {
        let name = self.slice(span);
        match self.variables.iter().rposition(|(known, _)| *known == name) {
            Some(at) => Ok(&mut self.variables[at].1),
            None if name == "$" => Ok(&mut self.root),
            None => Err(self.fail(span, format!("undefined variable: {name}"))),
        }
    }

    #[cold]
    pub(super) fn fail(&self, span: Span, message: impl Into<String>) -> Box<ExecError> {
        Box::new(ExecError {
            kind: ErrorKind::Execution,
            cause: ErrorCause::Other,
            message: message.into(),
            value: TextSource::default(),
            trace: vec![self.step(span)],
        })
    }

    /// Why the fields of an operand cannot be read from `base`, if it was taken for the root context.
    #[cold]
    pub(super) fn wrong_context(&self, operand: &Operand, base: GoValue<'a>) -> ErrorCause {
        let text = self.unit.text.text;
        let has =
            |value: GoValue<'a>, name| value.as_map().is_some_and(|map| map.get(name).is_some());
        let is_context = matches!(operand.base, OperandBase::Dot) || operand.base_text(text) == "$";
        match operand.fields(text).next().and_then(built_in) {
            Some(name) if is_context && !has(base, name) && has(self.root, name) => {
                ErrorCause::NotRoot(name)
            }
            Some(name) if is_context && !has(base, name) => ErrorCause::RootNotPassed(name),
            _ => ErrorCause::Other,
        }
    }

    /// Adds this call to the trace of a failure inside it.
    #[cold]
    pub(super) fn called(
        &self,
        span: Span,
        caller: &str,
        mut failure: Box<ExecError>,
    ) -> Box<ExecError> {
        if failure.trace.len() >= MAX_TRACE && self.frame != 0 {
            return failure;
        }
        let mut step = self.step(span);
        step.context = format!("{}: error calling {caller}", step.context);
        if caller.is_empty() {
            step.position.clear();
        }
        failure.trace.push(step);
        failure
    }

    fn step(&self, span: Span) -> TraceStep {
        let expression = self.slice(span);
        // Go places a chain of fields at its second element.
        let second = expression
            .strip_prefix(['.', '$'])
            .and_then(|rest| rest.split(' ').next()?.find('.'));
        let before = &self.unit.text.text[..span.start as usize + second.map_or(0, |at| at + 1)];
        let (line, column) = (
            before.matches('\n').count() + 1,
            before.rsplit('\n').next().map_or(0, str::len),
        );
        TraceStep {
            source: self.source(span),
            position: format!("{}:{line}:{column}", self.unit.name),
            context: format!("executing {:?} at <{expression}>", self.name),
        }
    }
}
