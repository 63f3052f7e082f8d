//! Evaluates pipelines: operands, fields, and calls with Go's checks of their arguments.

use seaworthy_base::span::Span;

use super::exec::Executor;
use super::functions::{Call, Dialect, Function, method};
use super::scope::{Executed, RunningTemplate};
use super::syntax::{Operand, OperandBase, Pipeline};
use super::value::{GoData, GoValue, ListKind, MapKind};
use super::variation::{self, Variation};
use crate::{ErrorCause, ErrorKind};

/// The steps of calling a function, without those of its arguments and its work.
const CALL_STEPS: usize = 4;

/// An operand with what it is applied to.
#[derive(Clone, Copy)]
struct TemplateCommand<'c, 'a> {
    head: &'c Operand,
    arguments: &'c [Operand],
    /// The result of the previous command.
    piped: Option<GoValue<'a>>,
    dot: GoValue<'a>,
}

impl<'c, 'a> TemplateCommand<'c, 'a> {
    fn bare(head: &'c Operand, dot: GoValue<'a>) -> Self {
        Self {
            head,
            arguments: &[],
            piped: None,
            dot,
        }
    }

    fn count(&self) -> usize {
        self.arguments.len() + usize::from(self.piped.is_some())
    }

    fn last(&self) -> Span {
        self.arguments.last().unwrap_or(self.head).span
    }

    fn span(&self) -> Span {
        Span {
            start: self.head.span.start,
            end: self.last().end,
        }
    }
}

