//! Parses the Go templates of other programs that use Sprig, such as External Secrets.

use seaworthy_base::span::Span;

use super::template::{OperandBase, TemplateNode, parse_foreign};

/// What a template needs from the program that runs it.
#[derive(Debug)]
pub struct ForeignTemplate {
    /// The names of the called functions that neither Go, Sprig nor Helm has.
    pub functions: Vec<Span>,
    /// The fields that it prints outside of any block, such as `user` in `{{ .user }}`.
    pub fields: Vec<Span>,
}

impl ForeignTemplate {
    /// Parses a template.
    ///
    /// # Errors
    /// The place and Go's message, if the syntax is invalid.
    pub fn parse(text: &str) -> Result<Self, (Span, String)> {
        let (template, functions) = parse_foreign(text)
            .map_err(|error| (error.opened.unwrap_or(error.span), error.message))?;
        let printed = template.body.iter().filter_map(|node| match node {
            TemplateNode::Action(pipeline) => pipeline.commands.first()?.first(),
            _ => None,
        });
        let fields = printed.filter(|operand| matches!(operand.base, OperandBase::Dot));
        let fields = fields.filter_map(|operand| {
            let name = operand
                .fields(text)
                .next()
                .filter(|name| !name.is_empty())?;
            Some(Span::new(0, name.len()).after(operand.base_end + 1))
        });
        Ok(Self {
            functions,
            fields: fields.collect(),
        })
    }
}
