//! What a diff must know about the origins of a set. It is kept for the earlier commit, whose origins are gone by then.

use rustc_hash::FxHashMap;
use seaworthy_base::span::{OriginRole, SourceId, Span};
use seaworthy_model::ObjectSet;

use crate::lint::Input;
use crate::lint::mask::{find_parts, merge_overlapping, secrets_in_objects};
use crate::lint::source_map::SourceMap;

/// The marks of the texts of a set.
#[derive(Debug, Default)]
pub(in crate::lint) struct SetMarks(FxHashMap<SourceId, TextMarks>);

/// The marks of one file or rendering. Each list is sorted, and its spans are apart.
#[derive(Debug, Default)]
pub(super) struct TextMarks {
    pub(super) secret: Vec<Span>,
    /// The placeholders for what a chart generates when it is installed.
    pub(super) generated: Vec<Span>,
    pub(super) is_from_chart: bool,
}

impl SetMarks {
    /// `sets` are the objects as they are rendered, and as they are written.
    pub(in crate::lint) fn of(
        sets: [&ObjectSet<'_>; 2],
        inputs: &[Input],
        map: &SourceMap<'_>,
    ) -> Self {
        let mut marks: FxHashMap<SourceId, TextMarks> = FxHashMap::default();
        for (source, secret) in secrets_in_objects(sets, inputs, map) {
            marks.entry(source).or_default().secret = secret;
        }
        for text in map.texts.iter().filter(|it| it.rendering.chart.is_some()) {
            let output = &text.rendering.output;
            let is_generated = |id| {
                let origin = output.origins.chain(id).next();
                origin.is_some_and(|origin| origin.role == OriginRole::Placeholder)
            };
            let mut generated = Vec::new();
            for (range, id) in output.origins.within(Span::new(0, output.text.len())) {
                let mut parts = output.origins.parts(id).peekable();
                if parts.peek().is_none() && is_generated(id) {
                    generated.push(range);
                }
                let parts = parts.filter(|part| is_generated(part.origin));
                let parts = parts.map(|part| &*part.text);
                generated.extend(find_parts(&output.text, range, parts).unwrap_or_default());
            }
            merge_overlapping(&mut generated);
            let own = marks.entry(text.source).or_default();
            (own.generated, own.is_from_chart) = (generated, true);
        }
        Self(marks)
    }

    pub(super) fn get(&self, source: SourceId) -> &TextMarks {
        static NONE: TextMarks = TextMarks {
            secret: Vec::new(),
            generated: Vec::new(),
            is_from_chart: false,
        };
        self.0.get(&source).unwrap_or(&NONE)
    }
}
