//! The first reading of a run, for the kinds that its texts define: a definition counts for the objects of every set, one that a chart
//! brings under `crds/` for those beside it.

use std::mem;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

use super::Input;
use crate::manifest::{Delivery, objects};
use crate::schema::CustomKinds;
use crate::source::{Source, SourceKind};
use crate::span::SourceId;
use crate::yaml::Tree;

/// How many bytes of text are kept until their set is linted: so that memory does not grow with the run, the rest is read again.
const MOST_KEPT: usize = 32 << 20;

/// What was read of the files before any set was linted.
pub(super) struct DefinitionScan {
    /// The kinds that they define.
    pub(super) kinds: Arc<CustomKinds>,
    /// What they have applied, in the order of the sources.
    pub(super) deliveries: Vec<(SourceId, Delivery)>,
    /// Their texts, in the order of the sources.
    texts: Vec<Mutex<CachedFile>>,
}

/// One file of it.
#[derive(Default)]
pub(super) struct Reading {
    kept: CachedFile,
    kinds: CustomKinds,
    deliveries: Vec<Delivery>,
}

/// A text that is kept, and its tree where it had to be parsed.
#[derive(Default)]
pub(super) struct CachedFile {
    pub(super) text: Option<String>,
    /// In a box: few files have one, and there is a place for every file of the run.
    pub(super) tree: Option<Box<Tree>>,
}

impl DefinitionScan {
    /// Of the sources, in their order.
    pub(super) fn of(readings: Vec<Reading>) -> Self {
        let mut kinds = CustomKinds::default();
        let mut texts = Vec::with_capacity(readings.len());
        let mut deliveries = Vec::new();
        for (reading, id) in readings.into_iter().zip(0..) {
            kinds.merge(reading.kinds);
            let own = reading.deliveries.into_iter();
            deliveries.extend(own.map(|delivery| (SourceId(id), delivery)));
            texts.push(Mutex::new(reading.kept));
        }
        Self {
            kinds: Arc::new(kinds),
            deliveries,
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
pub(super) fn reading(source: &Source, bytes: &AtomicUsize) -> Reading {
    let is_read = source.kind == SourceKind::Manifest && !defines_for_itself(source);
    let Some(text) = is_read.then(|| source.read().ok()).flatten() else {
        return Reading::default();
    };
    let mut reading = Reading::default();
    let (defines, delivers) = (CustomKinds::may_be_in(&text), Delivery::may_be_in(&text));
    if defines || delivers {
        let tree = reading.kept.tree.insert(Box::default());
        tree.parse(&text, source.syntax());
        if defines {
            reading.kinds.add(&text, tree);
        }
        if delivers {
            reading.deliveries = deliveries(&text, tree);
        }
    }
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

/// What the objects of a text have applied.
pub(super) fn deliveries(text: &str, tree: &Tree) -> Vec<Delivery> {
    if !Delivery::may_be_in(text) {
        return Vec::new();
    }
    let documents = tree.documents(text);
    let read = documents.filter(|document| document.error().is_none());
    let objects = read.flat_map(|document| objects(SourceId::default(), document, None));
    objects.flat_map(|object| Delivery::of(&object)).collect()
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