impl<'a> Executor<'a> {
    pub(super) fn pipeline(
        &mut self,
        scope: &mut RunningTemplate<'_, 'a>,
        pipeline: &Pipeline,
        dot: GoValue<'a>,
    ) -> Executed<GoValue<'a>> {
        self.depth += 1;
        self.check_limits(scope, pipeline.span)?;
        let first_read = self.trace.as_ref().map_or(0, |trace| trace.reads.len());
        let mut piped = None;
        for (head, arguments) in pipeline
            .commands
            .iter()
            .filter_map(|command| command.split_first())
        {
            if matches!(head.base, OperandBase::Nil) {
                return Err(scope.fail(head.span, "nil is not a command"));
            }
            let value = self.command(
                scope,
                &TemplateCommand {
                    head,
                    arguments,
                    piped,
                    dot,
                },
            )?;
            // Go's `evalPipeline` unwraps each result from its interface, which turns nil into the invalid `reflect.Value`.
            piped = Some(if value.is_nil() {
                GoData::Invalid.at(value.source)
            } else {
                value
            });
        }
        let value = piped.unwrap_or_default();
        for variable in &pipeline.variables {
            self.trace_assignment(scope, *variable, first_read);
            if pipeline.is_assignment {
                *scope.variable(*variable)? = value;
            } else {
                scope.variables.push((scope.slice(*variable), value));
            }
        }
        self.depth -= 1;
        Ok(value)
    }

    /// Evaluates a command. Its result varies as much as anything that it reads.
    fn command(
        &mut self,
        scope: &mut RunningTemplate<'_, 'a>,
        command: &TemplateCommand<'_, 'a>,
    ) -> Executed<GoValue<'a>> {
        let outer = self
            .heap
            .variation
            .replace(command.piped.unwrap_or_default().source.variation);
        let mut value = self.evaluate(scope, command)?;
        self.read(value);
        value.source.variation = self.heap.variation.get();
        self.heap.vary(outer);
        Ok(value)
    }

    fn evaluate(
        &mut self,
        scope: &mut RunningTemplate<'_, 'a>,
        command: &TemplateCommand<'_, 'a>,
    ) -> Executed<GoValue<'a>> {
        let (head, dot) = (command.head, command.dot);
        self.heap
            .spend_bytes(scope.variables.len() + (head.span.end - head.base_end) as usize);
        let base = match &head.base {
            OperandBase::Function(function) if !head.has_fields() => {
                return self.call(scope, function, None, command);
            }
            OperandBase::Function(function) => {
                self.call(scope, function, None, &TemplateCommand::bare(head, dot))?
            }
            OperandBase::Dot => dot,
            OperandBase::Variable => *scope.variable(Span {
                end: head.base_end,
                ..head.span
            })?,
            OperandBase::Pipeline(pipeline) => self.pipeline(scope, pipeline, dot)?,
            OperandBase::Nil => GoData::Invalid.at(scope.source(head.span)),
            OperandBase::Bool(value) => GoData::Bool(*value).at(scope.source(head.span)),
            OperandBase::Int(value) => GoData::Int(*value).at(scope.source(head.span)),
            OperandBase::Float(value) => GoData::Float(*value).at(scope.source(head.span)),
            OperandBase::Str(None) if head.span.len() > 2 => {
                self.heap.slice(&scope.unit.text, head.inner().range())
            }
            OperandBase::Str(text) => self.heap.str(
                self.heap.alloc_str(text.as_deref().unwrap_or_default()),
                scope.source(head.span),
            ),
        };
        if head.has_fields() {
            if self.trace.is_some() {
                self.trace_fields(
                    scope.source(head.span),
                    base,
                    head.fields(scope.unit.text.text),
                );
            }
            return self.fields(scope, base, command);
        }
        if matches!(head.base, OperandBase::Variable) {
            self.trace_variable(scope, head.span);
        }
        if command.count() > 0 {
            return Err(scope.fail(
                head.span,
                format!(
                    "can't give argument to non-function {}",
                    scope.slice(head.span)
                ),
            ));
        }
        Ok(base)
    }

    fn fields(
        &mut self,
        scope: &mut RunningTemplate<'_, 'a>,
        mut value: GoValue<'a>,
        command: &TemplateCommand<'_, 'a>,
    ) -> Executed<GoValue<'a>> {
        let (span, bare) = (
            command.head.span,
            TemplateCommand::bare(command.head, command.dot),
        );
        let base = value;
        let mut names = command
            .head
            .fields(scope.unit.text.text)
            .enumerate()
            .peekable();
        while let Some((index, name)) = names.next() {
            self.read(value);
            let command = if names.peek().is_some() {
                &bare
            } else {
                command
            };
            if let Some(function) = method(&value, name) {
                value = self.call(scope, function, Some(value), command)?;
                continue;
            }
            let no_field = || {
                format!(
                    "can't evaluate field {name} in type {}",
                    if index == 0 {
                        value.type_name()
                    } else {
                        "interface {}"
                    }
                )
            };
            let found = match value.data {
                _ if value.is_unknown() => Ok(self.unknown(value.source)),
                // Go's `evalField` returns an invalid receiver without an error, so `(.a).b` succeeds where `.a.b` fails.
                GoData::Invalid => Ok(value),
                GoData::Nil => Err(format!("nil pointer evaluating interface {{}}.{name}")),
                GoData::Map(_) if command.count() > 0 => {
                    Err(format!("{name} is not a method but has arguments"))
                }
                GoData::Map(map) => match map.get(name) {
                    Some(found) => Ok(found),
                    None if value.as_map().is_none() => Err(no_field()),
                    None if map.is_incomplete.get() => Ok(self.unknown(scope.source(span))),
                    None if self.missing_key_is_error => {
                        Err(format!("map has no entry for key {name:?}"))
                    }
                    None if self.dialect == Dialect::ArgoCd => Ok(GoData::Invalid.into()),
                    // Helm sets `missingkey=zero`. Argo CD keeps Go's default, which returns the invalid value.
                    None => Ok(map.zero()),
                },
                _ => Err(no_field()),
            };
            value = found.map_err(|message| {
                let mut failure = scope.fail(span, message);
                failure.value = value.source;
                failure.because(scope.wrong_context(command.head, base))
            })?;
        }
        Ok(value)
    }

    /// Calls a function, or a method with its receiver as the first argument.
    fn call(
        &mut self,
        scope: &mut RunningTemplate<'_, 'a>,
        function: &Function,
        receiver: Option<GoValue<'a>>,
        command: &TemplateCommand<'_, 'a>,
    ) -> Executed<GoValue<'a>> {
        let (name, span) = (function.name, command.span());
        function.check_count(command.count()).map_err(|message| {
            scope
                .fail(command.head.span, message)
                .because(ErrorCause::Template)
        })?;
        if matches!(name, "and" | "or") {
            return self.short_circuit(scope, name == "or", command);
        }
        self.heap.spend(CALL_STEPS);
        let mut args = Vec::with_capacity(command.count() + 1);
        args.extend(receiver);
        for (index, operand) in command.arguments.iter().enumerate() {
            let value = self.command(scope, &TemplateCommand::bare(operand, command.dot))?;
            let parameter = function.parameter(index);
            let value = constant(parameter, operand, scope.slice(operand.span), value)
                .map_err(|message| scope.fail(operand.span, message))?;
            args.push(self.argument(scope, operand.span, parameter, value)?);
        }
        if let Some(value) = command.piped {
            // Go reports a piped value of the wrong type at the last written argument.
            args.push(self.argument(
                scope,
                command.last(),
                function.parameter(command.arguments.len()),
                value,
            )?);
        }
        self.check_limits(scope, span)?;
        if matches!(name, "include" | "tpl") && args[0].varies() {
            self.guesses += 1;
            self.undecided_at(scope, span);
        }
        match name {
            "include" => {
                return self.include(
                    scope,
                    span,
                    name,
                    args[0].as_str().unwrap_or_default(),
                    args[1],
                );
            }
            "tpl" => return self.tpl(scope, span, args[0], args[1]),
            _ => {}
        }
        let site = scope.source(span);
        if self.trace.is_some() {
            self.trace_call(site, name, &args);
        }
        let result = (function.run)(&Call {
            heap: self.heap,
            effects: &self.effects,
            args: &args,
            site,
        });
        self.check_limits(scope, span)?;
        let variation = variation::call_variation(name, &args, self.heap.variation.get());
        self.heap.vary(variation);
        if variation::is_mutation(name) {
            self.mutations += 1;
            // The value of `set` carries its variation into the map.
            if args[1..]
                .iter()
                .take(if name == "set" { 1 } else { usize::MAX })
                .any(GoValue::varies)
            {
                self.guesses += 1;
                self.undecided_at(scope, span);
            }
        }
        match result {
            Ok(value) => Ok(value),
            Err(_) if name == "required" && self.skips_required => Ok(self.unknown(site)),
            Err(message) => {
                let is_deliberate = matches!(name, "required" | "fail");
                let mut failure = scope.fail(
                    span,
                    if is_deliberate {
                        message
                    } else {
                        format!("error calling {name}: {message}")
                    },
                );
                failure.value = args
                    .iter()
                    .map(|arg| arg.source)
                    .max_by_key(|source| source.role)
                    .unwrap_or_default();
                if is_deliberate {
                    failure.kind = ErrorKind::Required;
                }
                Err(failure)
            }
        }
    }

    fn short_circuit(
        &mut self,
        scope: &mut RunningTemplate<'_, 'a>,
        stop_at: bool,
        command: &TemplateCommand<'_, 'a>,
    ) -> Executed<GoValue<'a>> {
        let mut value = GoValue::default();
        for (index, operand) in command.arguments.iter().enumerate() {
            let is_guess = self.heap.variation.get() != Variation::None;
            value = self
                .command(scope, &TemplateCommand::bare(operand, command.dot))
                .inspect_err(|_| self.guesses += usize::from(is_guess))?;
            if value.varies() && index + 1 < command.count() {
                self.heap.vary(Variation::Any);
                // A later operand can change a map.
                let mut later = command.arguments[index + 1..].iter();
                if later.any(|operand| matches!(operand.base, OperandBase::Pipeline(_))) {
                    self.undecided_at(scope, command.span());
                }
            }
            if value.is_true() == stop_at || value.is_unknown() {
                return Ok(value);
            }
        }
        Ok(command.piped.unwrap_or(value))
    }

    /// Checks the type of an argument, and pays for reading it.
    fn argument(
        &self,
        scope: &RunningTemplate<'_, 'a>,
        span: Span,
        parameter: u8,
        value: GoValue<'a>,
    ) -> Executed<GoValue<'a>> {
        if parameter == b'd' || matches!(value.data, GoData::Str(_) | GoData::Bytes(_)) {
            self.heap.spend_walk(value, 0);
        }
        let expected = Function::type_name(parameter);
        let message = match (parameter, value.data) {
            (b'a' | b'd', GoData::Invalid) => return Ok(GoData::Nil.at(value.source)),
            (b'a' | b'd', _) | (b's', GoData::Str(_)) => return Ok(value),
            // Go's `validateType` turns a missing value into the nil map or nil slice of the parameter.
            (b'm', GoData::Invalid) => return Ok(self.heap.map(MapKind::Nil, []).into()),
            (b'l', GoData::Invalid) => return Ok(self.heap.list(ListKind::Nil, []).into()),
            (b'm', GoData::Map(map)) if matches!(map.kind.get(), MapKind::Values(_)) => {
                return Ok(value);
            }
            _ if value.type_name() == expected => return Ok(value),
            (_, GoData::Invalid) => format!("invalid value; expected {expected}"),
            (_, GoData::Nil) => {
                format!("wrong type for value; expected {expected}; got interface {{}}")
            }
            _ => format!(
                "wrong type for value; expected {expected}; got {}",
                value.type_name()
            ),
        };
        let mut failure = scope.fail(span, message);
        failure.value = value.source;
        Err(failure)
    }
}

