//! From the text of a template to its syntax tree, following Go's `text/template/parse`.

use std::mem;

use rustc_hash::FxHashSet;
use seaworthy_base::span::Span;

use super::functions::Function;
use super::lex::{self, SPACES, Token, TokenKind};
use super::syntax::{
    Branch, Operand, OperandBase, Pipeline, Template, TemplateDefinition, TemplateNode,
};

/// Upper limit for nested blocks and parentheses. Each `else if` counts as a level.
const MAX_NESTING: usize = 400;
/// Upper limit for the variables in scope, which are searched one by one.
const MAX_VARIABLES: usize = 2000;

#[derive(Clone, Debug)]
pub(crate) struct SyntaxError {
    pub span: Span,
    pub message: String,
    /// The block that is not closed.
    pub opened: Option<Span>,
}

impl SyntaxError {
    pub(crate) fn new(span: Span, message: impl Into<String>) -> Self {
        Self {
            span,
            message: message.into(),
            opened: None,
        }
    }
}

type Parsed<T> = Result<T, SyntaxError>;

pub(crate) fn parse(text: &str) -> Parsed<Template> {
    parse_with(text, false).map(|(template, _)| template)
}

/// Parses the template of another program, and also returns the names of its unknown functions.
pub(crate) fn parse_foreign(text: &str) -> Parsed<(Template, Vec<Span>)> {
    parse_with(text, true)
}

fn parse_with(text: &str, is_foreign: bool) -> Parsed<(Template, Vec<Span>)> {
    let mut parser = TemplateParser {
        text,
        is_foreign,
        at: text.len() - text.trim_start_matches('\u{feff}').len(),
        ..TemplateParser::default()
    };
    match parser.list()? {
        (body, None) => {
            parser.template.body = body;
            Ok((parser.template, parser.unknown_functions))
        }
        (_, Some(end)) => Err(SyntaxError::new(
            end,
            format!("unexpected {{{{{}}}}}", &text[end.range()]),
        )),
    }
}

#[derive(Default)]
struct TemplateParser<'t> {
    text: &'t str,
    at: usize,
    peeked: Option<Token>,
    template: Template,
    defined: FxHashSet<Box<str>>,
    variables: Vec<&'t str>,
    nesting: usize,
    loops: usize,
    is_foreign: bool,
    unknown_functions: Vec<Span>,
}

