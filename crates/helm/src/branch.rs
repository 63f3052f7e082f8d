//! The branches of a chart's templates.

use seaworthy_base::span::Span;

use super::template::TemplateNode;
use super::{Chart, FileSpan};

/// The body or the `else` of an `if`, `with` or `range`.
#[derive(Clone, Debug)]
pub struct TemplateBranch {
    /// Identifies it in a [`TemplateRun`](super::TemplateRun).
    pub id: BranchId,
    /// Its content.
    pub place: FileSpan,
}

/// Identifies a branch of a chart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct BranchId {
    pub(super) file: u32,
    /// The first byte of the condition.
    pub(super) start: u32,
    pub(super) is_body: bool,
}

impl Chart {
    /// The branches in the chart's own templates, without those of its subcharts. A branch comes before those inside it.
    #[must_use]
    pub fn branches(&self) -> Vec<TemplateBranch> {
        let mut branches = Vec::new();
        for &index in self.root.templates.values() {
            let file = &self.files[index];
            let Ok(template) = file.template() else {
                continue;
            };
            let definitions = template
                .definitions
                .iter()
                .map(|definition| &definition.body);
            let mut pending: Vec<&TemplateNode> =
                definitions.chain([&template.body]).flatten().collect();
            let first = branches.len();
            while let Some(node) = pending.pop() {
                let (TemplateNode::If(branch)
                | TemplateNode::With(branch)
                | TemplateNode::Range(branch)) = node
                else {
                    continue;
                };
                for (nodes, is_body) in [(&branch.body, true), (&branch.otherwise, false)] {
                    pending.extend(nodes);
                    let id = BranchId {
                        file: index as u32,
                        start: branch.pipeline.span.start,
                        is_body,
                    };
                    branches.extend(extent(nodes).map(|span| TemplateBranch {
                        id,
                        place: file.at(span),
                    }));
                }
            }
            branches[first..].sort_by_key(|branch| {
                (
                    branch.place.span.start,
                    std::cmp::Reverse(branch.place.span.end),
                )
            });
        }
        branches
    }
}

/// The bytes from the first node to the last; `None` if there is nothing to run.
fn extent(nodes: &[TemplateNode]) -> Option<Span> {
    let own = |node: &TemplateNode| match node {
        TemplateNode::Text(span) | TemplateNode::Template { span, .. } => Some(*span),
        TemplateNode::Action(pipeline) => Some(pipeline.span),
        TemplateNode::If(branch) | TemplateNode::With(branch) | TemplateNode::Range(branch) => {
            Some(branch.pipeline.span)
        }
        TemplateNode::Break | TemplateNode::Continue => None,
    };
    let start = nodes.iter().find_map(own)?.start;
    let (mut last, mut end) = (nodes.last(), start);
    while let Some(node) = last.take() {
        end = own(node).map_or(end, |span| span.end);
        if let TemplateNode::If(branch) | TemplateNode::With(branch) | TemplateNode::Range(branch) =
            node
        {
            last = branch.otherwise.last().or(branch.body.last());
        }
    }
    Some(Span { start, end })
}