/// Converts a literal to the type of its parameter, as Go does with untyped constants.
fn constant<'a>(
    parameter: u8,
    operand: &Operand,
    text: &str,
    value: GoValue<'a>,
) -> Result<GoValue<'a>, String> {
    match (parameter, &operand.base) {
        (b'a' | b'd', _)
        | (
            _,
            OperandBase::Dot
            | OperandBase::Variable
            | OperandBase::Function(_)
            | OperandBase::Pipeline(_),
        )
        | (b's', OperandBase::Str(_))
        | (b'i', OperandBase::Int(_))
        | (b'f', OperandBase::Float(_))
        | (b'b', OperandBase::Bool(_))
        | (b'm' | b'l', OperandBase::Nil) => Ok(value),
        (b'i', OperandBase::Float(number)) if number.fract() == 0.0 => {
            Ok(GoData::Int(*number as i64).at(value.source))
        }
        (b'f', OperandBase::Int(number)) => Ok(GoData::Float(*number as f64).at(value.source)),
        (_, OperandBase::Nil) => Err(format!(
            "cannot assign nil to {}",
            Function::type_name(parameter)
        )),
        (b'i', _) => Err(format!("expected integer; found {text}")),
        (b's' | b'b' | b'f', _) => Err(format!(
            "expected {}; found {text}",
            Function::type_name(parameter)
        )),
        _ => Err(format!(
            "can't handle {text} for arg of type {}",
            Function::type_name(parameter)
        )),
    }
}
