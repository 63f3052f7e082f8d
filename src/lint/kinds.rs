//! The first pass over the files, which finds CRDs and Flux and Argo CD objects. A CRD applies to all sets, except one under
//! `crds/` of a chart.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

use rayon::prelude::*;
use seaworthy_api::CustomKinds;
use seaworthy_base::files::ProjectFiles;
use seaworthy_base::span::SourceId;
use seaworthy_base::value::path;
use seaworthy_project::render::Resource;
use seaworthy_project::source::{Discovery, Source, SourceKind};
use seaworthy_yaml::Tree;

use super::Input;
use super::cache::{ResultCache, definitions};
use super::file_set::FileSet;
use super::purpose::Purposes;
use super::rendered::RenderedProject;

/// How many bytes of text are cached until their set is checked. The rest is read again, to bound memory.
const MAX_CACHED: usize = 32 << 20;

/// The result of the first pass.
pub(super) struct DefinitionScan {
    /// The kinds that they define.
    pub(super) kinds: Arc<CustomKinds>,
    /// Their texts, in the order of the sources.
    texts: Vec<Mutex<Option<Arc<str>>>>,
}

/// The result for one file.
#[derive(Default)]
pub(super) struct FileScan {
    text: Option<Arc<str>>,
    kinds: CustomKinds,
    /// Its path in the project, if it can have CRDs.
    path: Option<Arc<str>>,
    pub(super) resources: Vec<Resource>,
}

impl DefinitionScan {
    /// Merges the results, which are in the order of the sources.
    pub(super) fn of(
        readings: Vec<FileScan>,
        rendered: &RenderedProject<'_>,
        purposes: &Purposes<'_>,
        cache: Option<&ResultCache>,
    ) -> Self {
        let mut kinds = CustomKinds::default();
        let mut texts = Vec::with_capacity(readings.len());
        let parts: Vec<_> = rendered
            .parts()
            .filter(|part| part.purpose.is_applied())
            .collect();
        let outputs = parts
            .par_iter()
            .map(|part| &part.unit.rendering.output.text);
        let defined = outputs
            .filter(|text| CustomKinds::may_be_in(text))
            .map(|text| {
                definitions(cache, text, || {
                    let mut defined = CustomKinds::default();
                    defined.add(&Tree::from_yaml(text));
                    (defined, Vec::new())
                })
                .0
            });
        defined
            .collect::<Vec<_>>()
            .into_iter()
            .for_each(|defined| kinds.merge(defined));
        // A chart can install an operator as a dependency.
        let charts: BTreeSet<_> = parts
            .iter()
            .filter(|part| part.unit.rendering.chart.is_some())
            .filter_map(|part| part.unit.rendering.directory.as_deref())
            .collect();
        for text in charts
            .into_iter()
            .filter_map(|chart| rendered.project.text(&path::join(chart, "Chart.yaml")?))
        {
            kinds.add(&Tree::from_yaml(&text));
        }
        for (reading, id) in readings.into_iter().zip(0..) {
            // A patch might have changed the definition.
            let is_built = rendered.consumed.get(&SourceId(id)) == Some(&true);
            if let Some(path) = reading.path.filter(|_| !is_built)
                && purposes.file_purpose(&path, "").is_applied()
            {
                kinds.merge(reading.kinds);
            }
            texts.push(Mutex::new(reading.text));
        }
        Self {
            kinds: match cache {
                Some(cache) => cache.kinds(kinds),
                None => Arc::new(kinds),
            },
            texts,
        }
    }

    /// Returns the cached text. Only the first call for a source gets it.
    pub(super) fn take(&self, id: SourceId) -> Option<Arc<str>> {
        let text = self.texts.get(id.0 as usize)?;
        text.lock().unwrap_or_else(PoisonError::into_inner).take()
    }
}

/// Scans one file. `bytes` counts the text that all threads have read.
pub(super) fn reading(
    source: &Source,
    bytes: &AtomicUsize,
    cache: Option<&ResultCache>,
) -> FileScan {
    let is_read = source.kind == SourceKind::Manifest;
    let Some(text) = is_read.then(|| source.read().ok()).flatten() else {
        return FileScan::default();
    };
    let mut reading = FileScan::default();
    let text = Arc::<str>::from(text);
    reading.path = source
        .project_path
        .clone()
        .filter(|_| CustomKinds::may_be_in(&text));
    let key = (&source.project_path, has_local_kinds(source), &text);
    (reading.kinds, reading.resources) = definitions(cache, key, || {
        let (mut kinds, mut resources) = (CustomKinds::default(), Vec::new());
        if let Some(path) = source
            .project_path
            .as_ref()
            .filter(|_| Resource::may_be_in(&text))
        {
            resources = Resource::in_file(path, text.to_string());
        }
        if !has_local_kinds(source) && CustomKinds::may_be_in(&text) {
            kinds.add(&Tree::new(text.clone(), source.syntax()));
        }
        (kinds, resources)
    });
    if bytes.fetch_add(text.len(), Ordering::Relaxed) + text.len() <= MAX_CACHED {
        reading.text = Some(text);
    }
    reading
}

/// Whether the CRDs of a source apply only to its own set, because the cluster might not have them.
fn has_local_kinds(source: &Source) -> bool {
    source.is_stdin() && source.project_path.is_none() || source.is_chart_crd
}

/// Whether a set can have CRDs that the other sets do not know.
pub(super) fn are_local(discovery: &Discovery, file_set: &FileSet, inputs: &[Input]) -> bool {
    file_set
        .sources
        .iter()
        .any(|&id| has_local_kinds(&discovery[id]))
        || inputs.iter().any(|input| !input.purpose.is_applied())
}

/// Adds the CRDs that apply only to one set.
pub(super) fn with_local_kinds(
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
    for (_, tree) in texts {
        kinds.add(tree);
    }
    Arc::new(kinds)
}