impl<'t> TemplateParser<'t> {
    fn slice(&self, span: Span) -> &'t str {
        &self.text[span.range()]
    }

    fn peek(&mut self) -> Parsed<Token> {
        match self.peeked {
            Some(token) => Ok(token),
            None => Ok(*self.peeked.insert(lex::token(self.text, self.at)?)),
        }
    }

    fn next(&mut self) -> Parsed<Token> {
        let token = self.peek()?;
        self.peeked = None;
        self.at = token.span.end as usize;
        if token.kind == TokenKind::Close && token.span.len() == 3 {
            self.at = self.text.len() - self.text[self.at..].trim_start_matches(SPACES).len();
        }
        Ok(token)
    }

    fn unexpected(&self, token: Token, context: &str) -> SyntaxError {
        SyntaxError::new(
            token.span,
            format!("unexpected {:?} in {context}", self.slice(token.span)),
        )
    }

    fn expect(&mut self, kind: TokenKind, context: &str) -> Parsed<Token> {
        let token = self.next()?;
        if token.kind == kind {
            Ok(token)
        } else {
            Err(self.unexpected(token, context))
        }
    }

    fn nested<T>(&mut self, span: Span, parse: impl FnOnce(&mut Self) -> Parsed<T>) -> Parsed<T> {
        if self.nesting == MAX_NESTING {
            return Err(SyntaxError::new(
                span,
                format!("more than {MAX_NESTING} levels of nesting"),
            ));
        }
        self.nesting += 1;
        let parsed = parse(self);
        self.nesting -= 1;
        parsed
    }

    /// Parses nodes up to the keyword `else` or `end`, whose span it returns, or up to the end of the text.
    fn list(&mut self) -> Parsed<(Vec<TemplateNode>, Option<Span>)> {
        let mut nodes = Vec::new();
        while self.text_until_action(&mut nodes) {
            if self.text[self.at..].starts_with("/*") {
                self.comment()?;
                continue;
            }
            let span = self.peek()?.span;
            let keyword = self.slice(span);
            if !matches!(
                keyword,
                "end"
                    | "else"
                    | "if"
                    | "with"
                    | "range"
                    | "define"
                    | "block"
                    | "template"
                    | "break"
                    | "continue"
            ) {
                nodes.push(TemplateNode::Action(
                    self.pipeline("command", TokenKind::Close)?,
                ));
                continue;
            }
            self.next()?;
            match keyword {
                "end" | "else" => return Ok((nodes, Some(span))),
                "define" if self.nesting > 0 => {
                    return Err(SyntaxError::new(span, "unexpected <define> in command"));
                }
                "define" | "block" | "template" => {
                    nodes.extend(self.nested(span, |parser| parser.named(span))?)
                }
                "break" | "continue" if self.loops == 0 => {
                    return Err(SyntaxError::new(
                        span,
                        format!("{{{{{keyword}}}}} outside {{{{range}}}}"),
                    ));
                }
                "break" | "continue" => {
                    self.expect(TokenKind::Close, keyword)?;
                    nodes.push(if keyword == "break" {
                        TemplateNode::Break
                    } else {
                        TemplateNode::Continue
                    });
                }
                _ => nodes.push(self.nested(span, |parser| parser.branch(span))?),
            }
        }
        Ok((nodes, None))
    }

    /// Takes the text up to the next `{{` and steps into the action. Returns whether there is one.
    fn text_until_action(&mut self, nodes: &mut Vec<TemplateNode>) -> bool {
        let rest = &self.text[self.at..];
        let bytes = rest.as_bytes();
        let open = memchr::memchr_iter(b'{', bytes).find(|at| bytes.get(at + 1) == Some(&b'{'));
        let (mut text, action) = rest.split_at(open.unwrap_or(rest.len()));
        let mut length = text.len() + action.len().min(2);
        // In Go, `{{-` is a trim marker only before white space, so `{{-3}}` prints a number.
        if action
            .strip_prefix("{{-")
            .is_some_and(|inside| inside.starts_with(SPACES))
        {
            text = text.trim_end_matches(SPACES);
            length += 2;
        }
        if !text.is_empty() {
            nodes.push(TemplateNode::Text(Span::new(self.at, self.at + text.len())));
        }
        self.at += length;
        open.is_some()
    }

    fn comment(&mut self) -> Parsed<()> {
        let start = Span::new(self.at, self.at + 2);
        let length = self.text[self.at + 2..]
            .find("*/")
            .ok_or_else(|| SyntaxError::new(start, "unclosed comment"))?;
        self.at += length + 4;
        let rest = &self.text[self.at..];
        if !rest.starts_with("}}")
            && !rest
                .strip_prefix(SPACES)
                .is_some_and(|rest| rest.starts_with("-}}"))
        {
            return Err(SyntaxError::new(
                start,
                "comment ends before closing delimiter",
            ));
        }
        self.next().map(drop)
    }

    fn end(&mut self, opened: Span, found: Option<Span>) -> Parsed<()> {
        match found {
            Some(end) if self.slice(end) == "end" => self.expect(TokenKind::Close, "end").map(drop),
            Some(other) => Err(SyntaxError::new(other, "expected end; found {{else}}")),
            None => Err(SyntaxError {
                opened: Some(opened),
                ..SyntaxError::new(Span::new(self.at, self.at), "unexpected EOF")
            }),
        }
    }

    /// Parses `if`, `with` or `range` after its keyword.
    fn branch(&mut self, span: Span) -> Parsed<TemplateNode> {
        let (keyword, scope) = (self.slice(span), self.variables.len());
        let pipeline = self.pipeline(keyword, TokenKind::Close)?;
        self.loops += usize::from(keyword == "range");
        let (body, mut end) = self.list()?;
        self.loops -= usize::from(keyword == "range");
        let (mut otherwise, mut is_chained) = (Vec::new(), false);
        if end.is_some_and(|end| self.slice(end) == "else") {
            let token = self.next()?;
            // Go allows `else if` only after `if`, and `else with` only after `with`.
            is_chained = self.slice(token.span) == keyword && keyword != "range";
            if is_chained {
                otherwise.push(self.nested(span, |parser| parser.branch(token.span))?);
            } else if token.kind == TokenKind::Close {
                (otherwise, end) = self.list()?;
            } else {
                return Err(self.unexpected(token, "else"));
            }
        }
        if !is_chained {
            self.end(span, end)?;
        }
        self.variables.truncate(scope);
        let branch = Box::new(Branch {
            pipeline,
            body,
            otherwise,
        });
        Ok(match keyword {
            "if" => TemplateNode::If(branch),
            "with" => TemplateNode::With(branch),
            _ => TemplateNode::Range(branch),
        })
    }

    /// Parses `define`, `block` or `template` after its keyword.
    fn named(&mut self, opened: Span) -> Parsed<Option<TemplateNode>> {
        let keyword = self.slice(opened);
        let context = format!("{keyword} clause");
        let span = self.expect(TokenKind::Str, &context)?.span;
        let name = self.string(span)?;
        let mut argument = None;
        if keyword == "define" || keyword == "template" && self.peek()?.kind == TokenKind::Close {
            self.expect(TokenKind::Close, &context)?;
        } else {
            argument = Some(Box::new(self.pipeline(&context, TokenKind::Close)?));
        }
        if keyword != "template" {
            let outer = (mem::take(&mut self.variables), mem::take(&mut self.loops));
            let (body, end) = self.list()?;
            self.end(opened, end)?;
            (self.variables, self.loops) = outer;
            let is_blank = body.iter().all(
                |node| matches!(node, TemplateNode::Text(text) if self.slice(*text).trim().is_empty()),
            );
            if !is_blank && !self.defined.insert(name.clone()) {
                let error = SyntaxError::new(
                    end.unwrap_or(span),
                    format!("multiple definition of template {name:?}"),
                );
                return Err(SyntaxError {
                    opened: Some(span),
                    ..error
                });
            }
            self.template.definitions.push(TemplateDefinition {
                name: name.clone(),
                body,
                is_blank,
            });
        }
        Ok((keyword != "define").then_some(TemplateNode::Template {
            span,
            name,
            argument,
        }))
    }

    fn pipeline(&mut self, context: &str, close: TokenKind) -> Parsed<Pipeline> {
        let span = self.peek()?.span;
        let mut pipeline = Pipeline {
            span,
            variables: Vec::new(),
            is_assignment: false,
            commands: Vec::new(),
        };
        self.declarations(context, &mut pipeline)?;
        while self.peek()?.kind != close {
            let first = self.operand(context)?;
            let is_executable = first.has_fields()
                || matches!(
                    first.base,
                    OperandBase::Function(_) | OperandBase::Variable | OperandBase::Pipeline(_)
                );
            if !is_executable && !pipeline.commands.is_empty() {
                return Err(SyntaxError::new(
                    first.span,
                    format!(
                        "non executable command in pipeline stage {}",
                        pipeline.commands.len() + 1
                    ),
                ));
            }
            let mut command = vec![first];
            loop {
                pipeline.span.end = self.at as u32;
                let token = self.peek()?;
                match token.kind {
                    TokenKind::Sign(b'|') => break self.next().map(drop)?,
                    kind if kind == close => break,
                    TokenKind::Close => {
                        return Err(SyntaxError::new(token.span, "unclosed left paren"));
                    }
                    TokenKind::Sign(b')') => {
                        return Err(SyntaxError::new(token.span, "unexpected right paren"));
                    }
                    _ if token.follows_space => command.push(self.operand("operand")?),
                    _ => return Err(self.unexpected(token, "operand")),
                }
            }
            pipeline.commands.push(command);
        }
        let end = self.next()?;
        if pipeline.commands.is_empty() {
            return Err(SyntaxError::new(
                end.span,
                format!("missing value for {context}"),
            ));
        }
        Ok(pipeline)
    }

    fn declarations(&mut self, context: &str, pipeline: &mut Pipeline) -> Parsed<()> {
        while self.peek()?.kind == TokenKind::Variable {
            let variable = self.peek()?.span;
            let after = lex::token(self.text, variable.end as usize)?.kind;
            if !matches!(after, TokenKind::Declare | TokenKind::Sign(b'=' | b',')) {
                break;
            }
            self.next()?;
            self.next()?;
            pipeline.variables.push(variable);
            pipeline.is_assignment = after == TokenKind::Sign(b'=');
            self.variables.push(self.slice(variable));
            let has_more = after == TokenKind::Sign(b',');
            if has_more && (context != "range" || pipeline.variables.len() > 1)
                || self.variables.len() > MAX_VARIABLES
            {
                return Err(SyntaxError::new(
                    variable,
                    format!("too many declarations in {context}"),
                ));
            }
            if !has_more {
                break;
            }
        }
        Ok(())
    }

    fn operand(&mut self, context: &str) -> Parsed<Operand> {
        let token = self.next()?;
        let (span, text) = (token.span, self.slice(token.span));
        let fail = |message: String| SyntaxError::new(span, message);
        let base = match token.kind {
            TokenKind::Dot | TokenKind::Field => OperandBase::Dot,
            TokenKind::Variable if text == "$" || self.variables.contains(&text) => {
                OperandBase::Variable
            }
            TokenKind::Variable => return Err(fail(format!("undefined variable {text:?}"))),
            TokenKind::Word if text == "nil" => OperandBase::Nil,
            TokenKind::Word if matches!(text, "true" | "false") => {
                OperandBase::Bool(text == "true")
            }
            TokenKind::Word => {
                let mut function = Function::named(text);
                if function.is_none() && self.is_foreign {
                    // The template is never run, so any function can take its place.
                    self.unknown_functions.push(span);
                    function = Function::named("print");
                }
                let function =
                    function.ok_or_else(|| fail(format!("function {text:?} not defined")))?;
                self.template
                    .dialect_calls
                    .extend(function.dialect.map(|_| (span, function)));
                OperandBase::Function(function)
            }
            TokenKind::Number => {
                let number = lex::integer(text)
                    .map(OperandBase::Int)
                    .or_else(|| lex::float(text).map(OperandBase::Float));
                number.ok_or_else(|| fail(format!("bad number syntax: {text:?}")))?
            }
            TokenKind::Char => {
                let c: char = self
                    .string(span)?
                    .parse()
                    .map_err(|_| fail(format!("malformed character constant: {text}")))?;
                OperandBase::Int(u32::from(c).into())
            }
            TokenKind::Str if text.contains(['\\', '\r']) => {
                OperandBase::Str(Some(self.string(span)?))
            }
            TokenKind::Str => OperandBase::Str(None),
            TokenKind::Sign(b'(') => {
                OperandBase::Pipeline(Box::new(self.nested(span, |parser| {
                    parser.pipeline("parenthesized pipeline", TokenKind::Sign(b')'))
                })?))
            }
            _ => return Err(self.unexpected(token, context)),
        };
        let base_end = if token.kind == TokenKind::Field {
            span.start
        } else {
            self.at as u32
        };
        while matches!(
            self.peek()?,
            Token {
                kind: TokenKind::Field,
                follows_space: false,
                ..
            }
        ) {
            if token.kind != TokenKind::Field
                && !matches!(
                    base,
                    OperandBase::Variable | OperandBase::Function(_) | OperandBase::Pipeline(_)
                )
            {
                return Err(fail(format!("unexpected . after term {text:?}")));
            }
            self.next()?;
        }
        Ok(Operand {
            span: Span::new(span.start as usize, self.at),
            base,
            base_end,
        })
    }

    fn string(&self, span: Span) -> Parsed<Box<str>> {
        lex::unquote(self.slice(span))
            .map(Into::into)
            .ok_or_else(|| SyntaxError::new(span, "invalid syntax"))
    }
}
