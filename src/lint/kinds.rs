//! The first reading of a run, for the kinds that its texts define: a definition counts for the objects of every set, one that a chart
//! brings under `crds/` for those beside it.

use std::mem;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

use rayon::prelude::*;

use super::Input;
use super::cache::{ResultCache, definitions};
use super::rendered::Rendered;
use crate::render::Resource;
use crate::schema::CustomKinds;
use crate::source::{Source, SourceKind};
use crate::span::SourceId;
use crate::yaml::{Syntax, Tree};

/// How many bytes of text are kept until their set is linted: so that memory does not grow with the run, the rest is read again.
const MOST_KEPT: usize = 32 << 20;

/// What was read of the files before any set was linted.
pub(super) struct DefinitionScan {
    /// The kinds that they define.
    pub(super) kinds: Arc<CustomKinds>,
    /// Their texts, in the order of the sources.
    texts: Vec<Mutex<CachedFile>>,
}

/// One file of it.
#[derive(Default)]
pub(super) struct Reading {
    kept: CachedFile,
    kinds: CustomKinds,
    pub(super) resources: Vec<Resource>,
}

/// A text that is kept, and its tree where it had to be parsed.
#[derive(Default)]
pub(super) struct CachedFile {
    pub(super) text: Option<Arc<str>>,
    /// In a box: few files have one, and there is a place for every file of the run.
    pub(super) tree: Option<Box<Tree>>,
}

impl DefinitionScan {
    /// Of the sources, in their order.
    pub(super) fn of(
        readings: Vec<Reading>,
        rendered: &Rendered<'_>,
        cache: Option<&ResultCache>,
    ) -> Self {
        let mut kinds = CustomKinds::default();
        let mut texts = Vec::with_capacity(readings.len());
        let parts: Vec<_> = rendered
            .parts()
            .filter(|part| !part.purpose.is_kept)
            .collect();
        let outputs = parts
            .par_iter()
            .map(|part| &part.unit.rendering.output.text);
        let defined = outputs
            .filter(|text| CustomKinds::may_be_in(text))
            .map(|text| {
                definitions(cache, text, || {
                    let (mut tree, mut defined) = (Tree::default(), CustomKinds::default());
                    tree.parse(text, Syntax::Yaml);
                    defined.add(text, &tree);
                    (defined, Vec::new())
                })
                .0
            });
        defined
            .collect::<Vec<_>>()
            .into_iter()
            .for_each(|defined| kinds.merge(defined));
        for (reading, id) in readings.into_iter().zip(0..) {
            // A patch might have changed the definition.
            if rendered.consumed.get(&SourceId(id)) != Some(&true) {
                kinds.merge(reading.kinds);
            }
            texts.push(Mutex::new(reading.kept));
        }
        Self {
            kinds: match cache {
                Some(cache) => cache.kinds(kinds),
                None => Arc::new(kinds),
            },
            texts,
        }
    }

    /// What is kept of the source, for the first set that asks.
    pub(super) fn take(&self, id: SourceId) -> CachedFile {
        let kept = self.texts.get(id.0 as usize);
        let kept = kept.map(|kept| kept.lock().unwrap_or_else(PoisonError::into_inner));
        kept.map_or_else(CachedFile::default, |mut kept| mem::take(&mut *kept))
    }
}

/// Reads a file whose definitions count everywhere; `bytes` counts what was read by all. What standard input defines counts where it is: see
/// [`and_those_of`].
pub(super) fn reading(
    source: &Source,
    bytes: &AtomicUsize,
    cache: Option<&ResultCache>,
) -> Reading {
    let is_read = source.kind == SourceKind::Manifest;
    let Some(text) = is_read.then(|| source.read().ok()).flatten() else {
        return Reading::default();
    };
    let mut reading = Reading::default();
    let text = Arc::<str>::from(text);
    let key = (&source.project_path, defines_for_itself(source), &text);
    (reading.kinds, reading.resources) = definitions(cache, key, || {
        let (mut kinds, mut resources) = (CustomKinds::default(), Vec::new());
        if let Some(path) = source
            .project_path
            .as_ref()
            .filter(|_| Resource::may_be_in(&text))
        {
            resources = Resource::in_file(path, text.to_string());
        }
        if !defines_for_itself(source) && CustomKinds::may_be_in(&text) {
            let tree = reading.kept.tree.insert(Box::default());
            tree.parse_shared(&text, source.syntax());
            kinds.add(&text, tree);
        }
        (kinds, resources)
    });
    if bytes.fetch_add(text.len(), Ordering::Relaxed) + text.len() > MOST_KEPT {
        reading.kept.tree = None;
    } else {
        reading.kept.text = Some(text);
    }
    reading
}

/// Whether what the source defines counts in its own set alone: nobody knows whether a cluster has it, or tests define what never was.
pub(super) fn defines_for_itself(source: &Source) -> bool {
    source.is_stdin() || source.is_chart_crd || source.usage.is_kept
}

/// These kinds, and those that texts define which only their own set has read.
pub(super) fn and_those_of(
    inputs: &[Input],
    trees: &[Tree],
    known: &Arc<CustomKinds>,
) -> Arc<CustomKinds> {
    let texts = inputs.iter().zip(trees);
    let texts = texts.filter(|(input, _)| input.kind == SourceKind::Manifest);
    let texts = texts.filter_map(|(input, tree)| Some((input.text.as_deref().ok()?, tree)));
    let mut texts = texts
        .filter(|(text, _)| CustomKinds::may_be_in(text))
        .peekable();
    if texts.peek().is_none() {
        return known.clone();
    }
    let mut kinds = CustomKinds::clone(known);
    for (text, tree) in texts {
        kinds.add(text, tree);
    }
    Arc::new(kinds)
}
