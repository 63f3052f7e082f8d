//! The syntax tree of a template. Names are spans of the text that was parsed.

use seaworthy_base::span::Span;

use super::functions::Function;

#[derive(Debug, Default)]
pub(crate) struct Template {
    pub body: Vec<TemplateNode>,
    /// The bodies of `define` and `block`.
    pub definitions: Vec<TemplateDefinition>,
    /// Calls of functions that only one dialect has.
    pub dialect_calls: Vec<(Span, &'static Function)>,
}

#[derive(Debug)]
pub(crate) struct TemplateDefinition {
    pub name: Box<str>,
    pub body: Vec<TemplateNode>,
    /// Whether it holds only white space. Such a definition never replaces another.
    pub is_blank: bool,
}

#[derive(Debug)]
pub(crate) enum TemplateNode {
    Text(Span),
    Action(Pipeline),
    If(Box<Branch>),
    With(Box<Branch>),
    Range(Box<Branch>),
    Template {
        span: Span,
        name: Box<str>,
        argument: Option<Box<Pipeline>>,
    },
    Break,
    Continue,
}

#[derive(Debug)]
pub(crate) struct Branch {
    pub pipeline: Pipeline,
    pub body: Vec<TemplateNode>,
    pub otherwise: Vec<TemplateNode>,
}

#[derive(Debug)]
pub(crate) struct Pipeline {
    pub span: Span,
    /// The variables before `:=` or `=`.
    pub variables: Vec<Span>,
    pub is_assignment: bool,
    /// The commands between the `|`. There is at least one, and each has at least one operand.
    pub commands: Vec<Vec<Operand>>,
}

/// A base followed by fields: `$image.tag`, `(first .list).name`, `.Values.a`.
#[derive(Debug)]
pub(crate) struct Operand {
    pub span: Span,
    pub base: OperandBase,
    /// The offset between the base and the fields.
    pub base_end: u32,
}

#[derive(Debug)]
pub(crate) enum OperandBase {
    Dot,
    Variable,
    Function(&'static Function),
    Pipeline(Box<Pipeline>),
    Nil,
    Bool(bool),
    Int(i64),
    Float(f64),
    /// A string, with its value if that differs from the text between the quotes.
    Str(Option<Box<str>>),
}

impl Operand {
    pub(crate) fn has_fields(&self) -> bool {
        self.base_end < self.span.end
    }

    pub(crate) fn fields<'t>(&self, text: &'t str) -> impl Iterator<Item = &'t str> + use<'t> {
        text[self.base_end as usize..self.span.end as usize]
            .split(['.'])
            .skip(1)
    }

    pub(crate) fn base_text<'t>(&self, text: &'t str) -> &'t str {
        &text[self.span.start as usize..self.base_end as usize]
    }

    /// For a string, the characters between the quotes.
    pub(crate) fn inner(&self) -> Span {
        Span {
            start: self.span.start + 1,
            end: self.span.end - 1,
        }
    }
}
