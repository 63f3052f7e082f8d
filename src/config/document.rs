//! Reads the YAML document of a configuration and derives its globs and clusters.

use std::collections::HashMap;
use std::path::Path;

use seaworthy_base::span::Span;
use seaworthy_project::source::Globs;
use seaworthy_yaml::{Document, Tree};

use super::cluster::DeclaredCluster;
use super::file::Configuration;
use super::read::{ConfigReader, Keyed};
use super::values::{Glob, Word};

impl ConfigReader<'_> {
    /// Reads the single document. Returns `None` if the file is empty or has a syntax error.
    pub(super) fn root<K: Keyed>(&mut self, tree: &Tree) -> Option<K> {
        self.name = K::NAME;
        let mut documents = tree.documents();
        let first = documents.next()?;
        for document in documents {
            self.second(document);
        }
        if self.is_broken(first) {
            return None;
        }
        for (key, again) in first.duplicate_keys() {
            let name = again.text();
            let place = self.places.related(key.span(), "first defined here");
            let problem = self.problem(again.span(), format!("duplicate key `{name}`"));
            problem.related.push(place);
        }
        K::read_keys(first.root()?, self)
    }

    fn second(&mut self, document: Document<'_>) {
        if !self.is_broken(document)
            && let Some(root) = document.root()
        {
            let message = format!("{} must be a single YAML document", self.name);
            let first = root.entries_written().next();
            let key = first.and_then(|value| value.key());
            self.problem(key.unwrap_or(root).span(), message);
        }
    }

    fn is_broken(&mut self, document: Document<'_>) -> bool {
        let Some(error) = document.error() else {
            return false;
        };
        let opened = error.opened;
        let opened = opened.map(|span| self.places.related(span, "opened here"));
        let problem = self.problem(error.span, error.message.clone());
        problem.help = error.hint.as_deref().map(str::to_owned);
        problem.related.extend(opened);
        true
    }
}

impl Configuration {
    /// Compiles the globs and completes the clusters.
    pub(super) fn finish(&mut self, directory: &Path, reader: &mut ConfigReader<'_>) {
        self.excluded = matcher(directory, &self.exclude, reader);
        let purposes = self.purposes.0.iter();
        self.purpose_globs = purposes
            .map(|(.., paths)| matcher(directory, &paths.0, reader))
            .collect();
        for own in &mut self.overrides {
            own.finish(|globs| matcher(directory, globs, reader));
        }
        for declared in &mut self.clusters {
            declared.files = matcher(directory, &declared.paths.0, reader);
            let DeclaredCluster {
                cluster,
                name,
                place,
                ..
            } = declared;
            if let Some(name) = name {
                let at = reader.places.place(name.span);
                *place = (at.path, at.start.line);
                cluster.name = name.text.as_str().into();
            }
        }
        let names = self.clusters.iter().filter_map(|own| own.name.as_ref());
        check_unique(&names.collect::<Vec<_>>(), reader);
        self.complete_clusters();
    }

    /// Copies the top-level settings into each cluster.
    pub(super) fn complete_clusters(&mut self) {
        for declared in &mut self.clusters {
            let versions = match &declared.versions.0[..] {
                [] => &self.kubernetes.0,
                own => own,
            };
            declared.cluster.versions = versions.to_vec();
            let external = declared.external.iter().chain(&self.external);
            declared.cluster.external = external.cloned().collect();
            declared.cluster.roles.clone_from(&self.roles.0);
        }
    }
}

fn check_unique(names: &[&Word], reader: &mut ConfigReader<'_>) {
    let mut known: HashMap<&str, &Word> = HashMap::new();
    for &name in names {
        let first = *known.entry(&name.text).or_insert(name);
        if first.span != name.span {
            let place = reader.places.related(first.span, "first defined here");
            let message = format!("duplicate cluster name `{}`", name.text);
            reader.problem(name.span, message).related.push(place);
        }
    }
}

/// Compiles valid globs. Together they can still exceed the matcher's size limit.
fn matcher(directory: &Path, globs: &[Glob], reader: &mut ConfigReader<'_>) -> Globs {
    Globs::new(directory, globs).unwrap_or_else(|error| {
        reader.problem(Span::default(), error.to_string());
        Globs::default()
    })
}
