//! Limits the target versions for the output of a chart to the `kubeVersion` in its `Chart.yaml`.

use std::borrow::Cow;
use std::path::{Path, PathBuf};

use rustc_hash::FxHashMap;
use seaworthy_api::{NEWEST, OLDEST};
use seaworthy_base::value::{Constraint, Version};
use seaworthy_model::Cluster;
use seaworthy_project::source::{Discovery, SourceKind, read_file};
use seaworthy_yaml::Tree;

use super::Input;
use super::file_set::{FileSet, GroupedBy};
use super::load::SOURCE;

/// The version constraints of the charts in a run, by name.
#[derive(Debug, Default)]
pub(super) struct ChartConstraints {
    /// `None` if charts with this name disagree.
    known: FxHashMap<String, Option<Constraint>>,
    /// The directory to search for the chart whose output is on standard input.
    directory: Option<PathBuf>,
}

impl ChartConstraints {
    /// Reads the discovered charts.
    pub(super) fn of(discovery: &Discovery, directory: Option<&Path>) -> Self {
        let mut known = FxHashMap::default();
        let charts = discovery.sources.iter();
        let charts = charts.filter(|source| source.kind == SourceKind::Chart);
        for (name, constraint) in charts.filter_map(|source| constraint(&source.read().ok()?)) {
            let only = known.entry(name).or_insert_with(|| constraint.clone());
            if *only != constraint {
                *only = None;
            }
        }
        Self {
            known,
            directory: directory.map(Path::to_owned),
        }
    }

    /// Applies the constraint if all texts come from one chart and the user has not set a version.
    pub(super) fn constrain<'f>(
        &self,
        file_set: &'f FileSet,
        inputs: &[Input],
    ) -> Cow<'f, FileSet> {
        let is_stream = file_set.grouped_by == GroupedBy::Stream;
        if file_set.cluster.is_pinned() || self.known.is_empty() && !is_stream {
            return Cow::Borrowed(file_set);
        }
        let constraint = chart_of(inputs).and_then(|name| match self.known.get(name) {
            Some(constraint) => constraint.clone(),
            None => self.nearby(name).filter(|_| is_stream),
        });
        let wanted = |version: &Version| {
            constraint
                .as_ref()
                .is_some_and(|constraint| constraint.contains(*version))
        };
        let versions = (OLDEST..=NEWEST).map(Version::from_minor).filter(wanted);
        let versions: Vec<_> = versions.collect();
        let (Some(&oldest), Some(&newest)) = (versions.first(), versions.last()) else {
            return Cow::Borrowed(file_set);
        };
        let is_old = newest < Version::from_minor(NEWEST);
        let cluster = Cluster {
            versions: if is_old { vec![newest] } else { Vec::new() },
            supported_from: Some(oldest),
            ..file_set.cluster.clone()
        };
        let mut file_set = file_set.clone();
        file_set.cluster = cluster;
        Cow::Owned(file_set)
    }

    /// The constraint of the chart with this name, if it is in one of the usual directories.
    fn nearby(&self, name: &str) -> Option<Constraint> {
        let directory = self.directory.as_ref()?;
        let places = [
            directory.clone(),
            directory.join(name),
            directory.join("charts").join(name),
        ];
        let charts = places.iter().map(|place| place.join("Chart.yaml"));
        let mut charts = charts.filter_map(|chart| constraint(&read_file(&chart).ok()?));
        charts.find(|(own, _)| own == name)?.1
    }
}

/// The name and the constraint in a `Chart.yaml`.
fn constraint(text: &str) -> Option<(String, Option<Constraint>)> {
    let tree = Tree::from_yaml(text);
    let root = tree.root()?;
    let field_text = |field| root.get(field).map(|value| value.text().into_owned());
    let constraint = field_text("kubeVersion").and_then(|text| Constraint::parse(&text));
    Some((field_text("name")?, constraint))
}

/// The chart that produced all of the texts.
fn chart_of(inputs: &[Input]) -> Option<&str> {
    let mut only = None;
    for input in inputs
        .iter()
        .filter(|input| input.kind != SourceKind::Origin)
    {
        let text = input.text.as_deref().ok()?;
        let mut marks = memchr::memmem::find_iter(text.as_bytes(), SOURCE).peekable();
        marks.peek()?;
        for mark in marks {
            let (name, _) = text.get(mark + SOURCE.len()..)?.split_once('/')?;
            let is_name = name.len() < 256 && !name.contains(['\n', ' ', '\\']) && name != "..";
            if !is_name || only.is_some_and(|only| only != name) {
                return None;
            }
            only = Some(name);
        }
    }
    only
}
