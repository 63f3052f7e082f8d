//! The state that all steps of one rendering share.

use std::cell::RefCell;
use std::sync::Arc;

use seaworthy_base::span::Span;

use super::error::OVER_LIMIT;
use super::template::{Heap, SourceRole, TextSource, TracedText};
use super::{Chart, Error, ErrorKind, FileSpan, Release};

/// The inputs of one rendering.
pub(super) struct Context<'a> {
    pub chart: &'a Chart,
    pub release: &'a Release,
    pub heap: &'a Heap,
    /// The files of the chart, followed by those of the user's values.
    pub paths: RefCell<Vec<Arc<str>>>,
}

impl<'a> Context<'a> {
    pub(super) fn file_index(&self, path: &Arc<str>) -> u32 {
        let mut paths = self.paths.borrow_mut();
        let index = paths
            .iter()
            .position(|known| known == path)
            .unwrap_or(paths.len());
        if index == paths.len() {
            paths.push(path.clone());
        }
        index as u32
    }

    pub(super) fn locate(&self, source: TextSource) -> Option<FileSpan> {
        let path = self
            .paths
            .borrow()
            .get(source.file as usize)
            .filter(|_| source.role != SourceRole::None)?
            .clone();
        Some(FileSpan {
            path,
            span: source.span,
        })
    }

    pub(super) fn text(&self, file: usize) -> TracedText<'a> {
        let text = &self.chart.files[file].text;
        TracedText::new(
            text,
            TextSource {
                span: Span::new(0, text.len()),
                ..TextSource::file(file as u32, SourceRole::Template)
            },
        )
    }

    /// The text without a byte order mark.
    pub(super) fn content(&self, file: usize) -> TracedText<'a> {
        let mut text = self.text(file);
        text.text = text.text.trim_start_matches('\u{feff}');
        text.source.span.start = text.source.span.end - text.text.len() as u32;
        text
    }

    pub(super) fn spend(&self, steps: usize) -> Result<(), Error> {
        if self.heap.spend(steps) {
            Ok(())
        } else {
            Err(Error::new(ErrorKind::Limit, OVER_LIMIT, None))
        }
    }
}
